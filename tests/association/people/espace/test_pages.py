"""Personal pages of Mon espace: profile, consents, declarations of interests and public profile."""

from datetime import date, timedelta

import pytest
from django.test import Client
from stdnum import luhn

from association.people.models import Consent, InterestDeclaration, Person, Profession, PublicProfile
from association.people.services.consents import has_consented
from association.people.services.declarations import declare_interests
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.backoffice.roles import Role
from cms.core.modules import Module
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate
from tests.association.people.test_declarations import signed_form_data
from tests.cms.mail.helpers import get_emails_to

pytestmark = pytest.mark.django_db

NUMBER = "1000123456" + luhn.calc_check_digit("1000123456")

PAGES = ["", "profil/", "profil/modifier/", "profil/exercice/", "consentements/", "interets/",
         "interets/declarer/", "fiche-publique/", "securite/"]  # fmt: skip


def test_pages_load_and_are_never_cached(client, person):
    for path in PAGES:
        response = client.get(f"/espace/{path}")
        assert response.status_code == 200, path
        assert "no-store" in response.headers["Cache-Control"], path


def test_menu_lists_only_relevant_sections_and_tabs_list_their_pages(client, person):
    context = client.get("/espace/").context
    assert [link.label for link in context["espace_menu"]] == ["Accueil", "Mes formations", "Mon compte"]
    assert context["espace_tabs"] == []
    context = client.get("/espace/interets/declarer/").context
    assert [link.label for link in context["espace_menu"] if link.is_current] == ["Mon compte"]
    assert [link.url for link in context["espace_tabs"] if link.is_current] == ["/espace/interets/"]
    assert "/espace/securite/" in [link.url for link in context["espace_tabs"]]


def test_account_without_person_sees_notice(client, site):
    client.force_login(factories.UserFactory())
    page = client.get("/espace/profil/", follow=True)
    assert "pas encore relié à une fiche" in page.text


def test_home_page_asks_no_declaration_of_somebody_without_a_role(client, person):
    home = client.get("/espace/").text
    assert "Bonjour, Anne Martin" in home
    assert "Vérifiez votre profil" in home
    assert "Déclaration d’intérêts" not in home


def test_profile_confirmation_is_valid_for_a_year(client, person):
    factories.create_affiliation(person, main=True)
    client.post("/espace/profil/confirmer/")
    person.refresh_from_db()
    assert person.profile_confirmed_on == factories.today()
    assert person.affiliations.get().confirmed_on == factories.today()
    assert "Tout est exact" not in client.get("/espace/profil/").text
    Person.objects.update(profile_confirmed_on=factories.today() - timedelta(days=366))
    assert "Tout est exact" in client.get("/espace/profil/").text


def test_user_edits_own_record(client, person):
    data = {"title": "mme", "first_name": "Anne", "last_name": "MARTIN", "phone": "05 61 00 00 00",
            "rpps": " ".join(NUMBER)}  # fmt: skip
    page = client.post("/espace/profil/modifier/", data)
    assert page.status_code == 302, page.context["form"].errors
    person.refresh_from_db()
    assert (str(person), person.title, person.rpps) == ("Anne MARTIN", "mme", NUMBER)


def test_a_mistyped_rpps_number_changes_nothing(client, person):
    data = {"title": "", "first_name": "Anne", "last_name": "Autre", "rpps": "10001234561"}
    assert "n’est pas valide" in client.post("/espace/profil/modifier/", data).text
    person.refresh_from_db()
    assert person.last_name == "Martin"


def test_user_adds_and_ends_affiliation(client, person):
    hospital = factories.OrganisationFactory(display_name="Clinique des Essais")
    assert "Clinique des Essais" in client.get("/espace/profil/exercice/", {"q": "clinique essais"}).text
    client.post(
        f"/espace/profil/exercice/{hospital.pk}/", {"function": "Oncologue", "start_on": "2024-01-01"}
    )
    affiliation = person.affiliations.get()
    assert affiliation.main
    client.post(f"/espace/profil/exercice/{affiliation.pk}/fin/", {"on": "2025-01-01"})
    assert person.affiliations.get().last_day == date(2025, 1, 1)
    assert "1er janvier 2025" in client.get("/espace/profil/").text


def test_user_manages_emails_with_one_preferred(client, person):
    reauthenticate(client)
    client.post("/espace/profil/adresses/", {"address": "Anne@Libre.invalid"})
    second = person.emails.get(address="anne@libre.invalid")
    person.emails.update(verified_at=factories.now())
    client.post(f"/espace/profil/adresses/{second.pk}/preferer/")
    assert Person.objects.get(pk=person.pk).preferred_email == "anne@libre.invalid"
    client.post(f"/espace/profil/adresses/{second.pk}/retirer/")
    assert Person.objects.get(pk=person.pk).preferred_email == "anne@chu.invalid"
    last = person.emails.get()
    assert "seule adresse" in client.post(f"/espace/profil/adresses/{last.pk}/retirer/", follow=True).text


def test_consents_are_answered_and_withdrawn(client, person):
    client.post("/espace/consentements/", {"purpose": "newsletters", "given": "yes"})
    client.post("/espace/consentements/", {"purpose": "newsletters", "given": "yes"})
    assert Consent.objects.count() == 1
    client.post("/espace/consentements/", {"purpose": "newsletters", "given": "no"})
    assert [consent.given for consent in Consent.objects.order_by("at")] == [True, False]
    assert "Vous avez répondu <strong>non</strong>" in client.get("/espace/consentements/").text
    assert client.post("/espace/consentements/", {"purpose": "x", "given": "yes"}).status_code == 400


