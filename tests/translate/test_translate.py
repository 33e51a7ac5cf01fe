#!/usr/bin/env python3
"""`fedcat translate` with a mock service: by hand, from the harvester, and into drafts."""
from __future__ import annotations

import base64
import contextlib
import json
import pathlib
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator
from typing import Any
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "cli"))
from client import BUILD, Browser, Page, Site, wait_for  # noqa: E402
from runner import needs, run_tests  # noqa: E402
from signing import pack  # noqa: E402
from translator import Response, Translator, completion, label, translations  # noqa: E402
from uploading import listings, publish  # noqa: E402

KEY, PASSWORD = "key-of-the-mock-service", "a password that is long enough"


class Node(Site):
    others = ("ngo=Water Network,country=MW",)

    def titles(self, *titles: str) -> None:
        """Replace the catalogue with Spanish titles, which are also the ids."""
        self.publish([{"id": title, "title": title} for title in titles], "--lang", "es", "--force-new-log",
                     "--yes")
        # Only whole listings cover the listings of every automatic source.
        records = map(json.loads, self.fedcat("export", "--format", "native").stdout.splitlines())
        self.publish([one for one in records if one["listing"].get("identifier", [None])[0] in titles],
                     "--withdraw-missing", "--yes")

    def translate(self, service: Translator, *options: Any, status: int = 0) -> str:
        result = self.fedcat("translate", "--to", "en", *service.options, *options, status=status)
        assert KEY not in result.stdout + result.stderr, result
        return " ".join((result.stdout + result.stderr).split())

    def english(self) -> dict[str, str]:
        return {key: text for key, one in listings(self).items() if (text := translations(one).get("en"))}

    @contextlib.contextmanager
    def running(self, *command: str, **options: Any) -> Iterator[subprocess.Popen[bytes]]:
        process = subprocess.Popen([BUILD / "fedcat", *command, "--dir", self.dir], env=self.environment, **options)
        try:
            yield process
        finally:
            self.stop(process)


def test_selection(site: Node) -> None:
    service = Translator()
    records = [{"id": "a", "title": {"es": "Agua", "en": "Water"}, "description": {"es": "Pozos"}},
               {"id": "b", "title": {"es": "Pozos"}}, {"id": "unknown", "title": {"und": "Wasser"}},
               {"id": "hidden", "title": {"es": "Oculto"}}, {"id": "gone", "title": {"es": "Retirado"}}]
    native = [{"member": "nbs", "id": one.pop("id"), "listing": one} for one in records]
    site.publish(native, "--force-new-log")
    site.fedcat("hide", "nbs/hidden", "--reason", "other")
    site.fedcat("withdraw", "gone")
    site.fedcat("translate", "--to", "en", status=2)
    for wrong in (("--to", "english"), ("--to", "und"), ("--from", "de,fr"), ("--translator", "here"),
                  ("--translator-key-file", site.work / "missing")):
        site.translate(service, *wrong, status=2)
    assert "unknown language" in site.translate(service, "--to", "en,zh-hant")
    assert sorted(service.texts) == ["Pozos", "Pozos", "Water"], service.texts
    assert translations(listings(site)["a"]) == {"zh-Hant": "en>zt Water译"}
    assert translations(listings(site)["a"], "description") == {"en": "es>en Pozos", "zh-Hant": "es>zt Pozos译"}
    size = site.json("status")["entries"]
    site.publish(native[:3])
    site.translate(service, "--to", "en,zh-Hant")
    assert len(service.texts) == 3 and site.json("status")["entries"] == size
    records[1]["title"] = {"es": "Lagos"}
    site.publish(native[:3])
    site.translate(service, "--from", "de")
    assert site.english() == {"b": "es>en Lagos", "unknown": "de>en Wasser"}


