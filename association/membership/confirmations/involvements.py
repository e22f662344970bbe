"""What a record tells of the yearly confirmations, and of the changes that a member proposes."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils.html import format_html
from django.utils.text import capfirst

from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, ORGANISATION_EVENTS, EventKind
from association.involvements.outcomes import Follow
from association.involvements.qualifiers import Case, Cases, Choices, Records
from association.involvements.registry import Line, Reading, Sentence, register
from association.involvements.resending import on_new_address
from association.involvements.sentences import offer_transitions
from association.involvements.year import Year, YearFacts
from association.membership import year_facts
from association.membership.confirmations.outcomes import AskSuccessor, StopAsking
from association.membership.confirmations.querysets import NEEDS_REVIEW
from association.membership.confirmations.resending import ResendConfirmationRequest
from association.membership.confirmations.rules import ConfirmationProgress
from association.membership.involvements import MembershipInvolvement
from association.membership.models import ChangeProposal, Confirmation, ConfirmationCampaign, Membership
from association.membership.outcomes import ENDINGS
from cms.backoffice.display import link_to_record, status_tag
from cms.core.dated import today
from cms.core.french import french_date

IS_ANSWERED = Q(answered_at__isnull=False)
ANSWERS = {
    "answered": Case("Reçue", IS_ANSWERED),
    "silent": Case(ConfirmationProgress.SILENT.label, ~IS_ANSWERED),
    "exact": Case(ConfirmationProgress.EXACT.label, Q(is_exact=True)),
    "to_review": Case(ConfirmationProgress.TO_REVIEW.label, IS_ANSWERED & NEEDS_REVIEW),
}


@register
class ChangeProposals(MembershipInvolvement[ChangeProposal]):
    code = "change_proposal"
    label = "Propositions de modification"
    noun = "une proposition de modification"
    current_words = "à examiner"
    past_values = {"state": sorted(set(ChangeProposal.State) - {ChangeProposal.State.WAITING})}
    qualifiers = (Choices("state", "Statut", "state", ChangeProposal.State.choices),)
    model = ChangeProposal
    permissions = ("membership.view_changeproposal",)
    organisation = ("organisation",)
    start = "proposed_at"
    line = Line.OPEN
    position = 55
    related = ("proposed_by",)
    outcomes = {EventKind.ABSORPTION: (Follow("Reste à examiner, pour la fiche de l’organisation absorbée"),)}
    unaffected_by = ORGANISATION_EVENTS - outcomes.keys()

    def get_current_filter(self) -> Q:
        return Q(state=ChangeProposal.State.WAITING)

    def describe(self, row: ChangeProposal, reading: Reading) -> Sentence:
        from association.membership.confirmations.backoffice import proposals

        details = [f"{capfirst(proposals.format_changed_fields(row))} · {proposals.format_author(row)}"]
        status = status_tag(row.get_state_display(), proposals.get_proposal_tone(row))
        return Sentence(link_to_record(row, "Proposition de modification"), details, status)

    def summarise(self, rows: Sequence[ChangeProposal], reading: Reading) -> list[str]:
        return [link_to_record(row, "Proposition de modification à examiner") for row in rows]


@register
class Confirmations(MembershipInvolvement[Confirmation]):
    """The yearly confirmations, dated by their answer if they have one.

    One is current while its answer is awaited, or while the changes of people that it asks for are.
    """

    code = "confirmation"
    label = "Confirmations annuelles"
    noun = "une demande de confirmation annuelle"
    current_words = "en attente"
    past_values = {"answer": ["answered", "silent", "exact"]}
    qualifiers = (
        Cases("answer", "Réponse", ANSWERS),
        Records("campaign", "Année", "campaign", lambda _: ConfirmationCampaign.objects.all()),
    )
    model = Confirmation
    permissions = ("membership.view_confirmation",)
    organisation = ("organisation",)
    person = ("recipient",)
    start = "dated_at"
    line = Line.OPEN
    position = 60
    outcomes = {
        **dict.fromkeys(
            MOVES | DEPARTURES, (AskSuccessor("La prochaine relance ira au représentant du jour"),)
        ),
        **dict.fromkeys(ENDINGS, (StopAsking("N’est plus attendue une fois l’adhésion terminée"),)),
        **on_new_address(ResendConfirmationRequest()),
    }
    unaffected_by = ALL_EVENTS - outcomes.keys()

    def get_rows(self) -> QuerySet[Confirmation]:
        return Confirmation.objects.annotate(dated_at=Coalesce("answered_at", "campaign__opened_at"))

    def get_current_filter(self) -> Q:
        is_member = Exists(Membership.objects.active().filter(organisation=OuterRef("organisation")))
        is_awaited = Q(is_member, answered_at=None, campaign__closed_at=None, campaign__deadline__gte=today())
        return is_awaited | (~Q(remarks="") & Q(settled_at=None))

    def prepare(self, rows: QuerySet[Confirmation], reading: Reading) -> QuerySet[Confirmation]:
        confirmations = rows.with_progress()  # type: ignore[attr-defined]
        return confirmations.select_related("campaign", "organisation", "recipient")

    def describe(self, row: Any, reading: Reading) -> Sentence:
        from association.membership.confirmations.backoffice import confirmations

        details = []
        if row.asked_on:
            request = f"Demandée le {french_date(row.asked_on)}"
            if row.recipient and not reading.is_person:
                request = format_html("{} à {}", request, link_to_record(row.recipient))
            details.append(request)
        status = status_tag(confirmations.format_progress(row), confirmations.get_progress_tone(row))
        actions = offer_transitions("confirmation", row, [confirmations.SettleRemarksView], reading)
        return Sentence(self.name_confirmation(row, reading), details, status, actions)

    def summarise(self, rows: Sequence[Confirmation], reading: Reading) -> list[str]:
        items: list[str] = []
        for row in rows:
            state = "changements de personnes à traiter" if row.answered_at else "sans réponse"
            items.append(format_html("{} : {}", self.name_confirmation(row, reading), state))
        return items

    def name_confirmation(self, confirmation: Confirmation, reading: Reading) -> str:
        name = link_to_record(confirmation, str(confirmation.campaign))
        if reading.is_person:
            return format_html("{}, pour {}", name, link_to_record(confirmation.organisation))
        return name

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        return year_facts.get_confirmation_steps(year, self.get_rows().filter(self.get_current_filter()))