def test_declaration_of_interests_is_valid_for_a_year(client, person):
    assert client.post("/espace/interets/declarer/", signed_form_data()).status_code == 302
    declaration = InterestDeclaration.objects.get()
    assert declaration.links.get().company == "Laboratoire d’essai"
    assert declaration.valid_until.year == declaration.declared_on.year + 1
    assert "Laboratoire d’essai" in client.get(f"/espace/interets/{declaration.pk}/").text


def test_no_interests_are_declared_in_one_click(client, person):
    data = {"nothing": "on", "liens-TOTAL_FORMS": 1, "liens-INITIAL_FORMS": 1, "liens-0-company": ""}
    client.post("/espace/interets/declarer/", data)
    assert InterestDeclaration.objects.get().nothing_to_declare


def test_adding_interest_keeps_previous_one(client, person):
    page = client.post("/espace/interets/declarer/", signed_form_data() | {"add": ""}).text
    assert "Lien n° 2" in page
    assert "Laboratoire d’essai" in page
    assert not InterestDeclaration.objects.exists()


def test_inconsistent_declaration_is_rejected(client, person):
    cases = [
        ({"liens-0-end_on": "2024-01-01"}, "doit être postérieure"),
        ({"liens-TOTAL_FORMS": 0}, "Ajoutez au moins un lien"),
    ]
    for fields, message in cases:
        assert message in client.post("/espace/interets/declarer/", signed_form_data(**fields)).text, fields
        assert not InterestDeclaration.objects.exists(), fields


def test_records_of_other_people_are_not_found(client, person):
    reauthenticate(client)
    other = factories.create_person(email="autre@chu.invalid")
    affiliation = factories.create_affiliation(other)
    declaration = declare_interests(person=other, nothing_to_declare=True, source="space")
    email = other.emails.get()
    assert client.get(f"/espace/interets/{declaration.pk}/").status_code == 404
    assert (
        client.post(f"/espace/profil/exercice/{affiliation.pk}/fin/", {"on": "2026-01-01"}).status_code == 404
    )
    for action in ("preferer", "retirer"):
        assert client.post(f"/espace/profil/adresses/{email.pk}/{action}/").status_code == 404
    assert other.emails.count() == 1


def publish_profile(client, **ticked):
    return client.post("/espace/fiche-publique/", {"published": "on", "presentation": "Bonjour"} | ticked)


def test_public_profile_keeps_the_box_of_a_module_that_is_off(client, person, disable_modules):
    publish_profile(client, show_groups="on", show_phone="on")
    disable_modules(Module.GROUPS)
    publish_profile(client)
    profile = PublicProfile.objects.get()
    assert (profile.show_groups, profile.show_phone) == (True, False)


def test_public_profile_shows_selected_items_only(client, person):
    person.phone = "05 61 00 00 00"
    person.save()
    factories.create_affiliation(person, factories.OrganisationFactory(display_name="Clinique des Essais"))
    publish_profile(client, show_affiliations="on")
    slug = person.public_profile.slug
    page = Client().get(f"/personnes/{slug}/")
    assert "Clinique des Essais" in page.text
    for hidden in ("05 61 00 00 00", "anne@chu.invalid", "Bonjour", "Dr"):
        assert hidden not in page.text.partition("<main")[2].partition("</main")[0]
    assert "noindex" in page.headers["X-Robots-Tag"]
    assert has_consented(person, "public_profile")


def test_adding_profession_hides_public_profile_pending_confirmation(client, person):
    publish_profile(client)
    url = f"/personnes/{person.public_profile.slug}/"
    data = {"first_name": "Anne", "last_name": "Martin", "professions": [Profession.objects.last().pk]}
    page = client.post("/espace/profil/modifier/", data, follow=True)
    assert "Votre fiche publique sera de nouveau visible après validation par le réseau" in page.text
    assert Client().get(url).status_code == 404


def test_self_registered_person_is_public_after_staff_verification(client, person, create_staff_user):
    Person.objects.update(to_confirm="identity")
    assert "quand le réseau aura confirmé votre identité" in client.post(
        "/espace/fiche-publique/", {"published": "on", "presentation": "Nouveau traitement"}, follow=True
    ).text.replace("\u00a0", " ")
    url = f"/personnes/{person.public_profile.slug}/"
    assert Client().get(url).status_code == 404
    backoffice_client = Client()
    backoffice_client.force_login(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    assert "Anne Martin" in backoffice_client.get(build_list_url("person", Condition("to_confirm"))).text
    backoffice_client.post(f"/admin/person/reconnaitre/{person.pk}/")
    assert "Nouveau traitement" not in Client().get(url).text, "that line was not ticked"
    assert Client().get(url).status_code == 200
    assert "est en ligne" in get_emails_to("anne@chu.invalid")[-1].text
    assert (
        "déjà confirmée"
        in backoffice_client.post(f"/admin/person/reconnaitre/{person.pk}/", follow=True).text
    )


def test_public_profiles_are_rate_limited(client, person, set_rate_limit):
    set_rate_limit("public_profile", "2/h/key")
    publish_profile(client)
    url = f"/personnes/{person.public_profile.slug}/"
    assert [Client().get(url).status_code for _ in range(3)] == [200, 200, 429]
