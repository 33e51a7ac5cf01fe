# Each test: UNIT_TESTS += %D%/test_NAME, and its LDADD: libtools.a $(NODE) $(CMOCKA_LIBS).
UNIT_TESTS += %D%/command/test_call %D%/command/test_health %D%/command/test_terminal
%C%_command_test_call_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)
%C%_command_test_health_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)
%C%_command_test_terminal_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/command/test_sheet %D%/harvest/test_entry_point %D%/harvest/test_guard %D%/harvest/test_cache \
	%D%/harvest/test_link %D%/harvest/test_page %D%/harvest/test_web
%C%_command_test_sheet_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)
%C%_harvest_test_entry_point_LDADD = libtools.a $(NODE) $(CURL_LIBS) $(CMOCKA_LIBS)
%C%_harvest_test_guard_LDADD = libtools.a $(NODE) $(CURL_LIBS) $(CMOCKA_LIBS)
%C%_harvest_test_cache_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)
%C%_harvest_test_link_LDADD = libtools.a $(NODE) $(CURL_LIBS) $(CMOCKA_LIBS)
%C%_harvest_test_page_LDADD = libtools.a $(NODE) $(CURL_LIBS) $(CMOCKA_LIBS)
%C%_harvest_test_web_LDADD = libtools.a $(NODE) $(CURL_LIBS) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/source/test_layout %D%/source/test_plan
%C%_source_test_plan_LDADD = $(NODE) $(CMOCKA_LIBS)
%C%_source_test_layout_LDADD = $(NODE) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/command/test_name
%C%_command_test_name_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/harvest/test_spool
%C%_harvest_test_spool_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_match
%C%_test_match_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/quality/test_assess
%C%_quality_test_assess_LDADD = libtools.a $(NODE) $(CMOCKA_LIBS)

DEFAULT_TESTS += %D%/generate/test_help_files.sh
DEFAULT_TESTS += %D%/generate/test_mkwords.sh
THOROUGH_TESTS += %D%/test_sbom.sh
DEFAULT_TESTS += %D%/test_tables.sh
include $(srcdir)/tests/tools/reader/local.mk
