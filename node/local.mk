noinst_LIBRARIES += libnode.a
libnode_a_SOURCES = \
	%D%/answer/compare.c %D%/answer/compare.h \
	%D%/answer/origin.c %D%/answer/origin.h \
	%D%/answer/mentions.c %D%/answer/mentions.h \
	%D%/answer/cleared.c %D%/answer/cleared.h \
	%D%/answer/overview.c %D%/answer/overview.h %D%/answer/titles.c %D%/answer/titles.h \
	%D%/answer/embedding.c %D%/answer/embedding.h \
	%D%/answer/addresses.c %D%/answer/addresses.h \
	%D%/answer/attached.c %D%/answer/attached.h \
	%D%/answer/erasures.c %D%/answer/erasures.h \
	%D%/answer/cut_off.c %D%/answer/cut_off.h \
	%D%/answer/revoked.c %D%/answer/revoked.h \
	%D%/crash.c %D%/crash.h \
	%D%/wipe.c %D%/wipe.h \
	%D%/ask/listeners.c %D%/ask/listeners.h \
	%D%/ask/relay.c %D%/ask/relay.h \
	%D%/ask/restricted.c %D%/ask/restricted.h \
	%D%/ask/signer.c %D%/ask/signer.h \
	%D%/ask/standalone.c %D%/ask/standalone.h \
	%D%/daemon/announce.c %D%/daemon/announce.h \
	%D%/answer/answer.c %D%/answer/answer.h \
	%D%/daemon/assembly.c %D%/daemon/assembly.h \
	%D%/answer/audit.c %D%/answer/audit.h \
	%D%/base64.c %D%/base64.h \
	%D%/answer/bundle.c %D%/answer/bundle.h \
	%D%/daemon/catchup.c %D%/daemon/catchup.h \
	%D%/answer/changes.c %D%/answer/changes.h \
	%D%/ask/channel.c %D%/ask/channel.h \
	%D%/ask/client.c %D%/ask/client.h \
	%D%/home/age.c %D%/home/age.h \
	%D%/answer/problems.c %D%/answer/problems.h \
	%D%/health/federation.c %D%/health/federation.h \
	%D%/health/advice.c %D%/health/advice.h \
	%D%/health/finding.c %D%/health/finding.h \
	%D%/health/health.c %D%/health/health.h \
	%D%/health/custody.c \
	%D%/health/names.c %D%/health/names.h \
	%D%/health/seats.c %D%/health/seats.h \
	%D%/health/setup.c \
	%D%/health/signing.c \
	%D%/health/turns.c %D%/health/turns.h \
	%D%/home/results.c %D%/home/results.h \
	%D%/size.c %D%/size.h \
	%D%/home/services.c %D%/home/services.h \
	%D%/home/state.c %D%/home/state.h \
	%D%/home/config.c %D%/home/config.h \
	%D%/home/config_embedder.c %D%/home/config_embedder.h \
	%D%/home/config_file.c %D%/home/config_file.h \
	%D%/home/config_list.c %D%/home/config_list.h \
	%D%/home/config_proxy.c %D%/home/config_proxy.h \
	%D%/transport/proxy.c %D%/transport/proxy.h \
	%D%/transport/url.c %D%/transport/url.h \
	%D%/home/config_table.c %D%/home/config_table.h \
	%D%/home/config_report.c %D%/home/config_report.h \
	%D%/home/config_value.c %D%/home/config_value.h \
	%D%/answer/confirm.c %D%/answer/confirm.h \
	%D%/answer/conflicts.c %D%/answer/conflicts.h \
	%D%/ask/connection.c %D%/ask/connection.h \
	%D%/answer/requests.c %D%/answer/requests.h \
	%D%/answer/control.c %D%/answer/control.h \
	%D%/daemon/check.c %D%/daemon/check.h \
	%D%/daemon/clones.c %D%/daemon/clones.h \
	%D%/budget.c %D%/budget.h \
	%D%/clock.c %D%/clock.h \
	%D%/daemon/daemon.c %D%/daemon/daemon.h \
	%D%/answer/copies.c %D%/answer/copies.h \
	%D%/answer/coverage.c %D%/answer/coverage.h \
	%D%/answer/delegation.c %D%/answer/delegation.h \
	%D%/answer/details.c %D%/answer/details.h \
	%D%/home/datadir.c %D%/home/datadir.h \
	%D%/home/denied.c %D%/home/denied.h \
	%D%/build.c %D%/build.h \
	%D%/source/base.c %D%/source/base.h \
	%D%/source/evidence.c %D%/source/evidence.h \
	%D%/source/layout/asks.c %D%/source/layout/asks.h \
	%D%/source/layout/description.c %D%/source/layout/description.h \
	%D%/source/layout/encoding.c %D%/source/layout/encoding.h \
	%D%/source/layout/layout.c %D%/source/layout/layout.h \
	%D%/source/plan/layout_apply.c %D%/source/plan/layout_convert.c \
	%D%/source/layout/layout_codec.c \
	%D%/source/plan/layout_plan.c %D%/source/plan/plan.h %D%/source/plan/plan_state.h \
	%D%/source/plan/plan_answers.c %D%/source/plan/layout_changes.c %D%/source/plan/plan_columns.c \
	%D%/source/duties.c %D%/source/duties.h %D%/source/ids/grouped.c %D%/source/ids/grouped.h \
	%D%/source/ids/match.c %D%/source/ids/match.h %D%/source/ids/match_state.h \
	%D%/source/ids/match_record.c %D%/source/ids/match_finish.c %D%/source/ids/match_deliver.c \
	%D%/source/ids/pairing.c %D%/source/ids/pairing.h \
	%D%/source/fields.c %D%/source/fields.h \
	%D%/source/erased.c %D%/source/erased.h \
	%D%/source/gate.c %D%/source/gate.h \
	%D%/source/gate_record.c %D%/source/gate_record.h \
	%D%/source/mentions.c %D%/source/mentions.h \
	%D%/source/phrase.c %D%/source/phrase.h \
	%D%/source/publication.c %D%/source/publication.h \
	%D%/source/question.c %D%/source/question.h \
	%D%/source/plan/renamed.c %D%/source/plan/renamed.h \
	%D%/source/restore.c %D%/source/restore.h \
	%D%/source/index.c %D%/source/index.h \
	%D%/source/migrate.c %D%/source/migrate.h \
	%D%/source/merge.c %D%/source/merge.h %D%/source/merge_defaults.c \
	%D%/source/merge_state.h %D%/source/merge_field.c %D%/source/merge_files.c \
	%D%/source/merge_marks.c %D%/source/merge_original.c %D%/source/merge_tables.c \
	%D%/source/merge_grants.c %D%/source/merge_grants.h \
	%D%/source/merge_shown.c %D%/source/merge_shown.h \
	%D%/source/merge_title.c %D%/source/merge_title.h \
	%D%/source/merge_links.c %D%/source/merge_links.h \
	%D%/source/merge_columns.c %D%/source/merge_columns.h %D%/source/merge_edits.c \
	%D%/source/gate_holds.c %D%/source/gate_holds.h \
	%D%/source/plan/owners.c %D%/source/plan/owners.h \
	%D%/source/forgotten.c %D%/source/forgotten.h \
	%D%/source/wording.c %D%/source/wording.h \
	%D%/source/derived.c %D%/source/derived.h \
	%D%/error.c %D%/error.h \
	%D%/file.c %D%/file.h \
	%D%/temporary.c %D%/temporary.h \
	%D%/evidence.c %D%/evidence.h \
	%D%/answer/export.c %D%/answer/export.h \
	%D%/answer/follow.c %D%/answer/follow.h \
	%D%/http/api/bundles.c %D%/http/api/bundles.h \
	%D%/http/api/download.c %D%/http/api/download.h \
	%D%/http/api/follow.c %D%/http/api/follow.h \
	%D%/http/api/feed.c %D%/http/api/feed.h \
	%D%/http/api/feeds.c %D%/http/api/feeds.h \
	%D%/daemon/routes.c %D%/daemon/routes.h \
	%D%/daemon/files.c %D%/daemon/files.h \
	%D%/http/upgrade.c %D%/http/upgrade.h \
	%D%/peer/arrivals.c %D%/peer/arrivals.h \
	%D%/peer/gate.c %D%/peer/gate.h \
	%D%/answer/governing.c %D%/answer/governing.h \
	%D%/answer/display.c %D%/answer/display.h \
	%D%/answer/growth.c %D%/answer/growth.h \
	%D%/answer/dead_links.c %D%/answer/dead_links.h \
	%D%/home/link_report.c %D%/home/link_report.h \
	%D%/home/mail.c %D%/home/mail.h \
	%D%/answer/publication.c %D%/answer/publication.h \
	%D%/answer/trail.c %D%/answer/trail.h \
	%D%/answer/hosted_state.c %D%/answer/hosted_state.h \
	%D%/answer/hosting.c %D%/answer/hosting.h \
	%D%/ask/hosting.c %D%/ask/hosting.h \
	%D%/hosting/authorization.c %D%/hosting/authorization.h \
	%D%/hosting/batch.c %D%/hosting/batch.h \
	%D%/hosting/custody.c %D%/hosting/custody.h \
	%D%/answer/custody.c %D%/answer/custody.h \
	%D%/answer/kept.c %D%/answer/kept.h \
	%D%/hosting/daily.c %D%/hosting/daily.h \
	%D%/hosting/key_list.c %D%/hosting/key_list.h \
	%D%/hosting/limits.h \
	%D%/hosting/lost.c %D%/hosting/lost.h \
	%D%/hosting/spent.c %D%/hosting/spent.h \
	%D%/hosting/list.c %D%/hosting/list.h \
	%D%/officer/draft.c %D%/officer/draft.h \
	%D%/officer/policy.c %D%/officer/policy.h \
	%D%/officer/roster.c %D%/officer/roster.h \
	%D%/officer/webauthn.c %D%/officer/webauthn.h \
	%D%/answer/harvests.c %D%/answer/harvests.h \
	%D%/daemon/home.c %D%/daemon/home.h \
	%D%/html.c %D%/html.h \
	%D%/handover.c %D%/handover.h \
	%D%/home/federation_dir.c %D%/home/federation_dir.h \
	%D%/home/tokens.c %D%/home/tokens.h \
	%D%/home/sigbus.c %D%/home/sigbus.h \
	%D%/http/etag.c %D%/http/etag.h \
	%D%/http/events.c %D%/http/events.h \
	%D%/http/api/push.c %D%/http/api/push.h \
	%D%/http/writes.c %D%/http/writes.h \
	%D%/http/framing.c %D%/http/framing.h \
	%D%/http/http.c %D%/http/http.h \
	%D%/http/api/api.c %D%/http/api/api.h \
	%D%/http/api/coverage.c %D%/http/api/coverage.h \
	%D%/http/ckan/call.c %D%/http/ckan/call.h \
	%D%/http/ckan/ckan.c %D%/http/ckan/ckan.h \
	%D%/http/ckan/complete.c %D%/http/ckan/complete.h \
	%D%/http/ckan/count.c %D%/http/ckan/count.h \
	%D%/http/ckan/dataset.c %D%/http/ckan/dataset.h \
	%D%/http/ckan/field.c %D%/http/ckan/field.h \
	%D%/http/ckan/filter.c %D%/http/ckan/filter.h \
	%D%/http/ckan/lookup.c %D%/http/ckan/lookup.h \
	%D%/http/ckan/match.c %D%/http/ckan/match.h \
	%D%/http/ckan/order.c %D%/http/ckan/order.h \
	%D%/http/ckan/page.c %D%/http/ckan/page.h \
	%D%/http/ckan/parameter.c %D%/http/ckan/parameter.h \
	%D%/http/ckan/query.c %D%/http/ckan/query.h \
	%D%/http/ckan/roster.c %D%/http/ckan/roster.h \
	%D%/http/ckan/search.c %D%/http/ckan/search.h \
	%D%/http/ckan/site.c %D%/http/ckan/site.h \
	%D%/http/ckan/sort.c %D%/http/ckan/sort.h \
	%D%/answer/display_case.c %D%/answer/display_case.h \
	%D%/http/ckan/tag.c %D%/http/ckan/tag.h \
	%D%/http/ckan/tag_index.c %D%/http/ckan/tag_index.h \
	%D%/http/ckan/time.c %D%/http/ckan/time.h \
	%D%/http/changed.c %D%/http/changed.h \
	%D%/http/check.c %D%/http/check.h \
	%D%/http/date.c %D%/http/date.h \
	%D%/http/encode.c %D%/http/encode.h \
	%D%/http/exchange.h \
	%D%/http/export/browser.c %D%/http/export/browser.h \
	%D%/http/export/cite.c %D%/http/export/cite.h \
	%D%/http/export/dump.c %D%/http/export/dump.h \
	%D%/http/export/item.c %D%/http/export/item.h \
	%D%/http/export/canonical.c %D%/http/export/canonical.h \
	%D%/http/export/links.c %D%/http/export/links.h \
	%D%/http/export/rdf.c %D%/http/export/rdf.h \
	%D%/http/export/sitemap.c %D%/http/export/sitemap.h \
	%D%/http/export/stamp.c %D%/http/export/stamp.h \
	%D%/http/oai/oai.c %D%/http/oai/oai.h \
	%D%/http/oai/record.c %D%/http/oai/record.h \
	%D%/http/oai/token.c %D%/http/oai/token.h \
	%D%/http/ogc/items.c \
	%D%/http/ogc/ogc.c %D%/http/ogc/ogc.h \
	%D%/http/ogc/search.c %D%/http/ogc/search.h \
	%D%/http/api/llms.c %D%/http/api/llms.h \
	%D%/http/api/log.c %D%/http/api/log.h \
	%D%/http/api/mcp.c %D%/http/api/mcp.h \
	%D%/http/client.c %D%/http/client.h \
	%D%/http/percent.c %D%/http/percent.h \
	%D%/http/api/node.c %D%/http/api/node.h \
	%D%/http/reply.c %D%/http/reply.h \
	%D%/http/prefix.c %D%/http/prefix.h \
	%D%/http/request.c %D%/http/request.h \
	%D%/http/route.c %D%/http/route.h \
	%D%/http/api/search.c %D%/http/api/search.h \
	%D%/http/api/shapes.h \
	%D%/http/scope.c %D%/http/scope.h \
	%D%/http/send.c %D%/http/send.h \
	%D%/http/stream.c %D%/http/stream.h \
	%D%/http/watch.c %D%/http/watch.h \
	%D%/http/dispatch.c %D%/http/dispatch.h \
	%D%/http/workers.c %D%/http/workers.h \
	%D%/daemon/indexer.c %D%/daemon/indexer.h \
	%D%/daemon/join.c %D%/daemon/join.h \
	%D%/jobs.c %D%/jobs.h \
	%D%/periodic.c %D%/periodic.h \
	%D%/answer/hide.c %D%/answer/hide.h \
	%D%/answer/history.c %D%/answer/history.h \
	%D%/answer/version.c %D%/answer/version.h \
	%D%/home/jsonfile.c %D%/home/jsonfile.h \
	%D%/home/keyfile.c %D%/home/keyfile.h \
	%D%/home/keycheck.c %D%/home/keycheck.h \
	%D%/home/keyseal.c %D%/home/keyseal.h \
	%D%/home/recovery_file.c %D%/home/recovery_file.h \
	%D%/home/group.c %D%/home/group.h \
	%D%/home/mounted.c %D%/home/mounted.h \
	%D%/answer/acting.c %D%/answer/acting.h \
	%D%/answer/activity.c %D%/answer/activity.h \
	%D%/limits.c %D%/limits.h \
	%D%/peer/dial.c %D%/peer/dial.h \
	%D%/peer/link.c %D%/peer/link.h \
	%D%/peer/link_dial.c %D%/peer/link_state.h \
	%D%/peer/probe.c %D%/peer/probe.h \
	%D%/peer/route.c %D%/peer/route.h \
	%D%/transport/head.c %D%/transport/head.h \
	%D%/transport/layer.h \
	%D%/transport/frames.c %D%/transport/frames.h \
	%D%/transport/step.c %D%/transport/step.h \
	%D%/transport/response.c %D%/transport/response.h \
	%D%/transport/stack.c %D%/transport/stack.h \
	%D%/transport/tls.c %D%/transport/tls.h \
	%D%/transport/tunnel.c %D%/transport/tunnel.h \
	%D%/transport/upgrade.c %D%/transport/upgrade.h \
	%D%/transport/websocket.c %D%/transport/websocket.h \
	%D%/peer/connections.c \
	%D%/peer/links.c %D%/peer/links.h %D%/peer/links_state.h \
	%D%/log.c %D%/log.h \
	%D%/http/api/metrics.c %D%/http/api/metrics.h \
	%D%/mcp/mcp.c %D%/mcp/mcp.h \
	%D%/mcp/names.c %D%/mcp/names.h \
	%D%/mcp/response.c %D%/mcp/response.h \
	%D%/mcp/tool.c %D%/mcp/tool.h \
	%D%/answer/council.c %D%/answer/council.h \
	%D%/answer/remarks.c %D%/answer/remarks.h \
	%D%/answer/motions.c %D%/answer/motions.h \
	%D%/answer/officers.c %D%/answer/officers.h \
	%D%/home/nodekey.c %D%/home/nodekey.h \
	%D%/motion/agenda.c %D%/motion/agenda.h \
	%D%/motion/disclosure.c %D%/motion/disclosure.h \
	%D%/motion/description.c %D%/motion/description.h \
	%D%/http/page/amendment.c %D%/http/page/amendment.h \
	%D%/notify.c %D%/notify.h \
	%D%/http/api/openapi.c %D%/http/api/openapi.h \
	%D%/http/api/schema.c %D%/http/api/schema.h \
	%D%/home/owner.c %D%/home/owner.h \
	%D%/home/system_data.c %D%/home/system_data.h \
	%D%/answer/own_log.c %D%/answer/own_log.h \
	%D%/answer/parameters.c %D%/answer/parameters.h \
	%D%/home/passphrase.c %D%/home/passphrase.h \
	%D%/peer/peers.c %D%/peer/peers.h \
	%D%/home/security_queue.c %D%/home/security_queue.h \
	%D%/security.c %D%/security.h \
	%D%/slots.c %D%/slots.h \
	%D%/answer/powers.c %D%/answer/powers.h \
	%D%/answer/prove.c %D%/answer/prove.h \
	%D%/answer/publish.c %D%/answer/publish.h \
	%D%/source/plan/published.c %D%/source/plan/published.h \
	%D%/answer/push.c %D%/answer/push.h \
	%D%/home/reload.c %D%/home/reload.h \
	%D%/ask/reply.c %D%/ask/reply.h \
	%D%/ask/request.c %D%/ask/request.h \
	%D%/peer/reach.c %D%/peer/reach.h \
	%D%/peer/resolve.c %D%/peer/resolve.h \
	%D%/home/rotation.c %D%/home/rotation.h \
	%D%/answer/brief.c %D%/answer/brief.h \
	%D%/answer/repeats.c %D%/answer/repeats.h \
	%D%/answer/scan_results.c %D%/answer/scan_results.h \
	%D%/answer/seat.c %D%/answer/seat.h \
	%D%/answer/search.c %D%/answer/search.h \
	%D%/answer/translations.c %D%/answer/translations.h \
	%D%/answer/search_semantic.c %D%/answer/search_semantic.h \
	%D%/answer/search_query.c %D%/answer/search_query.h \
	%D%/home/secretfile.c %D%/home/secretfile.h \
	%D%/daemon/parts.c \
	%D%/daemon/security_watch.c %D%/daemon/security_watch.h \
	%D%/daemon/expiry.c %D%/daemon/expiry.h \
	%D%/daemon/sweeper.c %D%/daemon/sweeper.h \
	%D%/daemon/pruner.c %D%/daemon/pruner.h %D%/daemon/state.h \
	%D%/daemon/purge.c %D%/daemon/purge.h \
	%D%/peer/recovery.c %D%/peer/recovery.h \
	%D%/peer/second_copy.c %D%/peer/second_copy.h \
	%D%/peer/seen.c %D%/peer/seen.h \
	%D%/ask/server.c %D%/ask/server.h \
	%D%/answer/show.c %D%/answer/show.h \
	%D%/answer/source.c %D%/answer/source.h %D%/answer/source_write.c \
	%D%/answer/source_call.c %D%/answer/source_call.h \
	%D%/answer/source_settings.c %D%/answer/source_settings.h \
	%D%/memo.c %D%/memo.h \
	%D%/missing.c %D%/missing.h \
	%D%/source/row.c %D%/source/row.h \
	%D%/source/plan/recognise.c %D%/source/plan/recognise.h \
	%D%/source/plan/survey.c %D%/source/plan/survey.h \
	%D%/source/plan/asks.c %D%/source/plan/asks.h \
	%D%/source/plan/on_request.c %D%/source/plan/on_request.h \
	%D%/source/plan/sale.c %D%/source/plan/sale.h \
	%D%/source/plan/shape.c %D%/source/plan/shape.h \
	%D%/source/closed_links.c %D%/source/closed_links.h \
	%D%/source/source.c %D%/source/source.h \
	%D%/source/step.c %D%/source/step.h \
	%D%/source/decide.c %D%/source/decide.h %D%/source/decide_row.c \
	%D%/item/item.c %D%/item/item.h \
	%D%/item/outcome.c %D%/item/outcome.h \
	%D%/item/policy.c %D%/item/policy.h \
	%D%/item/reason.c %D%/item/reason.h \
	%D%/item/record.c %D%/item/record.h \
	%D%/publish/alias.c %D%/publish/alias.h \
	%D%/publish/change_list.c %D%/publish/change_list.h \
	%D%/publish/evaluate.c %D%/publish/evaluate.h \
	%D%/publish/guards.c %D%/publish/guards.h \
	%D%/publish/question_record.c %D%/publish/question_record.h \
	%D%/publish/rows.c %D%/publish/rows.h \
	%D%/publish/sign.c %D%/publish/sign.h \
	%D%/publish/tally.c %D%/publish/tally.h \
	%D%/publish/details.c \
	%D%/ingest/automatic.c %D%/ingest/automatic.h \
	%D%/ingest/belonging.c %D%/ingest/belonging.h \
	%D%/ingest/doubt.c %D%/ingest/doubt.h \
	%D%/ingest/encoding.c %D%/ingest/encoding.h \
	%D%/ingest/findings.c %D%/ingest/findings.h \
	%D%/ingest/given.c %D%/ingest/given.h \
	%D%/ingest/ingest.c %D%/ingest/ingest.h \
	%D%/ingest/planning.c %D%/ingest/planning.h \
	%D%/ingest/proposal.c %D%/ingest/proposal.h \
	%D%/ingest/read.c %D%/ingest/read.h \
	%D%/ingest/record.c %D%/ingest/record.h \
	%D%/ingest/report.c %D%/ingest/report.h \
	%D%/ingest/state.c %D%/ingest/state.h \
	%D%/ingest/survey.c %D%/ingest/survey.h \
	%D%/ingest/tally.c %D%/ingest/tally.h \
	%D%/ingest/waiting.c %D%/ingest/waiting.h \
	%D%/http/api/upload.c %D%/http/api/upload.h \
	%D%/source/store.c %D%/source/store.h \
	%D%/decision/file.c %D%/decision/file.h \
	%D%/decision/merge.c %D%/decision/merge.h \
	%D%/decision/revoked.c %D%/decision/revoked.h \
	%D%/decision/snapshot.c %D%/decision/snapshot.h \
	%D%/decision/sources.c %D%/decision/sources.h \
	%D%/snippet.c %D%/snippet.h \
	%D%/socket.c %D%/socket.h \
	%D%/spelling.c %D%/spelling.h \
	%D%/answer/network.c %D%/answer/network.h \
	%D%/answer/summary.c %D%/answer/summary.h \
	%D%/answer/status.c %D%/answer/status.h \
	%D%/disk_health.c %D%/disk_health.h \
	%D%/answer/trust.c %D%/answer/trust.h \
	%D%/answer/verify.c %D%/answer/verify.h \
	%D%/ask/waiting.c %D%/ask/waiting.h \
	%D%/answer/via.c %D%/answer/via.h \
	%D%/answer/withdrawing.c %D%/answer/withdrawing.h \
	%D%/http/page/search/facets.c %D%/http/page/search/facets.h \
	%D%/http/page/dataset/facts.c %D%/http/page/dataset/facts.h \
	%D%/http/page/error_page.c %D%/http/page/error_page.h \
	%D%/http/page/federation/federation.c %D%/http/page/federation/federation.h \
	%D%/http/page/dataset/columns.c %D%/http/page/dataset/columns.h \
	%D%/http/page/dataset/files.c %D%/http/page/dataset/files.h \
	%D%/http/page/site/follow.c %D%/http/page/site/follow.h \
	%D%/http/page/dataset/preview.c %D%/http/page/dataset/preview.h \
	%D%/http/page/form.c %D%/http/page/form.h \
	%D%/http/page/search/front.c %D%/http/page/search/front.h \
	%D%/http/page/search/hits.c %D%/http/page/search/hits.h \
	%D%/http/page/dataset/alternates.c %D%/http/page/dataset/alternates.h \
	%D%/http/page/dataset/listing.c %D%/http/page/dataset/listing.h \
	%D%/http/page/locale.c %D%/http/page/locale.h \
	%D%/http/page/map.c %D%/http/page/map.h \
	%D%/http/page/highlight.c %D%/http/page/highlight.h \
	%D%/http/page/federation/members.c %D%/http/page/federation/members.h \
	%D%/http/page/mailto.c %D%/http/page/mailto.h \
	%D%/http/page/names.c %D%/http/page/names.h \
	%D%/http/page/search/examples.c %D%/http/page/search/examples.h \
	%D%/http/page/order.c %D%/http/page/order.h \
	%D%/http/page/asset.c %D%/http/page/asset.h \
	%D%/http/page/page.c %D%/http/page/page.h \
	%D%/http/page/brand.c %D%/http/page/brand.h \
	%D%/http/page/site/pages.c %D%/http/page/site/pages.h \
	%D%/http/page/dataset/versions.c %D%/http/page/dataset/versions.h \
	%D%/http/page/prose.c %D%/http/page/prose.h \
	%D%/http/page/dataset/report.c %D%/http/page/dataset/report.h \
	%D%/http/page/search/results.c %D%/http/page/search/results.h \
	%D%/http/page/pool.c %D%/http/page/pool.h %D%/http/state.h \
	%D%/http/page/template.c %D%/http/page/template.h \
	%D%/http/page/view.c %D%/http/page/view.h \
	%D%/http/page/join.c %D%/http/page/join.h \
	%D%/http/page/member_search.c %D%/http/page/member_search.h \
	%D%/http/page/trust.c %D%/http/page/trust.h \
	%D%/http/page/words.c %D%/http/page/words.h \
	%D%/http/page/search/copies.c %D%/http/page/search/copies.h \
	%D%/http/page/search/similar.c %D%/http/page/search/similar.h \
	%D%/http/page/search/coverage.c %D%/http/page/search/coverage.h \
	%D%/http/page/lists.c %D%/http/page/lists.h \
	%D%/http/page/federation/sites.c %D%/http/page/federation/sites.h \
	%D%/http/page/federation/statistics.c %D%/http/page/federation/statistics.h \
	%D%/http/page/groups.c %D%/http/page/groups.h \
	%D%/http/page/federation/operator.c %D%/http/page/federation/operator.h \
	%D%/http/page/site/site.c %D%/http/page/site/site.h \
	%D%/branding/branding.c %D%/branding/branding.h \
	%D%/branding/domains.c %D%/branding/domains.h \
	%D%/branding/colour.c %D%/branding/colour.h \
	%D%/branding/filter.c %D%/branding/filter.h \
	%D%/branding/places.c %D%/branding/places.h \
	%D%/http/page/language.c %D%/http/page/language.h \
	%D%/http/page/fee.c %D%/http/page/fee.h \
	%D%/http/page/terms.c %D%/http/page/terms.h \
	%D%/http/page/assets/embedded.h

