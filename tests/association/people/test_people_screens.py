"""Tests of the back-office views of people."""

import pytest
from django.urls import reverse
from django.utils import timezone

from association.people.models import (
    Consent,
    Person,
    PersonEmail,
)
from association.people.services.consents import has_consented, record_consent
from association.people.services.own_profile import edit_own_profile
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories

pytestmark = pytest.mark.django_db


def form(**changes):
    empty = {
        "title": "", "last_name": "Durand", "first_name": "Éva", "rpps": "", "phone": "", "source": "",
        "notes": "", "emails-TOTAL_FORMS": 0, "emails-INITIAL_FORMS": 0, "emails-MIN_NUM_FORMS": 0,
        "emails-MAX_NUM_FORMS": 1000,
    }  # fmt: skip
    return empty | changes


def test_person_is_created_with_email(backoffice_client):
    data = form(**{
        "emails-TOTAL_FORMS": 1, "emails-0-address": "Eva.Durand@CHU.invalid", "emails-0-preferred": "on",
        "emails-0-id": "", "emails-0-ORDER": 1, "emails-0-DELETE": "",
    })  # fmt: skip
    response = backoffice_client.post("/admin/person/new/", data)
    assert response.status_code == 302, response.context["form"].errors
    person = Person.objects.get()
    assert (person.name_key, person.preferred_email) == ("durand eva", "eva.durand@chu.invalid")


def addresses(*rows):
    """Return the e-mail formset data for rows of `(PersonEmail or None, address, is_preferred)`."""
    data = {"emails-TOTAL_FORMS": len(rows), "emails-INITIAL_FORMS": sum(row is not None for row, *_ in rows)}
    for number, (row, address, preferred) in enumerate(rows):
        cells = {"id": row.pk if row else "", "address": address, "ORDER": number + 1, "DELETE": ""}
        cells |= {"preferred": "on"} if preferred else {}
        data |= {f"emails-{number}-{name}": value for name, value in cells.items()}
    return data


def test_preferred_email_changes_in_one_save_and_old_one_is_kept(backoffice_client):
    person = factories.create_person(email="avant@exemple.invalid")
    old = PersonEmail.objects.get()
    PersonEmail.objects.update(preferred=True)
    url = f"/admin/person/edit/{person.pk}/"
    data = form(**addresses((old, old.address, False), (None, "apres@exemple.invalid", True)))
    assert backoffice_client.post(url, data).status_code == 302
    assert Person.objects.get().preferred_email == "apres@exemple.invalid"
    assert list(PersonEmail.objects.order_by("pk").values_list("preferred", flat=True)) == [False, True]

    new = PersonEmail.objects.get(preferred=True)
    data = form(last_name="Autre", **addresses((new, new.address, True), (old, old.address, False)))
    assert backoffice_client.post(url, data).status_code == 302
    assert (Person.objects.get().last_name, PersonEmail.objects.get(preferred=True)) == ("Autre", new)


@pytest.mark.parametrize(
    ("added", "refusal"),
    [(("apres@exemple.invalid", True), "Une seule adresse"), (("Avant@exemple.invalid", False), "deux fois")],
)
def test_added_address_that_clashes_with_another_is_refused(backoffice_client, added, refusal):
    person = factories.create_person(email="avant@exemple.invalid")
    old = PersonEmail.objects.get()
    data = form(**addresses((old, old.address, True), (None, *added)))
    assert refusal in backoffice_client.post(f"/admin/person/edit/{person.pk}/", data).text
    assert PersonEmail.objects.get() == old


def test_email_corrected_by_staff_is_unverified(backoffice_client):
    """The verification status applied to the former address."""
    person = factories.create_person(email="avant@exemple.invalid")
    PersonEmail.objects.update(verified_at=timezone.now(), source=PersonEmail.FROM_TRAINING)
    data = form(**addresses((PersonEmail.objects.get(), "apres@exemple.invalid", True)))
    assert backoffice_client.post(f"/admin/person/edit/{person.pk}/", data).status_code == 302
    email = PersonEmail.objects.get()
    assert (email.address, email.source, email.verified_at) == ("apres@exemple.invalid", "", None)


