"""A restic repository that opens quickly. restic's own key costs half a second of scrypt in every command."""
import base64
import hashlib
import json
import os
import subprocess
from pathlib import Path

PASSWORD = "0123456789abcdef"


def aes_ctr(key: bytes, nonce: bytes, data: bytes) -> bytes:
    return subprocess.check_output(["openssl", "enc", "-aes-256-ctr" if len(key) == 32 else "-aes-128-ctr",
                                    "-K", key.hex(), "-iv", nonce.hex()], input=data)


def seal(key: bytes, value: object) -> bytes:
    """Encrypt JSON with AES-256-CTR, and authenticate it with Poly1305-AES."""
    nonce = os.urandom(16)
    data = aes_ctr(key[:32], nonce, json.dumps(value).encode())
    mac_key = key[48:] + aes_ctr(key[32:48], nonce, bytes(16))
    return nonce + data + subprocess.check_output(
        ["openssl", "mac", "-binary", "-macopt", f"hexkey:{mac_key.hex()}", "Poly1305"], input=data)


def text(data: bytes) -> str:
    return base64.b64encode(data).decode()


def create(path: Path) -> Path:
    for name in "data", "index", "keys", "locks", "snapshots":
        (path / name).mkdir(parents=True)
    master, salt = os.urandom(64), os.urandom(64)
    sealed = seal(hashlib.scrypt(PASSWORD.encode(), salt=salt, n=2, r=1, p=1),
                  {"encrypt": text(master[:32]), "mac": {"k": text(master[32:48]), "r": text(master[48:])}})
    key = json.dumps({"kdf": "scrypt", "N": 2, "r": 1, "p": 1, "salt": text(salt), "data": text(sealed)}).encode()
    (path / "keys" / hashlib.sha256(key).hexdigest()).write_bytes(key)
    (path / "config").write_bytes(
        seal(master, {"version": 1, "id": os.urandom(32).hex(), "chunker_polynomial": "25b468838dcb75"}))
    return path
