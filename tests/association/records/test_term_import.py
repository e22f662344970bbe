"""Spreadsheet import of dated terms of office: parsing, preview, confirmation and undo."""

from dataclasses import dataclass
from datetime import date

import pytest
from django.db.models import Model
from django.urls import reverse

from association.groups.services import groups
from association.groups.services.roles import roles
from association.membership.models import SigningLink
from association.membership.representatives.services import representatives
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
from demo.people import rpps
from tests import factories
from tests.cms.backoffice.forms import shown
from tests.cms.imports.files import join_row_messages, states, texts, upload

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
        heading = "Rôle" if "Groupe" in self.cells else "Qualité"
        defaults = {
            "Personne : référence": person.reference,
            heading: self.roles[role] if isinstance(role, int) else role,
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
        return " ".join(texts(row)).replace("\u00a0", " ")


@pytest.fixture
def clinic(db):
    organisation = factories.OrganisationFactory(display_name="Clinique des Essais", finess="310781406")
    cells = {"Organisation : référence": organisation.reference}
    label, kinds = "Représentants (notre tableur)", ("Titulaire", "Suppléant")
    return TermSpreadsheet(
        "representatives",
        label,
        representatives,
        organisation,
        cells,
        kinds,
        "cette fonction est déjà occupée à cette date",
    )


@pytest.fixture
def thorax(db):
    label, kinds = "Groupes de travail (notre tableur)", ("Membre", "expert")
    group = factories.working_group(name="Thorax")
    return TermSpreadsheet(
        "group-roles",
        label,
        roles,
        group,
        {"Groupe": "THORAX"},
        kinds,
        "la personne occupe déjà cette fonction à cette date",
    )


@pytest.fixture(params=["clinic", "thorax"])
def term_format(request):
    return request.getfixturevalue(request.param)


@pytest.fixture
def anne(db):
    return factories.person(first_name="Anne", last_name="Martin", email="anne@clinique.invalid")


@pytest.fixture
def eva(db):
    return factories.person(first_name="Éva", last_name="Durand", email="eva@clinique.invalid")


def test_row_creates_term(term_format, anne):
    if term_format.name == "representatives":
        factories.affiliation(anne, term_format.of)
    batch = term_format.staged(term_format.line(anne))
    row = batch.rows.get()
    assert (row.state, row.title, row.has_warning) == ("new", f"Anne Martin, {term_format.of}", False)
    assert not term_format.rows.exists()
    confirm(batch=batch, user=None)
    term = term_format.rows.get()
    assert (term.person, getattr(term, term_format.service.parent_field)) == (anne, term_format.of)
    assert getattr(term, term_format.service.role_field) in ("holder", "member")
    assert (term.start_on, term.end_on, term.decision) == (date(2024, 4, 1), None, "Lettre de mars")
    entry = AuditEntry.objects.for_instance(term).get()
    assert (entry.action, entry.data["import"]) == (term_format.service.designate_action, batch.pk)


def test_reimporting_same_file_changes_nothing(term_format, anne, eva):
    on_behalf_cells = {"Au titre de : FINESS": "310000484"} if term_format.name == "group-roles" else {}
    factories.OrganisationFactory(finess="310000484")
    lines = [term_format.line(anne), term_format.line(eva, 1, "01/05/2024", **on_behalf_cells)]
    term_format.imported(*lines)
    assert states(term_format.staged(*lines)) == {"unchanged": 2}
    headings, rows = get_format(term_format.name).export_rows()
    reimport = upload(term_format.name, [headings, *[list(map(str, row)) for row in rows]])
    assert states(reimport) == {"unchanged": 2}


def test_row_ends_or_corrects_existing_term(term_format, anne):
    term_format.imported(term_format.line(anne))
    batch = term_format.imported(term_format.line(anne, **{"Jusqu’au": "31/12/2025", "Désigné par": ""}))
    assert states(batch) == {"changed": 1}
    row = term_format.rows.get()
    assert (row.end_on, row.decision) == (date(2026, 1, 1), "Lettre de mars"), "an empty cell says nothing"
    headings, (exported,) = get_format(term_format.name).export_rows()
    assert exported[headings.index("Jusqu’au")] == "31/12/2025"
    term_format.imported(term_format.line(anne, **{"Jusqu’au": "(vide)"}))
    assert term_format.rows.get().end_on is None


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
def test_invalid_row_is_rejected_with_reason(term_format, anne, cells, error):
    assert error in term_format.refused(anne, **cells)


@pytest.mark.parametrize(
    ("name", "cells", "error"),
    [
        ("clinic", {"Organisation : référence": "O99999"}, "Aucune organisation enregistrée"),
        ("clinic", {"Organisation : référence": ""}, "Indiquez l’organisation"),
        ("clinic", {"Qualité": ""}, "Indiquez la qualité"),
        ("thorax", {"Rôle": ""}, "Indiquez le rôle"),
        ("thorax", {"Au titre de : FINESS": "310000484"}, "Aucune organisation enregistrée"),
    ],
)
def test_each_format_reports_its_specific_errors(request, anne, name, cells, error):
    assert error in request.getfixturevalue(name).refused(anne, **cells)


def test_people_list_imports_optional_and_backdated_group_roles(thorax, anne, eva):
    """Rows may have no group, another name for a group, or a year before the group was recorded."""
    lines = [
        thorax.line(anne, since="01/01/2019", Groupe="RCP thorax"),
        thorax.line(eva, since="01/01/2019"),
        thorax.line(eva, Groupe=""),
        thorax.line(anne, Groupe="Conseil d’administration"),
    ]
    batch = thorax.staged(*lines)
    assert states(batch) == {"asked": 3, "unchanged": 1}
    answer_row_questions(batch=batch, answers={(5, 0): SKIP_CELL_MARKER})
    for _ in range(2):
        values = {
            (row.line, rank): message["choices"][0][0]
            for row in batch.rows.filter(state="asked")
            for rank, message in enumerate(row.messages)
        }
        answer_row_questions(batch=batch, answers=values)
    assert states(batch) == {"new": 2, "unchanged": 2}
    confirm(batch=batch, user=None)
    assert {row.person for row in thorax.rows} == {anne, eva}


def test_conflicting_row_error_names_other_row(term_format, anne, eva):
    second = anne if term_format.name == "group-roles" else eva
    batch = term_format.staged(
        term_format.line(anne, since="01/01/2025"), term_format.line(second, since="01/01/2024")
    )
    assert f"À la ligne 2, {term_format.twice}" in join_row_messages(batch.rows.get(line=3))


def test_change_since_preview_blocks_confirmation(term_format, anne, eva):
    batch = term_format.staged(term_format.line(anne))
    person, role = (anne, "member") if term_format.name == "group-roles" else (eva, "holder")
    values = {
        term_format.service.parent_field: term_format.of,
        term_format.service.role_field: role,
        "start_on": date(2024, 1, 1),
    }
    term_format.service.designate(person=person, **values)
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=None)
    assert term_format.rows.get().person == person


