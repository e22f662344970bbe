"""The writing of an import's plan to the site.

Each record is created in its own transaction, with its `ImportedItem`. The site therefore stays writable
meanwhile, and an interrupted import goes on where it stopped.
"""

from __future__ import annotations

import logging
import zipfile
from collections import Counter
from collections.abc import Iterator
from itertools import count
from pathlib import PurePosixPath
from textwrap import shorten
from urllib.parse import urlencode, urlsplit

from django.conf import settings
from django.contrib.auth.models import Group
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.db.models import Model, Q
from django.urls import is_valid_path
from django.utils.functional import cached_property
from django.utils.text import slugify
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents import get_document_model
from wagtail.documents.forms import get_document_form
from wagtail.images import get_image_model
from wagtail.models import Collection, CollectionViewRestriction, Page

from cms.backoffice.file_types import CORRUPT_ARCHIVE_ERRORS
from cms.core.cleaners import fold_text
from cms.site.pages.images.image_uploads import SafeImageField
from cms.site.pages.models import ImageCredit, NewsCategory, NewsIndexPage, NewsPage, StandardPage
from cms.site.pages.sections.site_section_creation import create_missing_sections
from cms.site.pages.sections.site_sections import get_home_page
from cms.site.wordpress.models import ImportedItem, WordPressImport
from cms.site.wordpress.plan import File, Plan, format_counts
from cms.site.wordpress.wxr import Post

logger = logging.getLogger(__name__)

PRIVATE_COLLECTION_NAME = "WordPress : documents non publiés"
MAX_PATH_LENGTH = 255
#: The default length of WordPress's lists.
POSTS_PER_PAGE = 10


