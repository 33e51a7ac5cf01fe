UNIT_TESTS += %D%/ledger/charter/test_amendment
%C%_ledger_charter_test_amendment_SOURCES = %D%/ledger/charter/test_amendment.c %D%/council.h
%C%_ledger_charter_test_amendment_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/charter/test_display
%C%_ledger_charter_test_display_SOURCES = %D%/ledger/charter/test_display.c %D%/council.h
%C%_ledger_charter_test_display_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/council/test_charter_store
%C%_ledger_council_test_charter_store_SOURCES = %D%/ledger/council/test_charter_store.c %D%/council.h
%C%_ledger_council_test_charter_store_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_odrl
%C%_vocabulary_test_odrl_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_attached
%C%_vocabulary_test_attached_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_claim
%C%_vocabulary_test_claim_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/vocabulary/test_terms
%C%_vocabulary_test_terms_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_restriction
%C%_vocabulary_test_restriction_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/vocabulary/test_rights
%C%_vocabulary_test_rights_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/vocabulary/test_file_formats
%C%_vocabulary_test_file_formats_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/vocabulary/test_use
%C%_vocabulary_test_use_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_format
%C%_vocabulary_test_format_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_concept
%C%_vocabulary_test_concept_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/charter/test_conflict
%C%_ledger_charter_test_conflict_SOURCES = %D%/ledger/charter/test_conflict.c %D%/council.h
%C%_ledger_charter_test_conflict_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_subscriber
%C%_ledger_log_test_subscriber_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/upkeep/test_audit
%C%_upkeep_test_audit_SOURCES = %D%/upkeep/test_audit.c %D%/pair.c %D%/pair.h %D%/taking.h
%C%_upkeep_test_audit_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/charter/test_join
%C%_ledger_charter_test_join_SOURCES = %D%/ledger/charter/test_join.c %D%/council.h
%C%_ledger_charter_test_join_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_array
%C%_base_test_array_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_quote
%C%_base_test_quote_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_buffer
%C%_base_test_buffer_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_decompress
%C%_base_test_decompress_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/chunk/test_bundle
%C%_ledger_chunk_test_bundle_SOURCES = %D%/ledger/chunk/test_bundle.c %D%/pair.c %D%/pair.h
%C%_ledger_chunk_test_bundle_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/store/test_store
%C%_store_test_store_LDADD = $(CATALOG) $(CMOCKA_LIBS) -lpthread
UNIT_TESTS += %D%/store/test_store_disk
%C%_store_test_store_disk_SOURCES = %D%/store/test_store_disk.c %D%/bad_disk.c
%C%_store_test_store_disk_LDADD = $(CATALOG) $(CMOCKA_LIBS) -lpthread
UNIT_TESTS += %D%/ledger/publish/test_equivalent
%C%_ledger_publish_test_equivalent_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_runs
%C%_ledger_log_test_runs_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/base/test_json
%C%_base_test_json_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/base/test_unpack
%C%_base_test_unpack_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/base/test_value
%C%_base_test_value_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/model/test_password
%C%_model_test_password_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/model/test_name
%C%_model_test_name_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/proof/test_merkle
%C%_ledger_proof_test_merkle_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/model/test_edition
%C%_model_test_edition_SOURCES = %D%/model/test_edition.c %D%/pair.c %D%/pair.h
%C%_model_test_edition_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/model/test_entry
%C%_model_test_entry_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/proof/test_checkpoint
%C%_ledger_proof_test_checkpoint_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/hiding/test_hiding
%C%_ledger_hiding_test_hiding_SOURCES = %D%/ledger/hiding/test_hiding.c %D%/ledger/hiding/fixture.h
%C%_ledger_hiding_test_hiding_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/hiding/test_history
%C%_ledger_hiding_test_history_SOURCES = %D%/ledger/hiding/test_history.c %D%/ledger/hiding/fixture.h
%C%_ledger_hiding_test_history_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_arrival
%C%_ledger_log_test_arrival_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_attest
%C%_ledger_log_test_attest_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/proof/test_cosignature
%C%_ledger_proof_test_cosignature_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_fork
%C%_ledger_log_test_fork_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/export/test_cite
%C%_export_test_cite_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_growth
%C%_ledger_log_test_growth_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/export/test_export
%C%_export_test_export_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/export/test_round_trip
%C%_export_test_round_trip_LDADD = $(CATALOG) $(CMOCKA_LIBS)

