"""Rows on both sides of a boundary, written without the services, for the tests of who sees what."""

from datetime import datetime, time, timedelta

from django.test import RequestFactory
from django.utils import timezone

from association.membership.models import Membership, Representative
from association.people.services.public_profiles import set_public_profile
from cms.core.dated import today
from tests import factories

#: {name: (start, end)}, in days from today. The end is the first day out.
PERIODS = {"starts today": (0, None), "last day": (-90, 1), "ended": (-90, 0), "starts tomorrow": (1, None)}
#: The names of the periods that include today.
CURRENT = ("starts today", "last day")


def days_from_today(offset):
    return None if offset is None else today() + timedelta(days=offset)


def noon_in_days(offset):
    return timezone.make_aware(datetime.combine(days_from_today(offset), time(12)))


def build_period(start=-90, end=None):
    return {"start_on": days_from_today(start), "end_on": days_from_today(end)}


def for_each_period(create):
    """Call `create(start_on=…, end_on=…)` for each of PERIODS, and return the current results."""
    rows = {name: create(**build_period(*bounds)) for name, bounds in PERIODS.items()}
    return {rows[name] for name in CURRENT}


def create_person_with_account(**fields):
    """Create a person who has an account."""
    return factories.create_person(user=factories.UserFactory(), **fields)


def create_profile(published=True, person=None, **shown):
    return set_public_profile(
        person=person or factories.create_person(), user=None, published=published, **shown
    )


def create_membership(organisation=None, college=None, *, start=-90, end=None, **fields):
    """Create a membership, which is active unless it has an end or another status."""
    defaults = {"status": "active" if end is None else "resigned", "active_from": days_from_today(start)}
    row = Membership.objects.create(
        organisation=organisation or factories.OrganisationFactory(),
        ended_on=days_from_today(end),
        **defaults | fields,
    )
    if college:
        row.college_periods.create(college=college, **build_period(end=end))
    return row


def create_member(college=None, **fields):
    """Create an organisation that is a member, and return it."""
    return create_membership(factories.OrganisationFactory(**fields), college).organisation


def create_site(parent, **fields):
    return factories.OrganisationFactory(kind="site", parent=parent, **fields)


def create_representative(person, organisation=None, **fields):
    """Make a person the representative of an organisation, by default a new member, and return it."""
    organisation = organisation or create_member()
    Representative.objects.create(person=person, organisation=organisation, **build_period() | fields)
    return organisation


def make_request_as(user):
    request = RequestFactory().get("/espace/")
    request.user = user
    request.session = {}
    return request


def set_up_view(view_class, person, **url_arguments):
    """Return a view of Mon espace as it is just before it answers a person."""
    view = view_class()
    view.setup(make_request_as(person.user), **url_arguments)
    return view


def get_annotations(rows, *names):
    """Return {row: its value of the annotation}, or a tuple of values if there are several names."""
    values = {row: tuple(getattr(row, name) for name in names) for row in rows}
    return {row: value if len(names) > 1 else value[0] for row, value in values.items()}


def get_matching_rows(rows, name):
    """Return the rows whose annotation is true."""
    return {row for row in rows if getattr(row, name)}
