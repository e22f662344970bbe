"""Removal of an erased person's name from histories after manual corrections by staff."""

import pytest
from django.db import connection
from django.urls import reverse
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Site

from association.correspondence.notes import add_note
from association.privacy.services import requests
from association.privacy.services.history_cleanup import clear_histories
from association.privacy.services.remaining_mentions import find_remaining_mentions
from care.entries.services import changes
from care.models import Change
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.models import AuditEntry
from cms.core.modules import Module
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject
from cms.site.pages.models import StandardPage
from tests import factories
from tests.association.people.accounts.helpers import reauthenticate
from tests.care import factories as care_factories
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

NAME = {"first_name": "Tifenn", "last_name": "Salaun"}


@shared_fixture
def asked():
    return requests.receive_request(
        person=factories.create_person(**NAME), received_on=factories.today(), by=None
    )


def test_name_is_absent_after_page_and_note_are_corrected(site, staff_client, asked):
    page = StandardPage(title="Portrait de Tifenn Salaun", search_description="ts@h.invalid, 06.11.22.33.44")
    home = Site.objects.get(is_default_site=True).root_page
    home.add_child(instance=page).save_revision(log_action=True).publish()
    requests.grant_request(request=asked, by=None)
    page.refresh_from_db()
    Redirect.add_redirect(f"/{page.slug}/", page)
    page.title = "Portrait"
    page.slug = "portrait"
    page.search_description = ""
    page.save_revision(log_action=True).publish()
    colleague = factories.create_person()
    for former in ("Remplace Tifenn Salaun", "Cadre de santé"):
        audit.record(colleague, "wagtail.edit", changes={"notes": [former, ""]})
    subject = Subject(names=(tuple(NAME.values()),), emails=("ts@h.invalid",))
    assert {"wagtailcore.Revision", "core.AuditEntry"} <= set(find_remaining_mentions(subject))

    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    reauthenticate(client)
    url = reverse("erasurerequest:historiques", args=[asked.pk])
    assert url in client.get(reverse("erasurerequest:inspect", args=[asked.pk])).text
    assert "phone" in client.post(url, NAME | {"phone": "12"}).context["form"].errors
    client.post(url, NAME | {"email": "TS@h.invalid", "phone": "0611223344"})

    leftovers = find_remaining_mentions(subject, ("06.11.22.33.44",))
    assert [table for table in leftovers if "search" not in table] == []
    assert AuditEntry.objects.filter(values__notes=["Cadre de santé", ""]).exists()


@pytest.mark.usefixtures("few_tables")
def test_last_name_alone_is_listed_and_only_leaves_the_audit_log_on_request(
    site, staff_client, asked, search_only
):
    search_only("people.Person", "core.AuditEntry")
    requests.grant_request(request=asked, by=None)
    colleague = factories.create_person()
    namesake = factories.create_person(first_name="Yann", last_name="Salaun")
    audit.record(colleague, "wagtail.edit", changes={"notes": ["Écrire à ts@h.invalid", ""]})
    named = audit.record(colleague, "wagtail.edit", changes={"notes": ["", "Remplace Mme Salaun"]})
    unrelated = audit.record(colleague, "wagtail.edit", changes={"notes": ["Exerce à Salaunes", ""]})
    renamed = audit.record(namesake, "wagtail.edit", changes={"last_name": ["Le Gall", "Salaun"]})
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    reauthenticate(client)
    url = reverse("erasurerequest:historiques", args=[asked.pk])
    with_values = AuditEntry.objects.filter(action="wagtail.edit", values__isnull=False)

    page = client.post(url, {"last_name": "Salaun"}, follow=True)
    assert "rien n’est effacé" in page.text
    assert "Corrigez les textes, puis cliquez" in page.text

    client.post(url, {"last_name": "Salaun", "email": "ts@h.invalid"})
    assert set(with_values.all()) == {named, unrelated, renamed}

    audit.record(colleague, "wagtail.edit", changes={"notes": ["Remplace Mme Salaun", ""]})
    unlisted = audit.record(factories.create_person(), "wagtail.edit", changes={"notes": ["Dr Salaun", ""]})
    client.post(url, {"last_name": "Salaun", "erases_last_name_alone": "on"})
    assert set(with_values.all()) == {unrelated, renamed, unlisted}


