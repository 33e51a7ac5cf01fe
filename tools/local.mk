bin_PROGRAMS += fedcat fedcatd
fedcat_SOURCES = %D%/fedcat.c
fedcat_LDADD = libeditor.a libtools.a $(PROGRAM) libload.a -ldl
include $(srcdir)/tools/load/local.mk
fedcatd_SOURCES = %D%/fedcatd.c
fedcatd_LDADD = libtools.a $(PROGRAM)
EXTRA_DIST += .dockerignore %D%/container/Containerfile %D%/container/compose.yaml %D%/container/kubernetes.yaml \
	%D%/container/backup-offsite %D%/container/fedcat-container %D%/container/prepare-keys %D%/container/ssh_config \
	%D%/container/backup-nightly %D%/container/harvest-when-ready %D%/container/links-weekly \
	%D%/container/setup-member %D%/container/member/Caddyfile %D%/container/member/compose.yaml \
	%D%/container/member/env.example %D%/container/relay-files %D%/container/audit-weekly %D%/container/chart \
	%D%/container/check-volume %D%/container/fedcat-demo %D%/container/prepare-volume %D%/container/member/retire \
	%D%/container/member/rollback \
	%D%/container/member/proxy.env %D%/container/member/semantic.yaml %D%/make-model %D%/fetch-model
EXTRA_DIST += %D%/package debian/changelog debian/control debian/copyright debian/docs debian/examples debian/postinst \
	debian/postrm debian/rules debian/source/format debian/clean debian/fedcat-doc.doc-base debian/fedcat-doc.install \
	debian/fedcat-doc.links debian/fedcat-model.postinst debian/fedcat-model.postrm
EXTRA_DIST += %D%/README.md %D%/release %D%/packaging %D%/manual %D%/dev/diagrams
EXTRA_DIST += %D%/check %D%/demo %D%/demo-data/health.csv %D%/demo-data/statistics.json \
	%D%/demo-data/ferries.odcs.yaml %D%/demo-data/price-list.csv %D%/demo-data/files %D%/demo-serve \
	%D%/demo-hosted %D%/demo-data/ferries.png %D%/demo-data/ferries.csv %D%/demo-data/crossings-sample.csv \
	%D%/demo-data/university.ttl %D%/choose-compiler %D%/install-packages %D%/packages
EXTRA_DIST += %D%/dev/check-debian %D%/dev/check-minimal %D%/dev/tmp-in-memory
EXTRA_DIST += %D%/demo-data/titles.tsv %D%/demo-data/columns.txt %D%/demo-data/make-files
EXTRA_DIST += %D%/dev/docs-tables %D%/dev/draw-world %D%/dev/install-engine %D%/dev/test-python %D%/dev/lint \
	%D%/dev/lint-paths %D%/dev/linting %D%/dev/reference %D%/dev/screenshots %D%/dev/state_table.py %D%/dev/words

