"""Services for the draft report: its creation, chapters and annexes."""

from __future__ import annotations

import hashlib
import json
import secrets
from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.services import queue_email
from observatory.indicators.models import Topic
from observatory.indicators.services import install_default_indicators
from observatory.models import (
    Annex,
    Chapter,
    FinanceLine,
    Report,
)

if TYPE_CHECKING:
    from django.core.files.uploadedfile import UploadedFile
    from wagtail.blocks import StreamValue

    from association.people.models import User


@transaction.atomic
def open_report(*, year: int, user: User | None = None) -> Report:
    """Return the report of a year, creating it if needed.

    A new report copies from the previous one its legal basis, its plan, its chapter owners who still have
    back-office access, and its finance lines without their amounts. Any report gains the standard chapters
    that it never had.
    """
    install_default_indicators()
    previous = Report.objects.filter(year__lt=year).first()
    report, is_new = Report.objects.get_or_create(
        year=year, defaults={"legal_basis": previous.legal_basis} if previous else {}
    )
    if is_new:
        if previous:
            _copy_plan(previous, report)
        FinanceLine.objects.bulk_create(
            FinanceLine(report=report, kind=source.kind, label=source.label, sort_order=source.sort_order)
            for source in (previous.finances.all() if previous else ())
        )
        audit.record(report, "wagtail.create", user=user)
    _add_standard_chapters(report)
    return report


def _copy_plan(previous: Report, report: Report) -> None:
    """Copy the chapters without their texts. One that was added and then left out is dropped."""
    sources = previous.chapters.filter(Q(is_included=True) | Q(topic__in=Topic.values))
    Chapter.objects.bulk_create(
        Chapter(
            report=report,
            topic=source.topic,
            title=source.title,
            position=source.position,
            is_included=source.is_included,
            owner=source.owner if source.owner and source.owner.works_in_back_office else None,
        )
        for source in sources.select_related("owner")
    )


def _add_standard_chapters(report: Report) -> None:
    """Add each missing standard chapter after the one that precedes it in Topic."""
    plan = _lock_plan(report)
    position = 0
    for topic in Topic:
        topics = [chapter.topic for chapter in plan]
        if topic in topics:
            position = topics.index(topic)
        else:
            plan.insert(position, Chapter(report=report, topic=topic, title=topic.label))
        position += 1
    _save_plan(plan)


def _lock_plan(report: Report) -> list[Chapter]:
    """Lock a report until the end of the transaction, and return all its chapters in their order."""
    lock_record(report)
    return list(Chapter.objects.filter(report=report))


def _save_plan(plan: list[Chapter]) -> None:
    """Store the order and the titles of the chapters, and create the new ones."""
    for position, chapter in enumerate(plan):
        chapter.position = position
    Chapter.objects.bulk_update([chapter for chapter in plan if chapter.pk], ["position", "title"])
    Chapter.objects.bulk_create([chapter for chapter in plan if not chapter.pk])


@transaction.atomic
def place_chapter(*, chapter: Chapter, title: str, after: Chapter | None, user: User | None = None) -> None:
    """Give a chapter its title and its place in its report. An unsaved chapter is added to the report.

    Args:
        after: Another chapter of the report, or None to come first.

    Raises:
        BusinessRuleError: Another chapter has this title.
    """
    plan = [other for other in _lock_plan(chapter.report) if other.pk != chapter.pk]
    for other in plan:
        if other.title.casefold() == title.casefold():
            way_out = "" if other.is_included else ", ou remettez ce chapitre retiré dans le rapport"
            raise BusinessRuleError(f"Le chapitre « {other} » existe déjà : changez de titre{way_out}.")
    action = "observatory.arrange_chapter" if chapter.pk else "observatory.add_chapter"
    audit.record(chapter.report, action, changes={"chapter": [chapter.title, title]}, user=user)
    chapter.title = title
    if not chapter.pk:
        chapter.topic = f"libre-{secrets.token_hex(4)}"
    plan.insert(plan.index(after) + 1 if after else 0, chapter)
    _save_plan(plan)


