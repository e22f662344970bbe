"""Services that preview, run and undo a WordPress import."""

from __future__ import annotations

import zipfile
from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from io import BytesIO
from typing import IO, TYPE_CHECKING

from django.contrib.contenttypes.models import ContentType
from django.core.files.base import ContentFile, File
from django.core.files.storage import storages
from django.db import transaction
from django.db.models import Model, ProtectedError, Q
from django.dispatch import receiver
from django.tasks import task
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect
from wagtail.images import get_image_model
from wagtail.log_actions import registry as log_registry
from wagtail.models import Collection, ModelLogEntry, Page, ReferenceIndex, Revision
from wagtail.signals import page_published

from cms.backoffice.file_types import CORRUPT_ARCHIVE_ERRORS
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.imports.bounded_reading import IMPORT_LIMITS, read_with_limits
from cms.ops.jobs.recovery import RecoveryOutcome, on_recovery, resumable
from cms.patches.wagtail_internals import extract_references
from cms.site.pages.blocks.chosen_objects import iter_chosen_ids
from cms.site.pages.images.renditions import create_renditions
from cms.site.pages.legal.legal_pages import create_legal_pages
from cms.site.pages.models import NetworkSettings, NewsCategory, NewsPage
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from cms.site.pages.sections.site_section_creation import NO_HOME_PAGE_MESSAGE
from cms.site.pages.sections.site_sections import get_home_page
from cms.site.wordpress.importer import PRIVATE_COLLECTION_NAME, Importer
from cms.site.wordpress.models import MENU_KEY, UPLOADS_FOLDER, ImportedItem, WordPressImport
from cms.site.wordpress.plan import Note, Plan, Section
from cms.site.wordpress.wxr import read_export

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


Status = WordPressImport.Status
PREVIEW_RETENTION = timedelta(days=7)
#: The flag of a ZIP entry whose name is declared to be in UTF-8.
UTF_8_FLAG = 0x800


def create_import(*, export: File, archive: File | None, user: User) -> WordPressImport:
    """Store an export and the archive of its uploads, with a preview. Nothing is added to the site.

    Raises:
        BusinessRuleError: One of the files cannot be read.
    """
    if archive is None:
        empty = BytesIO()
        zipfile.ZipFile(empty, "w").close()
        archive = ContentFile(empty.getvalue())
    members = _open_archive(archive).namelist()
    source = read_with_limits(IMPORT_LIMITS, partial(read_export, export.read()))
    keys = _get_imported_keys(ImportedItem.objects.filter(batch__site=source.site))
    preview = read_with_limits(IMPORT_LIMITS, lambda: Plan(source, members, keys).preview())
    batch = WordPressImport.objects.create(
        site=source.site, counts=preview.counts, notes=_group_notes(preview.notes), created_by=user
    )
    for name, file in zip(batch.file_names, (export, archive), strict=True):
        storages["private"].delete(name)
        storages["private"].save(name, file)
    return batch


def _open_archive(file: IO[bytes] | File) -> zipfile.ZipFile:
    """Open an archive, and correct the accents of the names that macOS and Linux do not flag as UTF-8."""
    try:
        archive = zipfile.ZipFile(file)
    except CORRUPT_ARCHIVE_ERRORS:
        raise BusinessRuleError("L’archive n’est pas un fichier ZIP, ou elle est incomplète.") from None
    for entry in archive.infolist():
        if not entry.flag_bits & UTF_8_FLAG:
            with suppress(UnicodeError):
                entry.filename = entry.filename.encode("cp437").decode()
                archive.NameToInfo[entry.filename] = entry
    return archive


def _get_imported_keys(items: Iterable[ImportedItem]) -> dict[str, datetime | None]:
    """Return the WordPress date of each item by key, except for pages that an interruption left empty."""
    return {
        item.key: item.post_modified_at
        for item in items
        if item.revision_id or not item.key.startswith("post:")
    }


def _group_notes(notes: Iterable[Note], page_ids: dict[str, int] | None = None) -> list[dict]:
    """Return the rows of a report: the messages of each page, then the subjects of each other message."""
    rows: dict[tuple[str, ...], dict] = {}
    for section, key, name, message in sorted(notes, key=lambda note: list(Section).index(note[0])):
        subject = {"subject": name, "page_id": (page_ids or {}).get(key)}
        if section == Section.TO_COMPLETE:
            rows.setdefault((key, name), {**subject, "section": section, "messages": []})["messages"].append(
                message
            )
        else:
            rows.setdefault((message,), {"section": section, "total": message, "subjects": []})[
                "subjects"
            ].append(subject)
    return list(rows.values())


@transaction.atomic
def start_import(*, batch: WordPressImport, user: User) -> None:
    """Queue a previewed import.

    Raises:
        BusinessRuleError: It has already been started, another one is in progress, there is no home page,
            or the user may not publish.
    """
    _begin(batch, user, [Status.READY], Status.RUNNING)
    audit.record(batch, "wordpress.import", user=user)
    transaction.on_commit(partial(run_import.enqueue, batch.pk))


