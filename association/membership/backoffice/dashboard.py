"""Dashboard panels and quick links for pending membership tasks, and the key figures of membership."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet
from django.urls import reverse

from association.finance.journal.closing import get_working_year
from association.involvements.asking import NOW
from association.membership.backoffice.requirements import (
    annotate_missing_signatures,
    get_missing_requirements,
)
from association.membership.conditions import IS_ACTIVE, having_status
from association.membership.confirmations.rules import ConfirmationProgress
from association.membership.dues.rules import DueState
from association.membership.dues.services.years import get_members_missed_by_call
from association.membership.models import ChangeProposal, Confirmation, Due, Membership
from association.membership.representatives.models import Representative
from association.membership.rules.lifecycle import Status
from association.organisations.models import Organisation
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.backoffice import dashboard, overview
from cms.core.french import format_list

if TYPE_CHECKING:
    from association.people.models import User


# A panel lists this many records, and links to the rest.
MAX_PANEL_ITEMS = 5


def build_list_panel(
    title: str,
    records: QuerySet,
    url_name: str,
    line: Callable[..., str] = str,
    *,
    is_urgent: bool = False,
    **query: str,
) -> dashboard.DashboardPanel:
    """Build a panel that shows the first pending records and links to their list view.

    Args:
        line: Returns the label of a record.
        query: The query string parameters that filter the list view.
    """
    url = reverse(url_name, query=query)
    return dashboard.build_panel(title, records, url, is_urgent, line, max_lines=MAX_PANEL_ITEMS)


def build_members_panel(
    title: str, memberships: QuerySet, *conditions: Condition, line: Callable[..., str] = str
) -> dashboard.DashboardPanel:
    """Build a panel that shows the first memberships, and links to the question that finds them all."""
    url = build_list_url("organisation", *conditions)
    return dashboard.build_panel(title, memberships, url, False, line, max_lines=MAX_PANEL_ITEMS)


def get_organisation_name(record: ChangeProposal | Confirmation) -> str:
    return str(record.organisation)


@dashboard.register(permission="membership.decide_membership")
def pending_applications_panel(user: User) -> dashboard.DashboardPanel:
    waiting = Membership.objects.filter(status=Status.CANDIDATE).select_related("organisation")
    waiting = waiting.order_by("created_at")
    return build_members_panel(
        "Candidatures en attente de décision", waiting, having_status(Status.CANDIDATE)
    )


@dashboard.register(permission="membership.sign_membership")
def awaiting_signature_panel(user: User) -> dashboard.DashboardPanel:
    waiting = Membership.objects.filter(status=Status.ADMITTED).select_related("organisation")
    waiting = annotate_missing_signatures(waiting).order_by("created_at")
    return build_members_panel(
        "Admis, signatures attendues",
        waiting,
        having_status(Status.ADMITTED),
        line=describe_missing_requirements,
    )


def describe_missing_requirements(membership: Membership) -> str:
    return f"{membership} : il manque {format_list(get_missing_requirements(membership) or ['une date'])}"


@dashboard.register(permission="organisations.change_organisation", priority=dashboard.Priority.LOW)
def sites_without_parent_panel(user: User) -> dashboard.DashboardPanel:
    memberships = Membership.objects.active().filter(
        organisation__kind=Organisation.Kind.SITE, organisation__parent__isnull=True
    )
    is_site = Condition("kind", {"kind": [Organisation.Kind.SITE]})
    url = build_list_url("organisation", IS_ACTIVE, is_site, Condition("legal_entity", is_negated=True))
    return dashboard.DashboardPanel("Sites membres sans entité juridique", memberships.count(), url)


@dashboard.register(permission="organisations.change_organisation", priority=dashboard.Priority.LOW)
def members_without_coordinates_panel(user: User) -> dashboard.DashboardPanel:
    organisations = Organisation.objects.members().without_map_position()
    url = build_list_url("organisation", IS_ACTIVE, Condition("map_position", is_negated=True))
    return dashboard.DashboardPanel("Membres sans position sur la carte", organisations.count(), url)


@dashboard.register(permission="membership.decide_changeproposal")
def pending_proposals_panel(user: User) -> dashboard.DashboardPanel:
    waiting = ChangeProposal.objects.waiting().select_related("organisation").order_by("proposed_at", "pk")
    title = "Modifications proposées par les adhérents"
    return build_list_panel(title, waiting, "changeproposal:index", get_organisation_name, state="waiting")


@dashboard.register(permission="membership.manage_due")
def dues_to_call_panel(user: User) -> dashboard.DashboardPanel:
    waiting = Due.objects.to_call().select_related("membership__organisation")
    return build_list_panel("Cotisations à appeler", waiting, "due:index", state=DueState.TO_CALL)


@dashboard.register(permission="membership.manage_due")
@dashboard.until_changed
def dues_to_transfer_panel() -> dashboard.DashboardPanel:
    dues = Due.objects.to_transfer().select_related("membership__organisation")
    return build_list_panel(
        "Cotisations à facturer à l’organisation absorbante", dues, "due:index", unpaid="yes"
    )


@dashboard.register(permission="membership.manage_due")
@dashboard.until_changed
def members_missed_by_call_panel() -> dashboard.DashboardPanel:
    missed = get_members_missed_by_call()
    lines = [
        (f"{member}, {year}", reverse("due:rates", args=[year])) for year, member in missed[:MAX_PANEL_ITEMS]
    ]
    url = lines[0][1] if lines else ""
    return dashboard.DashboardPanel("Adhérents sans appel de cotisation", len(missed), url, lines)


@dashboard.register(permission="membership.settle_confirmation")
def requested_people_changes_panel(user: User) -> dashboard.DashboardPanel:
    pending = Confirmation.objects.exclude(remarks="").filter(settled_at=None).select_related("organisation")
    pending = pending.order_by("answered_at")
    title = "Changements de personnes demandés"
    return build_list_panel(
        title, pending, "confirmation:index", get_organisation_name, progress=ConfirmationProgress.TO_REVIEW
    )


@dashboard.register(permission="membership.change_representative", priority=dashboard.Priority.LOW)
def unrepresented_members_panel(user: User) -> dashboard.DashboardPanel:
    holders = Representative.objects.active().filter(kind=Representative.Kind.HOLDER)
    members = Membership.objects.active().exclude(organisation__in=holders.values("organisation"))
    lacks_holder = Condition("representative", {"kind": [Representative.Kind.HOLDER]}, NOW, is_negated=True)
    return build_members_panel(
        "Membres sans représentant", members.select_related("organisation"), IS_ACTIVE, lacks_holder
    )


def build_representatives_panel(title: str, problem: str) -> dashboard.DashboardPanel:
    """Build a panel of the members of which a representative has a problem, a key of PROBLEM_ANNOTATIONS."""
    terms = Representative.objects.active().with_problem(problem)
    members = Membership.objects.active().filter(organisation__in=terms.values("organisation"))
    has_problem = Condition("representative", {"problem": [problem]}, NOW)
    return build_members_panel(title, members.select_related("organisation"), IS_ACTIVE, has_problem)


@dashboard.register(permission="membership.change_representative", priority=dashboard.Priority.LOW)
@dashboard.until_changed
def departed_representatives_panel() -> dashboard.DashboardPanel:
    return build_representatives_panel("Membres dont un représentant est parti", "no_post")


@dashboard.register(permission="membership.change_representative", priority=dashboard.Priority.LOW)
@dashboard.until_changed
def representatives_without_email_panel() -> dashboard.DashboardPanel:
    return build_representatives_panel("Membres dont un représentant n’a pas d’e-mail", "no_email")


dashboard.register_quick_link(
    "Ajouter un adhérent", "membership:add", icon="plus", permission="membership.add_membership"
)
dashboard.register_quick_link("Cotisations", "due:index", icon="tag", permission="membership.manage_due")
dashboard.register_quick_link(
    "Organisations", "organisation:index", icon="home", permission="organisations.change_organisation"
)


@overview.register_figure(permission="membership.view_membership", order=10)
def count_members(today: date) -> overview.Figure:
    members = [Q(pk__in=Membership.objects.active(day)) for day in overview.get_past_months(today)]
    curve = overview.count_each(Membership.objects.all(), members)
    url = build_list_url("organisation", IS_ACTIVE)
    return overview.Figure("Membres", "à ce jour", curve[-1], curve[0], url, curve=curve)


@overview.register_figure(permission="membership.view_due", order=20)
def count_paid_dues(today: date) -> overview.Figure:
    """Compare the paid dues of a year with those of the year before that were paid by the same date."""
    year = get_working_year(today)
    settled = Due.objects.filter(year=year).list_settlement_days(today)
    curve = [len([day for day in settled if day <= month]) for month in overview.get_past_months(today)]
    previous = Due.objects.filter(year=year - 1).in_state(DueState.PAID, on=today - overview.ONE_YEAR).count()
    query = {"year": year, "state": DueState.PAID}
    url = reverse("due:index", query=query)
    return overview.Figure("Cotisations payées", f"pour {year}", curve[-1], previous, url, curve=curve)
