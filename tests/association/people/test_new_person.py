"""Tests of creating a person from the person chooser."""

import pytest
from django.urls import reverse

from association.people.models import Person, Profession
from cms.backoffice.roles import Role
from tests import factories
from tests.queries import count_page_queries
from training.catalogue.models import Trainer

pytestmark = pytest.mark.django_db


@pytest.fixture
def manager(staff_client):
    return staff_client(Role.TRAINING_MANAGER)


def create(client, chooser="person_chooser", **typed):
    """Post the creation form and return (title of the chosen person or None, returned form)."""
    profession = Profession.objects.get(code="60").pk
    data = {f"new-{name}": value for name, value in ({"profession": profession} | typed).items()}
    payload = client.post(reverse(f"{chooser}:create"), data).json()
    return payload.get("result", {}).get("title"), payload.get("htmlFragment", "")


def test_training_manager_can_create_missing_person(manager):
    factories.OrganisationFactory(display_name="Hôpital des Tilleuls", city="Albi")
    factories.OrganisationFactory(display_name="Clinique des Tilleuls", city="Castres")
    data = {"last_name": "Petit", "first_name": "Noé", "email": "noe@exemple.invalid"}
    chosen, form = create(manager, workplace="tilleuls", **data)
    assert chosen is None and "Organisation correspondante" in form
    clinic = form.split('value="')[-1].split('"')[0]
    chosen, _ = create(manager, workplace="tilleuls", which_workplace=clinic, **data)
    person = Person.objects.get(last_name="Petit")
    assert chosen == "Noé Petit · Infirmier · Hôpital des Tilleuls"
    assert person.preferred_email == data["email"]
    assert manager.get(person.get_backoffice_url()).status_code == 200
    assert manager.get(reverse("person:edit", args=[person.pk]), follow=True).redirect_chain, "not theirs"


def test_existing_person_is_matched_not_duplicated(manager):
    existing = factories.create_person(first_name="Éva", last_name="Durand", email="eva@exemple.invalid")
    data = {"first_name": "eva", "last_name": "DURAND"}
    chosen, form = create(manager, **data)
    assert chosen is None and "eva@exemple.invalid" in form
    assert create(manager, same_person=existing.pk, **data)[0].startswith("Éva Durand")
    assert Person.objects.filter(last_name__iexact="durand").count() == 1
    no_match_choice = f"aucune-{existing.pk}"
    assert create(manager, same_person=no_match_choice, **data)[0].startswith("eva DURAND")
    second_result, form = create(manager, same_person=no_match_choice, **data)
    assert second_result is None and "déjà enregistrée" in form, "a second click"


def test_external_speaker_is_created_directly(manager):
    data = {"last_name": "Petit", "qualifications": "Psychologue"}
    create(manager, "trainer_chooser", **data)
    assert Trainer.objects.get().person.last_name == "Petit"


def test_creation_is_hidden_without_permission(staff_client):
    reader = staff_client(Role.NEWSLETTER_MANAGER)
    assert "Nouvelle personne" not in reader.get(reverse("person_chooser:choose")).text
    assert reader.post(reverse("person_chooser:create"), {"new-last_name": "Petit"}).status_code == 302
    assert not Person.objects.filter(last_name="Petit").exists()


def test_choosers_distinguish_namesakes(manager, staff_client):
    """Choosers show the workplace, and the e-mail address only to users who may view people."""
    hospital = factories.OrganisationFactory(display_name="CH d’essai", city="Albi")
    for number in range(2):
        namesake = factories.create_person(
            first_name="Sophie", last_name="Marchal", email=f"s{number}@exemple.invalid"
        )
        factories.create_affiliation(namesake, hospital)
    url = reverse("person_chooser:choose_results")
    page = manager.get(url).text
    assert page.count("CH d’essai") == 2 and "s0@exemple.invalid" in page and "s1@exemple.invalid" in page
    assert "Albi" in manager.get(reverse("organisation_chooser:choose_results")).text
    before = count_page_queries(manager, url)
    for _ in range(5):
        factories.create_affiliation(factories.create_person(), hospital)
    assert count_page_queries(manager, url) == before
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    page = officer.get(reverse("guideline_author_chooser:choose_results")).text
    assert "CH d’essai" in page and "exemple.invalid" not in page


def test_full_creation_form_warns_of_similar_person(manager):
    factories.create_person(first_name="Éva", last_name="Durand")
    data = {"last_name": "Durand", "first_name": "Eva", "emails-TOTAL_FORMS": 0, "emails-INITIAL_FORMS": 0}
    page = manager.post(reverse("person:add"), data, follow=True).text
    assert "Une fiche similaire existe : Éva Durand" in page


def test_organisation_chooser_links_to_the_form_for_those_who_may_add(admin_client, staff_client):
    url = reverse("organisation_chooser:choose_results")
    add_url = reverse("organisation:add")
    assert add_url in admin_client.get(url, {"q": "voisin"}).text
    page = staff_client(Role.ACCOUNTANT).get(reverse("customer_chooser:choose_results"))
    assert page.status_code == 200 and add_url not in page.text