def test_import_can_be_undone_only_while_unmodified(term_format, anne, eva):
    term_format.imported(term_format.line(anne))
    before = list(term_format.rows.values())
    lines = [term_format.line(anne, **{"Jusqu’au": "01/01/2026"}), term_format.line(eva, 1)]
    undo(batch=term_format.imported(*lines), user=None)
    assert list(term_format.rows.values()) == before
    batch = term_format.imported(*lines)
    term_format.service.end(row=term_format.rows.get(person=eva), on=date(2025, 1, 1))
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=batch, user=None)
    assert "a été modifié depuis" in " ".join(blocked.value.reasons)
    assert term_format.rows.count() == 2


def test_import_is_offered_to_permitted_users(staff_client, term_format, anne):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    assert term_format.label in shown(client.get(reverse("imports:index")))
    hospital = factories.OrganisationFactory(display_name="Hôpital des Essais")
    on_behalf_cells = (
        {"Au titre de : référence": hospital.reference} if term_format.name == "group-roles" else {}
    )
    page = shown(
        client.get(
            reverse("imports:batch", args=[term_format.staged(term_format.line(anne, **on_behalf_cells)).pk])
        )
    )
    for text in ("Anne Martin", str(term_format.of), *(["Hôpital des Essais"] if on_behalf_cells else [])):
        assert text in page, text


# --- representatives ---------------------------------------------------------------


@pytest.mark.parametrize(
    "cells", [{"Adresse e-mail": "Anne@Clinique.invalid"}, {"N° RPPS": rpps(0)}], ids=["address", "number"]
)
def test_people_and_organisations_are_found_by_their_other_identifiers(clinic, anne, cells):
    anne.rpps = rpps(0)
    anne.save()
    without_references = {
        "Organisation : référence": "",
        "Personne : référence": "",
        "N° FINESS": "310781406",
    }
    clinic.imported(clinic.line(anne, **without_references, **cells))
    assert clinic.rows.get().person == anne


