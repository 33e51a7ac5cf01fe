/* catalog/ledger/charter/change_wrong.c - what a change may say: its lengths, letters and numbers,
 * with the sentence that refuses all else. */
#include "catalog/ledger/charter/change.h"

#include <string.h>

#include "catalog/ledger/charter/delisting.h"
#include "catalog/model/edition.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"

static const char wrong_title[] = "a member title must be one line of at most 200 bytes";
static const char wrong_country[] =
	"a member's country must be an ISO 3166-1 code of two upper-case letters, such as KE";

static bool name_is_good(const char *name)
{
	size_t len = strnlen(name, CATALOG_MEMBER_NAME_BYTES_MAX + 1);

	if (len == 0 || len > CATALOG_MEMBER_NAME_BYTES_MAX || name[0] == '-')
		return false;
	return strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-") == len;
}

/* One line of UTF-8, 1..max bytes, without control characters. */
static bool line_is_good(const char *text, size_t max)
{
	size_t len = strnlen(text, max + 1);

	if (len == 0 || len > max || catalog_utf8_check(text, len) != 0)
		return false;
	for (size_t i = 0; i < len; i++)
		if ((unsigned char)text[i] < 0x20 || text[i] == 0x7f)
			return false;
	return true;
}

static bool country_is_good(const char *country)
{
	return strnlen(country, 3) == 2 && country[0] >= 'A' && country[0] <= 'Z' &&
	       country[1] >= 'A' && country[1] <= 'Z';
}

static bool terms_are_good(const char (*terms)[CATALOG_CHARTER_TERM_BYTES_MAX + 1], size_t count)
{
	if (count > CATALOG_CHARTER_TERMS_MAX)
		return false;
	for (size_t i = 0; i < count; i++)
		if (!line_is_good(terms[i], CATALOG_CHARTER_TERM_BYTES_MAX))
			return false;
	return true;
}

static const char *wrong_with_profile(const struct catalog_profile *profile)
{
	if (!line_is_good(profile->name, CATALOG_CHARTER_TITLE_BYTES_MAX))
		return "the federation name must be one line of at most 200 bytes";
	if (!terms_are_good(profile->licences, profile->licence_count))
		return "the profile can have at most 32 licences, each one line of at most 200 "
		       "bytes";
	if (!terms_are_good(profile->vocabularies, profile->vocabulary_count))
		return "the profile can have at most 32 vocabularies, each one line of at most 200 "
		       "bytes";
	if (profile->retention_days > CATALOG_CHARTER_RETENTION_MAX)
		return "the retention period for superseded entries must be at most 36,500 days";
	if (profile->checkpoint_seconds > CATALOG_CHARTER_CHECKPOINT_S_MAX)
		return "the checkpoint interval must be at most one hour";
	return NULL;
}

static const char *wrong_with_council(const struct catalog_council *council)
{
	if (council->count == 0 || council->count > CATALOG_CHARTER_COUNCIL_MAX)
		return "the council must have 1 to 64 keys";
	if (council->threshold == 0 || council->threshold > council->count)
		return "the threshold must be between 1 and the number of council keys";
	for (size_t i = 0; i < council->count; i++)
		for (size_t k = 0; k < i; k++)
			if (memcmp(&council->keys[i], &council->keys[k], sizeof council->keys[i]) ==
			    0)
				return "duplicate council key";
	return NULL;
}

static const char *wrong_with_admission(const struct catalog_member *member)
{
	if (member->index == UINT32_MAX)
		return "the member index must be less than 4,294,967,295";
	if (!name_is_good(member->name))
		return "a member name must have 1 to 40 characters (a-z, 0-9 and -) and must not "
		       "begin with -";
	if (!line_is_good(member->title, CATALOG_CHARTER_TITLE_BYTES_MAX))
		return wrong_title;
	if (!country_is_good(member->country))
		return wrong_country;
	if (!line_is_good(member->sector, CATALOG_CHARTER_SECTOR_BYTES_MAX))
		return "a member's sector must be one line of at most 40 bytes";
	if (member->address_count > CATALOG_CHARTER_ADDRESSES_MAX)
		return "too many addresses for one member (limit 8)";
	for (size_t i = 0; i < member->address_count; i++)
		if (!line_is_good(member->addresses[i], CATALOG_CHARTER_ADDRESS_BYTES_MAX) ||
		    strchr(member->addresses[i], ':') == NULL)
			return "an address must have the form host:port and at most 255 bytes";
	if (member->node_count > CATALOG_CHARTER_NODES_MAX)
		return "too many initial nodes for one member (limit 8)";
	for (size_t i = 0; i < member->node_count; i++)
		for (size_t k = 0; k < i; k++)
			if (memcmp(&member->nodes[i], &member->nodes[k], sizeof member->nodes[i]) ==
			    0)
				return "duplicate node key";
	return NULL;
}

