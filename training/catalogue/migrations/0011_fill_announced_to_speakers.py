"""The speakers of the published sessions to come know today's dates. The periodic job adds the place."""

from django.db import migrations
from django.utils import timezone


def fill_announced_to_speakers(apps, schema_editor):
    published = apps.get_model("charter", "FundingCharter").objects.filter(state="published")
    sessions = apps.get_model("catalogue", "CourseSession").objects.filter(
        course__in=published.values("course"), course__provider__is_network=True, cancelled_on=None
    )
    teams = apps.get_model("catalogue", "CourseTrainer").objects.exclude(role="reviewer")
    slots = apps.get_model("catalogue", "SessionSlot").objects.order_by("day", "start")
    for session in sessions.exclude(ends_at__lte=timezone.now()):
        own_slots = slots.filter(session=session)
        half_days = [[f"{slot.day}", f"{slot.start:%H:%M}", f"{slot.end:%H:%M}"] for slot in own_slots]
        assigned = set(own_slots.values_list("trainers", flat=True)) or {None}
        announced = {
            str(key): {"half_days": half_days} if assigned & {key, None} else {}
            for key in teams.filter(course=session.course_id).values_list("trainer", flat=True)
        }
        sessions.filter(pk=session.pk).update(announced_to_speakers=announced)


class Migration(migrations.Migration):
    dependencies = [("catalogue", "0010_announced_to_speakers"), ("charter", "0009_drop_own_files")]

    operations = [migrations.RunPython(fill_announced_to_speakers, migrations.RunPython.noop)]
