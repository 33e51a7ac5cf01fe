# The manual as a website.  README.md describes the parts; hooks.py derives the navigation from docs/README.md.
site_name: fedcat manual
docs_dir: ../../docs
site_dir: ../../build-manual
use_directory_urls: false # links name files, so that they also work without a web server
theme:
  name: null
  custom_dir: theme
plugins: [] # the search plugin needs a web server
hooks:
  - hooks.py
