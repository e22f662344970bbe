"""Wagtail hooks that add the traffic report and the historical figures to the back office."""

from django.contrib.auth.models import Permission
from django.urls import path, reverse
from wagtail import hooks
from wagtail.admin.menu import MenuItem

from cms.site.traffic.backoffice import TrafficReport, historical_figure_viewset


class TrafficMenuItem(MenuItem):
    def is_shown(self, request):
        return request.user.has_perm("traffic.view_pagevisits")


@hooks.register("register_admin_urls")
def register_report_url():
    return [path("reports/frequentation/", TrafficReport.as_view(), name="traffic_report")]


@hooks.register("register_reports_menu_item")
def register_report_menu_item():
    url = reverse("traffic_report")
    return TrafficMenuItem(TrafficReport.page_title, url, name="traffic", icon_name="view", order=200)


@hooks.register("register_admin_viewset")
def register_historical_figure_viewset():
    return historical_figure_viewset


@hooks.register("register_permissions")
def register_report_permission():
    return Permission.objects.filter(content_type__app_label="traffic", codename="view_pagevisits")
