"""Back-office viewsets and reports of the membership app."""

from wagtail import hooks

from association.finance.bank.rules import UninvoicedDebt
from association.membership.backoffice import dashboard as dashboard
from association.membership.backoffice import membership_rules as membership_rules
from association.membership.backoffice.colleges import colleges
from association.membership.backoffice.memberships import memberships
from association.membership.backoffice.organisations import organisations
from association.membership.backoffice.reports import TerritoryReport
from association.membership.confirmations.backoffice.confirmations import (
    confirmation_campaign_viewset,
    confirmation_viewset,
)
from association.membership.confirmations.backoffice.proposals import proposal_viewset
from association.membership.dues.backoffice.dues import due_viewset, dues_rate_viewset
from association.membership.dues.backoffice.notices import as_uninvoiced_debt, get_uncalled_work
from association.membership.joining.backoffice import dashboard as joining_dashboard  # noqa: F401
from association.membership.joining.backoffice.applications import application_viewset
from association.membership.joining.backoffice.campaigns import (
    signature_campaign_viewset as signature_campaigns,
)
from association.membership.joining.backoffice.founding_texts import founding_text_viewset
from association.membership.models import Due
from association.membership.organisation_page.backoffice import get_references_request_urls
from association.membership.organisation_page.services import get_calls_awaiting_order_number
from association.membership.representatives.backoffice.representatives import representatives
from association.membership.year_statement.backoffice import YearGridReport
from association.organisations.backoffice import network_identity as network_identity
from association.organisations.backoffice import vocabularies
from association.organisations.backoffice.organisations import organisation_chooser
from association.organisations.backoffice.partnerships import partnership_viewset
from association.people.backoffice.vocabularies import VIEWSETS as PEOPLE_VOCABULARIES
from cms.backoffice import reports


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [
        organisation_chooser,
        organisations,
        application_viewset,
        memberships,
        due_viewset,
        dues_rate_viewset,
        representatives,
        proposal_viewset,
        confirmation_campaign_viewset,
        confirmation_viewset,
        colleges,
        founding_text_viewset,
        signature_campaigns,
        partnership_viewset,
        *vocabularies.VIEWSETS,
        *PEOPLE_VOCABULARIES,
    ]


@hooks.register("get_work_before_closing")
def get_uncalled_dues(year: int) -> list[tuple[str, str]]:
    return get_uncalled_work(Due.objects.filter(year__lte=year))


@hooks.register("get_uninvoiced_debts")
def get_uninvoiced_dues() -> list[UninvoicedDebt]:
    waiting = Due.objects.to_call().select_related("membership__organisation")
    return [as_uninvoiced_debt(due) for due in waiting]


hooks.register("get_references_request_urls", get_references_request_urls)
hooks.register("get_invoices_awaiting_order_number", get_calls_awaiting_order_number)
reports.register(TerritoryReport, "adherents-par-college")
reports.register(YearGridReport, "annee-des-adherents")
