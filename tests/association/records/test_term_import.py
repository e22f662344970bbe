"""Spreadsheet import of dated terms of office: parsing, preview, confirmation and undo."""

from dataclasses import dataclass
from datetime import date

import pytest
from django.db.models import Model
from django.urls import reverse

from association.groups.services import groups
from association.groups.services.roles import roles
from association.people.models import PersonEmail
from association.people.services import emails, own_profile
from association.records.term_services import TermService
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.imports.answers import answer_row_questions
from cms.imports.columns import SKIP_CELL_MARKER
from cms.imports.confirmation import StaleRowsError, confirm
from cms.imports.formats import get_format
from cms.imports.reading import FileLine
from cms.imports.undo import ImportUndoBlockedError, undo
from demo.association.people.identities import make_rpps
from tests import factories
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import count_states, get_row_messages, join_row_messages, upload
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@dataclass
class TermSpreadsheet:
    """A spreadsheet format and the record that its rows belong to.

    `roles` holds two roles as users type them, `cells` identifies the record, and `twice` is the error for a
    second term that conflicts with the first.
    """

    name: str
    label: str
    service: TermService
    of: Model
    cells: dict
    roles: tuple[str, str]
    twice: str

    def line(self, person, role=0, since="01/04/2024", **cells):
        """Return a row as {heading: cell}. `role` is an index into `roles`, or the cell's text."""
        defaults = {
            "Personne : référence": person.reference,
            "Rôle": self.roles[role] if isinstance(role, int) else role,
            "À partir du": since,
            "Jusqu’au": "",
            "Désigné par": "Lettre de mars",
        }
        return self.cells | defaults | cells

    def staged(self, *lines):
        headings = list(dict.fromkeys(heading for line in lines for heading in line))
        return upload(
            self.name, [headings, *([line.get(column, "") for column in headings] for line in lines)]
        )

    def imported(self, *lines):
        batch = self.staged(*lines)
        confirm(batch=batch, user=None)
        return batch

    @property
    def rows(self):
        return self.service.model.objects.order_by("pk")

    def refused(self, *args, **cells):
        """Assert that the row is rejected, and return its error messages."""
        row = self.staged(self.line(*args, **cells)).rows.get()
        assert row.state == "refused"
        return " ".join(get_row_messages(row)).replace("\u00a0", " ")


@shared_fixture
def thorax():
    label = "Groupes de travail (notre tableur)"
    kinds = ("Membre", "expert")
    group = factories.create_working_group(name="Thorax")
    return TermSpreadsheet(
        "group-roles",
        label,
        roles,
        group,
        {"Groupe": "THORAX"},
        kinds,
        "la personne occupe déjà cette fonction à cette date",
    )


@shared_fixture
def anne():
    return factories.create_person(first_name="Anne", last_name="Martin", email="anne@clinique.invalid")


@shared_fixture
def eva():
    return factories.create_person(first_name="Éva", last_name="Durand", email="eva@clinique.invalid")


def test_row_creates_term(thorax, anne):
    batch = thorax.staged(thorax.line(anne))
    row = batch.rows.get()
    assert (row.state, row.title, row.has_warning) == ("new", f"Anne Martin, {thorax.of}", False)
    assert not thorax.rows.exists()
    confirm(batch=batch, user=None)
    term = thorax.rows.get()
    assert (term.person, getattr(term, thorax.service.parent_field)) == (anne, thorax.of)
    assert getattr(term, thorax.service.role_field) in ("holder", "member")
    assert (term.start_on, term.end_on, term.decision) == (date(2024, 4, 1), None, "Lettre de mars")
    entry = AuditEntry.objects.for_instance(term).get()
    assert (entry.action, entry.data["import"]) == (thorax.service.designate_action, batch.pk)


def test_reimporting_same_file_changes_nothing(thorax, anne, eva):
    on_behalf_cells = {"Au titre de : FINESS": "310000484"}
    factories.OrganisationFactory(finess="310000484")
    lines = [thorax.line(anne), thorax.line(eva, 1, "01/05/2024", **on_behalf_cells)]
    thorax.imported(*lines)
    assert count_states(thorax.staged(*lines)) == {"unchanged": 2}
    headings, rows = get_format(thorax.name).export_rows()
    reimport = upload(thorax.name, [headings, *[list(map(str, row)) for row in rows]])
    assert count_states(reimport) == {"unchanged": 2}


