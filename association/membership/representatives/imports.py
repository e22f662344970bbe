"""The representatives of the members' workbook."""

from import_export import resources

from association.membership.representatives.models import Representative
from association.membership.representatives.services import (
    notify_holders_of_changes,
    representatives,
    revoke_stale_signing_links,
)
from association.people.imports.shared_columns import organisation_columns, person_columns
from association.people.imports.terms import TermFormat
from cms.imports.columns import Column
from cms.imports.widgets import ChoiceCellWidget, DateCellWidget


class RepresentativeResource(resources.Resource):
    """The cells that the workbook supplies: who represents which organisation, and since when."""

    reference = organisation_columns()[0]
    person_reference = person_columns()[0]
    kind = Column("Qualité", "kind", widget=ChoiceCellWidget(Representative.Kind))
    start_on = Column("À partir du", "start_on", widget=DateCellWidget())


class RepresentativesFormat(TermFormat):
    """The part of the workbook that designates representatives. A new holder replaces the current one."""

    name = "representatives"
    model = Representative
    terms = representatives
    resource_class = RepresentativeResource
    record_noun = "le représentant"
    prefetched_relations = ("organisation", "person")
    match_fields = ("organisation", "person", "start_on")
    updatable_fields = ("kind", "start_on", "end_on")
    required_fields = {"start_on": "Indiquez depuis quand."}

    def get_field_values(self, cells, line_result, known):
        organisation = known.organisation(cells, line_result)
        person = known.person(cells, line_result, organisation)
        values = {
            "organisation": organisation.pk if organisation else None,
            "person": person.pk if person else None,
        }
        return values | {name: cells[name] for name in self.updatable_fields if name in cells}

    def write(self, rows, audit_builder):
        organisations = {row.values["organisation"] for row in rows}
        with notify_holders_of_changes(organisations):
            written = super().write(rows, audit_builder)
        revoke_stale_signing_links(organisations)
        return written

    def restore(self, effects, audit_builder):
        organisations = {effect.row.values["organisation"] for effect in effects}
        with notify_holders_of_changes(organisations):
            entries = super().restore(effects, audit_builder)
        revoke_stale_signing_links(organisations)
        return entries
