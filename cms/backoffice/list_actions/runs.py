"""The stored runs of list actions: start one, advance it in the request or in the worker, and delete it.

A line is marked in the transaction that acts on it, so a run can be taken up at any point, and by two
processes at once, without doing a line twice.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from datetime import timedelta
from pathlib import PurePath
from typing import TYPE_CHECKING, cast
from uuid import uuid4

from django.contrib.contenttypes.models import ContentType
from django.core.exceptions import ObjectDoesNotExist
from django.core.files.base import ContentFile
from django.db import IntegrityError, InterfaceError, OperationalError, transaction
from django.db.models import Model
from django.http import QueryDict
from django.tasks import task
from django.utils import timezone
from django.utils.datastructures import MultiValueDict
from wagtail.log_actions import LogContext

from cms.backoffice.list_actions.registry import ListAction, Target, find_list_action
from cms.backoffice.models import ListActionLine, ListActionRun, SavedList
from cms.backoffice.saved_lists.opening import open_list
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record_or_none
from cms.ops.jobs.recovery import RecoveryOutcome, on_recovery, resumable

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

State = ListActionLine.State

#: A run of more lines is left to the worker.
MAX_INLINE_LINES = 200
#: How long a request or a task acts before it leaves the rest to the next task.
SLICE_SECONDS = 15
#: When the worker looks at a run that a request began, in case that request died. It exceeds the web timeout.
TAKEOVER_DELAY = timedelta(seconds=90)
RETENTION = timedelta(days=7)
DELETED_MESSAGE = "Cet élément n’existe plus."
UNEXPECTED_ERROR_MESSAGE = "Une erreur imprévue s’est produite. Prévenez la personne qui administre le site."


def create_run(
    *, user: User, token: str, list_name: str, parameters: QueryDict, label: str, **values: object
) -> ListActionRun | None:
    """Store a run without its lines, or return None if the same confirmation was already received."""
    try:
        with transaction.atomic():
            return ListActionRun.objects.create(
                user=user,
                token=token,
                list_name=list_name,
                parameters=dict(parameters.lists()),
                label=label,
                **values,
            )
    except IntegrityError:
        return None


def _build_line(run: ListActionRun, record: Model, **values: object) -> ListActionLine:
    content_type = ContentType.objects.get_for_model(record)
    return ListActionLine(
        run=run, content_type=content_type, object_id=str(record.pk), name=str(record), **values
    )


def add_pending_lines(run: ListActionRun, records: Iterable[Model]) -> list[ListActionLine]:
    return ListActionLine.objects.bulk_create(_build_line(run, record) for record in records)


@contextmanager
def acting_in_request(run: ListActionRun) -> Iterator[None]:
    """End a run that only its request can do, such as that of a transition, when the block ends."""
    stop_abandoned_run.using(run_after=timezone.now() + TAKEOVER_DELAY).enqueue(run.pk)
    reason = UNEXPECTED_ERROR_MESSAGE
    try:
        yield
        reason = ""
    finally:
        stop_run(run_id=run.pk, reason=reason)


@resumable
@task(backend="background")
def stop_abandoned_run(run_id: int) -> None:
    stop_run(run_id=run_id, reason="L’action a été interrompue : vérifiez les lignes restantes.")


@transaction.atomic
def report_targets(*, token: str, targets: Iterable[Target]) -> None:
    """Finish the run, if there is one, of an action that has a task of its own, such as « Écrire »."""
    run = ListActionRun.objects.select_for_update().filter(token=token, finished_at=None).first()
    if run:
        ListActionLine.objects.bulk_create(_build_lines(run, targets, State.DONE), batch_size=1000)
        stop_run(run_id=run.pk, reason="")


def start_run(
    *, action: ListAction, targets: Sequence[Target], form_data: MultiValueDict, token: str
) -> ListActionRun:
    """Store the previewed targets, and act on them now or in the worker. A repeated token does nothing."""
    is_inline = sum(1 for target in targets if not target.refusal) <= MAX_INLINE_LINES
    with transaction.atomic():
        run = create_run(
            user=action.user,
            token=token,
            list_name=action.index.viewset.url_namespace,
            parameters=action.index.parameters,
            label=action.label,
            slug=action.slug,
            form_data=dict(form_data.lists()),
        )
        if run is None:
            return ListActionRun.objects.get(token=token)
        ListActionLine.objects.bulk_create(_build_lines(run, targets, State.PENDING), batch_size=1000)
        run_after = timezone.now() + TAKEOVER_DELAY if is_inline else None
        advance_run.using(run_after=run_after).enqueue(run.pk)
    if is_inline:
        advance_run.call(run.pk)
        run.refresh_from_db()
    return run


def _build_lines(run: ListActionRun, targets: Iterable[Target], accepted: int) -> Iterator[ListActionLine]:
    for target in targets:
        state = State.LEFT_OUT if target.refusal else accepted
        message = target.refusal or target.note
        yield _build_line(run, target.record, key=target.get_key(), state=state, message=message)


def load_action(run: ListActionRun) -> ListAction:
    """Return the action of a run, with the rights that its author has now, and its form validated again.

    Raises:
        BusinessRuleError: The author may no longer do it, or the form is no longer valid.
    """
    action_class = find_list_action(run.list_name, run.slug)
    listed = SavedList(list_name=run.list_name, name=run.label, parameters=run.parameters)
    index = open_list(listed, run.user)
    if action_class is None or not action_class.is_allowed(run.user, index.model):
        raise BusinessRuleError("Vos rôles ou les modules activés ne permettent plus cette action.")
    action = action_class(index)
    form = action.get_form(data=MultiValueDict(run.form_data))
    if not form.is_valid():
        errors = " ".join(str(error) for field_errors in form.errors.values() for error in field_errors)
        raise BusinessRuleError(f"Les choix faits dans le formulaire ne sont plus valables. {errors}")
    action.data = form.cleaned_data
    return action


@resumable
@task(backend="background")
def advance_run(run_id: int) -> None:
    """Act on the pending lines of a run for a few seconds, then finish it or queue the rest."""
    run = ListActionRun.objects.select_related("user").filter(pk=run_id, finished_at=None).first()
    if run is None:
        return
    try:
        action = load_action(run)
        with LogContext(user=run.user):
            if _perform_pending_lines(run, action):
                _finish(run, action)
            else:
                advance_run.enqueue(run_id)
    except BusinessRuleError as error:
        stop_run(run_id=run_id, reason=str(error))
    except InterfaceError, OperationalError:
        raise  # The database failed, not the action: the worker takes the run up again.
    except Exception:
        stop_run(run_id=run_id, reason=UNEXPECTED_ERROR_MESSAGE)
        raise


@on_recovery(advance_run)
def _stop_unless_resumed(recovery: RecoveryOutcome, run_id: int) -> None:
    if not recovery.resumed:
        stop_run(run_id=run_id, reason=recovery.message)


def _perform_pending_lines(run: ListActionRun, action: ListAction) -> bool:
    """Act on lines until the time of a slice is over, and return whether none is left."""
    if not action.acts_on_each:
        return True
    deadline = time.monotonic() + SLICE_SECONDS
    for line_id, key in list(run.lines.filter(state=State.PENDING).values_list("pk", "key")):
        _perform_line(action, line_id, cast(int, key))
        if time.monotonic() > deadline:
            return False
    return True


@transaction.atomic
def _perform_line(action: ListAction, line_id: int, key: int) -> None:
    """Act on a line, unless another process has. It stays locked until its outcome is written."""
    pending = ListActionLine.objects.filter(pk=line_id, state=State.PENDING, run__finished_at=None)
    if not pending.select_for_update(of=("self",)).first():
        return
    line = ListActionLine.objects.filter(pk=line_id)
    try:
        with transaction.atomic():
            action.perform(key)
    except BusinessRuleError as error:
        line.update(state=State.LEFT_OUT, message=str(error))
    except ObjectDoesNotExist:
        line.update(state=State.LEFT_OUT, message=DELETED_MESSAGE)
    else:
        line.update(state=State.DONE)


def _finish(run: ListActionRun, action: ListAction) -> None:
    keys = cast(list[int], list(run.lines.exclude(state=State.LEFT_OUT).values_list("key", flat=True)))
    file = action.build_file(keys) if keys else None
    with transaction.atomic():
        locked = lock_record_or_none(run, ListActionRun.objects.filter(finished_at=None))
        if locked is None:
            return
        if file:
            if file.on_stored:
                file.on_stored()
            locked.file_name = file.name
            locked.file_permissions = sorted(filter(run.user.has_perm, run.user.get_all_permissions()))
            stored_name = f"{uuid4().hex}{PurePath(file.name).suffix}"
            locked.file.save(stored_name, ContentFile(file.content), save=False)
        locked.lines.filter(state=State.PENDING).update(state=State.DONE)
        locked.finished_at = timezone.now()
        locked.save()


def stop_run(*, run_id: int, reason: str) -> None:
    """End a run that is not finished. What was done stays, and its pending lines are never acted on."""
    unfinished = ListActionRun.objects.filter(pk=run_id, finished_at=None)
    unfinished.update(finished_at=timezone.now(), error=reason)


def purge_old_runs() -> None:
    """Delete the runs that are past their retention, with their lines and their files."""
    ListActionRun.objects.filter(created_at__lt=timezone.now() - RETENTION).delete()
