"""Pure rules for online applications: the state machine, and the progress shown to the applicant."""

from __future__ import annotations

import hashlib
import json
from dataclasses import dataclass

from django.db.models import TextChoices

from association.membership.rules.lifecycle import Status

#: An undeliverable address that replaces an erased one where the column is required.
ERASED_CONTACT_EMAIL = "efface@effacement.invalid"


class ApplicationState(TextChoices):
    UNCONFIRMED = "unconfirmed", "Adresse à confirmer"
    RECEIVED = "received", "À étudier"
    CORRECTION = "correction", "Correction demandée"
    ACCEPTED = "accepted", "Transmise pour décision"
    REFUSED = "refused", "Refusée"
    WITHDRAWN = "withdrawn", "Retirée"


class ApplicationAction(TextChoices):
    CONFIRM = "confirm", "Confirmer l’adresse"
    ASK_CORRECTION = "ask_correction", "Demander une correction"
    CORRECT = "correct", "Corriger"
    ACCEPT = "accept", "Transmettre pour décision"
    REFUSE = "refuse", "Refuser"
    WITHDRAW = "withdraw", "Retirer"


@dataclass(frozen=True)
class Transition:
    """The states that allow an action, and the resulting state."""

    sources: frozenset[ApplicationState]
    target: ApplicationState


#: Staff can do nothing with an unconfirmed application, so that they never e-mail an address that its owner
#: has not confirmed.
APPLICATION_TRANSITIONS = {
    ApplicationAction.CONFIRM: Transition(
        frozenset({ApplicationState.UNCONFIRMED}), ApplicationState.RECEIVED
    ),
    ApplicationAction.ASK_CORRECTION: Transition(
        frozenset({ApplicationState.RECEIVED}), ApplicationState.CORRECTION
    ),
    ApplicationAction.CORRECT: Transition(
        frozenset({ApplicationState.CORRECTION}), ApplicationState.RECEIVED
    ),
    ApplicationAction.ACCEPT: Transition(
        frozenset({ApplicationState.RECEIVED, ApplicationState.CORRECTION}),
        ApplicationState.ACCEPTED,
    ),
    ApplicationAction.REFUSE: Transition(
        frozenset({ApplicationState.RECEIVED, ApplicationState.CORRECTION}),
        ApplicationState.REFUSED,
    ),
    ApplicationAction.WITHDRAW: Transition(
        frozenset({ApplicationState.UNCONFIRMED, ApplicationState.RECEIVED, ApplicationState.CORRECTION}),
        ApplicationState.WITHDRAWN,
    ),
}
FINAL_APPLICATION_STATES = frozenset(
    {ApplicationState.ACCEPTED, ApplicationState.REFUSED, ApplicationState.WITHDRAWN}
)


def is_action_allowed(state: str, action: ApplicationAction) -> bool:
    return state in APPLICATION_TRANSITIONS[action].sources


def hash_reviewed_values(submitted: dict, recorded: dict) -> str:
    """Return a hash of the submitted and recorded values, to detect a change during a review."""
    text = json.dumps([submitted, recorded], ensure_ascii=False, sort_keys=True, default=str)
    return hashlib.sha256(text.encode()).hexdigest()[:32]


class StepStatus(TextChoices):
    DONE = "done", "fait"
    CURRENT = "current", "en cours"
    UPCOMING = "ahead", "à venir"
    STOPPED = "stopped", "arrêté"


@dataclass(frozen=True)
class ApplicationStep:
    label: str
    status: StepStatus


SIGNING_STEP_LABEL = "Signature des textes fondateurs"
STEP_LABELS = (
    "Demande reçue",
    "Adresse confirmée",
    "Étude du dossier par le réseau",
    "Décision d’admission",
    SIGNING_STEP_LABEL,
    "Organisation membre du réseau",
)


def get_application_steps(state: str, status: str | None, *, signed: bool = False) -> list[ApplicationStep]:
    """Return the steps of an application, each with its status, for the applicant's tracking page.

    Exactly one step is current or stopped, unless all of them are done.

    Args:
        status: The status of the membership created from the application, or None if there is none.
        signed: Whether the founding texts are signed, which can happen before the admission decision.
    """
    done_count, is_stopped = _progress(state, status, signed=signed)
    steps = []
    for index, label in enumerate(STEP_LABELS):
        if index < done_count:
            step_status = StepStatus.DONE
        elif index == done_count:
            step_status = StepStatus.STOPPED if is_stopped else StepStatus.CURRENT
        else:
            step_status = StepStatus.UPCOMING
        steps.append(ApplicationStep(label, step_status))
    return steps


def _progress(state: str, status: str | None, *, signed: bool) -> tuple[int, bool]:
    """Return the number of completed steps, and whether the process has stopped there for good."""
    if state in (ApplicationState.REFUSED, ApplicationState.WITHDRAWN):
        return 2, True
    if state == ApplicationState.UNCONFIRMED:
        return 1, False
    if state != ApplicationState.ACCEPTED:
        return 2, False
    if status in (Status.ACTIVE, Status.SUSPENDED):
        return 6, False
    if status == Status.ADMITTED:
        return (5 if signed else 4), False
    return 3, status not in (None, Status.CANDIDATE)
