"""Tests of the import that reads organisations, memberships, representatives and dues from the same rows."""

from datetime import date

import pytest

from association.custom_fields.models import CustomField
from association.membership.models import CollegePeriod, Due, Membership, MembershipRules, SigningLink
from association.membership.representatives.models import Representative
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person
from cms.imports.answers import answer_row_questions
from cms.imports.columns import NEW_COLUMN_MARKER
from cms.imports.confirmation import StaleRowsError, confirm
from cms.imports.undo import ImportUndoBlockedError, undo
from cms.imports.uploads import save_column_mapping, set_included
from cms.mail.models import Message
from tests import factories
from tests.cms.imports.files import imported, join_row_messages, staged, states

MODELS = (Organisation, Membership, Person, Affiliation, Representative, Due)
HOSPITAL = {"Organisation": "Centre hospitalier de Dax", "Commune": "Dax"}
MEMBER = HOSPITAL | {"Collège": "Établissements", "Admission le": "15/03/2019"}
HOLDER = {"Représentant": "Mme Éva DURAND", "Fonction": "Directrice", "Mail représentant": "eva@dax.invalid"}
DUES = {"Année de cotisation": "2024", "Montant": "500", "Payé": "oui", "Payé le": "12/02/2024"}
FULL = MEMBER | HOLDER | DUES | {"Suppléant : nom": "Petit", "Suppléant : prénom": "Luc"}
CLINIC = {"Organisation": "Clinique du Lac", "Commune": "Albi"}


@pytest.fixture(autouse=True)
def network(db):
    factories.CollegeFactory(name="Établissements")
    rules = MembershipRules.load()
    rules.required_texts = []
    rules.save()


def count_records():
    return [model.objects.count() for model in MODELS]


def test_one_line_is_previewed_imported_reimported_and_undone():
    before = count_records()
    batch = staged("memberships", FULL)
    assert states(batch) == {"new": 1}, (batch.error, join_row_messages(batch.rows.get()))
    assert count_records() == before
    confirm(batch=batch, user=None)
    assert [after - count for after, count in zip(count_records(), before, strict=True)] == [1, 1, 2, 2, 2, 1]
    holder = Representative.objects.get(kind="holder")
    assert (holder.person.last_name, holder.person.preferred_email) == ("Durand", "eva@dax.invalid")
    assert Due.objects.get().membership.organisation == holder.organisation
    assert not Message.objects.exists()
    assert states(staged("memberships", FULL)) == {"unchanged": 1}
    undo(batch=batch, user=None)
    assert count_records() == before


def test_repeated_member_and_shared_director_are_created_once():
    imported("memberships", FULL, FULL | {"Année de cotisation": "2023"}, MEMBER | CLINIC | HOLDER)
    assert (Membership.objects.count(), Person.objects.count(), Due.objects.count()) == (2, 2, 2)
    assert Person.objects.get(last_name="Durand").affiliations.count() == 2


def test_error_in_last_part_rejects_whole_line():
    batch = imported("memberships", FULL | {"Montant": "beaucoup"}, MEMBER | CLINIC)
    assert [message["column"] for message in batch.rows.first().messages if message["level"] == "error"] == [
        "Montant"
    ]
    assert Membership.objects.get().organisation.city == "Albi"
    assert not Person.objects.exists() and not Organisation.objects.filter(city="Dax").exists()


def test_dues_of_member_that_lacks_signature_are_refused_with_advice():
    MembershipRules.objects.update(required_texts=["network_charter"])
    assert "Règles d’adhésion" in join_row_messages(staged("memberships", FULL).rows.get())


def test_line_cannot_rely_on_excluded_line():
    batch = staged("memberships", MEMBER, HOSPITAL | DUES)
    assert states(batch) == {"new": 1, "changed": 1}
    set_included(batch=batch, line=2, included=False)
    assert batch.rows.get(line=3).state == "refused"


def test_uncertain_name_can_be_answered_with_new_organisation():
    factories.OrganisationFactory(name="HOPITAL THERMAL", display_name="Hôpital thermal", city="Dax")
    batch = staged("memberships", FULL | {"Organisation": "Clinique thermale"})
    assert states(batch) == {"asked": 1}
    answer_row_questions(batch=batch, answers={(2, 0): "nouvelle"})
    confirm(batch=batch, user=None)
    assert str(Membership.objects.get().organisation) == "Clinique thermale"


