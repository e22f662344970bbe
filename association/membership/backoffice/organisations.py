"""The « Organisations » list, and the detail page of an organisation, which is also that of a member."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db.models import F, OuterRef, Q, Subquery
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.timezone import localdate
from wagtail.admin.ui.tables import StatusTagColumn
from wagtail.admin.widgets.button import Button

from association.membership.backoffice.filters import MemberOrganisationFilterSet
from association.membership.backoffice.member_list import VIEW_DUES_PERMISSION
from association.membership.backoffice.membership_actions import RecordSignatureView
from association.membership.backoffice.memberships import (
    build_membership_sections,
    dues_section,
    get_membership_notices,
)
from association.membership.backoffice.memberships import memberships as membership_viewset
from association.membership.backoffice.requirements import annotate_missing_signatures
from association.membership.confirmations.backoffice.confirmations import build_confirmations_section
from association.membership.models import Confirmation, Membership
from association.membership.representatives.backoffice.detail_sections import (
    PEOPLE_TAB,
    VIEW_PERMISSION,
    build_representatives_section,
    get_representative_buttons,
    get_sorted_representatives,
)
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import Status
from association.membership.services.messages import get_sent_messages
from association.organisations.backoffice.notes import NOTES_TAB, build_notes_section
from association.organisations.backoffice.organisations import (
    TRACKING_FIELDS,
    OrganisationInspectView,
    OrganisationViewSet,
)
from association.people.models import Affiliation
from cms.backoffice import detail_buttons
from cms.backoffice.display import display_value, link_to_record, mailto
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.link_permissions import can_view_model
from cms.backoffice.mail.sections import build_messages_section
from cms.backoffice.search import Number
from cms.backoffice.views.bulk import SELECTION_PARAM
from cms.backoffice.views.inspection import FieldsSection, TableSection, get_transition_buttons
from cms.core.french import format_start_date

if TYPE_CHECKING:
    from association.organisations.models import Organisation


STATUS_LABELS = dict(Status.choices)
MAX_PEOPLE_SHOWN = 50


def get_membership_status_label(organisation: Organisation) -> str:
    return STATUS_LABELS.get(organisation.membership_status, "")


def get_last_confirmation_date(organisation: Organisation) -> date | str:
    """Return the date its data was last confirmed or its corrections reviewed, or "" if never."""
    moment = Confirmation.objects.get_last_confirmed_at(organisation)
    return localdate(moment) if moment else ""


def build_people_section(organisation: Organisation) -> TableSection:
    """Build the section of the people who work today at an organisation or at one of its sites."""
    posts = Affiliation.objects.active().filter(
        Q(organisation=organisation) | Q(organisation__parent=organisation)
    )
    posts = posts.select_related("person", "organisation").prefetch_related("person__emails")
    rows = [
        [
            link_to_record(post.person),
            ", ".join(filter(None, (post.function, post.service))),
            mailto(post.person.preferred_email),
            post.person.phone,
            "" if post.organisation_id == organisation.pk else link_to_record(post.organisation),
        ]
        for post in posts.order_by("person__search_text", "pk")[:MAX_PEOPLE_SHOWN]
    ]
    list_url = reverse("person:index", query={"organisation": organisation.pk})
    return TableSection(
        f"Personnes en poste (les {MAX_PEOPLE_SHOWN} premières)"
        if len(rows) == MAX_PEOPLE_SHOWN
        else "Personnes en poste",
        ["Personne", "Fonction", "Adresse e-mail", "Téléphone", "Site"],
        rows,
        "Aucun poste en cours.",
        tab=PEOPLE_TAB,
        add_link=("Voir dans la liste des personnes", list_url) if rows else None,
    )


class MemberOrganisationInspectView(OrganisationInspectView):
    """The page of an organisation with its memberships. The actions apply to the latest one."""

    tracking_fields = [("Confirmée le", get_last_confirmation_date), *TRACKING_FIELDS]

    @cached_property
    def representatives(self) -> list[Representative]:
        return get_sorted_representatives(self.object)

    @cached_property
    def memberships(self) -> list[Membership]:
        """The organisation's memberships, latest first."""
        rows = self.object.memberships.select_related("merged_into", "application", "resignation")
        rows = rows.with_college().order_by(F("ended_on").desc(nulls_first=True), "-pk")
        return list(annotate_missing_signatures(rows))

    @cached_property
    def membership(self) -> Membership | None:
        """The latest membership, if there is one and the user may view its details."""
        return self.memberships[0] if self.memberships and can_view_model(Membership) else None

    def get_summary(self):
        parts = [super().get_summary()]
        if self.memberships:
            parts[:0] = [self.memberships[0].get_status_display(), self.memberships[0].college_name]
        return " · ".join(filter(None, parts))

    def get_notices(self):
        notices = get_membership_notices(self.membership, self.request.user) if self.membership else []
        return [*notices, *super().get_notices()]

    def get_action_buttons(self):
        user = self.request.user
        actions = [
            *super().get_action_buttons(),
            *get_representative_buttons(self.object, self.representatives, user),
        ]
        if self.membership:
            actions += get_transition_buttons(membership_viewset, self.membership, user)
            if self.membership.status == Status.ADMITTED:  # Only its signatures are missing.
                for action in actions:
                    action["is_primary"] = action["label"] == RecordSignatureView.label
        is_open = any(membership.status in Status.open() for membership in self.memberships)
        if is_open or self.object.parent_id or not user.has_perm("membership.add_membership"):
            return actions
        url = reverse("membership:add", query={"organisation": self.object.pk})
        label = "Enregistrer une candidature"
        return [
            {
                "url": url,
                "label": label,
                "icon": "plus",
                "is_destructive": False,
                "is_primary": not self.memberships,
            },
            *actions,
        ]

    @property
    def header_more_buttons(self):
        buttons = super().header_more_buttons
        if self.membership and self.request.user.has_perm("membership.change_membership"):
            write_url = reverse("membership:write", query={SELECTION_PARAM: self.membership.pk})
            history_url = reverse("membership:history", args=[self.membership.pk])
            buttons += [
                Button("Écrire un e-mail", url=write_url, icon_name="mail", priority=5),
                Button("Journal de l’adhésion", url=history_url, icon_name="history", priority=11),
                *detail_buttons.get_detail_buttons(self.membership, self.request.user),
            ]
        return buttons

    def get_sections(self):
        organisation, user = self.object, self.request.user
        sections = [self.build_situation_section()] if self.memberships else []
        if user.has_perm(VIEW_PERMISSION):
            sections.append(build_representatives_section(self.representatives, user))
        if user.has_perm("people.view_person"):
            sections.append(build_people_section(organisation))
        if self.membership:
            if user.has_perm(VIEW_DUES_PERMISSION):
                sections.append(dues_section(self.memberships))
            sections += build_membership_sections(self.memberships, user)
            if user.has_perm("membership.view_confirmation"):
                sections.append(build_confirmations_section(organisation))
        if self.user_has_permission("change"):
            sections += [
                build_notes_section(organisation),
                build_messages_section(
                    get_sent_messages(organisation.pk), user, tab=NOTES_TAB, with_address=True
                ),
            ]
        return [*sections, *super().get_sections()]

    def build_situation_section(self) -> FieldsSection:
        membership = self.memberships[0]
        terms = self.representatives if self.request.user.has_perm(VIEW_PERMISSION) else []
        holders = [row.person for row in terms if row.kind == Representative.Kind.HOLDER and row.is_active()]
        rows = [
            ("Statut", membership.get_status_display()),
            ("Collège", membership.college_name),
            ("Membre depuis", format_start_date(membership.active_from)),
            ("Jusqu’au", membership.last_day),
            ("Titulaire", holders),
            ("E-mail du titulaire", holders and mailto(holders[0].preferred_email)),
            ("Entrée par le réseau", membership.territorial_network),
            ("Fusionné dans", membership.merged_into),
        ]
        return FieldsSection("Adhésion", [(label, display_value(value)) for label, value in rows if value])


class MemberOrganisationViewSet(OrganisationViewSet):
    inspect_view_class = MemberOrganisationInspectView
    filterset_class = MemberOrganisationFilterSet
    search_numbers = (*OrganisationViewSet.search_numbers, Number.reference("S", "memberships__signatures"))
    list_display = [
        *OrganisationViewSet.list_display,
        StatusTagColumn(
            "membership_status",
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
