"""Services for the yearly confirmation: staff open it, members answer through a link, staff review."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from django.contrib.contenttypes.models import ContentType
from django.db import IntegrityError, transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.membership.confirmations.confirmed_parts import mark_parts_confirmed
from association.membership.confirmations.proposal_fields import ProposedValue
from association.membership.confirmations.services import proposals
from association.membership.models import Confirmation, ConfirmationCampaign, Membership
from association.membership.representatives.services import get_organisation_recipients
from association.organisations.models import Organisation
from association.people.models import Person, User
from association.people.organisation_links import OrganisationLink, Role, get_contacts, get_record_keepers
from association.people.recipients import Recipient
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.links.tokens import PersonalLink
from cms.mail.services import queue_email
from cms.reminders import can_remind

#: The minimum number of days between two e-mails to an organisation that has not answered.
REMINDER_DAYS = 14


class ConfirmationLink(PersonalLink):
    """The link that opens a member's page until a campaign ends, from Mon espace or an e-mail."""

    purpose = "membership.confirmation"
    url_name = "confirm_organisation"
    target: Confirmation

    @classmethod
    def get_queryset(cls) -> QuerySet[Confirmation]:
        confirmations = Confirmation.objects.filter(organisation__in=OrganisationLink.get_queryset())
        return confirmations.select_related("campaign", "organisation")

    def get_allowed_recipients(self) -> Iterable[Person | str]:
        return get_record_keepers(self.target.organisation)

    def is_valid(self) -> bool:
        return self.target.campaign.accepts_answers()


def get_member_organisations(on: date | None = None) -> QuerySet[Organisation]:
    """Return the organisations that are members on a date (today by default), sorted by name."""
    members = Membership.objects.active(on).order_by().values("organisation")
    return Organisation.objects.filter(pk__in=members).order_by("search_text", "pk")


@transaction.atomic
def open_campaign(*, year: int, deadline: date, user: User | None = None) -> ConfirmationCampaign:
    """Open the confirmation campaign of a year and e-mail a link to every member.

    Members without an e-mail address are included in the campaign all the same.

    Args:
        deadline: The last day on which the links work, inclusive.

    Raises:
        BusinessRuleError: The deadline is not in the future, the year already has a campaign, another
            campaign is still open, or the network has no members.
    """
    if deadline <= timezone.localdate():
        raise BusinessRuleError("La date limite de réponse doit être dans le futur.")
    _lock_campaign_creation()
    campaigns = list(ConfirmationCampaign.objects.select_for_update(of=("self",)).order_by("-year"))
    if any(item.year == year for item in campaigns):
        raise BusinessRuleError(f"La confirmation de {year} est déjà ouverte.")
    if running := next((item for item in campaigns if item.accepts_answers()), None):
        raise BusinessRuleError(f"« {running} » est encore ouverte : clôturez-la d’abord.")
    try:
        with transaction.atomic():
            campaign = ConfirmationCampaign.objects.create(year=year, deadline=deadline, opened_by=user)
    except IntegrityError:  # The campaign was created concurrently, outside this service.
        raise BusinessRuleError(f"La confirmation de {year} est déjà ouverte.") from None
    members = list(get_member_organisations())
    if not members:
        raise BusinessRuleError("Le réseau n’a pas encore d’adhérent : il n’y a personne à interroger.")
    Confirmation.objects.bulk_create(Confirmation(campaign=campaign, organisation=item) for item in members)
    audit.record(campaign, "membership.open_confirmation", user=user, changes={"deadline": [None, deadline]})
    _send_links(campaign, list(campaign.confirmations.select_related("organisation")), user)
    return campaign


def get_confirmations_to_remind(campaign: ConfirmationCampaign, on: date | None = None) -> list[Confirmation]:
    """Return the unanswered confirmations of current members that have not been e-mailed recently."""
    on = on or timezone.localdate()
    members = get_member_organisations(on).order_by().values("pk")
    unanswered = campaign.confirmations.unanswered().filter(organisation__in=members)
    return [
        confirmation
        for confirmation in unanswered.select_related("organisation")
        if can_remind(confirmation.reminded_on or confirmation.asked_on, on, min_days=REMINDER_DAYS)
    ]


