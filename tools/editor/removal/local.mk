libeditor_a_SOURCES += %D%/places.c %D%/places.h %D%/search.c %D%/search.h
