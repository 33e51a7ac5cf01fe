#include "catalog/ledger/charter/founding.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/model/edition.h"

/* The profile, the council, the members and, last, the edition. */
static size_t count_changes(const struct catalog_founding *founding)
{
	return 2 + founding->member_count + (founding->edition != CATALOG_EDITION_FIRST);
}

/* Append the changes that found; what is wrong with one is in *ret_wrong. */
static int write_changes(const struct catalog_founding *founding, struct catalog_buffer *changes,
			 const char **ret_wrong)
{
	struct catalog_change *change = calloc(1, sizeof *change);
	int r = change == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < count_changes(founding); i++) {
		if (i == 0) {
			change->verb = CATALOG_CHANGE_PROFILE;
			(void)snprintf(change->as.profile.name, sizeof change->as.profile.name,
				       "%s", founding->name); /* its length was looked at */
		} else if (i == 1) {
			memset(change, 0, sizeof *change);
			change->verb = CATALOG_CHANGE_COUNCIL;
			change->as.council.count = founding->council_count;
			change->as.council.threshold = founding->threshold;
			memcpy(change->as.council.keys, founding->council,
			       founding->council_count * sizeof *founding->council);
		} else if (i == founding->member_count + 2) {
			change->verb = CATALOG_CHANGE_EDITION;
			change->as.edition = founding->edition != 0 ? founding->edition : CATALOG_EDITION;
		} else {
			change->verb = CATALOG_CHANGE_ADMIT;
			change->as.admit = founding->members[i - 2];
		}
		*ret_wrong = catalog_change_wrong(change);
		if (*ret_wrong != NULL)
			break;
		r = catalog_change_encode(change, changes);
	}
	free(change);
	return r;
}

static int sign_body(struct catalog_span body, const struct catalog_secret *secrets, size_t count,
		     struct catalog_buffer *amendment)
{
	struct catalog_signature *signatures = calloc(count, sizeof *signatures);
	struct catalog_hash hash;
	int r = -ENOMEM;

	catalog_hash_of(body.bytes, body.len, &hash);
	for (size_t i = 0; signatures != NULL && i < count; i++)
		catalog_amendment_sign(&hash, &secrets[i], &signatures[i]);
	if (signatures != NULL)
		r = catalog_amendment_encode(body, signatures, count, amendment);
	free(signatures);
	return r;
}

/* What is wrong with a founding; NULL if nothing that can be seen before it is written. */
static const char *wrong_with(const struct catalog_founding *founding, size_t secret_count)
{
	if (strnlen(founding->name, CATALOG_CHARTER_TITLE_BYTES_MAX + 1) >
	    CATALOG_CHARTER_TITLE_BYTES_MAX)
		return "the federation name must be one line of at most 200 bytes";
	if (founding->council_count == 0 || founding->council_count > CATALOG_CHARTER_COUNCIL_MAX ||
	    secret_count > CATALOG_CHARTER_COUNCIL_MAX)
		return "the council must have 1 to 64 keys";
	if (founding->member_count > CATALOG_CHARTER_MEMBERS_MAX)
		return "too many members (limit 4,096)";
	return NULL;
}

int catalog_founding_sign(const struct catalog_founding *founding,
			  const struct catalog_secret *secrets, size_t secret_count,
			  struct catalog_buffer *ret_amendment,
			  char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	const char *wrong = wrong_with(founding, secret_count);
	struct catalog_charter *charter = NULL;
	struct catalog_buffer changes = {0}, body = {0};
	size_t before = ret_amendment->len;
	int r = 0;

	if (wrong == NULL)
		r = write_changes(founding, &changes, &wrong);
	if (r == 0 && wrong == NULL && secret_count < founding->threshold)
		wrong = "there are fewer signing keys than the threshold requires";
	if (wrong != NULL)
		r = catalog_change_refuse(ret_why, -EINVAL, wrong);
	if (r == 0)
		r = catalog_amendment_write(0, NULL, founding->time_s,
					    catalog_buffer_span(&changes),
					    count_changes(founding), &body);
	if (r == 0)
		r = sign_body(catalog_buffer_span(&body), secrets, secret_count, ret_amendment);
	if (r != 0)
		goto out;
	/* What readers would refuse is refused here. */
	r = catalog_charter_amend(
		NULL,
		(struct catalog_span){ret_amendment->bytes + before, ret_amendment->len - before},
		&charter, ret_why);
	if (r == -EKEYREJECTED)
		(void)catalog_change_refuse(ret_why, r,
					    "a signing key is duplicated or is not a council key");
	if (r != 0 && r != -ENOMEM)
		r = -EINVAL;
out:
	catalog_charter_free(charter);
	catalog_buffer_close(&changes);
	catalog_buffer_close(&body);
	if (r != 0)
		ret_amendment->len = before;
	return r;
}
