"""The evidence that each past session lacks, with the pages where staff can provide it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.db.models import Count, Exists, F, OuterRef, Q
from django.urls import reverse

from cms.core.modules import Module, is_enabled
from training.billing.models import BillingDocumentLine, Fee
from training.billing.rules import BillingDocumentKind
from training.billing.services.fees import fees_to_invoice
from training.catalogue.models import CourseSession, CourseTrainer, SessionSlot, Trainer
from training.quality.evidence import get_past_year_sessions
from training.quality.models import Complaint, TrainerDocument
from training.quality.rules import ProofKind, SessionEvidence, find_missing_proofs
from training.registration.models import FeedbackAnswer, Registration, SessionDocument
from training.registration.models.feedback import QuestionnaireStage
from training.registration.rules.lifecycle import State
from training.registration.services.attendance import EXPECTED_STATES


@dataclass
class SessionProofs:
    """The state of one session's evidence.

    Attributes:
        gaps: The result of rules.find_missing_proofs().
        trainers: The trainers who taught, each annotated with `has_documents`.
    """

    session: CourseSession
    evidence: SessionEvidence
    gaps: dict
    trainers: list

    @property
    def todo_links(self) -> list[tuple[str, str]]:
        """The missing evidence as (message, URL) pairs."""
        return [(message, self.get_fix_url(proof)) for proof, message in self.gaps.items() if message]

    def get_fix_url(self, proof: ProofKind) -> str:
        """Return the URL of the page where missing evidence is produced or, failing that, uploaded."""
        if proof == ProofKind.TRAINERS:
            first = next(trainer for trainer in self.trainers if not trainer.has_documents)
            return reverse("trainerdocument:add", query={"intervenant": first.pk})
        if proof == ProofKind.COMPLAINTS:
            return reverse("complaint:index", query={"session": self.session.pk})
        url_name = None
        if proof == ProofKind.NAMES:
            url_name = "registration:walk_in"
        elif proof in (ProofKind.AGREEMENT, ProofKind.INVOICES) and is_enabled(Module.BILLING):
            url_name = "billingdocument:session"
        elif proof == ProofKind.ATTENDANCE and (
            self.evidence.unsigned_slots or self.evidence.open_attendances
        ):
            url_name = "registration:roll"
        if url_name:
            return reverse(url_name, args=[self.session.pk])
        return reverse("registration:add_document", args=[self.session.pk], query={"nature": proof.value})


def get_past_year_proofs() -> list[SessionProofs]:
    """Return the evidence of the past year's sessions, latest first."""
    return get_session_proofs(list(get_past_year_sessions().select_related("course").order_by("-starts_at")))


def get_session_proofs(sessions: Sequence[CourseSession]) -> list[SessionProofs]:
    """Return the evidence of each session, in eleven queries however many sessions there are."""
    evidence: dict[int, SessionEvidence] = defaultdict(SessionEvidence)
    trainers_by_session = _get_trainers_by_session(sessions)
    for session in sessions:
        evidence[session.pk].unnamed_seats = session.external_seats_taken
        evidence[session.pk].trainers_without_documents = [
            str(record) for record in trainers_by_session[session.pk] if not record.has_documents
        ]
    for session_id, counts in _count_evidence(sessions):
        for name, count in counts.items():
            setattr(evidence[session_id], name, count)
    for session_id, kind in SessionDocument.objects.filter(session__in=sessions).values_list(
        "session", "kind"
    ):
        evidence[session_id].uploaded_kinds.add(kind)
    return [
        SessionProofs(
            record,
            evidence[record.pk],
            find_missing_proofs(evidence[record.pk]),
            trainers_by_session[record.pk],
        )
        for record in sessions
    ]


def _get_trainers_by_session(sessions: Sequence[CourseSession]) -> dict[int, list[Trainer]]:
    """Return each session's trainers: those of its half-days, or the course's team where none is named."""
    team = defaultdict(set)
    trainer_ids: dict[int, set[int]] = defaultdict(set)
    members = CourseTrainer.objects.teaching().filter(course__sessions__in=sessions)
    for session, trainer in members.values_list("course__sessions", "trainer"):
        team[session].add(trainer)
    for session, trainer in SessionSlot.objects.filter(session__in=sessions).values_list(
        "session", "trainers"
    ):
        trainer_ids[session] |= {trainer} if trainer else team[session]
    trainers = Trainer.objects.filter(pk__in=set().union(*trainer_ids.values())).select_related("person")
    trainers = trainers.annotate(has_documents=Exists(TrainerDocument.objects.filter(trainer=OuterRef("pk"))))
    return {
        session.pk: [candidate for candidate in trainers if candidate.pk in trainer_ids[session.pk]]
        for session in sessions
    }


def _count_evidence(sessions: Sequence[CourseSession]) -> Iterator[tuple[int, dict[str, int]]]:
    """Yield (session primary key, {SessionEvidence attribute: count}), several times per session."""
    people = Registration.objects.filter(session__in=sessions, state__in=EXPECTED_STATES)
    agreements = BillingDocumentLine.objects.filter(
        registration=OuterRef("registration"),
        document__kind=BillingDocumentKind.AGREEMENT,
        document__replaced_by=None,
    )
    paying = Fee.objects.filter(
        registration__session__in=sessions, registration__state__in=EXPECTED_STATES, price__gt=0
    ).exclude(registration__state=State.ABSENT)
    paying = paying.annotate(
        made=Exists(agreements), agreed=Exists(agreements.exclude(document__agreed_on=None))
    )
    to_invoice = fees_to_invoice().filter(registration__session__in=sessions)
    convocations = {
        "convened": ~Q(convened_at=None),
        "unconvened": Q(convened_at=None, asked_at__lt=F("session__starts_at")),
    }
    slots = SessionSlot.objects.filter(session__in=sessions)
    answers = FeedbackAnswer.objects.filter(session__in=sessions)
    assessed = ~Q(objective_ratings={})
    after = Q(stage=QuestionnaireStage.HOT)
    for rows, session, counts in (
        (
            people,
            "session",
            {"named_participants": Q(), "open_attendances": Q(state=State.CONFIRMED)} | convocations,
        ),
        (to_invoice, "registration__session", {"not_invoiced": Q()}),
        (
            Complaint.objects.filter(session__in=sessions),
            "session",
            {"unanswered_complaints": Q(answered_on=None)},
        ),
        (
            paying,
            "registration__session",
            {"without_agreement": Q(made=False), "with_unsigned_agreement": Q(made=True, agreed=False)},
        ),
        (
            slots,
            "session",
            {"unsigned_slots": Q(signature=None), "transcribed_slots": Q(signature__copied_by__gt="")},
        ),
        (
            answers,
            "session",
            {
                "assessments_before": Q(stage=QuestionnaireStage.BEFORE) & assessed,
                "assessments_after": after & assessed,
                "feedback_answers": after,
            },
        ),
    ):
        annotations = {name: Count("pk", filter=condition) for name, condition in counts.items()}
        for row in rows.order_by().values(session).annotate(**annotations):
            yield row.pop(session), row
