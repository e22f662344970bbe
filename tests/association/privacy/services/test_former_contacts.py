"""A current or recently ended link with the network keeps a person from being purged as a former contact."""

import pytest
from django.apps import apps
from django.db.models import DateField

from association.privacy.services.former_contacts import erase_former_contacts, get_former_contacts
from cms.privacy.table_policies import get_table_policies
from tests.association.privacy.services.factories import DAY, MINUTE, assert_unchanged, create_row


def ending(column, starts=True):
    """Return the links of a table whose `column` is the day on which a link ends, or null."""

    def get_links(cutoff):
        day = cutoff.date()
        start = {"start_on": day - 9 * DAY} if starts else {}
        return [start | {column: day + DAY}, start | {column: None}], [start | {column: day}]

    return get_links


def declarations(cutoff):
    day = cutoff.date()
    return [{"declared_on": day + DAY, "valid_until": day + 9 * DAY}], [{"declared_on": day}]


def meetings(cutoff):
    return (
        [{"meeting": create_row("governance.Meeting", ends_at=cutoff + gap)}] for gap in (MINUTE, -MINUTE)
    )


def registrations(cutoff):
    recent, old, undated = (
        create_row("catalogue.CourseSession", ends_at=ends_at)
        for ends_at in (cutoff + MINUTE, cutoff - MINUTE, None)
    )
    withdrawn = [{"session": recent, "state": state} for state in ("cancelled", "refused")]
    return [{"session": recent}, {"session": undated}], [{"session": old}, *withdrawn]


def responses(cutoff):
    return [{"answered_at": cutoff + MINUTE}], [{"answered_at": cutoff - MINUTE}, {"answered_at": None}]


def subscriptions(cutoff):
    subscription = {
        "newsletter": create_row("issues.Newsletter"),
        "is_subscribed": True,
        "at": cutoff + MINUTE,
    }
    return [subscription], [subscription | {"at": cutoff - MINUTE}, subscription | {"is_subscribed": False}]


def deliveries(cutoff):
    sent = {"state": "accepted", "settled_at": cutoff + MINUTE}
    unused = [
        sent | {"settled_at": cutoff - MINUTE},
        sent | {"state": "excluded"},
        sent | {"state": "rejected"},
    ]
    return [sent, {"state": "queued"}], unused


def profiles(cutoff):
    old = {"published": False, "updated_at": cutoff - MINUTE}
    return [old | {"published": True}, old | {"updated_at": cutoff + MINUTE}], [old]


def followed_boards(cutoff):
    day = cutoff.date()
    return ([{"tumorboard": create_row("care.TumorBoard", closed_on=closed_on)}] for closed_on in (None, day))


def agreements(cutoff):
    day = cutoff.date()
    ended = {"start_on": day - 9 * DAY, "last_on": day}
    tacit = ended | {"renews_tacitly": True}
    return [ended | {"last_on": day + DAY}, tacit], [ended, tacit | {"not_renewed": True}]


#: {table: a function of the cutoff that returns (the rows that keep a person, those that do not)}
LINKS = {
    "audiences.SubscriptionPreference": subscriptions,
    "care.DirectoryContact": ending("end_on"),
    "care.TumorBoard": ending("closed_on", starts=False),
    "catalogue.Trainer": lambda cutoff: ([{"in_use": True}], [{"in_use": False}]),
    "governance.Mandate": ending("end_on"),
    "governance.Participant": meetings,
    "groups.GroupRole": ending("end_on"),
    "knowledge.GuidelineAuthor": lambda cutoff: ([{}], []),
    "membership.Representative": ending("end_on"),
    "observatory.Lesson": ending("done_on", starts=False),
    "observatory.Sentinel": ending("end_on"),
    "people.Affiliation": ending("end_on"),
    "people.InterestDeclaration": declarations,
    "questionnaires.Response": responses,
    "registration.Registration": registrations,
    "care.TumorBoard_followers": followed_boards,
    "people.PublicProfile": profiles,
    "sending.Delivery": deliveries,
    "steering.Agreement": agreements,
    "steering.Project": lambda cutoff: ([{}], []),
    "steering.Step": ending("done_on", starts=False),
}
POLICIES = {policy.model: policy for policy in get_table_policies() if policy.active_filter}


def test_every_table_that_keeps_a_person_has_a_case():
    assert LINKS.keys() == POLICIES.keys()


@pytest.mark.parametrize("label", LINKS)
def test_person_is_former_contact_only_once_link_has_ended(label, now):
    cutoff = now - 1000 * DAY
    (column,) = POLICIES[label].person

    def make_person(link=None):
        person = create_row("people.Person", created_at=cutoff - DAY, updated_at=cutoff - DAY)
        if link is not None:
            create_row(label, **link, **{column: person})
        return person

    active_links, ended_links = LINKS[label](cutoff)
    for link in active_links:
        make_person(link)
    former = {make_person(), *map(make_person, ended_links)}
    assert set(get_former_contacts(cutoff)) == former


@pytest.mark.parametrize(
    ("label", "column"),
    [("catalogue.TrainingNeed", "received_on"), ("groups.Invitee", "invited_at"), ("people.Consent", "at")],
)
def test_any_other_recent_row_keeps_a_person(label, column, now):
    cutoff = now - 1000 * DAY
    people = [create_row("people.Person", created_at=cutoff - DAY, updated_at=cutoff - DAY) for _ in range(2)]
    fields = apps.get_model(label)._meta.fields
    old = {field.name: cutoff - DAY for field in fields if isinstance(field, DateField)}
    create_row(label, person=people[0], **old)
    create_row(label, person=people[1], **old | {column: cutoff + DAY})
    assert list(get_former_contacts(cutoff)) == people[:1]


def test_link_without_a_person_keeps_nobody(now):
    person = create_row("people.Person", created_at=now - DAY, updated_at=now - DAY)
    create_row("steering.Step", responsible=None)
    assert list(get_former_contacts(now)) == [person]


def test_contact_with_unsent_warning_is_left_for_next_run():
    person = create_row("people.Person")
    address = create_row("people.PersonEmail", person=person).address
    warning = create_row("outbox.Message", kind="governance.seat_changed", address=address)
    with assert_unchanged(person, warning):
        assert erase_former_contacts([person]) == 0


def test_record_created_or_changed_since_the_cutoff_is_kept(now):
    old = create_row("people.Person", created_at=now - DAY, updated_at=now - DAY)
    create_row("people.Person", created_at=now, updated_at=now - DAY)
    create_row("people.Person", created_at=now - DAY, updated_at=now)
    assert list(get_former_contacts(now)) == [old]
