"""Services for the yearly report."""

from __future__ import annotations

import hashlib
import json
import uuid
from collections.abc import Iterable
from datetime import date, timedelta
from functools import partial
from typing import TYPE_CHECKING, cast

from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone
from django_tasks import task

from association.governance.models import Body, Resolution
from association.membership.representatives.services import (
    get_link_recipients,
    get_organisation_recipient,
    get_organisation_recipients,
)
from association.organisations.models import Organisation
from association.people.recipients import Recipient
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.documents.blocks import render_pdf
from cms.links.tokens import PersonalLink
from cms.mail.models import State
from cms.mail.services import AttachmentFile, queue_email
from cms.ops.jobs.recovery import resumable
from observatory.indicators.models import Topic
from observatory.indicators.services import install_default_indicators
from observatory.models import (
    Annex,
    Chapter,
    Edition,
    EditionDelivery,
    FinanceLine,
    ObservatoryPage,
    ObservatorySettings,
    Report,
)
from observatory.notifications import notify_observatory_team
from observatory.reports import rendering
from observatory.reports.content import EditionContent, get_changes_since
from observatory.reports.member_summaries import MemberSummaries
from observatory.reports.models import compute_edition_checksum

if TYPE_CHECKING:
    from django.core.files.uploadedfile import UploadedFile

    from association.people.models import Person, User


# Editions: freezing, approval, publication and integrity checks.


def get_content_digest(content: dict) -> str:
    """Return the SHA-256 of a report's content, ignoring the date on which it was computed."""
    return hashlib.sha256(json.dumps(content | {"read_on": ""}, sort_keys=True).encode()).hexdigest()


def _save_with_pdf(edition: Edition) -> None:
    pdf = render_pdf(rendering.build_document(edition.content, edition.reference, edition.approval))
    edition.sha256 = compute_edition_checksum(edition.content, pdf)
    edition.file.save(f"{uuid.uuid4().hex}.pdf", ContentFile(pdf))


@transaction.atomic
def freeze_edition(
    *,
    kind: str,
    year: int,
    reason: str = "",
    accepted: bool = False,
    displayed_version: str | None = None,
    on: date | None = None,
    user: User | None = None,
) -> Edition:
    """Freeze the current texts and figures as the next edition, with its PDF and checksum.

    Args:
        reason: What this edition corrects. Required once an edition of that kind and year is published.
        accepted: Whether the user has accepted the non-blocking warnings.
        displayed_version: The get_content_digest() of the content that the user reviewed. None skips the
            check.
        on: The date that the edition bears, today by default. The demonstration backdates its editions.

    Raises:
        BusinessRuleError: A text has a blocking problem, nothing changed since the last edition, the content
            changed since it was reviewed, warnings were not accepted, or a required reason is missing.
    """
    ObservatorySettings.locked()
    draft = EditionContent(kind, year)
    problems, content = [problem for _, problem in draft.get_problems()], draft.serialize(on)
    earlier = Edition.objects.filter(kind=kind, year=year)
    last = earlier.first()
    checks = {
        "Un texte cite un chiffre qui n’existe pas : corrigez-le d’abord.": any(
            problem.is_blocking for problem in problems
        ),
        "Rien n’a changé depuis la dernière version.": last
        and get_content_digest(last.content) == get_content_digest(content),
        "Un texte ou un chiffre vient de changer : relisez, puis recommencez.": displayed_version
        not in (None, get_content_digest(content)),
        "Corrigez les points signalés, ou cochez la case pour valider quand même.": problems and not accepted,
        "Une version est déjà publiée : indiquez les corrections apportées.": not reason
        and earlier.published().exists(),
    }
    if error := next((text for text, has_failed in checks.items() if has_failed), None):
        raise BusinessRuleError(error)
    number = last.number + 1 if last else 1
    edition = Edition(
        kind=kind,
        year=year,
        number=number,
        reason=reason,
        content=content,
        frozen_on=on or today(),
        frozen_by=user,
    )
    _save_with_pdf(edition)
    audit.record(
        edition, "observatory.freeze", user=user, changes={"reason": ["", reason]} if reason else None
    )
    return edition


def get_eligible_resolutions(edition: Edition) -> QuerySet[Resolution]:
    """Return the resolutions that can be linked to an edition as its approval.

    They were adopted in open session by a general assembly or a board, after the end of the reported year.
    """
    return (
        Resolution.objects.filter(
            state=Resolution.State.ADOPTED,
            item__audience="everyone",
            item__meeting__body__kind__in=(Body.Kind.ASSEMBLY, Body.Kind.BOARD),
            item__meeting__starts_at__year__gt=edition.year,
        )
        .select_related("item__meeting__body")
        .order_by("item__meeting__starts_at", "pk")
    )


