"""The « Lettres » menu of the back office, and the newsletter reports."""

from functools import partial

from django.urls import path, reverse
from wagtail import hooks
from wagtail.admin.menu import MenuItem
from wagtail.admin.viewsets.model import ModelViewSetGroup

from newsletter.audiences.backoffice import subscription_requests as subscription_requests
from newsletter.audiences.backoffice.contacts import contacts, suppressions
from newsletter.audiences.backoffice.segments import segments
from newsletter.issues.backoffice import newsletters
from newsletter.sending.backoffice import dashboard as dashboard
from newsletter.sending.backoffice import history as history
from newsletter.sending.backoffice import preparing as preparing
from newsletter.sending.backoffice import stopping_alerts as stopping_alerts
from newsletter.sending.backoffice.campaigns import campaigns
from newsletter.sending.backoffice.domain import DomainReport
from newsletter.sending.backoffice.rate_limits import rate_limit_viewset
from newsletter.sending.backoffice.results import ResultsReport

REPORTS = {"resultats-lettres": ResultsReport, "domaine-lettres": DomainReport}


class NewsletterMenuGroup(ModelViewSetGroup):
    menu_label = "Lettres"
    menu_name = "newsletters"
    menu_icon = "mail"
    menu_order = 290
    items = (newsletters, campaigns, segments, contacts, suppressions, rate_limit_viewset)


class ReportMenuItem(MenuItem):
    """Menu item shown to users who may view campaigns."""

    def is_shown(self, request):
        return request.user.has_perm("sending.view_campaign")


@hooks.register("register_admin_urls")
def register_report_urls():
    return [path(f"reports/{slug}/", view.as_view(), name=view.url_name) for slug, view in REPORTS.items()]


def make_report_menu_item(view, order):
    return ReportMenuItem(view.page_title, reverse(view.url_name), icon_name=view.header_icon, order=order)


for rank, view in enumerate(REPORTS.values()):
    hooks.register("register_reports_menu_item", partial(make_report_menu_item, view, 330 + rank))


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [NewsletterMenuGroup()]
