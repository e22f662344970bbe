"""The Affiliation model: where a person works, in which function, and for which period."""

from django.db import models
from django.db.models import Q
from modelcluster.fields import ParentalKey

from association.people.models.people import Person
from association.records.names import normalize_for_search
from cms.core.dated import Dated, end_after_start_constraint

DIRECTOR_TITLES = {"directeur", "directrice", "direction"}


class Affiliation(Dated):
    """A person's position in an organisation, through which they take part in the network.

    A change of function or of organisation ends one row and starts a new one.
    """

    class PracticeMode(models.TextChoices):
        """The practice mode codes of the RPPS register, plus our own code B for volunteers."""

        SALARIED = "S", "Salarié"
        SELF_EMPLOYED = "L", "Libéral"
        VOLUNTEER = "B", "Bénévole"

    person: models.ForeignKey[Person, Person] = ParentalKey(
        Person, on_delete=models.CASCADE, related_name="affiliations", verbose_name="personne"
    )
    organisation = models.ForeignKey(
        "organisations.Organisation", models.PROTECT, related_name="affiliations", verbose_name="organisation"
    )
    function = models.CharField("fonction", max_length=120, blank=True)
    service = models.CharField("service", max_length=120, blank=True)
    practice_mode = models.CharField("mode d’exercice", max_length=1, choices=PracticeMode, blank=True)
    main = models.BooleanField("principale", default=False)
    confirmed_on = models.DateField("confirmée le", null=True, blank=True, editable=False)
    source = models.CharField("source", max_length=200, blank=True, editable=False)

    class Meta:
        verbose_name = "poste"
        verbose_name_plural = "postes"
        ordering = ["-main", "-start_on", "id"]
        constraints = [
            end_after_start_constraint("affiliation_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["person", "organisation", "function"],
                condition=Q(end_on__isnull=True),
                name="affiliation_open_once",
                violation_error_message="Ce poste est déjà en cours.",
            ),
            models.UniqueConstraint(
                fields=["person"],
                condition=Q(main=True, end_on__isnull=True),
                name="affiliation_one_main",
                violation_error_message="Une personne ne peut avoir qu’un poste principal.",
            ),
        ]
        indexes = [models.Index(fields=["organisation", "end_on"])]

    def __str__(self) -> str:
        return f"{self.function or 'Poste'}, {self.organisation}"

    @property
    def is_director(self) -> bool:
        """Whether this is the post of the head, such as « directeur » or « directrice générale »."""
        words = set(normalize_for_search(self.function).split())
        return bool(words & DIRECTOR_TITLES) and words <= DIRECTOR_TITLES | {"general", "generale"}
