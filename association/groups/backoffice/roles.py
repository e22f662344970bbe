"""Back-office list and detail page of group roles."""

from django.db.models import OuterRef, Subquery
from wagtail.admin.ui.tables import Column

from association.groups.backoffice.filters import RoleFilterSet
from association.groups.backoffice.role_actions import ROLE_ACTION_VIEWS, AddRoleView
from association.groups.backoffice.writing import WriteToRolesView
from association.groups.models import GroupRole
from association.organisations.models import Organisation
from cms.backoffice.display import AbsoluteDateColumn, mailto
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import today
from cms.core.french import french_date


def get_organisation_name(role: GroupRole) -> str:
    return role.behalf_name or ""


def get_email_link(role: GroupRole) -> str:
    return mailto(role.person.preferred_email)


class RoleInspectView(RecordInspectView):
    def get_summary(self):
        row = self.object
        until = f", jusqu’au {french_date(row.last_day)}" if row.end_on else ""
        role = row.get_role_display().lower()
        return f"{row.group} : {role} à partir du {french_date(row.start_on)}{until}"

    def get_notices(self):
        row = self.object
        if row.start_on > today():
            return [Notice(f"Ce rôle commence le {french_date(row.start_on)}.", tone="info")]
        if not row.is_active():
            return [Notice(f"Ce rôle est terminé depuis le {french_date(row.end_on)}.", tone="info")]
        return []

    def get_sections(self):
        fields = [
            "group",
            "role",
            ("Organisation", get_organisation_name),
            "start_on",
            ("Jusqu’au", lambda role: role.last_day),
            "decision",
            "source",
        ]
        return [
            self.build_fields_section("Rôle", fields),
            self.build_fields_section("Personne", ["person", ("Adresse e-mail", get_email_link)]),
        ]


class RoleViewSet(RecordViewSet):
    """The viewset of group roles. It has no edit view: roles are changed only through actions."""

    model = GroupRole
    icon = "user"
    edit_enabled = False
    add_label = "Ajouter une personne à un groupe"
    add_view_class = AddRoleView
    inspect_view_class = RoleInspectView
    write_view_class = WriteToRolesView
    filterset_class = RoleFilterSet
    search_fields = ("person__search_text", "group__name")
    ordering = ("person__search_text", "group__name", "start_on", "pk")
    transitions = ROLE_ACTION_VIEWS
    form_fields = []
    list_display = [
        "person",
        Column("group", label="Groupe", sort_key="group__name"),
        Column("get_role_display", label="Rôle", sort_key="role"),
        Column("behalf_name", label="Organisation", accessor=get_organisation_name, classname="bo-wide"),
        AbsoluteDateColumn("start_on", label="À partir du", sort_key="start_on", classname="bo-wide"),
        AbsoluteDateColumn("last_day", label="Jusqu’au", sort_key="end_on", classname="bo-wide"),
    ]
    export = [
        ("Groupe", "group.name"),
        ("Référence de la personne", "person.reference"),
        ("Civilité", "person.get_title_display"),
        ("Nom", "person.last_name"),
        ("Prénom", "person.first_name"),
        ("Adresse e-mail", "person.preferred_email"),
        ("Rôle", "get_role_display"),
        ("Organisation", get_organisation_name),
        ("À partir du", "start_on"),
        ("Jusqu’au", "last_day"),
        ("Désigné par", "decision"),
    ]

    def get_queryset(self, request):
        """Return the roles with the organisation represented on the date in the filter, today by default."""
        names = Organisation.objects.filter(pk=OuterRef("represented_organisation_id")).values("display_name")
        rows = GroupRole.objects.select_related("group", "person", "organisation")
        rows = rows.prefetch_related("person__emails").with_represented_organisation(get_as_of_date(request))
        return rows.annotate(behalf_name=Subquery(names[:1]))


roles = RoleViewSet()
