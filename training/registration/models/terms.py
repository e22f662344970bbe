"""The registration settings of a course and the custom questions of its registration form."""

from datetime import date, datetime, time

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from modelcluster.fields import ParentalKey
from modelcluster.models import ClusterableModel
from wagtail.models import Orderable

from association.membership.dues.models import euro_field
from cms.core.french import french_time
from training.catalogue.models import Course
from training.registration.rules.deadlines import DeadlineSettings

MAX_DAYS_BEFORE_SESSION = 60


def validate_reminder_days(text: str) -> None:
    """Validate a comma-separated list of at most four numbers of days, such as "7, 1".

    Raises:
        ValidationError: There are more, or one is not between 1 and MAX_DAYS_BEFORE_SESSION.
    """
    days = [part.strip() for part in text.split(",") if part.strip()]
    are_in_range = all(day.isdecimal() and 0 < int(day[:4]) <= MAX_DAYS_BEFORE_SESSION for day in days)
    if len(days) > 4 or not are_in_range:
        raise ValidationError(
            "Indiquez au plus quatre nombres de jours, de 1 à "
            f"{MAX_DAYS_BEFORE_SESSION}, séparés par des virgules : 7, 1."
        )


class SignUpTerms(ClusterableModel):
    """The registration settings of a course. A course without a row uses the field defaults."""

    class Priority(models.TextChoices):
        ARRIVAL = "arrival", "Par ordre d’arrivée"
        MEMBERS = "members", "Les professionnels des membres d’abord"
        TERRITORY = "territory", "Les professionnels du département d’abord"

    course = models.OneToOneField(
        Course, models.CASCADE, related_name="sign_up_terms", verbose_name="formation"
    )
    is_moderated = models.BooleanField(
        "validation manuelle des inscriptions",
        default=False,
        help_text="La place n’est attribuée qu’après votre validation.",
    )
    priority = models.CharField(
        "liste d’attente",
        max_length=10,
        choices=Priority,
        default=Priority.ARRIVAL,
        help_text="Cette règle est indiquée aux personnes en liste d’attente.",
    )
    offer_hours = models.PositiveSmallIntegerField(
        "délai de réponse à une place proposée (heures)",
        default=48,
        validators=[MinValueValidator(1), MaxValueValidator(240)],
        help_text="Les week-ends et les jours fériés ne comptent pas.",
    )
    offer_to_all_days = models.PositiveSmallIntegerField(
        "places proposées à tous à la fois (jours avant)",
        default=2,
        validators=[MaxValueValidator(MAX_DAYS_BEFORE_SESSION)],
        help_text="Une place libérée est alors attribuée à la première personne en attente qui l’accepte.",
    )
    cancellation_notice_days = models.PositiveSmallIntegerField(
        "annulation en ligne (jours avant)",
        default=3,
        validators=[MaxValueValidator(MAX_DAYS_BEFORE_SESSION)],
        help_text="Pour les places payantes. Une place gratuite s’annule jusqu’au début de la session.",
    )
    reminders = models.CharField(
        "rappels (jours avant)",
        max_length=30,
        default="7, 1",
        blank=True,
        validators=[validate_reminder_days],
        help_text="Séparés par des virgules. Laissez vide pour n’envoyer aucun rappel.",
    )
    asks_diet = models.BooleanField("demander le régime alimentaire", default=False)

    class Meta:
        verbose_name = "conditions d’inscription"
        verbose_name_plural = "conditions d’inscription"
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return f"Conditions d’inscription à « {self.course} »"

    @property
    def deadline_settings(self) -> DeadlineSettings:
        """The settings that the functions of rules/deadlines.py take."""
        return DeadlineSettings(self.offer_hours, self.offer_to_all_days, self.cancellation_notice_days)

    @property
    def reminder_days(self) -> list[int]:
        return [int(day) for day in self.reminders.split(",") if day.strip()]


