"""The import format for the FINESS+ activities file, which updates sites' licences and cancer status."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import prefetch_related_objects

from association.organisations.imports.finess_activities import ACTIVITIES_SOURCE, FinessActivitiesStream
from association.organisations.imports.finess_columns import LicenceResource
from association.organisations.imports.forms import DepartmentsUploadForm
from association.organisations.imports.manual_fields import skip_manual_fields
from association.organisations.imports.organisations import BaseOrganisationFormat, OrganisationResource
from association.organisations.models import CancerActivity, Organisation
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
from cms.imports.keyed_records import KeyedReader
from cms.imports.streams import StreamedFormat
from cms.imports.widgets import CellWidget, DateCellWidget

if TYPE_CHECKING:
    from cms.imports.formats import LineResult
    from cms.imports.models import ImportBatch


Status = Organisation.CancerStatus
LICENCES_LABEL = "Autorisations en cancérologie"


class LicencesFormat(StreamedFormat, BaseOrganisationFormat):
    name = "finess-activites"
    label = "FINESS+ : autorisations en cancérologie (fichier national JSON)"
    description = (
        "Le fichier « finess-activites » de l’Agence du numérique en santé, .json ou .json.gz. Les sites "
        "enregistrés qui exercent une activité autorisée de traitement du cancer deviennent « Autorisés » ; "
        "leurs autorisations sont enregistrées avec leurs dates. Importez les structures d’abord."
    )
    resource_class = LicenceResource
    upload_form_class = DepartmentsUploadForm
    extensions = (".json", ".json.gz")
    keys = {"finess": "finess"}
    icon = "site"
    related_fields = frozenset({"licences"})

    def open_stream(self, file, options):
        return FinessActivitiesStream(file, options)

    def get_reader(self, headings):
        return LicenceReader(self, headings)

    def record_columns(self):
        return OrganisationResource().fields | {"licences": Column(LICENCES_LABEL, widget=LicencesWidget())}

    def get_confirmation_question(self, batch: ImportBatch) -> FileWarning | None:
        """Require a review of the licences that change, because the directory shows them at once."""
        count = get_rows_to_import(batch).filter(changes__has_key="licences").count()
        review = FileWarning(
            f"Les autorisations changent pour {format_count(count, 'établissement')}, et l’annuaire public "
            "les affichera aussitôt. Comparez chaque ligne aux décisions de l’ARS, et ignorez celles dont "
            "vous doutez.",
            "J’ai vérifié ces changements d’autorisation",
        )
        return review if count else None

    def get_field_values(self, line, cells, line_result, reader):
        lines = reader.parse_licences(cells.get("licences") or "", line_result)
        values = {"finess": cells.get("finess"), "licences": lines}
        if not lines:
            return values
        return values | {"cancer_status": Status.AUTHORISED}

    def find_records_by_key(self, values_list):
        records_by_key = super().find_records_by_key(values_list)
        self._attach_licence_lines(list(records_by_key["finess"].values()))
        return records_by_key

    def check_record(self, values, record, line_result, reader):
        if record is None:
            line_result.add_error(
                "Ce site autorisé n’est pas enregistré : importez d’abord les structures de FINESS+, ou "
                "saisissez-le.",
                "N° FINESS",
            )
            return
        if not values["licences"]:
            line_result.add_warning("Plus aucune autorisation dans ce fichier : son statut est à revoir.")
        skip_manual_fields(values, record, line_result)
        super().check_record(values, record, line_result, reader)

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
        organisations = self._locked([row.object_id for row in rows])
        file_date = DateCellWidget().clean(
            audit_builder.batch.rows.values_list("raw", flat=True).first()["Date du fichier"]
        )
        undo_data = sync_licences(
            {
                organisations[row.object_id]: (row.changes["licences"][1], ACTIVITIES_SOURCE, file_date)
                for row in rows
                if "licences" in row.changes
            }
        )
        for effect in written.effects:
            effect.undo_data = undo_data.get(effect.object_id, {})
        return written

    def restore(self, effects, audit_builder):
        undo_licence_sync([effect.undo_data for effect in effects])
        return super().restore(effects, audit_builder)


class LicenceReader(KeyedReader):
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
        if {(*get_licence_identity(line), line[3]) for line in before} != {
            (*get_licence_identity(line), line[3]) for line in after
        }:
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
