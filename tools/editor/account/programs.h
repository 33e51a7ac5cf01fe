/* tools/editor/account/programs.h - the tokens with which programs use the editor's API.
 *
 * A token acts for the approver who created it, with some of that person's rights.  For example,
 * Ana creates "Nightly prices" with the right "publish".  Its drafts are Ana's, and the audit log
 * names both.  When Ana's account is removed, reset, restored or loses a right that the token
 * needs, the token ends, and it never works again.
 *
 * Invariants:
 *   - Only the hash of a token is stored, in the directory of one member's editor.
 *   - Each use compares the token with its creator's account, so no code that changes an account
 *     has to know about tokens.
 *   - A use does not change tokens.json, because a restore drops the entries that have changed.
 *
 * Errors   those of state.h, unless stated otherwise.
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_PROGRAMS_H
#define TOOLS_EDITOR_ACCOUNT_PROGRAMS_H

#include "node/home/tokens.h"
#include "tools/editor/account/store.h"
#include "tools/editor/http/request.h"

#define EDITOR_PROGRAMS_PAGE "Settings, Access for programs" /* for error messages */

constexpr size_t EDITOR_PROGRAMS_MAX = 50; /* tokens of one member, in any state */

/* The name of each bit of enum editor_right, from the lowest. */
extern const char *const editor_programs_rights[3];

enum editor_program_state {
	EDITOR_PROGRAM_ACTIVE,
	EDITOR_PROGRAM_EXPIRED,
	EDITOR_PROGRAM_ENDED, /* with its creator's account */
};

struct editor_program_token {
	struct editor_program program;
	char creator[EDITOR_STORE_NAME_BYTES_MAX + 1];
	int64_t created_s, used_s; /* used_s is exact to a minute; 0: never */
	enum editor_program_state state;
	bool is_end_announced;
};

struct editor_program_tokens {
	struct editor_program_token items[EDITOR_PROGRAMS_MAX]; /* newest first */
	size_t count;
};

/* The names of rights, as a new list; NULL if out of memory. */
struct catalog_value *editor_programs_name_rights(unsigned rights);

/* Create a token with the name, rights and expiry of program, and set its id.  Also returns -EEXIST
 * if an active token has that name, and -EMLINK if there are too many. */
int editor_programs_add(const char *dir, const struct editor_account *creator,
			struct editor_program *program, char ret_text[NODE_TOKENS_TEXT_BYTES],
			struct node_error *ret_error);

/* Delete a token.  Also returns -ENOENT. */
int editor_programs_remove(const char *dir, const char *id, struct editor_program *ret_program,
			   struct node_error *ret_error);

int editor_programs_list(const char *dir, struct editor_program_tokens *ret_tokens,
			 struct node_error *ret_error);

/* Find the active token with this untrusted text, and note its use.  Also returns -EKEYREJECTED. */
[[nodiscard]] int editor_programs_use(const char *dir, const char *text,
				      struct editor_program_token *ret_token,
				      struct node_error *ret_error);

/* Set is_end_announced of a token, if it still exists. */
int editor_programs_mark_announced(const char *dir, const char *id, struct node_error *ret_error);

#endif
