"""The « Données personnelles » back-office screens: requests, retention periods, purges and register."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from association.people.models import Person
from association.privacy.models import ErasureRequest, ProcessingActivity, Purge, RetentionPeriod
from association.privacy.services import requests
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.association.privacy.services.factories import create_row
from tests.cms.backoffice.helpers import get_edit_data, get_html
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

LIST = "/admin/erasurerequest/"


@pytest.fixture(autouse=True)
def _small_erasures(few_tables, search_only):
    search_only()


@shared_fixture
def request_(site):
    person = factories.create_person(
        first_name="Anne", last_name="Martin", email="anne@chu.invalid", user=factories.UserFactory()
    )
    return requests.request_erasure(user=person.user)


def detail_url(request):
    return reverse("erasurerequest:inspect", args=[request.pk])


def action_url(request, name):
    return reverse(f"erasurerequest:{name}", args=[request.pk])


def test_request_list_shows_time_left(administrator, request_):
    for _ in range(7):
        requests.request_erasure(user=factories.create_person(user=factories.UserFactory()).user)
    ErasureRequest.objects.update(due_on=today() + timedelta(days=3))
    assert get_html(administrator.get(LIST)).count("3 jours") == 8
    ErasureRequest.objects.update(due_on=today() - timedelta(days=2))
    assert "en retard de 2 jours" in get_html(administrator.get(LIST))


def test_dashboard_shows_pending_request(administrator, request_):
    page = get_html(administrator.get("/admin/"))
    assert "Demandes d’effacement à traiter" in page
    assert "Anne Martin" not in page


def test_detail_page_shows_erasure_plan(administrator, request_):
    page = get_html(administrator.get(detail_url(request_)))
    for text in ("Données supprimées", "Adresses e-mail", "Anne Martin", "RGPD, art. 12.3"):
        assert text in page


def test_erasure_requires_confirmation_word(administrator, request_):
    for word in ("", "EFFACE"):
        administrator.post(action_url(request_, "effacer"), {"confirmation": word})
    assert Person.objects.filter(last_name="Martin").exists()


def test_erasure_is_done_once_and_reports_its_result(
    administrator, request_, django_capture_on_commit_callbacks
):
    url = action_url(request_, "effacer")
    with django_capture_on_commit_callbacks(execute=True):
        response = administrator.post(url, {"confirmation": "effacer"}, follow=True)
    assert "Résultat de l’effacement" in get_html(response)
    assert not Person.objects.filter(last_name="Martin").exists()
    assert get_emails_to("anne@chu.invalid")[-1].subject == "Vos données sont effacées"
    assert AuditEntry.objects.filter(action="privacy.erase", object_id=str(request_.pk)).exists()
    assert DBTaskResult.objects.filter(task_path="cms.site.search.tasks.rebuild_later").exists()
    administrator.post(url, {"confirmation": "EFFACER"})
    assert Message.objects.filter(kind="privacy.erased").count() == 1


def test_a_refusal_is_sent_with_its_reason(administrator, request_):
    administrator.post(action_url(request_, "refuser"), {"reason": "Une obligation légale s’y oppose."})
    message = get_emails_to("anne@chu.invalid")[-1]
    assert "Une obligation légale s’y oppose." in message.text
    assert "CNIL" in message.text
    assert Person.objects.filter(last_name="Martin").exists()


def test_request_entered_by_staff_erases_person_without_account(administrator, site):
    person = factories.create_person(first_name="Paul", last_name="Sanscompte")
    received = today() - timedelta(days=3)
    data = {"person": person.pk, "received_on": f"{received:%d/%m/%Y}"}
    administrator.post(reverse("erasure_receive"), data)
    erasure_request = ErasureRequest.objects.get()
    assert (erasure_request.person, erasure_request.user) == (person, None)
    assert erasure_request.due_on < today() + timedelta(days=31)
    administrator.post(action_url(erasure_request, "effacer"), {"confirmation": "EFFACER"})
    assert not Person.objects.filter(pk=person.pk).exists()
    second_response = administrator.post(
        reverse("erasure_receive"), {"person": person.pk, "received_on": "01/01/2026"}
    )
    assert second_response.status_code == 200, "nobody is there any more"


def test_retention_period_change_is_logged(administrator):
    url = reverse("retention_period", args=["outbox.messages"])
    assert "12 mois" in get_html(administrator.get(url))
    administrator.post(url, {"length": 6})
    assert RetentionPeriod.objects.get().length == 6
    assert "6 mois à partir du" in get_html(administrator.get(reverse("retention_periods")))
    RetentionPeriod.objects.update(shortened_at=timezone.now() - timedelta(days=30))
    page = get_html(administrator.get(reverse("retention_periods")))
    assert "mois à partir du" not in page
    assert "par défaut : 12 mois" in page
    assert AuditEntry.objects.filter(action="privacy.change_period").exists()


def test_unknown_retention_rule_is_not_found(administrator):
    assert administrator.get(reverse("retention_period", args=["nothing"])).status_code == 404


def test_purge_is_previewed_before_running(administrator):
    factories.UserFactory(verified=False, date_joined=factories.now() - timedelta(days=8))
    page = get_html(administrator.get(reverse("purge_now")))
    assert "Comptes jamais confirmés (plus de 7 jours) : 1" in page
    assert not Purge.objects.exists()
    page = get_html(administrator.post(reverse("purge_now"), follow=True))
    assert "Comptes jamais confirmés" in page
    assert Purge.objects.get().counts == {"people.unconfirmed_accounts": 1}


def test_processing_register_is_prefilled(administrator):
    page = get_html(administrator.get(reverse("processing_register")))
    for activity in ProcessingActivity.objects.all():
        assert activity.name in page
    assert ProcessingActivity.objects.count() >= 8


def test_processing_register_is_edited_and_exported(administrator):
    activity = ProcessingActivity.objects.first()
    url = reverse("processingactivity:edit", args=[activity.pk])
    administrator.post(url, get_edit_data(administrator, url, responsible_unit="Direction"))
    assert "Direction" in administrator.get("/admin/processingactivity/?export=csv").getvalue().decode()
    assert administrator.get("/admin/processingactivity/?export=xlsx").status_code == 200


@pytest.mark.parametrize("page", ["purger", "durees/outbox.messages"])
def test_purge_and_retention_change_require_reauthentication(staff_client, page):
    response = staff_client(Role.NETWORK_ADMINISTRATOR).post(f"/admin/donnees/{page}/", {"length": 1})
    assert response.url.startswith("/compte/reauthenticate/")


def test_erasure_requires_reauthentication(staff_client, request_):
    response = staff_client(Role.NETWORK_ADMINISTRATOR).post(
        action_url(request_, "effacer"), {"confirmation": "EFFACER"}
    )
    assert response.url.startswith("/compte/reauthenticate/")
    assert ErasureRequest.objects.get().state == ErasureRequest.State.WAITING


def test_assistant_is_found_handed_her_data_then_erased(administrator, site):
    own, namesake = (
        create_row("organisations.OrganisationContact", name="Léa Durand", email=email, phone=phone)
        for email, phone in (("lea@chu.invalid", "05 11 11 11 11"), ("durand@ch.invalid", "05 22 22 22 22"))
    )
    url = reverse("privacy_extract", args=["organisations-organisationcontact-0", own.pk])
    assert url in get_html(administrator.get(reverse("global_search"), {"q": "lea durand"}))
    assert url in get_html(administrator.post(reverse("privacy_search"), {"text": "lea@chu"}))

    assert own.phone not in get_html(administrator.get(url))
    assert not AuditEntry.objects.filter(action="privacy.disclose").exists()
    assert own.phone in get_html(administrator.post(url))
    assert administrator.post(url, {"json": "", "is_reviewed": "1"}).json()["tables"] == []
    (table,) = administrator.post(url, {"json": ""}).json()["tables"]
    assert [row["Téléphone"] for row in table["rows"]] == [own.phone]

    administrator.post(f"{url}effacement/", {"received_on": f"{today():%d/%m/%Y}"})
    request = ErasureRequest.objects.get(name="Léa Durand")
    choices = {"is_reviewed": "1", "rows": f"organisations.OrganisationContact:{own.pk}"}
    assert "peut-être un homonyme" in get_html(administrator.get(action_url(request, "effacer")))
    administrator.post(action_url(request, "effacer"), choices | {"confirmation": "EFFACER"})
    assert list(type(own).objects.all()) == [namesake]
    assert administrator.get(url).status_code == 404


def test_global_search_hides_people_without_a_record_from_other_roles(staff_client, site):
    create_row("organisations.OrganisationContact", name="Léa Durand", email="lea@chu.invalid")
    page = staff_client(Role.COMMUNICATION_OFFICER).get(reverse("global_search"), {"q": "durand"})
    assert "lea@chu.invalid" not in get_html(page)
