UNIT_TESTS += %D%/charter/test_amendment
%C%_charter_test_amendment_SOURCES = %D%/charter/test_amendment.c %D%/council.h
%C%_charter_test_amendment_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/council/test_charter_store
%C%_council_test_charter_store_SOURCES = %D%/council/test_charter_store.c %D%/council.h
%C%_council_test_charter_store_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_odrl
%C%_test_odrl_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_restriction
%C%_test_restriction_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/test_rights
%C%_test_rights_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/test_use
%C%_test_use_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_format
%C%_test_format_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_concept
%C%_test_concept_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/charter/test_conflict
%C%_charter_test_conflict_SOURCES = %D%/charter/test_conflict.c %D%/council.h
%C%_charter_test_conflict_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/upkeep/test_audit
%C%_upkeep_test_audit_SOURCES = %D%/upkeep/test_audit.c %D%/pair.c %D%/pair.h %D%/taking.h
%C%_upkeep_test_audit_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/charter/test_join
%C%_charter_test_join_SOURCES = %D%/charter/test_join.c %D%/council.h
%C%_charter_test_join_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_buffer
%C%_test_buffer_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_decompress
%C%_test_decompress_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/chunk/test_bundle
%C%_chunk_test_bundle_SOURCES = %D%/chunk/test_bundle.c %D%/pair.c %D%/pair.h
%C%_chunk_test_bundle_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_store
%C%_test_store_LDADD = $(CATALOG) $(CMOCKA_LIBS) -lpthread
UNIT_TESTS += %D%/test_store_disk
%C%_test_store_disk_SOURCES = %D%/test_store_disk.c %D%/bad_disk.c
%C%_test_store_disk_LDADD = $(CATALOG) $(CMOCKA_LIBS) -lpthread
UNIT_TESTS += %D%/publish/test_same
%C%_publish_test_same_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_runs
%C%_log_test_runs_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/test_json
%C%_test_json_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/test_value
%C%_test_value_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_name
%C%_test_name_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_merkle
%C%_test_merkle_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_edition
%C%_test_edition_SOURCES = %D%/test_edition.c %D%/pair.c %D%/pair.h
%C%_test_edition_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_entry
%C%_test_entry_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_checkpoint
%C%_test_checkpoint_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_arrival
%C%_log_test_arrival_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_attest
%C%_log_test_attest_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_cosignature
%C%_test_cosignature_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_fork
%C%_log_test_fork_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/export/test_cite
%C%_export_test_cite_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_growth
%C%_log_test_growth_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/export/test_export
%C%_export_test_export_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/export/test_round_trip
%C%_export_test_round_trip_LDADD = $(CATALOG) $(CMOCKA_LIBS)

check_PROGRAMS += %D%/export/convert
%C%_export_convert_LDADD = $(CATALOG)
dist_check_SCRIPTS += %D%/export/test_strangers.sh
TESTS += %D%/export/test_strangers.sh
EXTRA_DIST += %D%/export/items.h %D%/export/hard.py %D%/export/shapes/check.js %D%/export/shapes/package.json

UNIT_TESTS += %D%/index/test_best
%C%_index_test_best_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/index/test_index
%C%_index_test_index_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_later
%C%_index_test_later_SOURCES = %D%/index/test_later.c %D%/pair.c %D%/pair.h
%C%_index_test_later_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_merge
%C%_index_test_merge_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_question
%C%_index_test_question_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_bits
%C%_index_test_bits_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_facet
%C%_index_test_facet_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_list
%C%_index_test_list_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_positions
%C%_index_test_positions_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_stemmed
%C%_index_test_stemmed_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_tally
%C%_index_test_tally_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_value
%C%_index_test_value_LDADD = $(CATALOG) $(CMOCKA_LIBS)
EXTRA_DIST += %D%/index/asking.h
UNIT_TESTS += %D%/index/test_detect
%C%_index_test_detect_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/index/test_text
%C%_index_test_text_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/index/test_windows
%C%_index_test_windows_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_words
%C%_index_test_words_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/index/test_index_query
%C%_index_test_index_query_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_date
%C%_test_date_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_number
%C%_test_number_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_licence
%C%_test_licence_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_listing
%C%_test_listing_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_url
%C%_test_url_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_log
%C%_log_test_log_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/council/test_carry
%C%_council_test_carry_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/council/test_motion
%C%_council_test_motion_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_note
%C%_test_note_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_note_pack
%C%_test_note_pack_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_node
%C%_log_test_node_SOURCES = %D%/log/test_node.c %D%/pair.c %D%/pair.h
%C%_log_test_node_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/charter/test_charter
%C%_charter_test_charter_LDADD = $(CATALOG) $(CMOCKA_LIBS)

EXTRA_DIST += %D%/proving.h
UNIT_TESTS += %D%/charter/test_profile
%C%_charter_test_profile_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/publish/test_prover
%C%_publish_test_prover_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/publish/test_receipt
%C%_publish_test_receipt_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/council/test_beyond
%C%_council_test_beyond_SOURCES = %D%/council/test_beyond.c %D%/pair.c %D%/pair.h
%C%_council_test_beyond_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
# A log grows between two of its transactions.
%C%_council_test_beyond_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=catalog_store_write

