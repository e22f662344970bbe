"""Back-office views for the register of processing activities (GDPR art. 30)."""

from django.db.models import Field
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.admin.ui.tables import BooleanColumn, Column
from wagtail.admin.views.generic import WagtailAdminTemplateMixin
from wagtail.admin.widgets.button import HeaderButton

from association.privacy.models import ProcessingActivity
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.site.pages.models import NetworkSettings

PRINTED_FIELDS = (
    "purposes",
    "legal_basis",
    "data_subjects",
    "data_categories",
    "recipients",
    "transfers",
    "retention",
    "security",
)
PROCESSING_ACTIVITY_PANELS = [
    MultiFieldPanel(
        [FieldPanel("name"), FieldPanel("purposes"), FieldPanel("legal_basis")], heading="Traitement"
    ),
    MultiFieldPanel(
        [
            FieldPanel("data_subjects"),
            FieldPanel("data_categories"),
            FieldPanel("recipients"),
            FieldPanel("transfers"),
        ],
        heading="Données",
    ),
    MultiFieldPanel([FieldPanel("retention"), FieldPanel("security")], heading="Durées et sécurité"),
    MultiFieldPanel(
        [
            FieldPanel("responsible_unit"),
            FieldRowPanel([FieldPanel("started_on"), FieldPanel("reviewed_on")]),
            FieldPanel("order"),
            FieldPanel("in_use"),
        ],
        heading="Suivi",
    ),
]


class RegisterIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        print_button = HeaderButton("Imprimer", url=reverse("processing_register"), icon_name="doc-full")
        return [*super().header_buttons, print_button]


class ProcessingViewSet(RecordViewSet):
    model = ProcessingActivity
    icon = "clipboard-list"
    add_label = "Ajouter un traitement"
    index_view_class = RegisterIndexView
    panels = PROCESSING_ACTIVITY_PANELS
    search_fields = ("name", "purposes", "data_categories")
    list_filter = ["legal_basis", "in_use"]
    list_display = [
        "name",
        Column(
            "legal_basis", label="Base légale", accessor="get_legal_basis_display", sort_key="legal_basis"
        ),
        Column("retention", label="Durées de conservation", classname="bo-wide"),
        AbsoluteDateColumn("reviewed_on", label="Revu le", sort_key="reviewed_on"),
        BooleanColumn("in_use", label="En cours", sort_key="in_use"),
    ]
    sections = [
        ("Traitement", ["purposes", "legal_basis"]),
        ("Données", ["data_subjects", "data_categories", "recipients", "transfers"]),
        ("Durées et sécurité", ["retention", "security"]),
        ("Suivi", ["responsible_unit", "started_on", "reviewed_on", "in_use"]),
    ]
    export = [
        ("Traitement", "name"),
        ("Finalités", "purposes"),
        ("Base légale", "get_legal_basis_display"),
        ("Personnes concernées", "data_subjects"),
        ("Catégories de données", "data_categories"),
        ("Destinataires", "recipients"),
        ("Transferts hors de l’Union européenne", "transfers"),
        ("Durées de conservation", "retention"),
        ("Mesures de sécurité", "security"),
        ("Service chargé de la mise en œuvre", "responsible_unit"),
        ("Mis en œuvre le", "started_on"),
        ("Revu le", "reviewed_on"),
        ("En cours", "in_use"),
    ]


class PrintableRegisterView(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    """The whole register on one printable page, for when the supervisory authority asks for it."""

    model = ProcessingActivity
    permission_required = "view"
    header_icon = "clipboard-list"
    page_title = "Registre des traitements"
    template_name = "association/privacy/backoffice/register.html"

    def get_breadcrumbs_items(self):
        index = {"url": reverse("processingactivity:index"), "label": self.page_title}
        return [*self.breadcrumbs_items, index, {"url": "", "label": "À imprimer"}]

    def get_context_data(self, **kwargs):
        fields = [ProcessingActivity._meta.get_field(name) for name in PRINTED_FIELDS]
        return super().get_context_data(**kwargs) | {
            "network": NetworkSettings.objects.first(),
            "activities": [
                (
                    activity,
                    [
                        (field.verbose_name, get_display_value(activity, field))
                        for field in fields
                        if get_display_value(activity, field)
                    ],
                )
                for activity in ProcessingActivity.objects.filter(in_use=True)
            ],
        }


def get_display_value(activity: ProcessingActivity, field: Field) -> str:
    return activity.get_legal_basis_display() if field.choices else getattr(activity, field.name)


processing_activities = ProcessingViewSet()
