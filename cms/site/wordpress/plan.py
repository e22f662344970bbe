"""The plan of an import: its pages and files, where each old URL leads, and what cannot be converted."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from functools import partial
from html import escape, unescape
from pathlib import PurePosixPath
from urllib.parse import parse_qsl, unquote, urljoin, urlsplit, urlunsplit

from django.conf import settings

from cms.core.cleaners import normalize_line, normalize_unicode
from cms.core.french import format_count
from cms.core.rich_text import html_to_text
from cms.site.pages.rules import is_file_name
from cms.site.wordpress import plugins, restrictions, tablepress
from cms.site.wordpress.content import MISSING_FILE_NOTE, Converter, Target
from cms.site.wordpress.shortcodes import expand_content
from cms.site.wordpress.wxr import Export, Post, read_date

UPLOADS_PATH = "/wp-content/uploads/"
#: What precedes the path of a file in a URL, whatever the name of the uploads folder.
UPLOADS_PREFIX_PATTERN = re.compile(rf"^.*?{UPLOADS_PATH}|^.*/(?=\d{{4}}/\d\d/[^/]+$)|^/")
EXTENSIONS = [*settings.WAGTAILIMAGES_EXTENSIONS, *settings.WAGTAILDOCS_EXTENSIONS]
EVENT_TYPE = "tribe_events"
#: The usual slugs of the lists of articles and of events. WordPress has an empty page for them, or none.
LIST_SLUGS = {
    **dict.fromkeys(("actualites", "actualite", "actus", "articles", "blog", "news"), "post"),
    **dict.fromkeys(("agenda", "evenements", "events"), EVENT_TYPE),
}
#: The query parameters that name a post by its number.
ID_PARAMETERS = ("p", "page_id", "attachment_id")
#: What WordPress adds to the name of a thumbnail, of a reduced copy or of an edited image.
VARIANT_PATTERN = re.compile(r"(-\d+x\d+|-scaled|-rotated|-e\d{13})(?=\.(?i:jpe?g|png|gif|webp|avif)$)")
URL_ATTRIBUTE_PATTERN = re.compile(r"""\b(?:href|src|data)=(?:"([^"]*)"|'([^']*)')|>\s*(https?://[^\s<]+)""")
LINK_PATTERN = re.compile(r'<a [^<>]*?href="([^"]*)"[^<>]*>(.{1,300}?)</a>')
VAGUE_LABEL_PATTERN = re.compile(
    r"\b(ici|t[ée]l[ée]charg\w*|cliquez|lien|savoir plus|https?)\b", re.IGNORECASE
)
#: The post types that hold settings, or content that is imported with the pages that use it.
TECHNICAL_TYPE_PATTERN = re.compile(
    r"attachment|revision|custom_css|customize_changeset|oembed_cache|nav_menu_item|tribe_(venue|organizer)"
    rf"|{tablepress.POST_TYPE}|(wp_(?!navigation)|acf-|elementor_|et_).*"
)
#: The credit of a photograph, in the metadata that WordPress serializes with PHP.
CREDIT_PATTERN = re.compile(r'"(?:credit|copyright)";s:[1-9]\d*:"(.{1,300}?)";')
STATUS_NOTES = {
    "private": "Contenus privés dans WordPress.",
    "future": "Publications programmées dans WordPress, à programmer de nouveau.",
}
HIDDEN_PASSAGE_NOTE = (
    "Un passage était masqué, réservé, ou placé dans un module inconnu qui pouvait le réserver. Il est "
    "signalé dans le texte par « à vérifier »."
)
EXTERNAL_RULES_NOTE = (
    "Une extension réservait des contenus, et l’export ne dit pas lesquels : tous restent en brouillon. "
    "Pour l’éviter, rendez-les privés dans WordPress, mettez à la corbeille les pages et les règles de "
    "l’extension (dont « {} »), puis exportez de nouveau."
)
INCOMPLETE_NOTE = (
    "Reste en brouillon, car il y manque le contenu d’une extension de WordPress. Remplacez ou effacez "
    "chaque mention « à compléter », puis publiez."
)
UNPLACED_TABLES_NOTE = (
    "L’export ne dit pas dans quelles pages allaient ces tableaux TablePress : ce brouillon les réunit. "
    "Copiez chacun depuis son aperçu, et collez-le dans sa page."
)
CHANGED_NOTE = "Ce contenu a été modifié dans WordPress depuis son import : reportez la modification ici."
LATE_FILE_NOTE = (
    "Ce contenu, déjà importé, ne recevra pas les fichiers qui lui manquaient. Pour les y placer, annulez "
    "l’import précédent et recommencez."
)
COUNT_LABELS = {
    "post": "actualité",
    "page": "page",
    EVENT_TYPE: "événement",
    "draft": "brouillon",
    "image": "image",
    "document": "document",
    "category": "catégorie",
    "menu": "menu",
    "redirect": "redirection",
}


