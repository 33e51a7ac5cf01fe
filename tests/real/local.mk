# Tests with the real programs of other projects, on loopback.  tools/dev/install-engine installs them.
REAL_TESTS += %D%/test_clients.py
EXTRA_DIST += %D%/fixed_model.py %D%/running.py
REAL_TESTS += %D%/test_chat_servers.py %D%/test_libretranslate.py
REAL_TESTS += %D%/test_reverse_proxies.py %D%/test_schemathesis.py
EXTRA_DIST += %D%/ckan_server.py
REAL_TESTS += %D%/test_ckan.py
REAL_TESTS += %D%/test_geopython.py
EXTRA_DIST += %D%/invenio-requirements.txt %D%/invenio_server.py
REAL_TESTS += %D%/test_invenio.py
REAL_TESTS += %D%/test_datacontract.py
REAL_TESTS += %D%/test_embedders.py
REAL_TESTS += %D%/test_duckdb.py
EXTRA_DIST += %D%/openid_provider.py
REAL_TESTS += %D%/test_single_sign_on.py
EXTRA_DIST += %D%/granite_reference.py
REAL_TESTS += %D%/test_granite_reference.py
