"""Back-office views for projects, plans and studies, and for calls for projects."""

from django import forms
from django.urls import reverse
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.ui.tables import Column

from association.people.backoffice.choosers import person_chooser
from association.people.services.follow_up_tasks import notify_responsible
from care.page_urls import get_public_page_url
from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, link, link_to_record, status_tag, tone_by
from cms.backoffice.link_permissions import can_view_model
from cms.backoffice.views.editing import RecordCreateView
from cms.backoffice.views.inspection import Notice, TableSection
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import euros, french_date
from cms.core.primary_keys import parse_pk
from observatory.tones import get_task_tone
from steering.backoffice import child_tables
from steering.backoffice.kinds import KindCreateView, KindDependentForm, OwnedRecordForm
from steering.fields import format_amount
from steering.models import Call, Project, ProjectsPage, Step

Kind = Project.Kind
PERSON_CHOOSER = person_chooser.widget_class
get_call_tone = tone_by(
    "status_display", warning=["À déposer"], info=["Déposé"], success=["Retenu"], danger=["Refusé"]
)

PHASES_TABLE = child_tables.ChildTable(
    "phases", "Phases", "Ajouter une phase", dict.fromkeys(["name", "on"]),
    {"Phase": lambda phase: f"{phase} (prévue)" if phase.is_planned else str(phase), "À partir du": "on"},
)  # fmt: skip
PARTNERS_TABLE = child_tables.ChildTable(
    "partners", "Partenaires et membres engagés", "Ajouter un partenaire", dict.fromkeys(["organisation",
    "contribution"]),
    {"Organisation": "organisation", "Rôle et moyens": "contribution"}, related=("organisation",),
)  # fmt: skip
ATTACHMENT_HEADINGS = {Kind.EVALUATION: "Rapport et documents", Kind.FOLLOW_UP: "Fiches de suivi vierges"}


def format_step_status(step: Step) -> str:
    return status_tag(step.status_display, get_task_tone(step))


def build_steps_table(project: Project) -> child_tables.ChildTable:
    """Return the table of a project's steps, labelled for its kind."""
    heading, singular_label = Project.STEP_HEADINGS[project.kind]
    is_review = project.kind == Kind.REVIEW
    if is_review:
        labels = {"responsible": "Correspondant", "title": "Texte à relire"}
    elif project.kind == Kind.EVALUATION:
        labels = {"title": "Recommandation", "responsible": "Responsable"}
    else:
        labels = {"title": "Intitulé", "responsible": "Responsable"}
    outcome_label = "Avis" if is_review else "Résultat"
    done_label = "Transmis le" if is_review else None
    form_fields = labels | {"due_on": None, "done_on": done_label, "outcome": outcome_label}
    first_columns = {label: name for name, label in labels.items()}
    columns = first_columns | {"Échéance": "due_on", "Statut": format_step_status, outcome_label: "outcome"}
    return child_tables.ChildTable(
        "steps",
        heading,
        f"Ajouter {singular_label}",
        form_fields,
        columns,
        related=("responsible",),
        widgets={"responsible": PERSON_CHOOSER},
        initial={"title": project.title} if is_review else {},
        required=("responsible",) if is_review else (),
        outcome=(
            f"Le {labels['responsible'].lower()} est prévenu par e-mail (s’il a une adresse), puis relancé "
            "après l’échéance, sauf s’il a déjà terminé.",
        ),
        after_save=notify_responsible,
    )


class ProjectForm(KindDependentForm):
    KINDS_SHOWING_FIELD = {
        "evaluator": (Kind.EVALUATION,),
        "legal_frame": (Kind.STUDY,),
        "method": (Kind.STUDY, Kind.EVALUATION, Kind.FOLLOW_UP),
        "body": (Kind.PROJECT, Kind.PLAN, Kind.STUDY, Kind.EVALUATION),
    }
    KINDS_REQUIRING_FIELD = {
        **dict.fromkeys(("body", "group", "lead"), (Kind.PROJECT,)),
        "evaluator": (Kind.EVALUATION,),
    }
    FIELD_LABELS_BY_KIND = {"results": {Kind.EVALUATION: "Conclusions", Kind.REVIEW: "Avis transmis"}}


class ProjectDetailView(child_tables.DetailViewWithChildTables):
    def get_summary(self):
        return " · ".join(filter(None, (self.object.get_kind_display(), self.object.phase_name)))

    def get_notices(self):
        if not self.object.public or get_public_page_url(ProjectsPage):
            return []
        return [
            Notice("La page « Projets » n’est pas encore en ligne : activez-la dans « Rubriques du site ».")
        ]

    def get_sections(self):
        funding = self.object.funding()
        if not all(can_view_model(type(grant.source)) for grant in funding):
            return super().get_sections()
        rows = [[link_to_record(grant.source), grant.funder, euros(grant.amount)] for grant in funding]
        empty = (
            "Les subventions et les appels à projets retenus sont affichés ici lorsqu’ils sont liés à ce "
            "projet."
        )
        funded = rows or self.object.kind in (Kind.PROJECT, Kind.STUDY)
        url = reverse("agreement:add", query={"nature": "subvention", "projet": self.object.pk})
        can_add = self.request.user.has_perm("steering.add_agreement")
        add_link = ("Ajouter une subvention", url) if can_add else None
        section = TableSection(
            "Financement", ["Origine", "Financeur", "Montant"], rows, empty, add_link=add_link
        )
        sections = list(super().get_sections())
        if funded:
            sections += [section, *self.get_call_sections()]
        return sections

    def get_call_sections(self) -> list[TableSection]:
        """List the calls to which the project was or will be submitted, whatever their outcome."""
        if not can_view_model(Call):
            return []
        rows = [
            [
                link_to_record(call),
                call.funder,
                french_date(call.closes_on),
                status_tag(call.status_display, get_call_tone(call)),
            ]
            for call in self.object.calls.all()
        ]
        headings = ["Appel", "Financeur", "Date limite", "Statut"]
        section = TableSection("Appels à projets", headings, rows, "Aucun.", tab="Financement")
        if self.request.user.has_perm("steering.add_call"):
            section.add_link = (CallViewSet.add_label, reverse("call:add", query={"projet": self.object.pk}))
        return [section]


