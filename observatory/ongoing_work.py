"""What stops if the observatory is switched off."""

from django.db.models import QuerySet

from cms.backoffice import module_effects
from cms.core.dated import today
from observatory.sentinels.models import Cycle
from observatory.submissions.models import Collection


@module_effects.register("Collectes ouvertes, auxquelles personne ne pourra plus répondre")
def get_open_collections() -> QuerySet[Collection]:
    return Collection.objects.filter(closed_on=None)


@module_effects.register("Enquêtes sentinelles ouvertes, auxquelles personne ne pourra plus répondre")
def get_open_surveys() -> QuerySet[Cycle]:
    return Cycle.objects.filter(closed_on=None, due_on__gte=today())
