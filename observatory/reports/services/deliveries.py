"""Services that send an edition to members, authorities and visitors, and keep proof of delivery."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, cast

from django.db import transaction
from django.db.models import Q
from django.tasks import task
from django.utils import timezone

from association.membership.representatives.services import (
    get_organisation_recipients,
)
from association.organisations.models import Organisation
from association.people.recipients import Recipient
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.pacing import pace
from cms.mail.models import Message, State
from cms.mail.services import AttachmentFile, queue_email
from cms.ops.jobs.recovery import resumable
from observatory.models import (
    Edition,
    EditionDelivery,
    ObservatoryPage,
)
from observatory.reports.services.editions import check_is_published

if TYPE_CHECKING:
    from association.people.models import User


#: A larger PDF is not attached. The link in the e-mail is enough.
MAX_ATTACHED_PDF_BYTES = 5 * 1024 * 1024


def get_pending_member_recipients(edition: Edition) -> dict[int, Recipient | None]:
    """Return the members that still have to be sent an edition, with the recipient of each.

    These are the members that were never e-mailed, and those whose e-mail failed and may now succeed. A
    rejected or missing address is not tried twice.

    Returns:
        The recipient by organisation primary key, or None for a member that has no e-mail address.
    """
    members = list(Organisation.objects.members().values_list("pk", flat=True))
    recipient_by_member = get_organisation_recipients(members)
    deliveries = edition.deliveries.filter(to=EditionDelivery.RecipientType.MEMBER)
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
    pending = {}
    for member_id in members:
        recipient = recipient_by_member.get(member_id)
        email = recipient.address if recipient else ""
        if member_id not in reached and (member_id, email) not in undeliverable:
            pending[member_id] = recipient
    return pending


def check_can_send(edition: Edition) -> None:
    """Raise BusinessRuleError if the edition, loaded `with_superseded()`, is unpublished or replaced."""
    check_is_published(edition)
    if edition.superseded:
        raise BusinessRuleError("Une version plus récente corrige celle-ci : envoyez la dernière.")


@transaction.atomic
def send_edition(
    *, edition: Edition, members: bool, authorities: Iterable[str] = (), user: User | None = None
) -> None:
    """Record the deliveries of an edition and enqueue the task that e-mails them. Nobody gets it twice.

    Args:
        members: Whether to send it to the members.
        authorities: E-mail addresses at the regional health agency (ARS) or the cancer institute (INCa).

    Raises:
        BusinessRuleError: The edition is unpublished or replaced, the observatory page is unpublished, or no
            recipient is left.
    """
    edition = lock_record(edition, Edition.objects.with_superseded())
    check_can_send(edition)
    if not ObservatoryPage.address():
        raise BusinessRuleError(
            "Publiez d’abord la page « Observatoire » : l’e-mail contient un lien vers le site."
        )
    already_sent = set(
        edition.deliveries.filter(to=EditionDelivery.RecipientType.AUTHORITY).values_list(
            "address", flat=True
        )
    )
    deliveries = [
        EditionDelivery(edition=edition, to=EditionDelivery.RecipientType.AUTHORITY, address=recipient)
        for recipient in sorted(set(authorities) - already_sent)
    ]
    pending = get_pending_member_recipients(edition) if members else {}
    if pending:
        edition.deliveries.filter(organisation__in=pending, address="").delete()
        deliveries += [
            EditionDelivery(
                edition=edition,
                to=EditionDelivery.RecipientType.MEMBER,
                organisation_id=member_id,
                address=recipient.address if recipient else "",
            )
            for member_id, recipient in pending.items()
        ]
    if not deliveries:
        raise BusinessRuleError("Tous les destinataires ont déjà reçu cette version.")
    EditionDelivery.objects.bulk_create(deliveries)
    audit.record(edition, "observatory.send_edition", user=user)
    transaction.on_commit(lambda: write_later.enqueue(edition.pk))


def queue_pending_edition_emails(edition_id: int) -> None:
    """Queue the e-mails of an edition that are not queued yet, one transaction each."""
    pending = EditionDelivery.objects.filter(edition=edition_id, is_queued=False).exclude(address="")
    edition = Edition.objects.defer("content").get(pk=edition_id)
    page_url = ObservatoryPage.address()
    if not (page_url and edition.published_on):
        return
    for delivery_id in pace(list(pending.values_list("pk", flat=True))):
        with transaction.atomic():
            locked = pending.select_for_update(of=("self",)).select_related("organisation")
            delivery = locked.filter(pk=delivery_id).first()
            if delivery:
                delivery.edition = edition
                _queue_edition_email(delivery, page_url)


@resumable
@task(backend="background")
def write_later(edition_id: int) -> None:
    queue_pending_edition_emails(edition_id)


def _find_shared_email(delivery: EditionDelivery) -> Message | None:
    """Return the e-mail that brings the edition to the same address for another member, unless it failed."""
    same = EditionDelivery.objects.filter(
        edition=delivery.edition_id, to=EditionDelivery.RecipientType.MEMBER, address=delivery.address
    )
    messages = Message.objects.filter(pk__in=same.filter(to=delivery.to).values("message"))
    return messages.exclude(state__in=(State.REJECTED, State.CANCELLED)).first()


def _queue_edition_email(delivery: EditionDelivery, page_url: str) -> None:
    edition = delivery.edition
    attachments = []
    if delivery.to == EditionDelivery.RecipientType.AUTHORITY and edition.file.size <= MAX_ATTACHED_PDF_BYTES:
        with edition.file.open("rb") as file:
            attachments = [
                AttachmentFile(f"{edition.kind}-{edition.year}.pdf", "application/pdf", file.read())
            ]
    is_requested = delivery.to == EditionDelivery.RecipientType.REQUEST
    delivery.message = _find_shared_email(delivery) or queue_email(
        kind="observatory.requested" if is_requested else "observatory.edition",
        to=delivery.address,
        template="observatory/reports/emails/edition.html",
        context={
            "delivery": delivery,
            "path": f"{page_url}rapports/{edition.pk}/",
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
        "to": EditionDelivery.RecipientType.REQUEST,
        "address": address.lower(),
        "asked_on": today(),
    }
    if not EditionDelivery.objects.filter(**lookup).exists():
        page_url = cast(str, ObservatoryPage.address())  # Visitors reach the request form from that page.
        _queue_edition_email(EditionDelivery.objects.create(name=name, **lookup), page_url)


def update_edition_deliveries() -> None:
    """Record the date on which a mail server accepted each e-mail, and queue those a stopped worker left."""
    accepted = EditionDelivery.objects.filter(delivered_on=None, message__state=State.ACCEPTED)
    for delivery in accepted.values("pk", "message__settled_at"):
        EditionDelivery.objects.filter(pk=delivery["pk"]).update(
            delivered_on=timezone.localdate(delivery["message__settled_at"])
        )
    unqueued = EditionDelivery.objects.filter(is_queued=False).exclude(address="")
    for edition_id in set(unqueued.values_list("edition", flat=True)):
        queue_pending_edition_emails(edition_id)
