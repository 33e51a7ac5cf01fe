libeditor_a_SOURCES += %D%/places.c %D%/places.h
