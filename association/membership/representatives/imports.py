"""Spreadsheet imports for the representatives of members."""

from import_export import resources

from association.membership.representatives.models import Representative
from association.membership.representatives.services import (
    notify_holders_of_changes,
    representatives,
    revoke_stale_signing_links,
)
from association.people.imports.shared_columns import organisation_columns, person_columns, term_columns
from association.people.imports.terms import TermFormat
from cms.imports.columns import Column
from cms.imports.widgets import ChoiceCellWidget, TextCellWidget


class RepresentativeResource(resources.Resource):
    """The columns of the spreadsheet. A row says who represents which organisation, and when."""

    reference, finess, siret, rna, organisation, city = organisation_columns()
    person_reference, rpps, email, person, first_name = person_columns()
    kind = Column(
        "Qualité",
        "kind",
        widget=ChoiceCellWidget(Representative.Kind, ask_if_unknown=True),
        required=True,
        help="Titulaire ou Suppléant.",
        example="Titulaire",
    )
    start_on, end_on = term_columns("la personne représente")
    decision = Column(
        "Désigné par",
        "decision",
        widget=TextCellWidget(200),
        help="La lettre ou la décision, et sa date.",
        example="Lettre de la direction du 5 janvier 2024",
    )


class RepresentativesFormat(TermFormat):
    """The import format for the site's own spreadsheet of representatives."""

    name = "representatives"
    label = "Représentants (notre tableur)"
    description = (
        "Importe les représentants des adhérents, titulaires et suppléants. Les organisations et les "
        "personnes doivent déjà être enregistrées. Un nouveau titulaire remplace le précédent à la même "
        "date. Le titulaire actuel est prévenu par e-mail des changements."
    )
    model, terms = Representative, representatives
    resource_class = RepresentativeResource
    singular_noun, plural_noun = "représentant", "représentants"
    is_noun_feminine = False
    record_noun = "le représentant"
    icon = "user"
    prefetched_relations = ("organisation", "person")
    match_fields = ("organisation", "person", "start_on")
    updatable_fields = ("kind", "start_on", "end_on", "decision")
    required_fields = {
        "start_on": "Indiquez depuis quand.",
        "kind": "Indiquez la qualité : titulaire ou suppléant.",
    }

    def get_field_values(self, cells, line_result, known):
        organisation = known.organisation(cells, line_result)
        person = known.person(cells, line_result, organisation)
        values = {"organisation": organisation and organisation.pk, "person": person and person.pk}
        return values | {name: cells[name] for name in self.updatable_fields if name in cells}

    def warn(self, record, known, line_result):
        if (record.person_id, record.organisation_id) not in known.works:
            line_result.add_warning(
                f"{record.person} n’a pas de poste dans cette organisation : vérifiez-le."
            )
        super().warn(record, known, line_result)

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
