"""Concurrent edits of a record do not overwrite each other."""

from contextlib import nullcontext
from threading import Thread
from unittest import mock

import pytest
from django.db import connections
from django.test import Client
from django.urls import reverse

from association.organisations.models import Organisation
from cms.backoffice.changes import LoggedEditAction
from cms.backoffice.roles import Role
from tests.cms.backoffice.forms import edit_data
from tests.factories import OrganisationFactory
from tests.racing import without_locks
from tests.training import making
from tests.training.registration.test_roll_call import half_days
from training.catalogue.models import CourseSession
from training.catalogue.services import cancel_session


@pytest.fixture
def manager(staff):
    client = Client()
    client.force_login(staff(Role.TRAINING_MANAGER))
    return client


@pytest.mark.django_db
def test_stale_form_reports_conflict(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    organisation = OrganisationFactory(city="Toulouse", phone="05 61 00 00 00")
    url = reverse("organisation:edit", args=[organisation.pk])
    data = edit_data(client, url, city="Albi")
    Organisation.objects.filter(pk=organisation.pk).update(phone="05 61 99 99 99")
    page = client.post(url, data)
    assert "Quelqu’un a modifié cette fiche" in page.text
    organisation.refresh_from_db()
    assert (organisation.city, organisation.phone) == ("Toulouse", "05 61 99 99 99")
    resubmitted_data = data | {
        "stored_hash": page.context["form"]["stored_hash"].value(),
        "phone": "05 61 99 99 99",
    }
    assert client.post(url, resubmitted_data).status_code == 302
    organisation.refresh_from_db()
    assert (organisation.city, organisation.phone) == ("Albi", "05 61 99 99 99")


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("locks", "cancelled"), [(nullcontext, True), (without_locks, False)])
def test_form_save_preserves_concurrent_action(manager, locks, cancelled):
    """Without the row lock, the form would save stale values and undo the cancellation."""
    session = making.session(making.course())
    url = reverse("coursesession:edit", args=[session.pk])
    data = edit_data(manager, url, city="Foix", external_seats_taken=0, **half_days(session))

    def cancel_in_thread():
        cancel_session(session=session, reason="Salle indisponible")
        connections.close_all()

    cancel_thread, save = Thread(target=cancel_in_thread), LoggedEditAction.execute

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
