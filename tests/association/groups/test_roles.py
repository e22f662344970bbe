"""Tests of the services that start, end and correct group roles, and of their database constraints."""

from contextlib import suppress
from datetime import date, timedelta

import pytest
from django.test import TransactionTestCase
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra.django import TestCase

from association.groups.models import GroupRole
from association.groups.services import groups
from association.groups.services.roles import roles
from association.people.models import Person
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from tests import factories
from tests.association.groups.helpers import get_group_emails, in_days
from tests.concurrency import run_concurrently
from tests.examples import few_examples
from tests.shared_fixtures import shared_fixture

JANUARY = date(2025, 1, 1)
MAY = date(2025, 5, 1)
JULY = date(2025, 7, 1)
DAYS = [JANUARY + timedelta(days=number) for number in range(6)]


@shared_fixture
def anne():
    return factories.create_person(first_name="Anne", last_name="Martin", email="anne@chu.invalid")


def add_role(group, person, role="member", start_on=JANUARY, **fields):
    return roles.designate(group=group, person=person, role=role, start_on=start_on, **fields)


def test_adding_role_is_logged(thorax, anne):
    row = add_role(thorax, anne, "lead", decision="Élu le 12 décembre")
    assert (row.person, row.role, row.end_on, row.decision) == (anne, "lead", None, "Élu le 12 décembre")
    entry = AuditEntry.objects.for_instance(row).get()
    assert entry.data["person"] == anne.pk and entry.data["group"] == thorax.pk
    assert entry.values["role"] == [None, "lead"]


def test_overlapping_role_is_rejected_with_existing_dates(thorax, anne):
    add_role(thorax, anne, end_on=MAY)
    with pytest.raises(
        BusinessRuleError, match="Anne Martin a déjà ce rôle.*depuis le 01/01/2025 jusqu’au 30/04/2025"
    ):
        add_role(thorax, anne, start_on=date(2025, 4, 30))
    add_role(thorax, anne, start_on=MAY)
    add_role(thorax, anne, "expert")
    add_role(factories.create_working_group(), anne)
    assert GroupRole.objects.count() == 4


def test_role_outside_group_lifetime_is_rejected(thorax, anne):
    groups.close(group=thorax, on=MAY)
    for start, end in ((MAY, None), (JANUARY, None), (JANUARY, JULY), (date(2019, 1, 1), MAY)):
        with pytest.raises(BusinessRuleError, match="n’existe pas"):
            add_role(thorax, anne, start_on=start, end_on=end)
    add_role(thorax, anne, end_on=MAY)


def test_role_can_be_added_to_suspended_group(thorax, anne):
    groups.suspend(group=thorax, on=MAY)
    add_role(thorax, anne, start_on=JULY)


def test_role_must_end_after_it_starts(thorax, anne):
    with pytest.raises(BusinessRuleError, match="postérieure à la date de début"):
        add_role(thorax, anne, end_on=JANUARY)
    row = add_role(thorax, anne)
    with pytest.raises(BusinessRuleError, match="il ne peut pas se terminer avant"):
        roles.end(row=row, on=JANUARY)


def test_role_end_date_can_be_brought_forward_but_not_postponed(thorax, anne):
    row = add_role(thorax, anne)
    roles.end(row=row, on=MAY)
    with pytest.raises(BusinessRuleError, match="déjà enregistrée, avec effet le 01/05/2025"):
        roles.end(row=row, on=JULY)
    roles.end(row=row, on=date(2025, 3, 1))
    assert GroupRole.objects.get().end_on == date(2025, 3, 1), "an end to come may come sooner"


@pytest.mark.parametrize(
    ("role", "start", "end", "emails"),
    [
        ("member", -31, None, 1),
        ("lead", 9, 20, 1),
        ("member", -32, None, 0),
        ("member", -5, 0, 0),
        ("guest", 0, None, 0),
    ],
)
def test_new_member_is_emailed_but_not_a_guest_or_for_an_old_role(thorax, anne, role, start, end, emails):
    add_role(thorax, anne, role, in_days(start), end_on=None if end is None else in_days(end))
    assert len(get_group_emails(anne, "added")) == emails


