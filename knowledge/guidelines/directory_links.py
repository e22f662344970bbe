"""The links from a guideline to its cancer's page and to the care directories."""

from __future__ import annotations

from django.db.models import Q
from django.http import HttpRequest
from wagtail.models import Page

from care.models import BoardsPage, FacilitiesPage
from cms.site.pages.layout.navigation import MenuItem, filter_public_pages


def get_directory_links(localisation_id: int | None, request: HttpRequest) -> list[MenuItem]:
    """Return the links that are public for a guideline about this cancer site (a Theme), in one query.

    The cancer's page, if there is one, gives the filters of the directories.
    """
    if not localisation_id:
        return []
    wanted = Q(cancerpage__localisation=localisation_id) | Page.objects.type_q(BoardsPage, FacilitiesPage)
    rows = filter_public_pages(Page.objects.filter(wanted)).select_related("cancerpage__tumour_site")
    pages = {page.specific_class: page for page in rows.order_by("-path")}
    cancer = next((page.cancerpage for page in pages.values() if hasattr(page, "cancerpage")), None)
    links = []
    if boards := pages.get(BoardsPage):
        query = f"?localisation={cancer.tumour_site.code}" if cancer and cancer.tumour_site else ""
        links.append(MenuItem("Présenter un dossier en RCP", f"{boards.get_url(request)}trouver/{query}"))
    if facilities := pages.get(FacilitiesPage):
        query = f"?organe={cancer.organ}" if cancer and cancer.organ else ""
        links.append(MenuItem("Trouver un établissement autorisé", f"{facilities.get_url(request)}{query}"))
    if cancer:
        links.append(MenuItem(f"{cancer.title} : toutes les ressources", cancer.get_url(request)))
    return links
