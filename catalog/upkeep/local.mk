noinst_LIBRARIES += libupkeep.a
libupkeep_a_SOURCES = \
	%D%/audit.c %D%/audit.h \
	%D%/audit_repair.c %D%/audit_repair.h \
	%D%/audit_view.c %D%/audit_view.h \
	%D%/hiding_upkeep.c %D%/hiding_upkeep.h \
	%D%/index_audit.c %D%/index_audit.h \
	%D%/index_renames.c %D%/index_renames.h \
	%D%/index_gather.c %D%/index_gather.h \
	%D%/index_later_part.c %D%/index_later_part.h \
	%D%/index_rebuild.c %D%/index_rebuild.h