check_PROGRAMS += %D%/export/convert
%C%_export_convert_LDADD = $(CATALOG)
THOROUGH_TESTS += %D%/export/test_clients.py
SERVICES_TESTS += %D%/export/test_strangers.sh
SERVICES_TESTS += %D%/export/test_shapes.sh
SYSTEM_TESTS += %D%/export/test_citation_tools.py %D%/export/test_citation_readers.py
EXTRA_DIST += %D%/export/export_case.py
EXTRA_DIST += %D%/export/items.h %D%/export/hard.py %D%/export/shapes/check.js %D%/export/shapes/package.json

UNIT_TESTS += %D%/search/index/test_best
%C%_search_index_test_best_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/index/test_index
%C%_search_index_test_index_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_later
%C%_search_index_test_later_SOURCES = %D%/search/index/test_later.c %D%/pair.c %D%/pair.h
%C%_search_index_test_later_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_mask
%C%_search_index_test_mask_SOURCES = %D%/search/index/test_mask.c %D%/pair.c %D%/pair.h
%C%_search_index_test_mask_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_merge
%C%_search_index_test_merge_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_question
%C%_search_index_test_question_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_counts
%C%_search_index_test_counts_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_tiers
%C%_search_index_test_tiers_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_closeness
%C%_search_index_test_closeness_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_fields
%C%_search_index_test_fields_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_bits
%C%_search_index_test_bits_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_default_place
%C%_search_index_test_default_place_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/index/test_derive
%C%_search_index_test_derive_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/index/test_facet
%C%_search_index_test_facet_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_list
%C%_search_index_test_list_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_positions
%C%_search_index_test_positions_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_stemmed
%C%_search_index_test_stemmed_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_tally
%C%_search_index_test_tally_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_value
%C%_search_index_test_value_LDADD = $(CATALOG) $(CMOCKA_LIBS)
EXTRA_DIST += %D%/search/index/asking.h
UNIT_TESTS += %D%/search/index/test_detect
%C%_search_index_test_detect_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/index/test_text
%C%_search_index_test_text_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/mention/test_mention
%C%_search_mention_test_mention_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/index/test_windows
%C%_search_index_test_windows_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_words
%C%_search_index_test_words_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/search/index/test_index_query
%C%_search_index_test_index_query_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_bounds
%C%_base_test_bounds_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_date
%C%_base_test_date_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_number
%C%_base_test_number_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/base/test_wordlist
%C%_base_test_wordlist_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_licence
%C%_vocabulary_test_licence_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/model/test_listing
%C%_model_test_listing_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_url
%C%_base_test_url_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_log
%C%_ledger_log_test_log_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/council/test_rebase
%C%_ledger_council_test_rebase_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/council/test_rounds
%C%_ledger_council_test_rounds_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/council/test_seat
%C%_ledger_council_test_seat_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/council/test_remark
%C%_ledger_council_test_remark_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/council/test_motion
%C%_ledger_council_test_motion_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/proof/test_note
%C%_ledger_proof_test_note_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/proof/test_entry_pin
%C%_ledger_proof_test_entry_pin_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/proof/test_note_pack
%C%_ledger_proof_test_note_pack_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_details
%C%_ledger_log_test_details_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_node
%C%_ledger_log_test_node_SOURCES = %D%/ledger/log/test_node.c %D%/pair.c %D%/pair.h
%C%_ledger_log_test_node_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/charter/test_charter
%C%_ledger_charter_test_charter_LDADD = $(CATALOG) $(CMOCKA_LIBS)