def test_source_language(site: Node) -> None:
    site.publish([{"id": "eau", "title": "Eau"}], "--source", "french", "--accept-layout")
    site.fedcat("source", "set", "french", "--lang", "fr")
    site.translate(Translator(), "--from", "de")
    assert site.english()["french-eau"] == "fr>en Eau"
    site.fedcat("withdraw", "french-eau")


def test_bad_responses(site: Node) -> None:
    bad: dict[str, str | Response] = {
        "blank": " ", "control": "a\x1b[2J", "nul": "a\0b", "long": "x" * 300, "huge": "x" * 2000000, "echo": KEY,
        "html": (200, b"<html>"), "empty": (200, b""), "list": (200, []), "crash": (0, b""),
        "latin": (200, b'{"translatedText":"\xe9"}'), "error": (500, {"error": f"Cannot translate text: {KEY}"})}
    service = Translator(lambda text, _, target: (400, {"error": "sw is not supported"}) if target == "sw"
                         else bad.get(text, " <b>\r\nfine\n"))
    site.titles(*bad, "zona")
    output = site.translate(service, "--to", "sw,en", "--tries", "1", "--translator-key-file", site.dir / "key",
                            status=5)
    assert site.english() == {"zona": "<b>\nfine"} and output.count("language pair") == 1, output
    assert service.keys == [KEY] * (len(bad) + 2)
    for http_status, status in ((307, 1), (403, 4), (429, 7)):
        service = Translator(lambda *_: (http_status, {"error": KEY}))
        site.translate(service, "--tries", "1", "--translator-key-file", site.dir / "key", status=status)
        assert len(service.keys) == 1
    service.shutdown()
    service.socket.shutdown(socket.SHUT_RDWR)
    assert site.translate(service, status=1).count("cannot") == 1


def test_unchanged_names(site: Node) -> None:
    service = Translator(lambda text, *_: text)
    site.titles("Mercosur")
    for options, count in ((), 1), ((), 1), (("--again",), 2), (("--translator-model", "other"), 3):
        site.translate(service, *options)
        assert service.texts == ["Mercosur"] * count and not site.english(), service.texts


def test_rejected_titles(site: Node) -> None:
    wrong = {"Pozos de Chile": "Wells of Peru", "Pozos en 2019": "Wells", "Lagos y ríos": "Translates to:"}
    service = Translator(lambda text, *_: wrong.get(text, "Wells of Bolivia, 2020"))
    site.titles(*wrong, "Pozos de Bolivia en 2020")
    output = site.translate(service, status=5)
    assert all(f"title of {title.replace(' ', '-')} from" in output for title in wrong), output
    assert list(site.english()) == ["Pozos-de-Bolivia-en-2020"]
    for _ in range(2):
        assert "rejected earlier were skipped (3)" in site.translate(service) and len(service.texts) == 4
    assert site.translate(service, "--translator-model", "other", status=5).count("cannot translate") == 3
    wrong["Pozos de Chile"], wrong["Pozos de Bolivia en 2020"] = "Chilean wells", "Wells"
    site.translate(service, "--again", status=5)
    assert site.english() == {"Pozos-de-Chile": "Chilean wells", "Pozos-de-Bolivia-en-2020": "Wells of Bolivia, 2020"}


def test_titles_and_descriptions_differ(site: Node) -> None:
    """A description is not checked, and its translation does not excuse an equal title."""
    service = Translator(lambda *_: "Taxes")
    text = {"zh-TW": "105年稅收"}
    site.publish([{"member": "nbs", "id": "a", "listing": {"title": {"en": "A"}, "description": {"zh": "民國105年稅收"}}},
                  {"member": "nbs", "id": "b", "listing": {"title": text, "description": text}},
                  {"member": "nbs", "id": "c", "listing": {"title": text}}], "--withdraw-missing", "--yes")
    assert site.translate(service, status=5).count("lacks a year") == 2 and not site.english()
    assert service.texts == ["2016年稅收", "2016年稅收", "105年稅收"], service.texts
    assert translations(listings(site)["b"], "description") == {"en": "Taxes"}


