"""The « Kit de crise » viewset: past, current and prepared crises."""

from django.core.exceptions import ValidationError
from django.urls import reverse
from wagtail.admin.forms.models import WagtailAdminModelForm
from wagtail.admin.panels import ObjectList
from wagtail.admin.widgets.button import Button, HeaderButton

from cms.backoffice.display import AbsoluteDateColumn, StatusColumn, tone_by
from cms.backoffice.views.inspection import FieldsSection, Notice, RecordInspectView
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.site.editorial import crisis_kit
from cms.site.editorial.backoffice.crisis_actions import (
    AnnounceCrisisView,
    EndCrisisView,
    StartCrisisView,
    UpdateCrisisView,
)
from cms.site.editorial.models import Crisis, CrisisPage


class CrisisForm(WagtailAdminModelForm):
    """The form that prepares a crisis in advance.

    Once the crisis is on, its text changes only through « Mettre à jour ». Once it is over, it is read-only.
    """

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if self.instance.state == Crisis.State.ON:
            for name in ("title", "message", "page"):
                del self.fields[name]
        if "page" in self.fields:
            self.fields["page"].queryset = CrisisPage.objects.filter(alias_of=None).order_by("-pk")
            self.fields["page"].required = False
            self.fields["page"].help_text = (
                "Choisissez une page existante, même en brouillon, ou laissez vide pour la créer "
                "automatiquement."
            )

    def clean(self):
        if self.instance.state == Crisis.State.OVER:
            raise ValidationError("Cette crise est terminée : elle n’est plus modifiable.")
        return super().clean()


class CrisisIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        """Put the urgent "announce" button before the one that prepares a crisis for later."""
        if not self.permission_policy.user_has_permission(
            self.request.user, AnnounceCrisisView.permission_required
        ):
            return super().header_buttons
        url = reverse("crisis:annoncer")
        return [
            HeaderButton(AnnounceCrisisView.label, url=url, icon_name=AnnounceCrisisView.icon),
            *super().header_buttons,
        ]


class CrisisInspectView(RecordInspectView):
    def get_summary(self):
        return self.object.get_state_display()

    def get_notices(self):
        if self.object.state == Crisis.State.ON:
            return [Notice("Le bandeau est affiché en haut de toutes les pages du site.")]
        if self.object.state == Crisis.State.PREPARED:
            return [Notice("Rien n’est en ligne tant que la crise n’est pas annoncée.", tone="info")]
        return []

    def get_sections(self):
        return [
            *super().get_sections(),
            FieldsSection(
                "Envois aux contacts", crisis_kit.collect_from_parts("get_summary_rows", self.object)
            ),
        ]

    @property
    def header_more_buttons(self):
        buttons = super().header_more_buttons
        if self.object.page_id:
            url = reverse("wagtailadmin_pages:edit", args=[self.object.page_id])
            buttons.append(Button("Modifier la page de crise", url=url, icon_name="edit", priority=15))
            if self.object.page.live:
                url = self.object.page.get_url(self.request)
                buttons.append(Button("Voir la page", url=url, icon_name="view", priority=12))
        return buttons


class CrisisViewSet(RecordViewSet):
    model = Crisis
    icon = "warning"
    add_label = "Préparer une crise à l’avance"
    index_view_class = CrisisIndexView
    inspect_view_class = CrisisInspectView
    select_related = ("page", "begun_by", "ended_by")
    ordering = ("-begun_at", "-pk")
    transitions = (StartCrisisView, UpdateCrisisView, EndCrisisView)
    extra_views = [("annoncer/", AnnounceCrisisView, "annoncer")]
    edit_handler = ObjectList(["title", "message", "page", "remind_every"], base_form_class=CrisisForm)
    list_display = [
        "title",
        StatusColumn(
            "get_state_display",
            label="Statut",
            sort_key="state",
            tone=tone_by("state", danger=[Crisis.State.ON]),
        ),
        AbsoluteDateColumn("begun_at", label="Déclenchée le", sort_key="begun_at"),
        AbsoluteDateColumn("ended_at", label="Terminée le", sort_key="ended_at"),
    ]
    export = [
        ("Titre", "title"),
        ("Bandeau", "message"),
        ("Statut", "get_state_display"),
        ("Déclenchée le", "begun_at"),
        ("Terminée le", "ended_at"),
    ]
    sections = [
        ("Bandeau", ["title", "message"]),
        ("Page", ["page", "remind_every"]),
        ("Déroulement", ["state", "begun_at", "begun_by", "updated_at", "ended_at", "ended_by"]),
    ]

    def can_edit(self, crisis: Crisis) -> bool:
        return crisis.state != Crisis.State.OVER


crisis_viewset = CrisisViewSet()
