"""Tests of the services that save and delete the child rows of a record."""

import pytest
from django.core.files.base import ContentFile

from cms.core.errors import BusinessRuleError
from steering.models import Attachment, Step
from steering.services import delete_child_row, save_child_row
from tests.effects import record_effects
from tests.steering.factories import PDF, create_project

pytestmark = pytest.mark.django_db


def test_row_is_saved_and_logged_unless_its_record_already_has_it():
    project = create_project()
    create_project().steps.create(title="Former")
    project.steps.create(title="Écrire")
    step = Step(project=project, title="Former")
    with record_effects() as effects:
        save_child_row(record=project, line=step)
        step.outcome = "Fait"
        save_child_row(record=project, line=step)
    assert project.steps.get(title="Former").outcome == "Fait"
    assert (effects.actions, effects.emails) == (["steering.write_line"] * 2, [])
    created, changed = (next(iter(entry.values.values())) for entry in effects.entries)
    assert (created[0], changed[0]) == ("", created[1])
    with pytest.raises(BusinessRuleError, match="figure déjà"):
        save_child_row(record=project, line=Step(project=project, title="Former"))


def test_file_survives_a_new_title_and_goes_when_replaced_or_removed():
    project = create_project()
    attachment = Attachment(project=project, title="Budget", file=ContentFile(PDF, "a.pdf"))
    storage = attachment.file.storage
    with record_effects():
        save_child_row(record=project, line=attachment)
        attachment.title = "Budget voté"
        save_child_row(record=project, line=attachment)
    first = attachment.file.name
    assert storage.exists(first)
    attachment.file = ContentFile(PDF, "b.pdf")
    with record_effects():
        save_child_row(record=project, line=attachment)
    assert (storage.exists(first), storage.exists(attachment.file.name)) == (False, True)
    with record_effects():
        delete_child_row(record=project, line=attachment)
    assert not storage.exists(attachment.file.name)


def test_row_is_deleted_alone_and_logged_once():
    project = create_project()
    kept, removed = (project.steps.create(title=title) for title in ("Écrire", "Former"))
    with record_effects() as effects:
        for _ in range(2):
            delete_child_row(record=project, line=removed)
    assert project.steps.get() == kept
    assert (effects.actions, effects.emails) == (["steering.remove_line"], [])
