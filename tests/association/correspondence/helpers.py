"""Helpers that send a written message as the worker would."""

from django_tasks_db.models import DBTaskResult

from association.correspondence.services import Draft, queue_message_emails, send_message


def queue_pending_messages():
    """Run the tasks that « Écrire » left to the worker."""
    for result in DBTaskResult.objects.filter(task_path=queue_message_emails.module_path):
        queue_message_emails.call(*result.args_kwargs["args"])


def send(audience, records, user, **fields):
    """Write to records, queue the e-mails, and return the message."""
    draft = Draft(audience, [record.pk for record in records], "Journée régionale", "Venez.", **fields)
    message = send_message(draft=draft, user=user)
    queue_pending_messages()
    return message
