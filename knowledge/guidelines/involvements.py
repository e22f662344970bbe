"""The guidelines that a person wrote or reviewed."""

from typing import Any

from django.db.models import Q, QuerySet
from django.utils.html import format_html

from association.correspondence.requests.involvement import RequestInvolvement
from association.involvements.events import ALL_EVENTS, DEPARTURES, Change
from association.involvements.qualifiers import Choices, Records
from association.involvements.registry import Involvement, Reading, Sentence, register
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.core.french import french_date
from cms.requests.backoffice.section import format_status
from knowledge.guidelines.outcomes import KeepAuthor, PassReview, WithdrawReview
from knowledge.guidelines.request_kinds import ReviewRequest
from knowledge.models import GuidelineAuthor, GuidelinePage, GuidelineReview

GUIDELINE = Records(
    "guideline",
    "Référentiel",
    "page",
    lambda _: GuidelinePage.objects.filter(lifecycle__isnull=False).only("title"),
)


@register
class GuidelinesWritten(Involvement[GuidelineAuthor]):
    """The authors of the version that is online, or of a text that was never published."""

    code = "guideline_author"
    label = "Référentiels rédigés"
    noun = "un référentiel rédigé"
    current_words = "non retiré"
    model = GuidelineAuthor
    permissions = ("knowledge.view_guidelinelifecycle",)
    person = ("person",)
    start = "page__lifecycle__current_version__validated_on"
    outcomes = dict.fromkeys(DEPARTURES, [KeepAuthor()])
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (
        GUIDELINE,
        Choices("role", "Rôle", "role", GuidelineAuthor.Role.choices),
    )

    def get_rows(self) -> QuerySet[GuidelineAuthor]:
        return GuidelineAuthor.objects.filter(page__lifecycle__isnull=False)

    def get_current_filter(self) -> Q:
        return Q(page__lifecycle__withdrawn_on=None)

    def prepare(self, rows: QuerySet[GuidelineAuthor], reading: Reading) -> QuerySet[GuidelineAuthor]:
        """Load the guideline of each row without its text, which is long."""
        rows = rows.select_related("page__lifecycle__current_version").order_by("page__title")
        return rows.defer("page__body", "page__lifecycle__current_version__content")

    def describe(self, row: Any, reading: Reading) -> Sentence:
        lifecycle = row.page.lifecycle
        guideline = link_to_record(lifecycle, row.page.title)
        text = format_html("Référentiel « {} » : {}", guideline, row.get_role_display().lower())
        version = lifecycle.current_version
        if version is None:
            return Sentence(text, status=status_tag("Jamais publié", Tone.NEUTRAL))
        status = status_tag("Retiré", Tone.NEUTRAL) if lifecycle.withdrawn_on else ""
        return Sentence(
            text, details=[f"{version}, validée le {french_date(version.validated_on)}"], status=status
        )


@register
class GuidelinesReviewed(RequestInvolvement[GuidelineReview]):
    kind_class = ReviewRequest
    code = "guideline_review"
    label = "Relectures de référentiels"
    noun = "une relecture de référentiel"
    past_values = {"answer": GuidelineReview.Answer.values}
    start = "asked_on"
    position = 66
    own_outcomes = dict.fromkeys(DEPARTURES, [WithdrawReview(), PassReview()])
    qualifiers = (
        GUIDELINE,
        Choices("answer", "Avis", "answer", GuidelineReview.Answer.choices),
    )

    def get_rows(self) -> QuerySet[GuidelineReview]:
        """Return the reviews of the published versions too."""
        return GuidelineReview.objects.filter(page__lifecycle__isnull=False)

    def get_current_filter(self) -> Q:
        return super().get_current_filter() & Q(page__lifecycle__reviews_closed_on=None)

    def get_held_filter(self, change: Change) -> Q:
        """Match those of a closed review too, which may be opened again."""
        return Q(answered_at=None, withdrawn_on=None) & self.kind.get_open_filter()

    def describe(self, row: GuidelineReview, reading: Reading) -> Sentence:
        """Leave out the remarks, which are long."""
        text = format_html("{}, version {}", self.name_request(row, reading), row.version)
        details = [row.get_stage_display()]
        if row.answered_on:
            details.append(
                f"Avis reçu le {french_date(row.answered_on)} : {row.get_answer_display().lower()}"
            )
        return Sentence(text, details, format_status(row))
