"""Valid form fields and files, and structural changes to them, for fuzz_requests.py.

Strings may contain the surrogates of "surrogateescape", which stand for bytes that are not valid UTF-8.
"""
from __future__ import annotations

import copy
import csv
import io
import json
import re
import zipfile
from collections.abc import Iterator, Sequence
from random import Random
from typing import Any

from client import Pairs
from upload.answering import workbook

# Most are just above a usual limit.
COUNTS = (2, 3, 11, 25, 33, 51, 65, 101, 257, 501, 600, 1001, 1500, 5001)
LENGTHS = (33, 41, 65, 81, 129, 201, 256, 257, 501, 1025, 2049, 4001, 8200, 33000, 70000)
NUMBERS = ("0", "-1", "1", "2", "7", "255", "500", "1000", "65536", "2147483648", "4294967295", "4294967296",
           "9223372036854775807", "18446744073709551615", "-9223372036854775808", "9" * 40, "1e999", "0.5", "NaN")
TEXTS = ("", " ", "\r\n", "a\r\nb", "\t", "\x01", "\x7f", "\0", "\udcff", "a\udcc3", "\u202e\u0301", "米", "🌾", "%s%n",
         "%", "/", "..", "../x", "@", "a@", "=", "a=b", ":", ",", ";;", '"', "'", "\\", "<b>", "~", "*", "-", ".",
         "no", "en", "zh-Hant", "und", "KE", "nbs", "ngo", "rice", "nbs/rice", "a@example.org", "https://example.org/a",
         "https://", "http://127.0.0.1:1/", "2020", "2020-02-30", "0000-00-00", "9999-12-31", "1/2/3", "{}", "[]",
         "yes", "null", "0" * 32, "f" * 64, "AAAA")
BYTES_MAX = 300_000  # of a list or map that has been extended; more would slow the run down

FILE = {"title": "Table", "downloadURL": "https://example.org/rice.csv", "mediaType": "text/csv"}
FIELDS = [{"name": "county", "type": "string", "description": "The county"}, {"name": "yield", "type": "number"}]
LISTING = {
    "title": {"en": "Rice yields", "fr": "Riz"}, "description": {"en": "Yields by county."},
    "keyword": {"en": ["rice", "crops"]}, "theme": ["agriculture"], "identifier": ["https://doi.org/10.1000/rice"],
    "license": "https://creativecommons.org/licenses/by/4.0/", "accessRights": "restricted", "issued": "2020-03-01",
    "language": ["en"], "contact": [{"name": "Wanjiru Kamau", "email": "data@example.org"}],
    "publisher": {"name": {"en": "Statistics"}}, "spatial": [{"country": "KE"}, {"bbox": [33, -4, 41, 5]}],
    "temporal": [{"start": "1990", "end": "2020"}], "landingPage": "https://example.org/rice",
    "distribution": [{**FILE, "title": {"en": "Table"}, "byteSize": 70, "extra": {"schema": {"fields": FIELDS}}}],
    "extra": {"office": "Nairobi"}}
CONTRACT = {
    "apiVersion": "v3.1.0", "kind": "DataContract", "id": "trips", "name": "Ferry trips", "version": "1.0.0",
    "status": "active", "tags": ["ferries"], "description": {"purpose": "Crossings of the lake."},
    "schema": [{"name": "trips", "description": "One row for each crossing.", "properties": [
        {"name": "harbour", "logicalType": "string"}, {"name": "captain", "classification": "restricted"},
        {"name": "stops", "logicalType": "array", "items": {"properties": [{"name": "pier"}]}}]}]}
