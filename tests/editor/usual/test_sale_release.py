#!/usr/bin/python3
"""Requests pass between this editor and that of version 0.7.0, which drops unknown keys when it writes."""
from __future__ import annotations

import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, wait_for  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from usual.federation import Company, Server  # noqa: E402
from usual.selling import Sale, codes, shop  # noqa: E402


def test_upgrade_and_downgrade(host: Server, ferries: Company, mail: MailServer) -> None:
    def switch(build: pathlib.Path) -> None:
        wait_for(lambda: not list(host.dir.glob("editor/mail/*.json")), "an empty queue")
        mail.received.clear()
        host.stop_editor()
        host.editor_build = build
        host.start_editor()
        ferries.sign_in()

    sale = Sale(ferries, "rates")
    publish(ferries.edit("rates", {"/terms/fee": "USD 1400"}))
    for _ in range(2):
        assert not {"terms_copy", "code", "email_confirmed"} & set(sale.stored())
        switch(BUILD)
        wait_for(lambda: "USD 900" in sale.file.read_text(), "the copy of the terms")
        assert not sale.status().all("#code")
        sale.grant()
        [code] = codes(mail.take(sale.email)[1])
        assert "Email confirmed" in sale.status().submit("Confirm", {"code": code}).text
        sale.desk().submit("End access")
        switch(release)
        assert "Access refused" in sale.status().text and "USD 900" in sale.desk().text
        sale.desk().submit("Send the reply", {"message": "Thank you."})


built = subprocess.run([pathlib.Path(__file__).resolve().parents[2] / "upgrade/build_release.sh", "0.7.0"],
                       stdout=subprocess.PIPE, text=True, check=False)
if built.returncode != 0:
    sys.exit(built.returncode)
release = pathlib.Path(built.stdout.strip())
run_tests(lambda: shop(release))
