"""The guidelines that a person wrote or reviewed."""

from collections.abc import Sequence
from typing import Any

from django.db.models import F, Q, QuerySet
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS, DEPARTURES, Change
from association.involvements.qualifiers import Choices, Records
from association.involvements.registry import Involvement, Line, Reading, Sentence, register
from association.involvements.resending import on_new_address
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.core.french import french_date
from knowledge.guidelines.outcomes import KeepAuthor, PassReview, WithdrawReview
from knowledge.guidelines.resending import ResendReviewLink
from knowledge.models import GuidelineAuthor, GuidelinePage, GuidelineReview

VIEW_PERMISSIONS = ("knowledge.view_guidelinelifecycle",)
GUIDELINE = Records(
    "guideline",
    "Référentiel",
    "page",
    lambda _: GuidelinePage.objects.filter(lifecycle__isnull=False).only("title"),
)


def _select_guideline(rows: QuerySet) -> QuerySet:
    """Load the guideline of each row without its text, which is long."""
    rows = rows.select_related("page__lifecycle__current_version")
    return rows.defer("page__body", "page__lifecycle__current_version__content")


def _link_to_guideline(row: Any) -> str:
    return link_to_record(row.page.lifecycle, row.page.title)


@register
class GuidelinesWritten(Involvement[GuidelineAuthor]):
    """The authors of the version that is online, or of a text that was never published."""

    code = "guideline_author"
    label = "Référentiels rédigés"
    noun = "un référentiel rédigé"
    current_words = "non retiré"
    model = GuidelineAuthor
    permissions = VIEW_PERMISSIONS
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
        return _select_guideline(rows).order_by("page__title")

    def describe(self, row: Any, reading: Reading) -> Sentence:
        lifecycle = row.page.lifecycle
        text = format_html("Référentiel « {} » : {}", _link_to_guideline(row), row.get_role_display().lower())
        version = lifecycle.current_version
        if version is None:
            return Sentence(text, status=status_tag("Jamais publié", Tone.NEUTRAL))
        status = status_tag("Retiré", Tone.NEUTRAL) if lifecycle.withdrawn_on else ""
        return Sentence(
            text, details=[f"{version}, validée le {french_date(version.validated_on)}"], status=status
        )


@register
class GuidelinesReviewed(Involvement[GuidelineReview]):
    code = "guideline_review"
    label = "Relectures de référentiels"
    noun = "une relecture de référentiel"
    current_words = "en attente"
    past_values = {"answer": GuidelineReview.Answer.values}
    model = GuidelineReview
    permissions = VIEW_PERMISSIONS
    person = ("person",)
    start = "asked_on"
    line = Line.OPEN
    position = 66
    outcomes = {
        **dict.fromkeys(DEPARTURES, [WithdrawReview(), PassReview()]),
        **on_new_address(ResendReviewLink()),
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (
        GUIDELINE,
        Choices("answer", "Avis", "answer", GuidelineReview.Answer.choices),
    )

    def get_rows(self) -> QuerySet[GuidelineReview]:
        return GuidelineReview.objects.filter(page__lifecycle__isnull=False)

    def get_current_filter(self) -> Q:
        """Match the requests that await an answer about the version in preparation."""
        return self._get_unanswered_filter() & Q(page__lifecycle__reviews_closed_on=None)

    def get_held_filter(self, change: Change) -> Q:
        """Match those of a closed review too, which may be opened again."""
        return self._get_unanswered_filter()

    def _get_unanswered_filter(self) -> Q:
        is_first_version = Q(page__lifecycle__current_version=None)
        is_next_version = Q(version__gt=F("page__lifecycle__current_version__number"))
        return Q(answered_on=None, withdrawn_on=None) & (is_first_version | is_next_version)

    def prepare(self, rows: QuerySet[GuidelineReview], reading: Reading) -> QuerySet[GuidelineReview]:
        return _select_guideline(rows).annotate(is_awaited=self.get_current_filter())

    def describe(self, row: Any, reading: Reading) -> Sentence:
        guideline = _link_to_guideline(row)
        text = format_html(
            "{} du référentiel « {} », version {}", row.get_stage_display(), guideline, row.version
        )
        if row.answered_on:
            answer = f"Avis reçu le {french_date(row.answered_on)} : {row.get_answer_display().lower()}"
            return Sentence(text, details=[answer])
        if row.withdrawn_on:
            return Sentence(text, status=status_tag("Demande retirée", Tone.NEUTRAL))
        if not row.is_awaited:
            return Sentence(text, status=status_tag("Sans réponse", Tone.NEUTRAL))
        asked = f"Demandée le {french_date(row.asked_on)}"
        return Sentence(text, details=[asked], status=status_tag("En attente", Tone.WARNING))

    def summarise(self, rows: Sequence[GuidelineReview], reading: Reading) -> list[str]:
        return [format_html("Relecture attendue : {}", _link_to_guideline(row)) for row in rows]
