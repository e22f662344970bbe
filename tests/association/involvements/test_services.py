"""Tests of « Rétablir ». The entries are written as version 1.2 wrote them."""

from datetime import date
from decimal import Decimal

import pytest
from allauth.account.models import EmailAddress
from django.urls import reverse

from association.custom_fields.models import CustomField
from association.involvements.services import revert_change
from association.membership.backoffice.organisations import organisations
from association.organisations.models import Organisation, OrganisationContact
from association.organisations.reversals import OrganisationReversal
from association.people.backoffice.people import PersonViewSet
from association.people.models import Person, PersonEmail, Profession
from association.people.reversals import PersonReversal
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.imports.confirmation import confirm
from tests.cms.forms.helpers import read_form
from tests.cms.imports.helpers import upload
from tests.effects import record_effects
from tests.factories import OrganisationFactory, UserFactory, create_person


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


def log_edit(record, action="backoffice.edit", **changes):
    return audit.record(record, action, changes=changes)


def revert(record, entry, user):
    """Revert a change, and return the record read again."""
    is_person = isinstance(record, Person)
    viewset = PersonViewSet() if is_person else organisations
    revert_change(
        record=record,
        entry=entry,
        reversal_class=PersonReversal if is_person else OrganisationReversal,
        form_class=viewset.get_edit_handler().get_form_class(),
        user=user,
    )
    return type(record).objects.get(pk=record.pk)


def get_addresses(person):
    return dict(PersonEmail.objects.filter(person=person).values_list("address", "preferred"))


def test_address_comes_back_with_its_department_and_nothing_else_moves(administrator):
    tag = CustomField.objects.create(label="Pilote", kind="tag")
    day = CustomField.objects.create(label="Visite", kind="date")
    custom_values = {tag.key: "oui", day.key: "2024-03-01"}
    hospital = OrganisationFactory(
        street="2 rue Neuve",
        postcode="81000",
        city="Albi",
        department_id="81",
        latitude=Decimal("43.9"),
        longitude=Decimal("2.1"),
        notes="Deux\r\nlignes",
        manual_fields=["address"],
        custom_values=custom_values,
        billing_email="compta@chu.invalid",
    )
    contacts = list(OrganisationContact.objects.values("pk", "role", "email"))
    entry = log_edit(
        hospital,
        street=["1 rue Haute", "2 rue Neuve"],
        postcode=["31000", "81000"],
        city=["Toulouse", "Albi"],
        department=["Haute-Garonne (31)", "Tarn (81)"],
        latitude=[Decimal("43.60000"), Decimal("43.9")],
    )
    with record_effects() as effects:
        hospital = revert(hospital, entry, administrator)
    assert (hospital.address_lines, hospital.department_id) == (["1 rue Haute", "31000 Toulouse"], "31")
    assert (hospital.latitude, hospital.custom_values) == (Decimal("43.6"), custom_values)
    assert list(OrganisationContact.objects.values("pk", "role", "email")) == contacts
    assert (effects.actions, effects.emails) == (["backoffice.revert"], [])
    (logged,) = effects.entries
    assert (logged.user, logged.values["city"]) == (administrator, ["Albi", "Toulouse"])
    assert logged.values.keys() == entry.values.keys()

    with pytest.raises(BusinessRuleError, match="déjà rétablies"):
        revert(hospital, entry, administrator)
    assert revert(hospital, logged, administrator).department_id == "81"


@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        ("phone", "", "05 61 00 00 00"),
        ("cancer_status", "authorised", "none"),
        ("closed_on", None, date(2024, 3, 1)),
        ("suspended_from", date(2024, 3, 1), None),
        ("is_regional_referral_centre", False, True),
        ("finess", None, "310781406"),
        ("manual_fields", ["name"], []),
    ],
)
def test_each_kind_of_value_comes_back(administrator, name, old, new):
    hospital = OrganisationFactory(**{name: new})
    entry = log_edit(hospital, **{name: [old, new]})
    assert getattr(revert(hospital, entry, administrator), name) == old


