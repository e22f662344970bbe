"""Tests of the import of an administrator's own list of members into a site that has no college."""

import pytest
from django.utils import timezone

from association.membership.models import College, Due, Membership
from association.membership.representatives.models import Representative
from association.membership.services.directors import guess_director
from association.organisations.models import Organisation, OrganisationContact
from association.organisations.services.contacts import add_contact
from association.people.models import Affiliation, Person
from cms.core.errors import BusinessRuleError
from cms.imports.answers import answer_row_questions
from cms.imports.cell_forms import ColumnMappingForm
from cms.imports.column_mapping import suggest_column_mapping
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.preview import Preview
from cms.imports.spreadsheets import write_spreadsheet
from cms.imports.undo import ImportUndoBlockedError, undo
from tests import factories
from tests.association.membership.dues_factories import create_rate
from tests.cms.imports.helpers import count_states, join_row_messages, stage_rows, upload

pytestmark = pytest.mark.django_db

LIST = """\
Nom de l’établissement;Statut;Collège;N° FINESS;CP;Ville;Tél standard;Adhérent depuis le;Directeur;\
Courriel de la direction;Assistante;Mail assistante;Mail facturation / comptabilité;Contact formation;Nb lits
Centre de Lutte Contre le Cancer;ESPIC;Établissements publics;310781406;31059;TOULOUSE CEDEX 9;\
561022400;2019;Mme Éva DURAND;\
direction@clcc.invalid;Léa Roux;Lea@clcc.invalid;compta@clcc.invalid;Luc Noir (luc@clcc.invalid);300
Hôpital Privé de la Résidence du Parc;Privé;Cliniques;;9000;L HERM;;01/06/2018;\
poste vacant;direction@parc.invalid
CH ARIEGE COUSERANS;Public;etablissement public;90000019;9200;ST GIRONS;;2020;Paul BLANC;paul@chac.invalid
TOTAL;;;;;;;;;;;;;;300"""
MEMBER = {"Organisation": "CH de Dax", "Commune": "Dax", "Collège": "Hôpitaux", "Admission le": "2019"}


def answer_colleges(batch, *advisory):
    """Create each unknown college with a vote, except those whose cells are `advisory`."""
    answers = {}
    for question in Preview(batch).questions:
        voting, not_voting = (cell for cell, _ in question.message["choices"][-2:])
        cell = not_voting if question.message["value"] in advisory else voting
        answers |= {(row.line, index): cell for row, index in question.targets}
    answer_row_questions(batch=batch, answers=answers)
    batch.refresh_from_db()
    return batch


def import_lines(*lines):
    return confirm(batch=answer_colleges(stage_rows("memberships", *lines)), user=None)


def read_contacts():
    return list(OrganisationContact.objects.order_by("sort_order").values_list("role", "name", "email"))


def test_ordinary_list_is_imported_once_its_colleges_are_answered_then_unchanged_then_undone():
    rows = [[int(cell) if cell.isdigit() else cell for cell in row.split(";")] for row in LIST.split("\n")]
    batch = answer_colleges(upload("memberships", rows, name="liste.xlsx"))
    assert (batch.status, count_states(batch)) == ("ready", {"new": 3, "refused": 1}), batch.error
    preview = Preview(batch)
    assert not preview.questions and not preview.counts["avertissement"]
    assert "2 collèges" in " ".join(preview.confirm_label.split())
    assert not College.objects.exists()

    confirm(batch=batch, user=None)
    assert [str(college) for college in College.objects.all()] == ["Établissements publics", "Cliniques"]
    members = list(Organisation.objects.members().order_by("pk"))
    assert [(str(member), member.sector, member.town, member.address_lines) for member in members] == [
        ("Centre de Lutte Contre le Cancer", "non_profit", "Toulouse", ["31059 Toulouse Cedex 9"]),
        ("Hôpital Privé de la Résidence du Parc", "private", "L’Herm", ["09000 L’Herm"]),
        ("CH ARIEGE COUSERANS", "public", "Saint-Girons", ["09200 Saint-Girons"]),
    ]
    centre, vacant, hospital = members
    assert (centre.phone, hospital.finess, hospital.city) == ("05 61 02 24 00", "090000019", "Saint-Girons")
    posts = Affiliation.objects.order_by("pk").values_list("person__last_name", "function")
    assert list(posts) == [("DURAND", "Directrice"), ("BLANC", "Directeur")]
    assert guess_director(centre) == Representative.objects.get(organisation=centre).person
    assert list(centre.contacts.values_list("role", "name", "email")) == [
        ("correspondent", "Léa Roux", "lea@clcc.invalid"),
        ("billing", "", "compta@clcc.invalid"),
        ("training", "Luc Noir", "luc@clcc.invalid"),
    ]
    assert list(vacant.contacts.values_list("role", "email")) == [("correspondent", "direction@parc.invalid")]

    assert count_states(upload("memberships", rows, name="liste.xlsx")) == {"unchanged": 3, "refused": 1}
    export = write_spreadsheet("csv", *get_format("organisations").export_rows())
    assert b"luc@clcc.invalid" in export
    assert count_states(upload("organisations", export)) == {"unchanged": 3}
    undo(batch=batch, user=None)
    assert not any(model.objects.exists() for model in (College, Organisation, OrganisationContact, Person))


