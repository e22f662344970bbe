"""The reader of WordPress export files (WordPress eXtended RSS, versions 1.0 to 1.2)."""

import re
from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime
from html import unescape
from urllib.parse import unquote, urlsplit

from django.utils import timezone
from lxml import etree

from cms.core.cleaners import normalize_line
from cms.core.errors import BusinessRuleError
from cms.core.rich_text import html_to_text

NOT_AN_EXPORT_MESSAGE = (
    "Ce fichier n’est pas un export WordPress, ou il est incomplet. Dans WordPress, ouvrez Outils › "
    "Exporter, choisissez « Tout le contenu » et déposez ici le fichier .xml obtenu."
)
#: WordPress copies these control characters from the database, although XML forbids them.
FORBIDDEN_BYTES_PATTERN = re.compile(rb"[\x00-\x08\x0b\x0c\x0e-\x1f]")


@dataclass
class Post:
    """An <item> of the export. WordPress stores articles, pages, files and menu entries all as posts."""

    id: int
    type: str
    status: str
    title: str
    slug: str
    link: str
    content: str
    excerpt: str
    date: datetime | None
    modified: datetime | None
    parent_id: int
    order: int
    has_password: bool
    file_url: str
    comment_count: int
    categories: dict[str, str]
    tags: list[str]
    meta: dict[str, list[str]]
    author: str = ""

    @property
    def key(self) -> str:
        return f"post:{self.id}"

    @property
    def is_public(self) -> bool:
        return self.status == "publish" and not self.has_password

    def get_meta(self, name: str) -> str:
        return self.meta.get(name, [""])[0]


@dataclass
class Export:
    """An export file. `category_parents` maps the slug of a category to that of its parent, or to ""."""

    url: str
    posts: dict[int, Post]
    category_parents: dict[str, str]

    @property
    def site(self) -> str:
        """The name that identifies the site across exports, such as "exemple.fr" or "exemple.fr/blog"."""
        return re.sub(r"^https?://(www\.)?", "", self.url.lower())[:255]


def read_export(content: bytes) -> Export:
    """Parse an export file. Entities are not expanded, and nothing is fetched.

    Raises:
        BusinessRuleError: The file is not a complete WordPress export.
    """
    # Plugins often print blank lines before the XML declaration, and old databases hold invalid UTF-8.
    content = FORBIDDEN_BYTES_PATTERN.sub(b"", content).decode("utf-8-sig", "replace").strip().encode()
    try:
        root = etree.fromstring(content, etree.XMLParser(resolve_entities=False, huge_tree=True))
        namespaces = {prefix: uri for prefix, uri in root.nsmap.items() if prefix}
        channel = root.find("channel[wp:wxr_version]", namespaces)
        if channel is None or not urlsplit(url := channel.findtext("link", "").strip()).hostname:
            raise BusinessRuleError(NOT_AN_EXPORT_MESSAGE)
        posts = [_read_post(item) for item in channel.iterfind("item")]
    except (SyntaxError, ValueError):
        raise BusinessRuleError(NOT_AN_EXPORT_MESSAGE) from None
    parents = {
        unquote(term.findtext("{*}category_nicename", "")): unquote(term.findtext("{*}category_parent", ""))
        for term in channel.iterfind("wp:category", namespaces)
    }
    return Export(url.rstrip("/"), {post.id: post for post in posts}, parents)


def _read_post(item: etree._Element) -> Post:
    fields, meta, terms = defaultdict(str), defaultdict(list), defaultdict(dict)
    comment_count = 0
    for child in item.iterchildren(etree.Element):
        name = etree.QName(child).localname
        if name == "postmeta":
            meta[child.findtext("{*}meta_key", "")].append(child.findtext("{*}meta_value", ""))
        elif name == "category" and child.get("nicename"):
            terms[child.get("domain")][unquote(child.get("nicename"))] = unescape(child.text or "")
        elif name == "comment":
            comment_count += child.findtext("{*}comment_approved") == "1"
        else:
            fields[child.prefix if name == "encoded" else name] = (child.text or "").strip()
    return Post(
        id=int(fields["post_id"][:18]),
        type=fields["post_type"],
        status=fields["status"],
        title=normalize_line(html_to_text(fields["title"]))[:255] or "Sans titre",
        slug=unquote(fields["post_name"]),
        link=fields["link"],
        content=fields["content"],
        excerpt=html_to_text(fields["excerpt"]),
        date=_read_date(fields["post_date"]),
        modified=_read_date(fields["post_modified"]),
        parent_id=int(fields["post_parent"] or 0),
        order=int(fields["menu_order"] or 0),
        has_password=bool(fields["post_password"]),
        file_url=fields["attachment_url"],
        comment_count=comment_count,
        categories=terms["category"],
        tags=list(terms["post_tag"]),
        meta=dict(meta),
        author=fields["creator"],
    )


def _read_date(text: str) -> datetime | None:
    """Parse a local time. WordPress writes 0000-00-00 00:00:00 when there is none."""
    try:
        return timezone.make_aware(datetime.fromisoformat(text))
    except ValueError:
        return None
