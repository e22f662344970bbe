"""The « Organisations » list and detail page, extended with memberships and representatives."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db.models import OuterRef, Subquery
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.timezone import localdate
from wagtail.admin.ui.tables import StatusTagColumn
from wagtail.permissions import policy_registry

from association.membership.backoffice.filters import MemberOrganisationFilterSet
from association.membership.models import Confirmation, Membership
from association.membership.representatives.backoffice.detail_sections import (
    VIEW_PERMISSION,
    build_representatives_section,
    get_representative_buttons,
    get_sorted_representatives,
)
from association.membership.rules.lifecycle import Status
from association.organisations.backoffice.organisations import (
    TRACKING_FIELDS,
    OrganisationInspectView,
    OrganisationViewSet,
)
from cms.backoffice.display import link_to_record
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.views.inspection import SUMMARY_TAB, TableSection
from cms.core.french import format_start_date, french_date

if TYPE_CHECKING:
    from association.organisations.models import Organisation


STATUS_LABELS = dict(Status.choices)


def get_membership_status_label(organisation: Organisation) -> str:
    return STATUS_LABELS.get(organisation.membership_status, "")


def get_last_confirmation_date(organisation: Organisation) -> date | str:
    """Return the date its data was last confirmed or its corrections reviewed, or "" if never."""
    moment = Confirmation.objects.get_last_confirmed_at(organisation)
    return localdate(moment) if moment else ""


class MemberOrganisationInspectView(OrganisationInspectView):
    tracking_fields = [("Confirmée le", get_last_confirmation_date), *TRACKING_FIELDS]

    def get_action_buttons(self):
        actions = get_representative_buttons(self.object, self.representatives, self.request.user)
        policy = policy_registry.get_by_type(Membership)
        is_open = any(membership.status in Status.open() for membership in self.memberships)
        if is_open or self.object.parent_id or not policy.user_has_permission(self.request.user, "add"):
            return actions
        url = reverse("membership:add", query={"organisation": self.object.pk})
        label = "Enregistrer une candidature"
        return [
            {"url": url, "label": label, "icon": "plus", "is_destructive": False, "is_primary": True},
            *actions,
        ]

    @cached_property
    def representatives(self):
        return get_sorted_representatives(self.object)

    @cached_property
    def memberships(self):
        return list(self.object.memberships.with_college().order_by("-pk"))

    def get_membership_sections(self):
        sections = [self.memberships_section()]
        if self.request.user.has_perm(VIEW_PERMISSION):
            sections.append(build_representatives_section(self.representatives))
        return sections

    def memberships_section(self) -> TableSection:
        rows = [
            [
                link_to_record(membership, STATUS_LABELS[membership.status]),
                membership.college_name or "",
                format_start_date(membership.active_from),
                french_date(membership.ended_on) if membership.ended_on else "",
            ]
            for membership in self.memberships
        ]
        return TableSection(
            "Adhésions",
            ["Statut", "Collège", "Membre depuis", "Jusqu’au"],
            rows,
            "Jamais candidate.",
            tab=SUMMARY_TAB,
        )


class MemberOrganisationViewSet(OrganisationViewSet):
    inspect_view_class = MemberOrganisationInspectView
    filterset_class = MemberOrganisationFilterSet
    list_display = [
        *OrganisationViewSet.list_display,
        StatusTagColumn(
            "standing",
            label="Adhésion",
            accessor=get_membership_status_label,
            primary=lambda organisation: organisation.membership_status == Status.ACTIVE,
        ),
    ]
    export = [*OrganisationViewSet.export, ("Adhésion", get_membership_status_label)]

    def get_queryset(self, request):
        memberships = Membership.objects.with_status(get_as_of_date(request))
        current = memberships.filter(organisation=OuterRef("pk"), status_on__in=Status.open())
        return (
            super()
            .get_queryset(request)
            .annotate(membership_status=Subquery(current.values("status_on")[:1]))
        )


organisations = MemberOrganisationViewSet()