def test_row_ends_or_corrects_existing_term(thorax, anne):
    thorax.imported(thorax.line(anne))
    batch = thorax.imported(thorax.line(anne, **{"Jusqu’au": "31/12/2025", "Désigné par": ""}))
    assert count_states(batch) == {"changed": 1}
    row = thorax.rows.get()
    assert (row.end_on, row.decision) == (date(2026, 1, 1), "Lettre de mars"), "an empty cell says nothing"
    headings, (exported,) = get_format(thorax.name).export_rows()
    assert exported[headings.index("Jusqu’au")] == "31/12/2025"
    thorax.imported(thorax.line(anne, **{"Jusqu’au": "(vide)"}))
    assert thorax.rows.get().end_on is None


@pytest.mark.parametrize(
    ("cells", "error"),
    [
        ({"Personne : référence": "P99999"}, "Aucune personne enregistrée"),
        ({"Personne : référence": ""}, "Indiquez la personne"),
        ({"Personne : référence": "", "Adresse e-mail": "personne@x.invalid"}, "Aucune personne"),
        ({"Personne : référence": "Anne"}, "s’écrit P suivi du numéro"),
        ({"À partir du": ""}, "Indiquez depuis quand"),
        ({"Jusqu’au": "31/03/2024"}, "doit être postérieure"),
    ],
)
def test_invalid_row_is_rejected_with_reason(thorax, anne, cells, error):
    assert error in thorax.refused(anne, **cells)


@pytest.mark.parametrize(
    ("cells", "error"),
    [
        ({"Rôle": ""}, "Indiquez le rôle"),
        ({"Au titre de : FINESS": "310000484"}, "Aucune organisation enregistrée"),
    ],
)
def test_group_roles_report_their_specific_errors(thorax, anne, cells, error):
    assert error in thorax.refused(anne, **cells)


def test_people_list_imports_optional_and_backdated_group_roles(thorax, anne, eva):
    """Rows may have no group, another name for a group, or a year before the group was recorded."""
    lines = [
        thorax.line(anne, since="01/01/2019", Groupe="RCP thorax"),
        thorax.line(eva, since="01/01/2019"),
        thorax.line(eva, Groupe=""),
        thorax.line(anne, Groupe="Conseil d’administration"),
    ]
    batch = thorax.staged(*lines)
    assert count_states(batch) == {"asked": 3, "unchanged": 1}
    answer_row_questions(batch=batch, answers={(5, 0): SKIP_CELL_MARKER})
    for _ in range(2):
        values = {
            (row.line, rank): message["choices"][0][0]
            for row in batch.rows.filter(state="asked")
            for rank, message in enumerate(row.messages)
        }
        answer_row_questions(batch=batch, answers=values)
    assert count_states(batch) == {"new": 2, "unchanged": 2}
    confirm(batch=batch, user=None)
    assert {row.person for row in thorax.rows} == {anne, eva}


def test_conflicting_row_error_names_other_row(thorax, anne, eva):
    second = anne
    batch = thorax.staged(thorax.line(anne, since="01/01/2025"), thorax.line(second, since="01/01/2024"))
    assert f"À la ligne 2, {thorax.twice}" in join_row_messages(batch.rows.get(line=3))


def test_change_since_preview_blocks_confirmation(thorax, anne, eva):
    batch = thorax.staged(thorax.line(anne))
    person = anne
    role = "member"
    values = {
        thorax.service.parent_field: thorax.of,
        thorax.service.role_field: role,
        "start_on": date(2024, 1, 1),
    }
    thorax.service.designate(person=person, **values)
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=None)
    assert thorax.rows.get().person == person


def test_import_can_be_undone_only_while_unmodified(thorax, anne, eva):
    thorax.imported(thorax.line(anne))
    before = list(thorax.rows.values())
    lines = [thorax.line(anne, **{"Jusqu’au": "01/01/2026"}), thorax.line(eva, 1)]
    undo(batch=thorax.imported(*lines), user=None)
    assert list(thorax.rows.values()) == before
    batch = thorax.imported(*lines)
    thorax.service.end(row=thorax.rows.get(person=eva), on=date(2025, 1, 1))
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=batch, user=None)
    assert "a été modifié depuis" in " ".join(blocked.value.reasons)
    assert thorax.rows.count() == 2


