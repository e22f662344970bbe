"""The funders of courses, and the interests that trainers declare for a programme."""

from dataclasses import replace

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Left
from django.utils.html import format_html

from association.correspondence.requests.involvement import ANSWER, RequestInvolvement
from association.involvements.asking import Asking, Link, Period
from association.involvements.events import ALL_EVENTS, EventKind
from association.involvements.qualifiers import Choices
from association.involvements.registry import Involvement, Reading, Sentence, Topic, register
from association.organisations.models import Organisation
from cms.backoffice.display import link_to_record
from training.catalogue.qualifiers import build_course_qualifier
from training.charter.models import Funder, ProgrammeInterest
from training.charter.outcomes import KeepFunder
from training.charter.request_kinds import InterestsRequest


@register
class DeclaredInterests(RequestInvolvement[ProgrammeInterest]):
    """The sentence tells that the person answered. The interests themselves stay in the funding file."""

    kind_class = InterestsRequest
    code = "programme_interest"
    label = "Liens d’intérêts déclarés pour une formation"
    noun = "une déclaration d’intérêts remise pour une formation"
    qualifiers = (build_course_qualifier("charter__course"), replace(ANSWER, default=("answered",)))
    topic = Topic.TRAINING
    can_be_current = False

    def get_rows(self) -> QuerySet[ProgrammeInterest]:
        """Each version of a funding file copies the answers of the one before. Keep the last copy."""
        copies = ProgrammeInterest.objects.filter(
            person=OuterRef("person"), answered_at=OuterRef("answered_at"), pk__gt=OuterRef("pk")
        )
        copies = copies.filter(charter__course=OuterRef("charter__course"))
        is_answer = Q(~Exists(copies), answered_at__isnull=False)
        return super().get_rows().filter(is_answer | self.kind.get_awaited_filter())

    def describe(self, row: ProgrammeInterest, reading: Reading) -> Sentence:
        if not row.answered_at:
            return super().describe(row, reading)
        course = link_to_record(row.charter, str(row.charter.course))
        return Sentence(format_html("Déclaration d’intérêts remise pour « {} »", course))


@register
class Funders(Involvement[Funder]):
    """A funder has no link to an organisation: it is the legal entity that has its SIREN."""

    code = "funder"
    label = "Financement de formations"
    noun = "une fiche de financeur de formations"
    qualifiers = (Choices("kind", "Nature", "funder_kind", Funder.Kind.choices),)
    can_be_current = False
    model = Funder
    permissions = ("charter.view_funder",)
    topic = Topic.TRAINING
    organisation = ("organisation",)
    includes_sites = False
    position = 75
    outcomes = dict.fromkeys((EventKind.RENAMING, EventKind.ABSORPTION), (KeepFunder(),))
    unaffected_by = ALL_EVENTS - {EventKind.RENAMING, EventKind.ABSORPTION}

    def get_rows(self) -> QuerySet[Funder]:
        entities = Organisation.objects.filter(siret__startswith=OuterRef("siren"), parent=None).order_by(
            "pk"
        )
        return Funder.objects.annotate(organisation=Subquery(entities.values("pk")[:1]))

    def filter_by_record(self, rows: QuerySet[Funder], reading: Reading) -> QuerySet[Funder]:
        organisation = reading.record
        if organisation.parent_id or not organisation.siret:
            return rows.none()
        return rows.filter(siren=organisation.siret[:9])

    def get_current_filter(self) -> Q:
        return Q(siren__isnull=False)

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        entities = Organisation.objects.filter(parent=None).alias(funder_siren=Left("siret", 9))
        kinds = Funder.objects.filter(siren=OuterRef("funder_siren")).values("kind")
        funders = entities.filter(funder_siren__in=Funder.objects.values("siren"))
        return [Link(funders.alias(funder_kind=Subquery(kinds)), "pk")]

    def describe(self, row: Funder, reading: Reading) -> Sentence:
        return Sentence(link_to_record(row, "Financeur de formations"), [row.get_kind_display()])
