"""The import of the members' workbook: organisations, memberships, representatives and dues.

Each part of a line is read and written by the format that knows its rules (see cms/imports/chains.py).
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from django.db import IntegrityError
from django.db.models import Count, Q, QuerySet
from django.utils import timezone

from association.membership.dues.imports import DuesFormat, describe_imported_dues, find_heading_years
from association.membership.imports.colleges import count_new_colleges
from association.membership.imports.memberships import MISSING_LABEL, MembershipsFormat
from association.membership.imports.workbook_columns import (
    IDENTIFIERS,
    NAME,
    PREVIOUS_YEAR_HEADINGS,
    REFERENCE,
    ROLE_LABELS,
    TOWN,
    YEAR,
    WorkbookResource,
)
from association.membership.imports.workbook_headings import recognise_headings
from association.membership.imports.workbook_people import resolve_people
from association.membership.models import Membership
from association.membership.representatives.imports import RepresentativesFormat
from association.membership.representatives.models import Representative
from association.organisations.imports.organisation_matching import OrganisationMatcher
from association.organisations.imports.organisations import OrganisationsFormat
from association.organisations.imports.widgets import NEW_ORGANISATION_ANSWER, OrganisationReferenceWidget
from association.organisations.models import Organisation
from association.organisations.rules.name_words import normalise_organisation_name
from association.people.imports.cells import PersonReference
from association.people.imports.people import PeopleFormat
from cms.core.dated import ends_after_q
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count, format_list
from cms.core.locks import lock_records
from cms.core.modules import is_available
from cms.imports.analysis import get_raw_cells
from cms.imports.audit_entries import ImportAuditBuilder
from cms.imports.chains import (
    ChainedLine,
    LinePart,
    get_chained_undo_blockers,
    restore_chained,
    rolled_back,
    run_format,
)
from cms.imports.column_mapping import YEAR_PATTERN, suggest_column_mapping
from cms.imports.columns import ColumnMapping
from cms.imports.confirmation import StaleRowsError
from cms.imports.formats import (
    ERROR,
    INFO,
    WARNING,
    ImportFormat,
    LineReader,
    LineResult,
    WrittenRows,
)
from cms.imports.models import ImportBatch, ImportEffect
from cms.imports.reading import FileLine
from cms.imports.records import State


class MemberOrganisationsFormat(OrganisationsFormat):
    """The part of the workbook that reads organisations. By default, a member is a legal entity."""

    default_kind = Organisation.Kind.LEGAL_ENTITY.value


ORGANISATIONS = MemberOrganisationsFormat()
MEMBERSHIPS = MembershipsFormat()
PEOPLE = PeopleFormat()
REPRESENTATIVES = RepresentativesFormat()
DUES = DuesFormat()
FORMATS = (ORGANISATIONS, MEMBERSHIPS, PEOPLE, REPRESENTATIVES, DUES)
#: The headings by which an export of the list of organisations is known.
EXPORT_HEADINGS = frozenset({REFERENCE, "Nom affiché"})
ORGANISATION_REFERENCE = "Organisation : référence"
#: A dash stands for an empty cell, as under a year for which nothing was due.
DASHES = frozenset("-–—/")
#: What people write in the columns of a payment that has not come.
UNPAID_PATTERN = re.compile(
    r"(impay|non pay|non r[eé]gl|pas pay)[eé]e?|non|en attente|[aà] payer", re.IGNORECASE
)
#: A whole address in one cell. The number of a post box is not a postcode.
WHOLE_ADDRESS_PATTERN = re.compile(
    r"(?P<street>.*[^\s,–-])(?<!\bBP)(?<!B\.P\.)(?<!\bCS)(?<!TSA)"
    r"[\s,–-]{1,5}(?P<postcode>\d{5}) (?P<town>\D.*)",
    re.IGNORECASE,
)
MAX_WHOLE_ADDRESS_LENGTH = 300

NOT_A_MEMBER = (
    "Cet adhérent n’est pas enregistré : corrigez son nom ou son numéro. Pour le créer, ajoutez au fichier "
    "les colonnes « Collège » et « Admission le »."
)


class WorkbookFormat(ImportFormat):
    name = "memberships"
    label = "Adhérents (notre tableur)"
    description = (
        "Importe votre liste telle qu’elle est, un adhérent par ligne, avec sa direction, ses contacts et sa "
        "cotisation. Les collèges, les organisations et les personnes qui manquent sont créés. Pour "
        "compléter des adhérents déjà enregistrés, il suffit de leur nom et des colonnes à ajouter."
    )
    model = Membership
    resource_class = WorkbookResource
    is_exportable = True
    singular_noun = "adhésion"
    plural_noun = "adhésions"
    icon = "tasks"

    def can_import(self, user):
        return all(part.can_import(user) for part in FORMATS if is_available(type(part)))

    def get_new_column_label(self, user):
        return ORGANISATIONS.get_new_column_label(user)

    def create_column(self, heading, *, is_numeric):
        name = ORGANISATIONS.create_column(heading, is_numeric=is_numeric)
        return WorkbookResource().headings["organisation"][name]

    def recognise_columns(self, labels, lines):
        """Skip what an export of the list of organisations computes, except for the college.

        Its first day is not that of the admission, and its representative may no longer have a post there.
        """
        recognised = recognise_headings(self.columns(), labels, lines)
        if not EXPORT_HEADINGS.issubset(labels.headings):
            return recognised
        computed = ORGANISATIONS.find_computed_headings(labels.headings)
        skipped = {heading: "" for heading in computed if heading != "Collège"}
        return ColumnMapping(recognised.columns | skipped, recognised.filled)

    def suggest_columns(self, headings):
        """Read headings such as « Payé le (2025) » by their year. Only the latest two years are read."""
        years = find_heading_years(headings) if is_available(DuesFormat) else {}
        suggested = {}
        for heading, year in years.items():
            words = YEAR_PATTERN.sub("", heading).strip() or "Montant"
            name = suggest_column_mapping(DUES, [words]).get(words, "")
            names = {0: name, 1: PREVIOUS_YEAR_HEADINGS.get(name, "")}
            name = names.get(max(years.values()) - year, "")
            suggested[heading] = "" if name in suggested.values() else name
        return suggested

    def get_reader(self, headings):
        return WorkbookReader(WorkbookResource(), headings)

    def describe_conflict(self, values, earlier, line):
        """Report nothing: the format of each part has already compared the lines."""
        return ""

    def describe_rows(self, rows):
        return [[tuple(line) for line in row.values.get("description", ())] for row in rows]

    def describe_scope(self, rows):
        """Return what is imported besides memberships: « (avec 15 nouvelles organisations) »."""
        counts = rows.aggregate(
            organisations=Count("pk", filter=Q(values__creates_organisation=True)),
            holders=Count("pk", filter=Q(values__term_count__gte=1)),
            deputies=Count("pk", filter=Q(values__term_count=2)),
        )
        clauses = []
        if college_count := count_new_colleges(rows.values_list("values__period", flat=True)):
            clauses.append(format_count(college_count, "collège"))
        if counts["organisations"]:
            clauses.append(format_count(counts["organisations"], "nouvelle organisation"))
        if counts["holders"]:
            clauses.append(format_count(counts["holders"] + counts["deputies"], "représentant"))
        if dues := _get_staged_dues(rows):
            years = format_list(sorted({str(due["year"]) for due in dues}))
            clauses.append(f"{format_count(len(dues), 'cotisation')} pour {years}")
        return f"(avec {format_list(clauses)})" if clauses else ""

    def get_preview_warnings(self, rows):
        return MEMBERSHIPS.get_preview_warnings(rows) + describe_imported_dues(_get_staged_dues(rows))

    def find_stale_rows(self, batch, rows):
        """Lock the organisations. Stale rows are found by write(), which reads the lines again."""
        lock_records(Organisation, {row.values["recorded_organisation"] for row in rows} - {None})
        return []

    def write(self, rows, audit_builder):
        batch = audit_builder.batch
        cells = get_raw_cells(batch, [row.line for row in rows])
        run = WorkbookRun(
            self.get_reader(batch.headings), [FileLine(row.line, cells[row.line]) for row in rows]
        )
        run.execute(audit_builder, is_preview=False)
        pairs = list(zip(rows, run.lines, strict=True))
        if stale := [row for row, line in pairs if _is_stale(row.values, line.result)]:
            raise StaleRowsError(stale)
        effects = [
            ImportEffect(
                row_id=row.pk,
                object_id=run.membership_ids.get(line.number) or 0,
                before=None if row.state == State.NEW else {},
                undo_data={"steps": line.effects},
                written_at=audit_builder.now,
            )
            for row, line in pairs
        ]
        return WrittenRows(effects, run.entries)

    def get_undo_blockers(self, effects):
        return get_chained_undo_blockers(FORMATS, effects, _make_preview_audit_builder())

    def restore(self, effects, audit_builder):
        return restore_chained(FORMATS, effects, audit_builder)

    def export_rows(self):
        return MEMBERSHIPS.export_rows()


def _get_staged_dues(rows: QuerySet) -> list[dict]:
    return [due for dues in rows.values_list("values__dues", flat=True) for due in dues or ()]


def _is_stale(previewed: dict, result: LineResult) -> bool:
    """Return whether a line is now rejected, has another organisation, or replaces a value not previewed."""
    return (
        result.is_rejected
        or previewed["recorded_organisation"] not in (None, result.values["recorded_organisation"])
        or any(line[1] and line not in previewed["description"] for line in result.values["description"])
    )


def _make_preview_audit_builder() -> ImportAuditBuilder:
    """Return a builder for writes that are rolled back, whose entries are never saved."""
    return ImportAuditBuilder(ImportBatch(pk=0), None)


class WorkbookReader(LineReader):
    def read(self, lines):
        """Preview the lines. Those to import must not rely on a line that is rejected or excluded."""
        included = [line for line in lines if line.number not in self.excluded_lines]
        results = self._preview(included)
        rejected_keys = {key for result in results.values() if result.is_rejected for key in result.keys}
        accepted = [line for line in included if not results[line.number].is_rejected]
        if any(rejected_keys.intersection(results[line.number].keys) for line in accepted):
            results |= self._preview(accepted)
        results |= self._preview([line for line in lines if line.number in self.excluded_lines])
        return [results[line.number] for line in lines]

    def _preview(self, lines: Sequence[FileLine]) -> dict[int, LineResult]:
        if not lines:
            return {}
        run = WorkbookRun(self, lines)
        try:
            with rolled_back():
                run.execute(_make_preview_audit_builder(), is_preview=True)
        except IntegrityError:
            raise BusinessRuleError(
                "Deux lignes ne peuvent pas être enregistrées ensemble : supprimez les doublons."
            ) from None
        return {line.number: line.result for line in run.lines}


class WorkbookRun:
    """One pass over some lines, which reads and writes each of their parts in turn.

    Attributes:
        organisation_ids, membership_ids: Line number → primary key of its record.
        entries: The unsaved audit entries.
        only_updates: Whether the lines only give dues or representatives to the members already recorded.
            No organisation and no membership is then created.
    """

    def __init__(self, reader: WorkbookReader, lines: Sequence[FileLine]) -> None:
        self.headings = reader.resource.headings
        self.lines = []
        for line in lines:
            cells = {name: line.cells.get(heading, "") for name, heading in reader.headings.items()}
            cells = {name: "" if cell in DASHES else cell for name, cell in cells.items()}
            for name, cell in cells.items():
                if name.lower().endswith(("reçu", "reçu le")) and UNPAID_PATTERN.fullmatch(cell):
                    cells[name] = ""
            self.lines.append(ChainedLine(line.number, cells))
            reader.check_line(line, self.lines[-1].result)
            resolve_people(self.lines[-1])
            _split_address(self.lines[-1])
        self.organisation_ids = {}
        self.membership_ids = {}
        self.entries = []
        self.has_dues_or_people = self._any_has_cells(
            "dues", "previous dues", *(("person", kind) for kind in ROLE_LABELS)
        )
        self.only_updates = (
            self.has_dues_or_people and not self._any_has_cells("membership") and Membership.objects.exists()
        )

    def execute(self, audit_builder: ImportAuditBuilder, *, is_preview: bool) -> None:
        """Fill in the result of each line. A preview writes only what a later part needs to find."""
        last_builder = None if is_preview else audit_builder
        self._import_organisations(audit_builder)
        if self.only_updates:
            self._find_memberships()
        else:
            self._import_memberships(audit_builder if self.has_dues_or_people else last_builder)
        self._import_terms(self._import_people(audit_builder), last_builder)
        self._import_dues(last_builder)
        for line in self.lines:
            self._conclude(line)

    def _has_cells(self, line: ChainedLine, part: object) -> bool:
        """Return whether a line fills a part. The year alone, often given for the whole file, is no dues."""
        return any(line.cells.get(heading) for heading in self.headings[part].values() if heading != YEAR)

    def _any_has_cells(self, *parts: object) -> bool:
        return any(self._has_cells(line, part) for line in self.lines for part in parts)

    def _make_part(self, line: ChainedLine, part: object, reference_column: str, label: str = "") -> LinePart:
        """Return a part of a line, with the reference of its organisation unless the line is rejected."""
        pk = None if line.result.is_rejected else self.organisation_ids[line.number]
        return LinePart(
            line, self.headings[part], {reference_column: OrganisationReferenceWidget().render(pk)}, label
        )

    def _import_organisations(self, audit_builder: ImportAuditBuilder) -> None:
        """Match or create the organisations. A line that only names that of an earlier line shares it."""
        parts = []
        first_parts = {}
        part_by_line = {}
        references = self._match_names()
        for line in self.lines:
            key = _get_organisation_key(line.cells)
            part = LinePart(line, self.headings["organisation"], {}, "Organisation")
            line.result.keys = [key]
            line.result.title = line.cells.get(NAME, "")[:250]
            line.result.values = {"recorded_organisation": None}
            if line.number in references:
                part.supplied = {REFERENCE: references[line.number], "Raison sociale": "", TOWN: ""}
            elif not any(map(line.cells.get, (NAME, *IDENTIFIERS))):
                line.result.add_error(
                    "Indiquez l’organisation : son nom et sa commune, ou un numéro.", REFERENCE
                )
                continue
            elif line.result.needs_answer:
                continue
            first = first_parts.get(key)
            if first and all(first.cells.get(name) == cell for name, cell in part.cells.items() if cell):
                part_by_line[line.number] = first
            else:
                first_parts.setdefault(key, part)
                part_by_line[line.number] = part
                parts.append(part)
        adjust = _refuse_new_organisation if self.only_updates else _keep_recorded_name
        self.entries += run_format(ORGANISATIONS, parts, audit_builder, adjust)
        for line in self.lines:
            if part := part_by_line.get(line.number):
                self.organisation_ids[line.number] = part.object_id
                line.result.title = part.result.title
                line.result.keys += part.result.keys
                line.result.values["recorded_organisation"] = part.result.object_id
                if part.line is not line and not part.object_id:
                    line.result.add_error(
                        f"Complétez d’abord la ligne {part.line.number} : même organisation."
                    )
                elif part.line is line and part.result.state == State.NEW:
                    line.result.values["creates_organisation"] = True
                    line.result.add_message(INFO, "Nouvelle organisation.")

    def _match_names(self) -> dict[int, str]:
        """Return line number → reference, for the lines that give only the name of a recorded organisation.

        If the name is uncertain, the line gets a question, and one answer is to create the organisation.
        """
        lines = [
            line for line in self.lines if line.cells.get(NAME) and not any(map(line.cells.get, IDENTIFIERS))
        ]
        names = [{"organisation": line.cells[NAME], "city": line.cells.get(TOWN)} for line in lines]
        matcher = OrganisationMatcher(names, MEMBERSHIPS.resource_class.fields)
        references = {}
        for line, cells in zip(lines, names, strict=True):
            result = LineResult()
            if organisation := matcher.find(cells, result):
                references[line.number] = organisation.reference
            for message in result.messages:
                if "choices" in message and not self.only_updates:
                    message["choices"] = [*message["choices"], (NEW_ORGANISATION_ANSWER, "Aucune : la créer")]
                if message["level"] != ERROR:
                    line.result.messages.append(message)
        return references

    def _find_memberships(self) -> None:
        """Reject the lines whose organisation has no membership."""
        memberships = Membership.objects.filter(organisation__in=self.organisation_ids.values())
        pks = dict(memberships.order_by("pk").values_list("organisation", "pk"))
        for line in (line for line in self.lines if not line.result.is_rejected):
            line.result.object_id = pks.get(self.organisation_ids[line.number])
            self.membership_ids[line.number] = line.result.object_id
            if line.result.object_id is None:
                line.result.add_error(NOT_A_MEMBER)

    def _import_memberships(self, audit_builder: ImportAuditBuilder | None) -> None:
        parts = []
        seen_keys = set()
        for line in self.lines:
            if self._has_cells(line, "membership") or line.result.keys[0] not in seen_keys:
                parts.append(self._make_part(line, "membership", REFERENCE))
            seen_keys.add(line.result.keys[0])
        self.entries += run_format(MEMBERSHIPS, parts, audit_builder)
        for part in parts:
            self.membership_ids[part.line.number] = part.object_id
            part.line.result.object_id = part.result.object_id

    def _import_people(self, audit_builder: ImportAuditBuilder) -> list[tuple[Representative.Kind, LinePart]]:
        people = [
            (kind, self._make_part(line, ("person", kind), ORGANISATION_REFERENCE, label))
            for line in self.lines
            for kind, label in ROLE_LABELS.items()
            if self._has_cells(line, ("person", kind))
        ]
        self.entries += run_format(PEOPLE, [part for _, part in people], audit_builder)
        return [(kind, part) for kind, part in people if not part.line.result.is_rejected]

    def _import_terms(
        self, people: list[tuple[Representative.Kind, LinePart]], audit_builder: ImportAuditBuilder | None
    ) -> None:
        """Designate the representatives. Without a date, a term that is not yet recorded starts today."""
        today = timezone.localdate()
        terms = Representative.objects.filter(
            ends_after_q(today), person__in=[part.object_id for _, part in people]
        )
        recorded = {(term.organisation_id, term.person_id, term.kind): term.start_on for term in terms}
        parts = []
        for kind, person in people:
            part = self._make_part(person.line, ("term", kind), ORGANISATION_REFERENCE, person.label)
            part.supplied |= {
                "Personne : référence": PersonReference().render(person.object_id),
                "Qualité": kind.label,
            }
            if not part.cells.get("À partir du"):
                key = self.organisation_ids[person.line.number], person.object_id, kind
                part.supplied["À partir du"] = recorded.get(key, today).isoformat()
            parts.append(part)
        self.entries += run_format(REPRESENTATIVES, parts, audit_builder)

    def _import_dues(self, audit_builder: ImportAuditBuilder | None) -> None:
        """Import the dues of each line: those of the year before, if any, then those of its year."""
        parts = []
        for line in self.lines:
            if self._has_cells(line, "previous dues"):
                part = self._make_part(line, "previous dues", ORGANISATION_REFERENCE, "Cotisation précédente")
                year = line.cells.get(YEAR, "")
                part.headings = {**part.headings, YEAR: YEAR}
                part.supplied[YEAR] = str(int(year) - 1) if YEAR_PATTERN.fullmatch(year) else year
                parts.append(part)
            if self._has_cells(line, "dues"):
                parts.append(self._make_part(line, "dues", ORGANISATION_REFERENCE, "Cotisation"))
        adjustment = () if self.only_updates else (_skip_unreadable_due,)
        self.entries += run_format(DUES, parts, audit_builder, *adjustment)
        for part in parts:
            _explain_inactive_membership(part)

    def _conclude(self, line: ChainedLine) -> None:
        """Set the state and the values of a line. The formats' warnings about the file read these values."""
        result = line.result
        rows = line.rows
        result.values["description"] = [] if result.is_rejected else line.description
        if result.is_rejected:
            return
        for row in rows.get(MEMBERSHIPS.name, ()):
            result.values = row.values | result.values
        result.values["dues"] = [row.values for row in rows.get(DUES.name, ())]
        result.values["term_count"] = len(rows.get(REPRESENTATIVES.name, ()))
        is_new = any(row.state == State.NEW for row in rows.get(MEMBERSHIPS.name, ()))
        if is_new:
            result.state = State.NEW
        else:
            result.state = State.CHANGED if rows else State.UNCHANGED