class Section(StrEnum):
    """The parts of the report, in order. All but the first have a row for each message, with its total."""

    TO_COMPLETE = "Pages à compléter"
    LEFT_OUT = "Non repris"
    HIDDEN = "Non publiés : brouillons et fichiers réservés à l’équipe"
    MINOR = "Pour information"


#: The section, the key of the subject, its name, and a French message.
Note = tuple[Section, str, str, str]


@dataclass(frozen=True)
class Location:
    """The primary key of what a post or a file became, and its URL if it has one."""

    pk: int
    url: str | None


@dataclass(frozen=True)
class Preview:
    counts: list[str]
    notes: list[Note]


@dataclass
class File:
    """A file to import. `path` is relative to the uploads folder, and `member` is its name in the archive."""

    path: str
    member: str
    attachment: Post | None = None
    #: The texts of the links to the file, and whether each post that uses it is public.
    labels: list[str] = field(default_factory=list)
    public_uses: list[bool] = field(default_factory=list)

    @property
    def key(self) -> str:
        return f"file:{self.path}"

    @property
    def kind(self) -> str:
        return "image" if _get_extension(self.path) in settings.WAGTAILIMAGES_EXTENSIONS else "document"

    @property
    def description(self) -> str:
        return self.attachment.get_meta("_wp_attachment_image_alt")[:255] if self.attachment else ""

    @property
    def caption(self) -> str:
        return normalize_line(self.attachment.excerpt) if self.attachment else ""

    @property
    def credit(self) -> str:
        """The author named after a © sign in the caption, or else in the metadata of the photograph."""
        metadata = self.attachment.get_meta("_wp_attachment_metadata") if self.attachment else ""
        credits = [self.caption.partition("©")[2], *CREDIT_PATTERN.findall(metadata)]
        return normalize_line(next(filter(None, credits), ""))[:120]

    @property
    def title(self) -> str:
        """The title typed in WordPress, or else the text of a link, or else the words of the file name."""
        stem = PurePosixPath(self.path).stem
        labels = (label for label in self.labels if not VAGUE_LABEL_PATTERN.search(label))
        titles = [self.attachment.title if self.attachment else "", self.description, *labels]
        for title in titles:
            if title not in ("", stem) and not is_file_name(title):
                return title[:255]
        words = normalize_line(re.sub("[-_]", " ", stem))
        capitalized = words[:1].upper() + words[1:]
        return capitalized[:255] or "Sans titre"

    @property
    def is_private(self) -> bool:
        """Whether no published post uses the file, or a plugin restricted it."""
        return not any(self.public_uses) or bool(self.attachment and self.attachment.restriction)


