#!/usr/bin/env python3
"""`fedcat translate` with the real LibreTranslate server: its language codes, keys and limits.

Its language packages have no models, and a function that adds the target's code replaces the neural engine.  The test
waits for a minute, until the rate limit is lifted.
"""
from __future__ import annotations

import json
import sys

from running import TOP, free_port, install, server

sys.path.append(str(TOP / "tests/editor"))
from client import Site  # noqa: E402
from translator import translations  # noqa: E402
from uploading import listings  # noqa: E402

KEY = "key-of-the-test-server"
SERVER = """
import os, argostranslate.translate as argos, libretranslate.api_keys
argos.MiniSBDSentencizer = lambda package: None
argos.PackageTranslation.hypotheses = lambda self, text, count: [
    argos.Hypothesis(f"{text} {self.to_lang.code.replace('zh', '井')}", 0)]
libretranslate.api_keys.Database(os.environ["LT_API_KEYS_DB_PATH"]).add(6, os.environ["TEST_KEY"])
libretranslate.main()
"""


def main() -> None:
    python = install("libretranslate", "pip", "libretranslate==1.11.0") / "python"
    url = f"http://127.0.0.1:{(port := free_port())}"
    with Site(start=False) as site:
        def translate(*options: str, key: str = KEY, status: int = 0) -> str:
            (site.work / "key").write_text(key)
            return " ".join(site.fedcat("translate", "--translator", url, "--translator-key-file", site.work / "key",
                                        *options, status=status).stderr.split())

        for code in ("nb", "tl", "pb", "zh"):  # with fewer than two, the server would download packages
            (site.work / "packages" / code).mkdir(parents=True)
            (site.work / "packages" / code / "metadata.json").write_text(json.dumps(
                {"from_code": "en", "from_name": "English", "to_code": code, "to_name": code}))
        environment = {"ARGOS_PACKAGES_DIR": str(site.work / "packages"), "TEST_KEY": KEY, "TMPDIR": str(site.work),
                       "LT_API_KEYS_DB_PATH": str(site.work / "keys.db"),
                       **{f"XDG_{kind}_HOME": str(site.work) for kind in ("DATA", "CONFIG", "CACHE")}}
        site.start_node()
        site.publish([{"id": "wells", "title": "Wells"}], "--lang", "en", "--force-new-log")
        # A second refusal for the rate would ban the client.
        with server([python, "-c", SERVER, "--host", "127.0.0.1", "--port", port, "--api-keys", "--char-limit", 50,
                     "--req-flood-threshold", 2, "--disable-files-translation"], url + "/languages", environment):
            assert "translator-key-file" in translate("--to", "no", key="another-long-key", status=4)
            assert "zh-Hant is not among" in translate("--to", "no,fil,pt-BR,zh,zh-Hant", status=5)
            assert translations(listings(site)["wells"]) == {
                "no": "Wells nb", "fil": "Wells tl", "pt-BR": "Wells pb", "zh": "Wells 井"}
            site.publish([{"id": "long", "title": "Long " * 20}, {"id": "rivers", "title": "Rivers"},
                          {"id": "lakes", "title": "Lakes"}], "--lang", "en")
            assert "exceeds its limit" in translate("--to", "no", status=5)
            assert [translations(listings(site)[name]) for name in ("long", "rivers", "lakes")] == [
                {}, {"no": "Rivers nb"}, {"no": "Lakes nb"}]


if __name__ == "__main__":
    main()
