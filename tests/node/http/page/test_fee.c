/* The wording of a Chinese fee for other readers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "catalog/base/count.h"
#include "node/http/page/fee.h"

#define SEED 143u

/* expected is NULL if the fee must stay as it is written. */
static void expect(const char *text, const char *country, const char *lang, const char *expected)
{
	struct catalog_buffer worded = {0};
	struct node_locale locale;
	struct node_fee fee;

	if (node_fee_read(text, country, &fee) != (expected != NULL))
		fail_msg("%s", text);
	if (expected == NULL)
		return;
	assert_false(fee.is_free);
	node_locale_init(&locale, lang);
	assert_int_equal(node_fee_write(&fee, &locale, &worded), 0);
	assert_int_equal(catalog_buffer_append(&worded, "", 1), 0);
	assert_string_equal((const char *)worded.bytes, expected);
	catalog_buffer_close(&worded);
	node_locale_close(&locale);
}

static void test_a_whole_fee_is_worded_without_rounding(void **state)
{
	static const char *const cases[][2] = {
		{"8000元/年", "CNY 8,000 / year"},
		{"24000 元 / 1年", "CNY 24,000 / year"},
		{"８，０００元／年", "CNY 8,000 / year"},
		{"1.5万元每季度", "CNY 15,000 / quarter"},
		{"1.23456 萬 港幣 / 3 個月", "HKD 12,345.6 / 3 months"},
		{"0.0050元", "CNY 0.0050"},
		{"1,200.50 美元 (包月)", "USD 1,200.50 / month"},
		{"99999999999万日元/2周", "JPY 999,999,999,990,000 / 2 weeks"},
		{"300元人民币/2季度", "CNY 300 / 2 quarters"},
		{"20 usd/小时", "USD 20 / hour"},
		{"0 / 7天", "0 / 7 days"},
		{"0元/7天", "CNY 0 / 7 days"},
		{"每年8000元", "CNY 8,000 / year"},
		{"每 3 个月 1.5万美元", "USD 15,000 / 3 months"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		expect(cases[i][0], "CN", "en", cases[i][1]);
	expect("12000.5元/月", "CN", "es", "CNY 12.000,5 / mes");
	expect("5元/5天", "CN", "ru", "CNY 5 / 5 дней");
}

static void test_anything_else_stays_as_it_is_written(void **state)
{
	static const char *const cases[] = {"100-200元",
					    "100~200元/年",
					    "8000元起",
					    "8000元/年起",
					    "8000元(含税)",
					    "¥8000/年",
					    "8000¥",
					    "面议",
					    "8000/年",
					    "8000万",
					    "5元/10次",
					    "5元/万次",
					    "5元/次/年",
					    "每年",
					    "每年8000",
					    "每人5元",
					    "年8000元",
					    "每年5元/月",
					    "每次免费",
					    "1,5元",
					    "0,500元",
					    "1.元",
					    "8000元/2024年",
					    "8000元/0天",
					    "8000元年",
					    "8000元/",
					    "8000元(年",
					    "8000元/年/用户",
					    "8000元\n/年",
					    "免费试用",
					    "5元/美元",
					    "5 年",
					    "999999999999元",
					    "0",
					    "0万",
					    "8 000元",
					    ""};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		expect(cases[i], "CN", "en", NULL);
}

static void test_a_fee_per_use(void **state)
{
	static const char *const cases[] = {"0.2元/次", "0.2 元 / 1次", "0.2元每次", "每次0.2元",
					    "0.2元(按次)"};
	struct node_fee fee;

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		expect(cases[i], "CN", "en", "CNY 0.2");
		assert_true(node_fee_read(cases[i], "CN", &fee));
		assert_string_equal(fee.period, "use");
	}
}

static void test_the_yuan_depends_on_the_country(void **state)
{
	(void)state;
	expect("500元", "TW", "en", NULL);
	expect("500元", "", "en", NULL);
	expect("500元新臺幣", "TW", "en", "TWD 500");
	expect("500人民币", "SG", "en", "CNY 500");
}

static void test_only_the_word_is_free(void **state)
{
	static const char *const parts[] = {"0", "7",  "999", ",", ".", "万",   "元",   "/",
					    " ", "天", "每",  "(", ")", "免费", "\xff", "次"};
	unsigned seed = SEED;
	struct node_fee fee;

	(void)state;
	assert_true(node_fee_read(" 免費 ", "TW", &fee) && fee.is_free);
	print_message("seed %u\n", seed);
	for (int run = 0; run < 20000; run++) {
		char text[64] = "";

		for (int count = rand_r(&seed) % 7; count >= 0; count--)
			(void)snprintf(text + strlen(text), sizeof text - strlen(text), "%s",
				       parts[(size_t)rand_r(&seed) % COUNT(parts)]);
		if (node_fee_read(text, "CN", &fee) &&
		    (fee.is_free != (strstr(text, "免费") != NULL) ||
		     fee.is_free == (strpbrk(text, "079") != NULL)))
			fail_msg("%s", text);
	}
}

static void test_only_long_decimal_amounts_are_grouped(void **state)
{
	static const char *const cases[][2] = {
		{"$4800.00", "$4,800.00"},
		{"1200000.5 € / 12 months", "1,200,000.5 € / 12 months"},
		{"Monthly price: 1200.00 GBP; Annual price: 12000.00 GBP",
		 "Monthly price: 1,200.00 GBP; Annual price: 12,000.00 GBP"},
		{"$4,800.00", ""},
		{"$480.0000", ""},
		{"4800 EUR", ""},
		{"1.2000.00 EUR", ""},
		{"0001.50 EUR", ""},
		{"4800.00", ""},
		{"See tariff 2024.10, in EUR", ""},
		{"", ""}};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_buffer grouped = {0};

		assert_int_equal(node_fee_group(cases[i][0], &grouped), 0);
		assert_int_equal(catalog_buffer_append(&grouped, "", 1), 0);
		assert_string_equal((const char *)grouped.bytes, cases[i][1]);
		catalog_buffer_close(&grouped);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_whole_fee_is_worded_without_rounding),
		cmocka_unit_test(test_anything_else_stays_as_it_is_written),
		cmocka_unit_test(test_a_fee_per_use),
		cmocka_unit_test(test_only_long_decimal_amounts_are_grouped),
		cmocka_unit_test(test_the_yuan_depends_on_the_country),
		cmocka_unit_test(test_only_the_word_is_free),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
