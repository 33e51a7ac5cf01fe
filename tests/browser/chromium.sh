#!/bin/bash
# Start Chromium without work that no test observes: a process for each window's address bar, a spare renderer, and a new
# frame for each navigation.  Together they take a third of the CPU time.
# Chromium reads only the last --disable-features, so these are added to Playwright's own list.
unused=WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,SpareRendererForSitePerProcess,RenderDocument
exec chromium "${@/#--disable-features=/--disable-features=$unused,}"
