#!/bin/bash
# Start Chromium without work that no test observes: the browser's own interface, a spare renderer, and a new frame for
# each navigation.
# Chromium reads only the last --disable-features, so these are added to Playwright's own list.
unused=SpareRendererForSitePerProcess,RenderDocument
# The real Translator is removed, because it downloads language packs from the browser's maker.
exec chromium-headless-shell --disable-blink-features=TranslationAPI "${@/#--disable-features=/--disable-features=$unused,}"
