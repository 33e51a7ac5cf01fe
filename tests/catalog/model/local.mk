UNIT_TESTS += %D%/test_property
%C%_test_property_LDADD = $(CATALOG) $(CMOCKA_LIBS)

dist_check_SCRIPTS += %D%/test_property_table.sh
TESTS += %D%/test_property_table.sh
