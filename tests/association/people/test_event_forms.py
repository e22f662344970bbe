"""The defaults of the forms of a person's events, and the events that they build."""

import pytest

from association.people.backoffice.event_forms import EmployerForm, FunctionForm, NameForm, PostEndForm
from tests.association.row_factories import days_from_today
from tests.factories import OrganisationFactory, UserFactory, create_affiliation, create_person, today

pytestmark = pytest.mark.django_db


@pytest.fixture
def post():
    """Return the main post, at a site, of somebody who also works at its legal entity."""
    site = OrganisationFactory(kind="site", parent=OrganisationFactory())
    person = create_person(email="eva@chu.invalid")
    create_affiliation(person, site.parent, function="RCP", main=False)
    return create_affiliation(person, site, function="Oncologue", main=True)


def submit(form_class, person, **typed):
    """Return the form as it is sent back with its defaults and what was typed."""
    shown = form_class(record=person, user=UserFactory())
    data = {field.name: field.value() for field in shown if field.value() is not None}
    return form_class(data | typed, record=person, user=shown.user)


def build(form_class, person, **typed):
    form = submit(form_class, person, **typed)
    assert form.is_valid(), form.errors
    return form.build_event()


def test_new_employer_is_all_that_a_move_asks(post):
    clinic = OrganisationFactory()
    event = build(EmployerForm, post.person, new_organisation=clinic.pk)
    assert (event.organisation, event.new_organisation, event.on) == (
        post.organisation.parent,
        clinic,
        today(),
    )
    assert event.details == {"function": "Oncologue", "service": ""}

    event = build(EmployerForm, post.person, new_organisation=clinic.pk, address="Eva@Clinique.invalid")
    assert (event.details["former"], event.details["address"]) == ("eva@chu.invalid", "eva@clinique.invalid")
    assert build(EmployerForm, create_person(), new_organisation=clinic.pk).organisation is None


def test_end_of_a_post_is_asked_as_its_last_day(post):
    entity = post.organisation.parent
    event = build(PostEndForm, post.person, on=today())
    assert (event.on, event.details) == (days_from_today(1), {"post": post.pk})
    assert build(PostEndForm, post.person, post=f"tous-{entity.pk}").organisation == entity


def test_form_refuses_what_changes_nothing(post):
    person = post.person
    for form, field in (
        (submit(EmployerForm, person, new_organisation=post.organisation.parent_id), "new_organisation"),
        (submit(FunctionForm, person, function="Oncologue"), "function"),
        (submit(PostEndForm, person, successor=person.pk), "successor"),
        (submit(NameForm, person), "last_name"),
    ):
        assert list(form.errors) == [field]
