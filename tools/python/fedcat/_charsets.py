"""Decodes a scanned file as the scan did.

A scan signs the name of an encoding, but decodes it as browsers do. Python's codecs of the same name lack characters
that Windows writes: "big5" has no 碁, and "gb18030" no one-byte euro sign.
"""
import codecs
from typing import Any

CODECS = {"big5": "cp950", "big5hkscs": "cp950", "gb2312": "gb18030", "gbk": "gb18030"}
ERRORS = "fedcat.extensions"


def _decode_extension(error: UnicodeError) -> tuple[str, int]:
    """Decode a character that the codec lacks, or fail as the handler "strict" does."""
    if not isinstance(error, UnicodeDecodeError):
        raise error
    pair = error.object[error.start:error.start + 2]
    if error.encoding == "gb18030" and pair[:1] == b"\x80":
        return "€", error.start + 1
    if error.encoding == "cp950":  # the characters of Hong Kong
        return pair.decode("big5hkscs"), error.start + 2
    if error.encoding == "euc_jp" and pair[:1] == b"\xad":  # the row with ① and ㈱
        return pair.decode("euc_jis_2004"), error.start + 2
    raise error


codecs.register_error(ERRORS, _decode_extension)


def decoding(encoding: str) -> dict[str, Any]:
    """The options of read_csv() for a signed encoding."""
    codec = CODECS.get(name := codecs.lookup(encoding).name, name)
    return ({"encoding": codec, "encoding_errors": ERRORS} if codec in ("cp950", "gb18030", "euc_jp")
            else {"encoding": encoding})