def test_name_comes_back_and_labels_are_left_alone(administrator):
    person = create_person(last_name="Neuf", email="anne@chu.invalid")
    profession = Profession.objects.first()
    person.professions.add(profession)
    entry = log_edit(person, last_name=["Ancien", "Neuf"], professions=[[], [str(profession)]])
    with record_effects() as effects:
        person = revert(person, entry, administrator)
    assert (person.last_name, list(person.professions.all())) == ("Ancien", [profession])
    assert person.search_text.startswith("ancien")
    assert (effects.actions, effects.emails) == (["backoffice.revert"], [])


def test_import_gives_back_its_texts_but_not_what_it_displayed(administrator):
    hospital = OrganisationFactory(street="1 rue Haute", department_id="31", sector="public")
    cells = {"Référence": hospital.reference, "Adresse": "2 rue Neuve", "Code postal": "81000"}
    cells |= {"Raison sociale": hospital.name, "Département": "81", "Secteur": "Privé"}
    confirm(batch=upload("organisations", [list(cells), list(cells.values())]), user=None)
    hospital = revert(hospital, AuditEntry.objects.for_instance(hospital).get(), administrator)
    assert (hospital.street, hospital.department_id, hospital.sector) == ("1 rue Haute", "31", "private")


@pytest.mark.parametrize(
    ("action", "changes", "refusal"),
    [
        ("backoffice.edit", {"city": ["Albi", "Toulouse"], "street": ["A", "B"]}, r"depuis \(adresse\)"),
        ("backoffice.edit", {"type": ["CHU", None]}, "certitude"),
        ("backoffice.edit", {"contacts": [["Accueil"], []]}, "certitude"),
        ("backoffice.edit", {"removed_field": ["A", ""]}, "certitude"),
        ("backoffice.edit", {"closed_on": ["hier", None]}, "certitude"),
        ("backoffice.edit", {"source": ["Valeur du champ personnalisé", ""]}, "certitude"),
        ("merging.merge", {"city": ["Albi", "Toulouse"]}, "simple modification"),
        ("backoffice.edit", {"finess": ["310781406", None]}, "N° FINESS"),
        ("backoffice.edit", {"sector": ["retired", "unknown"]}, "Secteur"),
        ("backoffice.edit", {"display_name": ["", "CHU"]}, "n’accepte plus"),
        (
            "backoffice.edit",
            {"postcode": ["81000", "31000"], "department": ["Gers (32)", "Haute-Garonne (31)"]},
            r"n’accepte plus.*département",
        ),
    ],
)
def test_refusal_changes_nothing(administrator, action, changes, refusal):
    CustomField.objects.create(label="source")
    OrganisationFactory(finess="310781406")
    hospital = OrganisationFactory(display_name="CHU", department_id="31")
    entry = log_edit(hospital, action, **changes)
    before = list(Organisation.objects.values())
    with record_effects() as effects, pytest.raises(BusinessRuleError, match=refusal):
        revert(hospital, entry, administrator)
    assert (list(Organisation.objects.values()), effects.actions) == (before, [])


@pytest.mark.parametrize(
    ("stored", "changes"),
    [
        ({"order_number": "B", "order_year": 2020}, {"order_number": ["A", "B"]}),
        ({"postcode": "31000", "department_id": "31"}, {"postcode": ["81000", "31000"]}),
    ],
)
def test_value_that_the_change_left_alone_is_not_derived_again(administrator, stored, changes):
    hospital = OrganisationFactory(**stored)
    with pytest.raises(BusinessRuleError, match="changerait aussi"):
        revert(hospital, log_edit(hospital, **changes), administrator)
    assert Organisation.objects.values(*stored).get(pk=hospital.pk) == stored


