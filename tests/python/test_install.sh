#!/bin/sh
# The Python client installs outside the source tree, from a wheel, a git URL and a node, without a package registry.
# shellcheck source=tests/python/lib.sh
. "${srcdir:?}/tests/python/lib.sh"
needs cryptography,msgpack,setuptools,wheel,pip
unset PYTHONPATH
# conda-forge has no Python 3.15 for Windows yet, so the tests under Wine use 3.14.
pip() {
	"$python" -m pip --isolated --quiet "$@" --no-index --no-build-isolation --no-cache-dir \
		${WINDOWS_PYTHON:+--ignore-requires-python}
}

mkdir -p clone/tools
cp -R "$srcdir/tools/python" clone/tools/
chmod -R u+w clone
git init -q clone
git -C clone add .
git -C clone -c user.name=Test -c user.email=test@example.org commit -qm Test
targets=from-wheel
if [ -n "${WINDOWS_PYTHON:-}" ]; then
	echo "not run: installing from a git URL, because Wine has no git"
else
	pip install --no-deps --target from-git "git+file://$work/clone#subdirectory=tools/python"
	targets="from-git $targets"
fi
pip wheel --no-deps --wheel-dir wheels clone/tools/python
pip install --no-deps --target from-wheel wheels/fedcat-*-py3-none-any.whl
rm -rf clone

# The requirement is the one that the node's page shows.
found a
echo 'contact = help@example.org' >>"$(dir a)/config"
start a --peers=
get a /developers >page
grep -qF 'href="mailto:help@example.org"' page || fail "the page does not say whom to ask for the package"
pip install --no-deps --target from-node "$(sed -n 's/.*pip install "\([^"]*\)".*/\1/p' page)"
stop a
diff -r -x __pycache__ "$srcdir/tools/python/fedcat" from-node/fedcat || fail "the node serves another client"
targets="from-node $targets"

for target in $targets; do
	[ -f "$target/fedcat/py.typed" ] || fail "$target is not marked as typed"
	PYTHONPATH=$work/$target "$python" - "$srcdir/tests/python/vectors.json" "$(fedcat --version)" <<'END'
import base64, importlib.metadata, json, os, sys
sys.modules.update(pandas=None, tqdm=None)
import fedcat
assert fedcat.__file__.startswith(os.path.abspath(os.environ["PYTHONPATH"]))
assert importlib.metadata.version("fedcat") in sys.argv[2], "update the version in pyproject.toml"
vector = json.load(open(sys.argv[1]))[0]
assert fedcat.verify_receipt(vector["receipt"].encode(), base64.b64decode(vector["charter"])).claim == "current"
END
done
