/* catalog/vocabulary/sector.h - maps text to the industries of catalog/vocabulary/theme.h, which
 * pages call sectors.  Pure functions over constant tables. */
#ifndef CATALOG_VOCABULARY_SECTOR_H
#define CATALOG_VOCABULARY_SECTOR_H

/* Return the name of the industry ("trade") for the sector that a member states ("Retail"), or NULL
 * if it belongs to none ("general", "").  The name is a constant. */
const char *catalog_sector_of_member(const char *sector);

#endif
