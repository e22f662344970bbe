"""Deactivation of a trainer who dies or leaves the profession. Past programmes still name them."""

from django.utils import timezone

from association.people.departure_handlers import DepartureHandler, register_departure_handler
from training.catalogue.models import Course, CourseSession, Trainer


class TrainerDepartureHandler(DepartureHandler):
    code = "teaching"

    def describe_vacancies(self, person):
        upcoming = CourseSession.objects.not_cancelled().filter(starts_at__gt=timezone.now())
        courses = Course.objects.filter(team__trainer__person=person, sessions__in=upcoming).distinct()
        return [f"Intervenir dans « {course} »" for course in courses]

    def end(self, person, on, user):
        return Trainer.objects.filter(person=person, in_use=True).update(in_use=False)

    def restore(self, person, undo_data, user):
        Trainer.objects.filter(person=person).update(in_use=True)
        return []


register_departure_handler(TrainerDepartureHandler())
