libreader_a_SOURCES += \
	%D%/dates.c %D%/dates.h \
	%D%/encoding.c %D%/encoding.h \
	%D%/fact.h %D%/rows.h \
	%D%/meaning.h \
	%D%/files.c %D%/files.h \
	%D%/oversize.c %D%/oversize.h \
	%D%/format.h \
	%D%/preamble.c %D%/preamble.h \
	%D%/hosts.c %D%/hosts.h \
	%D%/invenio.c %D%/invenio.h \
	%D%/versions.c %D%/versions.h \
	%D%/portal_link.c %D%/portal_link.h \
	%D%/identifier.c %D%/identifier.h \
	%D%/place.c %D%/place.h \
	%D%/projection.c %D%/projection.h \
	%D%/secrets.c %D%/secrets.h \
	%D%/sink.c %D%/sink.h \
	%D%/source.c %D%/source.h \
	%D%/target.h %D%/types.h \
	%D%/xml.c %D%/xml.h

# The node and the editor shorten values as the reader does.
libvocab_a_SOURCES += %D%/excerpt.c %D%/excerpt.h

ENCODING_LISTS = catalog/list/encoding_answers.c catalog/list/encoding_supersets.c
WORD_LISTS += $(ENCODING_LISTS)
nodist_libreader_a_SOURCES += $(ENCODING_LISTS)

WORD_LISTS += catalog/list/identifiers.c
nodist_libreader_a_SOURCES += catalog/list/identifiers.c