def test_a_mistyped_rpps_number_is_refused(backoffice_client):
    page = backoffice_client.post("/admin/person/new/", form(rpps="10001234568"))
    assert "n’est pas valide" in page.text
    assert not Person.objects.exists()


def test_affiliation_is_created(backoffice_client):
    person = factories.create_person()
    hospital = factories.OrganisationFactory()
    begin = {"organisation": hospital.pk, "function": "Interne", "start_on": "01/11/2023", "service": "",
             "practice_mode": ""}  # fmt: skip
    assert backoffice_client.post(f"/admin/person/affilier/{person.pk}/", begin).status_code == 302
    first = person.affiliations.get()
    assert first.main
    detail_page = backoffice_client.get(f"/admin/person/inspect/{person.pk}/").text
    assert "Interne" in detail_page


def test_a_consent_given_on_paper_is_recorded(backoffice_client):
    person = factories.create_person()
    data = {"purpose": "image", "given": "yes", "source": "paper", "on": "02/03/2026"}
    assert backoffice_client.post(f"/admin/person/consentement/{person.pk}/", data).status_code == 302
    consent = Consent.objects.get()
    assert (consent.given, consent.text.version, consent.recorded_by is not None) == (True, 1, True)


def test_refusal_by_phone_overrides_same_day_consent(backoffice_client):
    person = factories.create_person()
    record_consent(person=person, purpose="image", given=True, source="space")
    data = {"purpose": "image", "given": "no", "source": "paper", "on": f"{today():%d/%m/%Y}"}
    assert backoffice_client.post(f"/admin/person/consentement/{person.pk}/", data).status_code == 302
    assert not has_consented(person, "image")


def test_export_has_one_row_per_person(backoffice_client):
    person = factories.create_person(first_name="Éva", last_name="Durand", email="e@chu.invalid", gender="f")
    factories.create_affiliation(person)
    lines = (
        backoffice_client.get("/admin/person/", {"export": "csv"}).getvalue().decode("utf-8-sig").splitlines()
    )
    assert len(lines) == 2
    assert "e@chu.invalid" in lines[1]
    assert "Femme" in lines[1]


def test_list_is_searched_and_shows_how_to_reach_people(staff_client):
    client = staff_client(Role.TRAINING_MANAGER)
    factories.create_person(
        first_name="Éva", last_name="Durand", email="e@chu.invalid", phone="01 99 00 12 34"
    )
    factories.create_person(first_name="Hugo", last_name="Petit")
    for text in ("durand ÉVA", "e@chu"):
        page = client.get(reverse("person:index_results"), {"q": text})
        assert [str(person) for person in page.context["object_list"]] == ["Éva Durand"], text
    assert 'href="mailto:e@chu.invalid"' in page.text
    assert 'href="tel:+33199001234"' in page.text


def test_identity_confirmation_shows_third_party_email(backoffice_client):
    person = factories.create_person(to_confirm=Person.ToConfirm.IDENTITY)
    PersonEmail.objects.create(person=person, address="tiers@chu.invalid", source=PersonEmail.FROM_TRAINING)
    page = backoffice_client.get(f"/admin/person/reconnaitre/{person.pk}/")
    assert "tiers@chu.invalid a été donnée par un tiers" in page.text


def test_confirmed_person_can_fix_accent_but_not_reorder_name():
    person = factories.create_person(first_name="Jean-Remi", last_name="Mazars", user=factories.UserFactory())
    edit_own_profile(person=person, user=person.user, first_name="Jean-Rémi")
    for names in ({"first_name": "Mazars", "last_name": "Rémi Jean"}, {"last_name": "Mazars !!!"}):
        with pytest.raises(BusinessRuleError, match="Pour modifier votre nom"):
            edit_own_profile(person=person, user=person.user, **names)
