"""Tests that recording a person's real e-mail address exposes an impostor who signed up with another."""

import pytest
from django.urls import reverse

from association.people.models import PersonEmail
from association.people.services.account_linking import link_by_verified_address
from association.people.services.emails import add_email
from cms.backoffice.roles import Role
from tests import factories
from tests.cms.backoffice.helpers import get_edit_data
from tests.cms.mail.helpers import get_emails_to

FALSE = "candidat@ailleurs.invalid"
TRUE = "claire@chu.invalid"


@pytest.mark.parametrize("in_her_form", [False, True])
def test_person_and_staff_are_notified_of_impostor_account(staff_client, in_her_form):
    office = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    director = factories.create_person()
    add_email(person=director, address=FALSE, source=PersonEmail.FROM_APPLICATION)
    names = {"first_name": director.first_name, "last_name": director.last_name}
    link_by_verified_address(user=factories.UserFactory(email=FALSE, **names))
    detail_url, edit_url = (reverse(f"person:{name}", args=[director.pk]) for name in ("inspect", "edit"))
    assert "donnée par un tiers" not in office.get(detail_url).text
    if in_her_form:
        added = {"emails-TOTAL_FORMS": 2, "emails-1-address": TRUE}
        added |= {"emails-0-id": director.emails.get().pk, "emails-0-address": FALSE}
        assert office.post(edit_url, get_edit_data(office, edit_url, **added)).status_code == 302
    else:
        add_email(person=director, address=TRUE)
    (notification,) = get_emails_to(TRUE)
    assert f"Le compte {FALSE}" in notification.text
    assert "donnée par un tiers" in office.get(detail_url).text
