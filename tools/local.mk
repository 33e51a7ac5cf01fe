bin_PROGRAMS += fedcat fedcatd
fedcat_SOURCES = %D%/fedcat.c
fedcat_LDADD = libtools.a $(PROGRAM) libload.a -ldl
include $(srcdir)/tools/load/local.mk
fedcatd_SOURCES = %D%/fedcatd.c
fedcatd_LDADD = $(PROGRAM)
EXTRA_DIST += .dockerignore %D%/container/Containerfile %D%/container/compose.yaml %D%/container/kubernetes.yaml
EXTRA_DIST += %D%/package debian/changelog debian/control debian/copyright debian/docs debian/examples debian/postinst \
	debian/postrm debian/rules debian/source/format
EXTRA_DIST += %D%/check %D%/draw-world %D%/words %D%/demo %D%/demo-data/health.csv %D%/demo-data/statistics.json \
	%D%/demo-data/university.ttl %D%/install-packages %D%/lint %D%/lint-paths %D%/packages \
	%D%/screenshots

# What fedcat is made of, but its main(), so that tests can link it.
noinst_LIBRARIES += libtools.a
libtools_a_SOURCES = \
	%D%/command/prove/belief.c %D%/command/prove/belief.h \
	%D%/command/prove/bundle_file.c %D%/command/prove/bundle_file.h \
	%D%/command/call.c %D%/command/call.h \
	%D%/command/search/changes.c %D%/command/search/changes.h \
	%D%/command/charter/charter_change.c %D%/command/charter/charter_change.h \
	%D%/command/charter/charter_request.c %D%/command/charter/charter_request.h \
	%D%/command/charter/reach.c %D%/command/charter/reach.h \
	%D%/command/charter/charter_edition.c %D%/command/charter/charter_edition.h \
	%D%/command/charter/charter_profile.c %D%/command/charter/charter_profile.h \
	%D%/command/operate/config.c %D%/command/operate/config.h \
	%D%/command/publish/columns.c %D%/command/publish/columns.h \
	%D%/command/command.c %D%/command/command.h \
	%D%/command/nearby.c %D%/command/nearby.h \
	%D%/command/operate/audit.c %D%/command/operate/audit.h \
	%D%/command/operate/backup.c %D%/command/operate/backup.h \
	%D%/command/operate/copy.c %D%/command/operate/copy.h \
	%D%/command/prove/bundle.c %D%/command/prove/bundle.h \
	%D%/command/charter/charter.c %D%/command/charter/charter.h \
	%D%/command/dial.c %D%/command/dial.h \
	%D%/command/operate/doctor.c %D%/command/operate/doctor.h \
	%D%/command/search/export.c %D%/command/search/export.h \
	%D%/command/charter/federation.c %D%/command/charter/federation.h \
	%D%/command/charter/institutions.c %D%/command/charter/institutions.h \
	%D%/command/charter/invitation.c %D%/command/charter/invitation.h \
	%D%/command/prove/conflict.c %D%/command/prove/conflict.h \
	%D%/command/prove/fork.c %D%/command/prove/fork.h \
	%D%/command/publish/harvest.c %D%/command/publish/harvest.h \
	%D%/command/operate/health.c %D%/command/operate/health.h \
	%D%/command/prove/import.c %D%/command/prove/import.h \
	%D%/command/operate/init.c %D%/command/operate/init.h \
	%D%/command/charter/join.c %D%/command/charter/join.h \
	%D%/command/operate/key.c %D%/command/operate/key.h \
	%D%/command/operate/keys.c %D%/command/operate/keys.h \
	%D%/command/operate/links.c %D%/command/operate/links.h \
	%D%/command/operate/links_since.c %D%/command/operate/links_since.h \
	%D%/command/charter/motion.c %D%/command/charter/motion.h \
	%D%/command/operate/node.c %D%/command/operate/node.h \
	%D%/command/prove/prove.c %D%/command/prove/prove.h \
	%D%/command/publish/publish.c %D%/command/publish/publish.h \
	%D%/command/publish/publish_page.c %D%/command/publish/publish_page.h \
	%D%/command/charter/rotate.c %D%/command/charter/rotate.h \
	%D%/command/charter/whole.c %D%/command/charter/whole.h \
	%D%/command/search/search.c %D%/command/search/search.h \
	%D%/command/search/item.c %D%/command/search/item.h \
	%D%/command/search/list.c %D%/command/search/list.h \
	%D%/command/search/log.c %D%/command/search/log.h \
	%D%/command/search/show.c %D%/command/search/show.h \
	%D%/command/operate/pull.c %D%/command/operate/pull.h \
	%D%/command/search/dictionary.c %D%/command/search/dictionary.h \
	%D%/command/search/mcp.c %D%/command/search/mcp.h \
	%D%/command/charter/members.c %D%/command/charter/members.h \
	%D%/command/operate/status.c %D%/command/operate/status.h \
	%D%/command/text.c %D%/command/text.h \
	%D%/command/operate/token.c %D%/command/operate/token.h \
	%D%/command/operate/top.c %D%/command/operate/top.h \
	%D%/command/search/feed.c %D%/command/search/feed.h \
	%D%/command/search/feed_document.c %D%/command/search/feed_document.h \
	%D%/command/search/feed_engine.h \
	%D%/command/search/feed_http.c %D%/command/search/feed_http.h \
	%D%/command/search/feed_opensearch.c %D%/command/search/feed_postgresql.c \
	%D%/harvest/fetch.c %D%/harvest/fetch.h \
	%D%/command/publish/withdraw.c %D%/command/publish/withdraw.h \
	%D%/command/draft.c %D%/command/draft.h \
	%D%/command/interrupt.c %D%/command/interrupt.h \
	%D%/command/manual.c %D%/command/manual.h \
	%D%/command/publish/notes.c %D%/command/publish/notes.h \
	%D%/command/output.c %D%/command/output.h \
	%D%/command/search/phrase.c %D%/command/search/phrase.h \
	%D%/command/progress.c %D%/command/progress.h \
	%D%/command/publish/publish_confirm.c %D%/command/publish/publish_confirm.h \
	%D%/command/publish/publish_read.c %D%/command/publish/publish_read.h \
	%D%/command/publish/publish_doubt.c %D%/command/publish/publish_doubt.h \
	%D%/command/publish/publish_finds.c %D%/command/publish/publish_finds.h \
	%D%/command/publish/publish_options.c %D%/command/publish/publish_options.h \
	%D%/command/publish/publish_own.c %D%/command/publish/publish_own.h \
	%D%/command/publish/publish_report.c %D%/command/publish/publish_report.h \
	%D%/command/publish/publish_sources.c %D%/command/publish/publish_sources.h \
	%D%/command/publish/publish_tally.c %D%/command/publish/publish_tally.h \
	%D%/command/publish/publish_witness.c %D%/command/publish/publish_witness.h \
	%D%/command/rows.h \
	%D%/command/rows_govern.c %D%/command/rows_govern.h \
	%D%/command/rows_use.c %D%/command/rows_use.h \
	%D%/command/rows_watch.c %D%/command/rows_watch.h \
	%D%/command/operate/running.c %D%/command/operate/running.h \
	%D%/command/operate/screen.c %D%/command/operate/screen.h \
	%D%/command/sheet.c %D%/command/sheet.h \
	%D%/command/signing.c %D%/command/signing.h \
	%D%/command/table.c %D%/command/table.h \
	%D%/command/terminal.c %D%/command/terminal.h \
	%D%/harvest/web_options.c %D%/harvest/web_options.h \
	%D%/harvest/address.c %D%/harvest/address.h \
	%D%/harvest/ask.c %D%/harvest/ask.h \
	%D%/harvest/coding.c %D%/harvest/coding.h \
	%D%/harvest/entrance.c %D%/harvest/entrance.h \
	%D%/harvest/find.c %D%/harvest/find.h \
	%D%/harvest/guard.c %D%/harvest/guard.h \
	%D%/harvest/harvest.c %D%/harvest/harvest.h \
	%D%/harvest/idset.c %D%/harvest/idset.h \
	%D%/harvest/inspect.c %D%/harvest/inspect.h \
	%D%/harvest/lookup.c %D%/harvest/lookup.h \
	%D%/harvest/nada.c %D%/harvest/nada.h \
	%D%/harvest/oai.c %D%/harvest/oai.h \
	%D%/harvest/pager.c %D%/harvest/pager.h \
	%D%/harvest/pages.c %D%/harvest/pages.h \
	%D%/harvest/paging.c %D%/harvest/paging.h \
	%D%/harvest/source.c %D%/harvest/source.h \
	%D%/harvest/kept.c %D%/harvest/kept.h \
	%D%/harvest/link.c %D%/harvest/link.h \
	%D%/harvest/link_header.c %D%/harvest/link_header.h \
	%D%/harvest/survey.c %D%/harvest/survey.h \
	%D%/harvest/plan.c %D%/harvest/plan.h \
	%D%/harvest/page.c %D%/harvest/page.h \
	%D%/harvest/unpack.c %D%/harvest/unpack.h \
	%D%/harvest/web.c %D%/harvest/web.h

