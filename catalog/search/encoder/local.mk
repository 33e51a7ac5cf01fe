libsearch_a_SOURCES += \
	%D%/convert.c %D%/convert.h \
	%D%/layers.c %D%/layers.h \
	%D%/model.c %D%/model.h \
	%D%/products.c %D%/products.h \
	%D%/tokens.c %D%/tokens.h

# Without these options, the layers are too slow even for the demo.  Never link with -ffast-math, which would change the
# arithmetic of the whole process.  The variable keeps Automake from taking this line for the object's rule.
ENCODER_LAYERS = %D%/layers.$(OBJEXT) %D%/products.$(OBJEXT)
$(ENCODER_LAYERS): private override CFLAGS += -O3 -ffast-math
