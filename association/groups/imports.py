"""Spreadsheet imports for working groups."""

from collections.abc import Iterable

from django.db.models import Min, QuerySet
from import_export import resources

from association.groups.models import GroupMeeting, GroupRole, StatusPeriod, WorkingGroup
from association.groups.services.invitations import sync_invitations
from association.groups.services.roles import roles
from association.organisations.imports.organisation_matching import IDENTIFIER_FIELDS
from association.people.imports.shared_columns import behalf_columns, person_columns, term_columns
from association.people.imports.terms import TermFormat, TermReader
from association.people.models import User
from cms.core.dated import today
from cms.core.models import AuditEntry
from cms.imports.audit_entries import ImportAuditBuilder
from cms.imports.columns import Column
from cms.imports.formats import INFO, WrittenRows
from cms.imports.models import ImportEffect, ImportRow
from cms.imports.records import State
from cms.imports.widgets import AmbiguousCellError, ChoiceCellWidget, LookupCellWidget, TextCellWidget


class GroupRoleResource(resources.Resource):
    """The columns of the spreadsheet. A row gives a person's role in a group, with its dates."""

    group = Column(
        "Groupe",
        "group_id",
        widget=LookupCellWidget(
            WorkingGroup,
            by=("name", "slug"),
            missing="Aucun groupe ne s’appelle « {} ».",
            ask_if_unknown=True,
        ),
        required=True,
        help="Le nom du groupe, comme dans la liste. Si la cellule est vide, la ligne est ignorée.",
        example="Thorax",
        aliases=("groupe de travail", "nom du groupe"),
    )
    person_reference, rpps, email, person, first_name = person_columns()
    role = Column(
        "Rôle",
        "role",
        widget=ChoiceCellWidget(GroupRole.Role, ask_if_unknown=True),
        required=True,
        help=", ".join(GroupRole.Role.labels) + ".",
        example="Membre",
    )
    start_on, end_on = term_columns("la personne a ce rôle")
    reference, finess, siret, rna, organisation = behalf_columns(
        "L’organisation représentée : sa référence (O00012) ou l’un des trois numéros suivants. Par défaut, "
        "celle du poste principal."
    )
    decision = Column(
        "Désigné par",
        "decision",
        widget=TextCellWidget(200),
        help="La décision, et sa date.",
        example="Élu par le groupe",
    )


class RolesFormat(TermFormat):
    """The import format for the site's own spreadsheet of group roles."""

    name = "group-roles"
    label = "Groupes de travail (notre tableur)"
    description = (
        "Rôles des personnes dans les groupes, avec leurs dates. Les groupes et les personnes doivent déjà "
        "être enregistrés. Un rôle existant est reconnu par le groupe, la personne, le rôle et la date de "
        "début."
    )
    model = GroupRole
    terms = roles
    resource_class = GroupRoleResource
    singular_noun = "rôle"
    plural_noun = "rôles"
    is_noun_feminine = False
    record_noun = "le rôle"
    icon = "group"
    prefetched_relations = ("group__periods", "person")
    match_fields = ("group", "person", "role", "start_on")
    updatable_fields = ("end_on", "organisation", "decision")
    required_fields = {
        "group": "Indiquez le groupe.",
        "role": "Indiquez le rôle.",
        "start_on": "Indiquez depuis quand.",
    }

    def get_reader(self, headings):
        return RoleReader(self, headings)

    def get_field_values(self, cells, line_result, known):
        person = known.person(cells, line_result)
        values = {name: cells.get(name) for name in ("group", "role", "start_on")}
        values["person"] = person.pk if person else None
        values |= {name: cells[name] for name in ("end_on", "decision") if name in cells}
        if any(name in cells for name in IDENTIFIER_FIELDS):
            has_organisation = any(cells.get(name) for name in IDENTIFIER_FIELDS)
            organisation = known.organisation(cells, line_result) if has_organisation else None
            values["organisation"] = organisation.pk if organisation else None
        return values

    def get_new_values(self, row):
        source = {"source": f"Import du {today():%d/%m/%Y}"} if row.state == State.NEW else {}
        return super().get_new_values(row) | source

    def get_preview_warnings(self, rows: QuerySet[ImportRow]) -> list[str]:
        warnings = super().get_preview_warnings(rows)
        group_ids = {values.get("group") for values in rows.values_list("values", flat=True)}
        if GroupMeeting.objects.awaited().filter(group__in=group_ids).exists():
            warnings.append(
                "Des réunions sont déjà convoquées : les personnes qui entrent dans leur groupe recevront "
                "l’invitation par e-mail, et celles qui le quittent une annulation."
            )
        return warnings

    def write(self, rows: list[ImportRow], audit_builder: ImportAuditBuilder) -> WrittenRows:
        written = super().write(rows, audit_builder)
        self._sync_invitations(self._get_convening_groups(written.effects), audit_builder.user)
        return written

    def restore(self, effects: list[ImportEffect], audit_builder: ImportAuditBuilder) -> list[AuditEntry]:
        groups = self._get_convening_groups(effects)
        entries = super().restore(effects, audit_builder)
        self._sync_invitations(groups, audit_builder.user)
        return entries

    def _get_convening_groups(self, effects: Iterable[ImportEffect]) -> list[WorkingGroup]:
        """Return the groups of the imported roles that have convened a future meeting."""
        groups = WorkingGroup.objects.filter(
            roles__in=[effect.object_id for effect in effects],
            pk__in=GroupMeeting.objects.awaited().values("group"),
        )
        return list(groups.distinct())

    def _sync_invitations(self, groups: Iterable[WorkingGroup], user: User | None) -> None:
        for group in groups:
            sync_invitations(group=group, user=user)


class RoleReader(TermReader):
    """The row reader for group roles.

    A row without a group is skipped, as a list of people may give a group for only some of them. If a role
    starts before its group does, the user is asked whether to use the group's start date.
    """

    def __init__(self, term_format, headings):
        super().__init__(term_format, headings)
        start_dates = StatusPeriod.objects.order_by().values_list("group").annotate(Min("start_on"))
        self.first_days = dict(start_dates)

    def is_optional_column(self, column):
        return column is self.columns["group"] or super().is_optional_column(column)

    def clean(self, line, line_result):
        values = super().clean(line, line_result)
        group_start = self.first_days.get(values.get("group"))
        role_start = values.get("start_on")
        if group_start and role_start and role_start < group_start:
            group = self.columns["group"].display(values["group"])
            day = self.columns["start_on"].display(role_start)
            question = AmbiguousCellError(
                f"Ce groupe n’existe que depuis le {group_start:%d/%m/%Y} : utiliser cette date ? Sinon, "
                "corrigez d’abord la date de création du groupe.",
                [self.columns["start_on"].display(group_start)],
            )
            values |= self.resolve_ambiguous_cell("start_on", f"{group}, {day}", question, line_result)
        return values

    def compare(self, line_results, cells_list):
        grouped = []
        for line_result, cells in zip(line_results, cells_list, strict=True):
            if "group" in cells or line_result.has_error_in((self.columns["group"].column_name,)):
                grouped.append((line_result, cells))
            else:
                line_result.messages = []
                line_result.state = State.UNCHANGED
                line_result.title = cells.get("person", "")[:250]
                line_result.add_message(INFO, "Aucun groupe : la ligne est ignorée.")
        if grouped:
            super().compare(*zip(*grouped, strict=True))
