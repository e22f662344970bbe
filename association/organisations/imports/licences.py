"""The import format for the FINESS+ activities file, which updates licences and adds licensed sites."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Q, prefetch_related_objects

from association.organisations.imports.finess_activities import ACTIVITIES_SOURCE, FinessActivitiesStream
from association.organisations.imports.finess_columns import LicenceResource
from association.organisations.imports.forms import DepartmentsUploadForm
from association.organisations.imports.organisations import OrganisationResource
from association.organisations.imports.structures import FinessPlusFormat, FinessStructuresReader
from association.organisations.models import CancerActivity, Organisation, TreatmentLicence
from association.organisations.services.licences import (
    get_licence_identity,
    serialise_licences,
    sync_licences,
    undo_licence_sync,
)
from cms.backoffice.fields import parse_plausible_date
from cms.core.french import format_count
from cms.imports.columns import Column
from cms.imports.confirmation import get_rows_to_import
from cms.imports.formats import FileWarning
from cms.imports.records import State
from cms.imports.widgets import CellWidget, DateCellWidget

if TYPE_CHECKING:
    from cms.imports.formats import LineResult
    from cms.imports.models import ImportBatch


Status = Organisation.CancerStatus
LICENCES_LABEL = "Autorisations en cancérologie"


class LicencesFormat(FinessPlusFormat):
    """The licences of sites. A site that is not recorded yet is created as the structures import would."""

    name = "finess-activites"
    label = "FINESS+ : autorisations en cancérologie (fichier national JSON)"
    description = (
        "Le fichier « finess-activites » de l’Agence du numérique en santé, .json ou .json.gz. Les sites "
        "qui exercent une activité autorisée de traitement du cancer deviennent « Autorisés » ; "
        "leurs autorisations sont enregistrées avec leurs dates. Importez les structures d’abord : un site "
        "autorisé qui manque y est repris, quelle que soit sa catégorie."
    )
    resource_class = LicenceResource
    upload_form_class = DepartmentsUploadForm
    is_file_kept = False
    child_models = (TreatmentLicence,)
    related_fields = frozenset({"licences"})

    def open_stream(self, file, options):
        return FinessActivitiesStream(file, options)

    def get_reader(self, headings):
        return LicenceReader(self, headings)

    def record_columns(self):
        return OrganisationResource().fields | {"licences": Column(LICENCES_LABEL, widget=LicencesWidget())}

    def get_confirmation_question(self, batch: ImportBatch) -> FileWarning | None:
        """Require a review of the licences that change, because the directory shows them at once."""
        count = get_rows_to_import(batch).filter(Q(changes__has_key="licences") | Q(state=State.NEW)).count()
        review = FileWarning(
            f"Les autorisations changent pour {format_count(count, 'établissement')}, et l’annuaire public "
            "les affichera aussitôt, pour votre région. Comparez chaque ligne aux décisions de l’ARS, et "
            "ignorez celles dont vous doutez.",
            "J’ai vérifié ces changements d’autorisation",
        )
        return review if count else None

    def get_field_values(self, line, cells, line_result, reader):
        lines = reader.parse_licences(cells.get("licences") or "", line_result)
        values = {"finess": cells.get("finess"), "licences": lines}
        if cells.get("name"):
            values |= super().get_field_values(line, cells, line_result, reader)
        if not lines:
            return values
        return values | {"cancer_status": Status.AUTHORISED}

    def _set_classification(self, cells, values, line_result, reader):
        """Leave the type empty, without a warning, for a site of a category that is not in the list."""
        if cells.get("category") in reader.types:
            super()._set_classification(cells, values, line_result, reader)

    def find_records_by_key(self, values_list):
        records_by_key = super().find_records_by_key(values_list)
        self._attach_licence_lines(list(records_by_key["finess"].values()))
        return records_by_key

    def check_record(self, values, record, line_result, reader):
        if record is None and not values.get("name"):
            line_result.add_error(
                "Ce site autorisé n’est pas enregistré, et ce fichier ne donne pas son nom. Déposez le "
                "dernier fichier « finess-structures », puis de nouveau celui-ci. Vous pouvez aussi "
                "cliquer sur « Corriger » pour saisir son nom et son adresse.",
                "N° FINESS",
            )
            return
        if record and not values["licences"]:
            line_result.add_warning("Plus aucune autorisation dans ce fichier : son statut est à revoir.")
        super().check_record(values, record, line_result, reader)

    def title(self, values, record):
        return super().title(values, record) or f"Site n° {values['finess'] or '?'}"

    def _describe_row(self, row, columns):
        """Describe the licences that are lost, gained or changed, and leave out those that stay."""
        described = super()._describe_row(row, columns)
        if "licences" not in row.changes:
            return described
        licences = [
            (label, *columns["licences"].display_change(old, new))
            for label, old, new in compare_licences(*row.changes["licences"])
            if old or new
        ]
        return licences + [change for change in described if change[0] != LICENCES_LABEL]

    def _attname(self, name):
        return "licence_lines" if name == "licences" else super()._attname(name)

    def _label(self, name, columns):
        return LICENCES_LABEL if name == "licences" else super()._label(name, columns)

    def _locked(self, pks):
        records = super()._locked(pks)
        self._attach_licence_lines(list(records.values()))
        return records

    @staticmethod
    def _attach_licence_lines(records: list[Organisation]) -> None:
        prefetch_related_objects(records, "licences")
        for record in records:
            record.licence_lines = serialise_licences(record.licences.all())

    def write(self, rows, audit_builder):
        written = super().write(rows, audit_builder)
        organisations = self._locked([effect.object_id for effect in written.effects])
        file_date = DateCellWidget().clean(
            audit_builder.batch.rows.values_list("raw", flat=True).first()["Date du fichier"]
        )
        imported = {}
        for row, effect in zip(rows, written.effects, strict=True):
            values = self.get_new_values(row)
            if "licences" in values:
                imported[organisations[effect.object_id]] = (values["licences"], ACTIVITIES_SOURCE, file_date)
        undo_data = sync_licences(imported)
        for effect in written.effects:
            effect.undo_data = undo_data.get(effect.object_id, {})
        return written

    def restore(self, effects, audit_builder):
        undo_licence_sync([effect.undo_data for effect in effects])
        return super().restore(effects, audit_builder)


def compare_licences(before: list[list], after: list[list]) -> list[tuple[str, list[list], list[list]]]:
    """Return (French label, old licences, new licences) for the activities lost, gained and changed.

    An activity is changed when it stays licensed under another number or until another date.
    """
    old = _get_unmatched_licences(before, after)
    new = _get_unmatched_licences(after, before)
    kept = {line[0] for line in before} & {line[0] for line in after}
    return [
        ("Autorisations perdues", [line for line in old if line[0] not in kept], []),
        ("Nouvelles autorisations", [], [line for line in new if line[0] not in kept]),
        (
            "Numéro ou date de fin",
            [line for line in old if line[0] in kept],
            [line for line in new if line[0] in kept],
        ),
    ]


def _get_unmatched_licences(lines: list[list], others: list[list]) -> list[list]:
    """Return the licences whose activity, number and end date are not those of any of the others."""
    known = {(*get_licence_identity(line), line[3]) for line in others}
    return [line for line in lines if (*get_licence_identity(line), line[3]) not in known]


class LicenceReader(FinessStructuresReader):
    def __init__(self, record_format, headings):
        super().__init__(record_format, headings)
        self.activities = dict(CancerActivity.objects.values_list("code", "pk"))

    def parse_licences(self, text: str, line_result: LineResult) -> list[list]:
        """Parse a cell into a sorted list of [activity id, licence number, start date, end date].

        An unknown activity code is skipped with a warning. An invalid date rejects the line, because it is
        then impossible to tell whether the licence is current.
        """
        lines = {}
        for entry in filter(None, text.split(" | ")):
            code, number, start, end = [*(part.strip() for part in entry.split(",")), "", "", ""][:4]
            for day in filter(None, (start, end)):
                if parse_plausible_date(day) is None:
                    line_result.add_error(
                        "Cette date n’existe pas, ou n’est pas entre 1901 et 2200.", LICENCES_LABEL, day
                    )
            if code in self.activities:
                lines[code, number] = [self.activities[code], number, start, end]
            else:
                line_result.add_warning(
                    "Code inconnu : cette autorisation n’est pas publiée. Renseignez-vous auprès de l’ARS. "
                    "Si l’activité manque dans la liste de valeurs, ajoutez-la, puis importez de nouveau le "
                    "fichier.",
                    "",
                    code,
                )
        return sorted(lines.values())

    def _changes(self, values, record):
        changes = super()._changes({k: v for k, v in values.items() if k != "licences"}, record)
        before = record.licence_lines
        after = values["licences"]
        if _get_unmatched_licences(before, after) or _get_unmatched_licences(after, before):
            changes["licences"] = [before, after]
        return changes


class LicencesWidget(CellWidget):
    """A widget that renders licences as text: « A6 – Mammaire (n° 76-1) ; B – Curiethérapie de l’adulte »."""

    def __init__(self):
        super().__init__()
        self._labels = None

    def render(self, value, obj=None, **kwargs):
        if self._labels is None:
            self._labels = dict(CancerActivity.objects.values_list("pk", "label"))
        labels = []
        for activity, number, _, end in value or ():
            label = self._labels.get(activity, "")
            if number:
                label += f" (n° {number})"
            if end:
                french_end = "/".join(reversed(end.split("-")))
                label += f", fin le {french_end}"
            labels.append(label)
        return " ; ".join(labels)
