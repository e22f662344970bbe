from django_tasks_db.models import DBTaskResult

from cms.requests import sending


def run_request_tasks():
    """Do what the worker does with the e-mails of requests."""
    while task := DBTaskResult.objects.filter(task_path__startswith=sending.__name__).first():
        task.delete()
        task.task.func(*task.args_kwargs["args"])