# What fedcat is made of, but its main(), so that tests can link it.
noinst_LIBRARIES += libtools.a
DATA_TABLES += catalog/list/table_dictionaries.c
nodist_libtools_a_SOURCES = catalog/list/table_dictionaries.c
HARVEST_TABLES = catalog/list/table_page_limits.c catalog/list/table_portal_pages.c
DATA_TABLES += $(HARVEST_TABLES)
nodist_libtools_a_SOURCES += $(HARVEST_TABLES)
libtools_a_SOURCES = \
	%D%/command/prove/belief.c %D%/command/prove/belief.h \
	%D%/command/get/credentials.c %D%/command/get/credentials.h \
	%D%/command/get/files.c %D%/command/get/files.h \
	%D%/command/get/folder.c %D%/command/get/folder.h \
	%D%/command/get/get.c %D%/command/get/get.h \
	%D%/command/get/model.c %D%/command/get/model.h \
	%D%/command/get/name.c %D%/command/get/name.h \
	%D%/command/get/now.c %D%/command/get/now.h \
	%D%/command/get/report.c %D%/command/get/report.h \
	%D%/command/get/transfer.c %D%/command/get/transfer.h \
	%D%/command/get/verify.c %D%/command/get/verify.h \
	%D%/command/prove/bundle_file.c %D%/command/prove/bundle_file.h \
	%D%/command/activity.c %D%/command/activity.h \
	%D%/command/call.c %D%/command/call.h \
	%D%/command/search/changes.c %D%/command/search/changes.h \
	%D%/command/charter/charter_change.c %D%/command/charter/charter_change.h \
	%D%/command/charter/charter_request.c %D%/command/charter/charter_request.h \
	%D%/command/charter/reach.c %D%/command/charter/reach.h \
	%D%/command/charter/charter_change_print.c \
	%D%/command/charter/charter_display.c %D%/command/charter/charter_display.h \
	%D%/command/charter/consequences.c %D%/command/charter/consequences.h \
	%D%/command/charter/charter_profile.c %D%/command/charter/charter_profile.h \
	%D%/command/operate/config.c %D%/command/operate/config.h \
	%D%/command/command.c %D%/command/command.h \
	%D%/command/missing_file.c %D%/command/missing_file.h \
	%D%/command/operate/audit.c %D%/command/operate/audit.h \
	%D%/command/backup/backup.c %D%/command/backup/backup.h \
	%D%/command/backup/files.c %D%/command/backup/files.h \
	%D%/command/backup/records.c %D%/command/backup/records.h \
	%D%/command/backup/facts.c %D%/command/backup/facts.h \
	%D%/command/backup/newcomers.c %D%/command/backup/newcomers.h \
	%D%/command/backup/old_host.c %D%/command/backup/old_host.h \
	%D%/command/backup/own_keys.c %D%/command/backup/own_keys.h \
	%D%/command/backup/later.c %D%/command/backup/later.h \
	%D%/command/backup/later_logs.c %D%/command/backup/later_logs.h \
	%D%/command/backup/custody.c %D%/command/backup/custody.h \
	%D%/command/backup/losses.c %D%/command/backup/losses.h \
	%D%/command/backup/rollback.c %D%/command/backup/rollback.h \
	%D%/command/backup/restore.c %D%/command/backup/restore.h \
	%D%/command/operate/copy.c %D%/command/operate/copy.h \
	%D%/command/prove/bundle.c %D%/command/prove/bundle.h \
	%D%/command/charter/charter.c %D%/command/charter/charter.h \
	%D%/command/dial.c %D%/command/dial.h \
	%D%/command/operate/doctor.c %D%/command/operate/doctor.h \
	%D%/command/operate/doctor_network.c %D%/command/operate/doctor_network.h \
	%D%/command/operate/doctor_report.c %D%/command/operate/doctor_report.h \
	%D%/command/backup/erased.c %D%/command/backup/erased.h \
	%D%/command/operate/named_files.c %D%/command/operate/named_files.h \
	%D%/command/operate/network.c %D%/command/operate/network.h \
	%D%/command/search/export.c %D%/command/search/export.h \
	%D%/command/charter/details.c %D%/command/charter/details.h \
	%D%/command/charter/federation.c %D%/command/charter/federation.h \
	%D%/command/charter/institutions.c %D%/command/charter/institutions.h \
	%D%/command/charter/invitation.c %D%/command/charter/invitation.h \
	%D%/command/prove/conflict.c %D%/command/prove/conflict.h \
	%D%/command/prove/fork.c %D%/command/prove/fork.h \
	%D%/command/publish/harvest_check.c %D%/command/publish/harvest_check.h \
	%D%/command/publish/harvest_portals.c %D%/command/publish/harvest_portals.h \
	%D%/command/publish/harvest_usage.c %D%/command/publish/harvest_usage.h \
	%D%/command/publish/probe.c %D%/command/publish/probe.h \
	%D%/command/publish/harvest.c %D%/command/publish/harvest.h \
	%D%/command/backup/generations.c %D%/command/backup/generations.h \
	%D%/command/operate/health_files.c %D%/command/operate/health_files.h \
	%D%/command/operate/health.c %D%/command/operate/health.h \
	%D%/command/prove/import.c %D%/command/prove/import.h \
	%D%/command/operate/init.c %D%/command/operate/init.h \
	%D%/command/operate/charter_source.c %D%/command/operate/charter_source.h \
	%D%/command/operate/key_recovery.c %D%/command/operate/key_recovery.h \
	%D%/command/operate/seeds.c %D%/command/operate/seeds.h \
	%D%/command/charter/apply.c %D%/command/charter/apply.h \
	%D%/command/charter/join.c %D%/command/charter/join.h \
	%D%/command/backup/inventory.c %D%/command/backup/inventory.h \
	%D%/command/operate/key.c %D%/command/operate/key.h \
	%D%/command/operate/keys.c %D%/command/operate/keys.h \
	%D%/command/operate/links.c %D%/command/operate/links.h \
	%D%/command/charter/motion.c %D%/command/charter/motion.h \
	%D%/command/operate/node.c %D%/command/operate/node.h \
	%D%/command/prove/prove.c %D%/command/prove/prove.h \
	%D%/command/remote/listing.c %D%/command/remote/listing.h \
	%D%/command/remote/node.c %D%/command/remote/node.h \
	%D%/command/remote/page.c %D%/command/remote/page.h \
	%D%/command/remote/search.c %D%/command/remote/search.h \
	%D%/command/remote/state.c %D%/command/remote/state.h \
	%D%/command/publish/publish.c %D%/command/publish/publish.h \
	%D%/command/publish/publish_page.c %D%/command/publish/publish_page.h \
	%D%/command/charter/rotate.c %D%/command/charter/rotate.h \
	%D%/command/charter/charter_file.c %D%/command/charter/charter_file.h \
	%D%/command/search/search.c %D%/command/search/search.h \
	%D%/command/search/item.c %D%/command/search/item.h \
	%D%/command/search/list.c %D%/command/search/list.h \
	%D%/command/search/log.c %D%/command/search/log.h \
	%D%/command/search/show.c %D%/command/search/show.h \
	%D%/command/search/understood.c %D%/command/search/understood.h \
	%D%/command/operate/pull.c %D%/command/operate/pull.h \
	%D%/command/operate/confirm.c %D%/command/operate/confirm.h \
	%D%/command/search/dictionary.c %D%/command/search/dictionary.h \
	%D%/command/search/install.c %D%/command/search/install.h \
	%D%/command/search/packages.c %D%/command/search/packages.h \
	%D%/command/search/mcp.c %D%/command/search/mcp.h \
	%D%/command/charter/members.c %D%/command/charter/members.h \
	%D%/command/operate/status.c %D%/command/operate/status.h \
	%D%/command/operate/hide.c %D%/command/operate/hide.h \
	%D%/command/operate/host.c %D%/command/operate/host.h \
	%D%/command/operate/token.c %D%/command/operate/token.h \
	%D%/command/operate/site.c %D%/command/operate/site.h \
	%D%/command/operate/tree.c %D%/command/operate/tree.h \
	%D%/command/operate/top.c %D%/command/operate/top.h \
	%D%/command/search/feed.c %D%/command/search/feed.h \
	%D%/command/search/feed_document.c %D%/command/search/feed_document.h \
	%D%/command/search/feed_engine.h \
	%D%/command/search/feed_http.c %D%/command/search/feed_http.h \
	%D%/command/search/feed_opensearch.c %D%/command/search/feed_postgresql.c \
	%D%/harvest/fetch.c %D%/harvest/fetch.h \
	%D%/command/publish/via.c %D%/command/publish/via.h \
	%D%/command/publish/via_http.c %D%/command/publish/via_http.h \
	%D%/command/publish/via_log.c %D%/command/publish/via_log.h \
	%D%/command/publish/revoked.c %D%/command/publish/revoked.h \
	%D%/command/publish/publish_layout.c %D%/command/publish/publish_layout.h \
	%D%/command/publish/source.c %D%/command/publish/source.h \
	%D%/command/publish/source_answers.c %D%/command/publish/source_answers.h \
	%D%/command/publish/source_options.c %D%/command/publish/source_options.h \
	%D%/command/publish/source_print.c %D%/command/publish/source_print.h \
	%D%/command/publish/withdraw.c %D%/command/publish/withdraw.h \
	%D%/command/draft.c %D%/command/draft.h \
	%D%/command/interrupt.c %D%/command/interrupt.h \
	%D%/command/job.c %D%/command/job.h \
	%D%/command/manual.c %D%/command/manual.h \
	%D%/command/publish/notes.c %D%/command/publish/notes.h \
	%D%/command/output.c %D%/command/output.h \
	%D%/command/search/phrase.c %D%/command/search/phrase.h \
	%D%/command/program.c %D%/command/program.h \
	%D%/command/progress.c %D%/command/progress.h \
	%D%/command/question.c %D%/command/question.h \
	%D%/command/publish/publish_changes.c %D%/command/publish/publish_changes.h \
	%D%/command/publish/publish_confirm.c %D%/command/publish/publish_confirm.h \
	%D%/command/publish/publish_findings.c %D%/command/publish/publish_findings.h \
	%D%/command/publish/publish_options.c %D%/command/publish/publish_options.h \
	%D%/command/publish/publish_own.c %D%/command/publish/publish_own.h \
	%D%/command/publish/publish_report.c %D%/command/publish/publish_report.h \
	%D%/command/publish/publish_sources.c %D%/command/publish/publish_sources.h \
	%D%/command/publish/publish_witness.c %D%/command/publish/publish_witness.h \
	%D%/command/operate/running.c %D%/command/operate/running.h \
	%D%/command/operate/screen.c %D%/command/operate/screen.h \
	%D%/command/seats.c %D%/command/seats.h \
	%D%/command/sheet.c %D%/command/sheet.h \
	%D%/command/signing.c %D%/command/signing.h \
	%D%/command/table.c %D%/command/table.h \
	%D%/command/terminal.c %D%/command/terminal.h \
	%D%/web/web_options.c %D%/web/web_options.h \
	%D%/web/address.c %D%/web/address.h \
	%D%/harvest/recover.c %D%/harvest/recover.h \
	%D%/harvest/response.c %D%/harvest/response.h \
	%D%/web/coding.c %D%/web/coding.h \
	%D%/web/page.c %D%/web/page.h \
	%D%/harvest/ckan_filter.c %D%/harvest/ckan_filter.h \
	%D%/harvest/entry_point.c %D%/harvest/entry_point.h \
	%D%/harvest/find.c %D%/harvest/find.h \
	%D%/web/outgoing.c %D%/web/outgoing.h \
	%D%/web/guard.c %D%/web/guard.h \
	%D%/harvest/harvest.c %D%/harvest/harvest.h \
	%D%/harvest/idset.c %D%/harvest/idset.h \
	%D%/harvest/inspect.c %D%/harvest/inspect.h \
	%D%/harvest/lookup.c %D%/harvest/lookup.h \
	%D%/harvest/detail.c %D%/harvest/detail.h \
	%D%/harvest/oai.c %D%/harvest/oai.h \
	%D%/harvest/pager.c %D%/harvest/pager.h \
	%D%/harvest/pages.c %D%/harvest/pages.h \
	%D%/harvest/paging.c %D%/harvest/paging.h \
	%D%/harvest/skipped.c %D%/harvest/skipped.h \
	%D%/harvest/scope.c %D%/harvest/scope.h \
	%D%/harvest/source.c %D%/harvest/source.h \
	%D%/harvest/cache.c %D%/harvest/cache.h \
	%D%/harvest/link.c %D%/harvest/link.h \
	%D%/web/link_header.c %D%/web/link_header.h \
	%D%/harvest/link_check.c %D%/harvest/link_check.h \
	%D%/harvest/spool.c %D%/harvest/spool.h \
	%D%/harvest/plan.c %D%/harvest/plan.h \
	%D%/harvest/page.c %D%/harvest/page.h \
	%D%/web/web.c %D%/web/web.h