EXTRA_DIST += %D%/proving.h
UNIT_TESTS += %D%/ledger/charter/test_profile
%C%_ledger_charter_test_profile_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/publish/test_prover
%C%_ledger_publish_test_prover_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/publish/test_receipt
%C%_ledger_publish_test_receipt_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/council/test_cut_off
%C%_ledger_council_test_cut_off_SOURCES = %D%/ledger/council/test_cut_off.c %D%/pair.c %D%/pair.h
%C%_ledger_council_test_cut_off_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/council/test_beyond
%C%_ledger_council_test_beyond_SOURCES = %D%/ledger/council/test_beyond.c %D%/pair.c %D%/pair.h
%C%_ledger_council_test_beyond_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
# A log grows between two of its transactions.
%C%_ledger_council_test_beyond_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=catalog_store_write

UNIT_TESTS += %D%/ledger/log/test_prune
%C%_ledger_log_test_prune_SOURCES = %D%/ledger/log/test_prune.c %D%/pair.c %D%/pair.h %D%/taking.h
%C%_ledger_log_test_prune_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/publish/test_publisher
%C%_ledger_publish_test_publisher_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/chunk/test_kept
%C%_ledger_chunk_test_kept_SOURCES = %D%/ledger/chunk/test_kept.c %D%/pair.c %D%/pair.h
%C%_ledger_chunk_test_kept_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/chunk/test_resume
%C%_ledger_chunk_test_resume_SOURCES = %D%/ledger/chunk/test_resume.c %D%/pair.c %D%/pair.h
%C%_ledger_chunk_test_resume_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/ledger/chunk/test_malformed
%C%_ledger_chunk_test_malformed_SOURCES = %D%/ledger/chunk/test_malformed.c %D%/forging.h %D%/pair.c %D%/pair.h
%C%_ledger_chunk_test_malformed_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/ledger/chunk/test_refused
%C%_ledger_chunk_test_refused_SOURCES = %D%/ledger/chunk/test_refused.c %D%/forging.h %D%/pair.c %D%/pair.h
%C%_ledger_chunk_test_refused_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/ledger/chunk/test_holes
%C%_ledger_chunk_test_holes_SOURCES = %D%/ledger/chunk/test_holes.c %D%/pair.c %D%/pair.h tests/sim/liar.c \
	tests/sim/liar.h
%C%_ledger_chunk_test_holes_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/ledger/chunk/test_spool
%C%_ledger_chunk_test_spool_SOURCES = %D%/ledger/chunk/test_spool.c %D%/pair.c %D%/pair.h
%C%_ledger_chunk_test_spool_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/chunk/test_chunk
%C%_ledger_chunk_test_chunk_SOURCES = %D%/ledger/chunk/test_chunk.c %D%/pair.c %D%/pair.h
%C%_ledger_chunk_test_chunk_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_scan
%C%_base_test_scan_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_memo
%C%_vocabulary_test_memo_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_theme
%C%_vocabulary_test_theme_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_tile
%C%_ledger_log_test_tile_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_tree
%C%_ledger_log_test_tree_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/proof/test_trie
%C%_ledger_proof_test_trie_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_view
%C%_ledger_log_test_view_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/ledger/log/test_view_proof
%C%_ledger_log_test_view_proof_LDADD = $(CATALOG) $(CMOCKA_LIBS)
# It counts the store's reads.
%C%_ledger_log_test_view_proof_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=catalog_store_get \
	-Wl,--wrap=catalog_store_cursor_seek -Wl,--wrap=catalog_store_cursor_next \
	-Wl,--wrap=catalog_store_cursor_prev

EXTRA_DIST += %D%/ledger/proof/merkle_vectors.json
UNIT_TESTS += %D%/ledger/proof/test_merkle_vectors
%C%_ledger_proof_test_merkle_vectors_LDADD = $(CATALOG) $(CMOCKA_LIBS)

EXTRA_DIST += %D%/reading.h %D%/reader/emptied.h %D%/reader/workbook/book.h
UNIT_TESTS += %D%/reader/test_reader
%C%_reader_test_reader_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_reader_country
%C%_vocabulary_test_reader_country_LDADD = $(CATALOG) $(CMOCKA_LIBS)

