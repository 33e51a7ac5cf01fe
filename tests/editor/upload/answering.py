"""Make files to upload, and answer the editor's questions about them."""
import contextlib
import io
import zipfile
from collections.abc import Iterator
from xml.sax.saxutils import escape

from client import Page, Site, Values
from uploading import access, columns, listings, proceed


def field(page: Page, heading: str, name: str = "use") -> str:
    """The name of a field of the column with this heading."""
    label = next(one for one in columns(page).all(".column-name") if one.text == heading)
    return label.attrs["id"].replace("name", name)


def value(page: Page, name: str) -> str:
    return columns(page).form("/columns").fields[name]


def use(page: Page, heading: str) -> str:
    page = columns(page)
    return value(page, field(page, heading))


def doubtful(page: Page) -> list[str]:
    return [item.all(".column-name")[0].text for item in columns(page).all(".column-doubtful")]


def change(page: Page, values: Values) -> Page:
    """Change fields on the page of columns, and show that page again."""
    return columns(proceed(columns(page), values))


def workbook(sheets: dict[str, list[list[str]]]) -> bytes:
    """An OpenDocument spreadsheet."""
    tables = "".join(
        f'<table:table table:name="{name}">' + "".join(
            "<table:table-row>" + "".join(f"<table:table-cell><text:p>{escape(cell)}</text:p></table:table-cell>"
                                          for cell in row) + "</table:table-row>" for row in rows) + "</table:table>"
        for name, rows in sheets.items())
    spaces = " ".join(f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
                      for name in ("office", "table", "text"))
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as book:
        book.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        book.writestr("content.xml", f"<office:document-content {spaces}><office:body><office:spreadsheet>{tables}"
                      "</office:spreadsheet></office:body></office:document-content>")
    return content.getvalue()


def decide(page: Page, key: str) -> Page:
    """Say that a column decides who can get the data."""
    page = access(page)
    index = next(name for name, text in page.form("/columns").fields.items() if name.startswith("key-") and text == key)
    return access(proceed(page, {index.replace("key", "hold"): "yes"}))


def titles(site: Site) -> dict[str, str]:
    return {name: next(iter(listing["title"].values())) for name, listing in listings(site).items()}


@contextlib.contextmanager
def new_site() -> Iterator[dict[str, object]]:
    with Site() as site:
        yield {"site": site, "amina": site.sign_in("amina")}