static const char *wrong_with_base(const char *base)
{
	size_t len = strlen(base);

	if (len == 0)
		return NULL;
	if ((strncmp(base, "https://", 8) != 0 && strncmp(base, "http://", 7) != 0) ||
	    catalog_url_check(base) != 0 || base[len - 1] == '/' || strpbrk(base, "?#") != NULL)
		return "the federation URL must begin with http:// or https:// and have no query, "
		       "fragment or trailing slash";
	return NULL;
}

static const char *wrong_with_line(const struct catalog_line *line)
{
	struct catalog_hash nothing;

	if (line->size > 0)
		return line->note.len > 0 && line->note.len <= CATALOG_CHECKPOINT_BYTES_MAX
			       ? NULL
			       : "a cut-off must include a signed checkpoint of at most 4 KiB";
	catalog_hash_of(NULL, 0, &nothing);
	if (line->note.len > 0 || !catalog_hash_equal(&line->root, &nothing))
		return "a cut-off at size 0 must have the root of the empty tree and no checkpoint";
	return NULL;
}

static const char *wrong_with_delisting(const struct catalog_change *change)
{
	const char *id = change->as.delist.id, *reason = change->as.delist.reason;

	if (id[0] != '\0' && catalog_id_check(id) != 0)
		return "a listing id must have 1 to 200 bytes and no spaces or control characters";
	if (change->verb == CATALOG_CHANGE_RELIST)
		return reason[0] == '\0' ? NULL : "a relisting has no reason";
	return catalog_delisting_reason(reason) != NULL
		       ? NULL
		       : "the reason must be personal-data, legal, copyright or other";
}

static const char *wrong_with_rename(const char *title, const char *country)
{
	if (!line_is_good(title, CATALOG_CHARTER_TITLE_BYTES_MAX))
		return wrong_title;
	return country[0] == '\0' || country_is_good(country) ? NULL : wrong_country;
}

const char *catalog_change_wrong(const struct catalog_change *change)
{
	switch (change->verb) {
	case CATALOG_CHANGE_PROFILE: return wrong_with_profile(&change->as.profile);
	case CATALOG_CHANGE_COUNCIL: return wrong_with_council(&change->as.council);
	case CATALOG_CHANGE_ADMIT: return wrong_with_admission(&change->as.admit);
	case CATALOG_CHANGE_ROTATE:
	case CATALOG_CHANGE_SUSPEND:
	case CATALOG_CHANGE_READMIT:
	case CATALOG_CHANGE_EXPEL: return wrong_with_line(&change->as.move.line);
	case CATALOG_CHANGE_EDITION:
		return change->as.edition > 0 && change->as.edition <= CATALOG_EDITION_MAX
			       ? NULL
			       : "the edition must be a number from 1 to 255";
	case CATALOG_CHANGE_BASE: return wrong_with_base(change->as.base);
	case CATALOG_CHANGE_DELIST:
	case CATALOG_CHANGE_RELIST: return wrong_with_delisting(change);
	case CATALOG_CHANGE_RENAME:
		return wrong_with_rename(change->as.rename.title, change->as.rename.country);
	case CATALOG_CHANGE_LATEST: return NULL;
	case CATALOG_CHANGE_OTHER:
		return name_is_good(change->as.other.word)
			       ? NULL
			       : "a change type must have 1 to 40 characters (a-z, 0-9 and -) and "
				 "must not begin with -";
	}
	return "unknown change type";
}
