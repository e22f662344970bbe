"""The import format for people. Each row describes a person and at most one of their affiliations."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING, Any

from association.custom_fields.imports import CustomFieldsFormatMixin, CustomValuesColumn
from association.organisations.imports.organisation_matching import IDENTIFIER_FIELDS, OrganisationMatcher
from association.people.imports.existing_people import ExistingPeople, get_name_key, get_people_export_rows
from association.people.imports.people_columns import PersonResource
from association.people.models import Affiliation, Person, PersonEmail
from association.people.rules.imported_affiliations import (
    AffiliationData,
    compare_affiliation,
    is_overlapping_affiliation,
)
from association.people.rules.names import (
    is_lookalike_name,
    split_full_name,
)
from association.people.services.people_import import PersonPlan, snapshot_related_records, write_people
from association.people.services.people_import_undo import undo_people_import
from association.records.names import is_placeholder_name, is_same_spelling
from cms.core.french import elide, format_list, format_since
from cms.imports.audit_entries import CHANGE, CREATE, RESTORE
from cms.imports.formats import LineReader, LineResult, WrittenRows
from cms.imports.models import ImportBatch, ImportEffect
from cms.imports.records import RecordFormat, State, format_changes_for_display

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from cms.imports.columns import Column


TEXT_FIELDS = ("title", "last_name", "first_name", "gender", "phone", "source", "notes")
NAME_FIELDS = ("last_name", "first_name")
ORGANISATION_REFERENCE_COLUMN = "Organisation : référence"
AFFILIATION_FIELDS = ("function", "service", "practice_mode")
ORGANISATION_FIELDS = (*IDENTIFIER_FIELDS, "organisation")
RPPS_IDENTITY_PREFIX = "rpps:"


class PeopleFormat(CustomFieldsFormatMixin, RecordFormat):
    name = "people"
    label = "Personnes (notre tableur)"
    description = (
        "Importe les personnes et leurs postes, un poste par ligne. Chaque fiche est identifiée par sa "
        "référence, sinon par le n° RPPS, l’adresse e-mail, ou le nom et l’organisation. Les organisations "
        "doivent déjà être enregistrées. Aucun compte n’est créé."
    )
    model = Person
    resource_class = PersonResource
    is_exportable = True
    can_export_as_of_date = True
    singular_noun = "personne ou poste"
    plural_noun = "personnes ou postes"
    is_noun_feminine = False
    icon = "user"

    child_models = (PersonEmail, Affiliation)

    def get_reader(self, headings):
        return PersonReader(PersonResource(), headings)

    def record_columns(self):
        return super().record_columns() | {"custom_values": CustomValuesColumn(Person)}

    def _describe_row(self, row, columns):
        if not row.values:
            return []
        plan = PersonPlan(**row.values)
        shown = format_changes_for_display(plan.fields | plan.lists, columns)
        lines = [(columns[name].column_name, old, new) for name, (old, new) in shown.items() if old or new]
        lines += [("Adresse e-mail", "", address) for address in plan.emails]
        if plan.post:
            lines += _describe_affiliation(plan.post, columns)
        return lines

    def find_stale_rows(self, batch, rows):
        """Return the rows whose person changed since the preview, ignoring what this import itself wrote."""
        touched = set(ImportEffect.objects.filter(row__batch=batch).values_list("object_id", flat=True))
        created = get_created_person_ids(batch).keys() - {""}
        written_by_batch = [row.object_id in touched or row.values["identity"] in created for row in rows]
        return super().find_stale_rows(
            batch, [row for row, is_written in zip(rows, written_by_batch, strict=True) if not is_written]
        )

    def describe_conflict(self, values, earlier, line):
        """Require lines about the same person to give different affiliations and agree on all else."""
        plan = PersonPlan(**values)
        earlier_plan = PersonPlan(**earlier)
        has_same_identity = plan.identity != "" and plan.identity == earlier_plan.identity
        if plan.person != earlier_plan.person or not (plan.person or has_same_identity):
            both_exist = bool(plan.person and earlier_plan.person)
            identities = (plan.identity, earlier_plan.identity)
            both_have_rpps = all(identity.startswith(RPPS_IDENTITY_PREFIX) for identity in identities)
            if both_exist or (both_have_rpps and plan.identity != earlier_plan.identity):
                return ""
            return (
                f"Sans doute la personne de la ligne {line}, sans référence, numéro ni adresse pour le "
                "confirmer"
            )
        changes = plan.fields | plan.lists
        earlier_changes = earlier_plan.fields | earlier_plan.lists
        differing = [
            name
            for name in changes
            if name in earlier_changes
            and not _is_same_value(name, changes[name][1], earlier_changes[name][1])
        ]
        if differing:
            columns = self.record_columns()
            names = format_list([f"« {columns[name].column_name} »" for name in differing])
            return f"La ligne {line} donne d’autres valeurs pour cette personne, dans {names}"
        if plan.post and earlier_plan.post:
            is_same_post = is_overlapping_affiliation(plan.post, earlier_plan.post)
            return f"Même poste qu’à la ligne {line}" if is_same_post else ""
        return "" if plan.person or plan.post or earlier_plan.post else f"Même personne qu’à la ligne {line}"

    def write(self, rows, audit_builder):
        plans = [PersonPlan(**row.values) for row in rows]
        created = get_created_person_ids(audit_builder.batch)
        people = Person.objects.in_bulk(created.values())
        created_people = {identity: people[pk] for identity, pk in created.items() if identity}
        written = write_people(plans, created_people, audit_builder.user)
        related = snapshot_related_records({result.person.pk for result in written})
        _refresh_earlier_effects(audit_builder.batch, written, related)
        effects = []
        entries = []
        columns = self.record_columns()
        for row, plan, result in zip(rows, plans, written, strict=True):
            effects.append(
                ImportEffect(
                    row_id=row.pk,
                    object_id=result.person.pk,
                    before=result.before,
                    undo_data=result.made | {"under": related[result.person.pk]},
                    written_at=result.person.updated_at,
                )
            )
            if result.before is None:
                entries.append(audit_builder.build_entry(result.person, CREATE, line=row.line))
            else:
                changes = format_changes_for_display(plan.fields | plan.lists, columns) if plan.person else {}
                changes |= {"emails": [None, ", ".join(plan.emails)]} if plan.emails else {}
                posts = {"affiliations": result.made["posts"]}
                entries.append(
                    audit_builder.build_entry(
                        result.person, CHANGE, line=row.line, changes=changes, data=posts
                    )
                )
        return WrittenRows(effects, entries)

    def get_related_changes(self, effects):
        related = snapshot_related_records({effect.object_id for effect in effects})
        message = "les adresses, les postes ou le compte de « {} » ont changé depuis."
        return {
            changed_effect.object_id: message
            for changed_effect in effects
            if changed_effect.undo_data["under"] != related[changed_effect.object_id]
        }

    def restore(self, effects, audit_builder):
        undone_rows = undo_people_import(
            [(effect.object_id, effect.undo_data, effect.before) for effect in effects], audit_builder.user
        )
        return [
            audit_builder.build_entry(undone.person, RESTORE, line=effect.row.line, deleted=undone.is_deleted)
            for effect, undone in zip(effects, undone_rows, strict=True)
        ]

    def export_rows(self, on=None):
        """Return (headings, rows). With a date, export only the people and affiliations as of that day."""
        data = PersonResource().export(get_people_export_rows(on))
        return data.headers, list(data)


def get_created_person_ids(batch: ImportBatch) -> dict[str, int]:
    """Return {identity: primary key} for the people that this import has created so far."""
    creations = ImportEffect.objects.filter(row__batch=batch, before__isnull=True)
    return dict(creations.values_list("row__values__identity", "object_id"))


def _refresh_earlier_effects(batch: ImportBatch, written: list, related: Mapping[int, Any]) -> None:
    """Update the effects of earlier lines about the same people, so this write does not block an undo."""
    updated_at = {result.person.pk: result.person.updated_at for result in written}
    earlier = list(ImportEffect.objects.filter(row__batch=batch, object_id__in=updated_at))
    for effect in earlier:
        effect.written_at = updated_at[effect.object_id]
        effect.undo_data["under"] = related[effect.object_id]
    ImportEffect.objects.bulk_update(earlier, ["written_at", "undo_data"], batch_size=100)


class PersonReader(LineReader):
    def compare(self, line_results, cells_list):
        cells_list = [self._split_name_cell(cells) for cells in cells_list]
        recorded = ExistingPeople.from_cells(cells_list)
        named = OrganisationMatcher(cells_list, self.columns)
        for line_result, cells in zip(line_results, cells_list, strict=True):
            self._read(line_result, cells, recorded, named)

    def _split_name_cell(self, cells: dict) -> dict:
        """Split a last name cell that holds a full name, such as "Dr LE GOFF Yann", into separate values."""
        if cells.get("first_name") or not cells.get("last_name"):
            return cells
        name = split_full_name(cells["last_name"])
        name_parts = {"last_name": name.last_name}
        if name.first_name:
            name_parts["first_name"] = name.first_name
        if name.title and not cells.get("title"):
            name_parts["title"] = self.columns["title"].widget.clean(name.title)
        return cells | name_parts

    def _read(
        self,
        line_result: LineResult,
        cells: dict,
        recorded: ExistingPeople,
        organisations: OrganisationMatcher,
    ) -> None:
        cells = {
            name: "" if value is None and name in TEXT_FIELDS else value for name, value in cells.items()
        }
        line_result.title = f"{cells.get('first_name') or ''} {cells.get('last_name') or ''}".strip()[:250]
        names_organisation = any(map(cells.get, ORGANISATION_FIELDS))
        organisation = organisations.find(cells, line_result) if names_organisation else None
        organisation_resolved = organisation is not None or not names_organisation
        person = recorded.person(cells, organisation, line_result, placed=organisation_resolved)
        if person and not is_lookalike_name(person, Person(last_name=line_result.title)):
            line_result.title = f"{line_result.title} (fiche {elide('de', person)})".strip()[-250:]
        if person and organisation and person.has_departed(cells.get("end_on")):
            line_result.add_error(person.departure_message)
        if person and person.is_erased:
            line_result.add_error("Cette fiche est effacée : elle ne peut plus être modifiée.")
        elif cells.get("source") == Person.ERASED:
            line_result.add_error(Person.RESERVED_SOURCE_MESSAGE, "Source")
        identities = _get_identities(cells)
        plan = PersonPlan(person=person.pk if person else None, identity=next(iter(identities), ""))
        line_result.keys = [
            f"person:{key}" for key in _get_conflict_keys(cells, person, organisation, identities)
        ]
        self._compare_fields(plan, cells, person, line_result)
        self._compare_custom_values(plan, cells, person)
        self._compare_emails(plan, cells, person, recorded, line_result)
        self._compare_affiliation(plan, cells, person, organisation, recorded, line_result)
        if line_result.is_rejected:
            return
        line_result.object_id = plan.person
        has_changes = plan.fields or plan.lists or plan.emails or plan.post
        if person is None:
            line_result.state = State.NEW
        else:
            line_result.state = State.CHANGED if has_changes else State.UNCHANGED
        line_result.values = vars(plan)

    def _compare_fields(
        self, plan: PersonPlan, cells: dict, person: Person | None, line_result: LineResult
    ) -> None:
        _check_name(cells, person, line_result)
        for name in (*TEXT_FIELDS, "palliative_care"):
            current = getattr(person, name, None)
            # A line that gives the reference of a person may correct the case of their name.
            is_exact = name in NAME_FIELDS and bool(cells.get("person_reference"))
            if name in cells and not _is_same_value(name, cells[name], current, is_exact):
                plan.fields[name] = [current, cells[name]]
        if rpps := cells.get("rpps"):
            if person is None or person.rpps is None:
                plan.fields["rpps"] = [None, rpps]
            elif person.rpps != rpps:
                line_result.add_error(
                    f"La fiche de « {person} » ({person.reference}) a un autre n° RPPS : corrigez-le sur "
                    "cette fiche.",
                    "N° RPPS",
                    rpps,
                )
        for name in ("professions", "specialties"):
            before = sorted(item.pk for item in getattr(person, name).all()) if person else []
            if name in cells and (cells[name] or []) != before:
                plan.lists[name] = [before, cells[name] or []]

    def _compare_custom_values(self, plan: PersonPlan, cells: dict, person: Person | None) -> None:
        stored = person.custom_values if person else {}
        if (custom_values := self.resource.pop_custom_values(cells, person)) not in (None, stored):
            plan.fields["custom_values"] = [stored, custom_values]

    def _compare_emails(
        self,
        plan: PersonPlan,
        cells: dict,
        person: Person | None,
        recorded: ExistingPeople,
        line_result: LineResult,
    ) -> None:
        existing = {email.address for email in person.emails.all()} if person else set()
        plan.emails = [address for address in cells.get("emails") or () if address not in existing]
        if (
            plan.emails
            and person
            and person.preferred_contact
            and person.preferred_contact.is_unverified_third_party
        ):
            line_result.add_warning(
                f"Le réseau ne lui écrira plus à {person.preferred_email}, adresse fournie uniquement par "
                "un adhérent ou un candidat. Un e-mail y sera envoyé pour le signaler.",
                "Adresses e-mail",
            )
        for address in plan.emails:
            if others := [owner for owner in recorded.with_email[address] if owner != person]:
                line_result.add_warning(
                    f"Cette adresse est aussi celle de « {others[0]} » ({others[0].reference}) : si c’est la "
                    "même personne, indiquez sa référence.",
                    "Adresses e-mail",
                    address,
                )

    def _compare_affiliation(
        self,
        plan: PersonPlan,
        cells: dict,
        person: Person | None,
        organisation: Organisation | None,
        recorded: ExistingPeople,
        line_result: LineResult,
    ) -> None:
        if organisation is None:
            describes_post = any(map(cells.get, (*AFFILIATION_FIELDS, "start_on", "end_on")))
            if describes_post and not any(map(cells.get, ORGANISATION_FIELDS)):
                line_result.add_error(
                    "Indiquez l’organisation de ce poste : son nom, ou l’un de ses numéros.",
                    ORGANISATION_REFERENCE_COLUMN,
                )
            return
        if line_result.has_error_in([self.columns[name].column_name for name in ("start_on", "end_on")]):
            return
        imported = AffiliationData(
            organisation.pk,
            cells.get("function") or "",
            cells.get("start_on"),
            cells.get("end_on"),
            cells.get("service") or "",
            cells.get("practice_mode") or "",
        )
        outcome = compare_affiliation(recorded.get_affiliations(person), imported)
        for reason in outcome.reasons:
            line_result.add_error(reason)
        if outcome.to_create or outcome.changes:
            affiliation = outcome.target or outcome.to_create
            plan.post = _serialize_dates(vars(affiliation)) | {
                "name": str(organisation),
                "changes": {name: _serialize_dates(pair) for name, pair in outcome.changes.items()},
            }


def _check_name(cells: dict, person: Person | None, line_result: LineResult) -> None:
    if not cells.get("last_name") and (person is None or "last_name" in cells):
        line_result.add_error("Le nom est obligatoire.", "Nom")
    elif person is None and is_placeholder_name(line_result.title):
        line_result.add_error("Ce n’est pas le nom d’une personne.", "Nom", line_result.title)
    elif person is None and not cells.get("first_name"):
        line_result.add_warning("Le prénom est vide : vérifiez qu’il ne s’agit pas d’un oubli.", "Prénom")


def _get_identities(cells: dict) -> list[str]:
    """Return the keys that group lines about one new person: RPPS number, then first address with name."""
    by_rpps = [f"{RPPS_IDENTITY_PREFIX}{cells['rpps']}"] if cells.get("rpps") else []
    by_email = [f"email:{cells['emails'][0]} {get_name_key(cells)}"] if cells.get("emails") else []
    return by_rpps + by_email


def _get_conflict_keys(
    cells: dict, person: Person | None, organisation: Organisation | None, identities: list[str]
) -> list[str | int]:
    """Return the keys that two lines share if they may be about the same person."""
    if person:
        return [*identities, person.pk]
    organisation_id = organisation.pk if organisation else None
    return [*identities, f"{get_name_key(cells)}/{organisation_id}"]


def _is_same_value(name: str, value: object, current: object, is_exact: bool = False) -> bool:
    if name in NAME_FIELDS and not is_exact:
        return is_same_spelling(value or "", current or "")
    if name == "phone":
        return _normalize_phone(value) == _normalize_phone(current)
    return (value or "") == (current or "")


def _normalize_phone(phone: str | None) -> str:
    return "".join(character for character in phone or "" if character.isalnum())


def _serialize_dates(values: dict | list) -> dict | list:
    if isinstance(values, dict):
        return {name: _serialize_dates([value])[0] for name, value in values.items()}
    return [value.isoformat() if hasattr(value, "isoformat") else value for value in values]


def _describe_affiliation(affiliation: dict, columns: Mapping[str, Column]) -> list[tuple[str, str, str]]:
    """Return the (label, old value, new value) preview lines for a new or changed affiliation."""
    if affiliation["key"] is None:
        parts = [affiliation["name"], affiliation["function"], affiliation["service"]]
        parts.append(dict(Affiliation.PracticeMode.choices).get(affiliation["practice_mode"]))
        parts.append(format_since(date.fromisoformat(affiliation["start_on"])))
        if affiliation["end_on"]:
            parts.append(f"jusqu’au {columns['end_on'].display(affiliation['end_on'])}")
        return [("Poste", "", ", ".join(filter(None, parts)))]
    shown = format_changes_for_display(affiliation["changes"], columns)
    return [(f"{affiliation['name']} : {columns[name].column_name}", *pair) for name, pair in shown.items()]
