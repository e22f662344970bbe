"""Back-office list, edit form and detail page of working groups."""

from django.db.models import prefetch_related_objects
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.admin.ui.tables import Column, NumberColumn
from wagtail.admin.widgets.button import HeaderButton

from association.groups.backoffice import group_actions
from association.groups.backoffice.action_items import ActionItemView, build_actions_section
from association.groups.backoffice.filters import GroupFilterSet
from association.groups.backoffice.group_summary import build_leads_section, build_next_meeting_section
from association.groups.backoffice.join_requests import AnswerJoinRequestView, build_join_request_sections
from association.groups.backoffice.meetings import get_meeting_tone
from association.groups.backoffice.writing import WriteToGroupView
from association.groups.models import GroupRole, GroupsPage, StatusPeriod, WorkingGroup
from association.groups.permissions import can_view_meeting_details
from association.involvements.asking import Period
from association.organisations.models import Organisation
from association.people.models import User
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.backoffice.display import StatusColumn, link, link_to_record, status_tag, tone_by
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.views.inspection import (
    CollapsedTableSection,
    Notice,
    RecordInspectView,
    TableSection,
)
from cms.backoffice.views.listing import RecordIndexView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.dated import has_ended, today
from cms.core.french import elide, format_count, french_date

Status = StatusPeriod.Status


get_status_tone = tone_by("status", success=[Status.ACTIVE], warning=[Status.SUSPENDED])


def build_history_section(group: WorkingGroup) -> TableSection:
    """Return the periods during which a group was active or suspended, latest first."""
    rows = [
        [
            status_tag(period.get_status_display(), get_status_tone(period)),
            french_date(period.start_on),
            french_date(period.last_day),
            period.decision,
            period.reason,
        ]
        for period in group.periods.reverse()
    ]
    return TableSection(
        "Historique", ["Statut", "À partir du", "Jusqu’au", "Décision", "Motif"], rows, "Aucun."
    )


STATUS_LABELS = dict(StatusPeriod.Status.choices)
#: The order of the roles on the detail page.
ROLE_ORDER = {role: rank for rank, role in enumerate(GroupRole.Role.values)}
#: The number of meetings on the detail page, which is about two years for a busy group.
MAX_MEETINGS_SHOWN = 12
ACT_LABEL = "Agir sur ses membres"
GROUP_FORM_PANELS = [
    MultiFieldPanel(
        [
            FieldPanel("name"),
            FieldRowPanel([FieldPanel("kind"), FieldPanel("tumour_site")]),
            FieldPanel("order"),
        ],
        heading="Identité",
    ),
    MultiFieldPanel(
        [FieldPanel("mission"), FieldPanel("referral_guidance"), FieldPanel("is_published")],
        heading="Sur le site",
    ),
    FieldPanel("source"),
]


def format_group_status(group: WorkingGroup) -> str:
    return STATUS_LABELS.get(group.status, "Clos")


def format_leads(group: WorkingGroup) -> str:
    return ", ".join(str(role.person) for role in group.leads)


def format_public_page(group: WorkingGroup) -> str:
    """Return the link to a group's page on the site, or the reason why it has none."""
    if not WorkingGroup.objects.running().filter(pk=group.pk, is_published=True).exists():
        return "Non"
    section = GroupsPage.objects.live().first()
    if section is None:
        return "Non : publiez la rubrique « Groupes de travail » dans Site › Pages › Rubriques."
    return link("Voir sur le site", f"{section.url}{group.slug}/")


class GroupIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        buttons = list(super().header_buttons)
        if self.user_has_permission("add") and not WorkingGroup.objects.exists():
            url = reverse("group:proposer")
            buttons.append(HeaderButton("Créer les groupes proposés", url=url, icon_name="list-ul"))
        return buttons


