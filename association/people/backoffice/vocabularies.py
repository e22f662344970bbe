"""Back-office viewsets for the lists of professions and specialties."""

from association.people.models import Profession, Specialty
from association.reference.backoffice import VocabularyViewSet


class ProfessionViewSet(VocabularyViewSet):
    model = Profession


class SpecialtyViewSet(VocabularyViewSet):
    model = Specialty
    own_fields = ("profession", "family")
    select_related = ("profession",)
    list_filter = ["profession", "family", "in_use"]


VIEWSETS = (ProfessionViewSet(), SpecialtyViewSet())
