"""The back-office list of guidelines (« Référentiels »), with their state and publication blockers."""

from collections.abc import Callable, Iterable
from datetime import date
from functools import reduce
from operator import or_

import django_filters
from dateutil.relativedelta import relativedelta
from django import forms
from django.db.models import Q
from django.urls import reverse
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets.button import HeaderButton

from cms.backoffice.display import FormattedColumn, StatusColumn, Tone, tone_by
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import format_count, french_date
from cms.site.pages.models import Theme
from cms.site.pages.sections.site_section_creation import get_add_page_url
from knowledge.guidelines.backoffice.guideline_actions import GUIDELINE_ACTION_VIEWS, AskDeclarationsView
from knowledge.guidelines.backoffice.guideline_detail import GuidelineInspectView, public_status_label
from knowledge.guidelines.backoffice.pdf_guidelines import PublishPdfView
from knowledge.guidelines.backoffice.word_import import WordImportView, WordVersionImportView
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.guidelines.rules import REMINDER_OFFSETS, PublicStatus, State
from knowledge.guidelines.services import validation_checks
from knowledge.models import GuidelinePage

OVERDUE_FILTER_VALUE = "late"
#: Choices of the due-date filter: overdue, then the reminder intervals from shortest to longest.
DUE_DATE_CHOICES = [
    (OVERDUE_FILTER_VALUE, "Dépassée"),
    *((str(months), f"Dans {months} mois") for months in sorted(REMINDER_OFFSETS)),
]


def overdue_condition(on: date | None = None) -> Q:
    """Return a filter for the guidelines that are overdue on a day (default: today) and not withdrawn."""
    return Q(current_version__review_due__lt=on or today(), withdrawn_on=None)


def due_within_condition(months: int, on: date | None = None) -> Q:
    """Return a filter for the guidelines due for revision within `months` of a day (default: today).

    Overdue and withdrawn guidelines are excluded.
    """
    on = on or today()
    return Q(current_version__review_due__range=(on, on + relativedelta(months=months)), withdrawn_on=None)


class GuidelineFilterSet(WagtailFilterSet):
    state = django_filters.MultipleChoiceFilter(
        label="Statut", choices=State.choices, widget=forms.CheckboxSelectMultiple
    )
    family = django_filters.ChoiceFilter(
        label="Nature", field_name="page__family", choices=GuidelinePage.Family
    )
    localisation = django_filters.ModelChoiceFilter(
        label="Localisation",
        field_name="page__localisation",
        queryset=Theme.objects.filter(kind=Theme.Kind.LOCALISATION),
    )
    due = django_filters.MultipleChoiceFilter(
        label="Échéance", method="filter_due", choices=DUE_DATE_CHOICES, widget=forms.CheckboxSelectMultiple
    )

    class Meta:
        model = GuidelineLifecycle
        fields = ["state"]

    def filter_due(self, rows, name, value):
        """Keep the guidelines that match any of the selected due-date choices."""
        conditions = [
            overdue_condition() if choice == OVERDUE_FILTER_VALUE else due_within_condition(int(choice))
            for choice in value
        ]
        return rows.filter(reduce(or_, conditions)) if conditions else rows


class GuidelineIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        url = get_add_page_url(GuidelinePage, self.request.user)
        if not url:
            return []
        return [
            HeaderButton(WordImportView.label, url=reverse("guideline:importer"), icon_name="upload"),
            HeaderButton("Ajouter un référentiel", url=url, icon_name="plus"),
        ]

    def get_table(self, object_list):
        return super().get_table(attach_blockers(object_list))

    def export_rows(self, queryset):
        return super().export_rows(attach_blockers(queryset))


def attach_blockers(lifecycles: Iterable[GuidelineLifecycle]) -> list[GuidelineLifecycle]:
    """Set `blocked` (publication blockers) and `undeclared` (authors) on each guideline of a list."""
    lifecycles = list(lifecycles)
    blocked = validation_checks.get_blockers_by_guideline(lifecycles)
    texts = validation_checks.get_latest_contents(lifecycles)
    authors = validation_checks.get_authors_with_status(texts.values())
    for lifecycle in lifecycles:
        lifecycle.blocked = blocked[lifecycle.pk]
        lifecycle.undeclared = validation_checks.get_undeclared_authors(texts[lifecycle.pk], authors)
    return lifecycles