@transaction.atomic
def set_chapter_included(*, chapter: Chapter, is_included: bool, user: User | None = None) -> None:
    """Leave a chapter out of its report, or put it back. It keeps its text and its place."""
    if Chapter.objects.filter(pk=chapter.pk, is_included=not is_included).update(is_included=is_included):
        action = "observatory.restore_chapter" if is_included else "observatory.leave_out_chapter"
        titles = ["", chapter.title] if is_included else [chapter.title, ""]
        audit.record(chapter.report, action, changes={"chapter": titles}, user=user)


def get_chapter_digest(chapter: Chapter) -> str:
    """Return a short hash of a chapter's text and illustrations, which tells whether they changed."""
    illustrations = [block["value"] for block in chapter.illustrations.get_prep_value()]
    return hashlib.sha256(json.dumps([chapter.text, illustrations], sort_keys=True).encode()).hexdigest()[:16]


@transaction.atomic
def save_chapter(
    *,
    chapter: Chapter,
    text: str,
    illustrations: StreamValue | None = None,
    user: User | None = None,
    **assignment: User | date | None,
) -> None:
    """Save the text of a chapter and, optionally, its illustrations, its owner and its due date.

    The owner is notified when someone else changes the assignment.

    Args:
        **assignment: `owner` and `due_on`.
    """
    chapter = lock_record(chapter)
    stored_text = chapter.text
    stored_version = get_chapter_digest(chapter)
    chapter.text = text
    if illustrations is not None:
        chapter.illustrations = illustrations
    if get_chapter_digest(chapter) != stored_version:
        audit.record(chapter.report, "observatory.write", changes={"text": [stored_text, text]}, user=user)
        chapter.written_at = timezone.now()
        chapter.written_by = user
    is_reassigned = any(getattr(chapter, name) != value for name, value in assignment.items())
    for name, value in assignment.items():
        setattr(chapter, name, value)
    chapter.save()
    if is_reassigned and chapter.owner != user:
        _notify_owner(chapter, late=False)


def _notify_owner(chapter: Chapter, late: bool) -> None:
    if chapter.owner and chapter.owner.works_in_back_office:
        queue_email(
            kind="observatory.chapter",
            to=chapter.owner.email,
            template="observatory/reports/emails/chapter.html",
            context={"chapter": chapter, "late": late},
            key=f"observatory.chapter:{chapter.pk}:{chapter.owner_id}:{chapter.due_on}:{int(late)}",
        )


def remind_chapter_owners() -> None:
    """Send one reminder to the owner of each unwritten chapter that fell due in the last 14 days."""
    due = Chapter.objects.filter(
        Q(text="") | Q(written_at=None), due_on__range=(today() - timedelta(days=14), today())
    )
    for chapter in due.filter(is_included=True).select_related("owner", "report"):
        _notify_owner(chapter, late=True)


@transaction.atomic
def attach_annex(*, report: Report, title: str, file: UploadedFile, user: User | None = None) -> None:
    """Attach a PDF to a report, unless the same file is already attached."""
    sha256 = hashlib.file_digest(file, "sha256").hexdigest()
    file.seek(0)
    if not report.annexes.filter(sha256=sha256, withdrawn=False).exists():
        Annex.objects.create(report=report, title=title, file=file, sha256=sha256)
        audit.record(report, "observatory.attach", user=user)


def check_has_annexes(report: Report) -> None:
    """Raise BusinessRuleError if the report has no annex, or only withdrawn ones."""
    if all(annex.withdrawn for annex in report.annexes.all()):
        raise BusinessRuleError("Ce rapport n’a pas d’annexe.")


@transaction.atomic
def detach_annex(*, annex: Annex, user: User | None = None) -> None:
    check_has_annexes(annex.report)
    Annex.objects.filter(pk=annex.pk).update(withdrawn=True)
    audit.record(annex.report, "observatory.detach", user=user)