EXTRA_DIST += %D%/reader/workbook/formats.tsv
UNIT_TESTS += %D%/reader/workbook/test_cell
%C%_reader_workbook_test_cell_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/workbook/test_ods
%C%_reader_workbook_test_ods_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/workbook/test_struck
%C%_reader_workbook_test_struck_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/workbook/test_xls
%C%_reader_workbook_test_xls_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/workbook/test_xlsx
%C%_reader_workbook_test_xlsx_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/format/build/test_geometry
%C%_format_build_test_geometry_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/format/text/test_interval
%C%_format_text_test_interval_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_csv
%C%_reader_table_test_csv_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_cells
%C%_reader_table_test_cells_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/whole/test_describe
%C%_reader_table_whole_test_describe_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_new_source
%C%_reader_table_test_new_source_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_delimiter
%C%_reader_table_test_delimiter_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_whole
%C%_reader_table_test_whole_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_columns
%C%_reader_table_test_columns_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/format/text/test_markdown
%C%_format_text_test_markdown_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_mapping
%C%_reader_json_test_mapping_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_portals
%C%_reader_json_test_portals_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_emptied
%C%_reader_json_test_emptied_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_datajson
%C%_reader_json_test_datajson_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/vocabulary/test_reader_language
%C%_vocabulary_test_reader_language_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_limits
%C%_reader_test_limits_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/reader/rdf/test_rdf
%C%_reader_rdf_test_rdf_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/xml/test_elements
%C%_reader_xml_test_elements_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/xml/test_ddi
%C%_reader_xml_test_ddi_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/xml/test_envelope
%C%_reader_xml_test_envelope_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/reader/xml/test_unmapped
%C%_reader_xml_test_unmapped_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_shared
%C%_reader_test_shared_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_json
%C%_reader_json_test_json_LDADD = $(CATALOG) $(CMOCKA_LIBS)


UNIT_TESTS += %D%/reader/test_emptied
%C%_reader_test_emptied_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_archive
%C%_reader_test_archive_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_files
%C%_reader_test_files_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/format/build/test_hidden
%C%_format_build_test_hidden_SOURCES = %D%/format/build/test_hidden.c %D%/reading.h
%C%_format_build_test_hidden_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_sink
%C%_reader_test_sink_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/format/text/test_encoding
%C%_format_text_test_encoding_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_names
%C%_reader_table_test_names_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/format/text/test_link_end
%C%_format_text_test_link_end_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/format/text/test_unmark
%C%_format_text_test_unmark_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_size
%C%_base_test_size_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_withheld
%C%_reader_table_test_withheld_SOURCES = %D%/reader/table/test_withheld.c %D%/reading.h
%C%_reader_table_test_withheld_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_lists
%C%_reader_table_test_lists_SOURCES = %D%/reader/table/test_lists.c %D%/reading.h
%C%_reader_table_test_lists_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/format/text/test_typed
%C%_format_text_test_typed_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_yaml
%C%_reader_test_yaml_SOURCES = %D%/reader/test_yaml.c %D%/reading.h
%C%_reader_test_yaml_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/format/text/test_text
%C%_format_text_test_text_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/translate/test_frequency
%C%_search_translate_test_frequency_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/translate/test_cache
%C%_search_translate_test_cache_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/translate/test_transducer
%C%_search_translate_test_transducer_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/search/translate/test_table
%C%_search_translate_test_table_LDADD = $(CATALOG) $(CMOCKA_LIBS)

# Reader fixtures: tests/cases/FORMAT/NAME.input and NAME.expected.
EXTRA_DIST += tests/cases
UNIT_TESTS += tests/cases/test_cases
tests_cases_test_cases_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/export/test_extra
%C%_export_test_extra_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/base/test_casefold
%C%_base_test_casefold_LDADD = $(CATALOG) $(CMOCKA_LIBS)
