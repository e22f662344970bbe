from django.core.management.base import BaseCommand

from cms.mail.sender import sending_in_background
from cms.ops.jobs.worker import run_until_stopped


class Command(BaseCommand):
    help = "Runs the periodic jobs and the background tasks, and sends the mail. Several may run at once."
    requires_system_checks = ()  # System checks would import every view of the site.

    def handle(self, **options: object) -> None:
        with sending_in_background():
            run_until_stopped()
