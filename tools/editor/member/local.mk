libeditor_a_SOURCES += %D%/download.c %D%/download.h %D%/hosted.c %D%/hosted.h %D%/module.c %D%/module.h \
	%D%/site.c %D%/site.h
