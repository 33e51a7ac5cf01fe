libformat_a_SOURCES += \
	%D%/authority.c %D%/authority.h \
	%D%/box.c %D%/box.h \
	%D%/cite.c %D%/cite.h \
	%D%/ckan.c %D%/ckan.h \
	%D%/ckan_extra.c %D%/ckan_extra.h \
	%D%/ckan_part.c %D%/ckan_part.h \
	%D%/croissant.c %D%/croissant.h \
	%D%/datacite.c %D%/datacite.h \
	%D%/datajson.c %D%/datajson.h \
	%D%/dcat.c %D%/dcat.h \
	%D%/dcat_us.c %D%/dcat_us.h \
	%D%/dcat_us_1.c %D%/dcat_us_1.h \
	%D%/dcat_us_3.c %D%/dcat_us_3.h \
	%D%/dublin.c %D%/dublin.h \
	%D%/export.c %D%/export.h \
	%D%/extra.c %D%/extra.h \
	%D%/facts.c %D%/facts.h \
	%D%/file_type.c %D%/file_type.h \
	%D%/conform.c %D%/conform.h \
	%D%/item.h \
	%D%/label.c %D%/label.h \
	%D%/make.c %D%/make.h \
	%D%/measured.c %D%/measured.h \
	%D%/node.c %D%/node.h \
	%D%/ntriples.c %D%/ntriples.h \
	%D%/person.c %D%/person.h \
	%D%/ogc_record.c %D%/ogc_record.h \
	%D%/rdfxml.c %D%/rdfxml.h \
	%D%/described.c %D%/described.h \
	%D%/schema_org.c %D%/schema_org.h \
	%D%/shape.c %D%/shape.h \
	%D%/term.c %D%/term.h \
	%D%/turtle.c %D%/turtle.h \
	%D%/xml.c %D%/xml.h

DATA_TABLES += catalog/list/table_file_types.c
nodist_libformat_a_SOURCES += catalog/list/table_file_types.c