@transaction.atomic
def approve_edition(*, edition: Edition, resolution: Resolution | None, user: User | None = None) -> None:
    """Link an edition to the resolution that approved it. None removes the link.

    The PDF gains the date of approval, unless it is published or was sent.
    """
    edition = Edition.objects.select_for_update(of=("self",), no_key=True).get(pk=edition.pk)
    previous, edition.resolution = edition.resolution, resolution
    edition.save(update_fields=["resolution"])
    if previous != resolution and not (edition.published_on or edition.deliveries.exists()):
        transaction.on_commit(partial(edition.file.storage.delete, edition.file.name))
        _save_with_pdf(edition)
    audit.record(edition, "observatory.approve", changes={"resolution": [previous, resolution]}, user=user)


@transaction.atomic
def set_published(*, edition: Edition, published: bool, user: User | None = None) -> None:
    edition.published_on = today() if published else None
    edition.save(update_fields=["published_on"])
    audit.record(
        edition, "observatory.publish_edition" if published else "observatory.withdraw_edition", user=user
    )


def get_integrity_error(edition: Edition) -> str:
    """Check an edition and its annexes against their checksums. Return the error in English, or ""."""
    try:
        with edition.file.open("rb") as file:
            if compute_edition_checksum(edition.content, file.read()) != edition.sha256:
                return "its content or its PDF changed"
        for annex in edition.content["annexes"]:
            with Annex.objects.get(pk=annex["key"]).file.open("rb") as file:
                if hashlib.sha256(file.read()).hexdigest() != annex["sha256"]:
                    return "an annex changed"
    except (FileNotFoundError, Annex.DoesNotExist):
        return "a file is missing"
    return ""


def update_changed_figure_counts() -> None:
    """Store how many figures of each recent edition would be different today.

    This covers the current year and the two before. A superseded edition counts zero. The team is notified
    when a published edition starts to differ.
    """
    for edition in Edition.objects.with_superseded().filter(year__gte=today().year - 2):
        changes = [] if edition.superseded else get_changes_since(edition)
        if len(changes) != edition.changed_figure_count:
            Edition.objects.filter(pk=edition.pk).update(changed_figure_count=len(changes))
            if changes and not edition.changed_figure_count and edition.published_on:
                notify_observatory_team("moved", {"edition": edition, "moves": changes[:10]}, key=edition.pk)


# Sending an edition to members, authorities and visitors who request it, and keeping proof of delivery.

RecipientType = EditionDelivery.RecipientType
#: A larger PDF is not attached. The link in the e-mail is enough.
MAX_ATTACHED_PDF_BYTES = 5 * 1024 * 1024


class MemberReportLink(PersonalLink):
    """The link to a member's summary in a published report, valid while its recipient represents it."""

    target: EditionDelivery
    purpose = "observatory.own_page"
    url_name = "member_summary"

    @classmethod
    def get_queryset(cls) -> QuerySet[EditionDelivery]:
        deliveries = EditionDelivery.objects.filter(
            to=RecipientType.MEMBER, edition__published_on__isnull=False
        )
        return deliveries.select_related("edition", "organisation").defer("edition__content")

    def get_allowed_recipients(self) -> Iterable[Person | str]:
        # A delivery to a member always has an organisation.
        return get_link_recipients(cast(Organisation, self.target.organisation))


def _get_link_recipient(delivery: EditionDelivery) -> Person | str:
    """Return the owner of a delivery's e-mail address, or the address if it is no longer the member's."""
    recipient = get_organisation_recipient(delivery.organisation) if delivery.organisation else None
    return recipient.reader if recipient and recipient.address == delivery.address else delivery.address


def get_pending_member_recipients(edition: Edition) -> dict[int, Recipient | None]:
    """Return the members that still have to be sent an edition, with the recipient of each.

    These are the members that were never e-mailed, and those whose e-mail failed and may now succeed. A
    rejected or missing address is not tried twice.

    Returns:
        The recipient by organisation primary key, or None for a member that has no e-mail address.
    """
    members = list(Organisation.objects.members().values_list("pk", flat=True))
    recipient_by_member, deliveries = (
        get_organisation_recipients(members),
        edition.deliveries.filter(to=RecipientType.MEMBER),
    )
    failed = Q(message__state__in=(State.REJECTED, State.CANCELLED)) | Q(is_queued=True, message=None)
    reached = set(
        deliveries.exclude(address="")
        .exclude(failed & Q(delivered_on=None))
        .values_list("organisation", flat=True)
    )
    undeliverable = set(
        deliveries.filter(Q(address="") | Q(message__state=State.REJECTED)).values_list(
            "organisation", "address"
        )
    )
    return {
        member_id: recipient_by_member.get(member_id)
        for member_id in members
        if member_id not in reached
        and (member_id, recipient_by_member[member_id].address if member_id in recipient_by_member else "")
        not in undeliverable
    }


