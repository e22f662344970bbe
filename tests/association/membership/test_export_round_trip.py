"""Tests that the full export of a list is imported as it is, with no column to pair."""

import pytest

from association.custom_fields.models import CustomField
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role
from cms.backoffice.saved_lists.opening import open_list
from cms.documents.cell_text import format_cell
from cms.imports.confirmation import confirm
from tests.association.membership.rows import create_membership, create_term
from tests.cms.imports.helpers import count_states, upload
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("list_name", "format_name", "heading", "field"),
    [
        ("organisation", "organisations", "Complément", "address_extra"),
        ("organisation", "memberships", "Complément", "address_extra"),
        ("person", "people", "Prénom", "first_name"),
    ],
)
def test_edited_export_changes_only_what_was_edited(
    create_staff_user, list_name, format_name, heading, field
):
    user = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    namesake = CustomField.objects.create(label="Collège", kind="text").key
    member = create_membership(
        kind="site", parent=OrganisationFactory(), custom_values={namesake: "Ancien collège A"}
    ).organisation
    record = {"organisation": member, "person": create_term(member, "anne@ch.invalid").person}[list_name]
    view = open_list(SavedList(list_name=list_name, parameters={"export": ["csv"]}), user)
    view.is_export = True
    _, headings, rows = view.build_export(view.get_queryset().filter(pk=record.pk))
    cells = [format_cell(cell) for cell in next(rows)]
    assert "Dernière formation" in headings
    batch = upload(format_name, [headings, cells], user)
    assert count_states(batch) == {"unchanged": 1}

    cells[headings.index(heading)] = "Claude"
    confirm(batch=upload(format_name, [headings, cells], user), user=user)
    record.refresh_from_db()
    member.refresh_from_db()
    assert getattr(record, field) == "Claude"
    assert member.custom_values == {namesake: "Ancien collège A"}
