"""The plan of an import: its pages and files, where each old URL leads, and what cannot be converted."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from html import unescape
from pathlib import PurePosixPath
from urllib.parse import parse_qsl, unquote, urljoin, urlsplit, urlunsplit

from django.conf import settings

from cms.core.cleaners import normalize_line, normalize_unicode
from cms.core.french import format_count
from cms.core.rich_text import html_to_text
from cms.site.pages.rules import is_file_name
from cms.site.wordpress.content import Converter, Target
from cms.site.wordpress.shortcodes import expand_content
from cms.site.wordpress.wxr import Export, Post

UPLOADS_PATH = "/wp-content/uploads/"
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
    r"attachment|revision|custom_css|customize_changeset|oembed_cache|(wp_|acf-|elementor_|et_pb_).*"
)
#: The credit of a photograph, in the metadata that WordPress serializes with PHP.
CREDIT_PATTERN = re.compile(r'"(?:credit|copyright)";s:[1-9]\d*:"(.{1,300}?)";')
STATUS_NOTES = {
    "private": "Contenu privé dans WordPress : il reste en brouillon.",
    "future": "Publication programmée dans WordPress : elle reste en brouillon, à programmer de nouveau.",
}
CHANGED_NOTE = "Ce contenu a été modifié dans WordPress depuis son import : reportez la modification ici."
LATE_FILE_NOTE = (
    "Ce contenu, déjà importé, ne recevra pas les fichiers qui lui manquaient. Pour les y placer, annulez "
    "l’import précédent et recommencez."
)
COUNT_LABELS = {
    "post": "actualité",
    "page": "page",
    "draft": "brouillon",
    "image": "image",
    "document": "document",
    "category": "catégorie",
    "redirect": "redirection",
}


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
        words = normalize_line(re.sub("[-_]", " ", stem))
        default = words[:1].upper() + words[1:] or "Sans titre"
        return next(
            (title for title in titles if title not in ("", stem) and not is_file_name(title)), default
        )[:255]

    @property
    def is_private(self) -> bool:
        """Whether this is a document that no published post uses, which the search must not reveal."""
        return self.kind == "document" and not any(self.public_uses)


def get_upload_paths(url_path: str) -> list[str]:
    """Return the paths in the uploads folder that a decoded URL path may stand for, the exact one first."""
    path = normalize_unicode("NFC", url_path.partition(UPLOADS_PATH)[2])
    paths = [path] if path else []
    while (original := VARIANT_PATTERN.sub("", path)) != path:
        paths.append(path := original)
    # WordPress registers the reduced copy of a large photo, but names its thumbnails after the original.
    return [*paths, re.sub(r"(\.\w+)$", r"-scaled\1", path)] if paths else []


def format_counts(counts: Counter[str]) -> list[str]:
    return [format_count(counts[kind], label) for kind, label in COUNT_LABELS.items() if counts[kind]]


def _get_extension(path: str) -> str:
    return PurePosixPath(path).suffix[1:].lower()


class Plan:
    """What to import from an export and its archive.

    Args:
        members: The names of the files in the archive.
        imported_keys: What earlier imports of this site created, with the WordPress date of the last change.

    Attributes:
        posts: The articles and the pages, each after its parent.
        notes: The (key, subject, French message) of each thing to check, in an ordered set.
    """

    def __init__(
        self, export: Export, members: Iterable[str], imported_keys: Mapping[str, datetime | None]
    ) -> None:
        self.export, self.imported_keys = export, imported_keys
        self.notes: dict[tuple[str, str, str], None] = {}
        self.posts = sorted(
            self._select_posts(), key=lambda post: (len(self._get_ancestors(post)), post.order, post.id)
        )
        self.html = {post.id: expand_content(post, export, partial(self.warn, post)) for post in self.posts}
        links = ((urlsplit(post.link), post) for post in self.posts)
        self.posts_by_path = {unquote(link.path).rstrip("/"): post for link, post in links if not link.query}
        self.files: dict[str, File] = {}
        self.files_by_id: dict[int, File] = {}
        self._select_files(members)
        self._check_files()

    def warn(self, subject: Post | File | str, message: str) -> None:
        """Add a note to the report, unless it is about something that an earlier import dealt with."""
        if isinstance(subject, str):
            self.notes["", subject, message] = None
        elif subject.key not in self.imported_keys:
            self.notes[subject.key, subject.title if isinstance(subject, Post) else subject.path, message] = (
                None
            )

    def _select_posts(self) -> Iterable[Post]:
        for post in self.export.posts.values():
            if post.type == "nav_menu_item":
                self.warn("Menus", "Les menus de WordPress ne sont pas repris : composez celui du site.")
            elif TECHNICAL_TYPE_PATTERN.fullmatch(post.type) or post.status == "auto-draft":
                continue
            elif post.type not in ("post", "page"):
                self.warn(post, f"Ce contenu d’une extension de WordPress n’est pas repris ({post.link}).")
            elif post.status == "trash":
                self.warn(post, "Ce contenu était dans la corbeille : il n’est pas repris.")
            else:
                self._warn_about_settings(post)
                self._warn_about_ancestors(post)
                yield post

    def _warn_about_settings(self, post: Post) -> None:
        if self.imported_keys.get(post.key, post.modified) != post.modified:
            self.notes[post.key, post.title, CHANGED_NOTE] = None
        if post.status in STATUS_NOTES:
            self.warn(post, STATUS_NOTES[post.status])
        if post.has_password:
            self.warn(post, "Contenu protégé par un mot de passe dans WordPress : il reste en brouillon.")
        if post.comment_count:
            self.warn(post, f"Les commentaires ne sont pas repris ({post.comment_count}).")
        if post.get_meta("_elementor_data"):
            self.warn(post, "La mise en page Elementor n’est pas reprise : vérifiez le texte.")
        if any(value.startswith("field_") for values in post.meta.values() for value in values):
            self.warn(post, "Les champs personnalisés (ACF) ne sont pas repris.")
        if post.link.rstrip("/") == self.export.url:
            self.warn(post, "L’ancienne page d’accueil devient une page ordinaire.")
        if len(post.categories) > 1:
            self.warn(
                post, f"Seule la première catégorie est gardée : {', '.join(post.categories.values())}."
            )
        if post.tags:
            self.warn("Étiquettes", "Elles ne sont pas reprises : leurs adresses mènent aux actualités.")

    def _warn_about_ancestors(self, post: Post) -> None:
        if post.is_public and post.type == "page" and not all(p.is_public for p in self._get_ancestors(post)):
            self.warn(post, "Son adresse contient le nom d’une page parente non publiée : déplacez-la.")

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
                members_by_path[re.sub(r"^(.*?/)??uploads/|^[^/]+/(?=\d{4}/\d\d/)", "", name, count=1)] = (
                    member
                )
        for post in self.export.posts.values():
            if post.type == "attachment":
                path = unquote(post.file_url).partition(UPLOADS_PATH)[2] or post.get_meta("_wp_attached_file")
                path = normalize_unicode("NFC", path or post.title)
                file = self.files[path] = File(path, members_by_path.get(path, ""), post)
                self.files_by_id[post.id] = file
                if parent := self.export.posts.get(post.parent_id):
                    file.public_uses.append(parent.is_public)
        for post in self.export.posts.values():
            if post.id in self.html:
                self._record_file_uses(post, self.html[post.id], members_by_path)
            elif not TECHNICAL_TYPE_PATTERN.fullmatch(post.type):  # It is left out, but may be confidential.
                self._record_file_uses(post, post.content, {})
        originals = {get_upload_paths(UPLOADS_PATH + path)[-1] for path in self.files}
        unused = (
            path for path in members_by_path if get_upload_paths(UPLOADS_PATH + path)[-1] not in originals
        )
        for folder, count in Counter(str(PurePosixPath(path).parent) for path in unused).items():
            self.warn(
                f"Dossier {folder}", f"Fichiers non repris, car aucun contenu ne les utilise : {count}."
            )

    def _check_files(self) -> None:
        extensions = [*settings.WAGTAILIMAGES_EXTENSIONS, *settings.WAGTAILDOCS_EXTENSIONS]
        for file in self.files.values():
            if not file.member:
                self.warn(file, "Ce fichier n’est pas dans l’archive.")
            elif _get_extension(file.path) not in extensions:
                self.warn(file, "Le site n’accepte pas ce format : convertissez ce fichier, puis ajoutez-le.")
                file.member = ""
            elif file.is_private:
                self.warn(file, "Aucun contenu publié n’utilise ce document : il est réservé à l’équipe.")

    def _record_file_uses(self, post: Post, html: str, members_by_path: dict[str, str]) -> None:
        labels = {url: html_to_text(label) for url, label in reversed(LINK_PATTERN.findall(html))}
        used = [thumbnail] if (thumbnail := self.get_thumbnail(post)) else []
        for url in map("".join, URL_ATTRIBUTE_PATTERN.findall(f">{html}")):
            local_url = self._localize(unescape(url), post)
            file = self._find(local_url)
            paths = get_upload_paths(unquote(urlsplit(local_url).path)) if local_url.startswith("/") else []
            if not file and (path := next((path for path in paths[::-1] if path in members_by_path), None)):
                file = self.files[path] = File(path, members_by_path[path])
            if isinstance(file, File):
                file.public_uses.append(post.is_public)
                file.labels += [labels[url]] if url in labels and post.is_public else []
                used.append(file)
        if post.key in self.imported_keys and any(f.member and f.key not in self.imported_keys for f in used):
            self.notes[post.key, post.title, LATE_FILE_NOTE] = None

    def _localize(self, url: str, post: Post) -> str:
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

    def _find(self, local_url: str) -> Post | File | None:
        if not local_url.startswith("/"):
            return None
        parts = urlsplit(local_url)
        path = unquote(parts.path)
        for name, value in parse_qsl(parts.query):
            if (
                name in ID_PARAMETERS
                and value.isdecimal()
                and (post := self.export.posts.get(int(value[:18])))
            ):
                return self.files_by_id.get(post.id) or post
        files = (self.files[upload] for upload in get_upload_paths(path) if upload in self.files)
        return next(files, None) or (self.posts_by_path.get(path.rstrip("/")) if path != "/" else None)

    def get_thumbnail(self, post: Post) -> File | None:
        """Return the featured image of a post."""
        number = post.get_meta("_thumbnail_id")[:18]
        file = self.files_by_id.get(int(number)) if number.isdecimal() else None
        return file if file and file.kind == "image" else None

    def convert(self, post: Post, get_pk: Callable[[Post | File], int | None]) -> list[dict]:
        """Return the body of a post. `get_pk` gives the primary key of what a post or a file became."""

        def resolve(url: str) -> Target:
            url = self._localize(url, post)
            source = self._find(url)
            if not (pk := source and get_pk(source)):
                if UPLOADS_PATH in url and url.startswith("/"):
                    self.warn(post, f"Le fichier {unquote(url)[:200]} est manquant.")
                return Target(url)
            if isinstance(source, Post):
                return Target(url, "page", pk, source.title)
            return Target(
                url, source.kind, pk, source.description if source.kind == "image" else source.title
            )

        return Converter(resolve, partial(self.warn, post)).convert(self.html[post.id])

    def preview(self) -> tuple[list[str], list[tuple[str, str, str]]]:
        """Return the counts and the notes that the import should give, before the files are checked."""
        posts = [post for post in self.posts if post.key not in self.imported_keys]
        files = [file for file in self.files.values() if file.member and file.key not in self.imported_keys]
        keys = {*self.imported_keys, *(source.key for source in (*posts, *files))}
        for post in posts:
            self.convert(post, lambda source: int(source.key in keys))
        counts = Counter(post.type if post.is_public else "draft" for post in posts)
        return format_counts(counts + Counter(file.kind for file in files)), list(self.notes)