include $(srcdir)/tools/scan/local.mk
include $(srcdir)/tools/translate/local.mk
include $(srcdir)/tools/reader/local.mk
include $(srcdir)/tools/editor/local.mk
include $(srcdir)/tools/setup/local.mk

# The table of commands and the list of their handlers.  The headers are rewritten only if they change, so no
# makefile names the commands.
EXTRA_DIST += %D%/command/help %D%/generate/help.awk
HELP_TABLES = %D%/command/commands.h %D%/command/handlers.h
BUILT_SOURCES += $(HELP_TABLES)
CLEANFILES += $(HELP_TABLES)
scan-help:
$(HELP_TABLES): scan-help
	@$(MKDIR_P) $(@D)
	@LC_ALL=C $(AWK) -v output=`basename $@ .h` -f $(srcdir)/%D%/generate/help.awk \
	  $(srcdir)/%D%/command/help/*.txt >$@.$$$$ || { rm -f $@.$$$$; exit 1; }; \
	  if cmp -s $@.$$$$ $@; then rm $@.$$$$; else mv -f $@.$$$$ $@; fi

# `make fedcat` does not make BUILT_SOURCES.  The variable keeps automake from taking this line for the rule of
# these objects.
HELP_OBJECTS = %D%/command/command.$(OBJEXT) %D%/fedcat.$(OBJEXT)
$(HELP_OBJECTS): $(HELP_TABLES)

# fedcat prints the man pages and the completion script.  The rule of fedcat.1 also writes the page of each command,
# such as fedcat-federation-create.1.
nodist_man1_MANS = %D%/man/fedcat.1
nodist_man8_MANS = %D%/man/fedcatd.8
bashcompletiondir = $(datadir)/bash-completion/completions
nodist_bashcompletion_DATA = %D%/completion/fedcat
CLEANFILES += %D%/man/*.[18] %D%/completion/fedcat

%D%/man/fedcat.1: fedcat$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) %D%/man && rm -f %D%/man/fedcat-*.1 && names=`./fedcat$(EXEEXT) --commands` && \
	echo "$$names" | while read -r name; do \
	  ./fedcat$(EXEEXT) --man "$$name" >%D%/man/fedcat-`echo "$$name" | tr ' ' -`.1 || exit 1; \
	done && ./fedcat$(EXEEXT) --man fedcat >$@.tmp && mv -f $@.tmp $@
%D%/man/fedcatd.8: fedcat$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) %D%/man && ./fedcat$(EXEEXT) --man fedcatd >$@.tmp && mv -f $@.tmp $@
install-data-local: %D%/man/fedcat.1
	$(MKDIR_P) '$(DESTDIR)$(man1dir)'
	$(INSTALL_DATA) %D%/man/fedcat-*.1 '$(DESTDIR)$(man1dir)'
uninstall-local:
	for file in $(srcdir)/%D%/command/help/*.txt; do \
	  rm -f '$(DESTDIR)$(man1dir)'/fedcat-`basename "$$file" .txt`.1; \
	done
%D%/completion/fedcat: fedcat$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) %D%/completion && \
	./fedcat$(EXEEXT) --completion bash >$@.tmp && mv -f $@.tmp $@

# The software bill of materials.
EXTRA_DIST += %D%/generate/sbom %D%/generate/sbom.awk %D%/generate/sbom.txt
nodist_pkgdata_DATA = fedcat.spdx.json
CLEANFILES += fedcat.spdx.json
fedcat.spdx.json: $(bin_PROGRAMS) %D%/load/sonames.h NOTICE %D%/generate/sbom %D%/generate/sbom.awk %D%/generate/sbom.txt
	$(AM_V_GEN)$(srcdir)/%D%/generate/sbom $(srcdir)/NOTICE %D%/load/sonames.h \
	  `printf './%s ' $(bin_PROGRAMS)` >$@.tmp && mv -f $@.tmp $@

# For who watches nodes with Prometheus and Grafana.
EXTRA_DIST += %D%/monitoring/alerts.yaml %D%/monitoring/alerts-test.yaml %D%/monitoring/dashboard.json

# What systemd needs to run a node, where ./configure was told to install it.
EXTRA_DIST += %D%/systemd/fedcatd.service.in %D%/systemd/fedcat-audit.service.in %D%/systemd/fedcat-audit.timer \
	%D%/systemd/fedcat-editor.service.in %D%/systemd/fedcat-harvest.service.in \
	%D%/systemd/fedcat-scan.service.in %D%/systemd/fedcat-scan.timer %D%/systemd/fedcat-scan.path \
	%D%/systemd/fedcat-scan-hosted.path \
	%D%/systemd/fedcat-backup.service.in %D%/systemd/fedcat-backup.timer \
	%D%/systemd/fedcat-offsite.service.in %D%/systemd/fedcat-offsite-copy.service.in %D%/systemd/fedcat-offsite.timer \
	%D%/systemd/fedcat-links.service.in %D%/systemd/fedcat-links.timer \
	%D%/systemd/fedcat-embedder.service %D%/systemd/fedcat.sysusers %D%/systemd/fedcat.tmpfiles
UNITS = %D%/systemd/fedcatd.service %D%/systemd/fedcat-audit.service %D%/systemd/fedcat-harvest.service \
	%D%/systemd/fedcat-editor.service %D%/systemd/fedcat-scan.service %D%/systemd/fedcat-backup.service \
	%D%/systemd/fedcat-links.service %D%/systemd/fedcat-offsite.service %D%/systemd/fedcat-offsite-copy.service
CLEANFILES += $(UNITS) %D%/systemd/sysusers.d/fedcat.conf %D%/systemd/tmpfiles.d/fedcat.conf
if SYSTEMD
nodist_systemdsystemunit_DATA = $(UNITS) %D%/systemd/fedcat-scan-hosted.service
dist_systemdsystemunit_DATA = %D%/systemd/fedcat-audit.timer %D%/systemd/fedcat-scan.timer %D%/systemd/fedcat-scan.path \
	%D%/systemd/fedcat-scan-hosted.path %D%/systemd/fedcat-backup.timer %D%/systemd/fedcat-links.timer \
	%D%/systemd/fedcat-offsite.timer \
	%D%/systemd/fedcat-embedder.service
nodist_systemdsysusers_DATA = %D%/systemd/sysusers.d/fedcat.conf
nodist_systemdtmpfiles_DATA = %D%/systemd/tmpfiles.d/fedcat.conf
endif
$(UNITS): Makefile
	$(AM_V_GEN)$(MKDIR_P) %D%/systemd && sed 's|[@]bindir[@]|$(bindir)|g' $(srcdir)/$@.in >$@.tmp && mv -f $@.tmp $@
%D%/systemd/fedcatd.service: %D%/systemd/fedcatd.service.in
%D%/systemd/fedcat-audit.service: %D%/systemd/fedcat-audit.service.in
%D%/systemd/fedcat-harvest.service: %D%/systemd/fedcat-harvest.service.in
%D%/systemd/fedcat-editor.service: %D%/systemd/fedcat-editor.service.in
%D%/systemd/fedcat-backup.service: %D%/systemd/fedcat-backup.service.in
%D%/systemd/fedcat-offsite.service: %D%/systemd/fedcat-offsite.service.in
%D%/systemd/fedcat-offsite-copy.service: %D%/systemd/fedcat-offsite-copy.service.in
%D%/systemd/fedcat-links.service: %D%/systemd/fedcat-links.service.in
%D%/systemd/fedcat-scan.service: %D%/systemd/fedcat-scan.service.in
CLEANFILES += %D%/systemd/fedcat-scan-hosted.service
%D%/systemd/fedcat-scan-hosted.service: %D%/systemd/fedcat-scan.service
	$(AM_V_GEN)sed -n "s/of published/of hosted members'/; /^ExecStart=/s/ scan / scan --hosted /; /^.Unit/,\$$p" \
		%D%/systemd/fedcat-scan.service >$@.tmp && mv -f $@.tmp $@
%D%/systemd/sysusers.d/fedcat.conf: %D%/systemd/fedcat.sysusers
	$(AM_V_GEN)$(MKDIR_P) %D%/systemd/sysusers.d && cp $(srcdir)/%D%/systemd/fedcat.sysusers $@
%D%/systemd/tmpfiles.d/fedcat.conf: %D%/systemd/fedcat.tmpfiles
	$(AM_V_GEN)$(MKDIR_P) %D%/systemd/tmpfiles.d && cp $(srcdir)/%D%/systemd/fedcat.tmpfiles $@

# The reference mirror is not installed.
EXTRA_DIST += %D%/mirror.py

# The Python client is installed with pip, not by make.  fedcatd serves a copy (node/local.mk).
EXTRA_DIST += $(PYTHON_CLIENT)
PYTHON_CLIENT = %D%/python/pyproject.toml %D%/python/fedcat/__init__.py %D%/python/fedcat/_catalogue.py \
	%D%/python/fedcat/_charter.py %D%/python/fedcat/_checkpoint.py %D%/python/fedcat/_dataset.py \
	%D%/python/fedcat/_display.py %D%/python/fedcat/_encoding.py %D%/python/fedcat/_errors.py \
	%D%/python/fedcat/_files.py %D%/python/fedcat/_folder.py %D%/python/fedcat/_frame.py \
	%D%/python/fedcat/_http.py %D%/python/fedcat/_merkle.py %D%/python/fedcat/_names.py \
	%D%/python/fedcat/_now.py %D%/python/fedcat/_parts.py %D%/python/fedcat/_separators.py \
	%D%/python/fedcat/_pages.py %D%/python/fedcat/_sites.py \
	%D%/python/fedcat/_receipt.py %D%/python/fedcat/_transfer.py %D%/python/fedcat/_trust.py \
	%D%/python/fedcat/_citation.py %D%/python/fedcat/_table.py %D%/python/fedcat/_values.py \
	%D%/python/fedcat/_charsets.py %D%/python/fedcat/_formats.py %D%/python/fedcat/_typed.py \
	%D%/python/fedcat/_credentials.py %D%/python/fedcat/_publisher.py %D%/python/fedcat/py.typed
