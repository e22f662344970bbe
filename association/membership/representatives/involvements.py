"""What a record tells of representatives: whom to call at an organisation, and whom a person represents."""

from collections.abc import Sequence
from functools import partial

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.html import format_html

from association.involvements.asking import ORGANISATION, PERSON, Asking
from association.involvements.events import ALL_EVENTS, DEPARTURES, EventKind
from association.involvements.qualifiers import Case, Cases, Choices
from association.involvements.registry import Action, Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import describe_period, join_parts, offer_transitions, tag_if_upcoming
from association.membership.outcomes import ENDINGS
from association.membership.representatives.models import Representative
from association.membership.representatives.outcomes import (
    DEPARTURE_OUTCOMES,
    MOVE_OUTCOMES,
    POST_END_OUTCOMES,
    EndWithMembership,
)
from association.membership.representatives.querysets import CONTACT_PROBLEMS, PROBLEM_ANNOTATIONS
from cms.backoffice.display import Tone, link_to_record, mailto, phone_link, status_tag


def build_problem_filter(problem: str, asking: Asking) -> Q:
    return Q(pk__in=Representative.objects.with_problem(problem, asking.day).values("pk"))


PROBLEMS = {
    problem: Case(CONTACT_PROBLEMS[annotation], partial(build_problem_filter, problem))
    for problem, annotation in PROBLEM_ANNOTATIONS.items()
}


@register
class Representatives(Involvement[Representative]):
    code = "representative"
    carries_vote = True
    logged_as = ("membership.designate", "membership.end_representative")
    label = "Représentants"
    noun = "un mandat de représentant"
    is_link = True
    link_labels = {
        PERSON: "Représentants des organisations qui…",
        ORGANISATION: "Organisations dont un représentant…",
    }
    qualifiers = (
        Choices("kind", "Qualité", "kind", Representative.Kind.choices),
        Cases("problem", "À vérifier", PROBLEMS),
    )
    model = Representative
    permissions = ("membership.view_representative",)
    topic = Topic.ROLES
    person = ("person",)
    organisation = ("organisation",)
    includes_sites = False
    start = "start_on"
    end = "end_on"
    line = Line.CALL
    position = 10
    outcomes = {
        EventKind.EMPLOYER: MOVE_OUTCOMES,
        EventKind.POST_END: POST_END_OUTCOMES,
        **dict.fromkeys(DEPARTURES, DEPARTURE_OUTCOMES),
        **dict.fromkeys(ENDINGS, (EndWithMembership(),)),
    }
    unaffected_by = ALL_EVENTS - outcomes.keys()

    def get_line(self, reading: Reading) -> Line:
        return Line.SEATS if reading.is_person else Line.CALL

    def prepare(self, rows: QuerySet[Representative], reading: Reading) -> QuerySet[Representative]:
        terms = rows.with_contact().order_by("-kind", "start_on", "pk")  # type: ignore[attr-defined]
        if reading.is_person:
            return terms.select_related("organisation")
        return terms.select_related("person").prefetch_related("person__emails")

    def describe(self, row: Representative, reading: Reading) -> Sentence:
        from association.membership.representatives.backoffice import representative_actions

        details = [self.format_contact(row, reading), describe_period(row.start_on, row.last_day)]
        if row.decision:
            details.append(f"Désigné par : {row.decision}")
        actions = offer_transitions(
            "representative", row, representative_actions.REPRESENTATIVE_ACTION_VIEWS, reading
        )
        return Sentence(
            self.name_term(row, reading), list(filter(None, details)), format_status(row), actions
        )

    def summarise(self, rows: Sequence[Representative], reading: Reading) -> list[str]:
        terms = [row for row in rows if row.is_active()]
        if reading.is_person:
            return [self.name_term(row, reading) for row in terms]
        items = []
        for row in terms:
            name = format_html("{}, {}", link_to_record(row.person), row.get_kind_display().lower())
            items.append(join_parts(name, self.format_contact(row, reading)))
        return items

    def get_actions(self, reading: Reading) -> list[Action]:
        if reading.is_person or not reading.user.has_perm("membership.add_representative"):
            return []
        url = reverse("representative:add", query={"organisation": reading.record.pk})
        return [Action("Désigner un représentant", url)]

    def name_term(self, term: Representative, reading: Reading) -> str:
        other_side = term.organisation if reading.is_person else term.person
        return format_html(
            "Représentant {} : {}", term.get_kind_display().lower(), link_to_record(other_side)
        )

    def format_contact(self, term: Representative, reading: Reading) -> str:
        """Return how to reach today's representative. The telephone is for those who may read people."""
        if reading.is_person or not term.is_active():
            return ""
        phone = term.person.phone if reading.user.has_perm("people.view_person") else ""
        return join_parts(phone_link(phone), mailto(term.person.preferred_email))


def format_status(term: Representative) -> str:
    """Return what staff should check about a term loaded by `with_contact()`."""
    if not term.is_active():
        return tag_if_upcoming(term.start_on)
    problems = [label for name, label in CONTACT_PROBLEMS.items() if not getattr(term, name)]
    return join_parts(*(status_tag(label, Tone.WARNING) for label in problems), separator=" ")
