"""The URLs of the drug sheet report and of the download of document versions."""

from django.urls import path
from wagtail import hooks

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