def test_new_holder_ends_term_of_current_holder(clinic, anne, eva):
    membership = factories.member(clinic.of)
    clinic.imported(clinic.line(anne))
    before = list(clinic.rows.values())
    link = SigningLink.objects.create(
        membership=membership, person=anne, email="anne@clinique.invalid", sent_at=factories.now(),
        expires_on=date(2035, 1, 1),
    )  # fmt: skip
    batch = clinic.staged(clinic.line(eva, since="01/05/2025"))
    description = get_format("representatives").describe_rows(list(batch.rows.all()))[0]
    assert ("Prend fin ce jour-là", "", "Anne Martin") in description
    confirm(batch=batch, user=None)
    assert list(clinic.rows.order_by("start_on").values_list("person", "end_on")) == [
        (anne.pk, date(2025, 5, 1)),
        (eva.pk, None),
    ]
    link.refresh_from_db()
    assert link.revoked_at, "it signs no more"
    undo(batch=batch, user=None)
    assert list(clinic.rows.values()) == before


def test_overlapping_holders_and_duplicates_are_rejected(clinic, anne, eva):
    clinic.imported(clinic.line(anne))
    bounded_term_error = clinic.refused(eva, since="01/01/2025", **{"Jusqu’au": "01/02/2025"})
    assert "déjà un titulaire" in bounded_term_error
    assert "déjà un titulaire" in clinic.refused(eva, since="01/01/2024")
    assert "représente déjà" in clinic.refused(anne, 1, "01/06/2024")


def test_shared_email_matches_nobody(clinic, anne):
    factories.person(email="anne@clinique.invalid")
    address = {"Adresse e-mail": "anne@clinique.invalid"}
    error = clinic.refused(anne, **address, **{"Personne : référence": ""})
    assert "Plusieurs personnes ont cette adresse" in error
    assert clinic.staged(clinic.line(anne, **address)).rows.get().state == "new"


def test_preview_warns_when_representative_has_no_affiliation(clinic):
    row = clinic.staged(clinic.line(factories.PersonFactory())).rows.get()
    assert (row.state, row.has_warning) == ("new", True)
    assert "n’a pas de poste" in " ".join(texts(row))


def test_succession_of_holders_is_imported_from_one_file(clinic, anne, eva):
    clinic.imported(
        clinic.line(anne, **{"Jusqu’au": "30/04/2025"}),
        clinic.line(eva, since="01/05/2025"),
    )
    assert clinic.rows.active().get().person == eva


# --- roles in groups ---------------------------------------------------------------


def test_represented_organisation_is_found_by_identifier(thorax, anne):
    hospital = factories.OrganisationFactory(finess="310781406")
    thorax.imported(thorax.line(anne, **{"Au titre de : FINESS": "310781406"}))
    assert thorax.rows.get().organisation == hospital
    batch = thorax.imported(thorax.line(anne, **{"Au titre de : FINESS": "(vide)"}))
    assert states(batch) == {"changed": 1}
    assert thorax.rows.get().organisation is None


def test_duplicate_role_and_role_in_closed_group_are_rejected(thorax, anne):
    thorax.imported(thorax.line(anne))
    assert "a déjà ce rôle" in thorax.refused(anne, since="01/06/2024")
    groups.close(group=thorax.of, on=date(2025, 1, 1))
    assert "Le groupe n’existe pas" in thorax.refused(anne, 1)


def test_query_count_is_independent_of_row_count(thorax, django_assert_max_num_queries):
    people = [factories.person(email=f"p{index}@chu.invalid") for index in range(40)]
    for subset in (people[:2], people):
        lines = [thorax.line(person) for person in subset]
        reader = get_format("group-roles").get_reader(list(lines[0]))
        with django_assert_max_num_queries(14):
            results = reader.read([FileLine(number, cells) for number, cells in enumerate(lines, start=2)])
            assert {result.state for result in results} == {"new"}


def test_self_entered_identifiers_match_nobody(term_format):
    """Otherwise a user who entered a hospital director's address or number could vote for the hospital."""
    account = factories.UserFactory(email="moi@exemple.invalid")
    intruder = factories.person(email=account.email, user=account)
    emails.add_email(person=intruder, address="directrice@clinique.invalid", source=PersonEmail.FROM_SPACE)
    own_profile.edit_own_profile(person=intruder, user=account, rpps=rpps(7))
    for cells in ({"Adresse e-mail": "directrice@clinique.invalid"}, {"N° RPPS": rpps(7)}):
        batch = term_format.staged(term_format.line(intruder, **{"Personne : référence": ""}, **cells))
        assert states(batch) == {"refused": 1}
    assert "sans vérification" in str(batch.rows.get().messages)
    assert states(term_format.staged(term_format.line(intruder, **{"N° RPPS": rpps(7)}))) == {"new": 1}
