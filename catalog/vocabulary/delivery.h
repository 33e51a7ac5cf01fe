/* catalog/vocabulary/delivery.h - tells the link that delivers data from a page about that data.
 *
 * A seller's column "Link" may lead to a shop, or to a shared folder that anyone can download.
 */
#ifndef CATALOG_VOCABULARY_DELIVERY_H
#define CATALOG_VOCABULARY_DELIVERY_H

/* Whether a URL has a parameter that grants access, such as "api_key=5f1c". */
bool catalog_delivery_has_key(const char *url);

/* Whether a URL has a key, leads to a service that shares files, or starts a download. */
bool catalog_delivery_is_link(const char *url);

/* Whether a heading promises pages, as "Product link" does. */
bool catalog_delivery_names_page(const char *heading);

#endif