def test_import_is_offered_to_permitted_users(staff_client, thorax, anne):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    assert thorax.label in get_html(client.get(reverse("imports:index")))
    hospital = factories.OrganisationFactory(display_name="Hôpital des Essais")
    on_behalf_cells = {"Au titre de : référence": hospital.reference}
    page = get_html(
        client.get(reverse("imports:batch", args=[thorax.staged(thorax.line(anne, **on_behalf_cells)).pk]))
    )
    for text in ("Anne Martin", str(thorax.of), *(["Hôpital des Essais"] if on_behalf_cells else [])):
        assert text in page, text


@pytest.mark.parametrize(
    "cells",
    [{"Adresse e-mail": "Anne@Clinique.invalid"}, {"N° RPPS": make_rpps(0)}],
    ids=["address", "number"],
)
def test_people_are_found_by_their_other_identifiers(thorax, anne, cells):
    anne.rpps = make_rpps(0)
    anne.save()
    without_references = {"Personne : référence": ""}
    thorax.imported(thorax.line(anne, **without_references, **cells))
    assert thorax.rows.get().person == anne


def test_shared_email_matches_nobody(thorax, anne):
    factories.create_person(email="anne@clinique.invalid")
    address = {"Adresse e-mail": "anne@clinique.invalid"}
    error = thorax.refused(anne, **address, **{"Personne : référence": ""})
    assert "Plusieurs personnes ont cette adresse" in error
    assert thorax.staged(thorax.line(anne, **address)).rows.get().state == "new"


def test_represented_organisation_is_found_by_identifier(thorax, anne):
    hospital = factories.OrganisationFactory(finess="310781406")
    thorax.imported(thorax.line(anne, **{"Au titre de : FINESS": "310781406"}))
    assert thorax.rows.get().organisation == hospital
    batch = thorax.imported(thorax.line(anne, **{"Au titre de : FINESS": "(vide)"}))
    assert count_states(batch) == {"changed": 1}
    assert thorax.rows.get().organisation is None


def test_duplicate_role_and_role_in_closed_group_are_rejected(thorax, anne):
    thorax.imported(thorax.line(anne))
    assert "a déjà ce rôle" in thorax.refused(anne, since="01/06/2024")
    groups.close(group=thorax.of, on=date(2025, 1, 1))
    assert "Le groupe n’existe pas" in thorax.refused(anne, 1)


def test_query_count_is_independent_of_row_count(thorax, django_assert_max_num_queries):
    people = [factories.create_person(email=f"p{index}@chu.invalid") for index in range(40)]
    for subset in (people[:2], people):
        lines = [thorax.line(person) for person in subset]
        reader = get_format("group-roles").get_reader(list(lines[0]))
        with django_assert_max_num_queries(14):
            results = reader.read([FileLine(number, cells) for number, cells in enumerate(lines, start=2)])
            assert {result.state for result in results} == {"new"}


def test_self_entered_identifiers_match_nobody(thorax):
    """Otherwise a user who entered a hospital director's address or number could vote for the hospital."""
    account = factories.UserFactory(email="moi@exemple.invalid")
    intruder = factories.create_person(email=account.email, user=account)
    emails.add_email(person=intruder, address="directrice@clinique.invalid", source=PersonEmail.FROM_SPACE)
    own_profile.edit_own_profile(person=intruder, user=account, rpps=make_rpps(7))
    for cells in ({"Adresse e-mail": "directrice@clinique.invalid"}, {"N° RPPS": make_rpps(7)}):
        batch = thorax.staged(thorax.line(intruder, **{"Personne : référence": ""}, **cells))
        assert count_states(batch) == {"refused": 1}
    assert "sans vérification" in str(batch.rows.get().messages)
    assert count_states(thorax.staged(thorax.line(intruder, **{"N° RPPS": make_rpps(7)}))) == {"new": 1}
