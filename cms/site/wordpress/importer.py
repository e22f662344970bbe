"""The writing of an import's plan to the site.

Each record is created in its own transaction, with its `ImportedItem`. The site therefore stays writable
meanwhile, and an interrupted import goes on where it stopped. Files are stored and texts converted before the
transaction starts, because SQLite has one writer at a time.
"""

from __future__ import annotations

import logging
import re
import zipfile
from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial
from math import ceil
from pathlib import PurePosixPath
from typing import cast
from urllib.parse import urlencode, urljoin, urlsplit

from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.db.models import Model, Q
from django.utils.functional import cached_property
from django.utils.text import slugify
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents import get_document_model
from wagtail.documents.forms import get_document_form
from wagtail.images import get_image_model
from wagtail.models import Collection, Page
from wagtail.utils.file import hash_filelike

from cms.backoffice.file_types import CORRUPT_ARCHIVE_ERRORS
from cms.core.cleaners import MAX_URL_LENGTH, fold_text, normalize_line
from cms.core.locks import lock_record
from cms.core.page_addresses import find_free_slug, is_view_path
from cms.site.pages.images.image_uploads import SafeImageField
from cms.site.pages.models import (
    EventIndexPage,
    EventPage,
    ImageCredit,
    NetworkSettings,
    NewsCategory,
    NewsIndexPage,
    NewsPage,
    StandardPage,
)
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from cms.site.pages.restrictions.team_collections import get_or_create_team_collection
from cms.site.pages.sections.site_section_creation import get_or_create_section, publish_new_section
from cms.site.pages.sections.site_sections import get_home_page
from cms.site.wordpress.content import abridge
from cms.site.wordpress.menus import build_menu
from cms.site.wordpress.models import MENU_KEY, ImportedItem, WordPressImport
from cms.site.wordpress.plan import EVENT_TYPE, LIST_SLUGS, File, Location, Plan, Section, format_counts
from cms.site.wordpress.wxr import UNTITLED, Post, read_date

logger = logging.getLogger(__name__)

PRIVATE_COLLECTION_NAME = "WordPress : documents non publiés"
MAX_PATH_LENGTH = 255
#: The default length of WordPress's lists.
POSTS_PER_PAGE = 10
INDEX_MODELS = {"post": NewsIndexPage, EVENT_TYPE: EventIndexPage}
#: The type of the posts that a menu item lists, by the kind of the item and of its object.
ARCHIVE_TYPES = {("taxonomy", "category"): "post", ("post_type_archive", EVENT_TYPE): EVENT_TYPE}
#: The usual slugs of the legal pages, by the field of NetworkSettings that names ours.
LEGAL_SLUGS = {
    "legal_page": r"(credits-(et-)?)?(mentions?|informations)-legales?(-.*)?|legal-notice",
    "privacy_page": r"(politique-de-)?(confidentialite|(protection-des-)?donnees(-personnelles)?)(-\d)?"
    r"|privacy(-policy)?|rgpd",
}