include $(srcdir)/tools/reader/local.mk

# Man pages and completion, made by the program that was built from the table that it runs by.  tests/cli
# checks that each command has its page here.
MAN1_PAGES = \
	%D%/man/fedcat.1 \
	%D%/man/fedcat-audit.1 \
	%D%/man/fedcat-backup.1 \
	%D%/man/fedcat-bundle-export.1 \
	%D%/man/fedcat-bundle-import.1 \
	%D%/man/fedcat-bundle-vector.1 \
	%D%/man/fedcat-changes.1 \
	%D%/man/fedcat-charter-conflict.1 \
	%D%/man/fedcat-charter-list.1 \
	%D%/man/fedcat-charter-propose.1 \
	%D%/man/fedcat-charter-show.1 \
	%D%/man/fedcat-charter-sign.1 \
	%D%/man/fedcat-charter-submit.1 \
	%D%/man/fedcat-charter-vote.1 \
	%D%/man/fedcat-config.1 \
	%D%/man/fedcat-dictionary-add.1 \
	%D%/man/fedcat-dictionary-remove.1 \
	%D%/man/fedcat-dictionary.1 \
	%D%/man/fedcat-doctor.1 \
	%D%/man/fedcat-export.1 \
	%D%/man/fedcat-federation-create.1 \
	%D%/man/fedcat-feed.1 \
	%D%/man/fedcat-fork-show.1 \
	%D%/man/fedcat-harvest.1 \
	%D%/man/fedcat-harvests.1 \
	%D%/man/fedcat-health.1 \
	%D%/man/fedcat-init.1 \
	%D%/man/fedcat-join.1 \
	%D%/man/fedcat-key-backup.1 \
	%D%/man/fedcat-key-decrypt.1 \
	%D%/man/fedcat-key-delegate.1 \
	%D%/man/fedcat-key-encrypt.1 \
	%D%/man/fedcat-key-make.1 \
	%D%/man/fedcat-key-rotate.1 \
	%D%/man/fedcat-key-show.1 \
	%D%/man/fedcat-key-withdraw.1 \
	%D%/man/fedcat-links.1 \
	%D%/man/fedcat-list.1 \
	%D%/man/fedcat-log.1 \
	%D%/man/fedcat-mcp.1 \
	%D%/man/fedcat-members.1 \
	%D%/man/fedcat-nodes.1 \
	%D%/man/fedcat-prove.1 \
	%D%/man/fedcat-publish.1 \
	%D%/man/fedcat-pull.1 \
	%D%/man/fedcat-reindex.1 \
	%D%/man/fedcat-restore.1 \
	%D%/man/fedcat-search.1 \
	%D%/man/fedcat-show.1 \
	%D%/man/fedcat-status.1 \
	%D%/man/fedcat-stop.1 \
	%D%/man/fedcat-token-make.1 \
	%D%/man/fedcat-token-revoke.1 \
	%D%/man/fedcat-token.1 \
	%D%/man/fedcat-top.1 \
	%D%/man/fedcat-verify.1 \
	%D%/man/fedcat-withdraw.1
