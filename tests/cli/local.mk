# Scripts that run the built programs: dist_check_SCRIPTS and TESTS.  lib.sh is what they share, nodes.sh what
# those that run fedcatd do.
EXTRA_DIST += %D%/addresses.py
EXTRA_DIST += %D%/downloads.py %D%/file_server.py
EXTRA_DIST += %D%/auditor.py %D%/ckan.py %D%/door.py %D%/engine.py %D%/gateway.py %D%/lib.sh %D%/nodes.sh %D%/portal.py \
	%D%/bad_input.py %D%/guide.py %D%/mapped_portal.py %D%/paged_portal.py %D%/secrets.py %D%/within.sh
EXTRA_DIST += %D%/results_page.py %D%/relay.py %D%/recovery.mjs
EXTRA_DIST += %D%/remote.sh %D%/tamper_proxy.py
EXTRA_DIST += %D%/via_mock.py %D%/via.sh
EXTRA_DIST += %D%/websocket_mock.py
CLI_TESTS = \
	%D%/test_admit.sh \
	%D%/test_alerts.sh \
	%D%/test_alone.sh \
	%D%/test_audit.sh \
	%D%/test_addresses.sh \
	%D%/test_auditor.sh \
	%D%/test_ckan.sh \
	%D%/test_backup.sh \
	%D%/test_bad_disk.sh \
	%D%/test_bad_input.sh \
	%D%/test_base.sh \
	%D%/test_bench_feed.sh \
	%D%/test_bench_faces.sh \
	%D%/test_bench_pull.sh \
	%D%/test_bench_relevance.sh \
	%D%/test_bench_replicate.sh \
	%D%/test_bench_search.sh \
	%D%/test_bundle.sh \
	%D%/test_carried.sh \
	%D%/test_changes.sh \
	%D%/test_dataset_page.sh \
	%D%/test_hide.sh \
	%D%/test_get.sh \
	%D%/test_hide_feeds.sh \
	%D%/test_hide_nodes.sh \
	%D%/test_hosting.sh %D%/test_slow_uploads.sh \
	%D%/test_charter.sh \
	%D%/test_completion.sh \
	%D%/test_config.sh \
	%D%/test_outgoing.sh \
	%D%/test_overdue.sh \
	%D%/test_council.sh \
	%D%/test_crash.sh \
	%D%/test_daemon.sh \
	%D%/test_delist.sh \
	%D%/test_demo.sh \
	%D%/test_dictionary.sh \
	%D%/test_dictionary_install.sh \
	%D%/test_known_words.sh \
	%D%/test_interfaces.sh \
	%D%/test_translated_feed.sh \
	%D%/test_understand.sh \
	%D%/test_docs.sh \
	%D%/test_edition.sh \
	%D%/test_encoding.sh \
	%D%/test_erase.sh \
	%D%/test_erase_older.sh \
	%D%/test_escapes.sh \
	%D%/test_faces.sh \
	%D%/test_federation.sh \
	%D%/test_feed.sh \
	%D%/test_full_disk.sh \
	%D%/test_guides.sh \
	%D%/test_harvest.sh \
	%D%/test_harvest_paging.sh \
	%D%/test_harvests.sh \
	%D%/test_health.sh \
	%D%/test_help.sh \
	%D%/test_institutions.sh \
	%D%/test_join.sh \
	%D%/test_key.sh \
	%D%/test_later.sh \
	%D%/test_leave_host.sh \
	%D%/test_links.sh \
	%D%/test_quality.sh \
	%D%/test_mapping.sh \
	%D%/test_mcp.sh \
	%D%/test_metrics.sh \
	%D%/test_rotation.sh \
	%D%/test_metadata.sh \
	%D%/test_mirror.sh \
	%D%/test_mirrors.sh \
	%D%/test_first_start.sh \
	%D%/test_mounted_keys.sh \
	%D%/test_motions.sh \
	%D%/test_nodes.sh \
	%D%/test_ogc.sh \
	%D%/test_opensearch.sh \
	%D%/test_opensearch_faults.sh \
	%D%/test_prefix.sh \
	%D%/test_profile.sh \
	%D%/test_prove.sh \
	%D%/test_public_url.sh \
	%D%/test_publish.sh \
	%D%/test_push.sh \
	%D%/test_read_only.sh \
	%D%/test_remote.sh \
	%D%/test_remote_tamper.sh \
	%D%/test_recovery.sh \
	%D%/test_rejects.sh \
	%D%/test_reload.sh \
	%D%/test_replication.sh \
	%D%/test_resolution.sh \
	%D%/test_rotate.sh \
	%D%/test_routes.sh \
	%D%/test_route_walk.sh \
	%D%/test_search.sh \
	%D%/test_security_log.sh \
	%D%/test_results_page.sh \
	%D%/test_copies.sh \
	%D%/test_site.sh \
	%D%/test_soak.sh \
	%D%/test_spare.sh \
	%D%/test_tables.sh \
	%D%/test_spellings.sh \
	%D%/test_thin.sh \
	%D%/test_trust.sh \
	%D%/test_via.sh \
	%D%/test_via_faults.sh \
	%D%/test_via_nodes.sh \
	%D%/test_via_unsent.sh \
	%D%/test_watching.sh \
	%D%/test_websocket.sh \
	%D%/test_versions.sh
dist_check_SCRIPTS += $(CLI_TESTS)
TESTS += $(CLI_TESTS)
# What test_audit.sh damages stores with.
check_PROGRAMS += %D%/flip
%C%_flip_SOURCES = %D%/flip.c
%C%_flip_LDADD = $(CATALOG)
# What writes as a later version does, for test_edition.sh.
check_PROGRAMS += %D%/later
%C%_later_SOURCES = %D%/later.c
%C%_later_LDADD = $(NODE)
# Prints the route table for test_route_walk.sh.
check_PROGRAMS += %D%/route_table
%C%_route_table_SOURCES = %D%/route_table.c
%C%_route_table_LDADD = $(NODE)
EXTRA_DIST += %D%/interfaces.py %D%/ogc.py %D%/route_walk.py %D%/prefix_walk.py %D%/hosting.py %D%/slow_uploads.py %D%/signing.py
# What test_bad_disk.sh preloads.
check_PROGRAMS += %D%/bad_disk.so
%C%_bad_disk_so_SOURCES = tests/catalog/bad_disk.c
%C%_bad_disk_so_CFLAGS = -fPIC
%C%_bad_disk_so_LDFLAGS = -shared
# What test_overdue.sh and hosting.py preload.
check_PROGRAMS += %D%/clock_ahead.so
%C%_clock_ahead_so_SOURCES = %D%/clock_ahead.c
%C%_clock_ahead_so_CFLAGS = -fPIC
%C%_clock_ahead_so_LDFLAGS = -shared
