"""The check that a guideline has authors from both hospitals and private practice."""

from collections import defaultdict
from datetime import date

from django.db.models import Value
from django.db.models.functions import Coalesce, NullIf

from association.organisations.models import Organisation, OrganisationType
from association.people.models import Affiliation
from cms.core.dated import today
from knowledge.guidelines.rules import Author, PracticeSetting, Workplace, get_missing_practices

MISSING_PRACTICE_MESSAGES = {
    PracticeSetting.HOSPITAL: "Aucun auteur d’un établissement public ou Espic parmi ceux de ce texte.",
    PracticeSetting.PRIVATE: "Aucun auteur d’exercice libéral ou d’un établissement privé "
    "parmi ceux de ce texte.",
}
# When a site has no sector or type of its own, the value of its legal entity (its parent) is used.
UNKNOWN_SECTOR = Value(Organisation.Sector.UNKNOWN)
SECTOR_EXPRESSION = Coalesce(
    NullIf("organisation__sector", UNKNOWN_SECTOR),
    NullIf("organisation__parent__sector", UNKNOWN_SECTOR),
    Value(""),
)
TYPE_CODE_EXPRESSION = Coalesce("organisation__type__code", "organisation__parent__type__code", Value(""))
TYPE_FAMILY_EXPRESSION = Coalesce(
    "organisation__type__family", "organisation__parent__type__family", Value("")
)


def get_missing_practice_warnings(content: dict, on: date | None = None) -> list[str]:
    """Return a warning for each practice that no author represents, in one query.

    Args:
        content: The content of a page revision.
        on: The day on which the authors' affiliations are read. Defaults to today.
    """
    entered_practices = {
        author["person"]: author.get("practice", "") for author in content.get("authors", ())
    }
    workplaces = defaultdict(list)
    rows = Affiliation.objects.active(on or today()).filter(person__in=entered_practices)
    for person, mode, sector, family, code in rows.values_list(
        "person", "practice_mode", SECTOR_EXPRESSION, TYPE_FAMILY_EXPRESSION, TYPE_CODE_EXPRESSION
    ):
        # The sector only counts for health facilities: a patients' association is private but provides no
        # care.
        sector = sector if family in ("", OrganisationType.Family.FACILITY) else ""
        workplaces[person].append(Workplace(mode, sector, code))
    authors = [Author(practice, tuple(workplaces[person])) for person, practice in entered_practices.items()]
    return [MISSING_PRACTICE_MESSAGES[practice] for practice in get_missing_practices(authors)]