# What the pages say, and look like, stands in files of its own, which become C.
PAGE_STYLES = %D%/http/page/assets/style.css %D%/http/page/assets/search.css %D%/http/page/assets/dataset.css \
	%D%/http/page/assets/hits.css %D%/http/page/assets/federation.css %D%/http/page/assets/coverage.css \
	%D%/http/page/assets/rows.css %D%/http/page/assets/preview.css %D%/http/page/assets/member.css
PAGE_DATA_JS = %D%/http/page/assets/data/cell.mjs %D%/http/page/assets/data/columns.mjs \
	%D%/http/page/assets/data/delimited.mjs %D%/http/page/assets/data/download.mjs \
	%D%/http/page/assets/data/figures.mjs %D%/http/page/assets/data/job.mjs \
	%D%/http/page/assets/data/load.mjs %D%/http/page/assets/data/markup.mjs \
	%D%/http/page/assets/data/order.mjs %D%/http/page/assets/data/rows.mjs \
	%D%/http/page/assets/data/sheet.mjs %D%/http/page/assets/data/summary.mjs \
	%D%/http/page/assets/data/table.mjs %D%/http/page/assets/data/text.mjs \
	%D%/http/page/assets/data/totals.mjs %D%/http/page/assets/data/omitted.mjs \
	%D%/http/page/assets/data/labels.mjs \
	%D%/http/page/assets/data/values.mjs %D%/http/page/assets/data/workbook.mjs \
	%D%/http/page/assets/data/xml.mjs %D%/http/page/assets/data/zip.mjs
