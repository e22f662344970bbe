"""Pages whose content is partly generated: the site map and the privacy notice."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django.http import HttpRequest

from cms.privacy import table_policies
from cms.site.pages.fields import BodyField
from cms.site.pages.indexing.sitemaps import get_site_map_tree
from cms.site.pages.legal import privacy_sections
from cms.site.pages.models.base import IntroducedPage

if TYPE_CHECKING:
    from cms.privacy.table_policies import TablePolicy


class SiteMapPage(IntroducedPage):
    listed_in_site_map = False

    template = "cms/site/pages/site_map_page.html"
    max_count = 1
    subpage_types = []

    class Meta:
        verbose_name = "plan du site"

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        return super().get_context(request, *args, **kwargs) | {"branches": get_site_map_tree(request)}


class PersonalDataPage(IntroducedPage):
    """The privacy notice: the editors' text, each app's sections, then the data stored and its retention."""

    body = BodyField(verbose_name="texte", blank=True)

    template = "cms/site/pages/personal_data_page.html"
    search_keywords = "RGPD, confidentialité, vie privée, cookies, DPO"
    max_count = 1
    subpage_types = []
    content_panels = [*IntroducedPage.content_panels, "body"]

    class Meta:
        verbose_name = "page des données personnelles"

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        return super().get_context(request, *args, **kwargs) | {
            "sections": privacy_sections.get_sections(),
            "policies_by_purpose": self.get_policies_by_purpose(),
        }

    @staticmethod
    def get_policies_by_purpose() -> list[tuple[str, list[TablePolicy]]]:
        """Return the personal-data declarations of all tables, grouped by purpose."""
        purposes: dict[str, list[TablePolicy]] = {}
        for declaration in table_policies.get_table_policies():
            purposes.setdefault(declaration.purpose, []).append(declaration)
        return list(purposes.items())
