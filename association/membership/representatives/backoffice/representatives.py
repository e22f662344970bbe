"""Back-office list and detail page of representatives, and their bulk invitation."""

import django_filters
from django.db.models import DateField, Value
from django.urls import reverse
from django.utils.functional import cached_property
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets import HeaderButton

from association.membership.backoffice.filters import college_filter
from association.membership.representatives import services
from association.membership.representatives.backoffice.representative_actions import (
    REPRESENTATIVE_ACTION_VIEWS,
    DesignateRepresentativeView,
)
from association.membership.representatives.models import Representative
from association.records.terms import TermFilterSet
from cms.backoffice.display import AbsoluteDateColumn, link_to_record, mailto
from cms.backoffice.filters import CHECKBOXES, get_as_of_date
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import format_count, french_date


class InviteAllView(ActionView):
    """The action that invites every representative who has no account to create one."""

    model = Representative
    label, icon = "Inviter les représentants", "mail"
    permission_required = "add"
    template_name = "backoffice/members/dues_action.html"
    reject_stale_preview = True
    success_message = "Les invitations sont faites."

    @cached_property
    def preview(self) -> list[services.Invitation]:
        """The invitations. Those that cannot be sent come first, because they need attention."""
        return sorted(services.get_invitations(), key=lambda invitation: not invitation.obstacle)

    def get_consequences(self):
        email_count = format_count(sum(not invitation.obstacle for invitation in self.preview), "invitation")
        sentences = [
            f"{email_count} par e-mail, aux représentants qui n’ont pas encore de compte.",
            "L’e-mail explique comment créer un compte avec l’adresse qui l’a reçu.",
            (
                f"Une personne est invitée au plus une fois tous les {services.MIN_DAYS_BETWEEN_INVITATIONS} "
                "jours."
            ),
        ]
        if without_email := sum(not invitation.address for invitation in self.preview):
            without_email_label = format_count(without_email, "représentant")
            sentences.insert(
                1,
                f"{without_email_label} sans adresse e-mail, en tête de liste : ajoutez l’adresse sur "
                "la fiche.",
            )
        return sentences

    def get_context_data(self, **kwargs):
        rows = [
            [
                link_to_record(invitation.person),
                ", ".join(invitation.organisations),
                invitation.obstacle or invitation.address,
            ]
            for invitation in self.preview
        ]
        headings = ("Représentant", "Organisation", "Adresse e-mail")
        return super().get_context_data(**kwargs) | {"headings": headings, "rows": rows}

    def perform(self, data):
        services.invite_all(user=self.request.user)


class RepresentativeFilterSet(TermFilterSet):
    when = django_filters.ChoiceFilter(
        label="Période",
        method="filter_when",
        empty_label="Toutes",
        choices=[("running", "En cours"), ("ahead", "À venir"), ("ended", "Terminées")],
    )
    kind = django_filters.MultipleChoiceFilter(
        label="Qualité", choices=Representative.Kind, widget=CHECKBOXES
    )
    college = college_filter()
    watch = django_filters.ChoiceFilter(
        label="À vérifier",
        method="filter_watch",
        empty_label="Tous",
        choices=[("email", "Sans adresse e-mail"), ("left", "N’exerce plus dans l’organisation")],
    )

    class Meta:
        model = Representative
        fields = []

    def filter_watch(self, queryset, name, value):
        return queryset.filter(**{{"email": "has_email", "left": "is_affiliated"}[value]: False})


def describe_contact_problems(representative: Representative) -> str:
    """Describe in French what staff should check about a term, or return "" if it is not current that day."""
    if not representative.is_active(getattr(representative, "day", None)):
        return ""
    problems = [] if representative.has_email else ["sans adresse e-mail"]
    return ", ".join(problems if representative.is_affiliated else [*problems, "n’y exerce plus"])


def get_college_name(representative: Representative) -> str:
    return representative.college_name or ""


def get_email_link(representative: Representative) -> str:
    return mailto(representative.person.preferred_email)


class RepresentativeIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        buttons = list(super().header_buttons)
        without_account = Representative.objects.active().filter(person__user=None)
        if self.user_has_permission("add") and without_account.exists():
            url = reverse("representative:inviter")
            buttons.append(HeaderButton("Inviter à créer un compte", url=url, icon_name="mail"))
        return buttons


class RepresentativeInspectView(RecordInspectView):
    def get_summary(self):
        row = self.object
        until = f", jusqu’au {french_date(row.last_day)}" if row.end_on else ""
        return f"À partir du {french_date(row.start_on)}{until}"

    def get_notices(self):
        row = self.object
        notices = []
        if row.start_on > today():
            notices.append(Notice(f"Mandat à partir du {french_date(row.start_on)}.", tone="info"))
        elif not row.is_active():
            notices.append(Notice(f"Mandat terminé depuis le {french_date(row.end_on)}.", tone="info"))
        elif problems := describe_contact_problems(row):
            notices.append(Notice(f"À vérifier : {problems}."))
        return notices

    def get_sections(self):
        return [
            self.build_fields_section(
                "Représentation", ["organisation", "kind", "start_on", ("Jusqu’au", "last_day"), "decision"]
            ),
            self.build_fields_section(
                "Personne", ["person", ("Adresse e-mail", get_email_link), ("Collège", get_college_name)]
            ),
        ]


class RepresentativeViewSet(RecordViewSet):
    """The viewset of representatives. It has no edit view: terms are changed only through actions."""

    model = Representative
    icon = "user"
    edit_enabled = False
    add_label = "Désigner un représentant"
    add_view_class = DesignateRepresentativeView
    index_view_class = RepresentativeIndexView
    inspect_view_class = RepresentativeInspectView
    filterset_class = RepresentativeFilterSet
    search_fields = ("person__search_text", "organisation__search_text")
    ordering = ("organisation__search_text", "-kind", "pk")
    transitions = REPRESENTATIVE_ACTION_VIEWS
    extra_views = [("inviter/", InviteAllView, "inviter")]
    form_fields = []
    list_display = [
        "person",
        Column("organisation", label="Organisation", sort_key="organisation__search_text"),
        Column("get_kind_display", label="Qualité", sort_key="kind"),
        Column("college_name", label="Collège", accessor=get_college_name, classname="bo-wide"),
        AbsoluteDateColumn("start_on", label="À partir du", sort_key="start_on", classname="bo-wide"),
        AbsoluteDateColumn("last_day", label="Jusqu’au", sort_key="end_on", classname="bo-wide"),
        Column("to_watch", label="À vérifier", accessor=describe_contact_problems, classname="bo-wide"),
    ]
    export = [
        ("Référence de l’organisation", "organisation.reference"),
        ("Organisation", "organisation.display_name"),
        ("N° FINESS", "organisation.finess"),
        ("Collège", get_college_name),
        ("Référence de la personne", "person.reference"),
        ("Civilité", "person.get_title_display"),
        ("Nom", "person.last_name"),
        ("Prénom", "person.first_name"),
        ("Adresse e-mail", "person.preferred_email"),
        ("Téléphone", "person.phone", "people.change_person"),
        ("Qualité", "get_kind_display"),
        ("À partir du", "start_on"),
        ("Jusqu’au", "last_day"),
        ("Désigné par", "decision"),
        ("À vérifier", describe_contact_problems),
    ]

    def get_queryset(self, request):
        day = get_as_of_date(request) or today()
        rows = Representative.objects.select_related("organisation", "person")
        rows = rows.prefetch_related("person__emails").with_college(day).with_contact(day)
        return rows.annotate(day=Value(day, DateField()))


representatives = RepresentativeViewSet()
