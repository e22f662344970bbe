"""What stops if the governing bodies are switched off."""

from django.db.models import QuerySet

from association.governance.models import Meeting
from cms.backoffice import module_effects


@module_effects.register("Séances convoquées et consultations, où personne ne pourra plus répondre ni voter")
def get_current_meetings() -> QuerySet[Meeting]:
    return Meeting.objects.filter(state__in=(Meeting.State.CONVENED, Meeting.State.OPEN))
