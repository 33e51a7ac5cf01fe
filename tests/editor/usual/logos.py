"""PNG images for the tests of members' sites."""
import struct
import zlib


def png(width: int = 40, height: int = 40, shade: int = 90, padding: int = 0) -> bytes:
    """A grey rectangle, with a comment of so many bytes."""
    def chunk(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0))
            + chunk(b"tEXt", b"Comment\0" + b"x" * padding)
            + chunk(b"IDAT", zlib.compress((b"\0" + bytes([shade]) * width) * height)) + chunk(b"IEND", b""))
