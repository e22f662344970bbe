"""Services that ask people to read a text and record their acknowledgements."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import QuerySet

from association.groups.models import GroupRole, WorkingGroup
from association.membership.representatives.models import Representative
from association.people.models import User
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import elide, french_date
from cms.links.tokens import PersonalLink
from cms.reminders import get_due_reminder
from steering.models import Acknowledgement, AcknowledgementRound
from steering.reminders import send_reminder_email
from steering.services import lock_record

if TYPE_CHECKING:
    from association.membership.models import FoundingText
    from association.people.models import Person
    from knowledge.models import GuidelineVersion


Audience = AcknowledgementRound.Audience
REMINDER_OFFSETS = {"late0": timedelta(0), "late1": timedelta(weeks=1)}
SUBJECTS = {"": "À lire", "late0": "Rappel", "late1": "Dernier rappel"}


class AcknowledgementLink(PersonalLink):
    """The link with which someone confirms having read a text, valid while they are in its audience."""

    target: Acknowledgement
    purpose = "steering.reading"
    url_name = "acknowledgement_link"
    max_age = timedelta(days=365)
    ends_with_unverified_email = False

    @classmethod
    def get_queryset(cls) -> QuerySet[Acknowledgement]:
        return Acknowledgement.objects.select_related("round", "person", "account")

    def get_recipient(self) -> Person | None:
        return self.target.person

    def get_required_email(self) -> str:
        account = self.target.account
        return account.email if account and not self.person else super().get_required_email()

    def is_valid(self) -> bool:
        column, audience_ids = get_round_audience(self.target.round)
        return getattr(self.target, column) in audience_ids


def get_round_audience(round: AcknowledgementRound) -> tuple[str, set[int]]:
    """Return a round's audience today: an Acknowledgement column ("account_id" or "person_id") and ids."""
    if round.audience == Audience.STAFF:
        staff = User.objects.filter(is_active=True, groups__permissions__codename="access_admin")
        return "account_id", set(staff.values_list("pk", flat=True))
    roles: QuerySet[Representative] | QuerySet[GroupRole] = Representative.objects.authorised()
    if round.audience == Audience.GROUP:
        roles = GroupRole.objects.active().filter(group=round.group).exclude(role=GroupRole.Role.GUEST)
    return "person_id", set(roles.filter(person__departed_on=None).values_list("person", flat=True))


def build_missing_acknowledgements(round: AcknowledgementRound) -> list[Acknowledgement]:
    """Return an unsaved Acknowledgement for each member of the audience who has not been asked yet."""
    column, audience_ids = get_round_audience(round)
    asked = set(round.acknowledgements.values_list(column, flat=True))
    return [Acknowledgement(round=round, **{column: reader_id}) for reader_id in sorted(audience_ids - asked)]


def get_pending_acknowledgements(round: AcknowledgementRound) -> QuerySet[Acknowledgement]:
    unread = round.acknowledgements.filter(read_on=None).select_related("person", "account")
    return unread.prefetch_related("person__emails")


def _email_pending_readers(round: AcknowledgementRound, occasion: str = "") -> None:
    """E-mail the readers who have not confirmed.

    Args:
        occasion: A key of REMINDER_OFFSETS, or "" for the first request.
    """
    column, audience_ids = get_round_audience(round)
    for acknowledgement in get_pending_acknowledgements(round):
        if acknowledgement.address and getattr(acknowledgement, column) in audience_ids:
            email_reader(acknowledgement, occasion)


def email_reader(acknowledgement: Acknowledgement, occasion: str = "") -> None:
    round = acknowledgement.round
    deadline = f" avant le {french_date(round.due_on)}" if round.due_on >= today() else ""
    send_reminder_email(
        acknowledgement.address,
        f"{SUBJECTS[occasion]} : {round}",
        f"Ce texte du réseau vous concerne : « {round} ». Merci de le lire{deadline}, puis de "
        f"confirmer votre lecture. Ce lien personnel est destiné {elide('à', acknowledgement)}.",
        key=f"reading:{acknowledgement.pk}:{occasion}",
        path=AcknowledgementLink(acknowledgement).path,
        button_label="Lire et confirmer",
        recipient=acknowledgement.person,
    )


