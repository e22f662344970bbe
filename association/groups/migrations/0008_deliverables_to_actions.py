"""Turn each deliverable into an action. Their audit log belongs to the group, and stays as it is."""

from django.db import migrations


def move_deliverables(apps, schema_editor):
    alias = schema_editor.connection.alias
    actions = apps.get_model("groups", "Action").objects.using(alias)
    deliverables = apps.get_model("groups", "Deliverable").objects.using(alias)
    file_uses = apps.get_model("pages", "FileUse").objects.using(alias).filter(source="groups.deliverable")
    for deliverable in deliverables.order_by("pk"):
        action = actions.create(
            group_id=deliverable.group_id,
            text=deliverable.title,
            kind=deliverable.kind,
            due_on=deliverable.due_on,
            done_on=deliverable.delivered_on,
            link=deliverable.link,
            is_public=deliverable.is_public,
        )
        # Unlike create(), update() does not replace these dates with the current time.
        actions.filter(pk=action.pk).update(created_at=deliverable.updated_at, updated_at=deliverable.updated_at)
        file_uses.filter(record_id=deliverable.pk).update(source="groups.action", record_id=action.pk)
    deliverables.delete()


class Migration(migrations.Migration):
    dependencies = [("groups", "0007_action_outputs"), ("pages", "0004_file_uses")]

    operations = [migrations.RunPython(move_deliverables, migrations.RunPython.noop)]