def test_role_that_would_not_last_a_day_is_deleted_unless_it_is_past(thorax, anne):
    for start in (0, 9):
        roles.end(row=add_role(thorax, anne, start_on=in_days(start)), on=in_days(0))
        assert not thorax.roles.exists()
    with pytest.raises(BusinessRuleError, match="ne peut pas se terminer avant"):
        roles.end(row=add_role(thorax, anne, start_on=in_days(-1)), on=in_days(-1))
    assert roles.end(row=add_role(thorax, anne, "lead", in_days(0)), on=in_days(1)).last_day == in_days(0)


def test_a_role_is_corrected_under_the_same_rules(thorax, anne):
    row = add_role(thorax, anne, end_on=MAY)
    add_role(thorax, anne, start_on=MAY)
    values = {"role": "member", "start_on": JANUARY, "end_on": MAY, "organisation": None, "decision": ""}
    with pytest.raises(BusinessRuleError, match="Rien ne change"):
        roles.correct(row=row, **values)
    with pytest.raises(BusinessRuleError, match="a déjà ce rôle"):
        roles.correct(row=row, **values | {"end_on": JULY})
    roles.correct(row=row, **values | {"role": "lead", "end_on": None})
    assert AuditEntry.objects.for_instance(row).get(action="groups.correct_role").values["role"] == [
        "member",
        "lead",
    ]


def test_role_organisation_defaults_to_main_post(thorax, anne):
    hospital = factories.OrganisationFactory()
    clinic = factories.OrganisationFactory()
    factories.create_affiliation(anne, hospital, main=True)
    add_role(thorax, anne)
    add_role(thorax, anne, "expert", organisation=clinic)
    organisation_by_role = dict(
        GroupRole.objects.with_represented_organisation().values_list("role", "represented_organisation_id")
    )
    assert organisation_by_role == {"member": hospital.pk, "expert": clinic.pk}
    assert set(
        GroupRole.objects.with_represented_organisation(date(2021, 1, 1)).values_list(
            "represented_organisation_id", flat=True
        )
    ) == {
        None,
        clinic.pk,
    }


class TestServiceMatchesConstraints(TestCase):
    """Tests that the database exclusion constraints accept everything that the service accepts."""

    @few_examples
    @given(
        st.lists(
            st.one_of(
                st.tuples(
                    st.just("add"),
                    st.integers(0, 1),
                    st.sampled_from(["lead", "member"]),
                    st.sampled_from(DAYS),
                    st.none() | st.sampled_from(DAYS),
                ),
                st.tuples(st.just("end"), st.integers(0, 5), st.sampled_from(DAYS)),
                st.tuples(
                    st.just("correct"),
                    st.integers(0, 5),
                    st.sampled_from(["lead", "member"]),
                    st.sampled_from(DAYS),
                    st.none() | st.sampled_from(DAYS),
                ),
                st.tuples(st.just("close"), st.sampled_from(DAYS)),
            ),
            max_size=8,
        )
    )
    def test_same_role_never_overlaps_after_any_action_sequence(self, actions):
        group = factories.create_working_group()
        people = [factories.PersonFactory() for _ in range(2)]
        for action, *args in actions:
            rows = list(group.roles.order_by("pk"))
            with suppress(BusinessRuleError):
                self.ask(group, people, rows, action, args)
            self.check(group)

    @staticmethod
    def ask(group, people, rows, action_name, arguments):
        if action_name == "add":
            person_index, role, start, end = arguments
            add_role(group, people[person_index], role, start, end_on=end)
        elif action_name == "close":
            groups.close(group=group, on=arguments[0])
        elif rows:
            row = rows[arguments[0] % len(rows)]
            if action_name == "end":
                roles.end(row=row, on=arguments[1])
            else:
                _, role, start, end = arguments
                roles.correct(row=row, role=role, start_on=start, end_on=end, organisation=None, decision="")

    @staticmethod
    def check(group):
        for day in [*DAYS, JANUARY + timedelta(days=400)]:
            active_roles = list(group.roles.active(day).values_list("person", "role"))
            assert len(active_roles) == len(set(active_roles))


class TestConcurrentRoleChanges(TransactionTestCase):
    def test_only_one_concurrent_addition_succeeds(self):
        group = factories.create_working_group()
        person = factories.PersonFactory()
        calls = [lambda: add_role(group, Person.objects.get(pk=person.pk))] * 3
        assert run_concurrently(*calls) == ["done", "refused", "refused"]
        assert GroupRole.objects.count() == 1
