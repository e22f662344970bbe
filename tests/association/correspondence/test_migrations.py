"""The migration that moves the notes of organisations."""

from datetime import date
from importlib import import_module

import pytest
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone

from association.correspondence.models import Correspondence
from association.merging.models import Merge
from association.merging.services import merging
from association.merging.services.columns import value_hash
from association.merging.services.undoing import preview_undo, undo
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from tests.association.privacy.services.factories import create_row
from tests.factories import OrganisationFactory, create_person
from tests.migration_rows import restore_column

pytestmark = [pytest.mark.django_db, pytest.mark.slow, pytest.mark.both_databases]
migration = import_module("association.correspondence.migrations.0004_move_notes")
restoration = import_module("association.correspondence.migrations.0005_restore_coming_notes")


@pytest.fixture
def old_apps():
    """Return the models that the migration sees, with what was dropped since, until the test rolls back."""
    json_type = connection.data_types["JSONField"]
    apps = restore_column(
        "correspondence", "0004_move_notes", "people_person", "departure_undo_data", json_type
    )
    editor = connection.schema_editor()
    editor.deferred_sql = []  # Entering the editor sets it, but SQLite refuses that within a transaction.
    sql, _ = editor.table_sql(apps.get_model("organisations", "OrganisationNote"))
    with connection.cursor() as cursor:
        cursor.execute(sql)
    return apps


def test_notes_keep_their_readers_their_merge_and_their_mentions(old_apps, create_staff_user):
    author = create_staff_user(Role.TRAINING_MANAGER)
    administrator = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    survivor, absorbed = OrganisationFactory.create_batch(2)
    merge = merging.merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    old_notes = old_apps.get_model("organisations", "OrganisationNote").objects
    moved = old_notes.create(
        organisation_id=survivor.pk, on=date(2019, 5, 3), text="Été", author_id=author.pk
    )
    last = old_notes.create(organisation_id=survivor.pk, on=date(2099, 1, 2), text="Rappel")
    label = migration.OLD_LABEL
    before = {"organisation_id": merge.absorbed_id}
    merge.journal["entries"].insert(0, {"action": "change", "model": label, "pk": moved.pk, "before": before})
    merge.journal["row_hashes"].append(
        [label, moved.pk, {"organisation_id": value_hash(survivor.pk), "on": ""}]
    )
    merge.journal["max_pks"][f"{label}.organisation"] = last.pk
    merge.save()
    old_apps.get_model("core", "AuditEntry").objects.update(action="organisations.add_note")
    mention = {"fields": ["text"], "number": 1, "keys": [moved.pk]}
    request = create_row(
        "privacy.ErasureRequest", remaining_mentions={"organisations.OrganisationNote": mention}
    )
    letter = create_person().correspondence.create(
        kind="received", body="<p>1 &lt; 2<br>Oui</p>\n\n<p>Là</p>"
    )
    Correspondence.objects.update(search_text="")

    migration.index_messages(old_apps, None)
    migration.move_notes(old_apps, None)
    MigrationRecorder.Migration.objects.update(applied=timezone.now())
    restoration.restore_notes(old_apps, None)

    reminder, note = Correspondence.objects.visible_to(administrator)
    assert (note.note, note.dated_on, note.author) == ("Été", date(2019, 5, 3), author)
    assert (reminder.note, reminder.dated_on) == ("Rappel", date(2099, 1, 2))
    assert not Correspondence.objects.visible_to(author)
    assert Correspondence.objects.matching("ete").get() == note
    assert Correspondence.objects.matching("oui").get(pk=letter.pk).plain_text == "1 < 2\nOui\n\nLà"
    assert not AuditEntry.objects.filter(action="organisations.add_note").exists()
    request.refresh_from_db()
    assert request.remaining_mentions["correspondence.Correspondence"]["keys"] == [note.pk]
    merge = Merge.objects.get()
    assert preview_undo(merge).added_counts == []
    restored = undo(merge=merge, user=administrator)
    assert (restored.correspondence.get(), survivor.correspondence.get()) == (note, reminder)
