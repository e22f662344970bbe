"""Tests that an export/import round trip does not verify an unverified e-mail address."""

from association.people.imports.people_columns import EmailListWidget
from association.people.models import PersonEmail
from cms.backoffice.roles import Role
from cms.mail.rules import to_envelope_address
from tests import factories


def test_unverified_email_is_not_exported(staff_client):
    eva = factories.create_person(email="eva@chu.invalid")
    for rank, source in enumerate((PersonEmail.FROM_SPACE, *PersonEmail.THIRD_PARTY_SOURCES)):
        PersonEmail.objects.create(person=eva, address=f"intrus{rank}@ailleurs.invalid", source=source)
    file = staff_client(Role.MEMBERSHIP_ADMINISTRATOR).get("/admin/imports/people/export.csv").getvalue()
    assert b"eva@chu.invalid" in file and b"intrus" not in file


def test_pipe_separates_emails_without_altering_them():
    assert EmailListWidget().clean("|a@chu.fr | b@chu.fr|c@chu.fr") == ["|a@chu.fr", "b@chu.fr", "c@chu.fr"]


def test_email_that_a_relay_would_reinterpret_is_invalid():
    assert to_envelope_address("=?utf-8?q?eva?=@chu.invalid") is None
