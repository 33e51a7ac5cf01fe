# `fedcat setup` executes the script fedcat-setup, so building fedcat builds it.
bin_SCRIPTS = fedcat-setup fedcat-offsite
EXTRA_fedcat_DEPENDENCIES += fedcat-setup fedcat-offsite
CLEANFILES += fedcat-setup fedcat-offsite
SETUP_TEMPLATES = %D%/templates/node %D%/templates/editor %D%/templates/caddy-site %D%/templates/caddy-route \
	%D%/templates/nginx-site %D%/templates/nginx-route %D%/templates/nginx-redirect catalog/data/tables/countries.txt
SETUP_FILES = tools/generate/setup.awk %D%/main.sh %D%/actions.sh %D%/options.sh %D%/proxy.sh \
	%D%/questions.sh %D%/move.sh %D%/offsite.sh $(SETUP_TEMPLATES)
SETUP_FILES += %D%/translation.sh %D%/compose.sh %D%/render.sh %D%/full_disk.sh
SETUP_TEMPLATES += %D%/templates/variables
OFFSITE_TEMPLATES = %D%/offsite/templates/sheet %D%/offsite/templates/package %D%/offsite/templates/compose \
	%D%/offsite/templates/chart
OFFSITE_FILES = tools/generate/setup.awk %D%/fedcat-offsite.sh %D%/offsite/settings.sh %D%/offsite/state.sh \
	%D%/offsite/restic.sh %D%/offsite/generations.sh %D%/offsite/expiry.sh %D%/offsite/upload.sh \
	%D%/offsite/restore.sh %D%/offsite/sheet.sh %D%/render.sh $(OFFSITE_TEMPLATES)
EXTRA_DIST += $(SETUP_FILES) $(OFFSITE_FILES)

fedcat-setup: $(SETUP_FILES)
	$(AM_V_GEN)(cd $(srcdir) && $(AWK) -v top=. -v main=%D%/main.sh -f tools/generate/setup.awk \
		$(SETUP_TEMPLATES)) >$@.tmp && chmod +x $@.tmp && mv -f $@.tmp $@

dist_man8_MANS += %D%/fedcat-offsite.8
fedcat-offsite: $(OFFSITE_FILES)
	$(AM_V_GEN)(cd $(srcdir) && $(AWK) -v top=. -v main=%D%/fedcat-offsite.sh -f tools/generate/setup.awk \
		$(OFFSITE_TEMPLATES)) >$@.tmp && chmod +x $@.tmp && mv -f $@.tmp $@