def test_import_asks_which_new_colleges_vote():
    honorary = MEMBER | {"Organisation": "Clinique du Lac", "Collège": "Membres d’honneur"}
    batch = stage_rows("memberships", MEMBER, honorary)
    preview = Preview(batch)
    assert len(preview.questions) == 2
    assert not preview.rows_to_write.exists()
    confirm(batch=answer_colleges(batch, "Membres d’honneur"), user=None)
    rights = dict(College.objects.values_list("name", "voting_right"))
    assert rights == {"Hôpitaux": "voting", "Membres d’honneur": "advisory"}


def test_two_spellings_of_a_college_cannot_get_two_voting_rights():
    other = MEMBER | {"Organisation": "Clinique du Lac", "Collège": "Usager"}
    batch = answer_colleges(stage_rows("memberships", MEMBER | {"Collège": "Usagers"}, other), "Usager")
    with pytest.raises(BusinessRuleError, match="sont le même collège"):
        confirm(batch=batch, user=None)


def test_undo_keeps_a_college_that_is_in_use():
    batch = import_lines(MEMBER, MEMBER | {"Organisation": "Clinique du Lac", "Collège": "2"})
    create_rate(College.objects.get(short_name="2"), year=2024)
    undo(batch=batch, user=None)
    assert str(College.objects.get()) == "Collège 2"


def test_unknown_college_of_a_network_that_has_some_is_created_on_request():
    factories.CollegeFactory(name="Cliniques")
    batch = stage_rows("memberships", MEMBER)
    (question,) = Preview(batch).questions
    ((row, index),) = question.targets
    answer_row_questions(batch=batch, answers={(row.line, index): question.message["choices"][-1][0]})
    with pytest.raises(BusinessRuleError, match="ne permettent pas de créer un collège"):
        confirm(batch=batch, user=factories.UserFactory())
    confirm(batch=batch, user=None)
    assert str(Membership.objects.get().college_periods.get().college) == "Hôpitaux"


def test_list_without_colleges_takes_one_name_for_all_its_lines():
    batch = stage_rows("memberships", {"Organisation": "CH de Dax", "Admission le": "2019"})
    form = ColumnMappingForm(get_format("memberships"), batch)
    (field,) = [field for field in form.needed_constant_fields if field.label == "Collège"]
    assert field.widget_type == "text"


@pytest.mark.parametrize(
    ("cells", "post"),
    [
        ({"Directrice": "Éva DURAND"}, ("DURAND", "Directrice")),
        ({"Direction": "Luc PETIT", "Fonction": "Directeur délégué"}, ("PETIT", "Directeur délégué")),
        ({"Directeur": "à nommer", "Président": "Luc PETIT"}, ("PETIT", "Président")),
        ({"Directeur": "Éva DURAND", "Président": "Luc PETIT"}, ("DURAND", "Directeur")),
        ({"Représentant": "Luc PETIT", "Directeur": "M. Luc PETIT"}, ("PETIT", "Directeur")),
        ({"Représentant": "Luc PETIT", "Directeur": "Éva DURAND"}, ("PETIT", "")),
        ({"Représentant": "Paul VACANT"}, ("VACANT", "")),
    ],
)
def test_representative_has_the_function_of_their_column(cells, post):
    import_lines(MEMBER | cells)
    assert Affiliation.objects.values_list("person__last_name", "function").get() == post
    assert Representative.objects.get().person.last_name == post[0]


def test_address_of_the_director_is_not_given_to_another_representative():
    cells = {"Représentant": "Luc PETIT", "Directeur": "Éva DURAND", "Mail direction": "eva@dax.invalid"}
    batch = import_lines(MEMBER | cells)
    assert "Cette personne n’est pas importée" in join_row_messages(batch.rows.get())
    assert not Person.objects.get().emails.exists()


def test_placeholders_are_not_people():
    cells = ("Poste vacant", "-", "à nommer", "en cours de recrutement", "?", "N/C", "non désigné")
    lines = [
        MEMBER | {"Organisation": f"CH {number}", "Représentant": cell, "Fonction": "Directeur"}
        for number, cell in enumerate(cells)
    ]
    import_lines(*lines)
    assert (Membership.objects.count(), Person.objects.count()) == (len(cells), 0)
    assert count_states(stage_rows("people", {"Nom": "poste vacant", "Prénom": ""})) == {"refused": 1}


