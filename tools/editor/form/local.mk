libeditor_a_SOURCES += \
	%D%/attach.c %D%/attach.h \
	%D%/bulk.c %D%/bulk.h \
	%D%/columns.c %D%/columns.h \
	%D%/contents.c %D%/contents.h \
	%D%/copy.c %D%/copy.h \
	%D%/corrections.c %D%/corrections.h \
	%D%/cut.c %D%/cut.h \
	%D%/edit.c %D%/edit.h \
	%D%/files.c %D%/files.h \
	%D%/grid.c %D%/grid.h \
	%D%/history.c %D%/history.h \
	%D%/list.c %D%/list.h \
	%D%/merge.c %D%/merge.h %D%/recover.c %D%/recover.h \
	%D%/model.c %D%/model.h \
	%D%/model_apply.c \
	%D%/module.c %D%/module.h \
	%D%/omitted.c %D%/omitted.h \
	%D%/origin.c %D%/origin.h \
	%D%/personal.c %D%/personal.h \
	%D%/profile.c %D%/profile.h \
	%D%/publications.c %D%/publications.h \
	%D%/revert.c %D%/revert.h \
	%D%/rows.c %D%/rows.h \
	%D%/saved.c %D%/saved.h \
	%D%/selection.c %D%/selection.h \
	%D%/state.c %D%/state.h \
	%D%/table.c %D%/table.h \
	%D%/terms.c %D%/terms.h \
	%D%/text.c %D%/text.h \
	%D%/tree.c %D%/tree.h
