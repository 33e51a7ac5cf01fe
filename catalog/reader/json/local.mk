libreader_a_SOURCES += \
	%D%/ckan_read.c \
	%D%/convert.c %D%/convert.h \
	%D%/datajson_put.c %D%/datajson_put.h \
	%D%/datajson_read.c \
	%D%/filter.c %D%/filter.h \
	%D%/formats.c %D%/formats.h \
	%D%/json.c %D%/json.h \
	%D%/mapping.c %D%/mapping.h \
	%D%/repair.c %D%/repair.h \
	%D%/native.c \
	%D%/records.c %D%/records.h \
	%D%/recognise.c %D%/recognise.h \
	%D%/schema.c %D%/schema.h \
	%D%/terms.c %D%/terms.h \
	%D%/unfold.c %D%/unfold.h

# The jq files as C strings.  The header is rewritten only if it changes, so no makefile names the
# formats.
EXTRA_DIST += %D%/prelude.jq catalog/reader/formats tools/generate/formats.awk
BUILT_SOURCES += %D%/generated.h
CLEANFILES += %D%/generated.h

scan-formats:
%D%/generated.h: scan-formats
	@$(MKDIR_P) %D%
	@LC_ALL=C $(AWK) -f $(srcdir)/tools/generate/formats.awk $(srcdir)/%D%/prelude.jq \
	  $(srcdir)/catalog/reader/formats/*.jq >$@.$$$$ || { rm -f $@.$$$$; exit 1; }; \
	  if cmp -s $@.$$$$ $@; then rm $@.$$$$; else mv -f $@.$$$$ $@; fi

# `make fedcat` does not make BUILT_SOURCES.  The variable keeps automake from taking this line for
# the rule of these objects.
FORMAT_OBJECTS = %D%/formats.$(OBJEXT) tools/command/command.$(OBJEXT)
$(FORMAT_OBJECTS): %D%/generated.h
