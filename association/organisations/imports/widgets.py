"""Import widgets and cleaners for organisation references, legal entities, departments and FINESS numbers."""

import re
from collections import defaultdict

from association.organisations.identifiers import clean_finess
from association.organisations.models import Department, Organisation
from association.organisations.rules.places import clean_postcode
from cms.core.cleaners import compact_number
from cms.imports.widgets import CellWidget, LookupCellWidget

REFERENCE_PATTERN = re.compile(r"O0*([1-9]\d{0,9})(?:\s*[–-].*)?", re.IGNORECASE)

NEW_ORGANISATION_ANSWER = "nouvelle"
#: The help text and heading aliases shared by the « Organisation » and « Commune » columns of spreadsheets.
ORGANISATION_NAME_HELP = (
    "Nom de l’organisation. Avec la commune, il sert à l’identifier si la ligne n’a aucun numéro."
)
TOWN_HEADING_ALIASES = ("commune", "ville", "localité")


class OrganisationReferenceWidget(CellWidget):
    """A widget for an organisation reference such as O00012. Any label after a dash is ignored."""

    is_essential = True

    def clean(self, value, row=None, **kwargs):
        if not value:
            return None
        if not (match := REFERENCE_PATTERN.fullmatch(value)):
            raise ValueError("Une référence s’écrit O suivi du numéro : O00012.")
        return int(match[1])

    def render(self, value, obj=None, **kwargs):
        return f"O{value:05d}" if value else ""


class ReferenceOrNewWidget(OrganisationReferenceWidget):
    """A reference widget that also accepts « nouvelle » (cleaned to 0) to reject all suggestions."""

    def clean(self, value, row=None, **kwargs):
        return 0 if value == NEW_ORGANISATION_ANSWER else super().clean(value)


class LegalEntityWidget(LookupCellWidget):
    """A widget that finds a legal entity by reference, FINESS or SIRET, and renders it with its name.

    It also reads the name that an export gives, unless several legal entities have it.
    """

    is_essential = True

    def __init__(self):
        super().__init__(Organisation, by=())
        self._pks_by_name = defaultdict(list)

    def __deepcopy__(self, memo):
        return type(self)()

    def _load(self):
        if self._is_loaded:
            return
        self._is_loaded = True
        entities = Organisation.objects.filter(kind=Organisation.Kind.LEGAL_ENTITY)
        for pk, finess, siret, name in entities.values_list("pk", "finess", "siret", "display_name"):
            self._labels[pk] = f"O{pk:05d} – {name}"
            self._pks_by_text |= {key: pk for key in (pk, finess, siret) if key}
            self._pks_by_name[name].append(pk)

    def clean(self, value, row=None, **kwargs):
        if not value:
            return None
        self._load()
        if len(namesakes := self._pks_by_name[value]) == 1:
            return namesakes[0]
        match = REFERENCE_PATTERN.fullmatch(value)
        key = int(match[1]) if match else compact_number(value)
        if (pk := self._pks_by_text.get(key)) is None:
            raise ValueError(
                "Aucune entité juridique ne porte cette référence (O00012), ce FINESS ou ce SIRET."
            )
        return pk


class DepartmentWidget(LookupCellWidget):
    """A widget that finds a department by code or name. It accepts « 9 », a spreadsheet's version of 09."""

    def __init__(self):
        super().__init__(
            Department, by=("code", "name"), missing="Le département « {} » n’est pas enregistré."
        )

    def __deepcopy__(self, memo):
        return type(self)()

    def clean(self, value, row=None, **kwargs):
        return super().clean(value.zfill(2) if value.isdecimal() else value)


def clean_postcode_or_department(text: str) -> str:
    """Return a valid postcode, or a two-digit department code, which is the only location in some lists."""
    return text if re.fullmatch(r"\d\d", text) else clean_postcode(text)


def clean_and_pad_finess(text: str) -> str:
    """Return a valid FINESS number, restoring a leading zero dropped by a spreadsheet.

    The check digit confirms that the missing character was that zero.
    """
    digits = compact_number(text)
    return clean_finess(f"0{digits}" if re.fullmatch(r"[0-9]{8}", digits) else text)
