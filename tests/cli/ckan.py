"""Asks a node as CKAN's clients do, and says what they would trip over.

  ckan.py check URL            every dataset, as those who check before they take it
  ckan.py harvest URL ROWS [COMMAND]
                               page after page until one is empty, as ckanext-harvest and ckanapi do; COMMAND is
                               run after each page.  Prints the names in the order in which they came
  ckan.py refuse URL           what is wrong, and how clients are told
  ckan.py pages URL            the addresses of CKAN's web pages
  ckan.py tags URL             all tags, however rare

Only the standard library: what a client adds to that is known from reading it.
"""
import http.client
import json
import subprocess
import sys
import urllib.error
import urllib.request
import uuid

# A dataset that lacks one of these, or a resource, is dropped by those who harvest for data.gouv.fr.
DATASET = """id name title notes url version author author_email maintainer maintainer_email license_id license_title
    private state type metadata_created metadata_modified organization groups tags extras resources owner_org
    num_resources num_tags isopen creator_user_id""".split()
RESOURCE = """id position name description format mimetype size hash created last_modified url resource_type
    metadata_modified state package_id""".split()
BOUNDARY = "------------------------0123456789abcdef"
FORM = {"Content-Type": f"multipart/form-data; boundary={BOUNDARY}"}


def ask(base, action, given=None, way="ckanapi"):
    """Returns the status and the answer; the way is that of a client."""
    given = given or {}
    if way == "ckanapi":  # always POST, JSON, without a version in the path
        request = urllib.request.Request(
            f"{base}/api/action/{action}", json.dumps(given).encode(), {"Content-Type": "application/json"}
        )
    elif way == "ckanr":  # GET with a type of a body that is not there
        query = urllib.parse.urlencode(given, doseq=True)
        request = urllib.request.Request(
            f"{base}/api/3/action/{action}?{query}", headers={"Content-Type": "application/json"}
        )
    elif way == "crul":  # what R's clients are made with: a form in parts
        head = f"--{BOUNDARY}\r\nContent-Disposition: form-data; name="
        parts = "".join(f'{head}"{name}"\r\n\r\n{value}\r\n' for name, value in given.items())
        form = f"{parts}--{BOUNDARY}--\r\n".encode()
        request = urllib.request.Request(f"{base}/api/3/action/{action}", form, FORM)
    else:  # curl -d '{...}': a form that is none
        request = urllib.request.Request(f"{base}/api/3/action/{action}", json.dumps(given).encode())
    try:
        with urllib.request.urlopen(request, timeout=60) as answer:
            assert answer.headers["Content-Type"].startswith("application/json"), answer.headers["Content-Type"]
            return answer.status, json.load(answer)
    except urllib.error.HTTPError as error:
        return error.code, json.load(error)


def result(*question, **way):
    status, answer = ask(*question, **way)
    assert status == 200 and answer["success"] is True, (question, status, answer)
    return answer["result"]


def check_dataset(dataset, ids):
    name = dataset["name"]
    assert not set(DATASET) - set(dataset), (name, set(DATASET) - set(dataset))
    assert 2 <= len(name) <= 100 and all(c in "abcdefghijklmnopqrstuvwxyz0123456789_-" for c in name), name
    assert dataset["title"] and isinstance(dataset["notes"], str), name
    for tag in dataset["tags"]:
        assert 2 <= len(tag["name"]) <= 100, (name, tag)
        assert all(c.isalnum() or c in " -_." for c in tag["name"]), (name, tag)
    keys = [extra["key"] for extra in dataset["extras"]]
    assert len(keys) == len(set(keys)), (name, keys)
    assert not set(keys) & set(dataset), (name, set(keys) & set(dataset))
    assert all(isinstance(extra["value"], str) for extra in dataset["extras"]), name
    for position, resource in enumerate(dataset["resources"]):
        assert not set(RESOURCE) - set(resource), (name, set(RESOURCE) - set(resource))
        assert resource["position"] == position and resource["package_id"] == dataset["id"], name
        assert resource["resource_type"] in ("file", "file.upload", "api"), name
        assert resource["url"].startswith(("https://", "http://")), (name, resource["url"])
        assert isinstance(resource["format"], str) and isinstance(resource["description"], str), name
    for one in [dataset, *dataset["resources"]]:
        assert str(uuid.UUID(one["id"])) == one["id"] and one["id"] not in ids, (name, one["id"])
        ids.add(one["id"])


