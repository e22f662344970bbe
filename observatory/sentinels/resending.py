"""Sending again the survey that a sentinel has not answered."""

from typing import Any

from association.involvements.resending import Resend
from association.people.models import Person
from observatory.sentinels.models import Answer, Cycle, Sentinel
from observatory.sentinels.services import queue_survey_email


def _get_awaited_answer(sentinel: Sentinel) -> Answer | None:
    cycle = Cycle.objects.current()
    if cycle is None or not Sentinel.objects.in_office().contains(sentinel):
        return None
    return cycle.answers.filter(organisation=sentinel.organisation_id, answered_at=None).first()


class ResendSurvey(Resend[Sentinel]):
    subject = "l’enquête en cours"
    send_permissions = ("observatory.change_sentinel",)

    def is_due(self, row: Sentinel, person: Person) -> bool:
        return _get_awaited_answer(row) is not None

    def send(self, row: Sentinel, person: Person, user: Any) -> None:
        if answer := _get_awaited_answer(row):
            queue_survey_email(answer, answer.cycle, row, reminding=False)
