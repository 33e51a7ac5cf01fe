"""Test vectors in both implementations, and properties of the Python parsers. SEED selects other mutations."""
import base64
import json
import os
import random
import re
import unittest
from contextlib import suppress
from pathlib import Path
from typing import Any

import fedcat
import make_vectors as make
import programs
from fedcat import _encoding, _files, _frame, _http, _merkle

VECTORS = json.loads(Path(__file__).with_name("vectors.json").read_bytes())
SEED = int(os.environ.get("SEED", "1"))
VALUES = [None, True, -1, 0, 1, 2**64 - 1, 0.5, "", "x", "\0", b"", bytes(32), [], [[]], {}, {"a": 1}, {b"a": 1}]


class Formats(unittest.TestCase):
    def setUp(self) -> None:
        self.random = random.Random(SEED)

    def test_vectors_are_up_to_date(self) -> None:
        self.assertTrue(VECTORS == make.vectors(), "run make_vectors.py")

    def test_both_implementations_agree(self) -> None:
        for vector in VECTORS:
            with self.subTest(vector["name"]):
                receipt, charter, claim = vector["receipt"].encode(), base64.b64decode(vector["charter"]), None
                with suppress(fedcat.VerificationError):
                    claim = fedcat.verify_receipt(receipt, charter).claim
                Path("charter").write_bytes(charter)
                done = programs.run(["fedcat", "verify", "-", "--charter", "charter", "--json"], receipt)
                self.assertIn(done.returncode, (0, 6), done.stderr + done.stdout)
                other = None if done.returncode else json.loads(done.stdout)["claim"]
                self.assertEqual((claim, other), (vector["claim"],) * 2, done.stderr)

    def damage(self, data: bytes) -> bytes:
        start = self.random.randrange(len(data))
        rest = data[start + self.random.choice([0, 1, 1, 1, 9, 9999]):]
        return data[:start] + self.random.randbytes(self.random.choice([0, 1, 1, 4])) + rest

    def reshape(self, value: Any) -> Any:
        if not isinstance(value, (list, dict)) or not value or self.random.random() < 0.1:
            return self.random.choice(VALUES)
        value, key = value.copy(), self.random.choice(list(value) if isinstance(value, dict) else range(len(value)))
        value[key] = self.reshape(value[key])
        if self.random.random() < 0.1:
            del value[key]
        return value

    def test_mutations_fail_or_prove_the_same(self) -> None:
        """Most mutations get a valid check or signature, so that they reach the inner parsers."""
        charter, receipt, note = make.encode(make.CHARTER), make.FIRST.receipt(), make.FIRST.note()
        changes = [make.rotate(make.FIRST.cut()), make.admit(1, "uni", "uni"), *make.FOUNDING[:2],
                   ["delist", {"member": 0, "id": "x", "reason": "legal"}], ["rename", {"member": 0, "title": "X"}]]
        for _ in range(250):
            part = {self.random.choice(["id", "entry", "state", "state_proof", "leaf", "path"]):
                    self.reshape(self.random.choice([[bytes(32), 0], [[0, bytes(32)]], None]))}
            for pair in ((self.damage(receipt), charter), (receipt, self.damage(charter)),
                         (make.FIRST.receipt(note=note, edit=self.damage), charter),
                         (make.FIRST.receipt(note=note, **part), charter),
                         (make.FIRST.receipt(note=self.damage(note)), charter),
                         (receipt, make.encode(make.amend(make.CHARTER, self.reshape(self.random.choice(changes)))))):
                with suppress(fedcat.VerificationError):
                    proven = fedcat.verify_receipt(*pair)
                    self.assertEqual((proven.id, proven.claim, proven.body), ("rice", "current", make.LISTING))

    def test_nesting_and_weak_keys(self) -> None:
        for data in (b"\x91" * 100000, b"\xdd\xff\xff\xff\xff", b"\xd4\xff\0"):
            self.assertRaises(fedcat.VerificationError, fedcat.verify_receipt, b"", data)
        identity = (1).to_bytes(32, "little")
        self.assertFalse(_encoding.is_signed(identity, identity + bytes(32), b"anything"))

    def test_malformed_listings_give_safe_names(self) -> None:
        pieces = ["..", "/", "\\", "CON", "com¹", ":", " ", ".", "é" * 70, "\u202e", "*", "charter", "\0", "~part"]
        scan = {"date": "2024-01-01", "size": 1, "sha256": "a" * 64, "added": ["checksum"],
                "dialect": {"delimiter": ";", "encoding": "gbk", "decimal": ",", "header_row": 2}}
        for _ in range(1000):
            one = {"downloadURL": "http://example.org/", "checksum": {"algorithm": "md5", "value": "a" * 32},
                   "title": {"en": "".join(self.random.choices(pieces, k=3))}, "extra": {"fedcat:scan": scan}}
            files = _files.read_files({"distribution": [one, self.reshape(one)]})
            self.assertEqual(len({file.name.lower() for file in files} - {"charter"}), len(files))
            for file in files:
                _frame.reader_of(file)
                self.assertNotRegex(file.name, r'[\0- <>:"/\\|?*~\u202e]|^\.|\.$|^$|.{150}')
                self.assertNotRegex(file.name, r"(?i)^(con|prn|aux|nul|con(in|out)\$|(com|lpt)[1-9¹²³])(\.|$)")

    def test_format_classes_follow_the_specification(self) -> None:
        text = (Path(__file__).parents[2] / "docs/formats.md").read_text(encoding="utf-8")
        rows = re.findall(r"\| ([\w ]+) \| `(.*)` \|", text.split("| Class |")[1].split("\n\n")[0])
        self.assertEqual(_files.CLASSES, {word: name for name, words in rows for word in words.split()})

    def test_earlier_roots(self) -> None:
        leaves = [b"%d" % i for i in range(777)]
        hashes = [[make.root(leaves[i:i + width]) for i in range(0, 777, width)] for width in (1, 256)]

        def tile(path: str) -> bytes:
            level, number, width, *_ = *map(int, re.findall(r"\d+", path)), 256
            return b"".join(hashes[level][256 * number:][:width])

        sizes = [*range(1, 10), 255, 256, 257, 512, 600, 768, 777]
        roots = {size: make.root(leaves[:size]) for size in sizes}
        for i, size in enumerate(sizes):
            for earlier in sizes[:i]:
                self.assertEqual(_merkle.earlier_root(earlier, size, roots[size], tile), roots[earlier])
        self.assertEqual(_merkle.tile_path(1, 1234067, 5), "tile/1/x001/x234/067.p/5")

    def test_address_classes(self) -> None:
        """This only parses text; it opens no connection."""
        for address in ("0.0.0.0 10.0.0.1 100.64.0.1 127.0.0.1 169.254.0.1 172.16.0.1 192.0.0.99 192.168.0.1 224.0.0.1 "
                        ":: ::1 ::10.0.0.1 ::ffff:10.0.0.1 64:ff9b::a00:1 2002:a00:1:: fc00::1 fe80::1%1").split():
            self.assertFalse(_http.is_public(address), address)
        for address in ("172.32.0.1", "64:ff9b::ac20:1", "2a00::1"):
            self.assertTrue(_http.is_public(address), address)

    def test_names_that_only_a_proxy_resolves(self) -> None:
        """This only parses text; it opens no connection."""
        for name in "wiki wiki. files.corp FILES.Local. a.localhost 0x7f.1. 10.0.0.1. %31%30.0.0.1 a.lan..".split():
            self.assertFalse(_http.is_public_name(name), name)
        for name in ("example.org", "files.example.org.", "local.example.org", "172.32.0.1."):
            self.assertTrue(_http.is_public_name(name), name)
        source = (Path(__file__).parents[2] / "node/transport/url.c").read_text(encoding="utf-8")
        domains = re.findall(r'"(.*?)"', source.split("domains[] = {")[1].split("}")[0])
        self.assertEqual(list(_http.LOCAL_DOMAINS), domains)


if __name__ == "__main__":
    print("seed", SEED)
    unittest.main()
