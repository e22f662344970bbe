"""Registration of the back-office viewsets and reports of the newsletters."""

from django.urls import path
from wagtail import hooks

from newsletter.audiences import listed_contacts as listed_contacts
from newsletter.audiences.backoffice import subscription_requests as subscription_requests
from newsletter.audiences.backoffice.contacts import contacts, suppressions
from newsletter.audiences.backoffice.subscribers import subscribers
from newsletter.issues.backoffice import newsletters
from newsletter.sending import list_uses as list_uses
from newsletter.sending.backoffice import dashboard as dashboard
from newsletter.sending.backoffice import issue_editor as issue_editor
from newsletter.sending.backoffice import stopping_alerts as stopping_alerts
from newsletter.sending.backoffice.campaigns import campaigns
from newsletter.sending.backoffice.domain import DomainReport
from newsletter.sending.backoffice.rate_limits import rate_limit_viewset
from newsletter.sending.backoffice.results import ResultsReport

REPORTS = {"resultats-lettres": ResultsReport, "domaine-lettres": DomainReport}


@hooks.register("register_admin_urls")
def register_report_urls():
    return [path(f"reports/{slug}/", view.as_view(), name=view.url_name) for slug, view in REPORTS.items()]


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [newsletters, campaigns, contacts, subscribers, suppressions, rate_limit_viewset]
