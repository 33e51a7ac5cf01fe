#include "node/branding/colour.h"

#include <math.h>
#include <stdio.h>

/* Bounds for the backgrounds of links in node/http/page/assets/style.css.  The tints and alerts
 * have the least contrast. */
#define LIGHT_SHADE 0xefefefU
#define DARK_SHADE  0x2a2c2eU

#define WHITE 0xffffffU
#define INK   0x1a2328U

#define CONTRAST_MIN 4.6 /* a little above the requirement, since checkers round differently */

/* Relative luminance, as WCAG 2 defines it. */
static double luminance(uint32_t colour)
{
	static const double weights[] = {0.0722, 0.7152, 0.2126};
	double sum = 0;

	for (unsigned i = 0; i < 3; i++) {
		double value = (double)((colour >> (8 * i)) & 255) / 255;

		sum += weights[i] *
		       (value <= 0.04045 ? value / 12.92 : pow((value + 0.055) / 1.055, 2.4));
	}
	return sum;
}

static double contrast(uint32_t one, uint32_t other)
{
	double ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);

	return ratio >= 1 ? ratio : 1 / ratio;
}

/* Mix in the grey `level` (0 or 255) until the colour is legible on background. */
static uint32_t legible(uint32_t colour, uint32_t background, uint32_t level)
{
	uint32_t mixed = colour;

	for (uint32_t percent = 1; percent <= 100 && contrast(mixed, background) < CONTRAST_MIN;
	     percent++) {
		mixed = 0;
		for (unsigned shift = 0; shift < 24; shift += 8)
			mixed |= ((((colour >> shift) & 255) * (100 - percent) + level * percent) /
				  100)
				 << shift;
	}
	return mixed;
}

/* The colour of text on the unchanged accent.  It is white wherever that reaches WCAG's 4.5:1,
 * as brands expect; otherwise black always does. */
static uint32_t text_on(uint32_t accent)
{
	return contrast(WHITE, accent) >= 4.5 ? WHITE : legible(INK, accent, 0);
}

void node_branding_colour_style(uint32_t accent, char ret_style[NODE_BRANDING_COLOUR_STYLE_BYTES])
{
	(void)snprintf(ret_style, NODE_BRANDING_COLOUR_STYLE_BYTES,
		       "@media screen{:root{--accent:#%06x;--on-accent:#%06x;--lead:#%06x}"
		       "mark{color:var(--ink)}}"
		       "@media screen and (prefers-color-scheme:dark){:root{--lead:#%06x}}",
		       accent, text_on(accent), legible(accent, LIGHT_SHADE, 0),
		       legible(accent, DARK_SHADE, 255)); /* it fits */
}
