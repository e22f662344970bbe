"""The mailing that announces a published guideline version, at most once per audience (`Audience`)."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.mail.services import queue_email
from knowledge.changes.summaries import get_latest_changes
from knowledge.following.emails import render_changes
from knowledge.following.recipients import get_followers
from knowledge.guidelines.rules import State
from knowledge.guidelines.services.recipients import dispatch_recipients
from knowledge.guidelines.services.states import lock_guideline
from knowledge.models import GuidelineDispatch

if TYPE_CHECKING:
    from association.people.models import User
    from knowledge.guidelines.models.versions import GuidelineLifecycle, GuidelineVersion


Audience = GuidelineDispatch.Audience


def get_dispatch_messages(version: GuidelineVersion) -> QuerySet[Message]:
    """Return the announcement e-mails for a version that are still in the outbox."""
    return Message.objects.filter(
        kind="knowledge.dispatch", key__startswith=f"knowledge.dispatch:{version.pk}:"
    )


def get_message_audience(message: Message) -> Audience:
    """Return the audience named in an announcement's key, or MEMBERS if the key names none."""
    value = str(message.key).split(":")[2]
    return Audience(value) if value in Audience.values else Audience.MEMBERS


def get_remaining_audiences(version: GuidelineVersion) -> list[Audience]:
    """Return the audiences to which a version has not been sent yet."""
    sent = GuidelineDispatch.objects.filter(version=version).values_list("audiences", flat=True).first() or {}
    return [audience for audience in Audience if audience not in sent]


def check_can_dispatch(lifecycle: GuidelineLifecycle) -> GuidelineVersion:
    """Return the version to announce. Raise BusinessRuleError unless the guideline is published."""
    if lifecycle.state != State.PUBLISHED or lifecycle.current_version is None:
        raise BusinessRuleError("Seul un référentiel publié peut être diffusé.")
    return lifecycle.current_version


@transaction.atomic
def dispatch(
    *,
    lifecycle: GuidelineLifecycle,
    audiences: Collection[str] = (Audience.MEMBERS,),
    user: User | None = None,
) -> GuidelineDispatch:
    """E-mail the published version to the given audiences. An address in several receives one e-mail.

    A follower who was sent this version when it was published receives none.

    Raises:
        BusinessRuleError: The guideline is not in the published state, or one of the audiences has already
            received this version or has no recipients.
    """
    lifecycle = lock_guideline(lifecycle)
    version = check_can_dispatch(lifecycle)
    if not set(audiences) <= set(get_remaining_audiences(version)):
        raise BusinessRuleError("Cette version leur a déjà été diffusée.")
    mailing, _ = GuidelineDispatch.objects.get_or_create(
        version=version, defaults={"sent_by": user, "recipients": 0}
    )
    already_sent = {
        address.lower() for address in get_dispatch_messages(version).values_list("address", flat=True)
    }
    changes_html = ""
    if changes := get_latest_changes(lifecycle.page):
        changes_html = render_changes(changes)
        notified = get_followers(lifecycle.page).filter(notified_version=changes.version_label)
        already_sent.update(notified.values_list("email", flat=True))
    for audience in audiences:
        recipients = dispatch_recipients(audience)
        if not recipients:
            raise BusinessRuleError(f"{Audience(audience).label} : aucun destinataire.")
        for rank, address in enumerate(sorted(recipients.keys() - already_sent)):
            queue_email(
                kind="knowledge.dispatch",
                to=address,
                template="knowledge/guidelines/emails/dispatch.html",
                context={
                    "name": recipients[address].name,
                    "audience": audience,
                    "page": lifecycle.page,
                    "version": version,
                    "changes_html": changes_html,
                },
                recipient=recipients[address].record,
                key=f"knowledge.dispatch:{version.pk}:{audience}:{rank}",
            )
        mailing.audiences[audience] = len(recipients)
        mailing.recipients += len(recipients.keys() - already_sent)
        already_sent |= recipients.keys()
    mailing.save()
    audit.record(
        lifecycle,
        "knowledge.dispatch",
        user=user,
        data={"dispatch": mailing.pk, "audiences": list(audiences)},
    )
    return mailing
