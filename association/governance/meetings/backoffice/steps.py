"""The steps of a meeting, from its agenda to the declaration to the préfecture."""

from __future__ import annotations

from collections.abc import Iterable

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from association.governance.bodies.signatories import SIGNING_BODY_KINDS
from association.governance.meetings.rules.meetings import get_convocation_deadline
from association.governance.meetings.services.approvals import get_signature_refusal
from association.governance.meetings.services.minutes_approval import (
    SIGNATURE_SUBJECTS,
)
from association.governance.models import (
    Body,
    ItemKind,
    Meeting,
    Participant,
    PrefectureDeclaration,
    Resolution,
)
from association.governance.prefecture.changes import (
    STATUTES_AMENDMENT,
    get_pending_changes,
    is_association,
)
from association.governance.votes.outgoing import get_outgoing_without_candidacy
from cms.backoffice.steps import Step
from cms.backoffice.views.inspection import ActionButton
from cms.core.french import format_count, french_date

State = Meeting.State


class MeetingSteps:
    """The builder of the steps of a meeting.

    Args:
        meeting: The meeting, annotated by `with_lacking_quorum()`.
        participants: Its participants, annotated by `with_answer()`.
        actions: The actions that its page offers to the user.
    """

    def __init__(
        self, meeting: Meeting, participants: Iterable[Participant], actions: Iterable[ActionButton]
    ) -> None:
        self.meeting = meeting
        self.invited = [
            row for row in participants if row.invited_at and not (row.removed_at or row.is_guest)
        ]
        self.item_kinds = list(meeting.items.values_list("kind", flat=True))
        self.actions = {action["url"]: action for action in actions}
        self.is_held = meeting.state in State.held()
        self.has_begun = bool(meeting.opened_at) or meeting.starts_at <= timezone.now()

    def build(self) -> list[Step]:
        """Return the steps that apply to the meeting, in their order."""
        meeting = self.meeting
        if meeting.is_consultation or meeting.is_recorded_afterwards or meeting.state == State.CANCELLED:
            return []
        steps = [
            self.agenda(),
            self.election(),
            self.convocation(),
            self.replies(),
            self.sitting(),
            self.second_call(),
            self.officers(),
            self.minutes(),
            self.signatures(),
            self.prefecture(),
        ]
        return [step for step in steps if step]

    def get_action(self, *slugs: str) -> ActionButton | None:
        """Return the first of these actions of the meeting that is offered."""
        urls = [reverse(f"meeting:{slug}", args=[self.meeting.pk]) for slug in slugs]
        return next((self.actions[url] for url in urls if url in self.actions), None)

    def agenda(self) -> Step:
        count = len(self.item_kinds)
        detail = format_count(count, "point") if count else "À rédiger"
        action = self.get_action("ordre-du-jour")
        if count:
            action = _relabel(action, "Compléter")
        return Step("Ordre du jour", detail, count > 0, action, can_wait=self.meeting.is_past_end_time)

    def election(self) -> Step | None:
        if ItemKind.ELECTION not in self.item_kinds:
            return None
        elections = Resolution.objects.filter(item__meeting=self.meeting, kind=Resolution.Kind.ELECTION)
        elections = elections.exclude(state=Resolution.State.WITHDRAWN)
        action = self.get_action("election")
        if not elections.exists():
            detail = "Non tenue" if self.is_held else "À préparer"
            return Step("Élection", detail, False, action, can_wait=self.has_begun)
        count = elections.filter(candidates__withdrawn=False).count()
        detail = format_count(count, "candidature") if count else "Aucune candidature"
        outgoing = get_outgoing_without_candidacy(elections, self.meeting.day)
        if outgoing and not self.is_held:
            outgoing_count = sum(map(len, outgoing.values()))
            detail += f", {format_count(outgoing_count, 'sortant')} sans candidature"
        return Step("Élection", detail, True, _relabel(action, "Candidats"))

    def convocation(self) -> Step:
        meeting = self.meeting
        if meeting.convened_at:
            detail = f"Faite le {french_date(meeting.convened_at, 'j F')}"
            url = "" if meeting.outside_convocation else reverse("meeting:convocation", args=[meeting.pk])
            return Step("Convocation", detail, True, document_url=url)
        if meeting.is_past_end_time:
            return Step("Convocation", "Non envoyée", False)
        if self.has_begun:
            return Step("Convocation", "Non envoyée", False, self.get_action("deja-convoquee"))
        deadline = get_convocation_deadline(meeting.day, meeting.rule_set.notice_days)
        is_late = deadline < timezone.localdate()
        detail = "En urgence" if is_late else f"Au plus tard le {french_date(deadline, 'j F')}"
        return Step("Convocation", detail, False, self.get_action("convoquer"))

    def replies(self) -> Step | None:
        meeting = self.meeting
        if meeting.outside_convocation:
            return None
        if not meeting.convened_at:
            return Step("Réponses", "", False)
        answered = sum(bool(participant.answer) for participant in self.invited)
        is_complete = answered == len(self.invited)
        is_too_late = self.has_begun or meeting.day <= timezone.localdate()
        is_done = is_complete or is_too_late
        action = None if is_done else self.get_action("relancer")
        return Step("Réponses", f"{answered} sur {len(self.invited)}", is_done, action)

    def sitting(self) -> Step:
        meeting = self.meeting
        day = french_date(meeting.day, "j F")
        if self.is_held:
            return Step("Séance", "Sans quorum" if meeting.without_quorum else f"Tenue le {day}", True)
        detail = "En cours" if meeting.opened_at else f"Le {day}"
        action = self.actions.get(meeting.get_run_url())
        return Step("Séance", detail, False, action, can_wait=self.is_missed)

    @property
    def is_missed(self) -> bool:
        """Whether the day of the meeting has passed without it being opened."""
        meeting = self.meeting
        is_day_past = timezone.localdate(meeting.ends_at) < timezone.localdate()
        return is_day_past and not (meeting.opened_at or meeting.outside_convocation)

    def second_call(self) -> Step | None:
        meeting = self.meeting
        if not (self.is_held and meeting.lacked_quorum):
            return None
        if meeting.called_again:
            return Step("Seconde convocation", "Préparée", True)
        return Step("Seconde convocation", "À préparer", False, self.get_action("seconde"))

    def officers(self) -> Step | None:
        """Return the election of the officers by the board that an assembly elects."""
        if not self.meeting.body.is_assembly or ItemKind.ELECTION not in self.item_kinds:
            return None
        if not self.is_held:
            elections = Resolution.objects.filter(
                item__meeting=self.meeting, seats__body__kind=Body.Kind.BOARD
            )
            return Step("Bureau", "", False) if elections.exists() else None
        if self.meeting.board_meetings.exclude(closed_at=None).exists():
            return Step("Bureau", "Conseil réuni", True)
        action = self.get_action("bureau")
        return Step("Bureau", "À élire", False, action) if action else None

    def minutes(self) -> Step:
        meeting = self.meeting
        if not self.is_held:
            return Step("Procès-verbal", "", False, self.get_action("exemplaire-signe"))
        action = self.get_action("proces-verbal")
        if not meeting.has_minutes:
            return Step("Procès-verbal", "À établir", False, action)
        action = _relabel(action, "Corriger")
        detail = "Approuvé" if meeting.minutes_approved_on else "Établi"
        url = reverse("meeting:minutes", args=[meeting.pk])
        return Step("Procès-verbal", detail, True, action, document_url=url)

    def signatures(self) -> Step:
        meeting = self.meeting
        if meeting.state == State.APPROVED:
            return Step("Signatures", "Au registre", True)
        if meeting.state != State.DRAFTED:
            return Step("Signatures", "", False)
        unsigned = meeting.get_unsigned_subjects()
        if not unsigned:
            return Step("Signatures", "Signé", True)
        if get_signature_refusal(meeting):
            return Step("Signatures", "À recueillir sur papier", False, self.get_action("exemplaire-signe"))
        requests = meeting.approvals.filter(
            subject__in=SIGNATURE_SUBJECTS, answered_at=None, withdrawn_on=None
        )
        own_signature = self.get_action("signer")
        if requests.exists():
            return Step("Signatures", "Demandées", False, own_signature, can_wait=not own_signature)
        action = self.get_action("faire-signer", "signer", "exemplaire-signe")
        return Step("Signatures", f"{len(unsigned)} à recueillir", False, action)

    def prefecture(self) -> Step | None:
        meeting = self.meeting
        if not has_decisions_to_declare(meeting):
            return None
        if not self.is_held:
            return Step("Préfecture", "", False)
        pending = [change for change in get_pending_changes() if change.day == meeting.day]
        declaration = PrefectureDeclaration.objects.filter(declared_on__gte=meeting.day).last()
        if declaration and not pending:
            return Step("Préfecture", f"Déclaré le {french_date(declaration.declared_on, 'j F')}", True)
        if not pending:
            return None
        detail = f"Au plus tard le {french_date(pending[0].due_on, 'j F')}"
        return Step("Préfecture", detail, False, self.actions.get(reverse("prefecturedeclaration:add")))


def _relabel(action: ActionButton | None, label: str) -> ActionButton | None:
    """Return an action under the label that suits a step which is already done."""
    return {**action, "label": label} if action else None


def has_decisions_to_declare(meeting: Meeting) -> bool:
    """Return whether a meeting elects officers or has amended the statutes, in a declared association."""
    is_held = meeting.state in State.held()
    states = (
        [Resolution.State.PROCLAIMED] if is_held else [Resolution.State.PROCLAIMED, Resolution.State.PREPARED]
    )
    elections = Q(state__in=states, seats__body__kind__in=SIGNING_BODY_KINDS)
    decisions = Resolution.objects.filter(elections | STATUTES_AMENDMENT, item__meeting=meeting)
    return decisions.exists() and is_association()