class Importer:
    def __init__(self, batch: WordPressImport, plan: Plan, archive: zipfile.ZipFile) -> None:
        self.batch = batch
        self.plan = plan
        self.archive = archive
        self.home = get_home_page()
        self.load_items()
        self.document_form = get_document_form(get_document_model(), fields=["file"])

    def load_items(self) -> None:
        """Read what has been imported, and forget what a step that was rolled back had created."""
        self.items = {item.key: item for item in ImportedItem.objects.filter(batch__site=self.batch.site)}
        self.indexes: dict[str, Page] = {}

    def run(self) -> None:
        """Import the files, then create every page before any text, because texts link to pages."""
        steps: list[tuple[Callable[..., None], File | Post]] = []
        steps += [(self.import_file, file) for file in self.plan.files.values() if file.member]
        steps += [(self.create_page, post) for post in self.plan.posts]
        steps += [(self.fill_page, post) for post in self.plan.posts]
        steps += [(self.redirect_post, post) for post in self.plan.export.posts.values()]
        for done, (step, source) in enumerate(steps):
            if done % 10 == 0:
                WordPressImport.objects.filter(pk=self.batch.pk).update(
                    steps_done=done, steps_total=len(steps)
                )
            try:
                step(source)
            except Exception:
                logger.exception(
                    "L’import WordPress n’a pas pu reprendre un contenu (%s, %s)", self.batch.pk, source.key
                )
                self.plan.warn(source, "Une erreur technique a empêché sa reprise : ajoutez-le à la main.")
                self.load_items()
        for old_path, link in dict(self.get_archive_redirects()).items():
            self.add_redirect(old_path, link)
        self.fill_menu()

    def get_counts(self) -> list[str]:
        """Return the French counts of what this import created."""
        kinds = {post.key: post.type if post.goes_live else "draft" for post in self.plan.posts}
        kinds |= {file.key: file.kind for file in self.plan.files.values()}
        keys = (key for key, item in self.items.items() if item.batch_id == self.batch.pk)
        return format_counts(Counter(kinds.get(key) or key.partition(":")[0] for key in keys))

    def remember(self, key: str, record: Model, post: Post | None = None) -> None:
        self.items[key] = self.batch.items.create(
            key=key,
            record=record,
            post_id=post.id if post else None,
            post_modified_at=post.modified if post else None,
        )

    def get_record(self, key: str) -> Model | None:
        """Return what a key was imported as, or None if it was not imported or has been deleted."""
        return self.items[key].record if key in self.items else None

    def import_file(self, file: File) -> None:
        """Import a file that passes the checks of an ordinary upload, and report any other."""
        if file.key in self.items:
            return
        try:
            upload = self.read_file(file)
            record = self.make_record(upload, file)
        except ValidationError as error:
            self.plan.warn(file, f"Fichier refusé. {error.messages[0]}", Section.LEFT_OUT)
            return
        record.title = file.title
        record.uploaded_by_user = self.batch.created_by
        record.file_size = upload.size
        record.file_hash = hash_filelike(upload)
        record.file.save(record.file.name, record.file.file, save=False)
        with transaction.atomic():
            record.save()
            if file.kind == "image" and file.credit:
                ImageCredit.objects.create(image=record, author=file.credit)
            self.remember(file.key, record, file.attachment)

    def read_file(self, file: File) -> SimpleUploadedFile:
        entry = self.archive.getinfo(file.member)
        if entry.file_size > settings.WAGTAILDOCS_MAX_UPLOAD_SIZE:
            raise ValidationError("Il est trop volumineux.")
        try:
            # Only these two methods are decompressed within the size that the archive declares.
            if entry.compress_type in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
                with self.archive.open(entry) as member:
                    return SimpleUploadedFile(PurePosixPath(file.path).name, member.read(entry.file_size))
        except CORRUPT_ARCHIVE_ERRORS:
            pass
        raise ValidationError("Il est illisible dans l’archive : compressez de nouveau le dossier.")

    def make_record(self, upload: SimpleUploadedFile, file: File) -> Model:
        collection = self.private_collection if file.is_private else Collection.get_first_root_node()
        if file.kind == "image":
            return get_image_model()(
                file=SafeImageField().clean(upload), description=file.description, collection=collection
            )
        upload.name = upload.name[-80:]
        form = self.document_form({"collection": collection.pk}, {"file": upload})
        if not form.is_valid():
            raise ValidationError(form.errors)
        return get_document_model()(file=upload, collection=collection)

    @cached_property
    def private_collection(self) -> Collection:
        return get_or_create_team_collection(PRIVATE_COLLECTION_NAME)

    def get_index(self, post_type: str) -> Page:
        """Return the news section or the agenda. If it has never been published, it is now."""
        if post_type not in self.indexes:
            self.indexes[post_type] = get_or_create_section(INDEX_MODELS[post_type], self.batch.created_by)
            publish_new_section(self.indexes[post_type])
        return self.indexes[post_type]

    def replace_legal_page(self, post: Post) -> bool:
        """Put an empty page in place of the untouched legal draft that a post stands for, if there is one."""
        if post.type != "page" or not post.is_public:
            return False
        for name, pattern in LEGAL_SLUGS.items():
            if not re.fullmatch(pattern, post.slug):
                continue
            draft = getattr(NetworkSettings.load(), name)
            # A prefilled page has no owner, unlike one that was imported.
            if draft and not (draft.live or draft.latest_revision_id or draft.owner_id or draft.numchild):
                page = draft.specific_class(
                    title=post.title, slug=draft.slug, owner=self.batch.created_by, live=False
                )
                draft.delete()
                Page.objects.get(pk=self.home.pk).add_child(instance=page)
                NetworkSettings.objects.update(**{name: page})
                self.plan.warn(
                    post, "Ce texte remplace le modèle : vérifiez l’hébergeur et les cookies qu’il cite."
                )
                self.remember(post.key, page, post)
                return True
        return False

    def get_public_related(self, post: Post, name: str) -> Post | None:
        related = self.plan.export.get_related(post, name)
        return related if related and related.is_public else None

    def make_event(self, post: Post) -> EventPage:
        """Return an event of The Events Calendar, at the hours that the old site displayed."""
        venue = self.get_public_related(post, "_EventVenueID")
        organiser = self.get_public_related(post, "_EventOrganizerID")
        starts_at = read_date(post.get_meta("_EventStartDate"))
        ends_at = read_date(post.get_meta("_EventEndDate")) or starts_at
        url = post.get_meta("_EventURL")
        if not re.match("https?://", url) or len(url) > MAX_URL_LENGTH:
            url = ""
        place = ""
        address = ""
        if venue:
            place = venue.title
            town = f"{venue.get_meta('_VenueZip')} {venue.get_meta('_VenueCity')}"
            address = f"{venue.get_meta('_VenueAddress')}\n{town}"
        return EventPage(
            place=place[:200],
            address=address.strip()[:300],
            starts_at=starts_at,
            ends_at=max(starts_at, ends_at),
            all_day=post.get_meta("_EventAllDay") in ("yes", "1"),
            cancelled=post.get_meta("_tribe_events_status") in ("canceled", "postponed"),
            cancelled_note=post.get_meta("_tribe_events_status_reason")[:200],
            organiser=organiser.title[:160] if organiser else "",
            external_url=url,
        )

    @transaction.atomic
    def create_page(self, post: Post) -> None:
        """Create an empty draft, with the post's slug unless another page or a screen of the site has it."""
        if post.key in self.items or self.replace_legal_page(post):
            return
        if post.type == "page":
            parent = self.get_record(f"post:{post.parent_id}")
            page = StandardPage()
            parent = parent if parent and parent.specific_class is StandardPage else self.home
        else:
            parent = self.get_index(post.type)
            page = (
                NewsPage(category=self.get_category(post)) if post.type == "post" else self.make_event(post)
            )
        parent = lock_record(cast(Page, parent), Page.objects)
        slug = slugify(fold_text(post.slug or post.title))[:200] or f"page-{post.id}"
        page.slug = find_free_slug(parent, slug)
        page.title = post.title
        page.owner = self.batch.created_by
        page.live = False
        self.remember(post.key, parent.add_child(instance=page), post)

    def get_category(self, post: Post) -> NewsCategory | None:
        for slug, name in post.categories.items():
            if slug not in ("non-classe", "uncategorized"):
                slug = slugify(slug)[:60] or "categorie"
                name = name[:60]
                category = NewsCategory.objects.filter(Q(slug=slug) | Q(name=name)).first()
                if category is None and f"category:{slug}" not in self.items:
                    category = NewsCategory.objects.create(slug=slug, name=name)
                    self.remember(f"category:{slug}", category)
                return category
        return None

    def locate(self, source: Post | File) -> Location | None:
        record = self.get_record(source.key)
        return Location(record.pk, getattr(record, "url", "")) if record else None

    def fill_page(self, post: Post) -> None:
        if post.key in self.items and post.key not in self.plan.imported_keys:
            self.save_text(post, self.items[post.key], self.plan.convert(post, self.locate))
        elif post.restriction and getattr(self.get_record(post.key), "live", False):
            message = f"Déjà en ligne ici. {post.restriction}"
            self.plan.notes[Section.TO_COMPLETE, post.key, post.title, message] = None

    @transaction.atomic
    def save_text(self, post: Post, item: ImportedItem, body: list[dict]) -> None:
        """Give a page its text, and make it live if the post was public, lost nothing and meets the rules.

        This does not call publish(), which would date the page from today and resize all its images.
        """
        if item.record is None:
            return
        page = type(item.record).objects.filter(pk=item.object_id).first()
        if page is None or page.latest_revision_id:
            return
        file = self.plan.get_thumbnail(post)
        image = self.get_record(file.key) if file else None
        warn = partial(self.plan.warn, post)
        excerpt = abridge(
            normalize_line(post.excerpt),
            400 if post.type == "page" else 300,
            partial(warn, section=Section.MINOR),
        )
        if post.type == "post":
            page.summary = excerpt
            page.image = image
            page.image_caption = (
                abridge(file.caption.partition("©")[0].strip(), 250, warn) if file and image else ""
            )
            page.published_on = post.date.date() if post.date and post.status != "draft" else None
        elif post.type == EVENT_TYPE:
            page.share_image = image
            page.summary = excerpt
        else:
            page.share_image = image
            page.introduction = excerpt
        page.body = page.body.stream_block.to_python(body)
        page.search_description = post.get_meta("_yoast_wpseo_metadesc")
        revision = page.save_revision(user=self.batch.created_by, clean=False)
        errors = page.get_publication_errors() if post.goes_live else []
        if errors:
            post.is_incomplete = True
            warn(" ".join(["Cette page reste en brouillon.", *errors]))
        if post.goes_live:
            page.live = True
            page.live_revision = revision
            page.has_unpublished_changes = False
            page.first_published_at = post.date or revision.created_at
            page.last_published_at = post.modified or page.first_published_at
        page.save(clean=False)
        item.revision_id = revision.pk
        item.save(update_fields=["revision_id"])

    def redirect_post(self, post: Post) -> None:
        """Redirect the permalink of a post, and its former ones. The middleware redirects "?p=" and files."""
        link = urlsplit(post.link)
        old_path = link.path.rstrip("/")
        if link.query or not old_path:
            return
        file = self.plan.files_by_id.get(post.id)
        if post.type == "attachment" and file and file.key in self.items:
            self.add_redirect(old_path, f"/?attachment_id={post.id}")
        elif page := self.get_record(post.key):
            is_moved = post.type == "page" and post.is_public and _get_path(page) == f"{old_path}-2/"
            if not self.add_redirect(old_path, page) or is_moved:
                self.plan.warn(
                    post, f"L’adresse {link.path} est déjà prise. Ce contenu est à {_get_path(page)}."
                )
            for slug in post.meta.get("_wp_old_slug", []):
                self.add_redirect(f"{old_path.rpartition('/')[0]}/{slug}", page)

    @transaction.atomic
    def fill_menu(self) -> None:
        """Give the site the main menu of WordPress, unless it has its own or has had it."""
        layout = MenuAndFooterSettings.for_network(NetworkSettings.load())
        if MENU_KEY in self.items:
            return
        if layout.menu:
            self.plan.warn("Menu", "Le site a déjà son menu : il est conservé.", Section.LEFT_OUT)
        elif menu := build_menu(self.plan, self.get_menu_link, self.indexes.values()):
            layout.menu = menu
            layout.save()
            self.remember(MENU_KEY, layout)

    def get_menu_link(self, item: Post) -> dict:
        """Return the link block for a menu item or a page. It is empty if it leads to nothing public."""
        export = self.plan.export
        kind = item.get_meta("_menu_item_type")
        source = {"": item, "post_type": export.get_related(item, "_menu_item_object_id")}.get(kind)
        url = self.plan.localize(source.link if source else item.get_meta("_menu_item_url") or "#", item)
        source = source or self.plan.find(url)
        slug = url.strip("/").rpartition("/")[2]
        page = self.get_record(source.key) if isinstance(source, Post) and source.is_public else None
        list_type = ARCHIVE_TYPES.get((kind, item.get_meta("_menu_item_object")))
        if not list_type and url.startswith("/"):
            list_type = LIST_SLUGS.get(slug)
        if url and url.rstrip("/") == urlsplit(export.url).path:
            page = self.home
        # The old URL of a file stays valid once the domain name leads to this site.
        is_url = isinstance(source, File) if source else url.startswith(("http://", "https://"))
        if not page and list_type:
            page = self.indexes.get(list_type)
        label = item.title
        if label == UNTITLED:
            label = getattr(source or page, "title", UNTITLED)
        return {
            "label": label[:80],
            "page": page.pk if page else None,
            "url": urljoin(export.url, url) if is_url and not page else "",
        }

    def get_archive_redirects(self) -> Iterator[tuple[str, str]]:
        """Yield the old and new paths of the feed and of the lists of articles and of events."""
        export = self.plan.export
        root = urlsplit(export.url).path
        types = {post.type for post in self.plan.posts if post.is_public}
        yield from (
            (f"{root}/{slug}", _get_path(self.get_index(kind)))
            for slug, kind in LIST_SLUGS.items()
            if kind in types
        )
        posts = [post for post in self.plan.posts if post.type == "post" and post.is_public]
        if not posts:
            return
        index = _get_path(self.get_index("post"))
        used = NewsCategory.objects.filter(pk__in=NewsPage.objects.live().values("category"))
        slugs = {name: slug for slug, name in used.values_list("slug", "name")}
        yield f"{root}/feed", f"{index}flux.rss"
        page_count = ceil(len(posts) / POSTS_PER_PAGE)
        yield from ((f"{root}/page/{number}", index) for number in range(2, page_count + 1))
        for post in posts:
            for slug, name in post.categories.items():
                link = f"{index}?{urlencode({'categorie': slugs[name]})}" if name in slugs else index
                path = [slug]
                while (parent := export.category_parents.get(path[0])) and parent not in path:
                    path.insert(0, parent)
                yield f"{root}/category/{slug}", link
                yield f"{root}/category/{'/'.join(path)}", link
            yield from ((f"{root}/tag/{tag}", index) for tag in post.tags)
            if post.author:
                yield f"{root}/author/{slugify(post.author.replace('.', '-'))}", index
            if post.date:
                yield f"{root}/{post.date:%Y}", f"{index}?annee={post.date:%Y}"
                yield f"{root}/{post.date:%Y/%m}", f"{index}?annee={post.date:%Y}"

    @transaction.atomic
    def add_redirect(self, old_path: str, target: Page | str) -> bool:
        """Redirect a path, unless the site already answers there. Return whether it leads to the target."""
        old_path = Redirect.normalise_path(old_path)
        key = f"redirect:{old_path}"
        if key in self.items or (isinstance(target, Page) and _get_path(target) == f"{old_path}/"):
            return True
        if (
            len(old_path) > MAX_PATH_LENGTH
            or is_view_path(f"{old_path}/")
            or Page.objects.live().filter(url_path=f"{self.home.url_path}{old_path[1:]}/").exists()
            or Redirect.objects.filter(old_path=old_path).exists()
        ):
            return False
        self.remember(key, Redirect.add_redirect(old_path, target))
        return True


def _get_path(page: Page) -> str:
    _site_id, _root_url, path = page.get_url_parts()
    return path
