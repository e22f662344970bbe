"""Viewsets for the reference lists defined by the State, INCa and the health agency."""

from wagtail.admin.panels import FieldPanel, FieldRowPanel
from wagtail.admin.ui.tables import Column

from association.organisations.models import (
    Authority,
    CancerActivity,
    FinessCategory,
    OrganisationType,
    SupportiveCare,
    TumourSite,
)
from association.reference.backoffice import VocabularyViewSet
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.fields import LastDayPanel
from cms.backoffice.viewsets import RecordViewSet


class OrganisationTypeViewSet(VocabularyViewSet):
    model = OrganisationType
    own_fields = ("family",)
    list_filter = ["family", "in_use"]


class FinessCategoryViewSet(VocabularyViewSet):
    model = FinessCategory
    own_fields = ("default_type",)
    select_related = ("default_type",)


class TumourSiteViewSet(VocabularyViewSet):
    model = TumourSite


class CancerActivityViewSet(VocabularyViewSet):
    model = CancerActivity
    own_fields = ("regime", "level", "parent")
    select_related = ("parent",)
    list_filter = ["regime", "level", "in_use"]


class SupportiveCareViewSet(VocabularyViewSet):
    model = SupportiveCare
    own_fields = ("basket",)
    list_filter = ["basket", "in_use"]


class AuthorityViewSet(RecordViewSet):
    model = Authority
    icon = "globe"
    add_label = "Ajouter une autorité"
    search_fields = ("name", "short_name")
    list_filter = ["region"]
    select_related = ("region",)
    panels = [
        FieldRowPanel([FieldPanel("name"), FieldPanel("short_name")]),
        FieldPanel("region"),
        FieldRowPanel([FieldPanel("start_on"), LastDayPanel()]),
        FieldPanel("website"),
    ]
    list_display = [
        "name",
        Column("short_name", label="Sigle", sort_key="short_name"),
        Column("region", label="Région", sort_key="region__name"),
        AbsoluteDateColumn("start_on", label="Depuis le", sort_key="start_on"),
        AbsoluteDateColumn("last_day", label="Jusqu’au", sort_key="end_on"),
    ]
    export = [
        ("Nom", "name"),
        ("Sigle", "short_name"),
        ("Région", "region"),
        ("Depuis le", "start_on"),
        ("Jusqu’au", "last_day"),
        ("Site internet", "website"),
    ]
    sections = [
        ("Autorité", ["name", "short_name", "region", "start_on", ("Jusqu’au", "last_day"), "website"])
    ]


VIEWSETS = (
    OrganisationTypeViewSet(),
    FinessCategoryViewSet(),
    TumourSiteViewSet(),
    CancerActivityViewSet(),
    SupportiveCareViewSet(),
    AuthorityViewSet(),
)
