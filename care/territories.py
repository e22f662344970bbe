"""The filter of the public directories by the health territories that the network defines."""

from collections.abc import Mapping

from django.db.models import Subquery

from association.organisations.rules.places import get_postcode_department
from association.organisations.territory import network_departments
from association.organisations.towns import TownSearch, find_town
from care.care_services.areas import get_parts_covering, split_area, split_territories
from care.entries.models.entries import DirectorySettings
from cms.core import shared_cache
from cms.core.query_filters import get_chosen


class DirectorySearch(TownSearch):
    """The base of the search in a directory.

    Attributes:
        dcc_url: The address of the shared record, or "".
        territories: Name → area, in the network's order.
        territory: The name of the chosen one, or None.
        area_parts: The departments, postcodes and towns of the chosen one.
    """

    def __init__(self, query: Mapping[str, str]) -> None:
        # The settings are read with the departments, which saves a query on each page.
        settings = DirectorySettings.objects.order_by("pk")
        departments = network_departments().annotate(
            territories=Subquery(settings.values("territories")[:1]),
            dcc_url=Subquery(settings.values("dcc_url")[:1]),
        )
        super().__init__(query, shared_cache.cached("care.departments", lambda: list(departments)))
        first_department = next(iter(self.departments), None)
        self.dcc_url = getattr(first_department, "dcc_url", None) or ""
        setting = getattr(first_department, "territories", None) or ""
        self.territories = dict(split_territories(setting))
        self.territory = get_chosen("Territoire de santé", query.get("territoire"), self.territories)
        self.area_parts = split_area(self.territories.get(self.territory or "", ""))

    def is_in_territory(self, postcode: str, city: str) -> bool:
        """Return whether an address is in the chosen territory. A CEDEX code counts as its town."""
        town = find_town(postcode, city)
        parts = get_parts_covering(town) if town else {postcode, get_postcode_department(postcode)}
        return not self.area_parts.isdisjoint(parts)