class GroupInspectView(RecordInspectView):
    def get_object_queryset(self):
        groups = WorkingGroup.objects.select_related("tumour_site").with_status().with_last_status()
        return groups.with_member_count().with_leads()

    def get_summary(self):
        group = self.object
        return " · ".join(
            [
                group.get_kind_display(),
                format_group_status(group),
                format_count(group.member_count, "personne"),
            ]
        )

    def get_notices(self):
        group = self.object
        notices = []
        if group.status == StatusPeriod.Status.SUSPENDED:
            notices.append(Notice("Ce groupe est suspendu : il ne se réunit pas."))
        elif group.status is None:
            notices.append(Notice("Ce groupe est clos, ou n’a pas encore commencé.", tone="info"))
        if group.status and not group.leads:
            notices.append(Notice("Ce groupe n’a pas d’animateur aujourd’hui."))
        return notices

    def get_action_buttons(self):
        group = self.object
        user = self.request.user
        buttons = []
        if group.last_status and user.has_perm("groups.add_grouprole"):
            buttons.append(
                build_form_button(
                    "grouprole:add",
                    group,
                    "Ajouter une personne",
                    "plus",
                    is_primary=group.last_status == Status.ACTIVE,
                )
            )
        if group.status and user.has_perm("groups.add_groupmeeting"):
            buttons.append(build_form_button("groupmeeting:add", group, "Préparer une réunion", "date"))
        if group.member_count and user.has_perms(["people.view_person", "groups.view_grouprole"]):
            buttons.append(build_button(build_members_url(group), ACT_LABEL, "list-ul"))
        return [*buttons, *super().get_action_buttons()]

    def get_sections(self):
        group = self.object
        user = self.request.user
        prefetch_related_objects(group.leads, "person__emails")
        sections = [build_leads_section(group, user)]
        if user.has_perm("groups.view_groupmeeting"):
            sections.append(build_next_meeting_section(group, user))
        if user.has_perm("groups.change_workinggroup"):
            sections += build_join_request_sections(group)
        sections.append(
            self.build_fields_section(
                "Informations générales",
                [
                    "kind",
                    "tumour_site",
                    ("Statut", format_group_status),
                    "mission",
                    "referral_guidance",
                    ("Page publique", format_public_page),
                ],
            )
        )
        if user.has_perm("groups.view_grouprole"):
            sections += self.get_people_sections()
        if user.has_perm("groups.view_groupmeeting"):
            sections.append(build_meetings_section(group, user))
        if can_view_meeting_details(user):
            sections.append(build_actions_section(group, user))
        return [
            *sections,
            build_history_section(group),
            self.build_fields_section("Suivi", ["source", "updated_at"]),
        ]

    def get_people_sections(self) -> list[TableSection | CollapsedTableSection]:
        """Return the section of current and future roles, then a collapsed section of the ended ones."""
        day = today()
        rows = get_group_roles(self.object)
        current = [row for row in rows if not has_ended(row, day)]
        ended = [row for row in rows if has_ended(row, day)]
        headings = ["Rôle", "Personne", "Organisation", "Depuis le", "Jusqu’au", "Désigné par"]
        can_edit = self.request.user.has_perm("groups.change_grouprole")
        rows = [
            [*get_role_cells(row), get_end_role_link(row)] if can_edit else get_role_cells(row)
            for row in current
        ]
        people = TableSection(
            "Personnes du groupe", [*headings, "Actions"] if can_edit else headings, rows, "Personne encore."
        )
        if current and self.request.user.has_perm("people.view_person"):
            people.add_link = (ACT_LABEL, build_members_url(self.object))
        if not ended:
            return [people]
        ended.sort(key=lambda row: (row.end_on, row.pk), reverse=True)
        number = len(ended)
        heading = f"Rôles terminés ({number})" if number > 1 else "Un rôle terminé"
        return [people, CollapsedTableSection(heading, headings, [get_role_cells(row) for row in ended])]


def get_group_roles(group: WorkingGroup) -> list[GroupRole]:
    """Return all the roles in a group, ended or not, each with its `represented_organisation`."""
    rows = group.roles.select_related("person").with_represented_organisation()
    ordered = sorted(rows, key=lambda row: (ROLE_ORDER[row.role], row.person.search_text, row.start_on))
    organisations = Organisation.objects.in_bulk(
        {row.represented_organisation_id for row in ordered} - {None}
    )
    for row in ordered:
        row.represented_organisation = organisations.get(row.represented_organisation_id)
    return ordered