MAN8_PAGES = %D%/man/fedcatd.8
nodist_man1_MANS = $(MAN1_PAGES)
nodist_man8_MANS = $(MAN8_PAGES)
bashcompletiondir = $(datadir)/bash-completion/completions
nodist_bashcompletion_DATA = %D%/completion/fedcat
CLEANFILES += $(MAN1_PAGES) $(MAN8_PAGES) %D%/completion/fedcat

# fedcat-federation-create.1 is the page of "federation create".
$(MAN1_PAGES) $(MAN8_PAGES): fedcat$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) %D%/man && \
	name=`basename $@ | sed -e 's/\.[18]$$//' -e 's/^fedcat-//' -e 's/-/ /g'` && \
	./fedcat$(EXEEXT) --man "$$name" >$@.tmp && mv -f $@.tmp $@
%D%/completion/fedcat: fedcat$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) %D%/completion && \
	./fedcat$(EXEEXT) --completion bash >$@.tmp && mv -f $@.tmp $@

# For who watches nodes with Prometheus and Grafana.
EXTRA_DIST += %D%/monitoring/alerts.yaml %D%/monitoring/alerts-test.yaml %D%/monitoring/dashboard.json

# What systemd needs to run a node, where ./configure was told to install it.
EXTRA_DIST += %D%/systemd/fedcatd.service.in %D%/systemd/fedcat-audit.service.in %D%/systemd/fedcat-audit.timer \
	%D%/systemd/fedcat-harvest.service.in \
	%D%/systemd/fedcat.sysusers %D%/systemd/fedcat.tmpfiles
