"""Courses and their teams of trainers. The dates of a course are in its sessions."""

from decimal import Decimal
from itertools import count
from typing import Any, Self

from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import Q
from modelcluster.fields import ParentalKey, ParentalManyToManyField
from wagtail.fields import RichTextField
from wagtail.models import Orderable

from association.people.models import Profession
from association.records.names import normalize_for_search, slug_for
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.clusters import QuickClusterableModel
from cms.site.pages.audiences import Audience
from cms.site.pages.fields import optional_foreign_key
from cms.site.pages.models import Theme
from knowledge.models import GuidelinePage
from training.catalogue.models.providers import TrainingProvider
from training.catalogue.models.ticket_types import TicketType
from training.catalogue.models.trainers import Trainer
from training.catalogue.querysets import CourseQuerySet


class Course(QuickClusterableModel):
    """A course given by the network or by an accredited provider.

    No field here publishes the course: its funding charter does (see public_courses.py).
    """

    class Kind(models.TextChoices):
        """The kinds of training that the founding regulations require, and events that are not training."""

        TRAINING = "training", "Formation"
        MEETING = "meeting", "Rencontre régionale pluridisciplinaire"
        TOOLS = "tools", "Prise en main d’un outil (DCC…)"
        PRACTICE = "practice", "Évaluation des pratiques (EPP)"
        DPC = "dpc", "Développement professionnel continu (DPC)"
        EVENT = "event", "Événement (conférence, congrès, atelier)"

    kind = models.CharField("nature", max_length=10, choices=Kind, default=Kind.TRAINING)
    audience = models.CharField(
        "public",
        max_length=15,
        choices=Audience,
        default=Audience.PROFESSIONALS,
        blank=True,
        help_text="Un événement ouvert aux patients ou à tous ne demande que le nom et l’adresse e-mail.",
    )
    title = models.CharField(
        "titre", max_length=160, help_text="Sans nom de médicament, de marque ni d’entreprise."
    )
    provider = models.ForeignKey(
        TrainingProvider, models.PROTECT, related_name="courses", verbose_name="organisme"
    )
    code = models.SlugField(
        "référence de l’organisme",
        max_length=60,
        blank=True,
        help_text="Référence dans le catalogue de l’organisme.",
    )
    summary = models.CharField(
        "résumé", max_length=300, help_text="Une ou deux phrases affichées dans le catalogue."
    )
    image = optional_foreign_key(
        "wagtailimages.Image",
        "image",
        help_text="En largeur, de 1 200 pixels ou plus. Sans image, un motif aux couleurs du réseau.",
    )
    objectives = models.TextField(
        "objectifs",
        help_text="Un objectif par ligne : « À la fin, vous saurez… »",
        max_length=2000,
        blank=True,
    )
    programme = RichTextField("programme", blank=True, features=["h3", "bold", "italic", "ol", "ul", "link"])
    themes = ParentalManyToManyField(
        Theme, related_name="courses", verbose_name="thèmes et localisations", blank=True
    )
    professions = ParentalManyToManyField(
        Profession, related_name="courses", verbose_name="professions concernées", blank=True
    )
    prerequisites = models.CharField("prérequis", max_length=300, blank=True, help_text="Vide : aucun.")
    hours = models.DecimalField(
        "durée en heures", max_digits=5, decimal_places=2, validators=[MinValueValidator(0.25)]
    )
    teaching_methods = models.CharField(
        "méthodes pédagogiques",
        max_length=500,
        blank=True,
        help_text="Méthodes et moyens : exposés, cas cliniques, jeux de rôle, supports remis, matériel…",
    )
    evaluation = models.CharField(
        "évaluation", max_length=200, blank=True, help_text="Modalités d’évaluation des acquis."
    )
    price = models.DecimalField(
        "prix par personne, en euros",
        max_digits=7,
        decimal_places=2,
        default=0,
        validators=[MinValueValidator(0)],
        help_text="0 : gratuit. S’il y a des billets, ce sont leurs prix qui s’appliquent.",
    )
    price_note = models.CharField(
        "précision sur le prix",
        max_length=200,
        blank=True,
        help_text="Prise en charge possible, repas compris…",
    )
    dpc_action = models.CharField("n° d’action de DPC", max_length=30, blank=True)
    complements = models.CharField(
        "complémentarité",
        max_length=300,
        blank=True,
        help_text="Apport de cette formation par rapport à l’offre de formation continue existante.",
    )
    guidelines = ParentalManyToManyField(
        GuidelinePage, related_name="+", verbose_name="référentiels utilisés", blank=True
    )
    contact_email = models.EmailField(
        "e-mail de contact", help_text="Adresse d’un service, plutôt que d’une personne."
    )
    accessibility_contact = models.CharField(
        "accessibilité",
        max_length=200,
        help_text=(
            "Contact pour les demandes d’aménagement. Exemple : « Référente handicap : 05 36 49 00 12 »."
        ),
    )
    website = models.URLField(
        "page de l’organisme",
        max_length=MAX_URL_LENGTH,
        blank=True,
        help_text="Pour une formation d’un autre organisme.",
    )

    #: Whether the page stays without a charter in force, once a session has taken place.
    keeps_page = models.BooleanField("page conservée", default=True, editable=False)
    slug = models.SlugField("adresse de la page", max_length=180, unique=True, editable=False)
    search_text = models.TextField(editable=False, default="")
    created_at = models.DateTimeField("créée le", auto_now_add=True)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    #: An annotation, which `with_next_session()` adds.
    is_online: bool
    #: An annotation, which `with_page_flag()` adds.
    has_page: bool

    objects = CourseQuerySet.as_manager()

    class Meta:
        verbose_name = "formation"
        verbose_name_plural = "formations"
        ordering = ["search_text", "id"]
        permissions = [("manage_events", "Gérer les événements et leurs inscriptions")]
        constraints = [
            models.UniqueConstraint(
                fields=["provider", "code"],
                condition=~Q(code=""),
                name="course_code_once_per_provider",
                violation_error_message="Cet organisme a déjà une formation avec cette référence.",
            ),
            models.CheckConstraint(condition=Q(price__gte=0), name="course_price_not_negative"),
            models.CheckConstraint(condition=Q(hours__gt=0), name="course_lasts"),
        ]

    def __str__(self) -> str:
        return self.title

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Set the search text and, for a new course, a slug that is not already taken.

        The slug never changes afterwards, even if the title does. Training is always for professionals.
        """
        self.search_text = normalize_for_search(f"{self.title} {self.code}")
        if self.is_training or not self.audience:
            self.audience = Audience.PROFESSIONALS
        if not self.slug:
            self.slug = self._find_free_slug()
        super().save(*args, **kwargs)

    def _find_free_slug(self) -> str:
        base_slug = slug_for(self.title, None)[:170]
        taken_slugs = set(Course.objects.filter(slug__startswith=base_slug).values_list("slug", flat=True))
        if base_slug not in taken_slugs:
            return base_slug
        numbered = (f"{base_slug}-{number}" for number in count(2))
        return next(slug for slug in numbered if slug not in taken_slugs)

    @property
    def public_ticket_types(self) -> list[TicketType]:
        """The kinds of ticket that the public pages show."""
        return [ticket_type for ticket_type in self.ticket_types.all() if ticket_type.is_public]

    def get_price(self, ticket_type: TicketType | None) -> Decimal:
        """Return today's price of a seat with this ticket, or without one, in euros."""
        return ticket_type.price if ticket_type else self.price

    def public_title(self) -> str:
        """Return the signed title, or the current title if the course is not online."""
        signed = type(self).objects.filter(pk=self.pk).signed_programmes().get(self.pk)
        return signed.title if signed else self.title

    @property
    def is_training(self) -> bool:
        """False for an event, which stays out of Qualiopi and of the yearly declaration (BPF)."""
        return self.kind != self.Kind.EVENT

    @property
    def demonstrative_name(self) -> str:
        """The words by which a sentence points to it: « cette formation » or « cet événement »."""
        return "cette formation" if self.is_training else "cet événement"

    @property
    def is_for_general_public(self) -> bool:
        """Whether patients may register, in which case only a name and an e-mail address are asked."""
        return self.audience != Audience.PROFESSIONALS

    @property
    def reference(self) -> str:
        """The identifier used in spreadsheets: F followed by the primary key, as in F00012."""
        return f"F{self.pk:05d}" if self.pk else ""