def _split_address(line: ChainedLine) -> None:
    """Take the postcode and the town from the end of the address, if the line does not give them apart."""
    cell = line.cells.get("Adresse", "")
    if line.cells.get("Code postal") or line.cells.get(TOWN) or len(cell) > MAX_WHOLE_ADDRESS_LENGTH:
        return
    if match := WHOLE_ADDRESS_PATTERN.fullmatch(" ".join(cell.split())):
        line.cells |= {"Adresse": match["street"], "Code postal": match["postcode"], TOWN: match["town"]}
        text = f"Code postal : {match['postcode']}. Commune : {match['town']}."
        line.result.add_message(INFO, text, "Adresse", cell)


def _skip_unreadable_due(result: LineResult) -> None:
    """Import the member without a due that has an unreadable cell: a default would be a guess."""
    for message in result.messages:
        if message["level"] == ERROR and message["value"]:
            message |= {"level": WARNING, "text": f"{message['text']} Cette cotisation n’est pas importée."}


def _explain_inactive_membership(dues: LinePart) -> None:
    """Say what a membership lacks to be active, if its dues are rejected: only members owe dues."""
    for label, _, missing in dues.line.description:
        if label == MISSING_LABEL and dues.result.is_rejected:
            dues.line.result.add_error(
                f"Pour être membre, il manque {missing} : enregistrez sa signature, ou changez "
                "les textes à signer dans « Règles d’adhésion »."
            )