@transaction.atomic
def start_undo(*, batch: WordPressImport, user: User) -> None:
    """Queue the undoing of an import.

    Raises:
        BusinessRuleError: It has not run or is already undone, another one is in progress, or the user may
            not publish.
    """
    _begin(batch, user, [Status.DONE, Status.FAILED], Status.UNDOING)
    audit.record(batch, "wordpress.undo", user=user)
    transaction.on_commit(partial(run_undo.enqueue, batch.pk))


def _begin(batch: WordPressImport, user: User, allowed: list[WordPressImport.Status], status: str) -> None:
    """Change the status of an import. All imports are locked, because only one may be in progress."""
    home = get_home_page()
    if home is None:
        raise BusinessRuleError(NO_HOME_PAGE_MESSAGE)
    if not home.permissions_for_user(user).can_publish_subpage():
        raise BusinessRuleError("Il faut avoir le droit de publier des pages sur tout le site.")
    if any(other.is_processing for other in WordPressImport.objects.select_for_update()):
        raise BusinessRuleError("Un import ou une annulation est déjà en cours : attendez sa fin.")
    rows = WordPressImport.objects.filter(pk=batch.pk, status__in=allowed)
    if not rows.update(status=status, steps_done=0, steps_total=0):
        raise BusinessRuleError("Cette opération a déjà été faite.")


@resumable
@task(backend="background")
def run_import(batch_id: int) -> None:
    """Import in the background. After a crash, what was already imported is skipped."""
    if batch := WordPressImport.objects.filter(pk=batch_id, status=Status.RUNNING).first():
        try:
            _import(batch)
        finally:
            _mark_failed(batch_id)
            delete_unused_files()


def _import(batch: WordPressImport) -> None:
    export_file, archive_file = map(storages["private"].open, batch.file_names)
    with export_file, archive_file:
        archive = _open_archive(archive_file)
        keys = _get_imported_keys(ImportedItem.objects.filter(batch__site=batch.site).exclude(batch=batch))
        plan = Plan(read_export(export_file.read()), archive.namelist(), keys)
        importer = Importer(batch, plan, archive)
        importer.run()
    page_ids = {post.key: item.object_id for post in plan.posts if (item := importer.items.get(post.key))}
    batch.status = Status.DONE
    batch.counts = importer.get_counts()
    batch.notes = _group_notes(plan.notes, page_ids)
    batch.save()
    newest_first = [page_id for key, page_id in reversed(page_ids.items()) if key not in keys]
    resize_images.enqueue(newest_first)


@resumable
@task(backend="background")
def resize_images(page_ids: list[int]) -> None:
    """Create the renditions of a few pages, then queue the others, so that other tasks do not wait long."""
    for page in Page.objects.live().filter(pk__in=page_ids[:5]).specific():
        create_renditions(page)
    if page_ids[5:]:
        resize_images.enqueue(page_ids[5:])


@resumable
@task(backend="background")
def run_undo(batch_id: int) -> None:
    """Delete what an import created, except what has been edited or used since."""
    if batch := WordPressImport.objects.filter(pk=batch_id, status=Status.UNDOING).first():
        try:
            _undo(batch)
        finally:
            _mark_failed(batch_id)


def _undo(batch: WordPressImport) -> None:
    for menu in batch.items.filter(key=MENU_KEY):
        if not log_registry.get_logs_for_instance(menu.record).filter(timestamp__gte=batch.created_at):
            MenuAndFooterSettings.objects.update(menu=[])
        menu.delete()
    legal_page_ids = NetworkSettings.load().get_footer_page_ids()
    # In the reverse order of creation, a page comes before its parent, its category and its files.
    items = list(batch.items.order_by("-pk"))
    items.sort(key=lambda item: item.key.startswith("redirect:"))
    notes = []
    used = _find_used_records(batch)
    page_ids: dict[str, int] = {}
    for done, item in enumerate(items):
        with transaction.atomic():
            WordPressImport.objects.filter(pk=batch.pk).update(steps_done=done, steps_total=len(items))
            record = item.record
            reason = _delete_unless_needed(record, item, used) if record else ""
            if not reason:
                item.delete()
            elif not isinstance(record, Redirect):
                notes.append((Section.TO_COMPLETE, item.key, str(record), reason))
                if isinstance(record, Page):
                    page_ids[item.key] = record.pk
    if NetworkSettings.load().get_footer_page_ids() != legal_page_ids and (home := get_home_page()):
        create_legal_pages(home)  # The prefilled drafts that the import had replaced come back.
    batch.status = Status.UNDONE
    batch.notes = _group_notes(notes, page_ids)
    batch.counts = [format_count(len(items) - batch.items.count(), "élément supprimé")]
    batch.save()


