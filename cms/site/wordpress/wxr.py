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
from cms.site.wordpress.restrictions import find_restricting_key

NOT_AN_EXPORT_MESSAGE = (
    "Ce fichier n’est pas un export WordPress, ou il est incomplet. Dans WordPress, ouvrez Outils › "
    "Exporter, choisissez « Tout le contenu » et déposez ici le fichier .xml obtenu."
)
UNTITLED = "Sans titre"
#: What WordPress copies from its database although XML forbids it: control characters, such as Word's line
#: break, and bytes that are not UTF-8, which Python reads as surrogates.
FORBIDDEN_CHARACTER_PATTERN = re.compile(
    r"[\x00-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]|&#(?:1[12]|x0?[bcBC]);|([\udc80-\udcff])"
)
#: A code point that no text contains. It shows, until the posts are read, where a character was replaced.
REPAIR_MARK = "\ufdd0"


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
    has_comments: bool
    categories: dict[str, str]
    tags: list[str]
    meta: dict[str, list[str]]
    author: str = ""
    #: The name of the menu that a menu item belongs to.
    menu: str = ""
    #: Whether a forbidden character was replaced.
    is_repaired: bool = False
    #: The French reason why the post must stay a draft whatever its status, or "".
    restriction: str = ""
    #: Whether it lost the content of a plugin, which also keeps it a draft.
    is_incomplete: bool = False

    @property
    def key(self) -> str:
        return f"post:{self.id}"

    @property
    def is_public(self) -> bool:
        """Whether every visitor of the old site could read it."""
        return self.status == "publish" and not self.has_password and not self.restriction

    @property
    def goes_live(self) -> bool:
        """Whether the import publishes it."""
        return self.is_public and not self.is_incomplete

    @property
    def has_acf_fields(self) -> bool:
        return any(value.startswith("field_") for values in self.meta.values() for value in values)

    def get_meta(self, name: str) -> str:
        return self.meta.get(name, [""])[0]


@dataclass
class Export:
    """An export file. `category_parents` maps the slug of a category to that of its parent, or to "".

    `hosts` are the names that the site has or had, without "www.".
    """

    url: str
    posts: dict[int, Post]
    category_parents: dict[str, str]
    hosts: set[str]

    def get_related(self, post: Post, name: str) -> Post | None:
        """Return the post whose number is in a custom field of another."""
        number = post.get_meta(name)[:18]
        return self.posts.get(int(number)) if number.isdecimal() else None

    @property
    def site(self) -> str:
        """The name that identifies the site across exports, such as "exemple.fr" or "exemple.fr/blog"."""
        return re.sub(r"^https?://(www\.)?", "", self.url.lower())[:255]


def read_export(content: bytes) -> Export:
    """Parse an export file. Entities are not expanded, and nothing is fetched.

    Raises:
        BusinessRuleError: The file is not a complete WordPress export.
    """
    # Plugins often print blank lines before the XML declaration.
    text = content.decode("utf-8-sig", "surrogateescape").strip().strip("\0")
    content = FORBIDDEN_CHARACTER_PATTERN.sub(_repair_character, text).encode()
    try:
        root = etree.fromstring(content, etree.XMLParser(resolve_entities=False, huge_tree=True))
        namespaces = {prefix: uri for prefix, uri in root.nsmap.items() if prefix}
        channel = root.find("channel[wp:wxr_version]", namespaces)
        url = "" if channel is None else channel.findtext("link", "").strip()
        if not urlsplit(url).hostname:
            raise BusinessRuleError(NOT_AN_EXPORT_MESSAGE)
        closed = {
            unquote(term.findtext("{*}category_nicename") or term.findtext("{*}tag_slug", ""))
            for term in channel.iterchildren("{*}category", "{*}tag")
            if _find_restriction(term)
        }
        posts = [_read_post(item, closed) for item in channel.iterfind("item")]
        urls = [url, channel.findtext("{*}base_site_url", ""), *(post.file_url for post in posts)]
        hosts = {(urlsplit(link).hostname or "").removeprefix("www.") for link in urls}
        hosts -= {"", "wordpress.com"}
    except SyntaxError, ValueError:
        raise BusinessRuleError(NOT_AN_EXPORT_MESSAGE) from None
    parents = {
        unquote(term.findtext("{*}category_nicename", "")): unquote(term.findtext("{*}category_parent", ""))
        for term in channel.iterfind("wp:category", namespaces)
    }
    return Export(url.rstrip("/"), {post.id: post for post in posts}, parents, hosts)


def _repair_character(match: re.Match[str]) -> str:
    """Read a stray byte as Windows wrote it. Anything else becomes a space, which keeps two figures apart."""
    if stray_byte := match[1]:
        return REPAIR_MARK + stray_byte.encode(errors="surrogateescape").decode("cp1252", "replace")
    return REPAIR_MARK + " "


def _find_restriction(element: etree._Element) -> str:
    """Return the key of the custom field that restricts a post or a category, or ""."""
    fields = element.iterchildren("{*}postmeta", "{*}termmeta")
    return find_restricting_key(
        {field.findtext("{*}meta_key", ""): field.findtext("{*}meta_value", "") for field in fields}
    )


def _read_post(item: etree._Element, restricted_terms: set[str]) -> Post:
    repaired = [element for element in item.iter(etree.Element) if REPAIR_MARK in (element.text or "")]
    for element in repaired:
        element.text = element.text.replace(REPAIR_MARK, "")
    fields = defaultdict(str)
    meta = defaultdict(list)
    terms: dict[str, dict[str, str]] = defaultdict(dict)
    for child in item.iterchildren(etree.Element):
        name = etree.QName(child).localname
        if name == "postmeta":
            meta[child.findtext("{*}meta_key", "")].append(child.findtext("{*}meta_value", ""))
        elif name == "category" and child.get("nicename"):
            terms[child.get("domain")][unquote(child.get("nicename"))] = unescape(child.text or "")
        else:
            fields[child.prefix if name == "encoded" else name] = (child.text or "").strip()
    closed_terms = restricted_terms & {*terms["category"], *terms["post_tag"]}
    rule = _find_restriction(item) or ", ".join(sorted(closed_terms))
    restriction = ""
    if rule:
        restriction = f"Une extension de WordPress semblait en limiter l’accès (réglage « {rule[:100]} »)."
    return Post(
        id=int(fields["post_id"][:18]),
        type=fields["post_type"],
        status=fields["status"],
        title=normalize_line(html_to_text(fields["title"]))[:255] or UNTITLED,
        slug=unquote(fields["post_name"]),
        link=fields["link"],
        content=fields["content"],
        excerpt=html_to_text(fields["excerpt"]),
        date=read_date(fields["post_date"]),
        modified=read_date(fields["post_modified"]),
        parent_id=int(fields["post_parent"] or 0),
        order=int(fields["menu_order"] or 0),
        has_password=bool(fields["post_password"]),
        file_url=fields["attachment_url"],
        has_comments=item.find("{*}comment[{*}comment_approved='1']") is not None,
        categories=terms["category"],
        tags=list(terms["post_tag"]),
        meta=dict(meta),
        author=fields["creator"],
        menu=next(iter(terms["nav_menu"].values()), ""),
        is_repaired=bool(repaired),
        restriction=restriction,
    )


def read_date(text: str) -> datetime | None:
    """Parse a local time. WordPress writes 0000-00-00 00:00:00 when there is none."""
    try:
        return timezone.make_aware(datetime.fromisoformat(text))
    except ValueError:
        return None