class CourseTrainerQuerySet(models.QuerySet):
    def teaching(self) -> Self:
        """Filter to the team members who teach sessions, which excludes content reviewers."""
        return self.exclude(role="reviewer").select_related("trainer__person")


class CourseTrainer(Orderable):
    """A member of a course's team. Each one influences the content, so must declare their interests."""

    class Role(models.TextChoices):
        SPEAKER = "speaker", "Intervient"
        LEAD = "lead", "Responsable scientifique"
        REVIEWER = "reviewer", "Relit les contenus"

    course = ParentalKey(Course, on_delete=models.CASCADE, related_name="team")
    trainer = models.ForeignKey(Trainer, models.PROTECT, related_name="courses", verbose_name="intervenant")
    role = models.CharField("rôle", max_length=10, choices=Role, default=Role.SPEAKER)
    subject = models.CharField("sujet traité", max_length=160, blank=True)

    objects = CourseTrainerQuerySet.as_manager()

    class Meta(Orderable.Meta):
        verbose_name = "intervenant de la formation"
        verbose_name_plural = "intervenants de la formation"
        constraints = [
            models.UniqueConstraint(
                fields=["course", "trainer", "role"],
                name="course_trainer_once_per_role",
                violation_error_message="Cette personne a déjà ce rôle dans la formation.",
            )
        ]

    def __str__(self) -> str:
        return f"{self.trainer}, {self.get_role_display().lower()}"