def test_proxy(site: Node) -> None:
    """The key of a local service does not go to a proxy."""
    proxy, service = Translator(), Translator()
    site.titles("cerca")
    with mock.patch.dict(site.environment, http_proxy=proxy.url, no_proxy="example.org"):
        site.translate(service, "--tries", "1", "--translator-key-file", site.dir / "key")
    assert service.keys == [KEY] and not proxy.keys, proxy.keys


def test_chat(site: Node) -> None:
    responses = {"cortado": [completion("Cut o", "length")], "negado": [completion(None)],
                 "lento": [(429, {"error": {"message": "Rate limit"}}), completion("<think>Easy.</think>\n\nSlow")]}
    service = Translator(lambda text, *_: responses[text].pop(0))
    site.titles(*responses)
    site.translate(service, "--translator-model", "small", "--translator-key-file", site.dir / "key", status=5)
    assert site.english() == {"lento": "Slow"} and service.keys == ["Bearer " + KEY] * 4


def test_chat_responses(site: Node) -> None:
    thought = {"type": "thinking", "thinking": [{"type": "text", "text": "Hm."}]}
    good = {"partes": completion([thought, {"type": "text", "text": "Go"}, {"type": "text", "text": "od"}]),
            "eos": completion("Good", "eos"), "sin-inicio": completion("Hm.\n</think>\nGood"),
            "canal": completion("<|channel|>analysis<|message|>Hm.<|end|><|channel|>final<|message|>Good")}
    bad = {"ocupado": completion("Ha", "insufficient_system_resource"), "nulo": completion("Ha", None),
           "abierto": completion("<think>Hm."), "medio": completion("Ha<think>Hm.</think>lf"),
           "mistral": completion("[THINK]Hm."), "pensado": completion([thought]), "ficha": completion("A<|im_end|>"),
           "eco": completion("Reply with the translation only."), "charla": completion("Here it is:\n\nChat"),
           "traducido": completion("Traduisez le message (balises BCP 47)"),
           "largo": (400, {"error": {"code": 400, "message": "Too big", "type": "exceed_context_size_error"}}),
           "raro": (400, {"error": {"message": "System role not supported"}}),
           "citado": (400, {"error": {"message": "Refused: citado"}})}
    site.titles(*good, *bad)
    output = site.translate(Translator(lambda text, *_: {**good, **bad}[text]), "--translator-model", "m", status=5)
    assert site.english() == dict.fromkeys(good, "Good"), site.english()
    assert "context size" in output and "System role not supported" in output and "Refused" not in output, output
    service = Translator(lambda *_: (400, {"error": {"message": "No such thing", "code": "model_not_found"}}))
    assert "model name" in site.translate(service, "--translator-model", "m", status=1) and len(service.texts) == 1


def test_codes(site: Node) -> None:
    site.titles("mapa")
    service = Translator(codes="es fr nb tl pt pt-BR zh-Hans")
    output = site.translate(service, "--to", "no,fil,pt-BR,fr-CA,zh,zh-Hant", status=5)
    assert translations(listings(site)["mapa"]) == {
        "no": "es>nb mapa", "fil": "es>tl mapa", "pt-BR": "es>pt-BR mapa", "fr-CA": "es>fr mapa",
        "zh": "es>zh-Hans mapa译"}
    assert "zh-Hant is not among" in output and len(service.keys) == 5, output


def test_time_limit(site: Node) -> None:
    """A retry after 429 is due in a minute, which is beyond the limit of these runs."""
    site.titles("tarde")
    service = Translator(lambda *_: (429, {"error": "Slowdown: 5 per 1 minute"}))
    assert "5 per 1 minute" in site.translate(service, "--max-seconds", "50", status=7) and len(service.texts) == 1
    ended = threading.Event()
    output = site.translate(Translator(lambda *_: str(ended.wait())), "--max-seconds", "1", status=7)
    ended.set()
    assert "--max-seconds" in output and "timed out" not in output, output


