/* node/home/config_value.h - what a setting's value may be, read from text. */
#ifndef NODE_HOME_CONFIG_VALUE_H
#define NODE_HOME_CONFIG_VALUE_H

#include <stdbool.h>

#include "catalog/base/language_tag.h"
#include "node/home/config.h"
#include "node/error.h"

/* A whole number from least to most, digits only.  Returns 0, -EINVAL. */
int node_config_value_digits(const char *text, unsigned least, unsigned most, unsigned *ret_count);

/* The same, with a sentence. */
int node_config_value_count(const char *text, unsigned least, unsigned most, unsigned *ret_count,
			    struct node_error *ret_error);

/* The place of a word in a list that ends in NULL.  Returns 0, -EINVAL. */
int node_config_value_word(const char *text, const char *const *words, unsigned *ret_at,
			   struct node_error *ret_error);

/* Returns 0, -ENAMETOOLONG. */
int node_config_value_path(const char *text, char ret_path[NODE_CONFIG_PATH_BYTES],
			   struct node_error *ret_error);

/* The URL of a web server, without slashes at its end; "" if text is empty.  Returns 0, -EINVAL. */
int node_config_value_url(const char *text, char ret_url[NODE_CONFIG_URL_BYTES],
			  struct node_error *ret_error);

/* Such URLs, separated by commas or spaces; "https://" is optional.  The result has complete URLs
 * and only commas.  Returns 0, -EINVAL. */
int node_config_value_urls(const char *text, char ret_list[NODE_CONFIG_LIST_BYTES],
			   struct node_error *ret_error);

/* The same for IP addresses and CIDR ranges, except those that contain every address. */
int node_config_value_networks(const char *text, char ret_list[NODE_CONFIG_LIST_BYTES],
			       struct node_error *ret_error);

/* An e-mail address; "" if text is empty.  Returns 0, -EINVAL. */
int node_config_value_email(const char *text, char ret_email[NODE_CONFIG_EMAIL_BYTES],
			    struct node_error *ret_error);

/* "yes" or "no".  Returns 0, -EINVAL. */
int node_config_value_yes(const char *text, bool *ret_yes, struct node_error *ret_error);

/* Language tags for translations, separated by commas.  Returns their number, or -EINVAL. */
int node_config_value_languages(const char *text, int most,
				char (*ret_tags)[CATALOG_LANGUAGE_TAG_BYTES],
				struct node_error *ret_error);

#endif
