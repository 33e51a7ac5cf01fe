# The pages in Chromium.
EXTRA_DIST += %D%/hostile.jsonl %D%/chromium.sh %D%/modules.sh %D%/package.json %D%/pages.js
BROWSER_TESTS += %D%/test_pages.sh
EXTRA_DIST += %D%/preview.js
BROWSER_TESTS += %D%/test_preview.sh
EXTRA_DIST += %D%/translate.js %D%/translator.js
BROWSER_TESTS += %D%/test_translate.sh
EXTRA_DIST += %D%/units/books.mjs %D%/units/data.mjs %D%/units/totals.mjs %D%/units/translation.mjs
EXTRA_DIST += %D%/units/workbook.mjs
check_PROGRAMS += %D%/print_cells
%C%_print_cells_LDADD = $(NODE)
BROWSER_TESTS += %D%/test_units.sh
EXTRA_DIST += %D%/manual.js %D%/manual-questions.txt
BROWSER_TESTS += %D%/test_manual.sh
EXTRA_DIST += %D%/network.js
BROWSER_TESTS += %D%/test_network.sh
