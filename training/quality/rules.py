"""Business rules of training quality, as pure functions."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Decimal

from django.db.models import TextChoices

from cms.core.french import format_count, format_list

# Deadlines for complaints and improvement reminders.

#: The time allowed to answer a complaint. Violence or discrimination must be answered on the same day.
COMPLAINT_ANSWER_PERIOD = timedelta(days=15)
#: How long before its due date the owner of an improvement action is reminded.
IMPROVEMENT_REMINDER_NOTICE = timedelta(days=7)


def get_answer_deadline(received_on: date, *, at_once: bool) -> date:
    """Return the last day to answer a complaint."""
    return received_on if at_once else received_on + COMPLAINT_ANSWER_PERIOD


# The evidence required for a past session.


class ProofKind(TextChoices):
    """A kind of evidence that an auditor requires for every session.

    A signed document uploaded as that evidence has the same value as its kind
    (training/registration/rules/signed_documents.py).
    """

    NAMES = "names", "liste des participants"
    CONVOCATIONS = "convened", "convocations"
    AGREEMENT = "agreement", "convention signée"
    ATTENDANCE = "attendance", "présences signées, certificats"
    INVOICES = "invoices", "factures"
    LEVELS = "levels", "évaluation des acquis"
    OPINIONS = "opinions", "avis de participants"
    TRAINERS = "trainers", "CV ou diplôme des intervenants"
    COMPLAINTS = "complaints", "réponse aux réclamations"


@dataclass
class SessionEvidence:
    """The recorded data of a session that the evidence rules need, mostly counts.

    Attributes:
        named_participants: Participants known by name.
        unnamed_seats: Seats taken by unnamed participants.
        without_agreement: Paying participants who are on no agreement.
        with_unsigned_agreement: Paying participants whose agreement is not signed.
        unsigned_slots: Half-days whose attendance is not signed.
        transcribed_slots: Half-days whose signature was copied from a paper attendance sheet.
        open_attendances: Participants whose attendance is not final.
        assessments_before: Self-assessments made before the session.
        assessments_after: Self-assessments made at the end of the session.
        feedback_answers: End-of-session questionnaires.
        uploaded_kinds: The kinds of the uploaded signed documents.
        convened: Participants who were sent a convocation.
        unconvened: Participants who registered in advance and were sent none.
        trainers_without_documents: The names of the trainers without a CV or diploma.
        unanswered_complaints: Unanswered complaints.
        not_invoiced: Paying attendees who are on no invoice.
    """

    named_participants: int = 0
    unnamed_seats: int = 0
    without_agreement: int = 0
    with_unsigned_agreement: int = 0
    unsigned_slots: int = 0
    transcribed_slots: int = 0
    open_attendances: int = 0
    assessments_before: int = 0
    assessments_after: int = 0
    feedback_answers: int = 0
    uploaded_kinds: set[str] = field(default_factory=set)
    convened: int = 0
    unconvened: int = 0
    trainers_without_documents: list[str] = field(default_factory=list)
    unanswered_complaints: int = 0
    not_invoiced: int = 0


#: The evidence that does not depend on knowing the participants.
INDEPENDENT_OF_PARTICIPANTS = (ProofKind.TRAINERS, ProofKind.COMPLAINTS)


def find_missing_proofs(evidence: SessionEvidence) -> dict[ProofKind, str]:
    """Return each missing kind of evidence with a short French message that says what to do.

    If no participant is named, all the evidence about participants is missing. Only NAMES then has a message,
    because it must be fixed first.
    """
    messages = {
        ProofKind.CONVOCATIONS: _check_convocations(evidence),
        ProofKind.AGREEMENT: _check_agreement(evidence),
        ProofKind.ATTENDANCE: _check_attendance(evidence),
    }
    if evidence.unnamed_seats:
        messages[ProofKind.NAMES] = f"{format_count(evidence.unnamed_seats, 'place')} sans nom"
    if evidence.not_invoiced:
        messages[ProofKind.INVOICES] = f"{format_count(evidence.not_invoiced, 'place')} à facturer"
    if not (evidence.assessments_before and evidence.assessments_after):
        messages[ProofKind.LEVELS] = "Acquis non évalués, avant ou après"
    if not evidence.feedback_answers:
        messages[ProofKind.OPINIONS] = "Aucun avis de participant"
    if trainers := evidence.trainers_without_documents:
        messages[ProofKind.TRAINERS] = f"CV ou diplôme à joindre pour {format_list(trainers)}"
    if complaints := evidence.unanswered_complaints:
        messages[ProofKind.COMPLAINTS] = f"{format_count(complaints, 'réclamation')} sans réponse"
    # An uploaded attendance sheet is not enough: it records neither who attended nor who signed.
    uploaded = evidence.uploaded_kinds - {ProofKind.ATTENDANCE}
    missing = {proof: message for proof, message in messages.items() if message and proof not in uploaded}
    if not evidence.named_participants:
        missing |= {proof: "" for proof in ProofKind if proof not in INDEPENDENT_OF_PARTICIPANTS}
        missing[ProofKind.NAMES] = "Aucun nom de participant n’est renseigné"
    return {proof: missing[proof] for proof in ProofKind if proof in missing}


def _check_convocations(evidence: SessionEvidence) -> str:
    if not evidence.convened:
        return "Convocations à joindre : aucune n’a été envoyée depuis le site"
    people = format_count(evidence.unconvened, "personne")
    return f"Convocation à joindre pour {people}" if evidence.unconvened else ""


def _check_agreement(evidence: SessionEvidence) -> str:
    if evidence.without_agreement:
        return f"Convention à établir pour {format_count(evidence.without_agreement, 'personne')}"
    people = format_count(evidence.with_unsigned_agreement, "personne")
    return f"Convention à faire signer pour {people}" if evidence.with_unsigned_agreement else ""


def _check_attendance(evidence: SessionEvidence) -> str:
    if evidence.unsigned_slots:
        return f"Présences à signer pour {format_count(evidence.unsigned_slots, 'créneau')}"
    if evidence.open_attendances:
        return f"Présences à clôturer pour {format_count(evidence.open_attendances, 'personne')}"
    is_upload_missing = evidence.transcribed_slots and ProofKind.ATTENDANCE not in evidence.uploaded_kinds
    return "Feuille de présence signée à joindre" if is_upload_missing else ""


# The status of an indicator.


class IndicatorStatus(TextChoices):
    LACKING = "lacking", "À compléter"
    TO_DOCUMENT = "to_document", "À documenter"
    PROVED = "proved", "Justifié"
    ASIDE = "aside", "Non applicable"


def get_indicator_status(
    *, is_not_applicable: bool, has_evidence: bool, has_gaps: bool, needs_manual_evidence: bool, added: bool
) -> IndicatorStatus:
    """Return the status of a Qualiopi indicator.

    Args:
        is_not_applicable: The indicator concerns a kind of training that the network does not provide.
        has_evidence: The site's records provide some evidence.
        has_gaps: The records show a gap.
        needs_manual_evidence: The indicator needs evidence that only staff can add.
        added: Staff have added evidence by hand, which also means that the indicator applies.
    """
    if is_not_applicable and not added:
        return IndicatorStatus.ASIDE
    if has_gaps:
        return IndicatorStatus.LACKING
    if added or (has_evidence and not needs_manual_evidence):
        return IndicatorStatus.PROVED
    return IndicatorStatus.TO_DOCUMENT


# The lines of a training provider's yearly report (bilan pédagogique et financier). Sources: Code du travail,
# art. L6352-11 and R6352-22 to R6352-24; form Cerfa 10443*17 and notice 50199#17 (May 2025), in force in
# December 2026. A trainee is counted once for each course attended.


class TraineeCategory(TextChoices):
    """The trainee categories of part F-1 of the yearly report."""

    EMPLOYEE = "employee", "a. Salariés d’employeurs privés, hors apprentis"
    APPRENTICE = "apprentice", "b. Apprentis"
    SEEKER = "seeker", "c. Personnes en recherche d’emploi"
    INDIVIDUAL = "individual", "d. Particuliers à leurs propres frais"
    OTHER = "other", "e. Autres stagiaires (agents publics, libéraux, bénévoles)"


class RevenueSource(TextChoices):
    """The revenue lines of part C of the yearly report that can apply to a network."""

    EMPLOYERS = "1", "1. Employeurs, pour la formation de leurs salariés"
    FUNDS = "2h", "2h. Fonds de la formation, plan de développement des compétences"
    AGENTS = "3", "3. Pouvoirs publics, pour la formation de leurs agents"
    PUBLIC = "8", "8. Autres ressources publiques"
    INDIVIDUALS = "9", "9. Personnes à titre individuel et à leurs frais"
    OTHERS = "11", "11. Autres produits de la formation professionnelle"


def get_trainee_status(payer: str, practice_mode: str, sector: str) -> TraineeCategory | None:
    """Return a trainee's category, or None if the records do not determine it.

    Args:
        payer: "person", "employer" or "fund", or empty for a free seat. A self-paying trainee goes on line d,
            to match their fee on line 9 of part C.
        practice_mode: "S", "L", "B" or empty, as in the RPPS register.
        sector: The employer's sector: "public", "non_profit", "private" or "unknown".
    """
    if payer == "person":
        return TraineeCategory.INDIVIDUAL
    if practice_mode in ("L", "B") or sector == "public":
        return TraineeCategory.OTHER
    if practice_mode == "S" and sector in ("private", "non_profit"):
        return TraineeCategory.EMPLOYEE
    return None


def get_fee_revenue_source(payer: str, sector: str | None) -> RevenueSource:
    """Return the line of part C on which a registration fee is reported.

    Args:
        payer: "person", "employer" or "fund", as on the fee.
        sector: The sector of the trainee's employer, or None if the employer is unknown.
    """
    if payer == "fund":
        return RevenueSource.FUNDS
    if payer == "person":
        return RevenueSource.INDIVIDUALS
    return RevenueSource.AGENTS if sector == "public" else RevenueSource.EMPLOYERS


@dataclass
class YearlyTotal:
    number: int = 0
    hours: Decimal = Decimal(0)


def get_totals_by(rows: Iterable, key: Callable) -> dict[object, YearlyTotal]:
    """Group rows by `key(row)`, and return the count and the sum of `hours` of each group."""
    totals_by_key: dict[object, YearlyTotal] = defaultdict(YearlyTotal)
    for row in rows:
        total = totals_by_key[key(row)]
        total.number += 1
        total.hours += row.hours
    return dict(totals_by_key)


def round_to_integer(amount: Decimal) -> int:
    """Round half up to an integer, because the form accepts neither cents nor fractions of an hour."""
    return int(Decimal(amount).to_integral_value(ROUND_HALF_UP))
