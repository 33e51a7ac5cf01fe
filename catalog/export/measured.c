#include "catalog/export/measured.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/columns.h"
#include "catalog/model/scanned.h"

#define CSVW "http://www.w3.org/ns/csvw#"
#define XSD  "http://www.w3.org/2001/XMLSchema#"

bool catalog_export_measured_rows(const struct catalog_value *distribution,
				  char ret_text[CATALOG_EXPORT_MEASURED_ROWS_BYTES])
{
	struct catalog_scanned scan;

	if (!catalog_scanned_read(distribution, &scan) || scan.rows < 0)
		return false;
	(void)snprintf(ret_text, CATALOG_EXPORT_MEASURED_ROWS_BYTES, "%" PRId64 " row%s", scan.rows,
		       scan.rows == 1 ? "" : "s"); /* it fits */
	return true;
}

void catalog_export_measured_json(struct catalog_export_make *maker,
				  const struct catalog_value *distribution, const char *rows_key,
				  struct catalog_value *node)
{
	struct catalog_scanned scan;

	if (node == NULL || !catalog_scanned_read(distribution, &scan))
		return;
	if (scan.rows >= 0 && catalog_value_get(node, rows_key) == NULL)
		catalog_map_put(&maker->error, node, rows_key, catalog_value_new_int(scan.rows));
	if (scan.columns != NULL && catalog_value_get(node, "schema") == NULL)
		catalog_map_put(&maker->error, node, "schema",
				catalog_map_of("fields", catalog_value_clone(scan.columns)));
}

static const char *datatype_of(const char *type)
{
	static const char *const types[][2] = {
		{"integer", XSD "integer"},   {"number", XSD "double"}, {"boolean", XSD "boolean"},
		{"datetime", XSD "dateTime"}, {"date", XSD "date"},     {"time", XSD "time"},
		{"year", XSD "gYear"},
	};

	for (size_t i = 0; i < COUNT(types); i++)
		if (strcmp(type, types[i][0]) == 0)
			return types[i][1];
	return XSD "string";
}

/* csvw:name allows few characters, so the heading is a csvw:title. */
static struct catalog_value *make_column(struct catalog_export_make *maker,
					 const struct catalog_value *column)
{
	struct catalog_value *node = catalog_export_make_pair(
		maker, CSVW "title", catalog_value_get_text(column, "name"), NULL, NULL);
	const char *datatype = datatype_of(catalog_value_get_text(column, "type"));

	catalog_map_put(&maker->error, node, CSVW "datatype",
			catalog_export_make_pair(maker, "@id", datatype, NULL, NULL));
	return node;
}

void catalog_export_measured_dcat(struct catalog_export_make *maker,
				  const struct catalog_value *distribution,
				  struct catalog_value *node)
{
	char rows[CATALOG_EXPORT_MEASURED_ROWS_BYTES];
	struct catalog_scanned scan;

	if (catalog_value_get(node, "dct:extent") == NULL &&
	    catalog_export_measured_rows(distribution, rows))
		catalog_map_put(&maker->error, node, "dct:extent",
				catalog_export_make_pair(maker, "rdfs:label", rows, NULL, NULL));
	if (catalog_value_get(node, CSVW "tableSchema") == NULL &&
	    catalog_scanned_read(distribution, &scan) && catalog_value_count(scan.columns) > 0)
		catalog_map_put(
			&maker->error, node, CSVW "tableSchema",
			catalog_map_of(CSVW "column",
				       catalog_export_make_each(maker, scan.columns, make_column)));
}

void catalog_export_measured_dialect(struct catalog_export_make *maker,
				     const struct catalog_value *distribution,
				     struct catalog_value *node)
{
	struct catalog_scanned scan;
	const struct catalog_dialect *found = &scan.dialect;
	struct catalog_value *dialect;

	if (!catalog_scanned_read(distribution, &scan) || found->delimiter[0] == '\0')
		return;
	dialect = catalog_map_of(CSVW "delimiter", catalog_value_new_string(found->delimiter));
	if (found->encoding[0] != '\0')
		catalog_map_text(&dialect, CSVW "encoding", found->encoding);
	if (found->header_row > 1)
		catalog_map_count(&dialect, CSVW "skipRows", found->header_row - 1);
	catalog_map_put(&maker->error, node, CSVW "dialect", dialect);
	if (found->decimal[0] == ',')
		catalog_map_put(&maker->error, node, CSVW "format",
				catalog_map_of(CSVW "decimalChar", catalog_value_new_string(",")));
}

void catalog_export_measured_download(struct catalog_export_make *maker,
				      const struct catalog_value *distribution,
				      struct catalog_value *node)
{
	struct catalog_scanned_digest digest;
	struct catalog_scanned scan;
	struct catalog_value *size;

	if (catalog_scanned_digest(distribution, &digest) &&
	    digest.algorithm == CATALOG_SCANNED_SHA256)
		catalog_map_put(&maker->error, node, "sha256",
				catalog_value_new_string(digest.hex));
	if (!catalog_scanned_read(distribution, &scan) || scan.rows < 0)
		return;
	size = catalog_export_make_pair(maker, "@type", "QuantitativeValue", "unitText", "rows");
	catalog_map_put(&maker->error, size, "value", catalog_value_new_int(scan.rows));
	catalog_map_put(&maker->error, node, "size", size);
}

struct variables {
	struct catalog_export_make *maker;
	struct catalog_value *seen, *list;
};

/* A catalog_columns_fn. */
static int add_variable(void *arg, const struct catalog_columns_table *table,
			const struct catalog_column *column)
{
	const char *about = column->description[0] != '\0' ? column->description : column->title;
	struct variables *variables = arg;
	int *error = &variables->maker->error;
	struct catalog_value *one;

	(void)table;
	if (catalog_value_get(variables->seen, column->name) != NULL)
		return 0;
	catalog_map_put(error, variables->seen, column->name, catalog_value_new_null());
	one = catalog_value_new_string(column->name);
	if (about[0] != '\0') {
		one = catalog_map_of("name", one);
		catalog_map_text(&one, "@type", "PropertyValue");
		catalog_map_text(&one, "description", about);
	}
	catalog_map_push(error, variables->list, one);
	return *error != 0 ||
	       catalog_value_count(variables->list) == CATALOG_EXPORT_MEASURED_VARIABLES_MAX;
}

void catalog_export_measured_variables(struct catalog_export_make *maker,
				       const struct catalog_value *listing,
				       struct catalog_value *node)
{
	struct catalog_value *seen = catalog_map_check(&maker->error, catalog_value_new_map());
	struct catalog_value *names = catalog_map_check(&maker->error, catalog_value_new_list());

	(void)catalog_columns_walk(
		listing, add_variable,
		&(struct variables){maker, seen, names}); /* errors are in maker */
	catalog_value_free(seen);
	if (catalog_value_count(names) > 0)
		catalog_map_put(&maker->error, node, "variableMeasured", names);
	else
		catalog_value_free(names);
}