class Question(ClusterableModel, Orderable):
    """A custom question on the registration form. It must never ask about anybody's health."""

    class Kind(models.TextChoices):
        TEXT = "text", "Réponse libre"
        YES_NO = "yes_no", "Oui ou non"
        ONE = "one", "Un choix"
        MANY = "many", "Plusieurs choix"

    terms = ParentalKey(SignUpTerms, on_delete=models.CASCADE, related_name="questions")
    label = models.CharField("question", max_length=160)
    kind = models.CharField("réponse", max_length=6, choices=Kind, default=Kind.TEXT)
    required = models.BooleanField("obligatoire", default=True)

    class Meta(Orderable.Meta):
        verbose_name = "question"
        verbose_name_plural = "questions"
        default_permissions = ()

    def __str__(self) -> str:
        return self.label

    @property
    def has_options(self) -> bool:
        return self.kind in (self.Kind.ONE, self.Kind.MANY)


class Option(Orderable):
    """A possible answer to a question, such as a workshop or a meal. Its places are counted per session."""

    question: models.ForeignKey[Question, Question] = ParentalKey(
        Question, on_delete=models.CASCADE, related_name="options"
    )
    label = models.CharField("intitulé", max_length=160)
    capacity = models.PositiveSmallIntegerField(
        "places", null=True, blank=True, help_text="Vide : sans limite."
    )
    price = euro_field("supplément en euros", default=0, validators=[MinValueValidator(0)])
    day = models.PositiveSmallIntegerField(
        "jour",
        null=True,
        blank=True,
        validators=[MinValueValidator(1)],
        help_text="Sur plusieurs jours : 1, 2…",
    )
    start = models.TimeField("début", null=True, blank=True)
    end = models.TimeField("fin", null=True, blank=True)
    room = models.CharField("salle", max_length=80, blank=True)
    speakers = models.CharField(
        "intervenants",
        max_length=300,
        blank=True,
        help_text="Ajoutez-les aussi aux intervenants de la formation, pour leurs liens d’intérêts.",
    )
    is_withdrawn = models.BooleanField("retiré", default=False)

    class Meta(Orderable.Meta):
        verbose_name = "choix"
        verbose_name_plural = "choix"
        default_permissions = ()
        constraints = [models.CheckConstraint(condition=models.Q(price__gte=0), name="option_not_negative")]

    def __str__(self) -> str:
        return self.label

    def clean(self) -> None:
        if self.end and not (self.start and self.start < self.end):
            raise ValidationError({"end": "La fin doit suivre le début."})

    @property
    def is_workshop(self) -> bool:
        return bool(self.start or self.end or self.room or self.speakers)

    @property
    def details(self) -> str:
        """The day, hours, room and speakers (« Jour 2 · 14 h à 15 h 30 · Salle A · Dr Roux »), or ""."""
        day = f"Jour {self.day}" if self.day else ""
        hours = [french_time(datetime.combine(date.min, hour)) for hour in (self.start, self.end) if hour]
        return " · ".join(filter(None, [day, " à ".join(hours), self.room, self.speakers]))

    @property
    def full_label(self) -> str:
        """The label, followed by the details if there are any."""
        return f"{self.label} : {self.details}" if self.details else self.label

    @property
    def label_with_day(self) -> str:
        """The label, followed by the day if there is one: « Nutrition (Jour 2) »."""
        return f"{self.label} (Jour {self.day})" if self.day else self.label

    @property
    def label_as_answer(self) -> str:
        """The label with its details in brackets, as it reads after the question and a colon."""
        return f"{self.label} ({self.details})" if self.details else self.label

    def get_sort_key(self) -> tuple[int, time, int, int, int]:
        """Return the day, the hour, then the place in the form. An option without an hour ends its day."""
        return (
            self.day or 1,
            self.start or time.max,
            self.question.sort_order or 0,
            self.sort_order or 0,
            self.pk,
        )
