"""The periodic job that reminds for every kind of request."""

from cms.ops.jobs.registry import periodic
from cms.requests.sending import send_due_emails

periodic("requests.reminders", label="Relancer les demandes sans réponse", cron="0 8,14 * * *")(
    send_due_emails
)
