"""Selection of the sites to import from a FINESS+ file."""

from association.organisations.imports.forms import SCOPE_EXISTING_SITES
from association.organisations.models import Department, FinessCategory, Organisation
from cms.core.errors import BusinessRuleError

Kind = Organisation.Kind


class FinessSiteFilter:
    """The options chosen on the upload form, with the FINESS and SIRET numbers already in the database.

    Raises:
        BusinessRuleError: The options contain no department.
    """

    def __init__(self, options: dict) -> None:
        self.departments = frozenset(options.get("departments") or ())
        if not self.departments:
            raise BusinessRuleError("Choisissez au moins un département.")
        self.only_known = options.get("scope") == SCOPE_EXISTING_SITES
        self.categories = frozenset(FinessCategory.objects.values_list("code", flat=True))
        self.sites = set()
        self.entities = set()
        self.sirets = set()
        self.open_sites = set()
        rows = Organisation.objects.values_list("finess", "siret", "kind", "department", "closed_on")
        for finess, siret, kind, department, closed_on in rows.iterator():
            if finess:
                (self.entities if kind == Kind.LEGAL_ENTITY else self.sites).add(finess)
            elif siret and kind != Kind.LEGAL_ENTITY:
                self.sirets.add(siret)
            if finess and kind == Kind.SITE and department in self.departments and closed_on is None:
                self.open_sites.add(finess)

    def is_recorded(self, finess: str, siret: str) -> bool:
        return finess in self.sites or finess in self.entities or siret in self.sirets

    def accepts_site(
        self, finess: str, siret: str, department: str, category: str, closed: bool = False
    ) -> bool:
        """Return whether to import a site. A closed site is imported only if it is already recorded."""
        if department not in self.departments:
            return False
        return self.is_recorded(finess, siret) or (
            not closed and not self.only_known and category in self.categories
        )

    @property
    def description(self) -> str:
        """The first four chosen departments, for use in messages: « Ariège (09), Aude (11) »."""
        names = {department.code: str(department) for department in Department.objects.all()}
        labels = [names.get(code, code) for code in sorted(self.departments)]
        ellipsis = "…" if len(labels) > 4 else ""
        return ", ".join(labels[:4]) + ellipsis

    def build_empty_error(self) -> BusinessRuleError:
        """Return the error to raise when the file contains no selected site."""
        return BusinessRuleError(
            f"Aucun établissement de ces départements dans ce fichier : {self.description}."
        )
