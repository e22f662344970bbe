"""Lists the observatory duties that need a replacement when a person dies or leaves the profession."""

from association.people.departure_handlers import DepartureHandler, register_departure_handler
from observatory.models import Lesson, Sentinel


class ObservatoryDepartureHandler(DepartureHandler):
    code = "observatory"

    def describe_vacancies(self, person):
        sentinels = Sentinel.objects.active().filter(person=person).select_related("organisation")
        lessons = Lesson.objects.open().filter(responsible=person)
        return [
            *(f"Sentinelle de « {duty.organisation} »" for duty in sentinels),
            *(f"Action liée à « {duty} »" for duty in lessons),
        ]


register_departure_handler(ObservatoryDepartureHandler())
