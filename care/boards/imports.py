"""Spreadsheet imports for tumour boards (RCP)."""

import re
from collections.abc import Collection

from django.utils.functional import cached_property
from import_export import resources

from association.organisations.models import Organisation, TumourSite
from association.people.imports.shared_columns import organisation_columns
from care.boards.rules.quorum import format_quorum, parse_quorum
from care.boards.rules.schedule import clean_schedule
from care.entries.imports import EntriesFormat, EntryReader, EntryReference
from care.entries.services import changes
from care.entries.values import get_entry_values
from care.facilities.centres import get_centre_id
from care.models import BoardCode, TumorBoard
from cms.core.cleaners import clean_email, clean_phone
from cms.imports.columns import Column
from cms.imports.records import to_json_value
from cms.imports.widgets import (
    CellWidget,
    ChoiceCellWidget,
    DateCellWidget,
    LookupCellWidget,
    MultilineTextCellWidget,
    MultipleLookupCellWidget,
    TextCellWidget,
    ValidatedCellWidget,
    YesNoCellWidget,
)

# The columns of a 3C's spreadsheet, which has one board per row.


class HoursWidget(CellWidget):
    """A cell that holds a number of hours, written as « 48 », « 48 h » or « 2 jours »."""

    def clean(self, value, row=None, **kwargs):
        match = re.fullmatch(r"([0-9]{1,3})\s*(h|heures?|j|jours?)?", value.lower())
        hours = int(match[1]) * (24 if (match[2] or "").startswith("j") else 1) if match else None
        if hours is None or hours > 720:
            raise ValueError("Indiquez des heures ou des jours, trente jours au plus : 48 h, 2 jours.")
        return hours

    def render(self, value, obj=None, **kwargs):
        return "" if value is None else f"{value} h"


class QuorumWidget(CellWidget):
    def clean(self, value, row=None, **kwargs):
        return parse_quorum(value)

    def render(self, value, obj=None, **kwargs):
        return format_quorum(value or [])


class BoardResource(resources.Resource):
    entry = Column(
        "Référence",
        widget=EntryReference("R"),
        help="Exemple : R00012. Sans référence, la RCP est identifiée par son nom et son établissement.",
    )
    title = Column(
        "Nom",
        widget=TextCellWidget(120),
        required=True,
        example="RCP digestive",
        aliases=("rcp", "nom de la rcp", "intitulé"),
    )
    reference, finess, siret, rna, organisation, city = organisation_columns()
    code = Column(
        "Code officiel",
        widget=LookupCellWidget(
            BoardCode,
            ("code", "label"),
            missing="« {} » n’est pas un code de RCP (table TRE_R211).",
        ),
        help="Code du répertoire national (ROR), ou son libellé.",
        example="202",
        aliases=("code", "code ror"),
    )
    sites = Column(
        "Localisations",
        widget=MultipleLookupCellWidget(TumourSite, ("code", "label"), ask_if_unknown=True),
        help="Une ou plusieurs, séparées par un point-virgule.",
        example="Digestif",
        aliases=("localisation", "spécialité", "organe"),
    )
    kind = Column(
        "Type",
        widget=ChoiceCellWidget(TumorBoard.Kind, ask_if_unknown=True),
        help="« Standard » par défaut.",
        example="Standard",
    )
    schedule = Column(
        "Rythme",
        widget=TextCellWidget(200),
        help="Jour de la séance, suivi de l’heure si le fichier n’a pas de colonne « Heure ».",
        example="1er et 3e mardi, 17 h 30",
        aliases=("jour", "jour et heure", "périodicité", "fréquence"),
    )
    hour = Column("Heure", widget=TextCellWidget(40), aliases=("horaire",))
    modality = Column(
        "Modalité", widget=ChoiceCellWidget(TumorBoard.Modality, ask_if_unknown=True), example="Sur place"
    )
    place = Column("Lieu", widget=TextCellWidget(200), aliases=("salle",))
    cutoff_hours = Column(
        "Clôture des inscriptions",
        widget=HoursWidget(),
        help="Délai avant la séance : 48 h par défaut.",
        example="48 h",
    )
    access = Column("Comment inscrire un dossier", widget=MultilineTextCellWidget(1000))
    required_documents = Column("Pièces à joindre", widget=MultilineTextCellWidget(1000))
    quorum = Column(
        "Quorum",
        widget=QuorumWidget(),
        help="Des spécialités séparées par une virgule, suivies au besoin de (2) ou de (avis écrit).",
        example="oncologie médicale, radiothérapie, chirurgie, radiologie (avis écrit)",
    )
    secretariat = Column("Secrétariat", widget=TextCellWidget(120))
    phone = Column("Téléphone public", widget=ValidatedCellWidget(clean_phone))
    email = Column("E-mail public", widget=ValidatedCellWidget(clean_email))
    # A phone or e-mail column is treated as public only if its heading says so.
    professional_phone = Column(
        "Téléphone des professionnels",
        widget=ValidatedCellWidget(clean_phone),
        aliases=("téléphone", "tél", "tél secrétariat", "téléphone secrétariat", "téléphone du secrétariat"),
    )
    professional_email = Column(
        "E-mail des professionnels",
        widget=ValidatedCellWidget(clean_email),
        aliases=("e-mail", "mail", "courriel"),
    )
    charter_version = Column("Version de la charte", widget=TextCellWidget(40))
    charter_signed_on = Column("Charte signée le", widget=DateCellWidget())
    uses_dcc = Column("DCC", widget=YesNoCellWidget(), example="Oui")