def _get_organisation_key(cells: dict[str, str]) -> str:
    """Return a text that lines share if they name an organisation in the same way."""
    identifiers = [
        cells[name] for name in IDENTIFIERS if cells.get(name) not in (None, "", NEW_ORGANISATION_ANSWER)
    ]
    name_and_town = "/".join(normalise_organisation_name(cells.get(name, "")) for name in (NAME, TOWN))
    return f"organisation:{identifiers[0] if identifiers else name_and_town}"


def _keep_recorded_name(result: LineResult) -> None:
    """Drop the changes to the name and the town of an organisation, which the line only uses to find it.

    An organisation that has no town takes that of the line.
    """
    if result.state == State.CHANGED:
        result.changes.pop("name", None)
        if "city" in result.changes:
            recorded_town, _ = result.changes["city"]
            if recorded_town:
                del result.changes["city"]
        result.state = State.CHANGED if result.changes else State.UNCHANGED


def _refuse_new_organisation(result: LineResult) -> None:
    """Replace what would be asked in order to create an organisation with one error."""
    _keep_recorded_name(result)
    if result.object_id is None:
        result.state = State.REFUSED
        result.messages = [row for row in result.messages if row["level"] == ERROR and row["value"]]
        if not result.messages:
            result.add_error(NOT_A_MEMBER)
