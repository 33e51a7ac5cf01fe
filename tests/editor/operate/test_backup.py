#!/usr/bin/env python3
"""A backup has the editor's accounts, drafts and audit log, and the editor works after a restore."""
from __future__ import annotations

import pathlib
import re
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site, wait_for  # noqa: E402
from node_requests import ask  # noqa: E402
from uploading import listings, publish, review, upload  # noqa: E402

with Site() as site:
    browser = site.sign_in("steward")
    draft = review(upload(browser, "wells.csv", b"id,title,description\nwells,Wells,Depths of wells\n")).path
    outside = site.work / "outside"
    outside.mkdir()
    (outside / "file").write_text("not part of the node")
    (site.dir / "editor" / "link").symlink_to(outside)

    backup = site.work / "backup"
    site.fedcat("backup", backup)
    assert not (backup / "editor" / "link").exists(), "a symbolic link was copied or followed"
    assert {path.stat().st_mode & 0o077 for path in (backup / "editor").rglob("*")} == {0}
    (backup / "editor" / "link").symlink_to(outside)
    site.fedcat("backup", backup)  # replaces the first one
    assert (outside / "file").exists() and not (site.work / "backup.part").exists()

    assert ": editor, fedcatd; first stop" in site.fedcat("restore", backup, "--yes", status=7).stderr
    site.stop_node()
    assert ": editor; first stop" in site.fedcat("restore", backup, "--yes", status=7).stderr
    site.stop_editor()
    site.fedcat("editor", "invite", "later", "--role", "editor")
    output = " ".join(site.fedcat("restore", backup, "--yes").stdout.split())
    [aside] = site.dir.glob("replaced-*")
    assert f"invite them again. The editor's earlier files are in {aside}/editor." in output, output
    assert "later" not in site.fedcat("editor", "users").stdout
    assert len(list(site.dir.glob("replaced-*/editor/accounts/*"))) == 2, "the replaced accounts were not kept"

    # A new installation has an empty directory for the editor.
    shutil.rmtree(site.dir)
    (site.dir / "editor").mkdir(parents=True)
    site.fedcat("restore", backup)
    assert '"upload"' in (site.dir / "editor" / "audit.jsonl").read_text()
    site.start_node()
    site.start_editor()
    publish(browser.get(draft))
    assert list(listings(site)) == ["wells"]

    for password in "the password in the backup", "the password that replaced it":
        site.fedcat("backup", backup)
        link = site.fedcat("editor", "invite", "ben", "--role", "editor").stdout
        site.visitor().get(re.findall(r"http\S+", link)[0]).submit(
            "Save the password", {"password": password, "repeat": password})
    site.stop_editor()
    site.stop_node()
    assert "keeps its later credentials" in site.fedcat("restore", backup, "--yes").stdout
    site.start_node()
    site.start_editor()
    for attempt in "the password in the backup", password:
        page = site.visitor().get("/sign-in").submit("Sign in with a password", {"name": "ben", "password": attempt},
                                                     follow=False)
        assert (page.status == 303) == (attempt == password), page

    # A reviewed upload resumes a source that was rebuilt.
    site.stop_node()
    site.fedcat("bundle", "export", site.work / "log")
    shutil.rmtree(site.dir / "store")
    site.fedcat("bundle", "import", site.work / "log")
    site.start_node()
    assert "rebuilt" in ask(site, {"op": "source-list"})["sources"][0]
    publish(review(upload(browser, "wells.csv", b"id,title,description\nwells,Wells,Depths in metres\n")))
    assert ["rebuilt" in source for source in ask(site, {"op": "source-list"})["sources"]] == [False]

    # Saving the decisions would create the file again.
    decisions = site.dir / "decisions"
    item = {"id": "api-1", "listing": {"title": {"en": "Rain"}, "description": {"en": "Daily"}}}
    for is_new_prefix in True, False:
        decisions.unlink()
        assert "live" in ask(site, {"op": "publish-begin", "prefix": "api-"}, {"op": "publish-put", "items": [item]},
                             {"op": "publish-end"})
        assert decisions.exists() == is_new_prefix
    site.fedcat("withdraw", "api-1", "--erase")
    assert b"api-1" in decisions.read_bytes()
    # A run stores its rows after each megabyte.
    rows = [{"id": f"s-abandoned-{number:0180}", "operation": "answer", "row": "refuse"} for number in range(6000)]
    ask(site, {"op": "publish-begin", "source": {"name": "s"}},
        *({"op": "publish-put", "items": rows[at:at + 500]} for at in range(0, len(rows), 500)))
    wait_for(lambda: b"s-abandoned" in decisions.read_bytes(), "the hold of an abandoned run")
