"""Reports the tumour boards that need a new coordinator when a person dies or leaves the profession."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.people.departure_handlers import DepartureHandler, register_departure_handler
from care.models import TumorBoard

if TYPE_CHECKING:
    from association.people.models import Person


class BoardCoordinationDepartureHandler(DepartureHandler):
    code = "boards"

    def describe_vacancies(self, person: Person) -> list[str]:
        boards = TumorBoard.objects.running().filter(coordinator=person).select_related("organisation")
        return [f"Coordination de « {board} »" for board in boards]


register_departure_handler(BoardCoordinationDepartureHandler())
