"""The « Partenariats » viewset: the organisations that work with the network without being members."""

import django_filters
from django import forms
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel
from wagtail.admin.ui.tables import Column

from association.organisations.models import Partnership
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.fields import LastDayPanel
from cms.backoffice.filters import checkbox_filter
from cms.backoffice.viewsets import RecordViewSet


class PartnershipFilterSet(WagtailFilterSet):
    running = checkbox_filter("En cours seulement", "filter_running")
    kind = django_filters.MultipleChoiceFilter(
        label="Nature", choices=Partnership.Kind, widget=forms.CheckboxSelectMultiple
    )

    class Meta:
        model = Partnership
        fields: list[str] = []

    def filter_running(self, queryset, name, value):
        return queryset.active() if value else queryset


class PartnershipViewSet(RecordViewSet):
    model = Partnership
    icon = "link"
    add_label = "Ajouter un partenariat"
    filterset_class = PartnershipFilterSet
    search_fields = ("organisation__search_text", "subject")
    select_related = ("organisation",)
    ordering = ("organisation__display_name", "pk")
    panels = [
        FieldPanel("organisation"),
        FieldPanel("kind"),
        FieldPanel("subject"),
        FieldRowPanel([FieldPanel("start_on"), LastDayPanel()]),
    ]
    list_display = [
        "organisation",
        Column("get_kind_display", label="Nature", sort_key="kind"),
        Column("subject", label="Objet"),
        AbsoluteDateColumn("start_on", label="Depuis le", sort_key="start_on"),
        AbsoluteDateColumn("last_day", label="Jusqu’au", sort_key="end_on"),
    ]
    export = [
        ("Organisation", "organisation"),
        ("Nature", "get_kind_display"),
        ("Objet", "subject"),
        ("Depuis le", "start_on"),
        ("Jusqu’au", "last_day"),
    ]
    sections = [("Partenariat", ["organisation", "kind", "subject", "start_on", ("Jusqu’au", "last_day")])]


partnership_viewset = PartnershipViewSet()