@transaction.atomic
def send_confirmation_reminders(*, campaign: ConfirmationCampaign, user: User | None = None) -> int:
    """E-mail the link again to the members that have not answered, and return the number of e-mails.

    Raises:
        BusinessRuleError: The campaign is no longer open, or there is nobody to remind.
    """
    campaign = _lock_campaign(campaign)
    check_accepts_answers(campaign)
    waiting = get_confirmations_to_remind(campaign)
    sent = _send_links(campaign, waiting, user)
    if not sent:
        raise BusinessRuleError(f"Aucun adhérent à relancer : {_explain_no_reminder(campaign, waiting)}.")
    return sent


def _explain_no_reminder(campaign: ConfirmationCampaign, waiting: Sequence[Confirmation]) -> str:
    """Return why no reminder was sent. `waiting` lists those that were due one but have no address."""
    if waiting:
        return f"{format_count(len(waiting), 'adhérent')} sans réponse, et sans adresse e-mail"
    if campaign.confirmations.unanswered().exists():
        return f"une relance au plus tous les {REMINDER_DAYS} jours"
    return "tous ont répondu"


@transaction.atomic
def close_campaign(*, campaign: ConfirmationCampaign, user: User | None = None) -> ConfirmationCampaign:
    """Close a campaign, which disables its links. Raise BusinessRuleError if it is already closed."""
    campaign = _lock_campaign(campaign)
    check_not_closed(campaign)
    campaign.closed_at = timezone.now()
    campaign.closed_by = user
    campaign.save(update_fields=["closed_at", "closed_by"])
    audit.record(campaign, "membership.close_confirmation", user=user)
    return campaign


@transaction.atomic
def confirm(*, confirmation: Confirmation) -> Confirmation:
    """Record a member's answer that all its data is correct (« Tout est exact »).

    Raises:
        BusinessRuleError: The member has already answered, or the campaign is no longer open.
    """
    confirmation = _lock_unanswered(confirmation)
    confirmation.answered_at = timezone.now()
    confirmation.is_exact = True
    confirmation.save(update_fields=["answered_at", "is_exact"])
    mark_parts_confirmed(confirmation.organisation)
    audit.record(confirmation, "membership.confirm", data={"organisation": confirmation.organisation_id})
    return confirmation


@transaction.atomic
def correct(
    *,
    confirmation: Confirmation,
    values: Mapping[str, ProposedValue],
    remarks: str = "",
    comment: str = "",
    author: str = "",
) -> Confirmation:
    """Record a member's answer with corrections, which become a change proposal for staff to review.

    Args:
        values: The wanted values, as in proposals.propose().
        remarks: Free text about changes of representatives, deputies or experts.

    Raises:
        BusinessRuleError: The member has already answered, the campaign is no longer open, a value is
            invalid, a representative's proposal is pending, or nothing is corrected.
    """
    confirmation = _lock_unanswered(confirmation)
    remarks = remarks.strip()
    try:
        confirmation.proposal = proposals.propose_by_link(
            organisation=confirmation.organisation, values=values, comment=comment, author=author
        )
    except proposals.NoChangeError:
        if not remarks:
            raise BusinessRuleError("Vous n’avez rien modifié : choisissez « Tout est exact ».") from None
    confirmation.answered_at = timezone.now()
    confirmation.remarks = remarks
    confirmation.save(update_fields=["answered_at", "remarks", "proposal"])
    data = {"organisation": confirmation.organisation_id, "proposal": confirmation.proposal_id}
    audit.record(confirmation, "membership.correct", data=data)
    return confirmation


@transaction.atomic
def settle(*, confirmation: Confirmation, settlement: str, user: User | None = None) -> Confirmation:
    """Mark a member's remarks about people as processed. `settlement` describes what staff did.

    Raises:
        BusinessRuleError: There are no remarks, or they are already processed.
    """
    confirmation = _lock_confirmation(confirmation)
    check_to_settle(confirmation)
    confirmation.settled_at = timezone.now()
    confirmation.settled_by = user
    confirmation.settlement = settlement.strip()
    confirmation.save(update_fields=["settled_at", "settled_by", "settlement"])
    audit.record(confirmation, "membership.settle_confirmation", user=user)
    return confirmation


