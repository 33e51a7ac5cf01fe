# Each test: UNIT_TESTS += %D%/test_NAME, and its LDADD: $(GOSSIP) $(CMOCKA_LIBS).
GOSSIP_WORLD = %D%/world.c %D%/world.h %D%/world_state.h %D%/world_stranger.c %D%/world_wires.c
EXTRA_DIST += %D%/amending.h %D%/held.h %D%/speak.h
THOROUGH_UNIT_TESTS += %D%/test_amend
%C%_test_amend_SOURCES = %D%/test_amend.c $(GOSSIP_WORLD)
%C%_test_amend_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_book
%C%_test_book_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_channel
%C%_test_channel_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_confirm
%C%_test_confirm_SOURCES = %D%/test_confirm.c $(GOSSIP_WORLD)
%C%_test_confirm_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

THOROUGH_UNIT_TESTS += %D%/test_course
%C%_test_course_SOURCES = %D%/test_course.c $(GOSSIP_WORLD)
%C%_test_course_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

THOROUGH_UNIT_TESTS += %D%/test_discovery
%C%_test_discovery_SOURCES = %D%/test_discovery.c $(GOSSIP_WORLD)
%C%_test_discovery_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

THOROUGH_UNIT_TESTS += %D%/test_flood
%C%_test_flood_SOURCES = %D%/test_flood.c $(GOSSIP_WORLD)
%C%_test_flood_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_frame
%C%_test_frame_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_introduction
%C%_test_introduction_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

THOROUGH_UNIT_TESTS += %D%/test_heads
%C%_test_heads_SOURCES = %D%/test_heads.c $(GOSSIP_WORLD)
%C%_test_heads_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

THOROUGH_UNIT_TESTS += %D%/test_histories
%C%_test_histories_SOURCES = %D%/test_histories.c %D%/history.c %D%/history.h $(GOSSIP_WORLD)
%C%_test_histories_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_haste
%C%_test_haste_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_lies
%C%_test_lies_SOURCES = %D%/test_lies.c $(GOSSIP_WORLD) tests/sim/liar.c tests/sim/liar.h
%C%_test_lies_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_message
%C%_test_message_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_noise
%C%_test_noise_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_node
%C%_test_node_SOURCES = %D%/test_node.c $(GOSSIP_WORLD)
%C%_test_node_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_step
%C%_test_step_SOURCES = %D%/test_step.c $(GOSSIP_WORLD)
%C%_test_step_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_pace
%C%_test_pace_SOURCES = %D%/test_pace.c $(GOSSIP_WORLD)
%C%_test_pace_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_pull
%C%_test_pull_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_score
%C%_test_score_SOURCES = %D%/test_score.c $(GOSSIP_WORLD)
%C%_test_score_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

THOROUGH_UNIT_TESTS += %D%/test_share
%C%_test_share_SOURCES = %D%/test_share.c $(GOSSIP_WORLD)
%C%_test_share_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

THOROUGH_UNIT_TESTS += %D%/test_thin
%C%_test_thin_SOURCES = %D%/test_thin.c $(GOSSIP_WORLD)
%C%_test_thin_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

THOROUGH_UNIT_TESTS += %D%/test_trust
%C%_test_trust_SOURCES = %D%/test_trust.c $(GOSSIP_WORLD)
%C%_test_trust_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_wire
%C%_test_wire_SOURCES = %D%/test_wire.c $(GOSSIP_WORLD)
%C%_test_wire_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_strangers
%C%_test_strangers_SOURCES = %D%/test_strangers.c $(GOSSIP_WORLD)
%C%_test_strangers_LDADD = $(GOSSIP) $(CMOCKA_LIBS)

UNIT_TESTS += %D%/test_witness
%C%_test_witness_SOURCES = %D%/test_witness.c $(GOSSIP_WORLD)
%C%_test_witness_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
UNIT_TESTS += %D%/test_delivery
%C%_test_delivery_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
