"""Steps of a list action without its screens."""

import secrets

from django.http import QueryDict
from django.utils.http import urlencode
from django_tasks_db.models import DBTaskResult

from cms.backoffice.list_actions import runs
from cms.backoffice.list_actions.registry import find_list_action
from cms.backoffice.models import SavedList
from cms.backoffice.saved_lists.opening import open_list


def build_action(user, list_name, slug, data, parameters=None):
    index = open_list(SavedList(list_name=list_name, parameters=parameters or {}), user)
    action = find_list_action(list_name, slug)(index)
    form = action.get_form(data=QueryDict(urlencode(data)))
    assert form.is_valid(), form.errors
    action.data = form.cleaned_data
    return action


def get_targets(action):
    return list(action.get_targets(action.index.get_queryset().select_related(None).prefetch_related(None)))


def run_action(user, list_name, slug, data, parameters=None, token=None):
    """Confirm an action on all the rows of a list, and return its run."""
    action = build_action(user, list_name, slug, data, parameters)
    return runs.start_run(
        action=action,
        targets=get_targets(action),
        form_data=QueryDict(urlencode(data)),
        token=token or secrets.token_hex(),
    )


def run_queued_tasks():
    """Run the tasks of list actions until none is left, and return how many there were."""
    count = 0
    while task := DBTaskResult.objects.filter(task_path__startswith=runs.__name__).first():
        task.delete()
        task.task.func(*task.args_kwargs["args"])
        count += 1
    return count


def read_lines(run):
    """Return {name: why it was left out, or else its state}."""
    lines = run.lines.all()
    return {line.name: line.message if line.state == line.State.LEFT_OUT else line.state for line in lines}