def check_accepts_answers(campaign: ConfirmationCampaign) -> None:
    """Raise BusinessRuleError if a campaign no longer takes answers."""
    if not campaign.accepts_answers():
        raise BusinessRuleError("Cette confirmation n’est plus ouverte : ses liens ne sont plus valables.")


def check_not_closed(campaign: ConfirmationCampaign) -> None:
    """Raise BusinessRuleError if a campaign is closed."""
    if campaign.closed_at:
        raise BusinessRuleError("Cette confirmation est déjà close.")


def check_to_settle(confirmation: Confirmation) -> None:
    """Raise BusinessRuleError unless an answer asks for changes of people that staff have not handled."""
    if not confirmation.remarks:
        raise BusinessRuleError("Aucun changement de personnes n’a été demandé.")
    if confirmation.settled_at:
        raise BusinessRuleError("Ces changements sont déjà traités.")


def _send_links(
    campaign: ConfirmationCampaign, confirmations: Sequence[Confirmation], user: User | None
) -> int:
    """E-mail the link to each member that has an address, at most once a day, and return the count."""
    today = timezone.localdate()
    reachable = get_organisation_recipients(confirmation.organisation_id for confirmation in confirmations)
    sent = 0
    for confirmation in confirmations:
        recipient = reachable.get(confirmation.organisation_id)
        if recipient is None:
            continue
        person = recipient.record if isinstance(recipient.record, Person) else None
        send_link(confirmation, campaign, recipient)
        for contact in get_contacts(confirmation.organisation, [Role.CORRESPONDENT]):
            send_link(
                confirmation, campaign, Recipient(contact.email, contact.name, confirmation.organisation)
            )
        if confirmation.asked_on is None:
            confirmation.asked_on = today
        else:
            confirmation.reminded_on = today
        confirmation.recipient = person
        confirmation.save(update_fields=["recipient", "asked_on", "reminded_on"])
        sent += 1
    audit.record(campaign, "membership.ask_confirmation", user=user, data={"written": sent})
    return sent


def send_link(confirmation: Confirmation, campaign: ConfirmationCampaign, recipient: Recipient) -> None:
    queue_email(
        kind="membership.confirmation",
        to=recipient.address,
        template="association/membership/confirmations/emails/confirmation.html",
        context={
            "confirmation": confirmation,
            "campaign": campaign,
            "name": recipient.name,
            "url": OrganisationLink(confirmation.organisation, recipient.reader).url,
            "again": confirmation.asked_on is not None,
        },
        recipient=recipient.record,
        key=f"membership.confirmation:{confirmation.pk}:{timezone.localdate()}:{recipient.address.lower()}",
    )


def _lock_campaign_creation() -> None:
    """Serialise the opening of campaigns by locking their ContentType row, which always exists."""
    labels = {"app_label": "membership", "model": "confirmationcampaign"}
    ContentType.objects.select_for_update(of=("self",), no_key=True).get(**labels)


def _lock_campaign(campaign: ConfirmationCampaign) -> ConfirmationCampaign:
    return ConfirmationCampaign.objects.select_for_update(of=("self",)).get(pk=campaign.pk)


def _lock_confirmation(confirmation: Confirmation) -> Confirmation:
    queryset = Confirmation.objects.select_for_update(of=("self",)).select_related("campaign", "organisation")
    return queryset.get(pk=confirmation.pk)


def _lock_unanswered(confirmation: Confirmation) -> Confirmation:
    """Lock and reload a confirmation. Raise BusinessRuleError if it is answered or no longer open."""
    confirmation = _lock_confirmation(confirmation)
    if confirmation.answered_at:
        raise BusinessRuleError(
            "Vous avez déjà répondu. Pour corriger autre chose : « Signaler un changement »."
        )
    check_accepts_answers(confirmation.campaign)
    return confirmation