@pytest.mark.parametrize(("email", "reply"), [("q@h.invalid", "Un dernier e-mail"), ("", "par courrier")])
@pytest.mark.usefixtures("few_tables")
def test_erasure_promises_an_email_only_to_somebody_with_an_address(site, staff_client, email, reply):
    person = factories.create_person(email=email)
    request = requests.receive_request(person=person, received_on=factories.today(), by=None)
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    reauthenticate(client)
    assert reply in client.get(reverse("erasurerequest:effacer", args=[request.pk])).text


@pytest.mark.usefixtures("few_tables")
def test_request_leads_to_a_note_then_says_that_it_is_settled(site, staff_client, search_only):
    search_only("correspondence.Correspondence")
    person = factories.create_person(first_name="", last_name="Quillebeuf")
    organisation = factories.OrganisationFactory()
    note = add_note(record=organisation, text="Rappeler Mme Quillebeuf.", user=factories.UserFactory())
    request = requests.receive_request(person=person, received_on=factories.today(), by=None)
    requests.grant_request(request=request, by=None)
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    url = reverse("erasurerequest:inspect", args=[request.pk])
    page = client.get(url).text
    assert note.get_backoffice_url() in page
    assert "Réglé" not in page
    assert "plus rien trouvé" not in page

    note.delete()
    clear_histories(request=request, first_name="", last_name="Quillebeuf")
    page = client.get(url).text
    assert "Réglé" in page
    assert "plus rien trouvé" in page


def test_name_matching_a_column_leaves_column_names_intact():
    mentions = Mentions(Subject(names=(("Last", "Name"),)))
    assert mentions.redact_value({"last_name": "Last Name"}) == {"last_name": "[effacé]"}


@pytest.mark.usefixtures("few_tables")
def test_directory_history_is_cleared_and_leftovers_are_reported(site, staff_client, asked, search_only):
    search_only("people.Person")
    requests.grant_request(request=asked, by=None)
    board = care_factories.create_board(place="Appeler Tifenn Le Gall au 06 11 22 33 44")
    changes.propose(entry=board, values={"place": "Salle B"}, checked=True)
    assert Change.objects.filter(before__contains="Le Gall").exists()
    colleague = factories.create_person(notes="Remplace Tifenn Le Gall")
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    reauthenticate(client)
    data = NAME | {"last_name": "Le Gall", "phone": "0611223344"}
    page = client.post(reverse("erasurerequest:historiques", args=[asked.pk]), data, follow=True)
    assert not Change.objects.filter(before__regex="Gall|06 11").exists()
    assert "figurent encore dans : Personnes" in page.text
    asked.refresh_from_db()
    assert asked.remaining_mentions["people.Person"]["keys"] == [colleague.pk]


def test_column_name_is_not_matched_as_person_name():
    assert not Mentions(Subject(names=(("Start", "On"),))).occurs_in({"start_on": "2026-01-01"})


@pytest.mark.postgresql
def test_erasure_disables_statement_timeout(asked):
    with connection.cursor() as cursor:
        cursor.execute("SET LOCAL statement_timeout = '30s'")
        requests.grant_request(request=asked, by=None)
        cursor.execute("SHOW statement_timeout")
        assert cursor.fetchone() == ("0",)


def test_long_name_produces_few_patterns():
    name = ("Anne", "-".join(f"mot{character}" for character in "abcdefghijklmnop"))
    assert len(Mentions(Subject(names=(name,)), is_search_only=True).spellings) == 5


@pytest.mark.usefixtures("few_tables")
def test_remaining_mention_names_the_module_that_is_off(
    site, staff_client, asked, disable_modules, search_only
):
    board = care_factories.create_board(place="Appeler Tifenn Salaun")
    search_only(board._meta.get_field("place").model._meta.label)
    requests.grant_request(request=asked, by=None)
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    url = reverse("erasurerequest:inspect", args=[asked.pk])
    assert "activez le module" not in client.get(url).text
    disable_modules(Module.DIRECTORIES)
    assert "activez le module « Annuaires de soins »" in client.get(url).text
