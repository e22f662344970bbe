"""Tests of the acknowledgement of a procedure by the people it applies to."""

import pytest

from association.people.models import Person
from steering.acknowledgements.services import AcknowledgementLink, send_acknowledgement_reminders
from steering.models import Acknowledgement, AcknowledgementRound
from tests import factories
from tests.cms.backoffice.helpers import get_actions, get_html
from tests.knowledge import factories as knowledge_factories
from tests.steering import factories as steering_factories
from tests.steering.test_agreements import travel_days_ahead


@pytest.fixture
def asked(director_client, site):
    """A procedure without location or source, sent twice to Anne and Luc but not to their guest."""
    procedure = knowledge_factories.create_published_guideline(
        site, family="procedure", title="Alerte", localisation=None, sources=[]
    )
    group = factories.create_working_group()
    for name, role in (("anne", "lead"), ("luc", "member"), ("invite", "guest")):
        factories.create_group_role(group, factories.create_person(email=f"{name}@chu.invalid"), role)
    form_data = {
        "text": f"v{procedure.current_version_id}",
        "audience": "groupe",
        "group": group.pk,
        "due_on": steering_factories.days_from_today(5),
    }
    for _ in range(2):
        director_client.post("/admin/acknowledgementround/new/", form_data)
    return AcknowledgementRound.objects.get()


def get_reading_link(name):
    return AcknowledgementLink(Acknowledgement.objects.get(person__emails__address__startswith=name)).path


def test_opening_link_does_not_confirm_and_only_unconfirmed_are_reminded(asked, client):
    client.get(get_reading_link("luc"))
    client.post(get_reading_link("anne"))
    for days in (0, 5, 6, 12, 19):
        with travel_days_ahead(days):
            send_acknowledgement_reminders()
    assert [
        (address[:3], subject.split(" :")[0]) for address, subject in steering_factories.get_reminders()
    ] == [
        ("ann", "À lire"),
        ("luc", "À lire"),
        ("luc", "Rappel"),
        ("luc", "Dernier rappel"),
    ]


def test_only_newcomer_is_asked_and_staff_record_oral_confirmation(asked, director_client):
    detail_url = asked.get_backoffice_url()
    assert "nouveaux arrivants" not in get_actions(director_client.get(detail_url))[0]["label"]
    factories.create_group_role(asked.group, factories.create_person(email="zoe@chu.invalid"))
    director_client.post(f"/admin/acknowledgementround/nouveaux/{asked.pk}/")
    assert [address for address, _ in steering_factories.get_reminders()[2:]] == ["zoe@chu.invalid"]
    director_client.post(
        f"/admin/acknowledgementround/noter/{asked.pk}/",
        {
            "acknowledgements": [Acknowledgement.objects.first().pk],
            "on": steering_factories.days_from_today(-1),
        },
    )
    assert "lu par 1 sur 3" in get_html(director_client.get(detail_url))


def test_confirmation_is_refused_for_replaced_version_or_after_leaving(asked, client):
    knowledge_factories.publish_next_version(knowledge_factories.get_guideline_status(asked.version.page))
    assert "n’attend plus" in client.post(get_reading_link("anne"), follow=True).text
    with travel_days_ahead(6):
        send_acknowledgement_reminders()
    assert (
        len(steering_factories.get_reminders()),
        Acknowledgement.objects.exclude(read_on=None).count(),
    ) == (2, 0)
    Person.objects.update(departed_on=factories.today(), departure_reason=Person.DepartureReason.values[0])
    assert client.get(get_reading_link("luc")).status_code == client.get("/lecture/abime/").status_code == 410
