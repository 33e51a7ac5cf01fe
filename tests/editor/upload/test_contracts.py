#!/usr/bin/env python3
"""Data contracts: which fields, tables and columns are published, in the editor and from the command line."""
import gzip
import json
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from review.reviewing import undo  # noqa: E402
from uploading import listings, publish, review, tick, upload  # noqa: E402

# Every value that must stay private contains SECRET.
CONTRACT = """\
apiVersion: v3.1.0
kind: DataContract
id: ferry-trips
name: Ferry trips
version: 1.10
status: active
tenant: SECRET
domain: SECRET
tags: [ferries]
description:
  purpose: Crossings of the lake.
  customProperties: [{property: SECRET, value: SECRET}]
servers: [{server: SECRET, type: postgres, host: SECRET.example.org}]
team: {members: [{username: SECRET@example.org}]}
roles: [{role: SECRET}]
support: [{channel: SECRET, url: "https://SECRET.example.org"}]
slaProperties: [{property: SECRET, value: 1}]
customProperties: [{property: SECRET, value: SECRET}]
price: {priceAmount: 40, priceCurrency: EUR, priceUnit: month}
schema:
  - name: trips
    physicalName: SECRET
    description: One row for each crossing.
    quality: [{type: sql, query: SECRET}]
    properties:
      - &base
        name: harbour
        logicalType: string
        description: Port of departure
        classification: Public
        examples: [SECRET]
        logicalTypeOptions: {pattern: SECRET}
        transformLogic: SECRET
      - name: deck
        physicalType: enum('SECRET')
      - name: captain
        <<: *base
        description: Licensed master
        classification: restricted
        properties: [{name: phone}]
      - name: stops
        logicalType: array
        items: {properties: [{name: pier, logicalType: string}]}
  - name: stg_trips
    properties: [{name: raw_line}]
"""
PUBLIC = ["trips.harbour", "trips.deck", "trips.stops", "trips.stops.pier"]


def contract(name: str) -> str:
    return CONTRACT.replace("ferry-trips", name).replace("Ferry trips", f"Trips of {name}").replace("the lake", name)


def names(site: Site, name: str) -> list[str]:
    listing = next(listing for key, listing in listings(site).items() if key.endswith(name))
    assert "SECRET" not in json.dumps(listing), listing
    return [f"{table['name']}.{column['name']}" for table in listing.get("extra", {}).get("tables", [])
            for column in table["columns"]]


def run(site: Site, text: str, *options: str) -> subprocess.CompletedProcess[str]:
    path = site.work / "contract.yaml"
    path.write_text(text)
    result = site.fedcat("publish", str(path), *options, status=None)
    result.stdout += result.stderr
    assert "SECRET" not in result.stdout, result.stdout
    return result


def test_fields(site: Site) -> None:
    result = run(site, CONTRACT)
    assert result.returncode == 0 and "trips.captain=extra@restricted" in " ".join(result.stdout.split()), result.stdout
    assert listings(site)["ferry-trips"] == {
        "identifier": ["ferry-trips"], "title": {"und": "Ferry trips"}, "version": "1.10",
        "description": {"und": "Crossings of the lake."}, "keyword": {"und": ["ferries"]}, "accessRights": "restricted",
        "extra": {"accessFee": "40 EUR / month", "tables": [
            {"name": "trips", "description": "One row for each crossing.", "columns": [
                {"name": "harbour", "type": "string", "description": "Port of departure"},
                {"name": "deck", "type": "enum"}, {"name": "stops", "type": "array"},
                {"name": "stops.pier", "type": "string"}]},
            {"name": "stg_trips", "columns": [{"name": "raw_line"}]}]}}, listings(site)


def test_not_ready(site: Site) -> None:
    before = listings(site)
    for old, new, advice in (
            ("id: ferry-trips", "id: my-data-contract", "placeholder id"),
            ("name: Ferry trips", "name: My Data Contract", "placeholder name"),
            ("id: ferry-trips\n", "", "no id"),
            ("v3.1.0", "v2.2.2", "version 3"),
            ("apiVersion: v3.1.0\nkind: DataContract", "dataContractSpecification: 1.1.0", "version 3"),
            ("status: active", "status: draft", "held as a draft"),
            ("status: active", "status: proposed", "held as a draft"),
            ("status: active\n", "", "held as a draft")):
        output = run(site, CONTRACT.replace(old, new).replace("Crossings", "Changed")).stdout
        assert advice in " ".join(output.split()) and listings(site) == before, (new, output)