@transaction.atomic
def send_edition(
    *, edition: Edition, members: bool, authorities: Iterable[str] = (), user: User | None = None
) -> None:
    """Record the deliveries of an edition and enqueue the task that e-mails them. Nobody gets it twice.

    Args:
        members: Whether to send it to the members.
        authorities: E-mail addresses at the regional health agency (ARS) or the cancer institute (INCa).

    Raises:
        BusinessRuleError: The edition or the observatory page is unpublished, or no recipient is left.
    """
    edition = Edition.objects.select_for_update(of=("self",), no_key=True).get(pk=edition.pk)
    if not (edition.published_on and ObservatoryPage.address()):
        raise BusinessRuleError(
            "Publiez d’abord cette version et la page « Observatoire » : l’e-mail contient un lien vers le "
            "site."
        )
    already_sent = set(
        edition.deliveries.filter(to=RecipientType.AUTHORITY).values_list("address", flat=True)
    )
    deliveries = [
        EditionDelivery(edition=edition, to=RecipientType.AUTHORITY, address=recipient)
        for recipient in sorted(set(authorities) - already_sent)
    ]
    if members and (pending := get_pending_member_recipients(edition)):
        summaries = MemberSummaries(edition.year) if edition.kind == Edition.Kind.REPORT else None
        edition.deliveries.filter(organisation__in=pending, address="").delete()
        deliveries += [
            EditionDelivery(
                edition=edition,
                to=RecipientType.MEMBER,
                organisation_id=member_id,
                address=recipient.address if recipient else "",
                page=summaries.for_member(member_id) if summaries else [],
            )
            for member_id, recipient in pending.items()
        ]
    if not deliveries:
        raise BusinessRuleError("Tous les destinataires ont déjà reçu cette version.")
    EditionDelivery.objects.bulk_create(deliveries)
    audit.record(edition, "observatory.send_edition", user=user)
    transaction.on_commit(lambda: write_later.enqueue(edition.pk))


def queue_pending_edition_emails(edition_id: int) -> None:
    """Queue the e-mails of an edition that are not queued yet, one transaction and one PDF at a time."""
    pending = EditionDelivery.objects.filter(edition=edition_id, is_queued=False).exclude(address="")
    edition, page_url = Edition.objects.defer("content").get(pk=edition_id), ObservatoryPage.address()
    if not (page_url and edition.published_on):
        return
    for delivery_id in list(pending.values_list("pk", flat=True)):
        with transaction.atomic():
            if (
                delivery := pending.select_for_update(of=("self",))
                .select_related("organisation")
                .filter(pk=delivery_id)
                .first()
            ):
                delivery.edition = edition
                _queue_edition_email(delivery, page_url)


@resumable
@task(backend="background")
def write_later(edition_id: int) -> None:
    queue_pending_edition_emails(edition_id)


def _queue_edition_email(delivery: EditionDelivery, page_url: str) -> None:
    edition, attachments = (
        delivery.edition,
        [rendering.render_member_summary_pdf(delivery)] if delivery.page else [],
    )
    if delivery.to == RecipientType.AUTHORITY and edition.file.size <= MAX_ATTACHED_PDF_BYTES:
        with edition.file.open("rb") as file:
            attachments = [
                AttachmentFile(f"{edition.kind}-{edition.year}.pdf", "application/pdf", file.read())
            ]
    delivery.message = queue_email(
        kind="observatory.requested" if delivery.to == RecipientType.REQUEST else "observatory.edition",
        to=delivery.address,
        template="observatory/edition",
        context={
            "delivery": delivery,
            "path": f"{page_url}rapports/{edition.pk}/",
            "own": MemberReportLink(delivery, _get_link_recipient(delivery)).path if delivery.page else "",
        },
        attachments=attachments,
        recipient=delivery.organisation,
        key=f"observatory.edition:{delivery.pk}",
    )
    delivery.is_queued = True
    delivery.save(update_fields=["message", "is_queued"])


@transaction.atomic
def request_edition(*, edition: Edition, address: str, name: str) -> None:
    """E-mail an edition to a visitor who requested it and record the delivery, once per address and day."""
    lookup = {
        "edition": edition,
        "to": RecipientType.REQUEST,
        "address": address.lower(),
        "asked_on": today(),
    }
    if not EditionDelivery.objects.filter(**lookup).exists():
        page_url = cast(str, ObservatoryPage.address())  # Visitors reach the request form from that page.
        _queue_edition_email(EditionDelivery.objects.create(name=name, **lookup), page_url)