DOCUMENTS = (
    {"id": "rice", "listing": LISTING},
    {"@type": "dcat:Catalog", "dataset": [{
        "identifier": "maize", "title": "Maize", "keyword": ["crops"], "accessLevel": "public", "spatial": "Kenya",
        "contactPoint": {"fn": "Data desk", "hasEmail": "mailto:data@example.org"}, "distribution": [FILE]}]},
    {"success": True, "result": {"count": 1, "results": [{
        "id": "wells", "name": "wells", "title": "Wells", "notes": "Depths", "license_id": "cc-by", "private": False,
        "tags": [{"name": "water"}], "extras": [{"key": "office", "value": "Kisumu"}],
        "resources": [{"name": "Table", "url": "https://example.org/wells.csv", "format": "CSV"}]}]}},
    {"name": "rain", "title": "Rainfall", "licenses": [{"name": "CC0-1.0"}], "keywords": ["weather"],
     "resources": [{"name": "rain", "path": "https://example.org/rain.csv", "schema": {"fields": FIELDS}}]},
    [{"id": "roads", "title": "Roads", "keywords": ["transport"],
      "area": {"west": 33, "south": -4, "east": 41, "north": 5}}])
TABLES = (
    [["id", "title", "title@fr", "description", "keywords", "licence", "modified", "download link", "status", "office"],
     ["rice", "Rice yields", "Riz", "By county", "rice; crops", "CC BY 4.0", "01/02/2020", FILE["downloadURL"],
      "public", "Nairobi"],
     ["tea", "Tea exports", "Thé", "By month", "tea", "", "03/04/2021", "", "internal", "Mombasa"]],
    [["institution", "short name", "country", "sector", "contact", "email"],
     ["Port Authority", "port", "KE", "transport", "Okello Ouma", "okello@example.org"]])


def encode(text: str) -> bytes:
    return text.encode(errors="surrogateescape")