def test_command_line(site: Site) -> None:
    text, source = contract("barges"), ("--source", "barges")
    result = run(site, text, *source)
    assert result.returncode != 0 and all(part in result.stdout for part in ("stg_trips.raw_line", "Licensed master"))
    assert run(site, text, *source, "--accept-layout", "--map", "stg_trip=omit").returncode != 0
    result = run(site, text, *source, "--accept-layout", "--map", "stg_trips=omit",
                 "--map", "trips.captain=extra@restricted")
    assert result.returncode == 0, result.stdout
    assert sorted(names(site, "barges")) == sorted([*PUBLIC, "trips.captain"])
    assert "--source barges" in run(site, text).stdout

    # Another classification and a new column both need a decision.
    text = text.replace("restricted", "top").replace("- name: deck", "- name: cargo\n      - name: deck")
    assert "trips.cargo" in run(site, text, *source).stdout and names(site, "barges") == PUBLIC
    site.fedcat("source", "set", "barges", "--map", "trips.cargo=extra", "--map", "trips.captain=extra@top")
    assert run(site, text, *source).returncode == 0
    assert sorted(names(site, "barges")) == sorted([*PUBLIC, "trips.cargo", "trips.captain"])

    run(site, text.replace("active", "draft"), *source, "--yes")
    assert "trips.cargo" in names(site, "barges")
    run(site, text.replace("active", "retired"), *source, "--yes")
    assert not any(key.endswith("barges") for key in listings(site))


def test_editor(site: Site, amina: Browser) -> None:
    text = contract("canoes").replace("trips\n", "tours\n")
    public = [name.replace("trips", "tours") for name in PUBLIC if name != "trips.deck"]
    page = upload(amina, "canoes.yaml.gz", gzip.compress(text.encode()))
    assert page.path.endswith("/columns") and "SECRET" not in page.text, page
    assert all(part in page.text for part in ("stg_tours.raw_line", "Licensed master", "Classification: restricted"))
    publish(tick(page, {"stg_tours": False, "tours.deck": False, "tours.captain": True}))
    assert sorted(names(site, "canoes")) == sorted([*public, "tours.captain"])

    page = upload(amina, "canoes.yaml", text.replace("Port of", "Place of").encode())
    assert not page.path.endswith("/columns"), page
    publish(page)
    assert sorted(names(site, "canoes")) == sorted([*public, "tours.captain"])

    text = text.replace("classification: restricted", "classification: top") + \
        "  - name: fares\n    properties: [{name: fare}, {name: card, classification: 4}]\n"
    page = upload(amina, "canoes.yaml", text.encode())
    assert page.path.endswith("/columns") and "New or changed" in page.text, page
    publish(tick(page, {"fares": True}))
    assert names(site, "canoes") == [*public, "fares.fare"]


def test_personal_columns(amina: Browser) -> None:
    page = upload(amina, "punts.yaml", contract("punts").replace("name: harbour", "name: customer_email").encode())
    marked = [label.all("b")[0].text for label in page.all("label.check") if "personal data" in label.text]
    assert "trips.customer_email" in marked and "trips.deck" not in marked, marked
    assert "Data contracts" in amina.get("/upload").text


def test_undo(site: Site, amina: Browser) -> None:
    text = contract("rafts").replace("trips\n", "rides\n")
    publish(review(upload(amina, "rafts.yaml", text.encode())))
    for old, new, column in (("name: deck", "name: deck\n        classification: internal", "rides.deck"),
                             ("Port of", "Place of", "rides.harbour")):
        text = text.replace(old, new)
        (site.work / "rafts.yaml").write_text(text)
        site.fedcat("publish", site.work / "rafts.yaml", "--source", "rafts",
                    *(["--map", "rides.harbour=omit"] if column == "rides.harbour" else []))
        assert column not in names(site, "rafts")
        page = undo(amina)
        if any(form.attrs.get("action", "").endswith("/publish") for form in page.all("form")):
            publish(page)
        assert column not in names(site, "rafts")


