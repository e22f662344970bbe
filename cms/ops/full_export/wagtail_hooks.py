"""Wagtail hooks that add the page « Tout exporter » to the back office."""

from django.urls import path
from wagtail import hooks

from cms.ops.full_export import views


@hooks.register("register_admin_urls")
def register_admin_urls():
    return [
        path("tout-exporter/", views.ExportView.as_view(), name="full_export"),
        path("tout-exporter/progression/", views.ProgressView.as_view(), name="full_export_progress"),
        path("tout-exporter/archive.zip", views.DownloadView.as_view(), name="full_export_download"),
    ]