# The required fields, with the error shown when each is missing.

REQUIRED_FIELD_ERRORS = {"title": "Indiquez le nom de la RCP.", "schedule": "Indiquez le jour et l’heure."}


class BoardsFormat(EntriesFormat):
    name = "boards"
    label = "RCP (tableur d’un 3C)"
    description = (
        "Une RCP par ligne. Son établissement doit déjà être enregistré ; son 3C de rattachement est "
        "repris. Les nouvelles RCP et les modifications de l’offre sont soumises à l’autorité de tutelle."
    )
    icon = "group"
    model, resource_class = TumorBoard, BoardResource
    singular_noun = plural_noun = "RCP"
    lookup_columns = (*EntriesFormat.lookup_columns, "hour")

    def get_reader(self, headings):
        return BoardReader(self.entries(), BoardResource(), headings)

    def entries(self):
        return TumorBoard.objects.select_related("organisation").prefetch_related(
            "sites", "co_organisers", "changes"
        )

    def new_values(self, row):
        return row.values | {"centre": get_centre_id(Organisation.objects.get(pk=row.values["organisation"]))}

    def changed_by_hand(self, keys: Collection[int]) -> set[int]:
        return set(
            TumorBoard.objects.filter(pk__in=keys, sessions__is_manual=True).values_list("pk", flat=True)
        )

    def exported_values(self, entry: TumorBoard) -> dict[str, object]:
        return super().exported_values(entry) | {"hour": ""}


class BoardReader(EntryReader):
    @cached_property
    def codes(self) -> dict[int, BoardCode]:
        return BoardCode.objects.select_related("successor").in_bulk()

    def compare_one(self, line_result, cells, owner, board):
        self._clean_schedule_cell(line_result, cells)
        empty = get_entry_values(TumorBoard())
        values = {
            name: empty[name] if value is None else to_json_value(value)
            for name, value in cells.items()
            if name not in BoardsFormat.lookup_columns
        }
        requested = changes.get_requested_values(board) if board else empty
        merged = requested | values
        for name, message in REQUIRED_FIELD_ERRORS.items():
            if not merged[name]:
                line_result.add_error(message, self.heading(name))
        code = self.codes.get(merged["code"])
        if code and code.retirement_error and merged["code"] != requested["code"]:
            line_result.add_error(code.retirement_error, self.heading("code"), code.code)
        self.settle(line_result, values, requested, owner, board)
        self.add_validation_messages(line_result, TumorBoard.get_publication_errors(merged, code), board)

    def _clean_schedule_cell(self, line_result, cells):
        """Clean the schedule cell in place, adding the time if the file has a separate column for it."""
        if cells.get("schedule"):
            try:
                cells["schedule"] = clean_schedule(f"{cells['schedule']}, {cells.get('hour') or ''}")
            except ValueError as error:
                line_result.add_error(str(error), self.heading("schedule"), cells["schedule"])
