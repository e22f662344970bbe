"""Telling whoever is in charge of a step, or of an answer to a call."""

from datetime import timedelta

from association.records.dated import today
from cms.french import french_date
from steering.models import Call, Step
from steering.reminders import remind, remind_owner

#: Days before a call closes.
AHEAD = (3, 21)


def tell_responsible(step, overdue=False):
    """Write once for each person and date: when it is given to them, and when it is late."""
    person, lead = step.responsible, step.project.lead
    if person and person.preferred_email and not (step.done_on or person.gone_on):
        when = f", pour le {french_date(step.due_on)}" if step.due_on else ""
        remind(
            person.preferred_email,
            f"{'Échéance passée' if overdue else 'À faire'}\u00a0: {step.project}",
            f"Le réseau vous confie ceci{when}\u00a0:\n{step}\n\nRépondez à ce message quand c’est fait, ou "
            "s’il faut une autre date.",
            key=f"step:{step.pk}:{step.due_on}:{int(overdue)}",
            recipient=person,
            reply_to=(lead and lead != person and not lead.gone_on and lead.preferred_email) or "",
        )


def remind_of_steps():
    lately = Step.objects.overdue().filter(due_on__gte=today() - timedelta(days=30))
    people = ("responsible__emails", "project__lead__emails")
    for step in lately.select_related("responsible", "project__lead").prefetch_related(*people):
        tell_responsible(step, overdue=True)


def remind_of_calls():
    for call in Call.objects.to_answer().filter(closes_on__lte=today() + timedelta(days=max(AHEAD))):
        ahead = min(days for days in AHEAD if (call.closes_on - today()).days <= days)
        said = (
            f"L’appel «\u00a0{call}\u00a0» ({call.funder}) ferme le {french_date(call.closes_on)}. Aucun "
            "dépôt n’est noté."
        )
        remind_owner(call, f"À déposer\u00a0: {call}", said, key=f"call:{call.pk}:{call.closes_on}:{ahead}")