@transaction.atomic
def open_acknowledgement_round(
    *,
    text: GuidelineVersion | FoundingText,
    audience: str,
    group: WorkingGroup | None,
    due_on: date,
    user: User | None = None,
) -> AcknowledgementRound:
    """Open a round and e-mail its audience.

    Args:
        audience: The audience, an AcknowledgementRound.Audience value.

    Raises:
        BusinessRuleError: The audience is empty, or already has an open round for this text.
    """
    column = "version" if lock_record(text)._meta.model_name == "guidelineversion" else "founding_text"
    round_fields = {
        column: text,
        "audience": audience,
        "group": group if audience == Audience.GROUP else None,
    }
    if AcknowledgementRound.objects.filter(closed_on=None, **round_fields).exists():
        raise BusinessRuleError(
            "La lecture de ce texte leur a déjà été demandée. Ajoutez les nouveaux arrivants depuis la "
            "demande existante."
        )
    return ask_newcomers(round=AcknowledgementRound.objects.create(due_on=due_on, **round_fields), user=user)


def check_round_is_open(round: AcknowledgementRound) -> None:
    """Raise BusinessRuleError if the round is closed, or its text is no longer in force."""
    if not round.is_open:
        raise BusinessRuleError("Cette demande est close, ou son texte n’est plus en vigueur.")


@transaction.atomic
def ask_newcomers(*, round: AcknowledgementRound, user: User | None = None) -> AcknowledgementRound:
    """Send the request to the members of the audience who have not been asked yet.

    Raises:
        BusinessRuleError: The round is over, or there is nobody to ask.
    """
    check_round_is_open(lock_record(round))
    if not (acknowledgements := build_missing_acknowledgements(round)):
        raise BusinessRuleError("Il n’y a aucun destinataire.")
    Acknowledgement.objects.bulk_create(acknowledgements)
    _email_pending_readers(round)
    audit.record(round, "steering.ask", user=user, data={"asked": len(acknowledgements)})
    return round


@transaction.atomic
def acknowledge(
    *,
    round: AcknowledgementRound,
    acknowledgements: Collection[Acknowledgement],
    on: date | None = None,
    noted_by: User | None = None,
) -> None:
    """Mark readings as read on a date, today by default. A date already recorded is not changed."""
    check_round_is_open(round)
    ids = [acknowledgement.pk for acknowledgement in acknowledgements]
    unread = round.acknowledgements.filter(pk__in=ids, read_on=None)
    if unread.update(read_on=on or today(), noted_by=noted_by):
        audit.record(round, "steering.read", user=noted_by, data={"acknowledgements": ids})


@transaction.atomic
def withdraw_request(*, acknowledgement: Acknowledgement, user: User | None = None) -> None:
    """Stop expecting one person to read a text, which ends their link. A confirmed reading stays."""
    round = lock_record(acknowledgement.round)
    if round.acknowledgements.filter(pk=acknowledgement.pk, read_on=None).delete()[0]:
        audit.record(round, "steering.remove_line", user=user)


@transaction.atomic
def close_reading_round(*, round: AcknowledgementRound, user: User | None = None) -> None:
    check_round_is_open(lock_record(round))
    AcknowledgementRound.objects.filter(pk=round.pk).update(closed_on=today())
    audit.record(round, "steering.close", user=user)


def send_acknowledgement_reminders() -> None:
    """Remind the readers who have not confirmed, on the due date and a week later."""
    for round in AcknowledgementRound.objects.with_texts().filter(closed_on=None, due_on__lte=today()):
        reminder = get_due_reminder(REMINDER_OFFSETS, round.due_on, today(), max_delay=timedelta(weeks=1))
        if reminder and round.is_open:
            _email_pending_readers(round, reminder)
