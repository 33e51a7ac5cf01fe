/* node/branding/colour.h - derives legible text colours from the operator's accent colour. */
#ifndef NODE_BRANDING_COLOUR_H
#define NODE_BRANDING_COLOUR_H

#include <stdint.h>

#define NODE_BRANDING_COLOUR_STYLE_BYTES 192

/* Write the CSS rules for an accent, 0xRRGGBB.  Links and buttons get a darker shade of it in light
 * mode and a lighter one in dark mode, as far as needed for a contrast of 4.5:1 (WCAG 2, AA).
 * --accent is the colour itself, and --on-accent the dark or light text that is legible on it. */
void node_branding_colour_style(uint32_t accent, char ret_style[NODE_BRANDING_COLOUR_STYLE_BYTES]);

#endif
