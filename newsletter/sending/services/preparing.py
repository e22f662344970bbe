"""Preparation of a campaign, and selection of its recipients with the reason for each."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import datetime
from typing import TYPE_CHECKING

from django.db import IntegrityError, transaction
from django.db.models import QuerySet
from django.utils import timezone

from cms.backoffice.models import SavedList
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import spell_out_greeting
from cms.mail.bounce_reports import UNDELIVERED_KINDS
from cms.privacy.erasure_lock import wait_for_erasures
from newsletter.audiences.models import address_hash
from newsletter.audiences.services.recipients import (
    KIND_LABELS,
    Recipient,
    get_default_lists,
    get_recipients,
    gets_public_page,
)
from newsletter.audiences.services.saved_lists import Selection, is_confidential, select_lists
from newsletter.audiences.services.suppression_list import check_suppression_key
from newsletter.issues.email import EmailContent, render_issue_email
from newsletter.issues.preflight import run_preflight_checks
from newsletter.sending.models import Campaign, CampaignList, CampaignQuerySet, Delivery
from newsletter.sending.rules import select_first_batch

if TYPE_CHECKING:
    from association.people.models import User
    from newsletter.issues.models import IssuePage


BATCH_SIZE = 1000
State = Delivery.State
#: An e-mail address, or a (person ID, contact ID) pair.
Identity = str | tuple[int | None, int | None]
#: The reasons for excluding somebody who already has the issue, by state of the earlier delivery.
ALREADY_RECEIVED_REASONS: dict[str, str] = {
    State.ACCEPTED: "numéro déjà reçu",
    State.UNCERTAIN: "numéro peut-être déjà reçu",
}
NO_RECIPIENTS_MESSAGE = "Personne ne recevrait cette newsletter : choisissez d’autres destinataires."
CONSENT_HINT = (
    "Elle ne part qu’aux personnes qui ont accepté de la recevoir. Pour écrire à des contacts professionnels "
    "non abonnés, comme la presse, choisissez « Les professionnels concernés » dans la fiche de la "
    "newsletter."
)
DELETED_LIST_MESSAGE = "La liste « {name} » a été supprimée : refaites l’envoi avec d’autres destinataires."
ALL_RECEIVED_MESSAGE = "Ces personnes ont déjà reçu ce numéro : choisissez d’autres destinataires."


@transaction.atomic
def prepare_campaign(
    *,
    issue: IssuePage,
    saved_lists: Collection[SavedList] = (),
    excluded_lists: Collection[SavedList] = (),
    lists: Collection[str] | None = None,
    kinds: Collection[str] = tuple(KIND_LABELS),
    user: User | None = None,
) -> Campaign:
    """Create a campaign, awaiting approval, for the current recipients who have not received the issue.

    Everything is written in one transaction.

    Args:
        lists: Values of MailingList. None stands for get_default_lists().
        kinds: The kinds of recipients to keep of the mailing lists (keys of KIND_LABELS).
        user: The sender, with whose rights the saved lists are read.

    Raises:
        BusinessRuleError: The issue fails a preflight check or has an unfinished campaign;
            the suppression key is missing; a saved list cannot be read; or nobody would receive it.
    """
    wait_for_erasures()
    # The lock keeps anybody from stopping or starting a campaign of this issue in the meantime.
    list(Campaign.objects.select_for_update(of=("self",)).filter(issue=issue).order_by("pk").values("pk"))
    now = timezone.now()
    content = render_checked_email(issue, now)
    check_suppression_key()
    check_resending_allowed(issue, user)
    selection = select_lists(_lock_lists(saved_lists), _lock_lists(excluded_lists), user=user)
    if lists is None:
        lists = get_default_lists(issue.newsletter, selection)
    recipients = get_recipients(issue.newsletter, selection, lists=lists, kinds=kinds)
    candidates = exclude_previous_recipients(issue, recipients)
    is_public = gets_public_page(issue.newsletter, lists, kinds)
    campaign = _create_campaign(issue, content, lists, now, is_public=is_public)
    _record_lists(campaign, selection, user)
    _queue_recipients(campaign, candidates)
    audit.record(campaign, "sending.prepare", user=user, data={"candidates": len(candidates)})
    return campaign


def check_resending_allowed(issue: IssuePage, user: User | None) -> None:
    """Raise BusinessRuleError if « déjà reçu » would tell a user who is in a list that they may not read."""
    if (
        user
        and _get_unreadable_campaigns(issue, user)
        .filter(is_confidential=True)
        .exclude(approved_by=user)
        .exists()
    ):
        raise BusinessRuleError(
            "Ce numéro est déjà parti à une liste que vos rôles ne permettent pas de lire. Demandez ce "
            "nouvel envoi à la personne qui a fait le premier, ou copiez le numéro."
        )


def is_count_hidden(issue: IssuePage, selection: Selection, user: User) -> bool:
    """Return whether the number of recipients, or of « déjà reçu », tells of a list closed to a sender."""
    return selection.is_hidden or _get_unreadable_campaigns(issue, user).exists()


def _get_released_campaigns(issue: IssuePage) -> CampaignQuerySet:
    return Campaign.objects.filter(issue=issue.pk).exclude(released_at=None)


def _get_unreadable_campaigns(issue: IssuePage, user: User) -> CampaignQuerySet:
    return _get_released_campaigns(issue).exclude(pk__in=Campaign.objects.readable_by(user).values("pk"))


def _lock_lists(saved_lists: Collection[SavedList]) -> list[SavedList]:
    """Return the lists as they are now. Nobody deletes or changes one until its campaign is stored."""
    keys = [saved_list.pk for saved_list in saved_lists]
    current = SavedList.objects.select_for_update().order_by("pk").in_bulk(keys)
    for saved_list in saved_lists:
        if saved_list.pk not in current:
            raise BusinessRuleError(DELETED_LIST_MESSAGE.format(name=saved_list))
    return [current[key] for key in keys]


def _record_lists(campaign: Campaign, selection: Selection, user: User | None) -> None:
    """Store the lists of a campaign under their present names, and who may not read its recipients."""
    if not campaign.released_at:
        campaign.saved_lists.all().delete()
        CampaignList.objects.bulk_create(
            CampaignList(
                campaign=campaign,
                saved_list=members.saved_list,
                name=members.saved_list.name,
                is_excluded=is_excluded,
            )
            for is_excluded, opened in ((False, selection.included), (True, selection.excluded))
            for members in opened
        )
    follows_confidential = _get_released_campaigns(campaign.issue).filter(is_confidential=True).exists()
    if follows_confidential or is_confidential(selection, user):
        campaign.is_confidential = True
        campaign.save(update_fields=["is_confidential"])
    if user and is_count_hidden(campaign.issue, selection, user):
        campaign.is_hidden_from_sender = True
        campaign.save(update_fields=["is_hidden_from_sender"])


@transaction.atomic
def select_recipients(campaign: Campaign) -> None:
    """Give a locked campaign that is about to leave the recipients of this moment.

    Raises:
        BusinessRuleError: The suppression key is missing, a saved list cannot be read, or nobody would
            receive the issue.
    """
    now = timezone.now()
    candidates = exclude_previous_recipients(campaign.issue, _get_current_recipients(campaign))
    campaign.deliveries.all().delete()
    _queue_recipients(campaign, candidates)
    has_first_batch = campaign.deliveries.filter(is_in_first_batch=True).exists()
    campaign.prepared_at = now
    campaign.remaining_start_at = None if has_first_batch else now
    campaign.save(update_fields=["prepared_at", "remaining_start_at"])


@transaction.atomic
def reselect_waiting_recipients(campaign: Campaign) -> None:
    """Select again those whom a locked, paused campaign has not reached yet. Nobody joins its audience.

    Raises:
        BusinessRuleError: The suppression key is missing, or a saved list cannot be read.
    """
    recipients = mark_previous_recipients(campaign.issue, _get_current_recipients(campaign))
    waiting = campaign.deliveries.filter(state__in=(State.QUEUED, State.EXCLUDED))
    audience = _get_identities(waiting)
    first_batch = _get_identities(waiting.filter(is_in_first_batch=True))
    # An e-mail that a server deferred keeps its attempts, as long as its address is still a recipient's.
    addresses = {recipient.address for recipient in recipients if not recipient.exclusion_reason}
    for deferred in list(waiting.filter(attempts__gt=0).only("address")):
        if deferred.address not in addresses:
            deferred.delete()
    waiting.exclude(state=State.QUEUED, attempts__gt=0).delete()
    served = _get_identities(campaign.deliveries.all())
    rows = []
    for recipient in recipients:
        identities = _identify(recipient.person, recipient.contact, recipient.address)
        if identities & audience and not identities & served:
            row = build_delivery(campaign, recipient)
            row.is_in_first_batch = bool(identities & first_batch)
            rows.append(row)
    Delivery.objects.bulk_create(rows, batch_size=BATCH_SIZE)
    campaign.candidate_count = campaign.deliveries.count()
    campaign.save(update_fields=["candidate_count"])


def _identify(person_id: int | None, contact_id: int | None, address: str) -> set[Identity]:
    """Return what a recipient is recognised by: their record, and their address if they have one."""
    record = (person_id, contact_id)
    return {record, address} if address else {record}


def _get_identities(deliveries: QuerySet[Delivery]) -> set[Identity]:
    rows = deliveries.values_list("person", "contact", "address")
    return {identity for row in rows for identity in _identify(*row)}


def _get_current_recipients(campaign: Campaign) -> list[Recipient]:
    """Read the lists again, with the rights that the sender has now."""
    wait_for_erasures()
    check_suppression_key()
    included: list[SavedList] = []
    excluded: list[SavedList] = []
    for row in campaign.saved_lists.select_related("saved_list"):
        if row.saved_list is None:
            raise BusinessRuleError(DELETED_LIST_MESSAGE.format(name=row.name))
        (excluded if row.is_excluded else included).append(row.saved_list)
    selection = select_lists(included, excluded, user=campaign.approved_by)
    _record_lists(campaign, selection, campaign.approved_by)
    return get_recipients(campaign.issue.newsletter, selection, lists=campaign.lists)


def _queue_recipients(campaign: Campaign, candidates: Sequence[Recipient]) -> None:
    rows = [build_delivery(campaign, item) for item in candidates]
    queued = [row for row in rows if row.state == State.QUEUED]
    for index in select_first_batch([row.domain for row in queued]):
        queued[index].is_in_first_batch = True
    Delivery.objects.bulk_create(rows, batch_size=BATCH_SIZE)
    if campaign.deliveries.count() != len(candidates):
        raise RuntimeError("a mailing was prepared for others than those it was made for")
    campaign.candidate_count = len(candidates)
    campaign.save(update_fields=["candidate_count"])


def render_checked_email(issue: IssuePage, now: datetime, online_url: str = "") -> EmailContent:
    """Render the e-mail of an issue, as render_issue_email() does.

    Raises:
        BusinessRuleError: The issue fails a blocking preflight check.
    """
    content = render_issue_email(issue, now, online_url=online_url)
    if errors := [item.text for item in run_preflight_checks(issue, content, now) if item.is_blocking]:
        raise BusinessRuleError(" ".join(errors))
    return content


def exclude_previous_recipients(issue: IssuePage, candidates: list[Recipient]) -> list[Recipient]:
    """Mark as excluded the candidates who received the issue, or may have, from an earlier campaign.

    Raises:
        BusinessRuleError: Some e-mails of an earlier campaign are still being sent, or nobody is left.
    """
    if Delivery.objects.filter(campaign__issue=issue, state=State.SENDING).exists():
        raise BusinessRuleError(
            "Des e-mails de l’envoi annulé sont encore en cours d’envoi : réessayez dans une minute."
        )
    candidates = mark_previous_recipients(issue, candidates)
    if all(item.exclusion_reason for item in candidates):
        already_received = any(
            item.exclusion_reason in ALREADY_RECEIVED_REASONS.values() for item in candidates
        )
        if already_received:
            raise BusinessRuleError(ALL_RECEIVED_MESSAGE)
        if issue.newsletter.legal_basis == issue.newsletter.LegalBasis.CONSENT:
            raise BusinessRuleError(f"{NO_RECIPIENTS_MESSAGE} {CONSENT_HINT}")
        raise BusinessRuleError(NO_RECIPIENTS_MESSAGE)
    return candidates


def mark_previous_recipients(issue: IssuePage, candidates: list[Recipient]) -> list[Recipient]:
    """Return the candidates, with a reason for exclusion for those who received the issue or may have."""
    earlier = Delivery.objects.filter(campaign__issue=issue)
    reasons: dict[Identity, str] = {}
    received = earlier.filter(state__in=ALREADY_RECEIVED_REASONS).exclude(bounces__kind__in=UNDELIVERED_KINDS)
    for address, person, contact, state in received.values_list("address_hash", "person", "contact", "state"):
        reasons |= dict.fromkeys((address, (person, contact)), ALREADY_RECEIVED_REASONS[state])
    if not reasons:
        return list(candidates)
    recipients = []
    for recipient in candidates:
        reason = (
            recipient.exclusion_reason
            or reasons.get((recipient.person, recipient.contact))
            or reasons.get(address_hash(recipient.address), "")
        )
        recipients.append(replace(recipient, exclusion_reason=reason))
    return recipients


def _create_campaign(
    issue: IssuePage,
    content: EmailContent,
    lists: Collection[str],
    now: datetime,
    *,
    is_public: bool,
) -> Campaign:
    """Create the campaign row. A constraint allows one unfinished campaign per issue, even under concurrency.

    Args:
        now: A time before the preferences were read. Later opt-outs are checked again during sending.
    """
    try:
        with transaction.atomic():
            return Campaign.objects.create(
                issue=issue,
                lists=list(lists),
                subject=content.subject,
                preheader=content.preheader,
                html=content.html,
                text=content.text,
                is_public=is_public,
                prepared_at=now,
            )
    except IntegrityError as error:
        raise BusinessRuleError("Un envoi de ce numéro n’est pas terminé.") from error


def build_delivery(campaign: Campaign, recipient: Recipient) -> Delivery:
    """Return the unsaved delivery of a recipient, either queued or excluded with its reason."""
    name = recipient.name
    return Delivery(
        campaign=campaign,
        person_id=recipient.person,
        contact_id=recipient.contact,
        address=recipient.address,
        domain=recipient.address.rpartition("@")[2].lower()[:253],
        address_hash=address_hash(recipient.address),
        values={
            "salutation": spell_out_greeting(f"Bonjour {name},") if name else "",
            "nom": name,
            "organisation": recipient.organisation,
            "pourquoi": recipient.reason,
        },
        reason=recipient.exclusion_reason or recipient.reason[:500],
        state=State.EXCLUDED if recipient.exclusion_reason else State.QUEUED,
    )
