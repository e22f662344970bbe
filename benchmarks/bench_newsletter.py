"""A benchmark of newsletter sending to a fast local SMTP server, against a plain smtplib loop.

    make bench-newsletter

BENCH_EMAILS (2,000) personalised e-mails of typical size are sent by one process, then by two. Each
delivery attempt is committed before its content is sent. The baseline, measured before and after, is one
connection that sends the same prebuilt bytes and records nothing. `ratio_1` and `ratio_2` are the
rates over that of the baseline.

The `write_` figures are those of the « Écrire » screen: see benchmarks/writing.py. The `ask_` figures are
those of a questionnaire: see benchmarks/asking.py. With BENCH_ONLY=asking, only these are measured.
"""

import os
import smtplib
import statistics
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path

from django.db import connection
from django.db.models import Count, Max, Min

from benchmarks.asking import measure_asking
from benchmarks.mailing_drill import campaign as exercise
from benchmarks.measuring import get_size, progress
from benchmarks.writing import create_audiences, measure_writing
from newsletter.sending.mime import get_composer
from newsletter.sending.models import Delivery

EMAIL_COUNT = get_size("BENCH_EMAILS", 2_000, smoke=20)


def measure():
    if os.environ.get("BENCH_ONLY") == "asking":
        return measure_asking(create_audiences())
    with sink() as port:
        with connection.cursor() as cursor:
            cursor.execute("SHOW fsync")
            fsync = cursor.fetchone()[0]
        environment = os.environ | {"EMAIL_URL": f"smtp://127.0.0.1:{port}"}
        progress(f"Preparing {EMAIL_COUNT} e-mails")
        exercise.start_drill_campaign(EMAIL_COUNT, paragraphs=12)
        emails = build_messages(500)
        limits = [measure_smtplib(port, emails)]
        rate, peak_mb = measure_senders(1, environment)
        limits.append(measure_smtplib(port, emails))
        exercise.requeue_deliveries()
        two_process_rate, _ = measure_senders(2, environment)
        limits.append(measure_smtplib(port, emails))
        limit = statistics.median(limits)
        audiences = create_audiences()
        writing = measure_writing(audiences) | measure_asking(audiences)
    print(f"bare smtplib loop: {', '.join(f'{rate:.0f}' for rate in limits)} a second")
    return {
        "emails": EMAIL_COUNT,
        "kb": round(statistics.mean(map(len, emails)) / 1000),
        "fsync": fsync,
        "per_s_1": round(rate),
        "per_s_2": round(two_process_rate),
        "limit_per_s": round(limit),
        "ratio_1": round(rate / limit, 2),
        "ratio_2": round(two_process_rate / limit, 2),
        "peak_mb": round(peak_mb),
        **writing,
    }


@contextmanager
def sink():
    with tempfile.TemporaryDirectory() as folder:
        port = Path(folder) / "port"
        server = subprocess.Popen([sys.executable, "-m", "benchmarks.mailing_drill.server", str(port)])
        while not (port.exists() and port.read_text()):
            time.sleep(0.05)
        try:
            yield int(port.read_text())
        finally:
            server.kill()
            server.wait()


def build_messages(number):
    """Return the bytes of the first `number` e-mails, as they will be sent."""
    return [
        get_composer(delivery.campaign_id).message(delivery, delivery.address)
        for delivery in Delivery.objects.all()[:number]
    ]


def measure_smtplib(port, messages):
    """Return the e-mails sent per second over one connection, without any database write."""
    with smtplib.SMTP("127.0.0.1", port) as smtp:
        start = time.perf_counter()
        for data in messages:
            smtp.sendmail("a@b.invalid", ["c@d.invalid"], data)
        return len(messages) / (time.perf_counter() - start)


def measure_senders(processes, environment):
    """Run sender processes and return (e-mails per second after the first, peak memory in MB)."""
    progress(f"Sending with {processes} of our processes")
    command = [sys.executable, "manage.py", "send_mail", "--once"]
    running = [
        subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL) for _ in range(processes)
    ]
    peaks = []
    for process in running:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        assert process.returncode == 0
        peaks.append(usage.ru_maxrss / 1024)
    totals = Delivery.objects.filter(state="accepted").aggregate(
        first=Min("settled_at"), last=Max("settled_at"), number=Count("pk")
    )
    assert totals["number"] == Delivery.objects.count()
    return (totals["number"] - 1) / (totals["last"] - totals["first"]).total_seconds(), max(peaks)
