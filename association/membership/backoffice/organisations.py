"""The « Organisations » list, and the detail page of an organisation, which is also that of a member."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from django.db.models import F, OuterRef, Subquery
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.timezone import localdate

from association.correspondence.entry_points import RecordWriteView
from association.correspondence.note_views import NOTE_VIEWS, NoteBoxMixin
from association.involvements.events import EventKind
from association.life_events.models import LifeEvent
from association.life_events.registry import get_event_type
from association.membership.backoffice import organisation_columns
from association.membership.backoffice.membership_actions import (
    RECORD_KEEPING_VIEWS,
    AddMemberView,
    AttachLetterView,
)
from association.membership.backoffice.memberships import (
    STATUS_TONES,
    get_membership_notices,
)
from association.membership.backoffice.memberships import memberships as membership_viewset
from association.membership.backoffice.organisation_list import OrganisationListView, WriteToOrganisationsView
from association.membership.backoffice.requirements import annotate_missing_signatures
from association.membership.involvements import offer_event
from association.membership.mail_audiences import MEMBERS
from association.membership.models import Confirmation, Membership
from association.membership.rules.lifecycle import Status
from association.membership.services.memberships import has_come_to_end
from association.organisations.backoffice.organisations import (
    TRACKING_FIELDS,
    OrganisationInspectView,
    OrganisationViewSet,
)
from cms.backoffice.detail_buttons import get_detail_buttons
from cms.backoffice.display import StatusColumn, display_value, tone_by
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.link_permissions import can_view_model
from cms.backoffice.search import Number
from cms.backoffice.views.inspection import (
    ActionButton,
    FieldsSection,
    Notice,
    build_action_button,
    get_transition_buttons,
)
from cms.core.errors import get_refusal
from cms.core.french import format_start_date, french_date

if TYPE_CHECKING:
    from association.organisations.models import Organisation


#: Under the name of a hospital, « Actif » or « Suspendu » alone would read as the state of its activity.
STANDINGS = {Status.ACTIVE: "Adhérent", Status.SUSPENDED: "Adhésion suspendue"}
#: The label and the icon of each event that the menu of a member names.
EVENT_SHORTCUTS = {
    EventKind.DIRECTOR: ("Changer de direction", "user"),
    EventKind.LEAVING: ("Fin d’adhésion", "logout"),
}


def get_last_confirmation_date(organisation: Organisation) -> date | str:
    """Return the date its data was last confirmed or its corrections reviewed, or "" if never."""
    moment = Confirmation.objects.get_last_confirmed_at(organisation)
    return localdate(moment) if moment else ""


class MemberOrganisationInspectView(NoteBoxMixin, OrganisationInspectView):
    """The page of an organisation with its memberships. The actions apply to the latest one."""

    tracking_fields = [("Confirmée le", get_last_confirmation_date), *TRACKING_FIELDS]

    @cached_property
    def memberships(self) -> list[Any]:
        """The organisation's memberships, latest first, with their college and missing signatures."""
        rows = self.object.memberships.select_related("merged_into", "application", "resignation")
        rows = rows.with_college().order_by(F("ended_on").desc(nulls_first=True), "-pk")
        return list(annotate_missing_signatures(rows))

    @cached_property
    def membership(self) -> Membership | None:
        """The latest membership, if there is one and the user may view its details."""
        return self.memberships[0] if self.memberships and can_view_model(Membership) else None

    def get_standing(self) -> list[object]:
        if self.memberships:
            latest = self.memberships[0]
            return [STANDINGS.get(latest.status, latest.get_status_display()), latest.college_name]
        if self.object.parent_id:
            return super().get_standing()
        return ["Non adhérent", *super().get_standing()]

    def get_notices(self):
        notices = get_membership_notices(self.membership, self.request.user) if self.membership else []
        return [*self.get_absorption_notices(), *notices, *super().get_notices()]

    def get_absorption_notices(self) -> list[Notice]:
        if any(membership.status in Status.open() for membership in self.memberships):
            return []
        absorptions = LifeEvent.objects.filter(
            organisation=self.object, kind=EventKind.ABSORPTION, state=LifeEvent.State.DONE
        )
        return [
            Notice(f"Absorbée par « {event.new_organisation} » depuis le {french_date(event.on)}.", "info")
            for event in absorptions.exclude(new_organisation=None).select_related("new_organisation")
        ]

    def get_action_buttons(self):
        """Return the actions of the membership, except those of its line in « En cours »."""
        user = self.request.user
        actions = []
        if self.membership:
            on_its_line = [view.label for view in (*RECORD_KEEPING_VIEWS, AttachLetterView)]
            buttons = get_transition_buttons(membership_viewset, self.membership, user)
            actions = [
                button for button in buttons if button["is_primary"] or button["label"] not in on_its_line
            ]
            actions += self.get_event_buttons(self.membership)
        is_open = any(membership.status in Status.open() for membership in self.memberships)
        if is_open or self.object.parent_id or not user.has_perm("membership.add_membership"):
            return actions
        url = reverse("membership:add", query={"organisation": self.object.pk})
        button = build_action_button(AddMemberView, url, is_primary=False)
        button["label"] = "Ajouter aux adhérents"
        return [button, *actions]

    def get_event_buttons(self, membership: Membership) -> list[ActionButton]:
        """Return the shortcuts to the two events that members most often announce."""
        if has_come_to_end(membership):
            return []
        buttons: list[ActionButton] = []
        for kind, (label, icon) in EVENT_SHORTCUTS.items():
            event_type = get_event_type(kind)
            if self.request.user.has_perm(event_type.permission) and not get_refusal(
                event_type.check, self.object
            ):
                buttons.append(
                    {
                        "url": offer_event(label, membership, kind).url,
                        "label": label,
                        "icon": icon,
                        "is_destructive": kind == EventKind.LEAVING,
                        "is_primary": False,
                    }
                )
        return buttons

    @property
    def header_more_buttons(self):
        buttons = super().header_more_buttons
        if self.membership:
            buttons += get_detail_buttons(self.membership, self.request.user)
        return buttons

    def get_field_sections(self):
        return [self.build_membership_section(), *super().get_field_sections()]

    def build_membership_section(self) -> FieldsSection | None:
        if not self.memberships:
            return None
        membership = self.memberships[0]
        rows = [
            ("Statut", membership.get_status_display()),
            ("Collège", membership.college_name),
            ("Membre depuis", format_start_date(membership.active_from)),
            ("Jusqu’au", membership.last_day),
            ("Entrée par le réseau", membership.territorial_network),
            ("Fusionné dans", membership.merged_into),
        ]
        return FieldsSection("Adhésion", [(label, display_value(value)) for label, value in rows if value])


class WriteToOrganisationView(RecordWriteView):
    audience = MEMBERS


class MemberOrganisationViewSet(OrganisationViewSet):
    write_view_class = WriteToOrganisationsView
    record_write_view_class = WriteToOrganisationView
    extra_views = [*OrganisationViewSet.extra_views, *NOTE_VIEWS]
    index_view_class = OrganisationListView
    inspect_view_class = MemberOrganisationInspectView
    search_numbers = (*OrganisationViewSet.search_numbers, Number.reference("S", "memberships__signatures"))
    list_display = [
        *OrganisationViewSet.list_display,
        StatusColumn(
            "membership_status",
            label="Adhésion",
            accessor=organisation_columns.get_short_status_label,
            sort_key="membership_status",
            tone=tone_by("membership_status", **STATUS_TONES),
        ),
    ]
    export = [*OrganisationViewSet.export, *organisation_columns.MEMBERSHIP_EXPORT]

    def get_queryset(self, request):
        memberships = organisation_columns.select_memberships(get_as_of_date(request))
        statuses = memberships.filter(organisation=OuterRef("pk")).values("status_on")
        return super().get_queryset(request).annotate(membership_status=Subquery(statuses[:1]))


organisations = MemberOrganisationViewSet()
