#!/usr/bin/env python3
"""A member's default place, from the editor and the command to the filter and the pages, also on a second node."""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Site, wait_for  # noqa: E402
from hosted.enrolling import SPEC, accept, run_suggestion  # noqa: E402
from hosted.kept_member import BASE, details, prepare, publish  # noqa: E402
from public_pages import listing_page, portal  # noqa: E402

LISTINGS = {
    "rain": {"title": {"en": "Rainfall"}},
    "ports": {"title": {"en": "Ports of Peru"}},
    "wells": {"title": {"en": "Wells"}, "spatial": [{"country": "UG"}]},
    "seas": {"title": {"en": "Seas"}, "spatial": [{"name": {"en": "Worldwide"}}]},
}


class Pair(Site):
    others = ["uni=University,country=GH"]


def found(site: Site, place: str, member: str = "nbs") -> list[str]:
    """The ids that the filter finds, which its count must agree with."""
    site.dir = site.dir.parent / member
    answer = site.json("search", "--place", place, "--facets", "place")
    site.dir = site.dir.parent / site.member
    counts = {one["value"].upper(): one["count"] for one in answer["facets"]["place"]}
    assert counts.get(place, 0) == answer["total"], answer
    return sorted(hit["id"] for hit in answer["hits"])


def copy(site: Site) -> None:
    """Give the log to the other member's node."""
    site.fedcat("bundle", "export", site.work / "log.bundle")
    site.dir = site.dir.parent / "uni"
    site.fedcat("bundle", "import", site.work / "log.bundle")
    site.dir = site.dir.parent / site.member
    (site.work / "log.bundle").unlink()


def check_editor(site: Site) -> None:
    page = site.sign_in("amina").get("/member").submit("Publish", {"city": "Arusha <b>"})
    assert page.status == 422 and "Select a country" in page.text, page
    page = page.submit("Publish", {"place": "TZ"})
    assert page.form("/member").fields["place"] == "TZ", page
    assert "no changes" in page.submit("Publish").text
    text = listing_page(site, "rain").all("dl.facts")[0].text
    assert "Arusha <b>" in text and "Tanzania" in text, text
    assert "Arusha <b>, Tanzania" in portal(site).get("/?q=rainfall").text
    for name in ("ports", "wells", "seas"):
        assert "Arusha" not in listing_page(site, name).text
    assert "Tanzania" not in portal(site).get("/members").text  # the member's own country stays


def check_kept_key(site: Site) -> None:
    """A hosted member states the default, and its later batches keep it."""
    page = accept(site.visitor(), site.fedcat("host", "invite", SPEC).stdout).submit("Let your host keep the key")
    run_suggestion(site)
    user = page.browser
    user.get(f"{BASE}/").submit("Continue")
    publish(prepare(user, "Boreholes"))
    page = user.get(f"{BASE}/member").submit("Publish the details", {"place": "TZ", "city": "Arusha"})
    assert "The details are published" in page.text, page
    user.get(f"{BASE}/member").submit("Publish the details", {"interval": "30"})
    publish(prepare(user, "Springs"))
    assert [details(site)[key] for key in ("place", "city", "interval")] == ["TZ", "Arusha", 30]
    wait_for(lambda: found(site, "TZ") == ["boreholes", "springs"], "fedcatd to reindex the first listing")


def main() -> None:
    with Site(start=False) as site:
        site.start_node("--custody=on")
        site.start_editor()
        check_kept_key(site)
    with Pair() as site:
        site.publish([{"id": name, "listing": listing} for name, listing in LISTINGS.items()])
        assert found(site, "KE") == []  # the member's country is no default
        copy(site)
        check_editor(site)
        copy(site)
        assert [found(site, place, "uni") for place in ("TZ", "PE", "UG")] == [["rain"], ["ports"], ["wells"]]

        site.stop_node()
        assert "two-letter code" in site.fedcat("member", "set", "--place", "ZZ", status=2).stderr
        site.fedcat("member", "set", "--place", "UG", "--city", "")
        site.publish([{"id": "soil", "listing": {"title": {"en": "Soils"}}}])
        copy(site)
        for member in ("nbs", "uni"):
            assert found(site, "TZ", member) == [] and found(site, "UG", member) == ["rain", "soil", "wells"]
        site.fedcat("member", "set", "--place", "")
        assert found(site, "UG") == ["wells"]
        site.fedcat("audit")


if __name__ == "__main__":
    main()
