"""The onboarding step in which a new network publishes its first course or event."""

from cms.backoffice import first_steps
from training.catalogue.models import Course


@first_steps.register(
    "Publier une première formation",
    "course:publish",
    rank=85,
    permission="catalogue.add_course",
    description="Un webinaire ou un congrès, en un formulaire. La rubrique « Formations » et son entrée de "
    "menu sont créées avec lui.",
)
def has_course() -> bool:
    return Course.objects.exists()
