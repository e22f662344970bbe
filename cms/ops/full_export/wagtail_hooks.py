"""Wagtail hooks that add the page « Tout exporter » to the back office."""

from django.contrib.auth.models import AbstractUser
from django.urls import path, reverse
from wagtail import hooks

from cms.backoffice import dashboard
from cms.ops.full_export import removed_data, services, views


@hooks.register("register_admin_urls")
def register_admin_urls():
    return [
        path("tout-exporter/", views.ExportView.as_view(), name="full_export"),
        path("tout-exporter/progression/", views.ProgressView.as_view(), name="full_export_progress"),
        path("tout-exporter/archive.zip", views.DownloadView.as_view(), name="full_export_download"),
        path("tout-exporter/donnees-retirees/", views.RemovedDataView.as_view(), name="removed_data"),
    ]


@dashboard.register(permission=services.EXPORT_PERMISSION)
def removed_data_panel(user: AbstractUser) -> dashboard.DashboardPanel:
    url = reverse("full_export")
    lines = [(name, url) for name in removed_data.list_files()]
    title = "Données retirées par la mise à jour, à récupérer"
    return dashboard.DashboardPanel(title, len(lines), url, lines[: dashboard.MAX_PANEL_LINES])
