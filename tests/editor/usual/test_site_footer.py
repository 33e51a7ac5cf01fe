#!/usr/bin/env python3
"""The setting site-footer appears on every kind of page, with links, and otherwise as text."""
from __future__ import annotations

import pathlib
import sys
import urllib.request

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from hosted.kept_member import publish  # noqa: E402
from usual.federation import Server, admit  # noqa: E402

LINE = ("[京ICP备1号](https://beian.invalid/#/Integrated/index) <b>*A*</b> [x](javascript:alert(1)) [[a] "
        '[Police](http://police.invalid/?a=1&b="2") [open](https://a.invalid')
HTML = ('<a href="https://beian.invalid/#/Integrated/index">京ICP备1号</a> &lt;b&gt;*A*&lt;/b&gt; '
        '[x](javascript:alert(1)) [[a] '
        '<a href="http://police.invalid/?a=1&amp;b=&quot;2&quot;">Police</a> [open](https://a.invalid</bdi>')

with Server("host") as host:
    host.set_up("--create=Trade", "--custody=on")
    with (host.dir / "config").open("a") as config:
        config.write(f"site-footer = {LINE} # a comment\n")
    host.run()
    ferries = admit(host, "ferries")
    publish(ferries.describe("sales"))
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    pages = [opener.open(f"http://{host.listener('http')}{path}").read().decode()
             for path in ("/", "/listing/ferries/sales", "/members/ferries", "/members/ferries/about")]
    pages += [host.visitor().get(base + "/sign-in").html for base in ("", ferries.base)]
    pages += [host.requester().get(f"/requests{ferries.base}/request", {"id": "sales"}).html]
    for page in pages:
        assert HTML in page.partition("<footer")[2], page[-2000:]
