"""The periodic jobs that send the steering app's reminders."""

from association.people.services.follow_up_tasks import send_overdue_reminders
from cms.ops.jobs.registry import periodic
from steering.agreements.services import send_agreement_renewal_reminders
from steering.editorial_calendar.services import send_publication_reminders
from steering.models import Step
from steering.projects.services import send_call_deadline_reminders


@periodic(
    "steering.reminders", label="Rappeler les échéances des conventions et projets", cron="0 8,14 * * *"
)
def remind():
    send_agreement_renewal_reminders()
    send_call_deadline_reminders()
    send_overdue_reminders(Step.objects.prefetch_related("project__lead__emails"))


periodic("steering.publications", label="Rappeler les publications prévues", cron="0 8,14 * * *")(
    send_publication_reminders
)
