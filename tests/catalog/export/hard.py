"""A listing whose every text is made of what formats have a meaning for, as a line that `fedcat export` would write."""
import json

HARD = "<b a='1'>&amp; \"x\" \\ ]]> --> {}%$#_~^ \u202eright\u202c \u2028 \ufffe \U0001f33e </script>"
URL = "https://example.org/a?b=%22%3C%5D%5D%3E&c='d'"
LANG = {"en": HARD, "ar": HARD, "und": HARD}
AGENT = {"name": LANG, "id": HARD, "type": HARD, "email": HARD, "url": URL, "extra": {HARD: HARD}}
SERVICE = {"id": HARD, "title": LANG, "description": LANG, "endpointURL": [URL], "endpointDescription": [URL]}
EXTRA = {
    HARD: HARD, "@type": [HARD, "dcat:Dataset"], "@id": URL, "control": "\u0001\u0008\u001b[31m\r\n\t",
    "http://purl.org/dc/terms/subject": {"@value": HARD + "\u0001", "@language": "en"},
    "http://purl.org/dc/terms/hasPart": [{"@id": URL, "@type": ["http://www.w3.org/ns/dcat#Dataset"]}, {"@list": [HARD]}],
    "http://www.w3.org/ns/adms#sample": {"@id": URL}, "http://www.w3.org/ns/dcat#theme": {"a": HARD},
    "http://example.org/1": HARD, "http://example.org/p": HARD,
}
SCANNED = {"accessURL": URL, "byteSize": 1, "checksum": {"algorithm": "sha256", "value": "0a" * 32}, "extra": {
    "schema": {"fields": [{"name": HARD + "\u0001", "type": HARD}, {"name": "", "type": "date"}]},
    "fedcat:scan": {"date": "2026-01-02", "size": 1, "rows": 0, "sha256": "0a" * 32, "added": ["checksum", "schema"]}}}

print(json.dumps({"member": "hard", "id": "a/b?<&>\"'", "listing": {
    "title": LANG, "description": {tag: text + "\n\t" + text for tag, text in LANG.items()},
    "keyword": {"en": [HARD, "b"], "und": [HARD]}, "theme": [HARD, URL], "identifier": [HARD, "10.5072/" + "a<b>"],
    "landingPage": URL, "page": [URL], "license": HARD, "accessRights": HARD, "rights": LANG, "policy": [{HARD: HARD}],
    "contact": [{"name": HARD, "email": HARD, "url": URL, "phone": HARD}], "creator": [AGENT], "publisher": AGENT,
    "issued": "2020-03", "modified": "2020-03-09T14:05", "frequency": HARD, "language": ["en", "pt-BR"],
    "spatial": [{"name": LANG, "id": HARD, "geometry": HARD, "bbox": [1, 2, 3, 4]}], "temporal": [{"text": HARD}],
    "provenance": LANG, "version": HARD, "versionNotes": LANG, "type": HARD, "conformsTo": [HARD, URL], "source": [HARD],
    "relation": [HARD], "isVersionOf": [HARD], "hasVersion": [HARD], "isReferencedBy": [HARD], "service": [SERVICE],
    "distribution": [{
        "id": HARD, "title": LANG, "description": LANG, "accessURL": URL, "downloadURL": URL, "mediaType": HARD,
        "format": HARD, "byteSize": 1, "checksum": {"algorithm": HARD, "value": HARD}, "license": HARD, "rights": LANG,
        "issued": "2020", "language": ["en"], "conformsTo": [HARD], "availability": HARD, "policy": [{HARD: HARD}],
        "service": SERVICE, "extra": EXTRA}, {"format": "CSV"}, SCANNED],
    "extra": EXTRA, "original": {"/issued": HARD}}}))
