#include "node/reader/facts.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/utf8.h"

static void put_cut(struct node_reader_out *out, const char *text, size_t most)
{
	size_t len = text == NULL ? 0 : strnlen(text, most), valid = 0;
	uint32_t character;
	int size;

	while (valid < len && (size = catalog_utf8_next(text + valid, len - valid, &character)) > 0)
		valid += (size_t)size;
	node_reader_wire_put_bytes(out, (struct catalog_span){(const uint8_t *)text, valid});
}

static void put_text(struct node_reader_out *out, const char *text)
{
	put_cut(out, text, NODE_READER_FACTS_TEXT_BYTES_MAX);
}

int node_reader_facts_put(struct node_reader_out *out, const struct catalog_reader_fact *fact)
{
	node_reader_wire_begin(out, NODE_READER_ITEM);
	node_reader_wire_put_number(out, fact->kind);
	put_text(out, fact->name);
	node_reader_wire_put_number(out, fact->use);
	put_text(out, fact->property);
	put_text(out, fact->language);
	node_reader_wire_put_number(out, fact->is_mapped);
	node_reader_wire_put_number(out, fact->is_guessed);
	node_reader_wire_put_number(out, fact->is_hidden);
	node_reader_wire_put_number(out, fact->is_release);
	node_reader_wire_put_number(out, fact->order);
	node_reader_wire_put_number(out, fact->unclear);
	for (size_t i = 0; i < CATALOG_READER_FACT_SAMPLES; i++)
		put_text(out, fact->samples[i]);
	put_text(out, fact->key);
	put_text(out, fact->contract);
	put_cut(out, fact->about, CATALOG_READER_FACT_ABOUT_BYTES);
	node_reader_wire_put_number(out, fact->is_table);
	node_reader_wire_put_number(out, fact->is_personal);
	node_reader_wire_put_number(out, fact->has_names);
	node_reader_wire_put_number(out, fact->is_about_access);
	node_reader_wire_put_number(out, fact->gives_access);
	node_reader_wire_put_number(out, fact->names_price);
	node_reader_wire_put_number(out, fact->may_be_price);
	node_reader_wire_put_number(out, fact->lacks_currency);
	put_text(out, fact->proposed);
	put_text(out, fact->asks);
	node_reader_wire_put_number(out, fact->rows.headings);
	node_reader_wire_put_number(out, fact->rows.cells);
	put_text(out, fact->rows.doubt);
	put_text(out, fact->rows.example);
	node_reader_wire_put_number(out, fact->rows.count);
	node_reader_wire_put_number(out, fact->rows.titles);
	node_reader_wire_put_number(out, fact->line);
	node_reader_wire_put_number(out, fact->groups_files);
	node_reader_wire_put_number(out, fact->groups_datasets);
	node_reader_wire_put_number(out, fact->is_internal);
	node_reader_wire_put_number(out, fact->withholds);
	node_reader_wire_put_number(out, fact->may_withdraw);
	node_reader_wire_put_number(out, fact->has_more_values);
	node_reader_wire_put_number(out, fact->value_count);
	for (size_t i = 0; i < fact->value_count; i++) {
		put_text(out, fact->values[i].text);
		node_reader_wire_put_number(out, fact->values[i].rows);
		node_reader_wire_put_number(out, fact->values[i].verdict);
	}
	return node_reader_wire_end(out);
}

static const char *take_text(struct node_reader_in *in)
{
	const char *text = node_reader_wire_text(in, NODE_READER_FACTS_TEXT_BYTES_MAX);

	in->is_bad |= catalog_utf8_check(text, strlen(text)) != 0;
	return text;
}

int node_reader_facts_take(struct node_reader_in *in, struct catalog_reader_fact *ret_fact)
{
	struct catalog_reader_fact fact = {0};

	fact.kind = (enum catalog_reader_fact_kind)node_reader_wire_number(
		in, CATALOG_READER_FACT_KIND_COUNT - 1);
	fact.name = take_text(in);
	fact.use = (enum catalog_reader_fact_use)node_reader_wire_number(
		in, CATALOG_READER_FACT_USE_COUNT - 1);
	fact.property = take_text(in);
	fact.language = take_text(in);
	fact.is_mapped = node_reader_wire_flag(in);
	fact.is_guessed = node_reader_wire_flag(in);
	fact.is_hidden = node_reader_wire_flag(in);
	fact.is_release = node_reader_wire_flag(in);
	fact.order = (enum catalog_date_order)node_reader_wire_number(in, CATALOG_DATE_ORDER_NONE);
	fact.unclear = node_reader_wire_number(in, INT64_MAX);
	for (size_t i = 0; i < CATALOG_READER_FACT_SAMPLES; i++)
		fact.samples[i] = take_text(in);
	fact.key = take_text(in);
	fact.contract = take_text(in);
	fact.about = node_reader_wire_text(in, CATALOG_READER_FACT_ABOUT_BYTES);
	in->is_bad |= catalog_utf8_check(fact.about, strlen(fact.about)) != 0;
	fact.is_table = node_reader_wire_flag(in);
	fact.is_personal = node_reader_wire_flag(in);
	fact.has_names = node_reader_wire_flag(in);
	fact.is_about_access = node_reader_wire_flag(in);
	fact.gives_access = node_reader_wire_flag(in);
	fact.names_price = node_reader_wire_flag(in);
	fact.may_be_price = node_reader_wire_flag(in);
	fact.lacks_currency = node_reader_wire_flag(in);
	fact.proposed = take_text(in);
	fact.asks = take_text(in);
	fact.rows.headings =
		(enum catalog_reader_row_kind)node_reader_wire_number(in, CATALOG_READER_ROWS_DATA);
	fact.rows.cells =
		(enum catalog_reader_row_kind)node_reader_wire_number(in, CATALOG_READER_ROWS_DATA);
	fact.rows.doubt = take_text(in);
	fact.rows.example = take_text(in);
	fact.rows.count = node_reader_wire_number(in, INT64_MAX);
	fact.rows.titles = node_reader_wire_number(in, INT64_MAX);
	fact.line = node_reader_wire_number(in, INT64_MAX);
	fact.groups_files = node_reader_wire_flag(in);
	fact.groups_datasets = node_reader_wire_flag(in);
	fact.is_internal = node_reader_wire_flag(in);
	fact.withholds = node_reader_wire_flag(in);
	fact.may_withdraw = node_reader_wire_flag(in);
	fact.has_more_values = node_reader_wire_flag(in);
	fact.value_count = (size_t)node_reader_wire_number(in, CATALOG_READER_FACT_VALUES);
	for (size_t i = 0; i < fact.value_count; i++) {
		fact.values[i].text = take_text(in);
		fact.values[i].rows = node_reader_wire_number(in, INT64_MAX);
		fact.values[i].verdict = (enum catalog_reader_verdict)node_reader_wire_number(
			in, CATALOG_READER_VERDICT_SYNONYM);
	}
	if (!node_reader_wire_is_done(in))
		return -EBADMSG;
	*ret_fact = fact;
	return 0;
}
