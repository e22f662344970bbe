"""Models of the training quality app."""

from datetime import date

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Q
from django.urls import reverse

from association.organisations.models import Organisation
from association.people.models import Person
from association.records.follow_up_tasks import FollowUpTask
from cms.backoffice.fields import validate_plausible_date
from cms.core.account_field import account_field
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.dated import today
from cms.core.french import french_date
from cms.requests.models import DatedRequest
from cms.storage.private_storage import private_storage
from training.catalogue.models import Course, CourseSession, Trainer
from training.quality.national_reference import QualiopiIndicator, get_indicators
from training.quality.rules import TraineeCategory, get_answer_deadline
from training.registration.models import Registration

# Complaints and improvement actions.


class Complaint(models.Model):
    """A complaint about a course, or an incident that occurred during one."""

    class Kind(models.TextChoices):
        COMPLAINT = "complaint", "Réclamation"
        INCIDENT = "incident", "Difficulté ou aléa"
        VIOLENCE = "violence", "Violence, harcèlement ou discrimination"

    class Source(models.TextChoices):
        PARTICIPANT = "participant", "Participant"
        EMPLOYER = "employer", "Employeur"
        TRAINER = "trainer", "Intervenant"
        FUNDER = "funder", "Financeur"
        TEAM = "team", "Équipe du réseau"

    kind = models.CharField("nature", max_length=10, choices=Kind, default=Kind.COMPLAINT)
    source = models.CharField("de la part de", max_length=12, choices=Source, default=Source.PARTICIPANT)
    received_on = models.DateField("reçue le", default=today, validators=[validate_plausible_date])
    subject = models.CharField("objet", max_length=160, help_text="Exemple : « Salle trop petite ».")
    details = models.TextField(
        "description", max_length=3000, blank=True, help_text="N’indiquez aucune donnée de santé."
    )
    person = models.ForeignKey(
        Person,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="personne",
        help_text="Votre réponse lui sera envoyée.",
    )
    organisation = models.ForeignKey(
        Organisation, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="organisation"
    )
    session = models.ForeignKey(
        CourseSession, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="session"
    )
    answer = models.TextField("réponse donnée", max_length=3000, blank=True, editable=False)
    answered_on = models.DateField("date de réponse", null=True, editable=False)
    answered_by = account_field("auteur de la réponse")
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    class Meta:
        verbose_name = "réclamation"
        verbose_name_plural = "réclamations"
        ordering = ["-received_on", "-id"]
        default_permissions = ("add", "change", "view")
        constraints = [
            models.CheckConstraint(
                condition=Q(answered_on=None) | ~Q(answer=""), name="complaint_answered_with_words"
            )
        ]

    def __str__(self) -> str:
        return self.subject

    def get_backoffice_url(self) -> str:
        return reverse("complaint:inspect", args=[self.pk])

    @property
    def due_on(self) -> date:
        """The deadline for answering."""
        return get_answer_deadline(self.received_on, at_once=self.kind == self.Kind.VIOLENCE)

    @property
    def is_late(self) -> bool:
        return self.answered_on is None and self.due_on < today()

    @property
    def status_display(self) -> str:
        if self.answered_on:
            return "Traitée"
        return "En retard" if self.is_late else "À traiter"


class Improvement(FollowUpTask):
    """An improvement action, with its owner, its due date and, once done, its effect."""

    class Origin(models.TextChoices):
        COMPLAINT = "complaint", "Réclamation ou aléa"
        OPINIONS = "opinions", "Avis recueillis"
        RISK = "risk", "Analyse des risques"
        AUDIT = "audit", "Audit"
        WATCH = "watch", "Veille"

    action = models.CharField(
        "action", max_length=200, help_text="Exemple : « Réserver des salles de 30 places »."
    )
    origin = models.CharField("origine", max_length=10, choices=Origin)
    complaint = models.ForeignKey(
        Complaint,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="improvements",
        verbose_name="réclamation",
    )
    course = models.ForeignKey(
        Course,
        models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="formation",
        help_text="Vide : toutes.",
    )
    responsible = account_field("responsable", editable=True)
    due_on = models.DateField("échéance", validators=[validate_plausible_date])
    done_on = models.DateField("réalisée le", null=True, editable=False)
    effect = models.TextField("résultat", max_length=1000, blank=True, editable=False)
    #: The due date for which a reminder was sent. Changing the due date causes a new reminder.
    reminded_due_on = models.DateField(null=True, editable=False)
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    class Meta:
        verbose_name = "action d’amélioration"
        verbose_name_plural = "actions d’amélioration"
        ordering = ["due_on", "id"]
        default_permissions = ("add", "change", "view")
        constraints = [
            models.CheckConstraint(
                condition=Q(done_on=None) | ~Q(effect=""), name="improvement_done_says_what_changed"
            )
        ]

    def __str__(self) -> str:
        return self.action

    def get_backoffice_url(self) -> str:
        return reverse("improvement:inspect", args=[self.pk])