def get_upload_paths(url_path: str) -> list[str]:
    """Return the paths in the uploads folder that a decoded URL path may stand for, the exact one first."""
    is_file = UPLOADS_PATH in url_path or _get_extension(url_path) in EXTENSIONS
    path = normalize_unicode("NFC", UPLOADS_PREFIX_PATTERN.sub("", url_path, count=1)) if is_file else ""
    if not path:
        return []
    paths = [path]
    while (original := VARIANT_PATTERN.sub("", path)) != path:
        path = original
        paths.append(path)
    # WordPress registers the reduced copy of a large photo, but names its thumbnails after the original.
    paths.append(re.sub(r"(\.\w+)$", r"-scaled\1", path))
    # In a network of sites, the archive may hold the folder of one site only.
    return paths + [path.split("/", 2)[2] for path in paths if re.match(r"sites/\d+/", path)]


def format_counts(counts: Counter[str]) -> list[str]:
    return [format_count(counts[kind], label) for kind, label in COUNT_LABELS.items() if counts[kind]]


def _get_extension(path: str) -> str:
    return PurePosixPath(path).suffix[1:].lower()


def _is_dated_event(post: Post) -> bool:
    return post.type == EVENT_TYPE and read_date(post.get_meta("_EventStartDate")) is not None


class Plan:
    """What to import from an export and its archive.

    Args:
        members: The names of the files in the archive.
        imported_keys: What earlier imports of this site created, with the WordPress date of the last change.

    Attributes:
        posts: The articles, the events and the pages, each after its parent.
        notes: The things to check, in an ordered set.
    """

    def __init__(
        self, export: Export, members: Iterable[str], imported_keys: Mapping[str, datetime | None]
    ) -> None:
        self.export = export
        self.imported_keys = imported_keys
        self.notes: dict[Note, None] = {}
        self.posts = sorted(
            self._select_posts(), key=lambda post: (len(self._get_ancestors(post)), post.order, post.id)
        )
        self.html = {post.id: self._expand(post) for post in self.posts}
        self._restrict_posts()
        self._hold_incomplete_posts()
        self._report_unused_tables()
        links = ((urlsplit(post.link), post) for post in self.posts)
        self.posts_by_path = {unquote(link.path).rstrip("/"): post for link, post in links if not link.query}
        self.files: dict[str, File] = {}
        self.files_by_url: dict[str, File] = {}
        self.files_by_id: dict[int, File] = {}
        self._select_files(members)
        self._check_files()

    def warn(self, subject: Post | File | str, message: str, section: Section = Section.TO_COMPLETE) -> None:
        """Add a note to the report, unless it is about something that an earlier import dealt with."""
        if isinstance(subject, str):
            self.notes[section, "", subject, message] = None
        elif subject.key not in self.imported_keys:
            name = subject.title if isinstance(subject, Post) else subject.path
            self.notes[section, subject.key, name, message] = None

    def _select_posts(self) -> Iterable[Post]:
        parent_ids = {post.parent_id for post in self.export.posts.values() if post.type == "page"}
        for post in self.export.posts.values():
            if TECHNICAL_TYPE_PATTERN.fullmatch(post.type) or post.status == "auto-draft":
                continue
            elif post.status == "trash":
                self.warn(post, "Les contenus de la corbeille ne sont pas repris.", Section.MINOR)
            elif post.type not in ("post", "page") and not _is_dated_event(post):
                self.warn(
                    post,
                    f"Contenus du thème ou d’une extension de WordPress ({post.type}).",
                    Section.LEFT_OUT,
                )
            elif post.type != "page" or post.slug not in LIST_SLUGS or post.content or post.id in parent_ids:
                self._warn_about_settings(post)
                yield post
        for page in tablepress.gather_unnumbered_tables(self.export):
            self.warn(page, UNPLACED_TABLES_NOTE)
            yield page

    def _warn_about_settings(self, post: Post) -> None:
        if self.imported_keys.get(post.key, post.modified) != post.modified:
            self.notes[Section.TO_COMPLETE, post.key, post.title, CHANGED_NOTE] = None
        has_builder = post.get_meta("_elementor_data") or re.search(
            r"\[(et_pb|vc|fusion|siteorigin)_", post.content
        )
        for applies, section, message in (
            (
                post.is_repaired,
                Section.TO_COMPLETE,
                "Des caractères illisibles ont été remplacés : relisez le texte.",
            ),
            (post.has_acf_fields, Section.TO_COMPLETE, "Les champs personnalisés (ACF) ne sont pas repris."),
            (
                '"type"' in post.get_meta("_EventRecurrence"),
                Section.TO_COMPLETE,
                "Cet événement se répétait : seule sa première date est reprise.",
            ),
            (
                post.link.rstrip("/") == self.export.url,
                Section.TO_COMPLETE,
                "L’ancienne page d’accueil devient une page ordinaire.",
            ),
            (post.status in STATUS_NOTES, Section.HIDDEN, STATUS_NOTES.get(post.status, "")),
            (post.has_password, Section.HIDDEN, "Contenus protégés par un mot de passe dans WordPress."),
            (
                has_builder,
                Section.MINOR,
                "Les colonnes, les icônes et les images de fond ne sont pas reprises.",
            ),
            (post.has_comments, Section.MINOR, "Les commentaires ne sont pas repris."),
            (len(post.categories) > 1, Section.MINOR, "Seule la première catégorie est gardée."),
            (
                post.tags,
                Section.MINOR,
                "Les étiquettes ne sont pas reprises.",
            ),
        ):
            if applies:
                self.warn(post, message, section)

    def _expand(self, post: Post) -> str:
        """Return the HTML of a post. That of an event includes its poster and its price."""
        html = expand_content(post, self.export, partial(self.warn, post))
        if post.type == EVENT_TYPE and (poster := self.export.get_related(post, "_thumbnail_id")):
            html = f'<figure><img src="{escape(poster.file_url)}"></figure>{html}'
        if cost := post.get_meta("_EventCost"):
            html += f"<p>Tarif : {escape(cost)} {escape(post.get_meta('_EventCurrencySymbol'))}</p>"
        return html

    def _restrict_posts(self) -> None:
        """Keep as drafts the posts that were hidden in whole or in part, or that may have been."""
        traces = (
            EXTERNAL_RULES_NOTE.format(post.title)
            for post in self.export.posts.values()
            if post.status == "publish"
            and (
                post.type in restrictions.EXTERNAL_RULES_TYPES
                or restrictions.EXTERNAL_RULES_PATTERN.search(post.content)
            )
        )
        external_rules = next(traces, "")
        restricted_ids = {post.id for post in self.posts if post.restriction}
        for post in self.posts:
            ancestors = self._get_ancestors(post)
            if not post.restriction:
                has_restricted_parent = any(parent.id in restricted_ids for parent in ancestors)
                post.restriction = self._find_restriction(post, has_restricted_parent) or external_rules
            if post.restriction:
                self.warn(post, post.restriction, Section.HIDDEN)
            elif post.is_public and post.type == "page" and not all(p.is_public for p in ancestors):
                self.warn(post, "Son adresse contient le nom d’une page parente non publiée : déplacez-la.")

    def _hold_incomplete_posts(self) -> None:
        """Keep as drafts the posts that lost a plugin's content. Their files and menu entries are kept."""
        for post in self.posts:
            post.is_incomplete = plugins.MARK_START in self.html[post.id]
            if post.is_incomplete and post.is_public:
                self.warn(post, INCOMPLETE_NOTE)

    def _report_unused_tables(self) -> None:
        for table in self.export.posts.values():
            if table.type != tablepress.POST_TYPE:
                continue
            if not any(tablepress.is_displayed(table, html) for html in self.html.values()):
                self.warn(table, "Tableaux TablePress qui ne sont repris dans aucune page.", Section.LEFT_OUT)

    def _find_restriction(self, post: Post, has_restricted_parent: bool) -> str:
        """Return the French reason why a post must stay a draft, or ""."""
        if restrictions.HIDDEN_START in self.html[post.id]:
            return HIDDEN_PASSAGE_NOTE
        if restrictions.HIDDEN_ELEMENTOR_PATTERN.search(post.get_meta("_elementor_data")):
            return "Elementor en masquait une partie."
        if has_restricted_parent:
            return "Leur page parente était réservée."
        if re.fullmatch("(declaration-d-?)?accessibilite", post.slug):
            return "Cette déclaration décrit l’ancien site."
        return ""

    def _get_ancestors(self, post: Post) -> list[Post]:
        ancestors: dict[int, Post] = {}
        while post.parent_id in self.export.posts and post.parent_id not in ancestors:
            post = self.export.posts[post.parent_id]
            ancestors[post.id] = post
        return list(ancestors.values())

    def _select_files(self, members: Iterable[str]) -> None:
        """Select the files of the media library, and the other files that a post links to.

        The rest of the archive is left out: plugins keep backups and the attachments of forms there.
        """
        members_by_path = {}
        for member in members:
            if not re.search(r"(^|/)(\.|__MACOSX|index\.(php|html)$)|/$", member):
                name = normalize_unicode("NFC", member).replace("\\", "/")
                path = re.sub(r"^(.*?/)??uploads/|^[^/]+/(?=\d{4}/\d\d/)", "", name, count=1)
                members_by_path[path] = member
        for post in self.export.posts.values():
            if post.type == "attachment":
                url_path = unquote(post.file_url)
                stored = post.get_meta("_wp_attached_file")
                paths = [
                    url_path.partition(UPLOADS_PATH)[2],
                    stored,
                    *get_upload_paths(urlsplit(url_path).path)[:1],
                ]
                paths = [normalize_unicode("NFC", path) for path in paths if path] or [post.title]
                member = next(filter(None, map(members_by_path.get, paths)), "")
                file = File(paths[0], member, post)
                self.files[file.path] = file
                self.files_by_id[post.id] = file
                self.files_by_url |= dict.fromkeys(paths, file)
        for post in self.export.posts.values():
            if post.id in self.html or post.type == "nav_menu_item":
                self._record_file_uses(
                    post, self.html.get(post.id, post.get_meta("_menu_item_url")), members_by_path
                )
            elif not TECHNICAL_TYPE_PATTERN.fullmatch(post.type):  # It is left out, but may be confidential.
                self._record_file_uses(post, post.content, {})
        originals = {get_upload_paths(UPLOADS_PATH + path)[-1] for path in self.files}
        unused = (
            path for path in members_by_path if get_upload_paths(UPLOADS_PATH + path)[-1] not in originals
        )
        for folder, count in Counter(str(PurePosixPath(path).parent) for path in unused).items():
            self.warn(
                f"{folder} ({count})", "Fichiers non repris : aucun contenu ne les utilise.", Section.MINOR
            )

    def _check_files(self) -> None:
        for file in self.files.values():
            if not file.member:
                self.warn(file, "Ces fichiers ne sont pas dans l’archive.", Section.LEFT_OUT)
            elif _get_extension(file.path) not in EXTENSIONS:
                self.warn(
                    file, "Le site n’accepte pas ces formats : convertissez les fichiers.", Section.LEFT_OUT
                )
                file.member = ""
            elif file.is_private:
                self.warn(file, "Fichiers réservés, ou qu’aucun contenu publié n’utilise.", Section.HIDDEN)

    def _record_file_uses(self, post: Post, html: str, members_by_path: dict[str, str]) -> None:
        labels = {url: html_to_text(label) for url, label in reversed(LINK_PATTERN.findall(html))}
        thumbnail = self.get_thumbnail(post)
        used = [thumbnail] if thumbnail else []
        for url in map("".join, URL_ATTRIBUTE_PATTERN.findall(f">{html}")):
            local_url = self.localize(unescape(url), post)
            file = self.find(local_url)
            paths = self._get_upload_paths(local_url)
            path = next((path for path in reversed(paths) if path in members_by_path), None)
            if path and not file:
                file = File(path, members_by_path[path])
                self.files[path] = file
                self.files_by_url[path] = file
            if isinstance(file, File):
                file.public_uses.append(post.is_public)
                if url in labels and post.is_public:
                    file.labels.append(labels[url])
                used.append(file)
        if post.key in self.imported_keys and any(f.member and f.key not in self.imported_keys for f in used):
            self.notes[Section.TO_COMPLETE, post.key, post.title, LATE_FILE_NOTE] = None

    def localize(self, url: str, post: Post) -> str:
        """Return a URL of the old site without its host, and any other URL in its absolute form."""
        try:
            parts = urlsplit(
                url if url.startswith("#") else urljoin(post.link or self.export.url, url.strip())
            )
        except ValueError:
            return ""
        if (parts.hostname or "").removeprefix("www.") == re.split("[/:]", self.export.site)[0]:
            parts = parts._replace(scheme="", netloc="", path=f"/{parts.path.lstrip('/')}")
        return urlunsplit(parts)

    def _is_own(self, local_url: str) -> bool:
        return (
            local_url.startswith("/")
            or (urlsplit(local_url).hostname or "").removeprefix("www.") in self.export.hosts
        )

    def _get_upload_paths(self, local_url: str) -> list[str]:
        """Return the paths that a URL may stand for. On a host that the site never had, it must be a picture.

        Such a host may be a CDN. But a link to another site's "2024/03/rapport.pdf" must not lead to ours.
        """
        path = unquote(urlsplit(local_url).path)
        is_picture = _get_extension(path) in settings.WAGTAILIMAGES_EXTENSIONS
        return get_upload_paths(path) if is_picture or self._is_own(local_url) else []

    def find(self, local_url: str) -> Post | File | None:
        """Return the post or the file at a URL that `localize()` gave."""
        file = next(filter(None, map(self.files_by_url.get, self._get_upload_paths(local_url))), None)
        if file or not self._is_own(local_url):
            return file
        parts = urlsplit(local_url)
        path = unquote(parts.path).rstrip("/")
        for name, value in parse_qsl(parts.query):
            if name not in ID_PARAMETERS or not value.isdecimal():
                continue
            if post := self.export.posts.get(int(value[:18])):
                return self.files_by_id.get(post.id) or post
        return self.posts_by_path.get(path) if path else None

    def get_thumbnail(self, post: Post) -> File | None:
        """Return the featured image of a post."""
        attachment = self.export.get_related(post, "_thumbnail_id")
        file = self.files_by_id.get(attachment.id) if attachment else None
        return file if file and file.kind == "image" else None

    def convert(self, post: Post, locate: Callable[[Post | File], Location | None]) -> list[dict]:
        """Return the body of a post. `locate` gives the primary key and the URL of what a source became."""

        def resolve(url: str) -> Target:
            url = self.localize(url, post)
            source = self.find(url)
            location = locate(source) if source else None
            if source is None or location is None:
                if UPLOADS_PATH in url and self._is_own(url):
                    self.warn(post, MISSING_FILE_NOTE.format(unquote(url)[:200]))
                return Target(url)
            url = location.url or url
            if isinstance(source, Post):
                return Target(url, "page", location.pk, source.title)
            description = source.description if source.kind == "image" else source.title
            return Target(url, source.kind, location.pk, description)

        file = self.get_thumbnail(post)
        if post.get_meta("_thumbnail_id") not in ("", "0", "-1") and not (file and locate(file)):
            self.warn(post, "Son image mise en avant est manquante.")
        return Converter(resolve, partial(self.warn, post)).convert(self.html[post.id])

    def preview(self) -> Preview:
        """Return the counts and the notes that the import should give, before the files are checked."""
        posts = [post for post in self.posts if post.key not in self.imported_keys]
        files = [file for file in self.files.values() if file.member and file.key not in self.imported_keys]
        keys = set(self.imported_keys)
        keys.update(post.key for post in posts)
        keys.update(file.key for file in files)
        for post in posts:
            self.convert(post, lambda source: Location(1, "") if source.key in keys else None)
        counts = Counter(post.type if post.goes_live else "draft" for post in posts)
        counts.update(file.kind for file in files)
        return Preview(format_counts(counts), list(self.notes))
