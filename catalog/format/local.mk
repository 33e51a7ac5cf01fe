libformat_a_SOURCES += \
	%D%/input_counts.c %D%/input_counts.h \
	%D%/ckan.c %D%/ckan.h \
	%D%/contact.c %D%/contact.h \
	%D%/datajson.c %D%/datajson.h \
	%D%/written.c %D%/written.h \
	%D%/dcat.c %D%/dcat.h \
	%D%/dcat_forms.c %D%/dcat_forms.h \
	%D%/graph.c %D%/graph.h \
	%D%/jsonld_context.c %D%/jsonld_context.h \
	%D%/jsonld_node.c %D%/jsonld_node.h \
	%D%/naming.c %D%/naming.h \
	%D%/origin.c %D%/origin.h \
	%D%/plain.c %D%/plain.h