def check(base):
    ids = set()
    names = result(base, "package_list")
    assert names == sorted(names) and names == result(base, "package_list", way="ckanr"), names
    for name in names:
        dataset = result(base, "package_show", {"id": name})
        check_dataset(dataset, ids)
        assert dataset == result(base, "package_show", {"id": dataset["id"]}, way="ckanr"), name
        assert dataset == result(base, "package_show", {"id": name}, way="curl"), name
        assert dataset == result(base, "package_show", {"id": name}, way="crul"), name
        for resource in dataset["resources"]:
            assert resource == result(base, "resource_show", {"id": resource["id"]}), name
    # What ckanr asks before all else, and data.gouv.fr's harvester: without the envelope.
    with urllib.request.urlopen(f"{base}/api/util/status", timeout=60) as answer:
        assert json.load(answer) == result(base, "status_show")
    print(f"{len(names)} datasets are as clients want them")


def harvest(base, rows, command=()):
    start = 0
    while True:
        page = result(base, "package_search", {"rows": rows, "start": start, "sort": "id asc"}, way="ckanr")
        if not page["results"]:
            return
        assert len(page["results"]) <= rows
        for dataset in page["results"]:
            print(dataset["name"])
        start += rows
        if command:
            subprocess.run([*command, str(start // rows)], check=True, stdout=subprocess.DEVNULL)


def refuse(base):
    wrong = [
        ("package_show", {"id": "nothing"}, 404, "Not Found Error", "message"),
        ("package_show", {}, 409, "Validation Error", "name_or_id"),
        ("package_search", {"rows": "many"}, 409, "Validation Error", "rows"),
        ("package_search", {"start": -1}, 409, "Validation Error", "start"),
        ("package_search", {"colour": "blue"}, 400, "Search Query Error", "message"),
        ("package_search", {"q": "title:(rice"}, 409, "Search Error", "message"),
        ("package_search", {"q": "{!lucene}rice"}, 409, "Search Error", "message"),
        ("package_search", {"fq": "colour:blue"}, 409, "Search Error", "message"),
        ("package_search", {"fq": "-extras_colour:*"}, 409, "Search Error", "message"),
        ("package_search", {"fq": "title:[a TO b]"}, 409, "Search Error", "message"),
        ("package_search", {"fq": "num_tags:many"}, 409, "Search Error", "message"),
        ("package_search", {"ext_bbox": "1,2,3"}, 409, "Search Error", "message"),
        ("package_search", {"ext_startdate": "2020-01-01"}, 400, "Search Query Error", "message"),
        ("package_search", {"facet.field": "colour"}, 400, "Search Query Error", "message"),
        ("package_search", {"fl": "name,colour"}, 400, "Search Query Error", "message"),
        ("package_search", {"sort": "colour asc"}, 400, "Search Query Error", "message"),
        ("package_search", {"sort": "name upwards"}, 400, "Search Query Error", "message"),
        ("package_search", {"q.op": "OR"}, 400, "Search Query Error", "message"),
        ("organization_list", {"sort": "colour"}, 409, "Validation Error", "sort"),
        ("resource_search", {"query": "url:a", "order_by": "colour"}, 409, "Validation Error", "order_by"),
        ("tag_show", {"id": "rice", "vocabulary_id": "crops"}, 404, "Not Found Error", "message"),
        ("package_create", {"name": "mine"}, 403, "Authorization Error", "message"),
        ("organization_show", {"id": "nobody"}, 404, "Not Found Error", "message"),
        ("help_show", {"name": "package_dance"}, 404, "Not Found Error", "message"),
        ("resource_search", {}, 409, "Validation Error", "query"),
        ("group_autocomplete", {}, 409, "Validation Error", "q"),
    ]
    for action, given, code, kind, key in wrong:
        for way in "ckanapi", "ckanr":
            status, answer = ask(base, action, given, way)
            assert status == code and answer["success"] is False, (action, given, status, answer)
            assert answer["error"]["__type"] == kind and key in answer["error"], (action, given, answer)
    for action in "package_dance", "datastore_search", "datastore_create":
        assert ask(base, action) == (400, f"Bad request: Action name not known: {action}")
    request = urllib.request.Request(f"{base}/api/3/action/package_search", f"--{BOUNDARY}".encode(), FORM)
    try:
        urllib.request.urlopen(request, timeout=60)
        raise AssertionError("a form that is none")
    except urllib.error.HTTPError as error:
        assert error.code == 400, error.code
    for body in b"[1]", b"{", b'{"q":':
        request = urllib.request.Request(f"{base}/api/3/action/package_search", body)
        try:
            urllib.request.urlopen(request, timeout=60)
            raise AssertionError(body)
        except urllib.error.HTTPError as error:
            assert error.code == 400 and json.load(error).startswith("Bad request: JSON Error: "), body
    print("what is wrong is refused as CKAN does")


def follow(base: str, target: str) -> tuple[int, str, str]:
    """Returns the status, the last address and the body.  Only redirects to the node are followed."""
    connection = http.client.HTTPConnection(base.removeprefix("http://"), timeout=60)
    connection.request("GET", target)
    reply = connection.getresponse()
    body, location = reply.read().decode(), reply.getheader("Location", "")
    connection.close()
    if location.startswith(base + "/"):
        return follow(base, location.removeprefix(base))
    return reply.status, location or target, body


def pages(base: str) -> None:
    rice = result(base, "package_show", {"id": "nbs_rice-2024"})
    name, file, page = rice["name"], rice["resources"][0], "/listing/nbs/rice-2024"
    for target, expected in {
        f"/dataset/{name}/resource/{file['id']}": page,
        f"/dataset/{rice['id']}/resource/{file['id']}/": page,
        "/dataset/?q=rice&_tags_limit=0&page=1&sort=metadata_modified+desc": "/?q=rice&sort=entry&offset=0",
        "/dataset?tags=rice&res_format=CSV&res_format=XLS": "/?q=format%3A%22XLS%22&keyword=rice&format=CSV",
        "/dataset?license_id=cc-by&ext_bbox=30,0,45,1": "/?licence=cc-by&bbox=30%2C0%2C45%2C1",
        "/group/agri": "/?theme=agri",
        f"/group/{rice['groups'][0]['id']}?q=rice": "/?q=rice&theme=agri",
        "/tag/rice": "/?keyword=rice",
        "/organization/nbs?q=rice": "/?q=rice&member=nbs",
        **{one: one for one in (f"/dataset/{name}.{suffix}" for suffix in ("ttl", "n3", "rdf", "xml", "jsonld"))},
    }.items():
        status, last, body = follow(base, target)
        assert (status, last) == (200, expected) and "yield" in body, (target, status, last)
    assert follow(base, "/organization")[:2] == (200, "/members")
    assert follow(base, f"/organization/about/{rice['owner_org']}")[:2] == (200, "/members/nbs")
    assert follow(base, f"/dataset/{name}/resource/{file['id']}/download/a.json")[:2] == (303, file["url"])
    for target, status in ((f"/dataset/{name}/resource/{rice['id']}", 404), ("/group/none", 404),
                           ("/dataset/nbs_none.ttl", 404), ("/dataset?colour=blue", 400),
                           ("/dataset?sort=name+asc", 400), ("/catalog.nt?page=0", 400)):
        assert follow(base, target)[0] == status, target
    for query, counts in ("", [2, 2, 1, 0]), ("&member=nbs", [2, 2, 0]), ("&country=KE", [2, 2, 1, 0]):
        bodies = [follow(base, f"/catalog.nt?limit=2&page={n + 1}{query}")[2] for n in range(len(counts))]
        found = [[line for line in body.splitlines() if line.endswith("dcat#Dataset> .")] for body in bodies]
        assert [len(one) for one in found] == counts and len(set(sum(found, []))) == sum(counts), (query, found)


def tags(base: str) -> None:
    datasets = result(base, "package_search", {"rows": 1000})["results"]
    names = [tag["name"] for dataset in datasets for tag in dataset["tags"]]
    assert len(set(names)) > 1200 and sorted(result(base, "tag_list")) == sorted(set(names))
    facet = result(base, "package_search", {"facet.field": ["tags"], "facet.limit": -1})["facets"]["tags"]
    assert facet == {name: names.count(name) for name in names}
    tag = result(base, "package_show", {"id": "nbs_rare"})["tags"][0]
    assert tag == result(base, "tag_show", {"id": tag["id"]}) == result(base, "tag_show", {"id": "ZÉBU CATTLE"})
    assert result(base, "tag_search", {"query": ["ZÉB", "catt"]}) == {"count": 1, "results": [tag]}
    assert result(base, "tag_autocomplete", {"q": "word11", "offset": 98, "limit": 1}) == ["word1198"]
    for name, expected in (tag["name"], ["nbs_rare"]), ("word1199", ["nbs_tags-3", "nbs_tags-7"]):
        shown = result(base, "tag_show", {"id": name, "include_datasets": True})
        assert sorted(dataset["name"] for dataset in shown["packages"]) == expected, name
    assert result(base, "package_search", {"fq": "tags:zéb*"})["count"] == 1


if __name__ == "__main__":
    what, url, *rest = sys.argv[1:]
    if what == "harvest":
        harvest(url, int(rest[0]), rest[1:])
    else:
        {"check": check, "refuse": refuse, "pages": pages, "tags": tags}[what](url)