def _find_used_records(batch: WordPressImport) -> set[tuple[int, str]]:
    """Return the (content type, id) of what the content that outlives an undo refers to, directly or not.

    Wagtail's index ignores pending drafts and scheduled versions, so they are read here.
    """
    page_type = ContentType.objects.get_for_model(Page).pk
    targets = defaultdict(set)
    columns = "base_content_type", "object_id", "to_content_type", "to_object_id"
    for row in ReferenceIndex.objects.values_list(*columns):
        targets[row[:2]].add(row[2:])
    imported = batch.items.filter(revision_id__isnull=False).values("revision_id")
    drafts = Page.objects.filter(has_unpublished_changes=True).values("latest_revision")
    pending = Revision.page_revisions.filter(Q(pk__in=drafts) | Q(approved_go_live_at__isnull=False))
    for revision in pending.exclude(pk__in=imported):
        references = extract_references(revision.as_object())
        targets[page_type, revision.object_id].update(reference[:2] for reference in references)
    pages = {path: (page_type, str(pk)) for path, pk in Page.objects.values_list("path", "pk")}
    for path, page in pages.items():
        targets[page].add(pages.get(path[: -Page.steplen], page))  # A page needs its parent.
    unedited = Page.objects.filter(latest_revision__in=imported).values_list("path", flat=True)
    sources = list(targets.keys() - {pages[path] for path in unedited})
    used = {
        (page_type, str(pk))
        for pk in iter_chosen_ids(
            [list(row.menu.raw_data) for row in MenuAndFooterSettings.objects.all()], "page"
        )
    }
    sources += used
    while sources:
        newly_used = targets[sources.pop()] - used
        used |= newly_used
        sources += newly_used
    return used


def _delete_unless_needed(record: Model, item: ImportedItem, used: set[tuple[int, str]]) -> str:
    """Delete an imported record, or return the French reason why it is kept."""
    if reason := _get_reason_to_keep(record, item, used):
        return reason
    try:
        with transaction.atomic():
            record.delete()
    except ProtectedError:
        return "Cet élément est conservé, car une autre fiche en dépend."
    return ""


def _get_reason_to_keep(record: Model, item: ImportedItem, used: set[tuple[int, str]]) -> str:
    content_type = ContentType.objects.get_for_model(Page if isinstance(record, Page) else record)
    is_used = (content_type.pk, str(record.pk)) in used
    if isinstance(record, Page):
        if record.latest_revision_id != item.revision_id:
            return "Cette page est conservée, car elle a été modifiée depuis l’import."
        if record.get_children().exists():
            return "Cette page est conservée, car elle contient d’autres pages."
        if is_used:
            return "Cette page est conservée, car un autre contenu du site y mène."
    elif isinstance(record, Redirect):  # The redirects of deleted pages were deleted with them.
        return "Sa page est conservée." if record.redirect_page_id else ""
    elif isinstance(record, NewsCategory):
        if is_used or NewsPage.objects.filter(category=record).exists():
            return "Cette catégorie est conservée, car une actualité l’utilise."
    elif ModelLogEntry.objects.for_instance(record).filter(action="wagtail.edit").exists():
        return "Ce fichier est conservé, car il a été modifié depuis l’import."
    elif is_used or ReferenceIndex.get_references_to(record).exists():
        return "Ce fichier est conservé, car le site l’utilise."
    return ""


@on_recovery(run_import)
@on_recovery(run_undo)
def handle_recovery(recovery: RecoveryOutcome, batch_id: int) -> None:
    if not recovery.resumed:
        _mark_failed(batch_id)


def _mark_failed(batch_id: int) -> None:
    """Mark an import as interrupted, unless its task has finished."""
    unfinished = WordPressImport.objects.filter(pk=batch_id, status__in=[Status.RUNNING, Status.UNDOING])
    unfinished.update(status=Status.FAILED, counts=[], notes=[])


@receiver(page_published)
def release_images(instance: Page, **kwargs: object) -> None:
    """Move the pictures of a page that has just been made public out of the import's private collection.

    The team would otherwise see them, and visitors would not. Documents stay private until they are moved.
    """
    images = get_image_model().objects.filter(collection__name=PRIVATE_COLLECTION_NAME)
    if images.exists() and not instance.get_view_restrictions().exists():
        references = extract_references(instance)
        ids = [
            pk for kind, pk, *_ in references if kind == ContentType.objects.get_for_model(images.model).pk
        ]
        images.filter(pk__in=ids).update(collection=Collection.get_first_root_node())


def delete_unused_files() -> None:
    """Delete week-old previews, and the uploads that no import needs: they hold commenters' addresses."""
    expired_at = timezone.now() - PREVIEW_RETENTION
    WordPressImport.objects.filter(status=Status.READY, created_at__lt=expired_at).delete()
    with suppress(FileNotFoundError):  # The folder does not exist until the first import.
        names = {f"{UPLOADS_FOLDER}/{name}" for name in storages["private"].listdir(UPLOADS_FOLDER)[1]}
        waiting = WordPressImport.objects.filter(status__in=[Status.READY, Status.RUNNING])
        for name in names.difference(*(batch.file_names for batch in waiting)):
            storages["private"].delete(name)