# Answers to accessibility requests, such as a sign-language interpreter or a ramp.
class NeedsAnswer(models.Model):
    """An answer to a participant's accessibility request.

    `request` is a copy of the request that was answered. If the request changes, it needs a new answer.
    """

    registration = models.ForeignKey(
        Registration, models.CASCADE, related_name="needs_answers", verbose_name="inscription"
    )
    request = models.CharField("demande", max_length=300, blank=True)
    answer = models.TextField("réponse", max_length=1000, blank=True)
    answered_at = models.DateTimeField("date de réponse", auto_now_add=True)
    answered_by = account_field("auteur de la réponse")

    class Meta:
        verbose_name = "réponse à une demande d’aménagement"
        verbose_name_plural = "réponses aux demandes d’aménagement"
        ordering = ["answered_at", "id"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.registration}"

    @property
    def answered_display(self) -> str:
        """The date and author of the answer, for example « Le 3 mars 2026, par Camille Exemple »."""
        by = f", par {self.answered_by}" if self.answered_by else ""
        return f"Le {french_date(self.answered_at)}{by}"


# Files: welcome documents for participants, and evidence added by hand.


class WelcomeDocument(models.Model):
    """A document linked from the e-mails sent before a session, and from the registration page."""

    class Kind(models.TextChoices):
        RULES = "rules", "Règlement intérieur"
        WELCOME = "welcome", "Livret d’accueil"
        OTHER = "other", "Autre document"

    kind = models.CharField("nature", max_length=8, choices=Kind)
    title = models.CharField("titre", max_length=120, help_text="Visible par les participants.")
    file = models.FileField("fichier", upload_to="quality/documents/", storage=private_storage)
    in_use = models.BooleanField(
        "joint aux convocations",
        default=True,
        help_text="Décochez pour conserver le document sans le diffuser.",
    )
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "document d’accueil"
        verbose_name_plural = "documents d’accueil"
        ordering = ["-kind", "title"]
        default_permissions = ("add", "change", "view")

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("training_welcome_document", args=[self.pk])


class AddedProof(models.Model):
    """Evidence for a Qualiopi indicator that staff add by hand: a note, a URL or a file."""

    indicator = models.PositiveSmallIntegerField(
        "indicateur", validators=[MinValueValidator(1), MaxValueValidator(len(get_indicators()))]
    )
    title = models.CharField(
        "preuve", max_length=160, help_text="Exemple : « Compte rendu de veille, mars »."
    )
    note = models.TextField("description", max_length=3000, blank=True)
    link = models.URLField("lien vers une page", max_length=MAX_URL_LENGTH, blank=True)
    file = models.FileField("fichier", upload_to="quality/proofs/", storage=private_storage, blank=True)
    added_on = models.DateField("ajoutée le", default=today, validators=[validate_plausible_date])
    review_on = models.DateField(
        "à revoir le",
        null=True,
        blank=True,
        validators=[validate_plausible_date],
        help_text=(
            "Un rappel s’affiche dans le tableau Qualiopi après cette date. Laissez vide si la preuve "
            "reste toujours valable."
        ),
    )
    updated_at = models.DateTimeField("modifiée le", auto_now=True)

    class Meta:
        verbose_name = "preuve ajoutée"
        verbose_name_plural = "preuves ajoutées"
        ordering = ["indicator", "-added_on", "-id"]
        default_permissions = ("add", "change", "delete", "view")

    def __str__(self) -> str:
        return self.title

    def clean(self) -> None:
        super().clean()
        if not (self.note.strip() or self.link or self.file):
            raise ValidationError("Ajoutez une description, un lien ou un fichier.")

    def get_backoffice_url(self) -> str:
        return reverse("addedproof:inspect", args=[self.pk])

    @property
    def indicator_details(self) -> QualiopiIndicator:
        """The Indicator that this evidence supports."""
        return get_indicators()[self.indicator]

    @property
    def is_outdated(self) -> bool:
        return self.review_on is not None and self.review_on <= today()


