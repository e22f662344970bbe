"""The « Organisations » list, and the detail page of an organisation, which is also that of a member."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.contrib.contenttypes.models import ContentType
from django.db.models import F, OuterRef, Q, Subquery, Value
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.timezone import localdate
from wagtail.permissions import policy_registry

from association.correspondence.entry_points import ListWriteView, RecordWriteView
from association.correspondence.letter_views import LETTER_VIEWS
from association.finance.backoffice.accounts import ACCOUNT_TAB, describe_account
from association.finance.customer_accounts import Account
from association.finance.querysets import WHOLE_LEDGER_PERMISSION
from association.membership.backoffice.filters import MemberOrganisationFilterSet
from association.membership.backoffice.member_list import VIEW_DUES_PERMISSION
from association.membership.backoffice.membership_actions import AddMemberView
from association.membership.backoffice.memberships import (
    MEMBERSHIP_TAB,
    SECTION_ACTIONS,
    STATUS_TONES,
    build_membership_sections,
    dues_section,
    get_membership_notices,
)
from association.membership.backoffice.memberships import memberships as membership_viewset
from association.membership.backoffice.requirements import annotate_missing_signatures
from association.membership.confirmations.backoffice.confirmations import build_confirmations_section
from association.membership.document_kinds import CERTIFICATE
from association.membership.mail_audiences import MEMBERS
from association.membership.models import Confirmation, Membership
from association.membership.organisation_page.backoffice import SendPageLinkView
from association.membership.representatives.backoffice.detail_sections import (
    REPRESENTATIVES_TAB,
    VIEW_PERMISSION,
    build_representatives_section,
    get_sorted_representatives,
)
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import Status
from association.membership.services.messages import get_sent_messages
from association.organisations.backoffice.notes import build_notes_section
from association.organisations.backoffice.organisations import (
    TRACKING_FIELDS,
    OrganisationInspectView,
    OrganisationViewSet,
)
from association.people.models import Affiliation
from cms.backoffice.detail_buttons import get_detail_buttons
from cms.backoffice.display import StatusColumn, display_value, link, link_to_record, mailto, tone_by
from cms.backoffice.filters import get_as_of_date
from cms.backoffice.issued_documents import build_issued_section
from cms.backoffice.link_permissions import can_view_model
from cms.backoffice.mail.sections import build_messages_section
from cms.backoffice.search import Number
from cms.backoffice.views.history import RecordHistoryView
from cms.backoffice.views.inspection import (
    DeferredSections,
    FieldsSection,
    TableSection,
    build_action_button,
    build_deferred,
    get_transition_buttons,
)
from cms.core.french import euros, format_start_date
from cms.core.models import AuditEntry
from cms.patches.wagtail_internals import annotate_history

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
    heading = "Personnes en poste"
    if len(rows) == MAX_PEOPLE_SHOWN:
        heading += f" (les {MAX_PEOPLE_SHOWN} premières)"
    return TableSection(
        heading,
        ["Personne", "Fonction", "Adresse e-mail", "Téléphone", "Site"],
        rows,
        "Aucun poste en cours.",
        tab=REPRESENTATIVES_TAB,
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
        else:
            parts.insert(0, "Non adhérent")
        return " · ".join(filter(None, parts))

    def get_notices(self):
        notices = get_membership_notices(self.membership, self.request.user) if self.membership else []
        return [*notices, *super().get_notices()]

    def get_action_buttons(self):
        """Return the actions of the membership, except those that a section offers. Tags are in the form."""
        user = self.request.user
        actions = []
        if self.membership:
            in_sections = [view.label for view in SECTION_ACTIONS.values()]
            buttons = get_transition_buttons(membership_viewset, self.membership, user)
            actions = [
                button for button in buttons if button["is_primary"] or button["label"] not in in_sections
            ]
        is_open = any(membership.status in Status.open() for membership in self.memberships)
        if is_open or self.object.parent_id or not user.has_perm("membership.add_membership"):
            return actions
        url = reverse("membership:add", query={"organisation": self.object.pk})
        button = build_action_button(AddMemberView, url, is_primary=False)
        button["label"] = "Ajouter aux adhérents"
        return [button, *actions]

    @property
    def history_link(self) -> tuple[str, str] | None:
        url = reverse(self.history_url_name, args=[self.object.pk])
        if self.user_has_any_permission(self.history_permissions):
            return ("Historique des modifications", url)
        return None

    @property
    def header_more_buttons(self):
        """Return the buttons of the menu. A member's history is under its timeline instead."""
        if not self.membership:
            return super().header_more_buttons
        records = (self.object, self.membership)
        return [button for record in records for button in get_detail_buttons(record, self.request.user)]

    def get_sections(self):
        organisation = self.object
        user = self.request.user
        sections = [self.build_situation_section()] if self.memberships else []
        if user.has_perm(VIEW_PERMISSION):
            sections.append(build_representatives_section(organisation, self.representatives, user))
        if user.has_perm("people.view_person"):
            sections.append(
                DeferredSections(REPRESENTATIVES_TAB, lambda: [build_people_section(organisation)])
            )
        notes = []
        if self.user_has_permission("change"):
            sections.append(DeferredSections(REPRESENTATIVES_TAB, lambda: [self.build_messages_section()]))
            notes = [build_notes_section(organisation)]
        if self.membership:
            sections.append(DeferredSections(MEMBERSHIP_TAB, self.build_membership_tab))
            sections.append(DeferredSections(MEMBERSHIP_TAB, lambda: [self.build_certificates_section()]))
            if user.has_perm(VIEW_DUES_PERMISSION):
                sections.append(DeferredSections(ACCOUNT_TAB, lambda: [dues_section(organisation)]))
        sections += [*super().get_sections(), *notes]
        # Most tabs of another organisation would be empty, and only building them tells which.
        return sections if self.memberships else build_deferred(sections)

    def build_certificates_section(self) -> TableSection | None:
        heading = "Attestations délivrées"
        return build_issued_section(
            self.object, self.request.user, CERTIFICATE, heading=heading, tab=MEMBERSHIP_TAB
        )

    def build_membership_tab(self) -> list:
        user = self.request.user
        sections = build_membership_sections(self.memberships, user, self.history_link)
        if user.has_perm("membership.view_confirmation"):
            sections.append(build_confirmations_section(self.object))
        return sections

    def contacts_section(self) -> TableSection:
        """Show the contacts of a member even if it has none, with the way to add them."""
        section = super().contacts_section()
        if not (self.membership and self.user_has_permission("change")):
            return section
        section.empty = (
            "Aucun contact. Ajoutez l’assistante de direction, la comptabilité ou le service formation."
        )
        edit_url = reverse("organisation:edit", args=[self.object.pk], fragment="panel-contacts-section")
        section.add_link = ("Modifier les contacts", edit_url)
        has_page = self.membership.status in Status.open() and self.membership.status != Status.CANDIDATE
        if has_page and self.request.user.has_perm("membership.change_membership"):
            section.other_link = (
                SendPageLinkView.label,
                reverse("membership:page_link", args=[self.object.pk]),
            )
        return section

    def build_messages_section(self) -> TableSection:
        user = self.request.user
        messages = get_sent_messages(self.object.pk)
        return build_messages_section(messages, user, tab=REPRESENTATIVES_TAB, with_address=True)

    def build_situation_section(self) -> FieldsSection:
        membership = self.memberships[0]
        user = self.request.user
        terms = self.representatives if user.has_perm(VIEW_PERMISSION) else []
        holder = next(
            (row.person for row in terms if row.kind == Representative.Kind.HOLDER and row.is_active()), None
        )
        email = mailto(holder.preferred_email) if holder else ""
        phone = holder.phone if holder and user.has_perm("people.view_person") else ""
        rows = [
            ("Statut", membership.get_status_display()),
            ("Collège", membership.college_name),
            ("Membre depuis", format_start_date(membership.active_from)),
            ("Jusqu’au", membership.last_day),
            *self.get_account_rows(),
            ("Représentant", holder),
            ("E-mail du représentant", email),
            ("Téléphone du représentant", phone),
            ("Entrée par le réseau", membership.territorial_network),
            ("Fusionné dans", membership.merged_into),
        ]
        return FieldsSection("Adhésion", [(label, display_value(value)) for label, value in rows if value])

    def get_account_rows(self) -> list[tuple[str, str]]:
        """Return what the member owes, linked to its invoices, and its credit, if the user may see them."""
        user = self.request.user
        sees_ledger = user.has_perm(WHOLE_LEDGER_PERMISSION)
        if not sees_ledger and not user.has_perm(VIEW_DUES_PERMISSION):
            return []
        ledger = Account.for_membership_staff(user)
        account = ledger.for_organisation(self.object)
        if not account.owed:
            owed = "Rien"
        elif sees_ledger:
            owed = link(euros(account.owed), reverse("invoice:account", args=[account.unpaid[0].pk]))
        else:
            url = reverse("due:index", query={"unpaid": "yes", "q": str(self.object)})
            owed = link(euros(account.owed), url)
        rows = [("Reste dû", owed), ("Trop-perçu", euros(account.credit) if account.credit else "")]
        for body, part in ledger.get_absorbed_accounts(self.object).items():
            rows.append((f"Au nom de « {body} »", describe_account(part)))
        return rows


