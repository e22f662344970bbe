"""Concurrent edits of a record do not overwrite each other."""

from contextlib import nullcontext
from threading import Thread
from unittest import mock

import pytest
from django.core.files.base import ContentFile
from django.db import connections
from django.test import Client
from django.urls import reverse
from wagtail.documents.models import Document
from wagtail.models import Collection

from association.groups.backoffice.meeting_actions import EditMeetingView
from association.people.models import PersonEmail
from cms.backoffice.changes import LoggedEditAction
from cms.backoffice.roles import Role
from cms.forms import views as form_views
from cms.site.pages.models import NetworkSettings
from tests import factories
from tests.association.groups.helpers import create_convened_meeting
from tests.cms.backoffice.helpers import get_edit_data
from tests.cms.forms.helpers import answer_conflicts, read_form
from tests.concurrency import without_locks
from tests.factories import OrganisationFactory
from tests.training import factories as training_factories
from tests.training.registration.test_attendance_grid import build_half_days_data
from training.catalogue.models import CourseSession
from training.catalogue.services import cancel_session


@pytest.fixture
def manager(create_staff_user):
    client = Client()
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    return client


@pytest.mark.django_db
def test_both_changes_are_kept_and_a_conflict_names_its_author(client, create_staff_user):
    client.force_login(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR, first_name="Léa", last_name="Roux"))
    organisation = OrganisationFactory(city="Toulouse", street="1 rue Vieille")
    url = reverse("organisation:edit", args=[organisation.pk])
    opened = read_form(client.get(url))
    client.post(url, opened | {"street": "2 rue Neuve"})
    client.force_login(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    assert client.post(url, opened | {"city": "Albi"}).status_code == 302
    conflict = client.post(url, opened | {"street": "3 rue Haute"})
    assert "Version enregistrée par Léa Roux<" in conflict.text
    organisation.refresh_from_db()
    assert (organisation.city, organisation.street) == ("Albi", "2 rue Neuve")
    client.post(url, answer_conflicts(conflict, "submitted"))
    organisation.refresh_from_db()
    assert (organisation.city, organisation.street) == ("Albi", "3 rue Haute")


@pytest.mark.django_db
def test_inline_rows_that_somebody_else_changed_added_or_deleted(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    person = factories.create_person(email="a@x.invalid")
    rows = PersonEmail.objects.filter(person=person)
    addresses = rows.order_by("address").values_list("address", flat=True)
    deleted = rows.create(person=person, address="b@x.invalid")
    url = reverse("person:edit", args=[person.pk])
    opened = read_form(client.get(url))
    rows.filter(address="a@x.invalid").update(address="a2@x.invalid")
    rows.create(person=person, address="c@x.invalid")
    deleted.delete()
    new_row = {"emails-TOTAL_FORMS": 3, "emails-2-address": "d@x.invalid", "emails-2-id": ""}
    assert client.post(url, opened | new_row).status_code == 302
    assert list(addresses.all()) == ["a2@x.invalid", "c@x.invalid", "d@x.invalid"]
    page = client.post(url, opened | {"emails-0-DELETE": "1"})
    assert "que vous avez retirée a été modifiée" in page.text
    assert client.post(url, read_form(page)).status_code == 302
    page = client.post(url, opened | {"emails-1-address": "b2@x.invalid"})
    assert "a été supprimée entre-temps" in page.text
    client.post(url, read_form(page))
    assert list(addresses.all()) == ["a2@x.invalid", "b2@x.invalid", "c@x.invalid", "d@x.invalid"]


@pytest.mark.django_db
def test_renaming_a_document_leaves_it_in_its_new_collection(client, media):
    client.force_login(factories.UserFactory(is_superuser=True))
    reserved = Collection.get_first_root_node().add_child(name="Bureau")
    document = Document.objects.create(title="Note", file=ContentFile(b"Texte", "note.txt"), file_size=5)
    url = reverse("wagtaildocs:edit", args=[document.pk])
    opened = read_form(client.get(url))
    for change in ({"collection": reserved.pk, "tags": "bureau"}, {"title": "Note interne"}):
        response = client.post(url, opened | change)
        assert response.status_code == 302, response.context["form"].errors
    document.refresh_from_db()
    assert (document.title, document.collection) == ("Note interne", reserved)
    assert list(document.tags.names()) == ["bureau"]
    refused = client.post(url, opened | {"title": "", "file": ContentFile(b"Autre", "autre.txt")}).text
    assert "Déjà joint" in refused
    assert "pas été trouvé" not in refused


@pytest.mark.django_db
def test_setting_keeps_both_changes(client):
    client.force_login(factories.UserFactory(is_superuser=True))
    network = NetworkSettings.load()
    url = reverse("wagtailsettings:edit", args=["pages", "networksettings", network.pk])
    opened = read_form(client.get(url))
    for change in ({"name": "Onco Essai"}, {"email": "contact@essai.invalid"}):
        assert client.post(url, opened | change).status_code == 302
    network.refresh_from_db()
    assert (network.name, network.email) == ("Onco Essai", "contact@essai.invalid")


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("is_locked", [True, False])
def test_simultaneous_edits_are_merged(create_staff_user, monkeypatch, is_locked):
    """Without the edit lock, the first form would save the place that it read before the second one."""
    meeting = create_convened_meeting("Durand")
    url = reverse("groupmeeting:modifier", args=[meeting.pk])
    first = Client()
    second = Client()
    for client in (first, second):
        client.force_login(create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR))
    opened = read_form(first.get(url))
    perform = EditMeetingView.perform

    def save_second():
        second.post(url, opened | {"place": "Foix"})
        connections.close_all()

    thread = Thread(target=save_second)

    def perform_late(view, data):
        if thread.ident is None:
            thread.start()
            thread.join(timeout=1 if is_locked else 30)
        return perform(view, data)

    monkeypatch.setattr(EditMeetingView, "perform", perform_late)
    if not is_locked:
        monkeypatch.setattr(form_views, "acquire_edit_lock", lambda: None)
    first.post(url, opened | {"agenda": "Budget"})
    thread.join()
    meeting.refresh_from_db()
    assert meeting.agenda == "Budget"
    assert (meeting.place == "Foix") is is_locked


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("locks", "cancelled"), [(nullcontext, True), (without_locks, False)])
def test_form_save_preserves_concurrent_action(manager, locks, cancelled):
    """Without the row lock, the form would save stale values and undo the cancellation."""
    session = training_factories.create_session(training_factories.create_course())
    url = reverse("coursesession:edit", args=[session.pk])
    data = get_edit_data(manager, url, city="Foix", external_seats_taken=0, **build_half_days_data(session))

    def cancel_in_thread():
        cancel_session(session=session, reason="Salle indisponible")
        connections.close_all()

    cancel_thread = Thread(target=cancel_in_thread)
    save = LoggedEditAction.execute

    def saved_late(*args, **kwargs):
        cancel_thread.start()
        cancel_thread.join(timeout=2)
        return save(*args, **kwargs)

    with locks(), mock.patch.object(LoggedEditAction, "execute", saved_late):
        assert manager.post(url, data).status_code == 302
        cancel_thread.join()
    saved_session = CourseSession.objects.get()
    assert saved_session.city == "Foix"
    assert (saved_session.cancelled_on is not None) is cancelled
