"""Tests of which request to join is stored, and of who is told of it."""

from datetime import timedelta

import pytest

from association.groups.models import JoinRequest
from association.groups.services import join_requests
from association.groups.services.colleagues import Colleague, delete_mistaken_colleague, find_colleague
from association.people.models import Person
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.helpers import in_days
from tests.effects import record_effects

ZOE = Colleague("zoe@chu.invalid", "Faure", "Zoé")


def store(group, **fields):
    return group.join_requests.create(
        **{"email": ZOE.email, "last_name": "Faure", "first_name": "Zoé"} | fields
    )


def test_only_the_same_recent_unconfirmed_form_counts_as_repeated(group):
    store(group)
    JoinRequest.objects.update(created_at=factories.now() - timedelta(minutes=11))
    store(group, state="declined")
    store(group, introduction="Autre texte")
    store(group, email="luc@chu.invalid", state="pending")
    with record_effects() as effects:
        for _ in range(2):
            join_requests.request_to_join(group=group, applicant=ZOE)
    assert (JoinRequest.objects.count(), effects.emails) == (5, [("groups.join_confirmation", ZOE.email)])


def test_confirmation_goes_to_the_lead_alone_and_replaces_the_applicants_other_forms(group):
    kept = [store(group, email="luc@chu.invalid"), store(group)]
    replaced = store(group)
    with record_effects() as effects:
        join_requests.confirm_request(join_request=kept[1])
    assert list(JoinRequest.objects.all()) == kept
    assert (effects.actions, effects.emails) == (
        ["groups.request_to_join"],
        [("groups.join_request", "anne@chu.invalid")],
    )
    with pytest.raises(BusinessRuleError, match="remplacée"):
        join_requests.confirm_request(join_request=replaced)


def test_request_goes_to_the_staff_when_the_lead_has_no_address(group, anne, create_staff_user):
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    anne.emails.all().delete()
    with record_effects() as effects:
        join_request = join_requests.confirm_request(join_request=store(group))
    assert effects.emails == [("groups.join_request", user.email)]
    assert list(join_requests.get_requests_for_staff()) == [join_request]


def test_refusal_is_stored_and_sent_with_its_reason(group):
    with record_effects() as effects:
        join_requests.answer_request(
            join_request=store(group, state="pending"), decision="declined", reason="Complet"
        )
    assert JoinRequest.objects.get().state == "declined"
    assert (effects.actions, effects.emails) == (
        ["groups.decline_request"],
        [("groups.join_declined", ZOE.email)],
    )
    assert "Complet" in effects.messages[0].text


def test_request_to_a_closed_group_is_neither_pending_nor_open_to_its_applicant(group):
    closed = factories.create_working_group()
    closed.periods.update(end_on=in_days(0))
    running, _ = (store(row, state="pending") for row in (group, closed))
    assert (
        list(JoinRequest.objects.pending()) == list(join_requests.ApplicantLink.get_queryset()) == [running]
    )


def test_address_on_file_under_another_name_is_refused(marc):
    with pytest.raises(BusinessRuleError, match="autre nom"):
        find_colleague(Colleague("marc@chu.invalid", "Faure"))


def test_deleting_a_mistake_never_takes_another_record(marc):
    mistake = factories.create_person(source=Person.NAMED_BY_LEAD, to_confirm="identity")
    delete_mistaken_colleague(person=marc)
    assert Person.objects.contains(mistake)
