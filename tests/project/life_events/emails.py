"""The check that the e-mails of an event go to those whom its preview names, and to nobody else."""

from django_tasks_db.models import DBTaskResult

from association.organisations.models import Organisation
from cms.mail.models import Message, State


def run_worker():
    """Run the queued tasks, which write some of the e-mails, but not those of the outbox, which send them."""
    while task := DBTaskResult.objects.exclude(task_path__startswith="cms.").order_by("enqueued_at").first():
        function, arguments = task.task.func, task.args_kwargs
        task.delete()
        function(*arguments["args"], **arguments["kwargs"])


def get_addresses(party):
    """Return the addresses of an entry of `get_told()`."""
    if isinstance(party, str):
        return {party}
    if isinstance(party, Organisation):
        return {party.email, *party.contacts.values_list("email", flat=True)} - {""}
    return set(party.emails.values_list("address", flat=True))


def find_wrong_emails(messages, told):
    """Compare the e-mails with `told`, which has (the name of an outcome, a party that it announced)."""
    sent = Message.objects.filter(pk__in=[message.pk for message in messages]).exclude(state=State.CANCELLED)
    addresses = {party: get_addresses(party) for party in {party for _, party in told}}
    reached = set()
    for message in sent:
        reader = message.recipient_type and message.recipient_type.model_class()(pk=message.recipient_id)
        parties = {party for party in addresses if party == reader or message.address in addresses[party]}
        if not parties:
            yield f"an e-mail was not announced: {message.kind} to {message.address}"
        reached |= parties
    for name, party in told:
        if party not in reached and addresses[party]:
            yield f"{name} announced an e-mail that was not sent, to {party}"