PAGE_JS = %D%/http/page/assets/script.js %D%/http/page/assets/preview.js %D%/http/page/assets/check.js \
	$(PAGE_DATA_JS) \
	%D%/http/page/assets/translation.mjs %D%/http/page/assets/translate.js
PAGE_COMMON_JS = script.js check.js translation.mjs translate.js
PAGE_JS += %D%/http/page/assets/network.js
EXTRA_DIST += %D%/http/page/assets/embed.awk $(PAGE_STYLES) $(PAGE_JS) \
	%D%/http/page/assets/world.svg %D%/http/page/places.inc %D%/http/page/words.awk %D%/http/page/words
nodist_libnode_a_SOURCES = %D%/http/page/assets/embedded.c %D%/http/page/words_made.c
CLEANFILES += %D%/http/page/assets/embedded.c %D%/http/page/words_made.c
WORD_LISTS += catalog/list/fee_words.c
nodist_libnode_a_SOURCES += catalog/list/fee_words.c

%D%/http/page/assets/embedded.c: %D%/http/page/assets/embed.awk $(PAGE_STYLES) \
		$(PAGE_JS) %D%/http/page/assets/world.svg
	$(AM_V_GEN)$(MKDIR_P) $(@D) && cd $(srcdir)/%D%/http/page/assets && \
		LC_ALL=C $(AWK) -f embed.awk NAME=node_embedded_style style.css search.css hits.css dataset.css federation.css coverage.css \
		rows.css preview.css member.css NAME=node_embedded_script $(PAGE_COMMON_JS) network.js \
		NAME=node_embedded_preview $(PAGE_COMMON_JS) $(PAGE_DATA_JS:%D%/http/page/assets/%=%) preview.js \
		NAME=node_embedded_world world.svg >$(abs_top_builddir)/$@