UNITS = %D%/systemd/fedcatd.service %D%/systemd/fedcat-audit.service %D%/systemd/fedcat-harvest.service
CLEANFILES += $(UNITS) %D%/systemd/sysusers.d/fedcat.conf %D%/systemd/tmpfiles.d/fedcat.conf
if SYSTEMD
nodist_systemdsystemunit_DATA = $(UNITS)
dist_systemdsystemunit_DATA = %D%/systemd/fedcat-audit.timer
nodist_systemdsysusers_DATA = %D%/systemd/sysusers.d/fedcat.conf
nodist_systemdtmpfiles_DATA = %D%/systemd/tmpfiles.d/fedcat.conf
endif
$(UNITS): Makefile
	$(AM_V_GEN)$(MKDIR_P) %D%/systemd && sed 's|[@]bindir[@]|$(bindir)|g' $(srcdir)/$@.in >$@.tmp && mv -f $@.tmp $@
%D%/systemd/fedcatd.service: %D%/systemd/fedcatd.service.in
%D%/systemd/fedcat-audit.service: %D%/systemd/fedcat-audit.service.in
%D%/systemd/fedcat-harvest.service: %D%/systemd/fedcat-harvest.service.in
%D%/systemd/sysusers.d/fedcat.conf: %D%/systemd/fedcat.sysusers
	$(AM_V_GEN)$(MKDIR_P) %D%/systemd/sysusers.d && cp $(srcdir)/%D%/systemd/fedcat.sysusers $@
%D%/systemd/tmpfiles.d/fedcat.conf: %D%/systemd/fedcat.tmpfiles
	$(AM_V_GEN)$(MKDIR_P) %D%/systemd/tmpfiles.d && cp $(srcdir)/%D%/systemd/fedcat.tmpfiles $@
