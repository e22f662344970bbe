"""Tests of what a person and a mailbox each keep when they part."""

from association.people.models import Person, PersonEmail
from newsletter.audiences.models import REFUSED_CONSENT, SubscriptionPreference, address_hash
from newsletter.audiences.services.changing_addresses import release_address, take_over_opt_outs
from newsletter.audiences.services.suppression_list import suppress
from tests import factories
from tests.newsletter.audiences.factories import (
    create_consent,
    create_contact,
    create_mailbox_opt_out,
    create_other_newsletter,
    create_person,
    create_preference,
    get_past_time,
)

ANNE = "anne@chu.invalid"


def get_mailbox_choices():
    rows = SubscriptionPreference.objects.filter(address_hash=address_hash(ANNE), person=None)
    return list(rows.order_by("at").values_list("newsletter", "at", "proof"))


def test_person_takes_over_once_the_opt_outs_of_the_mailboxes_that_are_only_theirs(newsletter):
    anne = create_person("anne")
    for name in ("service", "morte", "plainte"):
        PersonEmail.objects.create(person=anne, address=f"{name}@chu.invalid")
    create_person("service")
    create_mailbox_opt_out(ANNE, newsletter, at=1)
    create_mailbox_opt_out(ANNE, None, at=2, proof={REFUSED_CONSENT: True})
    create_mailbox_opt_out("service@chu.invalid", None, at=3)
    suppress(address="morte@chu.invalid", reason="gone")
    suppress(address="luc@chu.invalid", reason="objection")
    complaint = suppress(address="plainte@chu.invalid", reason="complaint")
    for _ in range(2):
        take_over_opt_outs(person_id=anne.pk)
    assert list(anne.subscription_preferences.values_list("newsletter", "at")) == [
        (None, complaint.at),
        (newsletter.pk, get_past_time(1)),
    ]


def test_released_mailbox_keeps_the_opt_outs_in_force_and_the_person_keeps_the_subscriptions(newsletter):
    anne = create_person("anne")
    other = create_other_newsletter()
    create_preference(anne, None, False, at=0)
    create_preference(anne, newsletter, False, at=1, source="staff")
    create_preference(anne, other, False, at=1)
    subscription = create_preference(create_contact("anne"), other, True, at=2)
    release_address(email=anne.emails.get())
    assert get_mailbox_choices() == [(None, get_past_time(0), {}), (newsletter.pk, get_past_time(1), {})]
    assert anne.subscription_preferences.contains(subscription)


def test_released_mailbox_keeps_a_refused_consent_but_not_the_opt_out_of_a_departure(newsletter):
    anne = create_person("anne")
    create_preference(anne, None, False, source="staff")
    create_preference(anne, newsletter, False, at=1)
    create_consent(anne, False, at=2)
    create_consent(anne, True, at=3, purpose="surveys")
    Person.objects.update(departed_on=factories.today())
    release_address(email=Person.objects.get().emails.get())
    assert get_mailbox_choices() == [
        (newsletter.pk, get_past_time(1), {}),
        (None, get_past_time(2), {REFUSED_CONSENT: True}),
    ]
