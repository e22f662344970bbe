"""Wagtail hooks that add the jobs report and its permission to the back office."""

from django.contrib.auth.models import Permission
from django.urls import path
from wagtail import hooks

from cms.ops.jobs.report import JobsReportView


@hooks.register("register_admin_urls")
def register_admin_urls():
    return [path("reports/taches-de-fond/", JobsReportView.as_view(), name="jobs_report")]


@hooks.register("register_permissions")
def register_permissions():
    return Permission.objects.filter(content_type__app_label="jobs", codename="view_periodicjob")
