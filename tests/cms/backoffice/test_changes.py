"""Tests of the words in which an edit is logged."""

from association.organisations.models import OrganisationContact
from cms.backoffice.changes import format_child_row


def test_child_row_is_logged_with_the_label_of_a_choice():
    contact = OrganisationContact(role="billing", name="Léa Amat")
    assert format_child_row(contact) == "Facturation, Léa Amat"