def update_edition_deliveries() -> None:
    """Record the date on which a mail server accepted each e-mail, and queue those a stopped worker left."""
    for delivery in EditionDelivery.objects.filter(delivered_on=None, message__state=State.ACCEPTED).values(
        "pk", "message__settled_at"
    ):
        EditionDelivery.objects.filter(pk=delivery["pk"]).update(
            delivered_on=timezone.localdate(delivery["message__settled_at"])
        )
    for edition_id in set(
        EditionDelivery.objects.filter(is_queued=False).exclude(address="").values_list("edition", flat=True)
    ):
        queue_pending_edition_emails(edition_id)


# The draft report: creation, chapters and annexes.


@transaction.atomic
def open_report(*, year: int, user: User | None = None) -> Report:
    """Return the report of a year, creating it if needed.

    A new report copies from the previous one its legal basis, its chapter owners who still have back-office
    access, and its finance lines without their amounts.
    """
    install_default_indicators()
    previous = Report.objects.filter(year__lt=year).first()
    report, is_new = Report.objects.get_or_create(
        year=year, defaults={"legal_basis": previous.legal_basis} if previous else {}
    )
    if is_new:
        previous_chapters = previous.chapters.select_related("owner") if previous else ()
        owners = {
            source.topic: source.owner_id
            for source in previous_chapters
            if source.owner and source.owner.works_in_back_office
        }
        Chapter.objects.bulk_create(
            Chapter(report=report, topic=topic, owner_id=owners.get(topic)) for topic in Topic.values
        )
        FinanceLine.objects.bulk_create(
            FinanceLine(report=report, kind=source.kind, label=source.label, sort_order=source.sort_order)
            for source in (previous.finances.all() if previous else ())
        )
        audit.record(report, "wagtail.create", user=user)
    return report


def get_chapter_digest(chapter: Chapter) -> str:
    """Return a short hash of a chapter's text, used to detect concurrent edits."""
    return hashlib.sha256(chapter.text.encode()).hexdigest()[:16]


@transaction.atomic
def save_chapter(
    *,
    chapter: Chapter,
    text: str,
    displayed_version: str | None = None,
    user: User | None = None,
    **assignment: User | date | None,
) -> None:
    """Save the text of a chapter and, optionally, its owner and due date.

    The owner is notified when someone else changes the assignment.

    Args:
        displayed_version: The get_chapter_digest() of the text that the user started from. None skips the
            check.
        **assignment: `owner` and `due_on`.

    Raises:
        BusinessRuleError: Someone else changed the text in the meantime.
    """
    chapter = Chapter.objects.select_for_update(of=("self",)).get(pk=chapter.pk)
    if text != chapter.text:
        if displayed_version not in (None, get_chapter_digest(chapter)):
            raise BusinessRuleError(
                f"{chapter.written_by or 'Quelqu’un'} a modifié ce texte entre-temps (voir l’aperçu "
                "ci-dessous). Votre texte n’est pas enregistré : enregistrez à nouveau pour remplacer le "
                "sien."
            )
        audit.record(chapter.report, "observatory.write", changes={"text": [chapter.text, text]}, user=user)
        chapter.text, chapter.written_at, chapter.written_by = text, timezone.now(), user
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
            template="observatory/chapter",
            context={"chapter": chapter, "late": late},
            key=f"observatory.chapter:{chapter.pk}:{chapter.owner_id}:{chapter.due_on}:{int(late)}",
        )


def remind_chapter_owners() -> None:
    """Send one reminder to the owner of each unwritten chapter that fell due in the last 14 days."""
    due = Chapter.objects.filter(
        Q(text="") | Q(written_at=None), due_on__range=(today() - timedelta(days=14), today())
    )
    for chapter in due.select_related("owner", "report"):
        _notify_owner(chapter, late=True)


@transaction.atomic
def attach_annex(*, report: Report, title: str, file: UploadedFile, user: User | None = None) -> None:
    """Attach a PDF to a report, unless the same file is already attached."""
    sha256 = hashlib.file_digest(file, "sha256").hexdigest()
    file.seek(0)
    if not report.annexes.filter(sha256=sha256, withdrawn=False).exists():
        Annex.objects.create(report=report, title=title, file=file, sha256=sha256)
        audit.record(report, "observatory.attach", user=user)


@transaction.atomic
def detach_annex(*, annex: Annex, user: User | None = None) -> None:
    Annex.objects.filter(pk=annex.pk).update(withdrawn=True)
    audit.record(annex.report, "observatory.detach", user=user)
