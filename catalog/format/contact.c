#include "catalog/format/contact.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/trim.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/access.h"

bool catalog_contact_needs_request(const struct catalog_value *listing)
{
	char access =
		catalog_access_read(catalog_value_text(catalog_value_get(listing, "accessRights")));

	return access != '\0' && access != 'u';
}

static int append_parameter(struct catalog_buffer *url, const char *start, const char *value)
{
	int r = catalog_buffer_append(url, start, strlen(start));

	return r != 0 ? r : catalog_url_append_segment(url, value);
}

int catalog_contact_form_url(const struct catalog_value *details, enum catalog_contact_form form,
			     const char *id, const char *lang, struct catalog_buffer *url)
{
	static const char *const paths[] = {"/request?id=", "/report?id=", "/complain?id="};
	const char *inbox = catalog_value_get_text(details, "inbox");
	size_t len = strlen(inbox);
	int r;

	while (len > 0 && inbox[len - 1] == '/')
		len--;
	if (len == 0)
		return -ENOENT;
	r = catalog_buffer_append(url, inbox, len);
	if (r == 0)
		r = append_parameter(url, paths[form], id);
	return r == 0 && lang != NULL ? append_parameter(url, "&lang=", lang) : r;
}

struct catalog_span catalog_contact_for_applications(const struct catalog_value *member)
{
	const struct catalog_value *details = catalog_value_get(member, "details");
	const char *inbox = catalog_value_get_text(details, "inbox");
	bool accepts = catalog_value_get_bool(details, "applications") &&
		       catalog_value_get_text(details, "host")[0] == '\0' &&
		       strcmp(catalog_value_get_text(member, "standing"), "member") == 0;

	return (struct catalog_span){(const uint8_t *)inbox,
				     accepts ? catalog_trim_end(inbox, strlen(inbox), "/") : 0};
}

static bool read_email(const struct catalog_value *agent, char room[CATALOG_READER_EMAIL_BYTES])
{
	const char *text = catalog_value_get_text(agent, "email");

	return (catalog_reader_email_find(text, room) == 0 ||
		catalog_reader_email_first(text, room) == 0) &&
	       strpbrk(strchr(room, '@'), "?&%#/\\:") == NULL;
}

const char *catalog_contact_email(const struct catalog_value *listing,
				  const struct catalog_value *details,
				  char room[CATALOG_READER_EMAIL_BYTES])
{
	const struct catalog_value *contacts = catalog_value_get(listing, "contact");

	for (size_t i = 0; i < catalog_value_count(contacts); i++)
		if (read_email(catalog_value_at(contacts, i, NULL), room))
			return room;
	if (read_email(catalog_value_get(listing, "publisher"), room))
		return room;
	return catalog_value_get_text(details, "contact");
}

const char *catalog_contact_website(const struct catalog_value *listing,
				    const struct catalog_value *details)
{
	const struct catalog_value *contacts = catalog_value_get(listing, "contact");
	const char *const urls[] = {
		catalog_value_get_text(catalog_value_first(contacts), "url"),
		catalog_value_get_text(listing, "landingPage"),
		catalog_value_get_text(details, "homepage"),
	};

	for (size_t i = 0; i < sizeof urls / sizeof *urls; i++)
		if (strncmp(urls[i], "https://", 8) == 0 || strncmp(urls[i], "http://", 7) == 0)
			return urls[i];
	return "";
}

int catalog_contact_for_request(const struct catalog_value *listing,
				const struct catalog_value *details, const char *id,
				struct catalog_buffer *text)
{
	int r = catalog_contact_form_url(details, CATALOG_CONTACT_REQUEST, id, NULL, text);
	char room[CATALOG_READER_EMAIL_BYTES];
	const char *found;

	if (r != -ENOENT)
		return r;
	found = catalog_contact_email(listing, details, room);
	if (found[0] == '\0')
		found = catalog_contact_website(listing, details);
	return found[0] != '\0' ? catalog_buffer_append(text, found, strlen(found)) : -ENOENT;
}