def test_names_that_differ_by_case_or_lookalike_letters_change_nothing():
    imported("memberships", MEMBER | {"Représentant": "Martin", "Prénom": "Paul"})
    disguised = {
        "Organisation": "CENTRE H\u041eSPITALIER DE DAX",
        "Représentant": "M\u0410RTIN",
        "Prénom": "PAUL",
    }
    assert states(staged("memberships", MEMBER | disguised)) == {"unchanged": 1}


def test_value_entered_since_preview_is_not_overwritten():
    imported("memberships", MEMBER)
    batch = staged("memberships", MEMBER | {"Sigle": "CHD"})
    Organisation.objects.filter(city="Dax").update(short_name="CH Dax")
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=None)
    confirm(batch=batch, user=None)
    assert Organisation.objects.get(city="Dax").short_name == "CHD"


def test_later_change_blocks_undo_of_every_part():
    batch = imported("memberships", FULL)
    Organisation.objects.get(city="Dax").save()
    before = count_records()
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis"):
        undo(batch=batch, user=None)
    assert count_records() == before


def test_unknown_column_becomes_custom_field():
    batch = staged("memberships", MEMBER | {"GHT": "Landes"})
    confirm(batch=save_column_mapping(batch=batch, columns={"GHT": NEW_COLUMN_MARKER}, filled={}), user=None)
    assert Membership.objects.get().organisation.custom_values == {
        CustomField.objects.get(label="GHT").key: "Landes"
    }


def read_members():
    return [
        list(model.objects.order_by("pk").values()) for model in (Organisation, Membership, CollegePeriod)
    ]


@pytest.mark.parametrize("identifier", [{"N° FINESS": "310781406"}, {"Organisation": "CH Dax"}])
@pytest.mark.parametrize(("cells", "model"), [(DUES, Due), (HOLDER, Representative)])
def test_file_of_dues_or_representatives_leaves_the_rest_of_the_member(identifier, cells, model):
    imported("memberships", MEMBER | {"N° FINESS": "310781406"})
    before = read_members()
    batch = imported("memberships", identifier | cells)
    assert (states(batch), model.objects.count()) == ({"changed": 1}, 1)
    assert read_members() == before
    undo(batch=batch, user=None)
    assert not model.objects.exists()


@pytest.mark.parametrize("cells", [DUES, HOLDER])
def test_file_of_dues_or_representatives_creates_no_member(cells):
    imported("memberships", MEMBER)
    partner = factories.OrganisationFactory()
    before = read_members()
    strangers = [CLINIC, {"N° FINESS": "310781406"}, {"Référence": partner.reference}]
    batch = imported("memberships", *(identifier | cells for identifier in [HOSPITAL, *strangers]))
    assert states(batch) == {"changed": 1, "refused": 3}
    for row in batch.rows.filter(state="refused"):
        assert "Cet adhérent n’est pas enregistré" in join_row_messages(row)
    assert read_members() == before


def test_first_file_without_college_is_asked_for_one():
    batch = staged("memberships", HOSPITAL | HOLDER)
    assert batch.status == "pairing" and "Collège" in batch.error


def test_new_holder_ends_the_term_and_the_signing_link_of_the_current_one():
    imported("memberships", MEMBER | HOLDER | {"Représentant : désigné le": "01/04/2024"})
    before = list(Representative.objects.values())
    link = SigningLink.objects.create(
        membership=Membership.objects.get(),
        person=Person.objects.get(),
        email="eva@dax.invalid",
        sent_at=factories.now(),
        expires_on=date.max,
    )
    successor = HOSPITAL | {"Représentant": "Luc PETIT"}
    backdated = staged("memberships", successor | {"Représentant : désigné le": "01/01/2024"})
    assert "déjà un représentant" in join_row_messages(backdated.rows.get())
    batch = imported("memberships", successor | {"Représentant : désigné le": "01/05/2025"})
    terms = Representative.objects.order_by("start_on").values_list("person__last_name", "end_on")
    assert list(terms) == [("Durand", date(2025, 5, 1)), ("Petit", None)]
    link.refresh_from_db()
    assert link.revoked_at
    undo(batch=batch, user=None)
    assert list(Representative.objects.values()) == before
