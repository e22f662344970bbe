"""What stops if training is switched off."""

from django.db.models import QuerySet

from cms.backoffice import module_effects
from training.catalogue.models import CourseSession
from training.registration.models import Registration


@module_effects.register("Sessions à venir, dont les inscrits n’auront plus ni lien ni rappel")
def get_sessions_with_registrations() -> QuerySet[CourseSession]:
    session_ids = Registration.objects.upcoming().values("session")
    return CourseSession.objects.not_cancelled().filter(pk__in=session_ids)
