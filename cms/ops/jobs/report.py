"""The back-office report « Tâches de fond »: periodic jobs, workers and failed tasks."""

from collections.abc import Collection
from datetime import datetime, timedelta
from uuid import UUID

from django.urls import reverse_lazy
from django.utils import timezone
from django.utils.formats import number_format
from django.views.generic import TemplateView
from django_tasks_db.models import DBTaskResult
from wagtail.admin.views.generic import PermissionCheckedMixin, WagtailAdminTemplateMixin

from cms.core.modules import is_available
from cms.ops.jobs import health, registry
from cms.ops.jobs.late_jobs import get_job_states, is_late
from cms.ops.jobs.models import PeriodicJob, Worker
from cms.ops.jobs.recovery import TASK_BACKEND_ALIAS, TaskInterrupted

MAX_FAILED_TASKS_SHOWN = 50


class JobsReportView(PermissionCheckedMixin, WagtailAdminTemplateMixin, TemplateView):
    model = PeriodicJob
    permission_required = "view"
    template_name = "jobs/report.html"
    page_title = "Tâches de fond"
    header_icon = "history"

    def get_breadcrumbs_items(self):
        current_item = {"url": reverse_lazy("jobs_report"), "label": self.page_title}
        return [*self.breadcrumbs_items, current_item]

    def get_context_data(self, **kwargs):
        alive = list(Worker.objects.alive())
        return super().get_context_data(
            advice=health.get_advice(),
            jobs=get_job_rows({worker.pk for worker in alive}),
            workers=alive,
            crashed=list(Worker.objects.crashed()),
            waiting=DBTaskResult.objects.ready().filter(backend_name=TASK_BACKEND_ALIAS).count(),
            running=DBTaskResult.objects.running().filter(backend_name=TASK_BACKEND_ALIAS).count(),
            failed_tasks=get_failed_task_rows(),
            **kwargs,
        )


def get_job_rows(alive_worker_ids: Collection[UUID]) -> list[dict]:
    """Return one table row for each job of the modules that are on, sorted by label."""
    job_states = get_job_states()
    now = timezone.now()
    jobs = sorted(
        (job for job in registry.get_jobs() if is_available(job.function)), key=lambda job: job.label
    )
    return [_build_job_row(job, job_states.get(job.name), now=now, alive=alive_worker_ids) for job in jobs]


def get_failed_task_rows() -> list[dict]:
    """Return one table row for each recently failed task, with a short reason. The details are in the log."""
    failed = DBTaskResult.objects.failed().filter(backend_name=TASK_BACKEND_ALIAS).order_by("-finished_at")
    tasks = failed.only("task_path", "finished_at", "worker_ids", "exception_class_path", "traceback")
    return [
        {
            "path": task.task_path,
            "finished_at": task.finished_at,
            "attempts": len(task.worker_ids),
            "reason": _get_failure_reason(task),
        }
        for task in tasks[:MAX_FAILED_TASKS_SHOWN]
    ]


def describe_schedule(cron: str) -> str:
    """Describe a crontab expression in French, or return it as it is if it has an unusual form."""
    match cron.split():
        case ["*", "*", "*", "*", "*"]:
            return "chaque minute"
        case [minutes, "*", "*", "*", "*"] if minutes.startswith("*/"):
            return f"toutes les {minutes.removeprefix('*/')} minutes"
        case [minute, "*", "*", "*", "*"] if minute.isdigit():
            return "chaque heure"
        case [minute, hours, "*", "*", "*"] if minute.isdigit() and hours.startswith("*/"):
            return f"toutes les {hours.removeprefix('*/')} heures"
        case [minute, hours, "*", "*", "*"] if minute.isdigit() and hours.replace(",", "").isdigit():
            return "chaque jour à " + " et ".join(f"{hour} h {minute:0>2}" for hour in hours.split(","))
    return cron


def _build_job_row(
    job: registry.JobDefinition, job_state: PeriodicJob | None, *, now: datetime, alive: Collection[UUID]
) -> dict:
    status, needs_attention = _get_job_status(job_state, now=now, alive=alive)
    row: dict[str, object] = {
        "label": job.label,
        "period": describe_schedule(job.cron),
        "last_run": None,
        "duration": "",
        "next_run": None,
        "state": status,
        "troubled": needs_attention,
        "error": "",
    }
    if job_state:
        row["last_run"] = job_state.last_started_at
        row["next_run"] = job_state.due_at
        row["error"] = job_state.last_error
        if job_state.last_duration is not None:
            row["duration"] = _format_seconds(job_state.last_duration)
    return row


def _get_job_status(
    job_state: PeriodicJob | None, *, now: datetime, alive: Collection[UUID]
) -> tuple[str, bool]:
    """Return the French status label of a job, and whether the job needs attention."""
    if job_state is None:
        return "Jamais lancée", False
    if is_late(job_state, now=now, alive_worker_ids=alive):
        return "En retard", True
    if job_state.claimed_by in alive:
        return "En cours", False
    if job_state.last_error:
        return "En échec", True
    return ("À jour" if job_state.last_finished_at else "En attente"), False


def _format_seconds(duration: timedelta) -> str:
    return f"{number_format(duration.total_seconds(), decimal_pos=1)}\N{NARROW NO-BREAK SPACE}s"


def _get_failure_reason(task: DBTaskResult) -> str:
    # The TaskInterrupted message is written for users. Any other traceback may quote personal data, so it
    # stays in the log.
    name = task.exception_class_path.rsplit(".", 1)[-1]
    return task.traceback if name == TaskInterrupted.__name__ else name
