"""The departures that versions 1.0 to 1.2 recorded, all in the same format, can still be undone."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.db import connection

from association.governance.models import Mandate, Seat
from association.life_events.models import LifeEvent
from association.merging.services.columns import serialize_row
from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.people.models import Person
from association.people.services.departures import get_departure_event, get_email_before_departure
from cms.core import audit
from newsletter.audiences.models import SubscriptionPreference
from newsletter.audiences.outcomes import record_opt_out
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.association.people.departures import cancel_departure
from tests.association.people.services.helpers import reload
from tests.migration_rows import restore_column
from training.catalogue.models import Trainer

pytestmark = pytest.mark.django_db

MIGRATION = "0008_departures_to_events"
UNSTAMPED = {"updated_at": None}
EMAIL = "eva@chu.invalid"


def migrate(data_by_person):
    definition = connection.data_types["JSONField"]
    apps = restore_column("people", MIGRATION, "people_person", "departure_undo_data", definition)
    for person, data in data_by_person.items():
        apps.get_model("people", "Person").objects.filter(pk=person.pk).update(departure_undo_data=data)
    import_module(f"association.people.migrations.{MIGRATION}").convert_departures(apps, None)


def depart(person, reason, on, rows_by_key):
    """Write what the former code wrote, and return its undo data."""
    Person.objects.filter(pk=person.pk).update(departed_on=on, departure_reason=reason)
    data = {key: [[row.pk, serialize_row(row)] for row in rows] for key, rows in rows_by_key.items()}
    for rows in rows_by_key.values():
        for row in rows:
            same = type(row).objects.filter(pk=row.pk)
            same.filter(start_on__gte=on).delete()
            same.update(end_on=on, **({"end_reason": "other"} if isinstance(row, Mandate) else {}))
    return data | {"address": EMAIL}


def test_former_death_is_undone_whole():
    today = factories.today()
    person = factories.create_person(email=EMAIL, user=factories.UserFactory(is_active=False))
    post = factories.create_affiliation(person, main=True)
    factories.create_member(post.organisation)
    seat = Seat.objects.create(
        body=governance_factories.create_bodies()["board"],
        label="Siège 3",
        start_on=governance_factories.BEGUN,
    )
    rows = {
        "posts": [post, factories.create_affiliation(person, main=False, start_on=today + timedelta(days=9))],
        "representatives": [factories.create_representative(person, post.organisation)],
        "seats": [governance_factories.create_mandate(seat, person)],
        "group_roles": [factories.create_group_role(factories.create_working_group(), person, role="lead")],
    }
    trainer = Trainer.objects.create(person=person, in_use=False)
    record_opt_out(person, None, None)
    data = depart(person, "died", today, rows)
    data |= {"account": person.user_id, "letters": SubscriptionPreference.objects.get().pk, "teaching": 1}
    secretary = factories.UserFactory()
    audit.record(person, "people.gone", user=secretary)
    factories.create_person(departed_on=today, departure_reason="left", source=Person.ERASED)

    migrate({person: data})

    event = LifeEvent.objects.get()
    assert (event.kind, event.on, event.created_by) == ("death", today, secretary)
    assert get_email_before_departure(reload(person)) == EMAIL
    assert cancel_departure(person=person) == []
    for row in [row for same_kind in rows.values() for row in same_kind]:
        assert serialize_row(reload(row)) | UNSTAMPED == serialize_row(row) | UNSTAMPED
    assert (reload(person).departed_on, reload(person.user).is_active, reload(trainer).in_use) == (
        None,
        True,
        True,
    )
    assert not SubscriptionPreference.objects.exists()


def test_absorbed_record_gets_its_departure_back_when_the_merge_is_undone():
    today = factories.today()
    survivor = factories.create_person(departed_on=today, departure_reason="left")
    absorbed = factories.create_person()
    post = factories.create_affiliation(absorbed)
    data = depart(absorbed, "left", today - timedelta(days=5), {"posts": [post]})
    merged = merge(model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    for entry in merged.journal["entries"]:
        if entry["action"] == "drop" and entry["model"] == "people.person":
            entry["before"]["departure_undo_data"] = data
    merged.save()

    migrate({})

    assert get_departure_event(survivor).on == today
    undo(merge=reload(merged), user=factories.UserFactory())
    assert cancel_departure(person=absorbed) == []
    assert (reload(absorbed).departed_on, reload(post).end_on, reload(survivor).departed_on) == (
        None,
        None,
        today,
    )
    assert cancel_departure(person=survivor) == []
