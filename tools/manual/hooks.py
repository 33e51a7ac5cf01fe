"""MkDocs hooks that turn the repository's Markdown into the manual's website.

The pages are written for a repository browser, and must look the same here.  So cmark-gfm renders them, because
MkDocs's own parser reads nested lists differently, and headings get the anchors that GitHub gives them.

A link may leave docs/.  Its target then becomes a page under source/, so that the site is complete by itself:

    docs/reference/search.md      reference/search.html
    CONTRIBUTING.md               source/CONTRIBUTING.html
    catalog/data/sectors.txt      source/catalog/data/sectors.txt.html, which shows the file
    catalog/data/lang             source/catalog/data/lang.html, which lists the directory

The pages under the last heading of docs/README.md are for contributors, who have the source.  They are left out, and a
link to one becomes its path.

All pages are rendered and checked in on_files(), before MkDocs writes any.  Paths are relative to the top of the tree.
"""
import hashlib
import html
import json
import posixpath
import re
import shutil
import subprocess
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote, urlsplit

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files

HERE = Path(__file__).resolve().parent
TOP = HERE.parents[1]
HOME = "docs/README.md"
COMMANDS = "docs/commands/README.md"
CONTRIBUTING = "\n## Design and contributing\n"
LUNR = Path("/usr/share/javascript/lunr/lunr.js")

# A page's weight in the search is that of the first pattern that matches.  Pages with weight 0 are not indexed.
WEIGHTS = [(r"docs/(README|changelog)", 0), (r"docs/(guides/|steward/|overview)", 1.1),
           (r"docs/(reference|recipes)/", 1), (r"docs/(upgrading|glossary)", 0.85), (r"docs/commands/", 0.8),
           (r"docs/|[A-Z]+\.md", 0.7), (r"", 0)]
UNINDEXED_HEADINGS = {"Exit status", "See also", "Synopsis", "Next steps", "Further reading"}
# These headings of a command's page say nothing, so their text is indexed under the command's name.
GENERIC_HEADINGS = {"Example", "Examples", "Description"}
# A question in bold, an option of a command and a term of the glossary each get an anchor and their own search result.
ITEM = re.compile(r"<(li|p)>(\s*(?:<p>)?(?:<strong>([^<]+\?)</strong>|<code>(--[a-z][^<]*)</code>:))")
GLOSSARY_ITEM = re.compile(r"<(li)>(\s*(?:<p>)?(?:<strong>([^<]+)</strong>|<code>([^<]+)</code>))")


@dataclass
class Document:
    html: str = ""
    title: str = ""
    headings: list[tuple[int, str, str]] = field(default_factory=list)  # level, anchor, text
    anchors: set[str] = field(default_factory=set)
    links: list[tuple[str, str, str]] = field(default_factory=list)  # as written, target, anchor


documents: dict[str, Document] = {}
omitted: set[str] = set()
errors: list[str] = []


def plain(markup: str) -> str:
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", markup)).split())


def slug(text: str) -> str:
    return re.sub(r"[^\w -]", "", text.lower()).replace(" ", "-")


def is_image(path: str) -> bool:
    return path.startswith("docs/images/")


def page_name(path: str) -> str:
    """Returns the name under which MkDocs knows a file of the tree."""
    name = path.removeprefix("docs/") if path.startswith("docs/") else "source/" + re.sub(r"(^|/)\.", r"\1_", path)
    return name if name.endswith(".md") or is_image(path) else name + ".md"


def address(path: str) -> str:
    return re.sub(r"(^|/)README\.html$", r"\1index.html", re.sub(r"\.md$", ".html", page_name(path)))


def relative(target: str, page: str) -> str:
    return quote(posixpath.relpath("/" + address(target), "/" + posixpath.dirname(address(page))))


def markdown_of(path: str) -> str:
    return (TOP / path).read_text("utf-8").partition(CONTRIBUTING)[0]


def to_html(path: str) -> str:
    file = TOP / path
    if path.endswith(".md"):
        return subprocess.check_output(["cmark-gfm", "-e", "table", "-e", "strikethrough"], input=markdown_of(path),
                                       encoding="utf-8")
    if file.is_dir():
        names = (child.name + "/" * child.is_dir() for child in file.iterdir())
        text = "\n".join(sorted(name for name in names if not re.search(r"^\.|\.o$", name)))  # without build products
    else:
        text = file.read_text("utf-8", "replace")
    return (f"<h1>{html.escape(path)}</h1>\n<p>This {'directory' if file.is_dir() else 'file'} is part of fedcat's "
            f"source code.</p>\n<pre><code>{html.escape(text)}</code></pre>\n")


