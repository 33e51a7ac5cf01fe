# With --enable-fuzz these are libFuzzer programs.  Without, the same targets are linked with a main() that
# replays their corpus, and run as ordinary tests.  For each target:
#   FUZZ_TARGETS += %D%/fuzz_NAME
#   %C%_fuzz_NAME_SOURCES = %D%/fuzz_NAME.c $(FUZZ_MAIN)
#   %C%_fuzz_NAME_LDADD   = $(CATALOG) $(FUZZ_ENGINE)
EXTRA_DIST += %D%/corpus %D%/reading.h %D%/replay.c %D%/run.sh %D%/small_node.h %D%/target.h
FUZZ_TARGETS =
if FUZZ
FUZZ_ENGINE = $(FUZZ_LDFLAGS)
FUZZ_MAIN =
else
FUZZ_ENGINE =
FUZZ_MAIN = %D%/replay.c
endif

FUZZ_TARGETS += %D%/fuzz_amendment
%C%_fuzz_amendment_SOURCES = %D%/fuzz_amendment.c $(FUZZ_MAIN)
%C%_fuzz_amendment_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_bundle
%C%_fuzz_bundle_SOURCES = %D%/fuzz_bundle.c $(FUZZ_MAIN)
%C%_fuzz_bundle_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_channel
%C%_fuzz_channel_SOURCES = %D%/fuzz_channel.c $(FUZZ_MAIN)
%C%_fuzz_channel_LDADD = $(GOSSIP) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_ckan
%C%_fuzz_ckan_SOURCES = %D%/fuzz_ckan.c $(FUZZ_MAIN)
%C%_fuzz_ckan_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_config
%C%_fuzz_config_SOURCES = %D%/fuzz_config.c $(FUZZ_MAIN)
%C%_fuzz_config_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_conflict
%C%_fuzz_conflict_SOURCES = %D%/fuzz_conflict.c $(FUZZ_MAIN)
%C%_fuzz_conflict_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_item
%C%_fuzz_item_SOURCES = %D%/fuzz_item.c $(FUZZ_MAIN)
%C%_fuzz_item_LDADD = $(NODE) $(FUZZ_ENGINE)
FUZZ_TARGETS += %D%/fuzz_control
%C%_fuzz_control_SOURCES = %D%/fuzz_control.c $(FUZZ_MAIN)
%C%_fuzz_control_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_details
%C%_fuzz_details_SOURCES = %D%/fuzz_details.c $(FUZZ_MAIN)
%C%_fuzz_details_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_entry
%C%_fuzz_entry_SOURCES = %D%/fuzz_entry.c $(FUZZ_MAIN)
%C%_fuzz_entry_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_file_name
%C%_fuzz_file_name_SOURCES = %D%/fuzz_file_name.c $(FUZZ_MAIN)
%C%_fuzz_file_name_LDADD = libtools.a $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_fork
%C%_fuzz_fork_SOURCES = %D%/fuzz_fork.c $(FUZZ_MAIN)
%C%_fuzz_fork_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_frame
%C%_fuzz_frame_SOURCES = %D%/fuzz_frame.c $(FUZZ_MAIN)
%C%_fuzz_frame_LDADD = $(GOSSIP) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_handshake
%C%_fuzz_handshake_SOURCES = %D%/fuzz_handshake.c $(FUZZ_MAIN)
%C%_fuzz_handshake_LDADD = $(GOSSIP) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_http
%C%_fuzz_http_SOURCES = %D%/fuzz_http.c $(FUZZ_MAIN)
%C%_fuzz_http_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_hosting
%C%_fuzz_hosting_SOURCES = %D%/fuzz_hosting.c $(FUZZ_MAIN)
%C%_fuzz_hosting_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_json
%C%_fuzz_json_SOURCES = %D%/fuzz_json.c $(FUZZ_MAIN)
%C%_fuzz_json_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_embeddings
%C%_fuzz_embeddings_SOURCES = %D%/fuzz_embeddings.c $(FUZZ_MAIN)
%C%_fuzz_embeddings_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_model
%C%_fuzz_model_SOURCES = %D%/fuzz_model.c $(FUZZ_MAIN)
%C%_fuzz_model_LDADD = $(CORE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_model_tokens
%C%_fuzz_model_tokens_SOURCES = %D%/fuzz_model_tokens.c $(FUZZ_MAIN)
%C%_fuzz_model_tokens_LDADD = $(CORE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_response
%C%_fuzz_response_SOURCES = %D%/fuzz_response.c $(FUZZ_MAIN)
%C%_fuzz_response_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_head
%C%_fuzz_head_SOURCES = %D%/fuzz_head.c $(FUZZ_MAIN)
%C%_fuzz_head_LDADD = $(NODE) $(FUZZ_ENGINE)
FUZZ_TARGETS += %D%/fuzz_address
%C%_fuzz_address_SOURCES = %D%/fuzz_address.c $(FUZZ_MAIN)
%C%_fuzz_address_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_snapshot
%C%_fuzz_snapshot_SOURCES = %D%/fuzz_snapshot.c $(FUZZ_MAIN)
%C%_fuzz_snapshot_LDADD = $(NODE) $(FUZZ_ENGINE)
FUZZ_TARGETS += %D%/fuzz_usage
%C%_fuzz_usage_SOURCES = %D%/fuzz_usage.c $(FUZZ_MAIN)
%C%_fuzz_usage_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_link_report
%C%_fuzz_link_report_SOURCES = %D%/fuzz_link_report.c $(FUZZ_MAIN)
%C%_fuzz_link_report_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_remote_state
%C%_fuzz_remote_state_SOURCES = %D%/fuzz_remote_state.c $(FUZZ_MAIN)
%C%_fuzz_remote_state_LDADD = libtools.a $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_kept_key
%C%_fuzz_kept_key_SOURCES = %D%/fuzz_kept_key.c $(FUZZ_MAIN)
%C%_fuzz_kept_key_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_recovery_file
%C%_fuzz_recovery_file_SOURCES = %D%/fuzz_recovery_file.c $(FUZZ_MAIN)
%C%_fuzz_recovery_file_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_introduction
%C%_fuzz_introduction_SOURCES = %D%/fuzz_introduction.c $(FUZZ_MAIN)
%C%_fuzz_introduction_LDADD = $(GOSSIP) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_mcp
%C%_fuzz_mcp_SOURCES = %D%/fuzz_mcp.c $(FUZZ_MAIN)
%C%_fuzz_mcp_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_mention
%C%_fuzz_mention_SOURCES = %D%/fuzz_mention.c $(FUZZ_MAIN)
%C%_fuzz_mention_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_message
%C%_fuzz_message_SOURCES = %D%/fuzz_message.c $(FUZZ_MAIN)
%C%_fuzz_message_LDADD = $(GOSSIP) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_ballot
%C%_fuzz_ballot_SOURCES = %D%/fuzz_ballot.c $(FUZZ_MAIN)
%C%_fuzz_ballot_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_remark
%C%_fuzz_remark_SOURCES = %D%/fuzz_remark.c $(FUZZ_MAIN)
%C%_fuzz_remark_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_motion
%C%_fuzz_motion_SOURCES = %D%/fuzz_motion.c $(FUZZ_MAIN)
%C%_fuzz_motion_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_node
%C%_fuzz_node_SOURCES = %D%/fuzz_node.c $(FUZZ_MAIN)
%C%_fuzz_node_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_note
%C%_fuzz_note_SOURCES = %D%/fuzz_note.c $(FUZZ_MAIN)
%C%_fuzz_note_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_page
%C%_fuzz_page_SOURCES = %D%/fuzz_page.c $(FUZZ_MAIN)
%C%_fuzz_page_LDADD = libtools.a $(NODE) $(CURL_LIBS) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_peer
%C%_fuzz_peer_SOURCES = %D%/fuzz_peer.c tests/sim/twist.c tests/sim/twist.h $(GOSSIP_WORLD) $(FUZZ_MAIN)
%C%_fuzz_peer_LDADD = $(GOSSIP) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_export
%C%_fuzz_export_SOURCES = %D%/fuzz_export.c %D%/export_oracle.c %D%/export_oracle.h %D%/odd_listing.c %D%/odd_listing.h \
	$(FUZZ_MAIN)
%C%_fuzz_export_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_peer_entry
%C%_fuzz_peer_entry_SOURCES = %D%/fuzz_peer_entry.c %D%/mutate.c %D%/mutate.h %D%/peer_entry_seeds.h \
	%D%/peer_requests.c %D%/peer_requests.h $(FUZZ_MAIN)
%C%_fuzz_peer_entry_LDADD = libtools.a $(PROGRAM) libload.a -ldl $(FUZZ_ENGINE)
%C%_fuzz_peer_entry_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=time,--wrap=tools_call_charter \
	-Wl,--wrap=tools_call_open_restricted,--wrap=tools_remote_node_is_wanted \
	-Wl,--wrap=node_client_open_to_read,--wrap=node_client_call,--wrap=node_client_close

FUZZ_TARGETS += %D%/fuzz_branding
%C%_fuzz_branding_SOURCES = %D%/fuzz_branding.c $(FUZZ_MAIN)
%C%_fuzz_branding_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_prose
%C%_fuzz_prose_SOURCES = %D%/fuzz_prose.c $(FUZZ_MAIN)
%C%_fuzz_prose_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_template
%C%_fuzz_template_SOURCES = %D%/fuzz_template.c $(FUZZ_MAIN)
%C%_fuzz_template_LDADD = libmustache.a $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_query
%C%_fuzz_query_SOURCES = %D%/fuzz_query.c $(FUZZ_MAIN)
%C%_fuzz_query_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_csv
%C%_fuzz_reader_csv_SOURCES = %D%/fuzz_reader_csv.c $(FUZZ_MAIN)
%C%_fuzz_reader_csv_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_json
%C%_fuzz_reader_json_SOURCES = %D%/fuzz_reader_json.c $(FUZZ_MAIN)
%C%_fuzz_reader_json_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_portals
%C%_fuzz_reader_portals_SOURCES = %D%/fuzz_reader_portals.c $(FUZZ_MAIN)
%C%_fuzz_reader_portals_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_profile
%C%_fuzz_reader_profile_SOURCES = %D%/fuzz_reader_profile.c $(FUZZ_MAIN)
%C%_fuzz_reader_profile_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_rdf
%C%_fuzz_reader_rdf_SOURCES = %D%/fuzz_reader_rdf.c $(FUZZ_MAIN)
%C%_fuzz_reader_rdf_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_wire
%C%_fuzz_reader_wire_SOURCES = %D%/fuzz_reader_wire.c $(FUZZ_MAIN)
%C%_fuzz_reader_wire_LDADD = $(PROGRAM) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_number_format
%C%_fuzz_number_format_SOURCES = %D%/fuzz_number_format.c $(FUZZ_MAIN)
%C%_fuzz_number_format_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_workbook
%C%_fuzz_reader_workbook_SOURCES = %D%/fuzz_reader_workbook.c $(FUZZ_MAIN)
%C%_fuzz_reader_workbook_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_xml
%C%_fuzz_reader_xml_SOURCES = %D%/fuzz_reader_xml.c $(FUZZ_MAIN)
%C%_fuzz_reader_xml_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_readme
%C%_fuzz_reader_readme_SOURCES = %D%/fuzz_reader_readme.c $(FUZZ_MAIN)
%C%_fuzz_reader_readme_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_reader_yaml
%C%_fuzz_reader_yaml_SOURCES = %D%/fuzz_reader_yaml.c $(FUZZ_MAIN)
%C%_fuzz_reader_yaml_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_receipt
%C%_fuzz_receipt_SOURCES = %D%/fuzz_receipt.c $(FUZZ_MAIN)
%C%_fuzz_receipt_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_search
%C%_fuzz_search_SOURCES = %D%/fuzz_search.c $(FUZZ_MAIN)
%C%_fuzz_search_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_security
%C%_fuzz_security_SOURCES = %D%/fuzz_security.c $(FUZZ_MAIN)
%C%_fuzz_security_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_tile
%C%_fuzz_tile_SOURCES = %D%/fuzz_tile.c $(FUZZ_MAIN)
%C%_fuzz_tile_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_typed
%C%_fuzz_typed_SOURCES = %D%/fuzz_typed.c $(FUZZ_MAIN)
%C%_fuzz_typed_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_upgrade
%C%_fuzz_upgrade_SOURCES = %D%/fuzz_upgrade.c $(FUZZ_MAIN)
%C%_fuzz_upgrade_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_websocket
%C%_fuzz_websocket_SOURCES = %D%/fuzz_websocket.c $(FUZZ_MAIN)
%C%_fuzz_websocket_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_scan_page
%C%_fuzz_scan_page_SOURCES = %D%/fuzz_scan_page.c $(FUZZ_MAIN)
%C%_fuzz_scan_page_LDADD = libtools.a $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_scanned
%C%_fuzz_scanned_SOURCES = %D%/fuzz_scanned.c $(FUZZ_MAIN)
%C%_fuzz_scanned_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_spool
%C%_fuzz_spool_SOURCES = %D%/fuzz_spool.c $(FUZZ_MAIN)
%C%_fuzz_spool_LDADD = libtools.a $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_base
%C%_fuzz_base_SOURCES = %D%/fuzz_base.c $(FUZZ_MAIN)
%C%_fuzz_base_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_source_store
%C%_fuzz_source_store_SOURCES = %D%/fuzz_source_store.c $(FUZZ_MAIN)
%C%_fuzz_source_store_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_use
%C%_fuzz_use_SOURCES = %D%/fuzz_use.c $(FUZZ_MAIN)
%C%_fuzz_use_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_fee
%C%_fuzz_fee_SOURCES = %D%/fuzz_fee.c $(FUZZ_MAIN)
%C%_fuzz_fee_LDADD = $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_translator
%C%_fuzz_translator_SOURCES = %D%/fuzz_translator.c $(FUZZ_MAIN)
%C%_fuzz_translator_LDADD = libtools.a $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_page_address
%C%_fuzz_page_address_SOURCES = %D%/fuzz_page_address.c $(FUZZ_MAIN)
%C%_fuzz_page_address_LDADD = libtools.a $(NODE) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_transducer
%C%_fuzz_transducer_SOURCES = %D%/fuzz_transducer.c $(FUZZ_MAIN)
%C%_fuzz_transducer_LDADD = $(CATALOG) $(FUZZ_ENGINE)

FUZZ_TARGETS += %D%/fuzz_words
%C%_fuzz_words_SOURCES = %D%/fuzz_words.c $(FUZZ_MAIN)
%C%_fuzz_words_LDADD = $(CATALOG) $(FUZZ_ENGINE)

check_PROGRAMS += $(FUZZ_TARGETS)
if FUZZ
# Run each target for FUZZ_SECONDS.
FUZZ_SECONDS = 15
.PHONY: fuzz fuzz-requests fuzz-targets
fuzz-targets: $(FUZZ_TARGETS) $(bin_PROGRAMS)

fuzz: $(FUZZ_TARGETS)
	$(srcdir)/tests/fuzz/run.sh $(FUZZ_SECONDS)
	$(MAKE) fuzz-requests

fuzz-requests: $(bin_PROGRAMS)
	$(AM_TESTS_ENVIRONMENT) FUZZ_SECONDS=$(FUZZ_SECONDS) $(srcdir)/tests/editor/fuzz_requests.py
else
THOROUGH_TESTS += $(FUZZ_TARGETS)
SANITIZE_TESTS += $(FUZZ_TARGETS)
endif
