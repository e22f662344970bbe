"""Sending again the survey that a sentinel has not answered."""

from typing import Any

from association.involvements.resending import Resend
from association.people.models import Person
from observatory.sentinels.models import Sentinel
from observatory.sentinels.services import get_awaited_answer, send_survey


class ResendSurvey(Resend[Sentinel]):
    subject = "l’enquête en cours"
    send_permissions = ("observatory.change_sentinel",)

    def is_due(self, row: Sentinel, person: Person) -> bool:
        return Sentinel.objects.in_office().contains(row) and get_awaited_answer(row) is not None

    def send(self, row: Sentinel, person: Person, user: Any) -> None:
        send_survey(sentinel=row)