def add_anchors(path: str, document: Document) -> None:
    seen: Counter[str] = Counter()

    def unique(anchor: str) -> str:
        seen[anchor] += 1
        anchor += f"-{seen[anchor] - 1}" if seen[anchor] > 1 else ""
        document.anchors.add(anchor)
        return anchor

    def heading(match: re.Match[str]) -> str:
        anchor = unique(slug(plain(match[2])))
        document.headings.append((int(match[1]), anchor, plain(match[2])))
        return (f'<h{match[1]} id="{anchor}">{match[2]}'
                f'<a class="anchor" href="#{anchor}" aria-label="Link to this section"></a></h{match[1]}>')

    def item(match: re.Match[str]) -> str:
        return f'<{match[1]} id="{unique("item-" + slug(plain(match[3] or match[4])).strip("-"))}">{match[2]}'

    document.html = re.sub(r"(?s)<h([1-6])>(.*?)</h\1>", heading, document.html)
    document.html = (GLOSSARY_ITEM if path == "docs/glossary.md" else ITEM).sub(item, document.html)


def resolve_links(path: str, document: Document) -> None:
    def link(match: re.Match[str]) -> str:
        written = html.unescape(match[2])
        url = urlsplit(written)
        if url.scheme or url.netloc:
            if match[1] == "img src":
                errors.append(f"{path}: the image {written} is on another site; copy it to docs/images")
            return match[0]
        target = posixpath.normpath(posixpath.join(posixpath.dirname(path), unquote(url.path))) if url.path else path
        if target.startswith(("..", "/")) or not (TOP / target).exists():
            errors.append(f"{path}: broken link {written}: {target} is not in the source tree")
            return match[0]
        if (TOP / target / "README.md").exists():
            target = posixpath.normpath(target + "/README.md")
        if match[1] == "img src" and not is_image(target):
            errors.append(f"{path}: the image {written} is not in docs/images")
        document.links.append((written, target, unquote(url.fragment)))
        return f'<{match[1]}="{relative(target, path)}{"#" * bool(url.fragment)}{url.fragment}"'

    def unlink(match: re.Match[str]) -> str:
        target = posixpath.normpath(posixpath.join(posixpath.dirname(path), match[1]))
        return f"{match[2]} (<code>{target}</code> in the source code)" if target in omitted else match[0]

    document.html = re.sub(r'(?s)<a href="([^"#]+)[^"]*">(.*?)</a>', unlink, document.html)
    document.html = re.sub(r'<(a href|img src)="([^"]*)"', link, document.html)


def insert_diagrams(path: str, document: Document) -> None:
    """Replaces each Mermaid block with the images that tools/dev/diagrams has named after the block's hash."""
    def diagram(match: re.Match[str]) -> str:
        digest = hashlib.sha256(html.unescape(match[1]).encode()).hexdigest()[:12]
        light, dark = (f"docs/images/diagrams/{digest}-{scheme}.svg" for scheme in ("light", "dark"))
        if not (TOP / light).exists() or not (TOP / dark).exists():
            errors.append(f"{path}: a diagram is new or has changed; run tools/dev/diagrams")
        return (f'<figure tabindex="0"><picture>'
                f'<source srcset="{relative(dark, path)}" media="(prefers-color-scheme: dark)">'
                f'<img src="{relative(light, path)}" alt="Diagram, which the text below explains"></picture></figure>')

    document.html = re.sub(r'(?s)<pre><code class="language-mermaid">(.*?)</code></pre>', diagram, document.html)


def load(path: str) -> None:
    """Renders a page, and the pages that it links to."""
    if path in documents or is_image(path):
        return
    document = documents[path] = Document(to_html(path))
    add_anchors(path, document)
    resolve_links(path, document)
    insert_diagrams(path, document)
    document.title = document.headings[0][2] if document.headings else path
    # Tables and code scroll sideways on a narrow screen, which must also work with the keyboard.
    document.html = re.sub(r"<(table|pre)>", r'<\1 tabindex="0">', document.html)
    for _, target, _ in document.links:
        load(target)


def check() -> None:
    for path, document in documents.items():
        for written, target, anchor in document.links:
            if anchor and anchor not in documents.get(target, Document()).anchors:
                errors.append(f"{path}: broken link {written}: {target} has no such heading")
    for file in sorted(TOP.glob("docs/**/*.md")):
        if (path := str(file.relative_to(TOP))) not in documents and path not in omitted:
            errors.append(f"{path}: no page links to this one; add it to {HOME}")
    if errors:
        raise PluginError("the manual has these errors:\n" + "\n".join(errors))


