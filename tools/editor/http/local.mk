libeditor_a_SOURCES += \
	%D%/assets.c %D%/assets.h \
	%D%/download.c %D%/download.h \
	%D%/editor.c %D%/editor.h \
	%D%/embedded.h \
	%D%/exchange.c %D%/exchange.h \
	%D%/fields.c %D%/fields.h \
	%D%/form_choices.c %D%/form_choices.h \
	%D%/multipart.c %D%/multipart.h \
	%D%/paging.c %D%/paging.h \
	%D%/portal_url.c %D%/portal_url.h \
	%D%/request.c %D%/request.h \
	%D%/response.c %D%/response.h \
	%D%/routes.c %D%/routes.h \
	%D%/server.c %D%/server.h \
	%D%/settings.c %D%/settings.h \
	%D%/tenants.c %D%/tenants.h \
	%D%/turn.c %D%/turn.h

# The tables of embedded.h.  Their rules run on every build, so that a new file needs no change here.
EDITOR_MADE = %D%/assets_made.c %D%/scripts_made.c %D%/templates_made.c %D%/words_made.c
nodist_libeditor_a_SOURCES = $(EDITOR_MADE)
CLEANFILES += $(EDITOR_MADE)
EDITOR_RENAME = sed -e 's/^\(const [a-z_ ]*\) node_\([a-z]*_table\[\]\)/\1 editor_\2/' \
	-e '/^const size_t node_words_count/s/node_words/editor_words/g' $@.new >$@.tmp && rm -f $@.new && \
	if cmp -s $@.tmp $@; then rm -f $@.tmp; else mv $@.tmp $@; fi
scan-editor: # never a file

# The public site's style sheets and base.css come first, so that the others can override them.
%D%/assets_made.c: scan-editor
	$(AM_V_at)$(MKDIR_P) $(@D) && assets=$(srcdir)/tools/editor/assets && \
	cat $(srcdir)/node/http/page/assets/style.css $(srcdir)/node/http/page/assets/dataset.css \
		$(srcdir)/node/http/page/assets/preview.css $$assets/base.css \
		`LC_ALL=C ls $$assets/*.css | grep -vE '/(base|listing)\.css$$'` >$@.css && \
	{ echo && cat /dev/null `LC_ALL=C ls $$assets/*.js | grep -vE '/(signer|form)\.js$$'`; } >$@.js && \
	LC_ALL=C $(AWK) -f $(srcdir)/node/http/page/assets/embed.awk NAME=editor_style $@.css \
		NAME=editor_script $@.js NAME=editor_form_style $@.css $$assets/listing.css \
		NAME=editor_form_script $@.js $$assets/form.js | sed 's/^\(const char [a-z_]*\[\] =\)/\1 ""/' >$@.new && \
	rm -f $@.css $@.js && $(EDITOR_RENAME)

# Prints the row for the file $$name in the folder "embedded".  node/local.mk explains the checksum.
EDITOR_EMBED = printf '{"%s", (const char *)(const unsigned char[]){\n\043embed "embedded/%s" /* %s */\n, 0}},\n' \
	"$${name%.*}" "$$name" "`cksum <$(@D)/embedded/$$name`"
CLEANFILES += %D%/embedded/*.* %D%/embedded/zh/*

# Modules are embedded byte for byte, so that users can compare the signer with its published hash.
# The pages of Help lose their images and the line breaks inside paragraphs.
%D%/scripts_made.c: scan-editor
	$(AM_V_at)$(MKDIR_P) $(@D)/embedded/zh && assets=$(srcdir)/tools/editor/assets && help=$(srcdir)/docs/steward && { \
	echo '#include "tools/editor/http/embedded.h"' && \
	echo 'const struct editor_embedded_file editor_module_scripts[] = {' && \
	for file in $$assets/signer.js $$assets/modules/*.js $(srcdir)/node/http/page/assets/translation.mjs; do \
		name=$${file##*/} && cat $$file >$(@D)/embedded/$$name && $(EDITOR_EMBED) || exit 1; \
	done && echo '{0}};' && \
	echo 'const struct editor_embedded_file editor_help_pages[] = {' && \
	for file in $$help/*.md $$help/zh/*.md; do \
		name=$${file#$$help/} && sed -E '/^ *!\[/d; s/\]\(([A-Za-z-]+)\.md\)/](?topic=\1)/g' $$file | \
			sed -Ez 's/([^\n])\n *([^-\n0-9 ])/\1 \2/g' >$(@D)/embedded/$$name && $(EDITOR_EMBED) || exit 1; \
	done && echo '{0}};'; } >$@.new && $(EDITOR_RENAME)

%D%/templates_made.c: tools/mktemplates$(EXEEXT) scan-editor
	$(AM_V_at)$(MKDIR_P) $(@D) && $(EMULATOR) tools/mktemplates$(EXEEXT) $(srcdir)/node/http/page/templates/*.html \
		$(srcdir)/tools/editor/templates/*.html >$@.new && $(EDITOR_RENAME)

%D%/words_made.c: scan-editor
	$(AM_V_at)$(MKDIR_P) $(@D) && LC_ALL=C $(AWK) -f $(srcdir)/node/http/page/words.awk \
		$(srcdir)/tools/editor/words/*.po >$@.new && $(EDITOR_RENAME)
