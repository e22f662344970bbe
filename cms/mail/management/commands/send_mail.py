import signal
import threading

from django.core.management.base import BaseCommand, CommandParser

from cms.core.french import format_count
from cms.mail.queues import QUEUES_BY_NAME
from cms.mail.sender import drain, sending_in_background
from cms.ops.jobs.heartbeat import registered_worker
from cms.ops.jobs.models import Worker


class Command(BaseCommand):
    help = "Sends the mail as the worker does, but runs no job. Start it beside the worker to send faster."
    requires_system_checks = ()  # System checks would import every view of the site.

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--once", action="store_true", help="send what is due, then exit")

    def handle(self, *, once: bool, **options: object) -> None:
        if once:
            self.stdout.write(f"{format_count(sum(map(drain, QUEUES_BY_NAME.values())), 'e-mail traité')}.")
            return
        stop = threading.Event()
        for signal_number in (signal.SIGTERM, signal.SIGINT):
            signal.signal(signal_number, lambda *_: stop.set())
        with registered_worker(Worker.Kind.SENDER), sending_in_background():
            stop.wait()
