libreader_a_SOURCES += \
	%D%/arcgis.c \
	%D%/citation.c \
	%D%/ckan_read.c \
	%D%/csl.c \
	%D%/datacite_json.c \
	%D%/datajson_put.c %D%/datajson_put.h \
	%D%/datajson_read.c \
	%D%/datapackage.c \
	%D%/dataverse.c \
	%D%/dataverse_ore.c %D%/dataverse_ore.h \
	%D%/geonode.c \
	%D%/huggingface.c \
	%D%/json.c %D%/json.h \
	%D%/mend.c %D%/mend.h \
	%D%/nada.c \
	%D%/native.c \
	%D%/ogc.c \
	%D%/opendatasoft.c \
	%D%/piveau.c \
	%D%/pure.c \
	%D%/pxweb.c \
	%D%/records.c %D%/records.h \
	%D%/sdmx_json.c \
	%D%/signs.c %D%/signs.h \
	%D%/socrata.c \
	%D%/stac.c \
	%D%/terms.c %D%/terms.h \
	%D%/unfold.c %D%/unfold.h \
	%D%/zenodo.c