def test_repair(site: Node) -> None:
    def texts() -> dict[str, dict[str, str]]:
        return {key: translations(one) for key, one in listings(site).items()}

    site.fedcat("withdraw", "tarde")
    records = [{"id": name, "title": name, "version": "1"} for name in ("bien", "falla", "mano")]
    source = ("--source", "s", "--lang", "es", "--accept-layout")
    site.publish(records, *source)
    site.translate(Translator(lambda *_: "bad"), "--to", "en,fr")
    browser = site.sign_in("amina")
    publish(browser.get("/listing", {"id": "s-mano"}).submit("Review changes", {"/title/machine/en": "By hand"}))
    size, service = site.json("status")["entries"], Translator(
        lambda text, *languages: (500, {}) if text == "falla" else label(text, *languages))
    assert "2 translations of 2 listings would be requested" in site.translate(service, "--again", "--dry-run")
    assert "5 translations of 3 listings would be removed" in site.fedcat("translate", "--remove", "--dry-run").stdout
    for wrong in (("--again", "--remove"), ("--again", "--watch", "0"), ("--remove", "--to", "")):
        site.translate(service, *wrong, status=2)
    assert not service.texts and site.json("status")["entries"] == size
    for _ in range(2):
        site.translate(service, "--again", "--tries", "1", status=5)
        site.publish(records, *source)
        assert site.json("status")["entries"] - size == 2, "one listing and the state entry"
    assert site.english() == {"s-bien": "es>en bien", "s-falla": "bad", "s-mano": "By hand"}
    assert site.json("translate", "--remove", "--to", "en")["removed"] == 2
    assert texts() == {"s-bien": {"fr": "bad"}, "s-falla": {"fr": "bad"}, "s-mano": {"en": "By hand", "fr": "bad"}}
    site.fedcat("translate", "--remove")
    site.publish([{**one, "version": "2"} for one in records], *source)
    assert texts() == {"s-bien": {}, "s-falla": {}, "s-mano": {"en": "By hand"}}
    assert listings(site)["s-bien"]["version"] == "2"
    for name in texts():
        site.fedcat("withdraw", name)


def test_concurrent_changes(site: Node) -> None:
    def engine(text: str, *languages: str) -> str:
        if text == "c3":
            site.publish([{"id": "c1", "title": "Nuevo"}, {"id": "c3", "title": "c3", "version": "2"}],
                         "--lang", "es", "--map", "version=version")
            site.fedcat("withdraw", "c2", "--erase")
            site.fedcat("hide", "nbs/c4", "--reason", "other")
        return label(text, *languages)

    site.titles("c1", "c2", "c3", "c4")
    site.translate(service := Translator(engine))
    assert service.texts == ["c1", "c2", "c3"] and site.english() == {"c3": "es>en c3"}
    assert listings(site)["c3"]["version"] == "2" and "c2" not in listings(site)


def test_other_run(site: Node) -> None:
    """Signing waits for another run, and then resolves the conflict with it."""
    def ask(**request: Any) -> None:
        other.sendall(len(pack(request)).to_bytes(4, "big") + pack(request))
        other.recv(int.from_bytes(other.recv(4, socket.MSG_WAITALL), "big"), socket.MSG_WAITALL)

    site.titles("espera")
    service = Translator()
    with socket.socket(socket.AF_UNIX) as other:
        other.connect(str(site.dir / "publish/sock"))
        ask(op="publish-begin")
        with site.running("translate", "--to", "en", *service.options) as process:
            wait_for(lambda: service.texts, "the request")
            assert not site.english()
            ask(op="publish-put", items=[{"id": "espera", "listing": {"title": {"es": "espera"}, "version": "2"}}])
            ask(op="publish-end")
            assert process.wait() == 0
    assert site.english() == {"espera": "es>en espera"} and listings(site)["espera"]["version"] == "2"


