"""« Sites associés » and « Activité déclarée »."""

from wagtail.admin.panels import FieldPanel, FieldRowPanel
from wagtail.admin.ui.tables import Column

from association.organisations.backoffice.organisations import organisation_chooser
from care.entries.backoffice.entries import ChangeView, ConfirmView, EntryViewSet
from care.entries.forms import CONTACTS, SUSPENSION, EntryForm
from care.entries.standing import standing
from care.models import AssociatedSite, DeclaredActivity
from cms.backoffice.columns import DayColumn
from cms.backoffice.viewsets import RecordViewSet


class AssociatedSiteForm(EntryForm):
    model = AssociatedSite
    parts = (
        ("L’association", ("title", "organisation", "partner", "agreed_on", "closed_on")),
        ("Sur place", ("place", "access", *CONTACTS)),
        SUSPENSION,
        ("Pour l’équipe du réseau", ("notes",)),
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
        DayColumn("agreed_on", label="Convention du", sort_key="agreed_on"),
        Column("standing", label="État", accessor=standing),
    ]
    export = [
        ("Site associé", "organisation"),
        ("Établissement autorisé", "partner"),
        ("Convention du", "agreed_on"),
        ("État", standing),
    ]
    sections = AssociatedSiteForm.parts
    transitions = (ChangeView, ConfirmView)


class DeclaredActivityViewSet(RecordViewSet):
    """No export: these figures do not leave the back office."""

    model = DeclaredActivity
    icon = "table"
    menu_label = "Activité déclarée"
    add_label = "Noter une activité"
    list_filter = ("year",)
    search_fields = ("organisation__search_text", "activity__label")
    select_related = ("organisation", "activity")
    panels = [
        FieldPanel(
            "organisation",
            help_text="Ces chiffres restent dans le back-office\u00a0: ni publiés, ni exportés.",
        ),
        FieldPanel("activity"),
        FieldRowPanel([FieldPanel("year"), FieldPanel("count"), FieldPanel("own_minimum")]),
        FieldPanel("visited_on"),
    ]
    list_display = [
        "organisation",
        Column("activity", label="Activité"),
        Column("year", label="Année", sort_key="year", accessor=lambda one: str(one.year)),
        Column("count", label="Déclaré"),
        Column("verdict", label="Seuil"),
    ]
    sections = [
        (
            "Activité",
            ["organisation", "activity", "year", "count", ("Seuil", lambda one: one.verdict), "visited_on"],
        )
    ]


associated_sites, declared_activities = AssociatedSiteViewSet(), DeclaredActivityViewSet()
