"""Complaints about a course, and the opinions of trainers and employers."""

from collections.abc import Sequence

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS, DEPARTURES, EventKind
from association.involvements.qualifiers import NumberRange
from association.involvements.registry import Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties
from cms.backoffice.display import link_to_record, status_tag
from cms.backoffice.link_permissions import link_if_allowed
from training.catalogue.qualifiers import build_course_qualifier, build_session_qualifier
from training.quality.models import Complaint, PartnerOpinion
from training.quality.outcomes import KeepComplaint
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
class Opinions(Involvement[PartnerOpinion]):
    code = "partner_opinion"
    label = "Avis sur des formations"
    noun = "un avis sur une formation"
    qualifiers = (
        build_course_qualifier("session__course"),
        build_session_qualifier("session"),
        NumberRange("mark", "Note sur 5", "mark"),
    )
    model = PartnerOpinion
    permissions = ("quality.view_partneropinion",)
    topic = Topic.TRAINING
    person = ("person",)
    organisation = ("organisation",)
    start = "answered_on"
    related = ("session__course", "organisation")
    unaffected_by = ALL_EVENTS

    def get_rows(self) -> QuerySet[PartnerOpinion]:
        return PartnerOpinion.objects.filter(answered_on__isnull=False)

    def describe(self, row: PartnerOpinion, reading: Reading) -> Sentence:
        opinion = link_if_allowed(reverse("training_partner_opinions"), "Avis")
        text = format_html("{} sur « {} »", opinion, row.session.course)
        if row.mark:
            text = format_html("{} : {} sur 5", text, row.mark)
        return Sentence(add_parties(text, reading, row.organisation), [row.comment] if row.comment else [])
