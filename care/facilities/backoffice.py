"""Back-office viewsets of associated sites, declared activity and shared cancer record (DCC) deployment."""

from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.panels import FieldPanel, FieldRowPanel
from wagtail.admin.ui.tables import Column

from association.organisations.backoffice.organisations import organisation_chooser
from care.entries.backoffice.entries import ConfirmEntryView, EditEntryView, EntryViewSet
from care.entries.forms import CONTACT_FIELDS, SUSPENSION_FIELDS, EntryForm
from care.entries.status import get_entry_status, get_entry_tone
from care.facilities.filters import build_facility_filter
from care.facilities.record_forms import FacilityRecordViewSet
from care.models import AssociatedSite, DccDeployment, DeclaredActivity
from care.tones import get_threshold_tone
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, tone_by


class AssociatedSiteForm(EntryForm):
    model = AssociatedSite
    parts = (
        ("Convention", ("title", "organisation", "partner", "agreed_on", "closed_on")),
        ("Sur place", ("place", "access", *CONTACT_FIELDS)),
        SUSPENSION_FIELDS,
        ("Informations internes", ("notes",)),
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.initial["title"] = self.initial["title"] or "Chimiothérapie de proximité"
        for name in ("organisation", "partner"):
            self.fields[name].widget = organisation_chooser.widget_class()


class AssociatedSiteViewSet(EntryViewSet):
    model = AssociatedSite
    icon = "home"
    add_label = "Ajouter un site associé"
    entry_form = AssociatedSiteForm
    select_related = ("organisation", "partner")
    list_display = [
        "organisation",
        Column("partner", label="Établissement autorisé"),
        AbsoluteDateColumn("agreed_on", label="Convention du", sort_key="agreed_on"),
        StatusColumn("status", label="Statut", accessor=get_entry_status, tone=get_entry_tone),
    ]
    export = [
        ("Site associé", "organisation"),
        ("Établissement autorisé", "partner"),
        ("Convention du", "agreed_on"),
        ("Statut", get_entry_status),
    ]
    sections = AssociatedSiteForm.parts
    transitions = (EditEntryView, ConfirmEntryView)

    def get_queryset(self, request):
        return super().get_queryset(request).prefetch_related("partner__licences__activity")


class DeclaredActivityFilterSet(WagtailFilterSet):
    organisation = build_facility_filter("organisation")

    class Meta:
        model = DeclaredActivity
        fields = ["year"]


class DeclaredActivityViewSet(FacilityRecordViewSet):
    """The viewset of declared activity. It has no export: the figures must stay in the back office."""

    model = DeclaredActivity
    icon = "table"
    add_label = "Ajouter une activité"
    filterset_class = DeclaredActivityFilterSet
    search_fields = ("organisation__search_text", "activity__label")
    select_related = ("organisation", "activity")
    panels = [
        FieldPanel(
            "organisation",
            help_text="Ces chiffres sont à usage interne : ils ne sont ni publiés ni exportés.",
        ),
        FieldPanel("activity"),
        FieldRowPanel([FieldPanel("year"), FieldPanel("count"), FieldPanel("custom_minimum")]),
        FieldPanel("visited_on"),
    ]
    list_display = [
        "organisation",
        Column("activity", label="Activité"),
        Column("year", label="Année", sort_key="year", accessor=lambda declared: str(declared.year)),
        Column("count", label="Déclaré"),
        StatusColumn("threshold_status", label="Seuil", tone=get_threshold_tone),
    ]
    sections = [
        (
            "Activité",
            [
                "organisation",
                "activity",
                "year",
                "count",
                ("Seuil", lambda declared: declared.threshold_status),
                "visited_on",
            ],
        )
    ]


class DccViewSet(FacilityRecordViewSet):
    model = DccDeployment
    icon = "desktop"
    add_label = "Suivre un établissement"
    panels = [
        FieldPanel("organisation", widget=organisation_chooser.widget_class),
        FieldPanel("stage"),
        FieldPanel("in_use_on"),
        FieldPanel("trained_count"),
        FieldPanel("accounts"),
    ]
    list_filter = ("stage",)
    search_fields = ("organisation__search_text",)
    select_related = ("organisation",)
    list_display = [
        "organisation",
        StatusColumn(
            "get_stage_display",
            label="Avancement",
            sort_key="stage",
            tone=tone_by(
                "stage",
                info=[DccDeployment.Stage.PLANNED, DccDeployment.Stage.TRAINING],
                success=[DccDeployment.Stage.IN_USE],
            ),
        ),
        AbsoluteDateColumn("in_use_on", label="En service le", sort_key="in_use_on"),
        Column("trained_count", label="Personnes formées", sort_key="trained_count"),
        Column("accounts", label="Comptes", sort_key="accounts"),
    ]
    export = [
        ("Établissement", "organisation"),
        ("Avancement", "get_stage_display"),
        ("En service le", "in_use_on"),
        ("Personnes formées", "trained_count"),
        ("Comptes ouverts", "accounts"),
    ]
    sections = [("Déploiement", ["organisation", "stage", "in_use_on", "trained_count", "accounts"])]


dcc_deployments = DccViewSet()
associated_sites = AssociatedSiteViewSet()
declared_activities = DeclaredActivityViewSet()
