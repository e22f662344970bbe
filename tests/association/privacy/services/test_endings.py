"""What an erased person still holds ends through the services, and staff read it first."""

from association.life_events.models import LifeEvent
from association.privacy.services.endings import describe_endings, end_all_held_by
from association.privacy.services.erasure import erase_person
from tests import factories
from tests.association.governance import row_factories
from tests.association.privacy.services.factories import (
    assert_deleted,
    assert_stored,
    assert_unchanged,
    create_row,
)
from tests.effects import record_effects


def test_terms_end_today_and_the_preview_says_that_the_member_has_no_address_left(few_tables, today):
    person = factories.create_person(email="zoe@chu.invalid")
    member = factories.create_member(factories.OrganisationFactory(email="")).organisation
    group = factories.create_working_group()
    terms = [
        factories.create_representative(organisation=member, person=person),
        factories.create_group_role(group, person),
        row_factories.create_mandate(person, row_factories.create_seat()),
    ]
    coming = factories.create_group_role(group, person, role="expert", start_on=today)

    endings = describe_endings(person, factories.UserFactory(is_superuser=True))
    with record_effects() as effects:
        erase_person(person=person)

    assert "ne pourra plus écrire" in " ".join(detail for ending in endings for detail in ending.details)
    for term in terms:
        assert_stored(term, end_on=today)
    assert_deleted(coming)
    assert "membership.end_representative" in effects.actions
    assert not LifeEvent.objects.exists()


def test_contact_at_the_same_address_is_left_to_the_choices_of_staff():
    person = factories.create_person(email="direction@chu.invalid")
    contact = create_row("organisations.OrganisationContact", email="direction@chu.invalid", role="billing")

    with assert_unchanged(contact):
        end_all_held_by(person, None)


def test_row_that_the_user_may_not_read_shows_only_its_kind():
    person = factories.create_person()
    factories.create_group_role(factories.create_working_group(name="Sein"), person)

    [ending] = describe_endings(person, factories.UserFactory())

    assert "Sein" not in f"{ending.sentence.text} {ending.details}"
