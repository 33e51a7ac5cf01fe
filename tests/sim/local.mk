# Simulations: many nodes on one clock, from one seed.  Small ones run as tests.
SIM_NET = %D%/disk.c %D%/disk.h %D%/net.c %D%/net.h %D%/net_faults.c %D%/net_state.h %D%/net_wires.c %D%/queue.c \
	%D%/queue.h
check_PROGRAMS += %D%/sim_chaos %D%/sim_load %D%/sim_spread
DEFAULT_TESTS += %D%/sim_chaos
EXTENDED_TESTS += %D%/sim_load
EXTENDED_TESTS += %D%/sim_spread
%C%_sim_chaos_SOURCES = %D%/sim_chaos.c %D%/attacker.c %D%/attacker.h %D%/chaos.c %D%/chaos.h %D%/chaos_amend.c %D%/chaos_end.c \
	%D%/chaos_branches.c %D%/chaos_copies.c %D%/chaos_council.c %D%/chaos_crowd.c %D%/chaos_cut_offs.c %D%/chaos_hosting.c \
	%D%/chaos_keys.c %D%/chaos_newcomer.c %D%/chaos_publish.c %D%/chaos_reach.c %D%/chaos_state.h %D%/chaos_transfer.c %D%/crypto_cache.c \
	%D%/liar.c %D%/liar.h %D%/plan.c %D%/plan.h %D%/truth.c %D%/truth.h %D%/twist.c %D%/twist.h \
	%D%/writer.c %D%/writer.h $(SIM_NET)
%C%_sim_chaos_LDADD = $(NODE)
%C%_sim_chaos_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=gossip_frame_writer_push \
	-Wl,--wrap=crypto_sign_verify_detached
%C%_sim_load_SOURCES = %D%/sim_load.c $(SIM_NET)
%C%_sim_load_LDADD = $(GOSSIP)
%C%_sim_spread_SOURCES = %D%/sim_spread.c $(SIM_NET)
%C%_sim_spread_LDADD = $(GOSSIP)
check_PROGRAMS += %D%/sim_nat
SLOW_TESTS += %D%/sim_nat
%C%_sim_nat_SOURCES = %D%/sim_nat.c $(SIM_NET)
%C%_sim_nat_LDADD = $(GOSSIP)
check_PROGRAMS += %D%/sim_hosting
DEFAULT_TESTS += %D%/sim_hosting
%C%_sim_hosting_SOURCES = %D%/sim_hosting.c %D%/crypto_cache.c %D%/writer.c %D%/writer.h $(SIM_NET)
%C%_sim_hosting_LDADD = $(GOSSIP)
%C%_sim_hosting_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
EXTENDED_TESTS += %D%/test_many_tenants.sh
check_PROGRAMS += %D%/sim_burst
DEFAULT_TESTS += %D%/sim_burst
%C%_sim_burst_SOURCES = %D%/sim_burst.c %D%/crypto_cache.c %D%/writer.c %D%/writer.h $(SIM_NET)
%C%_sim_burst_LDADD = $(GOSSIP)
%C%_sim_burst_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
SIM_FAULTY = %D%/faulty.c %D%/faulty.h %D%/crypto_cache.c %D%/liar.c %D%/liar.h $(SIM_NET)
THOROUGH_UNIT_TESTS += %D%/test_dishonest
%C%_test_dishonest_SOURCES = %D%/test_dishonest.c $(SIM_FAULTY)
%C%_test_dishonest_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
%C%_test_dishonest_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached \
	-Wl,--wrap=gossip_frame_writer_next -Wl,--wrap=gossip_frame_writer_waiting
THOROUGH_UNIT_TESTS += %D%/test_push
%C%_test_push_SOURCES = %D%/test_push.c $(SIM_FAULTY)
%C%_test_push_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
%C%_test_push_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
THOROUGH_UNIT_TESTS += %D%/test_unserved
%C%_test_unserved_SOURCES = %D%/test_unserved.c $(SIM_FAULTY)
%C%_test_unserved_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
%C%_test_unserved_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
SIM_RELAY = %D%/listings.c %D%/listings.h %D%/relay.c %D%/relay.h $(SIM_FAULTY)
THOROUGH_UNIT_TESTS += %D%/test_holes
%C%_test_holes_SOURCES = %D%/test_holes.c $(SIM_RELAY)
%C%_test_holes_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
%C%_test_holes_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
THOROUGH_UNIT_TESTS += %D%/test_lineage
%C%_test_lineage_SOURCES = %D%/test_lineage.c $(SIM_RELAY)
%C%_test_lineage_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
%C%_test_lineage_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
THOROUGH_UNIT_TESTS += %D%/test_prefix
%C%_test_prefix_SOURCES = %D%/test_prefix.c $(SIM_RELAY)
%C%_test_prefix_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
%C%_test_prefix_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
THOROUGH_UNIT_TESTS += %D%/test_receipts
%C%_test_receipts_SOURCES = %D%/test_receipts.c $(SIM_RELAY)
%C%_test_receipts_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
%C%_test_receipts_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
THOROUGH_UNIT_TESTS += %D%/test_replace
%C%_test_replace_SOURCES = %D%/test_replace.c $(SIM_RELAY)
%C%_test_replace_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
%C%_test_replace_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
THOROUGH_UNIT_TESTS += %D%/test_slots
%C%_test_slots_SOURCES = %D%/test_slots.c $(SIM_RELAY)
%C%_test_slots_LDADD = $(GOSSIP) $(CMOCKA_LIBS)
%C%_test_slots_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached
noinst_PROGRAMS += tests/bench/bench_spread
tests_bench_bench_spread_SOURCES = tests/bench/spread.c %D%/crypto_cache.c %D%/liar.c $(SIM_NET)
tests_bench_bench_spread_LDADD = $(GOSSIP)
tests_bench_bench_spread_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=crypto_sign_verify_detached \
	-Wl,--wrap=gossip_message_encode