def test_two_runs(site: Node) -> None:
    """The second run waits, and then adds only its other language."""
    def engine(text: str, *languages: str) -> str:
        may_answer.wait()
        return label(text, *languages)

    may_answer, first, second = threading.Event(), Translator(engine), Translator()
    site.titles("turno")
    with site.running("translate", "--to", "en", *first.options):
        wait_for(lambda: first.texts, "the request")
        with site.running("translate", "--to", "en,fr", *second.options, stderr=subprocess.PIPE) as process:
            message = process.stderr and process.stderr.readline()
            may_answer.set()
            assert process.wait() == 0 and second.texts == ["turno"], (message, second.texts)
    assert set(translations(listings(site)["turno"])) == {"en", "fr"}


def test_resume(site: Node) -> None:
    def engine(text: str, *_: str) -> str:
        if len(service.texts) == 52:
            process.kill()
        return text + " in English"

    site.titles(*(f"r{number}" for number in range(55)))
    service = Translator(engine)
    with site.running("translate", "--to", "en", *service.options) as process:
        process.wait()
    site.stop_node()
    site.translate(service, "--force-new-log")
    site.start_node()
    assert len(site.english()) == 55 and len(service.texts) == 57


def test_schedule(site: Node) -> Translator:
    service = Translator(lambda text, *languages: (400, {}) if text == "malo" else label(text, *languages))
    site.titles("uno")
    with open(site.dir / "config", "a") as config:
        config.write(f"translator = {service.url}\ntranslate-to = en\ntranslator-key-file = key\n")
    with site.running("harvest"):
        wait_for(site.english, "the harvester's translation")
    site.titles("malo", "dos")
    with site.running("translate", "--watch", "1"):
        wait_for(site.english, "the first run")
        site.publish([{"id": "malo", "title": "malo", "version": "2"}, {"id": "tres", "title": "tres"}],
                     "--lang", "es", "--map", "version=version")
        wait_for(lambda: "tres" in site.english(), "the second run")
    assert service.texts == ["uno", "malo", "dos", "tres"] and set(service.keys) == {KEY}
    site.translate(other := Translator())
    assert other.keys == [None]
    (site.work / "list.csv").write_text("id,title\nrio,Río\n", encoding="utf-8")
    with open(site.dir / "config", "a") as config:
        config.write(f"[harvest list]\nurl = {site.work}/list.csv\nevery = 6h\nlang = es\nprefix = list-\n")
    site.fedcat("harvest", "--once")
    assert site.english()["list-rio"] == "es>en Río"
    site.fedcat("withdraw", "list-rio")
    return service


def unpublished(site: Node, folder: str) -> list[pathlib.Path]:
    """The drafts, once the editor has read the spool."""
    wait_for(lambda: not list(site.dir.glob("spool/run.*")), "the editor")
    return [path for path in site.dir.glob(f"editor{folder}/drafts/*/draft.json")
            if json.loads(path.read_text())["state"] not in ("publishing", "published")]


def open_draft(site: Node, browser: Browser, folder: str) -> Page:
    [draft] = unpublished(site, folder)
    assert "Machine translation" in browser.get(f"{folder}/drafts").text
    page = browser.get(f"{folder}/drafts/{draft.parent.name}")
    assert page.all("h1")[0].text == "Machine translation", page
    return page


@needs(service=test_schedule)
def test_two_people(site: Node, service: Translator) -> None:
    site.stop_editor()
    site.start_editor("--two-people", "yes")
    for titles in (["mar"], ["mar", "sol"], ["mar", "sol"]):
        site.titles(*titles)
        site.fedcat("translate", "--watch", "0")
    assert service.texts[5:] == ["mar", "sol"] and not site.english()
    publish(open_draft(site, site.sign_in("amina"), ""))
    assert site.english() == {"mar": "es>en mar", "sol": "es>en sol"}
    site.titles("mar", "sol", "mal")
    site.translate(Translator(lambda *_: "bad"), "--watch", "0")
    open_draft(site, site.sign_in("amina"), "")
    site.translate(service, "--again")
    site.fedcat("translate", "--watch", "0")
    assert site.english()["mal"] == "es>en mal" and not unpublished(site, "")
    site.stop_editor()
    site.titles("secreto")
    site.fedcat("translate", "--watch", "0")
    site.fedcat("withdraw", "secreto", "--erase")
    wait_for(lambda: not list(site.dir.glob("spool/*.*")), "the erasure")
    site.start_editor()