def test_status_that_is_no_sector_is_left_out_without_a_question():
    factories.CollegeFactory(name="Hôpitaux")
    batch = stage_rows("memberships", MEMBER | {"Statut": "À jour"})
    assert count_states(batch) == {"new": 1}
    assert not suggest_column_mapping(get_format("memberships"), ["Statut"])


def test_dues_under_a_year_need_no_column_mapping():
    import_lines(MEMBER | {"Cotisation 2024": "500", "Payé le (2024)": "01/03/2024"})
    assert Due.objects.values_list("year", "amount").get() == (2024, 500)


def test_at_most_forty_columns_are_offered():
    batch = stage_rows("memberships", MEMBER)
    field, *_ = ColumnMappingForm(get_format("memberships"), batch).mapping_fields
    assert len(field.field.choices) <= 40


def test_later_import_completes_or_replaces_contacts_and_undo_restores_them():
    import_lines(MEMBER | {"Mail assistante": "lea@dax.invalid", "Mail compta": "compta@dax.invalid"})
    before = read_contacts()
    cells = {"Assistante": "Léa Roux", "Mail assistante": "LEA@dax.invalid", "Mail compta": "fin@dax.invalid"}
    batch = import_lines(MEMBER | cells | {"Mail formation": "rh@dax.invalid"})
    assert read_contacts() == [
        ("correspondent", "Léa Roux", "lea@dax.invalid"),
        ("billing", "", "fin@dax.invalid"),
        ("training", "", "rh@dax.invalid"),
    ]
    undo(batch=batch, user=None)
    assert read_contacts() == before


def test_contact_added_since_blocks_the_undo():
    batch = import_lines(MEMBER)
    add_contact(organisation=Organisation.objects.get(), role="billing", email="compta@dax.invalid")
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé"):
        undo(batch=batch, user=None)


def test_contact_without_an_address_is_left_out_with_a_warning():
    row = import_lines(MEMBER | {"Secrétariat de direction": "Léa Roux"}).rows.get()
    assert "Sans adresse e-mail" in join_row_messages(row) and not read_contacts()


def test_order_number_is_for_this_year_unless_it_is_last_year_s():
    year = timezone.localdate().year
    import_lines(MEMBER | {"N° d’engagement": "EJ-1"})
    assert Organisation.objects.get().get_order_number(year) == "EJ-1"
    Organisation.objects.update(order_year=year - 1)
    assert count_states(stage_rows("memberships", MEMBER | {"N° d’engagement": "EJ-1"})) == {"unchanged": 1}
    batch = import_lines(MEMBER | {"N° d’engagement": "EJ-2"})
    assert Organisation.objects.get().get_order_number(year) == "EJ-2"
    undo(batch=batch, user=None)
    assert Organisation.objects.get().get_order_number(year - 1) == "EJ-1"


def test_name_without_capitals_is_split_and_unpaid_is_not_a_date():
    create_rate(factories.CollegeFactory(name="Hôpitaux"), year=2024)
    dues = {"Année de cotisation": "2024", "Montant": "900", "Reçu le": "Impayé"}
    import_lines(MEMBER | dues | {"Directeur": "Dr Anne Leroy", "Suppléant : nom": "Le Goff"})
    assert set(Person.objects.values_list("first_name", "last_name")) == {("Anne", "Leroy"), ("", "Le Goff")}
    assert Due.objects.with_balance().get().outstanding == 900


@pytest.mark.parametrize(
    ("address", "parts"),
    [
        ("6 rue Pasteur, 49300 Cholet", ("6 rue Pasteur", "49300", "Cholet")),
        ("6 rue Pasteur - BP 40123 - 49300 CHOLET", ("6 rue Pasteur - BP 40123", "49300", "Cholet")),
        ("6 rue Pasteur CS 40123 Bâtiment A", ("6 rue Pasteur CS 40123 Bâtiment A", "", "")),
    ],
)
def test_address_in_one_cell_gives_the_postcode_and_the_town(address, parts):
    line = {
        "Organisation": "CH des Essais",
        "Collège": "Hôpitaux",
        "Admission le": "2019",
        "Adresse": address,
    }
    import_lines(line)
    assert Organisation.objects.values_list("street", "postcode", "city").get() == parts
    assert count_states(stage_rows("memberships", line)) == {"unchanged": 1}


def test_later_import_gives_a_missing_town_and_keeps_a_recorded_one():
    line = MEMBER | {"N° SIRET": "26810001300013", "Commune": ""}
    import_lines(line)
    import_lines(line | {"Adresse": "6 rue Pasteur, 49300 Cholet"})
    assert Organisation.objects.get().city == "Cholet"
    assert count_states(stage_rows("memberships", line | {"Commune": "Angers"})) == {"unchanged": 1}