def change_text(random: Random, text: str, words: Sequence[str] = TEXTS) -> str:
    kind = random.randrange(8)
    if kind == 0:
        unit = random.choice((text or "a", "a", "é", "🌾", "a ", "/a", "9"))
        length = random.choice(LENGTHS)
        return random.choice(("", text)) + (unit * (length // len(unit) + 1))[:length]
    if kind == 1:  # a list that is typed into one field
        separator, start = random.choice(("\r\n", ", ", "; ")), text[:40] or "a"
        return separator.join(f"{start}{i}" for i in range(random.choice(COUNTS)))
    if kind == 2:
        parts = re.split(r"(\d+)", text)
        parts[random.randrange(1, len(parts), 2) if len(parts) > 1 else 0] = random.choice(NUMBERS)
        return "".join(parts)
    if kind == 3:
        at = random.randint(0, len(text))
        return text[:at] + random.choice(("", random.choice(TEXTS) + text[at:]))
    return random.choice(words if kind < 6 and words else TEXTS)


def variant(value: Any, number: int) -> Any:
    """A copy that has other names, so that it is not dropped as a duplicate."""
    if isinstance(value, dict):
        return {key: variant(item, number) if key in ("id", "identifier", "name", "key", "title", "url", "downloadURL")
                else item for key, item in value.items()}
    if isinstance(value, list):
        return [variant(item, number) if i < 2 else item for i, item in enumerate(value)]
    return f"{value}{number}" if isinstance(value, str) else value


def places(parent: Any) -> Iterator[tuple[Any, Any]]:
    """The container and key of each value, except those far into a long list or map."""
    for key in list(parent if isinstance(parent, dict) else range(len(parent)))[:20]:
        yield parent, key
        if isinstance(parent[key], (dict, list)):
            yield from places(parent[key])


def extend(random: Random, value: Any, most: int = COUNTS[-1]) -> None:
    key = random.choice(list(value) if isinstance(value, dict) else range(len(value)))
    numbers = range(min(random.choice(COUNTS), most, BYTES_MAX // (len(repr(value[key])) + len(str(key)))))
    repeats = random.random() < 0.15
    if isinstance(value, list):
        value += [value[key] if repeats else variant(value[key], i) for i in numbers]
    elif key in ("en", "fr"):
        value.update({"".join(chr(97 + i // 26**k % 26) for k in range(3)): value[key] for i in numbers})
    else:
        value.update({f"{key}{i}": value[key] for i in numbers})


def change_value(random: Random, value: Any, count: int) -> Any:
    """A copy of a JSON value with this number of changes."""
    root = [copy.deepcopy(value)]
    for _ in range(count):
        found = list(places(root))
        kind, (parent, key) = random.randrange(10), random.choice(found)
        filled = [p[k] for p, k in found if isinstance(p[k], list if kind < 3 else dict) and p[k]]
        if kind < 4 and filled:
            extend(random, random.choice(filled))
        elif kind == 4 and parent is not root:
            del parent[key]
        elif kind == 5:
            other, other_key = random.choice(found)
            parent[key] = random.choice((None, True, -1, 2**63, 1e308, "", [], {}, [[]], [None], {"": {}},
                                         [parent[key]], {"en": parent[key]}, copy.deepcopy(other[other_key])))
        elif kind == 6:
            for _ in range(random.choice((2, 7, 15, 23, 40))):
                parent[key] = [parent[key]] if count % 2 else {"name": "inner", "properties": [parent[key]]}
        elif kind == 7 and isinstance(parent, dict):
            parent[change_text(random, key)] = parent.pop(key)
        else:
            parent[key] = change_text(random, parent[key] if isinstance(parent[key], str) else "")
    return root[0]


def change_fields(random: Random, pairs: Pairs, names: Sequence[str], words: Sequence[str]) -> Pairs:
    """Make one change to a form or query.  names and words are further field names and values that it may accept."""
    kind = random.randrange(12)
    if kind == 0 or not pairs:
        return [(random.choice(names), change_text(random, "", words)), *pairs]
    pairs, at = list(pairs), random.randrange(len(pairs))
    name, value = pairs[at]
    if kind == 1:
        del pairs[at:random.choice((at + 1, at + 1, len(pairs)))]
    elif kind == 2:
        repeats = random.random() < 0.5
        pairs += [(name, value[:100] if repeats else f"{value[:100]}{i}") for i in range(random.choice(COUNTS))]
    elif kind == 3:
        pairs[at] = name, random.choice(pairs)[1]
    elif kind == 4:
        pairs[at] = change_text(random, name, names), value
    elif kind in (5, 6) and (numbered := [pair for pair in pairs if re.search(r"\d", pair[0])]):
        # The fields of one row share an index.  Give the row another index, or add many rows like it.
        index = re.findall(r"\d+", random.choice(numbered)[0])[0]
        row = [(re.split(r"\d+", n, maxsplit=1), v) for n, v in numbered if re.findall(r"\d+", n)[0] == index][:12]
        indexes = [random.choice(NUMBERS)] if kind == 5 else list(map(str, range(1, random.choice(COUNTS[:-1]))))
        pairs += [(i.join(parts), v and v[:100] + (i if at % 2 else "")) for i in indexes for parts, v in row]
    elif re.match(r'[{\[]"', value) and value.endswith(("}", "]")) and kind < 11:
        try:
            pairs[at] = name, json.dumps(change_value(random, json.loads(value), 1))
        except ValueError:
            del pairs[at]
    else:
        pairs[at] = name, change_text(random, value, words)
    return pairs


def as_yaml(value: Any, indent: str = "") -> str:
    def scalar(one: Any) -> str:
        is_plain = isinstance(one, str) and re.fullmatch(r"[A-Za-z][\w.]*", one)
        return one if is_plain else json.dumps(one, ensure_ascii=False)

    if not value or not isinstance(value, (dict, list)):
        return f"{indent}{scalar(value)}\n"
    items = [(f"{scalar(k)}:", v) for k, v in value.items()] if isinstance(value, dict) else [("-", v) for v in value]
    return "".join(f"{indent}{start}\n{as_yaml(item, indent + '  ')}" if item and isinstance(item, (dict, list))
                   else f"{indent}{start} {scalar(item)}\n" for start, item in items)


def change_table(random: Random, table: list[list[str]], count: int) -> list[list[str]]:
    rows = copy.deepcopy(table)
    for _ in range(count):
        kind, row = random.randrange(8), random.choice(rows)
        if kind < 3:
            rows = [list(column) for column in zip(*rows)] if kind != 0 else rows
            # Thousands of datasets take as long as hundreds of other requests.
            extend(random, rows or [[]], 1001 if kind != 0 or random.random() < 0.2 else 101)
            rows = [list(column) for column in zip(*rows)] if kind == 1 else rows
        elif kind == 3:
            del row[random.randint(0, len(row)):]
        elif row:
            at = random.randrange(len(row))
            row[at] = change_text(random, row[at], table[0])
        rows = rows or [[]]
    return rows


def change_workbook(random: Random, content: bytes, count: int) -> bytes:
    """Change, remove or repeat the cells, rows and sheets of an Excel workbook."""
    with zipfile.ZipFile(io.BytesIO(content)) as book:
        parts = {name: book.read(name).decode(errors="surrogateescape") for name in book.namelist()}
    for _ in range(count):
        name = random.choice([n for n in parts if re.search(r"sheet1\.xml$|sharedStrings|xl/workbook\.xml$", n)])
        pattern = random.choice([r"(?<=>)[^<]+(?=</[tv]>)"] * 4
                                + [r'(?<= r=")\w+', r"<c .*?</c>|<sheet .*?/>", r"<row .*?</row>"])
        if found := list(re.finditer(pattern, parts[name])):
            match = random.choice(found)
            new = (re.sub(r' r="\w+"', "", match[0]) * min(random.choice((0, *COUNTS)), BYTES_MAX // len(match[0]))
                   if match[0].startswith("<") else change_text(random, match[0]).replace("<", "&lt;"))
            parts[name] = parts[name][:match.start()] + new + parts[name][match.end():]
    changed = io.BytesIO()
    with zipfile.ZipFile(changed, "w") as book:
        for name, text in parts.items():
            book.writestr(name, encode(text))
    return changed.getvalue()


def make_file(random: Random, own_workbook: bytes) -> tuple[str, bytes]:
    """The name and content of an upload.  own_workbook is one that the editor has written."""
    kind, count = random.choice(("csv", "csv", "ods", "xlsx", "json", "json", "yaml", "yaml")), random.randint(1, 2)
    table = TABLES[random.random() < 0.2]
    if kind == "csv":
        text = io.StringIO()
        rows = [[cell.replace("\0", "") for cell in row] for row in change_table(random, table, count)]
        csv.writer(text, delimiter=random.choice(",,;\t")).writerows(rows)
        content = encode(text.getvalue())
    elif kind == "ods":
        rows = [[re.sub("[\0-\x08\udc80-\udcff]", "", cell) for cell in row]
                for row in change_table(random, table, count - 1)]
        sheets = min(random.choice((1, 1, 1, *COUNTS)), 1 + BYTES_MAX // 4 // len(repr(rows)))
        content = workbook({f"Sheet {i}": [variant(row, i) if i and k else row for k, row in enumerate(rows)]
                            for i in range(sheets)})
    elif kind == "xlsx":
        content = change_workbook(random, own_workbook, count)
    elif kind == "json":
        content = encode(json.dumps(change_value(random, random.choice(DOCUMENTS), count), ensure_ascii=False))
    else:
        contracts = change_value(random, [CONTRACT], count)
        content = encode("---\n".join(map(as_yaml, contracts if isinstance(contracts, list) else [contracts])))
    if random.random() < 0.05:
        content = content[:random.randint(0, len(content))]
    name = f"data.{kind}"
    return change_text(random, name) if random.random() < 0.05 else name, content
