#include "tools/command/charter/invitation.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "catalog/base/quote.h"
#include "node/file.h"
#include "node/home/datadir.h"

/* The member as `fedcat join --as` takes it. */
static int write_spec(const struct catalog_member *member, struct catalog_buffer *letter)
{
	struct catalog_buffer spec = {0};
	int r = catalog_buffer_print(&spec, "%s=%s,country=%s,sector=%s", member->name,
				     member->title, member->country, member->sector);

	for (size_t i = 0; r == 0 && i < member->address_count; i++)
		r = catalog_buffer_print(&spec, ",address=%s", member->addresses[i]);
	if (r == 0)
		r = catalog_buffer_append(&spec, "", 1);
	if (r == 0)
		r = catalog_quote_shell((const char *)spec.bytes, letter);
	catalog_buffer_close(&spec);
	return r;
}

static int write_letter(const struct tools_invitation *invitation,
			const struct catalog_member *member, struct catalog_buffer *letter)
{
	char id[CATALOG_HASH_HEX_BYTES];
	int r;

	catalog_hash_to_hex(catalog_charter_head(invitation->charter), id);
	r = catalog_buffer_print(
		letter,
		"%s\n\n"
		"You are invited to join %s, a shared catalogue of its members' datasets.\n"
		"Your institution's secret key is created on your machine and never leaves it.\n\n"
		"1. Install fedcat%s and run this command on one line:\n\n"
		"    fedcat join ",
		member->title, catalog_charter_name(invitation->charter),
		invitation->url != NULL
			? ""
			: ", go to the directory that contains the attached file \"charter\",");
	if (r == 0)
		r = invitation->url != NULL ? catalog_quote_shell(invitation->url, letter)
					    : catalog_buffer_print(letter, "charter");
	if (r == 0)
		r = catalog_buffer_print(letter, " --federation %s --as ", id);
	if (r == 0)
		r = write_spec(member, letter);
	if (r == 0)
		r = catalog_buffer_print(
			letter,
			" --dir %s\n\n"
			"2. The command prints a join request. Send it back to us unchanged.\n\n"
			"3. Note the key fingerprint that the command prints. We will verify it\n"
			"   with you by telephone.\n\n"
			"4. Leave the node running, or start it with 'fedcatd --dir %s'.\n"
			"   It synchronises automatically once you are admitted.\n",
			member->name, member->name);
	return r;
}

int tools_invitation_write(const struct tools_invitation *invitation, const char *dir,
			   const struct catalog_member *members, size_t count,
			   struct node_error *ret_error)
{
	char letters[NODE_DATADIR_PATH_BYTES], path[NODE_DATADIR_PATH_BYTES];
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + sizeof ".txt"];
	struct catalog_buffer letter = {0};
	int r = node_datadir_path(dir, TOOLS_INVITATION_DIR, letters, ret_error);

	if (r == 0 && node_file_mkdir(letters, 0755) != 0)
		r = node_error_set(ret_error, -errno, "cannot create %s: %s", letters,
				   strerror(errno));
	for (size_t i = 0; i < count && r == 0; i++) {
		letter.len = 0;
		if (write_letter(invitation, &members[i], &letter) != 0)
			r = node_error_set(ret_error, -ENOMEM, "out of memory");
		(void)snprintf(name, sizeof name, "%s.txt", members[i].name); /* it fits */
		if (r == 0)
			r = node_datadir_path(letters, name, path, ret_error);
		if (r == 0)
			r = node_datadir_write(path, catalog_buffer_span(&letter), 0644, ret_error);
	}
	catalog_buffer_close(&letter);
	return r;
}

void tools_invitation_explain(const struct tools_terminal *t, const char *out, const char *node,
			      size_t count, size_t named_count)
{
	tools_terminal_print(t, "\n%zu more %s invited. Each institution creates its own keys.\n",
			     count, count == 1 ? "institution is" : "institutions are");
	tools_terminal_print(t, "1. Send each institution its invitation: ");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, out);
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, "/" TOOLS_INVITATION_DIR "/NAME.txt");
	tools_terminal_print(t, "\n");
	tools_terminal_say(
		t, "2. Save the join requests in one directory, such as inbox, and verify each "
		   "fingerprint by telephone.\n3. Admit all institutions with one amendment:");
	tools_terminal_print(t, "  fedcat charter propose --admit-request inbox --online --dir ");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, node);
	tools_terminal_print(t, "\n");
	if (named_count > 0)
		tools_terminal_say(t,
				   "Short names derived from titles: %zu. Names are permanent, so "
				   "check them before you send the invitations.",
				   named_count);
}