def format_public_page_link(project: Project) -> str:
    page_url = get_public_page_url(ProjectsPage) if project.public else None
    return link("Voir sur le site", f"{page_url}{project.pk}/") if page_url else "Non"


class ProjectViewSet(RecordViewSet):
    model = Project
    icon = "tasks"
    add_label = "Ajouter un projet"
    add_view_class = KindCreateView
    inspect_view_class = ProjectDetailView
    delete_enabled = True
    list_filter = ("kind", "public")
    select_related = ("lead",)
    search_fields = ("title", "summary", "evaluator")
    ordering = ("-pk",)
    extra_views = child_tables.CHILD_ROW_ROUTES
    edit_handler = ObjectList(
        [
            *map(FieldPanel, ("title", "summary", "evaluator", "method", "legal_frame")),
            MultiFieldPanel(
                [
                    FieldPanel("body", widget=forms.Select),
                    FieldPanel("group", widget=forms.Select),
                    FieldPanel("lead", widget=PERSON_CHOOSER),
                ],
                heading="Pilotage",
            ),
            FieldPanel("results"),
            FieldPanel("public"),
        ],
        base_form_class=ProjectForm,
    )
    list_display = [
        "title",
        Column("get_kind_display", label="Nature", sort_key="kind"),
        Column("phase_name", label="Phase"),
        Column("progress", label="Avancement", classname="bo-wide"),
        Column("lead", label="Responsable", classname="bo-wide"),
    ]
    export = [
        ("Intitulé", "title"),
        ("Nature", "get_kind_display"),
        ("Objet", "summary"),
        ("Phase", "phase_name"),
        ("Avancement", "progress"),
        ("Responsable", "lead"),
        ("Résultats", "results"),
    ]
    sections = [
        (
            "En bref",
            [
                "summary",
                "evaluator",
                "method",
                "legal_frame",
                "results",
                ("Sur le site", format_public_page_link),
            ],
        ),
        ("Pilotage", ["body", "group", "lead"]),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).with_progress()

    def get_child_tables(self, project):
        tables = [build_steps_table(project), PHASES_TABLE]
        if project.kind not in (Kind.EVALUATION, Kind.REVIEW):
            tables.append(PARTNERS_TABLE)
        heading = ATTACHMENT_HEADINGS.get(project.kind, "Documents")
        tables.append(child_tables.build_attachments_table(heading, public=True))
        return tables


class CallCreateView(RecordCreateView):
    def get_initial(self):
        """Preselect the project given by `?projet=<pk>`."""
        return {"project": parse_pk(self.request.GET.get("projet"))}


class CallDetailView(child_tables.DetailViewWithChildTables):
    def get_summary(self):
        return self.object.status_display


class CallViewSet(RecordViewSet):
    model = Call
    icon = "pick"
    add_label = "Ajouter un appel à projets"
    add_view_class = CallCreateView
    inspect_view_class = CallDetailView
    delete_enabled = True
    select_related = ("project",)
    search_fields = ("title", "funder")
    extra_views = child_tables.CHILD_ROW_ROUTES
    edit_handler = ObjectList(
        [
            *map(FieldPanel, ("title", "funder", "url", "closes_on", "project", "owner", "is_dropped")),
            FieldRowPanel(
                [FieldPanel("submitted_on"), FieldPanel("requested_amount")], heading="Candidature"
            ),
            FieldRowPanel(
                [FieldPanel("decided_on"), FieldPanel("granted_amount")], heading="Réponse du financeur"
            ),
            FieldPanel("agreement"),
        ],
        base_form_class=OwnedRecordForm,
    )
    list_display = [
        "title",
        Column("funder", label="Financeur", classname="bo-wide"),
        AbsoluteDateColumn("closes_on", label="Date limite", sort_key="closes_on"),
        StatusColumn("status_display", label="Statut", tone=get_call_tone),
    ]
    export = [
        ("Appel", "title"),
        ("Financeur", "funder"),
        ("Date limite", "closes_on"),
        ("Projet", "project"),
        ("Statut", "status_display"),
        ("Demandé", "requested_amount"),
        ("Accordé", "granted_amount"),
    ]
    sections = [
        ("Appel", ["funder", "url", "closes_on", "project", "owner"]),
        (
            "Dossier",
            [
                "submitted_on",
                ("Demandé", lambda call: format_amount(call.requested_amount)),
                "decided_on",
                ("Accordé", lambda call: format_amount(call.granted_amount)),
                "agreement",
            ],
        ),
    ]

    def get_child_tables(self, call):
        return [child_tables.build_attachments_table()]


projects = ProjectViewSet()
calls = CallViewSet()
