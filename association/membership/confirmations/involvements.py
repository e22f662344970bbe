"""What a record tells of the yearly confirmations, and of the changes that a member proposes."""

from collections.abc import Sequence

from django.db.models import Q, QuerySet
from django.utils.html import format_html
from django.utils.text import capfirst

from association.correspondence.requests.involvement import RequestInvolvement
from association.correspondence.requests.outcomes import ResendRequest
from association.involvements.events import DEPARTURES, MOVES, ORGANISATION_EVENTS, EventKind
from association.involvements.outcomes import Follow
from association.involvements.qualifiers import Case, Cases, Choices, Records
from association.involvements.registry import Line, Reading, Sentence, register
from association.involvements.resending import on_new_address
from association.involvements.sentences import offer_transitions
from association.involvements.year import Year, YearFacts
from association.membership import year_facts
from association.membership.confirmations.outcomes import AskSuccessor, StopAsking
from association.membership.confirmations.querysets import NEEDS_REVIEW
from association.membership.confirmations.request_kinds import ConfirmationRequest
from association.membership.confirmations.rules import ConfirmationProgress
from association.membership.involvements import MembershipInvolvement
from association.membership.models import ChangeProposal, Confirmation, ConfirmationCampaign
from association.membership.outcomes import ENDINGS
from cms.backoffice.display import link_to_record, status_tag
from cms.requests.kinds import get_kind

IS_ANSWERED = Q(answered_at__isnull=False)
ANSWERS = {
    "answered": Case("Reçue", IS_ANSWERED),
    "silent": Case(ConfirmationProgress.SILENT.label, Q(answered_at=None, withdrawn_on=None)),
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
class Confirmations(RequestInvolvement[Confirmation]):
    """The yearly confirmations, dated by their answer if they have one.

    One is current while its answer is awaited, or while the changes of people that it asks for are.
    """

    kind_class = ConfirmationRequest
    code = "confirmation"
    label = "Confirmations annuelles"
    noun = "une demande de confirmation annuelle"
    past_values = {"answer": ["answered", "silent", "exact"]}
    qualifiers = (
        Cases("answer", "Réponse", ANSWERS),
        Records("campaign", "Année", "campaign", lambda _: ConfirmationCampaign.objects.all()),
    )
    topic = MembershipInvolvement.topic
    person = ("recipient",)
    includes_sites = False
    position = 60
    own_outcomes = {
        **dict.fromkeys(
            MOVES | DEPARTURES, (AskSuccessor("La prochaine relance ira au représentant du jour"),)
        ),
        **dict.fromkeys(ENDINGS, (StopAsking("N’est plus attendue une fois l’adhésion terminée"),)),
        **on_new_address(ResendRequest(get_kind(Confirmation))),
    }

    def get_current_filter(self) -> Q:
        return super().get_current_filter() | (~Q(remarks="") & Q(settled_at=None))

    def prepare(self, rows: QuerySet[Confirmation], reading: Reading) -> QuerySet[Confirmation]:
        return super().prepare(rows, reading).select_related("recipient")

    def describe(self, row: Confirmation, reading: Reading) -> Sentence:
        from association.membership.confirmations.backoffice.confirmations import SettleRemarksView

        sentence = super().describe(row, reading)
        details = list(sentence.details)
        if row.recipient and not reading.is_person:
            details.append(format_html("Demandée à {}", link_to_record(row.recipient)))
        actions = offer_transitions("confirmation", row, [SettleRemarksView], reading)
        return Sentence(self.name_request(row, reading), details, sentence.status, actions)

    def summarise(self, rows: Sequence[Confirmation], reading: Reading) -> list[str]:
        items: list[str] = []
        for row in rows:
            state = "changements de personnes à traiter" if row.answered_at else "sans réponse"
            items.append(format_html("{} : {}", self.name_request(row, reading), state))
        return items

    def name_request(self, row: Confirmation, reading: Reading) -> str:
        name = link_to_record(row if row.answered_at else row.campaign, str(row.campaign))
        if reading.is_person:
            return format_html("{}, pour {}", name, link_to_record(row.organisation))
        return name

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        return year_facts.get_confirmation_steps(year, self.kind.get_awaited())
