"""Tests of the services of a group's documents."""

import pytest
from django.core.files.base import ContentFile

from association.groups.services import active_groups, documents
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.groups.factories import create_meeting
from tests.association.groups.helpers import in_days
from tests.effects import record_effects


def add(group, **values):
    return documents.add_document(group=group, title=" Note ", upload=ContentFile(b"%PDF", "a.pdf"), **values)


def test_document_is_added_only_to_a_meeting_of_its_group(group, meeting):
    with pytest.raises(BusinessRuleError, match="autre groupe"):
        add(group, meeting=create_meeting(factories.create_working_group(), in_days(1)))
    with record_effects() as effects:
        add(group, meeting=meeting)
    assert meeting.documents.get().title == "Note"
    assert (effects.actions, effects.emails) == (["groups.add_document"], [])


def test_limit_counts_the_groups_own_documents_even_once_removed(group, monkeypatch):
    monkeypatch.setattr(active_groups, "MAX_ROWS_PER_GROUP", 1)
    factories.create_working_group().documents.create(title="Ailleurs", file="groups/a.pdf")
    documents.remove_document(document=add(group))
    with pytest.raises(BusinessRuleError, match="limite"):
        add(group)


def test_document_is_removed_then_restored_alone_and_once(group):
    first, second = (group.documents.create(title=title, file="groups/a.pdf") for title in "AB")
    with record_effects() as effects:
        documents.remove_document(document=first)
    assert (group.documents.get(), effects.actions) == (second, ["groups.remove_document"])
    with pytest.raises(BusinessRuleError, match="plus disponible"):
        documents.remove_document(document=first)
    documents.remove_document(document=second)
    with record_effects() as effects:
        for _ in range(2):
            documents.restore_document(document=first)
    assert (group.documents.get(), effects.actions, effects.emails) == (first, ["groups.add_document"], [])
