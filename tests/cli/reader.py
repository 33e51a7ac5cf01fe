"""For test_reader.sh: `workbook FILE` writes one; `without-landlock COMMAND...` runs a command as on an old kernel."""
import ctypes
import errno
import os
import sys
import zipfile

MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
RELATION = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
ALLOW, ERRNO = 0x7FFF0000, 0x00050000


def relationships(kind: str, target: str) -> str:
    return (
        '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">'
        f'<Relationship Id="r1" Type="{RELATION}/{kind}" Target="{target}"/></Relationships>'
    )


def write_workbook(path: str) -> None:
    """The sheet's encoding is one that libxml2 needs a module of iconv for."""
    rows = [["Identifier", "Title", "Description", "Gebiet X"], ["wells", "Wells, 5 €", "By district.", "Kisumu"]]
    cells = "".join(
        "<row>" + "".join(f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in row) + "</row>" for row in rows
    )
    sheet = f'<?xml version="1.0" encoding="ISO-8859-16"?><worksheet xmlns="{MAIN}"><sheetData>{cells}</sheetData></worksheet>'
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as book:
        book.writestr("[Content_Types].xml", "<Types/>")
        book.writestr("_rels/.rels", relationships("officeDocument", "xl/workbook.xml"))
        book.writestr(
            "xl/workbook.xml",
            f'<workbook xmlns="{MAIN}" xmlns:r="{RELATION}"><sheets><sheet name="Data" r:id="r1"/></sheets></workbook>',
        )
        book.writestr("xl/_rels/workbook.xml.rels", relationships("worksheet", "sheet.xml"))
        book.writestr("xl/sheet.xml", sheet.encode("iso-8859-16"))


def run_without_landlock(command: list[str]) -> None:
    seccomp = ctypes.CDLL("libseccomp.so.2")
    seccomp.seccomp_init.restype = ctypes.c_void_p
    rules = ctypes.c_void_p(seccomp.seccomp_init(ALLOW))
    call = seccomp.seccomp_syscall_resolve_name(b"landlock_create_ruleset")
    if seccomp.seccomp_rule_add(rules, ERRNO | errno.ENOSYS, call, 0) != 0 or seccomp.seccomp_load(rules) != 0:
        sys.exit("cannot install a seccomp filter")
    os.execvp(command[0], command)


if sys.argv[1] == "workbook":
    write_workbook(sys.argv[2])
else:
    run_without_landlock(sys.argv[2:])
