libreader_a_SOURCES += \
	%D%/biff.c %D%/biff.h \
	%D%/cell.c %D%/cell.h \
	%D%/compound.c %D%/compound.h \
	%D%/docx.c %D%/docx.h \
	%D%/marker.h \
	%D%/number_format.c %D%/number_format.h \
	%D%/ods.c %D%/ods.h \
	%D%/parser.c %D%/parser.h \
	%D%/sheet.c %D%/sheet.h \
	%D%/styles.c %D%/styles.h \
	%D%/workbook.c %D%/workbook.h \
	%D%/xls.c %D%/xls.h \
	%D%/xlsx.c %D%/xlsx.h \
	%D%/xlsx_links.c %D%/xlsx_links.h \
	%D%/xlsx_strings.c %D%/xlsx_strings.h \
	%D%/xml2003.c %D%/xml2003.h \
	%D%/zip.c %D%/zip.h