# Named feedback from trainers and employers.
class PartnerOpinion(DatedRequest):
    """Feedback on a session, requested once from each trainer and, three months later, each employer."""

    class Source(models.TextChoices):
        TRAINER = "trainer", "Intervenant"
        EMPLOYER = "employer", "Employeur"

    session = models.ForeignKey(
        CourseSession, models.PROTECT, related_name="partner_opinions", verbose_name="session"
    )
    source = models.CharField("de la part de", max_length=8, choices=Source)
    person = models.ForeignKey(
        Person, models.SET_NULL, null=True, related_name="+", verbose_name="intervenant"
    )
    organisation = models.ForeignKey(
        Organisation, models.SET_NULL, null=True, related_name="+", verbose_name="employeur"
    )
    mark = models.PositiveSmallIntegerField(
        "note sur 5", null=True, validators=[MinValueValidator(1), MaxValueValidator(5)]
    )
    comment = models.TextField("suggestions", max_length=2000, blank=True)

    class Meta:
        verbose_name = "avis d’intervenant ou d’employeur"
        verbose_name_plural = "avis d’intervenants et d’employeurs"
        ordering = ["-id"]
        default_permissions = ("change", "view")

    def __str__(self) -> str:
        return f"{self.person or self.organisation or self.get_source_display()}, {self.session}"


class TrainerDocument(models.Model):
    """A document that proves a trainer's qualifications: a CV, a diploma or a training certificate."""

    class Kind(models.TextChoices):
        CV = "cv", "CV"
        DIPLOMA = "diploma", "Diplôme ou titre"
        TRAINING = "training", "Formation suivie"
        OTHER = "other", "Autre justificatif"

    trainer = models.ForeignKey(Trainer, models.PROTECT, related_name="documents", verbose_name="intervenant")
    kind = models.CharField("nature", max_length=8, choices=Kind)
    title = models.CharField("intitulé", max_length=160, help_text="Exemple : « DU de soins palliatifs ».")
    dated_on = models.DateField(
        "date",
        validators=[validate_plausible_date],
        help_text="Date du diplôme ou de la dernière mise à jour du CV.",
    )
    file = models.FileField("fichier", upload_to="quality/trainers/", storage=private_storage)
    updated_at = models.DateTimeField("modifié le", auto_now=True)

    class Meta:
        verbose_name = "justificatif d’un intervenant"
        verbose_name_plural = "justificatifs des intervenants"
        ordering = ["trainer", "kind", "-dated_on", "pk"]
        default_permissions = ("add", "change", "delete", "view")

    def __str__(self) -> str:
        return f"{self.title}, {self.trainer}"

    def get_backoffice_url(self) -> str:
        return reverse("trainerdocument:inspect", args=[self.pk])


# Data needed only for official declarations: trainee status and DPC session number.


class TraineeStatus(models.Model):
    """The category of a trainee in the yearly report, set by hand when the records do not determine it."""

    registration = models.OneToOneField(
        Registration, models.CASCADE, related_name="trainee_status", verbose_name="inscription"
    )
    status = models.CharField("statut", max_length=12, choices=TraineeCategory)

    class Meta:
        verbose_name = "statut d’un stagiaire"
        verbose_name_plural = "statuts des stagiaires"
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.registration}, {self.get_status_display()}"


class DpcSession(models.Model):
    """The number given to a session by the ANDPC, the agency for continuing professional development."""

    session = models.OneToOneField(CourseSession, models.CASCADE, related_name="dpc", verbose_name="session")
    number = models.CharField("n° de session de DPC", max_length=30)

    class Meta:
        verbose_name = "session de DPC"
        verbose_name_plural = "sessions de DPC"
        default_permissions = ()

    def __str__(self) -> str:
        return self.number