class MemberHistoryView(RecordHistoryView):
    """The history of an organisation, with that of its memberships and representatives."""

    def get_base_queryset(self):
        user = self.request.user
        own = super().get_base_queryset()
        condition = Q(pk__in=own.values("pk"))
        for rows in (self.object.memberships, self.object.representatives):
            if policy_registry.get_by_type(rows.model).user_has_any_permission(user, ["add", "change"]):
                keys = [str(pk) for pk in rows.values_list("pk", flat=True)]
                condition |= Q(content_type=ContentType.objects.get_for_model(rows.model), object_id__in=keys)
        entries = AuditEntry.objects.filter(condition).exclude_restricted(user)
        return annotate_history(self, entries.annotate(shows_values=Value(True)))


class WriteToOrganisationsView(ListWriteView):
    audience = MEMBERS


class WriteToOrganisationView(RecordWriteView):
    audience = MEMBERS


class MemberOrganisationViewSet(OrganisationViewSet):
    write_view_class = WriteToOrganisationsView
    record_write_view_class = WriteToOrganisationView
    extra_views = [*OrganisationViewSet.extra_views, *LETTER_VIEWS]
    history_view_class = MemberHistoryView
    inspect_view_class = MemberOrganisationInspectView
    filterset_class = MemberOrganisationFilterSet
    search_numbers = (*OrganisationViewSet.search_numbers, Number.reference("S", "memberships__signatures"))
    list_display = [
        *OrganisationViewSet.list_display,
        StatusColumn(
            "membership_status",
            label="Adhésion",
            accessor=get_membership_status_label,
            tone=tone_by("membership_status", **STATUS_TONES),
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