class Importer:
    def __init__(self, batch: WordPressImport, plan: Plan, archive: zipfile.ZipFile) -> None:
        self.batch, self.plan, self.archive = batch, plan, archive
        self.home = get_home_page()
        self.load_items()
        self.document_form = get_document_form(get_document_model(), fields=["file"])

    def load_items(self) -> None:
        """Read what has been imported, and forget what a step that was rolled back had created."""
        self.items = {item.key: item for item in ImportedItem.objects.filter(batch__site=self.batch.site)}
        vars(self).pop("news_index", None)

    def run(self) -> None:
        """Import the files, then create every page before any text, because texts link to pages."""
        steps = [
            *((self.import_file, file) for file in self.plan.files.values() if file.member),
            *((self.create_page, post) for post in self.plan.posts),
            *((self.fill_page, post) for post in self.plan.posts),
            *((self.redirect_post, post) for post in self.plan.export.posts.values()),
        ]
        for done, (step, source) in enumerate(steps):
            if done % 10 == 0:
                WordPressImport.objects.filter(pk=self.batch.pk).update(
                    steps_done=done, steps_total=len(steps)
                )
            try:
                step(source)
            except Exception:
                logger.exception("L’import WordPress %s n’a pas pu reprendre %s", self.batch.pk, source.key)
                self.plan.warn(source, "Une erreur technique a empêché sa reprise : ajoutez-le à la main.")
                self.load_items()
        for old_path, link in dict(self.get_archive_redirects()).items():
            self.add_redirect(old_path, link)

    def get_counts(self) -> list[str]:
        """Return the French counts of what this import created."""
        kinds = {post.key: post.type if post.is_public else "draft" for post in self.plan.posts}
        kinds |= {file.key: file.kind for file in self.plan.files.values()}
        keys = (key for key, item in self.items.items() if item.batch_id == self.batch.pk)
        return format_counts(Counter(kinds.get(key) or key.partition(":")[0] for key in keys))

    def remember(self, key: str, record: Model, post: Post | None = None) -> None:
        self.items[key] = self.batch.items.create(
            key=key, record=record, post_id=post and post.id, post_modified_at=post and post.modified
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
            record = (
                self.make_image(upload, file) if file.kind == "image" else self.make_document(upload, file)
            )
        except ValidationError as error:
            self.plan.warn(file, f"Fichier refusé. {error.messages[0]}")
            return
        record.title, record.uploaded_by_user = file.title, self.batch.created_by
        record.file_size = upload.size
        with transaction.atomic():
            record.save()
            record.get_file_hash()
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

    def make_image(self, upload: SimpleUploadedFile, file: File) -> Model:
        return get_image_model()(file=SafeImageField().clean(upload), description=file.description)

    def make_document(self, upload: SimpleUploadedFile, file: File) -> Model:
        upload.name = upload.name[-80:]
        collection = self.private_collection if file.is_private else Collection.get_first_root_node()
        form = self.document_form({"collection": collection.pk}, {"file": upload})
        if not form.is_valid():
            raise ValidationError(form.errors)
        return get_document_model()(file=upload, collection=collection)

    @cached_property
    @transaction.atomic
    def private_collection(self) -> Collection:
        collections = Collection.objects.filter(name=PRIVATE_COLLECTION_NAME, view_restrictions__isnull=False)
        if collection := collections.first():
            return collection
        collection = Collection.get_first_root_node().add_child(name=PRIVATE_COLLECTION_NAME)
        restriction = collection.view_restrictions.create(restriction_type=CollectionViewRestriction.GROUPS)
        restriction.groups.set(Group.objects.filter(permissions__codename="access_admin"))
        return collection

    @cached_property
    def news_index(self) -> Page:
        """The news section. If it has never been published, it is now, since the articles need it."""
        create_missing_sections(names=[NewsIndexPage._meta.label_lower], user=self.batch.created_by)
        index = NewsIndexPage.objects.get()
        if not index.live and not index.first_published_at:
            (index.latest_revision or index.save_revision()).publish()
        return index

    @transaction.atomic
    def create_page(self, post: Post) -> None:
        """Create an empty draft, with the post's slug unless another page or a screen of the site has it."""
        if post.key in self.items:
            return
        if post.type == "post":
            parent, page = self.news_index, NewsPage(category=self.get_category(post))
        else:
            parent, page = self.get_record(f"post:{post.parent_id}"), StandardPage()
            parent = parent if parent and parent.specific_class is StandardPage else self.home
        parent = Page.objects.select_for_update(of=("self",)).get(pk=parent.pk)
        base = slugify(fold_text(post.slug or post.title))[:200] or f"page-{post.id}"
        for number in count(1):
            page.slug = base if number == 1 else f"{base}-{number}"
            is_reserved = parent.pk == self.home.pk and _is_view_path(f"/{page.slug}/")
            if not is_reserved and not parent.get_children().filter(slug=page.slug).exists():
                break
        page.title, page.owner, page.live = post.title, self.batch.created_by, False
        self.remember(post.key, parent.add_child(instance=page), post)

    def get_category(self, post: Post) -> NewsCategory | None:
        for slug, name in post.categories.items():
            if slug not in ("non-classe", "uncategorized"):
                slug, name = _make_category_slug(slug), name[:60]
                category = NewsCategory.objects.filter(Q(slug=slug) | Q(name=name)).first()
                if category is None and f"category:{slug}" not in self.items:
                    category = NewsCategory.objects.create(slug=slug, name=name)
                    self.remember(f"category:{slug}", category)
                return category
        return None

    @transaction.atomic
    def fill_page(self, post: Post) -> None:
        """Give a page its text, and make it live if the post was public.

        This does not call publish(), which would date the page from today and resize all its images.
        """
        item = self.items.get(post.key)
        if item is None or post.key in self.plan.imported_keys:
            return
        body = self.plan.convert(post, lambda source: getattr(self.get_record(source.key), "pk", None))
        page = (NewsPage if post.type == "post" else StandardPage).objects.filter(pk=item.object_id).first()
        if page is None or page.latest_revision_id:
            return
        file = self.plan.get_thumbnail(post)
        image = self.get_record(file.key) if file else None
        if post.type == "post":
            page.summary, page.image = shorten(post.excerpt, 300, placeholder="…"), image
            page.image_caption = file.caption.partition("©")[0].strip()[:250] if file and image else ""
            page.published_on = post.date.date() if post.date and post.status != "draft" else None
        else:
            page.share_image, page.introduction = image, shorten(post.excerpt, 400, placeholder="…")
        page.body = page.body.stream_block.to_python(body)
        page.search_description = post.get_meta("_yoast_wpseo_metadesc")
        revision = page.save_revision(user=self.batch.created_by, clean=False)
        if post.is_public:
            page.live, page.live_revision, page.has_unpublished_changes = True, revision, False
            page.first_published_at = post.date or revision.created_at
            page.last_published_at = post.modified or page.first_published_at
        page.save(clean=False)
        item.revision_id = revision.pk
        item.save(update_fields=["revision_id"])

    def redirect_post(self, post: Post) -> None:
        """Redirect the permalink of a post, and its former ones. The middleware redirects "?p=" and files."""
        link = urlsplit(post.link)
        if link.query or not (old_path := link.path.rstrip("/")):
            return
        if (
            post.type == "attachment"
            and (file := self.plan.files_by_id.get(post.id))
            and file.key in self.items
        ):
            self.add_redirect(old_path, f"/?attachment_id={post.id}")
        elif page := self.get_record(post.key):
            if not self.add_redirect(old_path, page):
                self.plan.warn(
                    post, f"L’adresse {link.path} est déjà prise. Ce contenu est à {_get_path(page)}."
                )
            for slug in post.meta.get("_wp_old_slug", []):
                self.add_redirect(f"{old_path.rpartition('/')[0]}/{slug}", page)

    def get_archive_redirects(self) -> Iterator[tuple[str, str]]:
        """Yield the old and new paths of the feed and of the lists of articles."""
        export = self.plan.export
        posts = [post for post in self.plan.posts if post.type == "post" and post.is_public]
        if not posts:
            return
        root, index = urlsplit(export.url).path, _get_path(self.news_index)
        used = NewsCategory.objects.filter(pk__in=NewsPage.objects.live().values("category"))
        slugs = {name: slug for slug, name in used.values_list("slug", "name")}
        yield f"{root}/feed", f"{index}flux.rss"
        yield from ((f"{root}/page/{n + 2}", index) for n in range((len(posts) - 1) // POSTS_PER_PAGE))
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
            or _is_view_path(f"{old_path}/")
            or Page.objects.live().filter(url_path=f"{self.home.url_path}{old_path[1:]}/").exists()
            or Redirect.objects.filter(old_path=old_path).exists()
        ):
            return False
        self.remember(key, Redirect.add_redirect(old_path, target))
        return True


def _get_path(page: Page) -> str:
    return page.get_url_parts()[2]


def _is_view_path(path: str) -> bool:
    match = is_valid_path(path)
    return bool(match) and match.url_name != "wagtail_serve"


def _make_category_slug(slug: str) -> str:
    return slugify(slug)[:60] or "categorie"
