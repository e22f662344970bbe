"""Cancellation of the registrations of a person who dies or leaves, which frees their seats."""

from association.people.departure_handlers import DepartureHandler, register_departure_handler
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services.cancelling import withdraw_registrations


class RegistrationsDepartureHandler(DepartureHandler):
    code = "registrations"

    def held_by(self, person):
        return Registration.objects.filter(person=person, state__in=State.upcoming())

    def describe(self, person):
        registrations = self.held_by(person).select_related("session__course")
        return [f"Inscription à « {registration.session} »" for registration in registrations]

    def end(self, person, on, user):
        withdraw_registrations(self.held_by(person), user=user)


register_departure_handler(RegistrationsDepartureHandler())