def test_erased_values_another_record_and_a_reader_are_refused(administrator, create_staff_user):
    hospital = OrganisationFactory()
    entry = log_edit(hospital, city=["Albi", "Toulouse"])
    with pytest.raises(BusinessRuleError, match="droit"):
        revert(hospital, entry, create_staff_user(Role.DIRECTORY_MANAGER))
    with pytest.raises(BusinessRuleError, match="cette fiche"):
        revert(OrganisationFactory(), entry, administrator)
    audit.erase_values(hospital)
    with pytest.raises(BusinessRuleError, match="effacées"):
        revert(hospital, entry, administrator)
    erased = create_person(source=Person.ERASED)
    with pytest.raises(BusinessRuleError, match="fiche est effacée"):
        revert(erased, log_edit(erased, phone=["05 61 00 00 00", ""]), administrator)


NEW = "neuve@chu.invalid"
OLD = "ancienne@chu.invalid"
PREFERRED = ", adresse préférée"


@pytest.mark.parametrize(
    ("old_lines", "addresses", "notified"),
    [
        ([f"{OLD}{PREFERRED}, 2024-03-01 10:00:00+00:00"], {OLD: True}, [NEW]),
        ([f"{OLD}, à utiliser de préférence"], {OLD: True}, [NEW]),
        ([OLD + PREFERRED, NEW], {OLD: True, NEW: False}, [NEW]),
        ([NEW + PREFERRED, OLD], {OLD: False, NEW: True}, []),
        ([], {}, [NEW]),
    ],
)
def test_addresses_come_back_with_the_notices_of_the_form(administrator, old_lines, addresses, notified):
    person = create_person(email=NEW)
    entry = log_edit(person, emails=[old_lines, [NEW + PREFERRED]])
    with record_effects() as effects:
        revert(person, entry, administrator)
    assert get_addresses(person) == addresses
    assert effects.emails == [("people.address_changed", address) for address in notified]


@pytest.mark.parametrize(
    ("action", "old"),
    [
        ("backoffice.edit", [f"{OLD}{PREFERRED}, Mon espace"]),
        ("backoffice.edit", [f"{OLD}{PREFERRED}, Inscription à une formation"]),
        ("backoffice.edit", [OLD, NEW]),
        ("people.remove_email", OLD),
    ],
)
def test_doubtful_address_does_not_come_back(administrator, action, old):
    person = create_person(email=NEW)
    with pytest.raises(BusinessRuleError, match=r"certitude|simple modification"):
        revert(person, log_edit(person, action, emails=[old, [NEW + PREFERRED]]), administrator)
    assert get_addresses(person) == {NEW: True}


def test_sign_in_address_is_not_replaced(administrator):
    person = create_person(email=NEW, user=UserFactory(email=NEW))
    EmailAddress.objects.update_or_create(user=person.user, email=NEW, defaults={"verified": True})
    entry = log_edit(person, emails=[[OLD + PREFERRED], [NEW + PREFERRED]])
    with pytest.raises(BusinessRuleError, match="adresse de connexion"):
        revert(person, entry, administrator)


def test_edit_is_reverted_from_the_thread_after_one_confirmation(client, administrator):
    client.force_login(administrator)
    person = create_person(email=OLD, last_name="Ancien")
    edit_url = reverse("person:edit", args=[person.pk])
    client.post(edit_url, read_form(client.get(edit_url)) | {"last_name": "Neuf", "emails-0-address": NEW})
    entry = AuditEntry.objects.for_instance(person).get(action="backoffice.edit")
    url = reverse("person:revert", args=[person.pk, entry.pk])
    assert url in client.get(person.get_backoffice_url()).text
    assert "Nom : Neuf → Ancien" in client.get(url).text
    assert "Dominique Ancien" in client.post(url, follow=True).text
    assert get_addresses(person) == {OLD: True}
    assert "déjà rétablies" in client.post(url).text
    assert "déjà rétablies" in client.get(url, follow=True).text
