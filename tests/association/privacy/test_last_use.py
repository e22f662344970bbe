"""A retention period runs from the last use, and staff see beforehand who is about to be erased."""

from datetime import date, timedelta
from importlib import import_module

import pytest
from dateutil.relativedelta import relativedelta
from django.apps import apps
from django.urls import reverse
from django.utils import timezone

from association.people.models import Person, User
from association.privacy.services.expiring import get_expiring_people, keep_people
from association.privacy.services.purge import purge
from association.privacy.tasks import nightly_purge
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from newsletter.audiences.models import Contact
from tests import factories
from tests.association.privacy.services.factories import assert_unchanged, create_row
from tests.clock import advance_clock

pytestmark = pytest.mark.django_db
EMAIL = "anne@chu.invalid"


def wait(**duration):
    advance_clock(timezone.now() + relativedelta(**duration))


def ago(**duration):
    return timezone.now() - relativedelta(**duration)


def create_contact(address="redaction@presse.invalid"):
    return Contact.objects.create(address=address, kind="press", known_since=date(2021, 3, 12))


def deliver(**values):
    sent = {"state": "accepted", "settled_at": timezone.now(), "address_hash": "hash"}
    return create_row("sending.Delivery", **sent | values)


def get_expiring():
    return {record for expiring in get_expiring_people() for record in expiring.rows}


def test_recipients_are_kept_three_years_after_their_last_newsletter_even_once_it_is_anonymous():
    contact = create_contact()
    person = factories.create_person()
    create_contact("jamais@presse.invalid")
    wait(months=30)
    deliver(contact=contact)
    deliver(person=person)
    for months in (14, 21):
        wait(months=months)
        purge()
        assert (Contact.objects.get(), Person.objects.get()) == (contact, person)
    wait(months=1, days=4)
    purge()
    assert not (Contact.objects.exists() or Person.objects.exists())


def test_people_are_listed_a_month_ahead_and_those_kept_outlast_the_purge():
    staff = factories.UserFactory(is_superuser=True)
    records = {
        "audiences.contacts": create_contact(),
        "people.former_contacts": factories.create_person(),
        "people.inactive_accounts": factories.UserFactory(),
    }
    other = create_contact("autre@presse.invalid")
    wait(months=36, days=-33)
    nightly_purge()
    assert get_expiring() == set()
    wait(days=5)
    assert get_expiring() == {*records.values(), other}
    for code, record in records.items():
        assert keep_people(code=code, ids=[record.pk], by=staff) == 1
    assert get_expiring() == {other}
    assert AuditEntry.objects.filter(action="privacy.keep", user=staff).count() == 3
    wait(months=2)
    with assert_unchanged(*records.values()):
        nightly_purge()
    assert Contact.objects.count() == 1


@pytest.mark.parametrize("model", [Person, User])
def test_purge_of_a_stale_record_leaves_what_only_shares_its_address(model):
    if model is Person:
        stale = factories.create_person(email=EMAIL)
    else:
        stale = factories.UserFactory(email=EMAIL, is_active=False)
    wait(months=37)
    in_use = [
        create_contact(EMAIL),
        create_row("knowledge.Follower", email=EMAIL, confirmed_at=timezone.now()),
        create_row("organisations.OrganisationContact", email=EMAIL, role="billing"),
        create_row("care.CareService", contact_email=EMAIL, organisation=factories.OrganisationFactory()),
    ]
    with assert_unchanged(*in_use):
        purge()
    assert not model.objects.filter(pk=stale.pk).exists()


def test_requests_that_are_still_awaited_are_kept():
    account = create_row("people.User", email=EMAIL, date_joined=ago(days=8))
    create_row("outbox.Message", kind="people.confirm_address", address=EMAIL, created_at=ago(days=1))
    group = factories.create_group_role().group
    request = create_row("groups.JoinRequest", group=group, state="pending", created_at=ago(months=7))
    dates = {"received_on": ago(months=61).date(), "answered_on": ago(months=59).date()}
    complaint = create_row("quality.Complaint", person=factories.create_person(), answer="Oui", **dates)
    with assert_unchanged(account, request, complaint):
        purge()


def test_upgrade_counts_from_the_last_newsletter_whose_recipients_are_unknown():
    contact = create_row("audiences.Contact", known_since=date(2021, 3, 12), updated_at=ago(years=4))
    person = create_row("people.Person", created_at=ago(years=4), updated_at=ago(years=4))
    deliver(address_hash="", settled_at=ago(months=13))
    assert get_expiring() == {contact, person}
    import_module("newsletter.audiences.migrations.0007_last_used_at").note_anonymous_deliveries(apps, None)
    assert get_expiring() == set()


def test_home_page_leads_to_the_list_where_people_are_kept(staff_client):
    dates = {"known_since": date(2021, 3, 12), "updated_at": ago(years=3) + timedelta(days=9)}
    first, second = (create_row("audiences.Contact", name=name, **dates) for name in ("Radio", "Journal"))
    administrator = staff_client(Role.NETWORK_ADMINISTRATOR)
    url = reverse("retention_periods")
    assert "Personnes effacées d’ici 30 jours" in administrator.get("/admin/").text
    assert first.get_backoffice_url() in administrator.get(url).text
    administrator.post(url, {"rule": "audiences.contacts"})
    administrator.post(url, {"rule": "audiences.contacts", "ids": [first.pk, "x"]})
    assert get_expiring() == {second}
    administrator.post(url, {"rule": "audiences.contacts", "all": ""})
    assert "Personnes effacées d’ici" not in administrator.get("/admin/").text
