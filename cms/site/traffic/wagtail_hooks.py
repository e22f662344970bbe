"""Wagtail hooks that add the traffic report and the historical figures to the back office."""

from django.contrib.auth.models import Permission
from django.urls import path
from wagtail import hooks

from cms.site.traffic.backoffice import TrafficReport, historical_figure_viewset


@hooks.register("register_admin_urls")
def register_report_url():
    return [path("reports/frequentation/", TrafficReport.as_view(), name="traffic_report")]


@hooks.register("register_admin_viewset")
def register_historical_figure_viewset():
    return historical_figure_viewset


@hooks.register("register_permissions")
def register_report_permission():
    return Permission.objects.filter(content_type__app_label="traffic", codename="view_pagevisits")