# The source distribution of the Python client, which the node serves.  The archive is reproducible.
# ccache before 4.10 does not follow #embed, so each generated source has a checksum of the files that it embeds.
nodist_libnode_a_SOURCES += %D%/http/page/assets/client.c
CLEANFILES += %D%/http/page/assets/client.c %D%/http/page/assets/client.tar.gz
%D%/http/page/assets/client.c: $(PYTHON_CLIENT) LICENSE
	$(AM_V_GEN)$(MKDIR_P) $(@D) && tar -cf $(@D)/client.tar -C $(srcdir) --format=ustar --mtime=@1000000000 --mode=644 \
		--owner=0 --group=0 --numeric-owner --transform='s|^tools/python/||;s|^|fedcat/|' $(PYTHON_CLIENT) LICENSE && \
	gzip -9nf $(@D)/client.tar && printf '%s\n' '#include "node/http/page/assets/embedded.h"' \
		'const unsigned char node_embedded_client[] = {' "#embed \"client.tar.gz\" /* `cksum <$(@D)/client.tar.gz` */" \
		'};' 'const size_t node_embedded_client_len = sizeof node_embedded_client;' >$@.tmp && mv -f $@.tmp $@

# Looked at each time, so that a new language is a file and nothing else.
%D%/http/page/words_made.c: look-at-words
	$(AM_V_at)$(MKDIR_P) $(@D) && LC_ALL=C $(AWK) -f $(srcdir)/%D%/http/page/words.awk \
		$(srcdir)/%D%/http/page/words/*.po >$@.new
	$(AM_V_at)if cmp -s $@.new $@; then rm -f $@.new; else mv $@.new $@; fi
look-at-words: # never a file

include $(srcdir)/node/http/page/templates.mk

# The table of settings.  The variable keeps automake from taking the last line for the rule of the object.
EXTRA_DIST += %D%/answer/README.md %D%/publish/README.md %D%/source/README.md %D%/http/page/README.md
EXTRA_DIST += %D%/home/settings.txt
BUILT_SOURCES += %D%/home/settings.h
CLEANFILES += %D%/home/settings.h
%D%/home/settings.h: tools/generate/help.awk %D%/home/settings.txt
	$(AM_V_GEN)$(MKDIR_P) $(@D) && LC_ALL=C $(AWK) -v output=settings -f $(srcdir)/tools/generate/help.awk \
		$(srcdir)/%D%/home/settings.txt >$@.tmp && mv -f $@.tmp $@
SETTINGS_OBJECT = %D%/home/config_table.$(OBJEXT)
$(SETTINGS_OBJECT): %D%/home/settings.h

# Only node/build.c includes it, so another commit compiles no more than that.
nodist_libnode_a_SOURCES += %D%/build_id.h
BUILT_SOURCES += %D%/build_id.h
CLEANFILES += %D%/build_id.h
%D%/build.$(OBJEXT): %D%/build_id.h
%D%/build_id.h: Makefile
	$(AM_V_GEN)$(MKDIR_P) %D% && echo '#define BUILD_ID "$(BUILD_ID)"' >$@