def build_members_url(group: WorkingGroup) -> str:
    """Return the address of the list of the people who are in a group today, where « Agir » acts on them."""
    return build_list_url("person", Condition("group", {"group": [str(group.pk)]}, Period(is_now=True)))


def build_form_button(
    url_name: str, group: WorkingGroup, label: str, icon: str, *, is_primary: bool = False
) -> dict[str, str | bool]:
    """Return a button that opens a form with the group preselected."""
    return build_button(reverse(url_name, query={"group": group.pk}), label, icon, is_primary=is_primary)


def build_button(url: str, label: str, icon: str, *, is_primary: bool = False) -> dict[str, str | bool]:
    return {"url": url, "label": label, "icon": icon, "is_destructive": False, "is_primary": is_primary}


def build_meetings_section(group: WorkingGroup, user: User) -> TableSection:
    rows = [
        [
            link_to_record(meeting, meeting.title),
            f"{timezone.localtime(meeting.starts_at):%d/%m/%Y}",
            status_tag(meeting.get_state_display(), get_meeting_tone(meeting)),
        ]
        for meeting in group.meetings.all()[:MAX_MEETINGS_SHOWN]
    ]
    section = TableSection("Réunions", ["Objet", "Date", "Statut"], rows, "Aucune réunion.")
    if group.status and user.has_perm("groups.add_groupmeeting"):
        section.add_link = ("Préparer une réunion", reverse("groupmeeting:add", query={"group": group.pk}))
    return section


def get_role_cells(row: GroupRole) -> list[str]:
    return [
        link_to_record(row, row.get_role_display()),
        link_to_record(row.person),
        link_to_record(row.represented_organisation) if row.represented_organisation else "",
        french_date(row.start_on),
        french_date(row.last_day) if row.end_on else "",
        row.decision,
    ]


def get_end_role_link(role: GroupRole) -> str:
    label = f"Terminer le rôle {elide('de', role.person)}, {role.get_role_display().lower()}"
    url = reverse("grouprole:terminer", args=[role.pk])
    return format_html('<a href="{}" aria-label="{}">Terminer</a>', url, label)


class GroupViewSet(RecordViewSet):
    """The viewset of groups. Actions create a group and change its status; the edit form does the rest."""

    model = WorkingGroup
    icon = "group"
    add_label = "Créer un groupe"
    add_view_class = group_actions.CreateGroupView
    index_view_class = GroupIndexView
    inspect_view_class = GroupInspectView
    filterset_class = GroupFilterSet
    search_fields = ("name", "mission")
    search_order = 50
    ordering = ("kind", "order", "name")
    transitions = [ActionItemView, *group_actions.GROUP_ACTION_VIEWS]
    record_write_view_class = WriteToGroupView
    extra_views = [
        ("proposer/", group_actions.CreateSuggestedGroupsView, "proposer"),
        ("demandes/<int:pk>/", AnswerJoinRequestView, "join_request"),
    ]
    panels = GROUP_FORM_PANELS
    list_display = [
        "name",
        Column("get_kind_display", label="Nature", sort_key="kind", classname="bo-wide"),
        StatusColumn("status", label="Statut", accessor=format_group_status, tone=get_status_tone),
        Column("leads", label="Animation", accessor=format_leads, classname="bo-wide"),
        NumberColumn("member_count", label="Personnes", sort_key="member_count"),
    ]
    export = [
        ("Groupe", "name"),
        ("Nature", "get_kind_display"),
        ("Localisation", "tumour_site"),
        ("Statut", format_group_status),
        ("Animation", format_leads),
        ("Personnes", "member_count"),
        ("Page publique", "is_published"),
        ("Mission", "mission"),
    ]

    def get_queryset(self, request):
        """Return the groups annotated as of the date in the filter, today by default."""
        on = get_as_of_date(request)
        groups = WorkingGroup.objects.select_related("tumour_site").with_last_status()
        return groups.with_status(on).with_member_count(on).with_leads(on)


groups = GroupViewSet("group")
