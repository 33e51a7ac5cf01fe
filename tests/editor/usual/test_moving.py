#!/usr/bin/env python3
"""A drill does not replace a running host, and a move tells the members its new addresses."""
from __future__ import annotations

import json
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import wait_for  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from usual.federation import Server, admit, invite  # noqa: E402

MOVED = "The catalogue editor has a new address"


def back_up(server: Server, name: str) -> None:
    """Make a backup whose public URL is the running host's."""
    server.shell(f"fedcat backup {host.work}/{name} --dir node\n"
                 f"sed -i 's|^public-url.*|public-url = http://{host.listener('http')}/|' {host.work}/{name}/config")


def test_a_drill_needs_a_confirmation() -> None:
    back_up(host, "backup")
    for command in "fedcat restore backup --dir drill --yes", "echo yes | fedcat restore backup --dir drill --exact":
        said = " ".join(host.shell(command, 4).split())
        assert "fedcat-offsite try" in said and "Moving to another server" in said, said
        assert not (host.work / "drill").exists()
    host.shell("echo host | fedcat restore backup --dir drill")
    host.shell("fedcat restore backup --dir drill --yes")  # in place
    host.shell("RESTORE_IS_TRIAL=yes fedcat restore backup --dir trial")

    host.shell(f"sed -i /^public-url/d backup/config; echo http://{host.listener('http')} >backup/announced-url")
    assert json.loads(host.shell("fedcat restore backup --dir second --json", 4))["error"]["code"] == "refused"


def test_another_node_at_the_address_blocks_nothing() -> None:
    with Server("host") as other:
        other.set_up("--create=Trade")
        back_up(other, "foreign")
    host.shell("fedcat restore foreign --dir third")


def test_via_is_told_of_the_new_inbox() -> None:
    url = f"http://{host.listener('http')}"
    via = f"--via {url} --dir ngo"
    host.shell(f"""fedcat join {url} --as ngo=Water,country=MW --hosted --wait no --dir ngo >request
        fedcat charter propose --admit-request request --dir node; fedcat host add ngo --dir node
        echo '{{"id":"wells","listing":{{"title":{{"en":"Wells"}}}}}}' >list.jsonl
        fedcat member set --inbox https://old.invalid/requests/hosted/ngo {via}""")
    wait_for((host.dir / "announced-inbox").exists, "the announcement")
    command = "fedcat member set --inbox https://host.invalid/requests/hosted/ngo"
    wait_for(lambda: command in host.shell(f"fedcat publish list.jsonl {via}"), "the advice")
    assert "Warning" not in host.shell(f"{command} --dir ngo")
    wait_for(lambda: "--inbox" not in host.shell(f"fedcat publish list.jsonl {via}"), "the end of the advice")


def test_a_move_tells_each_account_once() -> None:
    invite(host, "mills")
    back_up(host, "moved")
    host.halt()
    host.shell("mv node old")
    assert "Decisions made after" in host.shell("fedcat restore moved --dir lost")  # nothing answers any more
    assert "missing" not in host.shell("fedcat restore moved --dir node --exact")
    assert not json.loads(host.shell("fedcat restore moved --dir again --exact --json"))["decisions_missing"]
    host.shell("cp old/config node")
    host.fedcat("setup", "--no-services", "--editor-url=https://edit.new.invalid", "--change-editor-host")
    host.run()
    while (message := mail.take("ferries@example.org"))[0] != MOVED:
        pass
    assert "https://edit.new.invalid/hosted/ferries/" in message[1] and "recovery file" in message[1], message
    queue = host.dir / "editor/mail/bulk"
    wait_for(lambda: not any(path.is_file() for path in queue.iterdir()), "the queue")
    host.stop_editor()
    host.start_editor()
    host.stop_editor()
    assert not any(path.is_file() for path in queue.iterdir())
    assert not [one for one in mail.received if MOVED.encode() in one[1]], mail.received


with Server("host") as host:
    mail = MailServer(host.work, "plain")
    host.environment["FEDCAT_EDITOR_MAIL_RATE"] = "360000"
    host.set_up("--create=Trade", "--custody=on", f"--mail-server={mail.url}", "--mail-from=data@example.org")
    host.run()
    admit(host, "ferries")
    run_tests(in_order=True)