PUBLIC_TONES = {
    PublicStatus.IN_FORCE: Tone.SUCCESS,
    PublicStatus.UNDER_REVISION: Tone.INFO,
    PublicStatus.OVERDUE: Tone.DANGER,
}


def published_version_getter(field_name: str) -> Callable[[GuidelineLifecycle], object]:
    """Return an accessor for a field of the published version, which gives None if there is no version."""
    return lambda lifecycle: getattr(lifecycle.current_version, field_name, None)


def format_undeclared_authors(lifecycle: GuidelineLifecycle) -> str:
    return ", ".join(str(person) for person in lifecycle.undeclared)


def get_public_tone(lifecycle: GuidelineLifecycle) -> Tone:
    return PUBLIC_TONES.get(lifecycle.public_status_on(today()), Tone.NEUTRAL)


def summarize_blockers(lifecycle: GuidelineLifecycle) -> str:
    """Return the first publication blocker, followed by the number of others."""
    if not lifecycle.blocked:
        return ""
    more = len(lifecycle.blocked) - 1
    return f"{lifecycle.blocked[0]} (et {format_count(more, 'autre')})" if more else lifecycle.blocked[0]


class GuidelineViewSet(RecordViewSet):
    """The viewset that tracks the lifecycle of guidelines. Their text is edited in the page editor."""

    model = GuidelineLifecycle
    name = "guideline"
    url_prefix = "referentiels"
    icon = "clipboard-list"
    add_enabled = False
    edit_enabled = False
    index_view_class = GuidelineIndexView
    inspect_view_class = GuidelineInspectView
    filterset_class = GuidelineFilterSet
    search_fields = ("page__title",)
    search_order = 35
    search_detail_count = 3  # The next columns need attach_blockers().
    ordering = ("page__localisation__order", "page__title", "pk")
    select_related = ("page__localisation", "current_version")
    transitions = (*GUIDELINE_ACTION_VIEWS, WordVersionImportView, PublishPdfView)
    extra_views = (
        ("declarations/<int:pk>/", AskDeclarationsView, AskDeclarationsView.slug),
        ("importer/", WordImportView, WordImportView.slug),
    )
    form_fields = ["state"]
    list_display = [
        "__str__",
        StatusColumn(
            "state",
            label="Statut",
            accessor="get_state_display",
            tone=tone_by(
                "state",
                info=[*State.review_states(), State.UNDER_REVISION],
                warning=[State.VALIDATED],
                success=[State.PUBLISHED],
            ),
        ),
        StatusColumn(
            "public_status", label="Statut public", accessor=public_status_label, tone=get_public_tone
        ),
        FormattedColumn(
            "due",
            label="À réviser avant le",
            accessor=published_version_getter("review_due"),
            formatter=french_date,
            sort_key="current_version__review_due",
        ),
        Column("blocked", label="Points bloquants", accessor=summarize_blockers, classname="bo-wide"),
    ]
    export = [
        ("Nature", "page.get_family_display"),
        ("Référentiel", "page.title"),
        ("Localisation", "page.localisation"),
        ("Statut", "get_state_display"),
        ("Statut public", public_status_label),
        ("Version", published_version_getter("number")),
        ("Validée le", published_version_getter("validated_on")),
        ("À réviser avant le", published_version_getter("review_due")),
        (
            "Révision dépassée",
            lambda lifecycle: "Oui" if lifecycle.public_status_on(today()) == PublicStatus.OVERDUE else "Non",
        ),
        ("Déclarations manquantes", format_undeclared_authors),
        ("Points bloquants", lambda lifecycle: " ".join(lifecycle.blocked)),
    ]


guideline_viewset = GuidelineViewSet()
