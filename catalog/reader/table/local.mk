libreader_a_SOURCES += \
	%D%/whole/input_counts.c %D%/whole/input_counts.h \
	%D%/annotation.c %D%/annotation.h \
	%D%/whole/adjacent.c %D%/whole/adjacent.h \
	%D%/bans.c %D%/bans.h \
	%D%/csv/cells.c %D%/csv/cells.h \
	%D%/whole/census.c %D%/whole/census.h \
	%D%/columns.c %D%/columns.h \
	%D%/csv/csv.c %D%/csv/csv.h \
	%D%/dataset.c %D%/dataset.h \
	%D%/whole/describe.c %D%/whole/describe.h \
	%D%/whole/proposal.c %D%/whole/proposal.h %D%/whole/row_check.c \
	%D%/evidence.c %D%/evidence.h \
	%D%/whole/fault.c %D%/whole/fault.h \
	%D%/fields.c %D%/fields.h \
	%D%/footer.c %D%/footer.h \
	%D%/group.c %D%/group.h \
	%D%/guess.c %D%/guess.h \
	%D%/heading.c %D%/heading.h \
	%D%/whole/join.c %D%/whole/join.h \
	%D%/kind.c %D%/kind.h \
	%D%/layout.c %D%/layout.h \
	%D%/meanings.c %D%/meanings.h \
	%D%/left_out.c %D%/left_out.h \
	%D%/listopad.c %D%/listopad.h \
	%D%/withhold_marker.c %D%/withhold_marker.h \
	%D%/order.c %D%/order.h \
	%D%/pairing.c %D%/pairing.h \
	%D%/put.c %D%/put.h \
	%D%/reading.h \
	%D%/release.c %D%/release.h \
	%D%/resources.c %D%/resources.h \
	%D%/rows.h \
	%D%/rules.c %D%/rules.h \
	%D%/section.c %D%/section.h \
	%D%/whole/shared_link.c %D%/whole/shared_link.h \
	%D%/sizes.c %D%/sizes.h \
	%D%/whole/table.c %D%/whole/table.h \
	%D%/struck.c %D%/struck.h \
	%D%/term_columns.c %D%/term_columns.h \
	%D%/tiers.c %D%/tiers.h \
	%D%/transposed.c %D%/transposed.h \
	%D%/values.c %D%/values.h \
	%D%/withheld.c %D%/withheld.h \
	%D%/words.c %D%/words.h
