"""Wagtail hooks for the drug sheet report (URL and menu item) and the download URL of document versions."""

from django.urls import path, reverse
from wagtail import hooks
from wagtail.admin.menu import MenuItem

from knowledge.drugs.backoffice.drug_sheets_by_year import DrugSheetsByYearReport
from knowledge.library.backoffice import VersionFileView


@hooks.register("register_admin_urls")
def register_admin_urls():
    report = DrugSheetsByYearReport
    file_route = "versions-de-documents/<int:pk>/fichier/"
    return [
        path("reports/fiches-medicament/", report.as_view(), name=report.url_name),
        path(file_route, VersionFileView.as_view(), name="knowledge_version_file"),
    ]


class ReportItem(MenuItem):
    def is_shown(self, request):
        return request.user.has_perm("knowledge.view_drug")


@hooks.register("register_reports_menu_item")
def register_report_menu_item():
    report = DrugSheetsByYearReport
    url = reverse(report.url_name)
    return ReportItem(report.page_title, url, name=report.url_name, icon_name=report.header_icon, order=300)