def test_hosted(site: Node) -> None:
    def sign(*command: Any) -> None:
        for words in ((*command, "--force-new-log"), ("bundle", "export", site.work / "bundle")):
            subprocess.run([BUILD / "fedcat", *words, "--dir", site.dir.parent / "ngo"], check=True,
                           stdout=subprocess.DEVNULL, env=site.environment)
        site.fedcat("bundle", "import", site.work / "bundle")

    service, browser = Translator(), site.visitor()
    (site.work / "ngo.csv").write_text("id,title\nrice,Arroz\nsalt,Sal\nwheat,Trigo\n")
    sign("publish", site.work / "ngo.csv", "--lang", "es")
    site.translate(service, "--hosted")
    assert not service.texts, "the member is not hosted yet"
    site.fedcat("host", "add", "ngo")
    link = site.fedcat("editor", "invite", "eve", "--role", "approver", "--member", "ngo").stdout.strip()
    browser.get(link).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})
    for options in (("--watch", "0"), ("--hosted",)):
        assert "3 to approve" in site.translate(service, *options)
    assert service.texts == ["Arroz", "Sal", "Trigo"] and not site.english()
    draft = open_draft(site, browser, "/hosted/ngo")
    form = draft.form("/publish")
    form.submit()
    change, *_ = json.loads(browser.post(draft.path + "/sign", form.fields).body)["changes"]
    assert b"es>en Arroz" in base64.b64decode(change["body"])
    browser.post(draft.path + "/stop", form.fields)
    sign("withdraw", "rice", "--erase")
    wait_for(lambda: not (site.dir / "spool/translated.ngo.").exists(), "the erasure of the spool")
    search = ["grep", "-rls", "Arroz", site.dir / "spool", site.dir / "editor"]
    wait_for(lambda: not subprocess.run(search, capture_output=True).stdout, "the erasure")
    wait_for(lambda: browser.get(draft.path).form("/publish").fields != form.fields, "the new plan")
    form = browser.get(draft.path).form("/publish")
    form.submit()
    rest = json.loads(browser.post(draft.path + "/sign", form.fields).body)["changes"]
    assert [one["id"] for one in rest] == ["salt", "wheat"], rest
    browser.post(draft.path + "/stop", form.fields)
    assert "2 to approve" in site.translate(Translator(lambda *_: "better"), "--hosted", "--again")
    assert "better" in open_draft(site, browser, "/hosted/ngo").text
    site.fedcat("translate", "--hosted", "--remove")
    assert not unpublished(site, "/hosted/ngo")
    sign("translate", "--to", "en", *service.options)
    assert "2 to approve" in site.fedcat("translate", "--hosted", "--remove").stdout
    site.translate(service, "--watch", "0")
    draft = open_draft(site, browser, "/hosted/ngo")
    form = draft.form("/publish")
    form.submit()
    changes = json.loads(browser.post(draft.path + "/sign", form.fields).body)["changes"]
    assert len(changes) == 2 and not any(b"es>en" in base64.b64decode(one["body"]) for one in changes), changes


def main() -> None:
    site = Node()
    with site:
        site.environment["no_proxy"] = "127.0.0.1"
        (site.dir / "key").write_text(f"\ufeff{KEY}\r\n", encoding="utf-8")
        run_tests(site=site, in_order=True)


if __name__ == "__main__":
    main()
