"""Back-office views for the editorial calendar and for news monitoring (« Veille »)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms
from django.urls import reverse
from wagtail.admin.admin_url_finder import AdminURLFinder
from wagtail.admin.panels import FieldPanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets import AdminPageChooser

from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link, tone_by
from cms.backoffice.link_permissions import get_current_user
from cms.backoffice.transitions import TransitionView
from cms.backoffice.viewsets import RecordViewSet
from steering.backoffice.kinds import KindCreateView, KindDependentForm
from steering.editorial_calendar import services
from steering.models import PublicationSchedule, WatchItem

if TYPE_CHECKING:
    from wagtail.models import Page


Kind = PublicationSchedule.Kind


def format_page_edit_link(page: Page | None) -> str | None:
    """Return a page's title, linked to its editor if the current user may edit it."""
    if page is None:
        return None
    url = AdminURLFinder(get_current_user()).get_edit_url(page)
    return link(page.draft_title, url) if url else page.draft_title


class PublicationScheduleForm(KindDependentForm):
    KINDS_SHOWING_FIELD = {
        "page": [Kind.PAGE],
        "newsletter": [Kind.NEWSLETTER],
        "indicator": [Kind.FIGURE],
        "frequency": [Kind.PAGE, Kind.FIGURE],
    }
    KINDS_REQUIRING_FIELD = KINDS_SHOWING_FIELD | {"owner": Kind}


class PublicationScheduleViewSet(RecordViewSet):
    model = PublicationSchedule
    icon = "date"
    add_label = "Ajouter une publication récurrente"
    add_view_class = KindCreateView
    delete_enabled = True
    search_fields = ("page__title", "newsletter__name", "indicator__label")
    edit_handler = ObjectList(
        [
            FieldPanel("page", widget=AdminPageChooser(show_edit_link=False)),
            FieldPanel("newsletter", widget=forms.Select),
            FieldPanel("indicator", widget=forms.Select),
            FieldPanel("frequency"),
            FieldPanel(
                "owner",
                help_text="Un rappel est envoyé par e-mail à l’échéance, puis chaque semaine jusqu’à la "
                "publication.",
            ),
        ],
        base_form_class=PublicationScheduleForm,
    )
    list_display = [
        "__str__",
        Column("frequency_label", label="Fréquence", classname="bo-wide"),
        Column("owner", label="Responsable", classname="bo-wide"),
        AbsoluteDateColumn("due_on", label="Prochaine échéance"),
        StatusColumn(
            "status_display",
            label="Statut",
            tone=tone_by("status_display", success=["À jour"], warning=["À publier"]),
        ),
    ]
    export = [
        ("Intitulé", str),
        ("Fréquence", "frequency_label"),
        ("Dernière publication", "last_on"),
        ("Prochaine échéance", "due_on"),
    ]
    sections = [
        (
            "Publication récurrente",
            [
                ("Page", lambda schedule: format_page_edit_link(schedule.page)),
                "newsletter",
                "indicator",
                ("Fréquence", "frequency_label"),
                "owner",
                ("Statut", "status_display"),
                ("Dernière publication", "last_on"),
                ("Prochaines échéances", lambda schedule: schedule.get_next_due_dates(4)),
            ],
        )
    ]

    def get_queryset(self, request):
        return PublicationSchedule.objects.with_last()


class CreateNewsDraftView(TransitionView):
    slug = "reprendre"
    label = "Créer une actualité"
    icon = "doc-full"
    is_primary = True
    guard = staticmethod(services.check_not_reused)
    success_message = "le brouillon est créé."
    consequences = ["Un brouillon reprend le titre, le résumé et le lien. Rien n’est publié à cette étape."]

    def perform(self, data):
        return services.create_news_draft(item=self.object, user=self.request.user)

    def get_detail_url(self, record):
        if isinstance(record, WatchItem):
            return super().get_detail_url(record)
        return reverse("wagtailadmin_pages:edit", args=[record.pk])


class WatchViewSet(RecordViewSet):
    model = WatchItem
    icon = "view"
    add_label = "Ajouter à la veille"
    delete_enabled = True
    select_related = ("theme",)
    list_filter = ("theme",)
    search_fields = ("title", "source", "summary")
    panels = ["title", "source", "url", FieldPanel("theme", widget=forms.Select), "published_on", "summary"]
    transitions = (CreateNewsDraftView,)
    list_display = [
        "title",
        Column("source", label="Source", sort_key="source"),
        Column("theme", label="Thème", classname="bo-wide"),
        AbsoluteDateColumn("published_on", label="Paru le", sort_key="published_on"),
    ]
    export = [
        ("Titre", "title"),
        ("Source", "source"),
        ("Lien", "url"),
        ("Thème", "theme"),
        ("Paru le", "published_on"),
    ]
    sections = [
        (
            "Note de veille",
            [
                "source",
                "url",
                "theme",
                "published_on",
                "summary",
                ("Actualité", lambda item: format_page_edit_link(item.news)),
            ],
        )
    ]


schedules = PublicationScheduleViewSet()
watch = WatchViewSet()