def listed_pages(path: str, heading: str) -> list[dict[str, Any]]:
    """Returns a menu for each heading of a page.  Its entries are the links with which list items start."""
    menus = []
    for section in re.split(f"(?m)^{heading} ", markdown_of(path))[1:]:
        items = [{label.strip("`"): page_name(posixpath.normpath(f"{posixpath.dirname(path)}/{target}"))}
                 for label, target in re.findall(r"(?m)^- \[(.+?)\]\(([^)#]+)\)", section)]
        if items:
            menus.append({section.partition("\n")[0]: items})
    return menus


def search_entries(path: str, document: Document) -> list[list[Any]]:
    """Returns a page's sections and terms, each as [anchor, heading, parent heading, passages]."""
    # The contents page describes each page in a reader's words, which count like a parent heading.
    summary = re.search(f'<li><a href="{re.escape(address(path))}">(.*)', documents[HOME].html)
    entries: list[list[Any]] = [["", document.title, plain(summary[1]) if summary else "", []]]
    section = entry = entries[0]
    parent = ""
    code = set()
    for block in re.split(r"(?=<(?:h[1-6]|li|tr|pre|/ul)\b)|(?<!<li>\n)(?<!\">\n)(?=<p\b)", document.html):
        text = plain(block)
        if match := re.match(r'<h([1-6]) id="(.*?)"', block):
            if match[1] == "1" or (path.startswith("docs/commands/") and text in GENERIC_HEADINGS):
                section = entry = entries[0]
                continue
            section = entry = [match[2], text, parent if match[1] > "2" else "", []]
            parent = text if match[1] == "2" else parent
            entries.append(entry)
            continue
        if match := re.match(r'(?s)<(?:li|p) id="(.*?)">(.*?</(?:strong|code)>)', block):
            entry = [match[1], plain(match[2]).rstrip("."), section[1], []]
            entries.append(entry)
        elif block.startswith(("<li", "</ul")):
            entry = section
        if block.startswith("<tr"):
            text = " · ".join(filter(None, map(plain, re.split(r"</t[dh]>", block))))
        if text:
            entry[3].append(text)
            if block.startswith("<pre"):
                code.add(text)
    for entry in entries:
        entry[3].sort(key=lambda text: text in code)  # of equal matches, the first becomes the excerpt
    return [entry for entry in entries if entry[3] and entry[1] not in UNINDEXED_HEADINGS]


def search_index() -> str:
    """Returns the index as a script, because a page that is opened as a file may not fetch JSON."""
    pages = []
    for path, document in sorted(documents.items()):
        if weight := next(weight for pattern, weight in WEIGHTS if re.match(pattern, path)):
            pages.append({"url": address(path), "title": document.title, "weight": weight,
                          "entries": search_entries(path, document)})
    lines = [line for line in (HERE / "words.txt").read_text("utf-8").splitlines() if line and line[0] != "#"]
    index = {"pages": pages, "stopWords": " ".join(line for line in lines if not re.search("[:~]", line)).split(),
             "weakWords": " ".join(line[1:] for line in lines if line[0] == "~").split(),
             "synonyms": [[side.split() for side in line.split(":")] for line in lines if ":" in line]}
    return f"window.manualIndex = {json.dumps(index, separators=(',', ':'))};\n"


def on_files(files: Files, config: Any) -> Files:
    documents.clear()
    errors.clear()
    listed = re.findall(r"\]\((.+?)\)", (TOP / HOME).read_text("utf-8").partition(CONTRIBUTING)[2])
    omitted.update(posixpath.normpath(f"docs/{target}") for target in listed)
    load(HOME)
    check()
    config["nav"] = [{"Contents": "README.md"}, *listed_pages(HOME, "##"), {"Commands": listed_pages(COMMANDS, "###")}]
    config["extra"]["version"] = re.findall(r"AC_INIT\(\[fedcat\], \[(.*?)\]", (TOP / "configure.ac").read_text())[0]
    config["extra"]["documents"] = {page_name(path): document for path, document in documents.items()}
    config["theme"].static_templates.clear()  # a sitemap needs a public address
    files = Files([file for file in files
                   if not file.src_uri.endswith(".mk") and f"docs/{file.src_uri}" not in omitted])
    for path in documents:
        if not files.get_file_from_path(page_name(path)):
            file = File(page_name(path), config["docs_dir"], config["site_dir"], False)
            file.abs_src_path = str(TOP / HOME)  # MkDocs must read a file, but the template does not use its text
            files.append(file)
    return files


def on_page_markdown(markdown: str, **_: Any) -> str:
    """Spares MkDocs the rendering: the template takes the page from config.extra.documents."""
    return ""


def on_post_build(config: Any) -> None:
    assets = Path(config["site_dir"], "assets")
    (assets / "index.js").write_text(search_index(), "utf-8")
    shutil.copyfile(LUNR, assets / "lunr.js")