UNIT_TESTS += %D%/log/test_prune
%C%_log_test_prune_SOURCES = %D%/log/test_prune.c %D%/pair.c %D%/pair.h %D%/taking.h
%C%_log_test_prune_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/publish/test_publisher
%C%_publish_test_publisher_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/chunk/test_kept
%C%_chunk_test_kept_SOURCES = %D%/chunk/test_kept.c %D%/pair.c %D%/pair.h
%C%_chunk_test_kept_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/chunk/test_rest
%C%_chunk_test_rest_SOURCES = %D%/chunk/test_rest.c %D%/pair.c %D%/pair.h
%C%_chunk_test_rest_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/chunk/test_chunk
%C%_chunk_test_chunk_SOURCES = %D%/chunk/test_chunk.c %D%/pair.c %D%/pair.h
%C%_chunk_test_chunk_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_plain
%C%_test_plain_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_recent
%C%_test_recent_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_theme
%C%_test_theme_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_tile
%C%_log_test_tile_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_tree
%C%_log_test_tree_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_trie
%C%_test_trie_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_view
%C%_log_test_view_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/log/test_view_proof
%C%_log_test_view_proof_LDADD = $(CATALOG) $(CMOCKA_LIBS)
# It counts the store's reads.
%C%_log_test_view_proof_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=catalog_store_get \
	-Wl,--wrap=catalog_store_cursor_seek -Wl,--wrap=catalog_store_cursor_next \
	-Wl,--wrap=catalog_store_cursor_prev

UNIT_TESTS += %D%/test_merkle_vectors
%C%_test_merkle_vectors_LDADD = $(CATALOG) $(CMOCKA_LIBS)

EXTRA_DIST += %D%/reading.h %D%/reader/emptied.h %D%/reader/workbook/book.h
UNIT_TESTS += %D%/reader/test_reader
%C%_reader_test_reader_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_reader_country
%C%_test_reader_country_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/workbook/test_cell
%C%_reader_workbook_test_cell_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/workbook/test_ods
%C%_reader_workbook_test_ods_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/workbook/test_xls
%C%_reader_workbook_test_xls_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/workbook/test_xlsx
%C%_reader_workbook_test_xlsx_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/build/test_geometry
%C%_reader_build_test_geometry_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/text/test_interval
%C%_reader_text_test_interval_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_csv
%C%_reader_table_test_csv_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_cells
%C%_reader_table_test_cells_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_columns
%C%_reader_table_test_columns_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/text/test_markdown
%C%_reader_text_test_markdown_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_portals
%C%_reader_json_test_portals_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_answers
%C%_reader_json_test_answers_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_emptied
%C%_reader_json_test_emptied_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_ckan
%C%_reader_json_test_ckan_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_datajson
%C%_reader_json_test_datajson_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/rdf/test_jsonld
%C%_reader_rdf_test_jsonld_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_reader_language
%C%_test_reader_language_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_limits
%C%_reader_test_limits_LDADD = $(CATALOG) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/reader/rdf/test_rdf
%C%_reader_rdf_test_rdf_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/xml/test_elements
%C%_reader_xml_test_elements_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/xml/test_iso
%C%_reader_xml_test_iso_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/xml/test_ddi
%C%_reader_xml_test_ddi_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/xml/test_datacite
%C%_reader_xml_test_datacite_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/xml/test_envelope
%C%_reader_xml_test_envelope_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_shared
%C%_reader_test_shared_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/json/test_json
%C%_reader_json_test_json_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/publish/test_prefix
%C%_publish_test_prefix_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_emptied
%C%_reader_test_emptied_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_html
%C%_reader_test_html_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_packed
%C%_reader_test_packed_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_files
%C%_reader_test_files_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/build/test_hidden
%C%_reader_build_test_hidden_SOURCES = %D%/reader/build/test_hidden.c %D%/reading.h
%C%_reader_build_test_hidden_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_sink
%C%_reader_test_sink_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/text/test_encoding
%C%_reader_text_test_encoding_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_names
%C%_reader_table_test_names_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/text/test_size
%C%_reader_text_test_size_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_withheld
%C%_reader_table_test_withheld_SOURCES = %D%/reader/table/test_withheld.c %D%/reading.h
%C%_reader_table_test_withheld_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_guess
%C%_reader_table_test_guess_SOURCES = %D%/reader/table/test_guess.c %D%/reading.h
%C%_reader_table_test_guess_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_lists
%C%_reader_table_test_lists_SOURCES = %D%/reader/table/test_lists.c %D%/reading.h
%C%_reader_table_test_lists_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/text/test_typed
%C%_reader_text_test_typed_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_readme
%C%_reader_test_readme_SOURCES = %D%/reader/test_readme.c %D%/reading.h
%C%_reader_test_readme_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/test_yaml
%C%_reader_test_yaml_SOURCES = %D%/reader/test_yaml.c %D%/reading.h
%C%_reader_test_yaml_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/table/test_table
%C%_reader_table_test_table_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/reader/text/test_text
%C%_reader_text_test_text_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/words/test_found
%C%_words_test_found_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/words/test_recall
%C%_words_test_recall_LDADD = $(CATALOG) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/words/test_table
%C%_words_test_table_LDADD = $(CATALOG) $(CMOCKA_LIBS)
