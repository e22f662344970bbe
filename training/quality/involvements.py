"""Complaints about a course, and the opinions of trainers and employers."""

from collections.abc import Sequence
from dataclasses import replace

from django.db.models import Q
from django.utils.html import format_html

from association.correspondence.requests.involvement import ANSWER, RequestInvolvement
from association.involvements.events import ALL_EVENTS, DEPARTURES, EventKind
from association.involvements.qualifiers import NumberRange
from association.involvements.registry import Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties
from cms.backoffice.display import link_to_record, status_tag
from training.catalogue.qualifiers import build_course_qualifier, build_session_qualifier
from training.quality.models import Complaint, PartnerOpinion
from training.quality.outcomes import KeepComplaint
from training.quality.request_kinds import OpinionRequest
from training.quality.tones import get_complaint_tone


@register
class Complaints(Involvement[Complaint]):
    code = "complaint"
    label = "Réclamations"
    noun = "une réclamation"
    current_words = "à traiter"
    qualifiers = (build_course_qualifier("session__course"),)
    model = Complaint
    permissions = ("quality.view_complaint",)
    topic = Topic.TRAINING
    person = ("person",)
    organisation = ("organisation",)
    start = "received_on"
    line = Line.OPEN
    position = 20
    related = ("person", "organisation")
    outcomes = dict.fromkeys(DEPARTURES | {EventKind.LEAVING, EventKind.ABSORPTION}, (KeepComplaint(),))
    unaffected_by = ALL_EVENTS - DEPARTURES - {EventKind.LEAVING, EventKind.ABSORPTION}

    def get_current_filter(self) -> Q:
        return Q(answered_on=None)

    def describe(self, row: Complaint, reading: Reading) -> Sentence:
        """The kind is left to the complaint's page: a report of violence must not be read over a shoulder."""
        text = format_html("Réclamation : {}", link_to_record(row))
        status = status_tag(row.status_display, get_complaint_tone(row))
        return Sentence(add_parties(text, reading, row.person, row.organisation), status=status)

    def summarise(self, rows: Sequence[Complaint], reading: Reading) -> list[str]:
        return [
            format_html(
                "{}, à traiter d’ici le {}", link_to_record(row, "Réclamation"), f"{row.due_on:%d/%m/%Y}"
            )
            for row in rows
        ]


@register
class Opinions(RequestInvolvement[PartnerOpinion]):
    kind_class = OpinionRequest
    code = "partner_opinion"
    label = "Avis sur des formations"
    noun = "un avis sur une formation"
    qualifiers = (
        build_course_qualifier("session__course"),
        build_session_qualifier("session"),
        NumberRange("mark", "Note sur 5", "mark"),
        replace(ANSWER, default=("answered",)),
    )
    topic = Topic.TRAINING
    can_be_current = False