def test_edited_columns(site: Site, amina: Browser) -> None:
    """An edit must neither keep an omitted column public, nor be undone by the omission."""
    text, source = contract("yachts").replace("trips\n", "legs\n"), ("--source", "yachts")
    assert run(site, text, "--map", "stg_leg=omit").returncode == 4
    run(site, text, *source, "--accept-layout", "--map", "stg_legs=omit")
    key = next(key for key in listings(site) if key.endswith("yachts"))
    edited = "name,type,description\nharbour,string,By hand\nstops,array,\nstops.pier,string,\nflag,string,"
    publish(amina.get("/listing", {"id": key}).submit("Review changes", {"/columns/0": edited}))

    text = text.replace("name: pier,", "name: pier, classification: secret,").replace("Port of", "Place of")
    for _ in range(2):
        assert json.loads(run(site, text, *source, "--json").stdout.splitlines()[0])["conflict_ids"] == []
        assert names(site, "yachts") == ["legs.harbour", "legs.stops", "legs.flag"]
    assert "By hand" in str(listings(site)[key])
    text = text.replace("- name: deck", "- name: cargo\n      - name: deck")
    run(site, text, *source, "--map", "legs.harbour=omit", "--map", "legs.cargo=extra")
    assert names(site, "yachts") == ["legs.stops", "legs.flag", "legs.cargo"]


def wide(name: str, count: int) -> str:
    return (f"apiVersion: v3.1.0\nkind: DataContract\nid: {name}\nname: Survey {name}\nversion: 1.0.0\nstatus: active\n"
            f"schema:\n- name: {name}\n  properties:\n" + "".join(f"  - name: q{i}\n" for i in range(count)))


def test_many_columns(site: Site, amina: Browser) -> None:
    """A layout takes the first 1,000 tables and columns, and says so.  A plain run publishes all."""
    for name, text, published in (("census", wide("census", 5000), 999),
                                  ("wave0", "---\n".join(wide(f"wave{i}", 100) for i in range(50)), 100)):
        page = upload(amina, f"{name}.yaml", text.encode())
        assert "limit 1,000" in page.text, page
        publish(review(page))
        assert len(names(site, name)) == published
    assert run(site, wide("panel", 5000)).returncode == 0 and len(names(site, "panel")) == 5000
    for options in (["--map", "panel.q4000=omit"], []):
        result = run(site, wide("panel", 5000), *options)
        assert len(found := names(site, "panel")) == 4999 and "panel.q4000" not in found, result
        assert "layout is full" not in " ".join(result.stdout.split()), result
    result = run(site, wide("cohort", 5000), "--source", "cohort", "--accept-layout")
    assert "the layout is full" in " ".join(result.stdout.split()), result
    assert "limited to 1000 columns. The other 4001" in result.stdout and len(names(site, "cohort")) == 999, result


def test_versions_in_several_files(site: Site) -> None:
    paths = []
    for version, status in (("1.9", "active"), ("1.10", "active"), ("2", "deprecated"), ("3", "draft")):
        paths.append(site.work / f"tugs-{version}.yaml")
        paths[-1].write_text(wide("tugs", 1).replace("1.0.0", version).replace("active", status))
    for order in (paths, paths[::-1]):
        result = site.fedcat("publish", *order, "--source", "tugs", "--accept-layout", "--withdraw-missing")
        assert "tugs 1.9" in result.stdout and "no records" not in result.stdout + result.stderr, result
        assert [value["version"] for key, value in listings(site).items() if key.endswith("tugs")] == ["1.10"]


def test_similar_names(site: Site, amina: Browser) -> None:
    """A layout has one choice for both names."""
    def text(name: str) -> str:
        return wide(name, 1) + f"- name: {name}_q0\n  properties: [{{name: code}}]\n"

    assert run(site, text("skiffs"), "--map", "skiffs_q0=omit", "--map", "skiffs.q0=extra").returncode == 0
    assert names(site, "skiffs") == []
    page = tick(upload(amina, "dhows.yaml", text("dhows").encode()), {"dhows_q0": False})
    publish(page)
    assert names(site, "dhows") == []

    # Neither choice publishes the other name, and both are reported.
    for options in (("junks_q0=omit", "--map", "junks.q0=extra@secret"), ("junks.q0=extra",)):
        result = run(site, text("junks"), "--source", "junks", "--accept-layout", "--map", *options)
        assert names(site, "junks") == [] and "shares its choice" in " ".join(result.stdout.split()), result


def main() -> None:
    with Site() as site:
        amina = site.sign_in("amina")
        run_tests(site=site, amina=amina)


if __name__ == "__main__":
    main()
