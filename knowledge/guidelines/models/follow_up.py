"""Models for what follows the publication of a guideline: revisions, reminders, mailings and feedback."""

from django.db import models
from django.urls import reverse
from django.utils import timezone

from cms.core.account_field import account_field
from knowledge.guidelines.models.versions import GuidelineVersion

MAX_FEEDBACK_LENGTH = 3000


class GuidelineRevision(models.Model):
    """The opening of a revision, with its trigger and its referral to a national body (circulaire 2007/357).

    This model is unrelated to Wagtail's page revisions.
    """

    class Trigger(models.TextChoices):
        DUE = "due", "Échéance de révision"
        EVIDENCE = "evidence", "Avancée des recommandations nationales ou internationales"
        CONTEXT = "context", "Évolution du contexte régional"
        OTHER = "other", "Autre"

    page = models.ForeignKey(
        "knowledge.GuidelinePage", models.CASCADE, related_name="opened_revisions", verbose_name="référentiel"
    )
    trigger = models.CharField("cause de la révision", max_length=10, choices=Trigger)
    reason = models.TextField("motif")
    opened_on = models.DateField("ouverte le")
    opened_by = account_field("ouverte par", editable=True)
    transmitted_to = models.CharField("transmis à", max_length=120, blank=True)
    transmitted_on = models.DateField("transmis le", null=True, blank=True)

    class Meta:
        verbose_name = "révision d’un référentiel"
        verbose_name_plural = "révisions de référentiels"
        ordering = ["-opened_on", "-id"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.get_trigger_display()}, le {self.opened_on:%d/%m/%Y}"


class GuidelineReminder(models.Model):
    """The record of a reminder sent before the review date, which prevents sending it twice."""

    version = models.ForeignKey(GuidelineVersion, models.CASCADE, related_name="reminders")
    months = models.PositiveSmallIntegerField("mois avant l’échéance")
    sent_on = models.DateField("envoyé le")
    recipients = models.PositiveSmallIntegerField("destinataires")

    class Meta:
        verbose_name = "rappel de révision"
        verbose_name_plural = "rappels de révision"
        ordering = ["-sent_on", "-id"]
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["version", "months"], name="guideline_reminder_once")]

    def __str__(self) -> str:
        return f"{self.months} mois avant, le {self.sent_on:%d/%m/%Y}"


class GuidelineDispatch(models.Model):
    """The mailing that announces a published version, sent at most once to each audience (`Audience`)."""

    class Audience(models.TextChoices):
        MEMBERS = "membres", "Représentants des membres"
        CENTRES = "coordination", "3C et réseaux territoriaux"
        PRIVATE_PRACTICE = "ville", "Médecins généralistes"
        PARTNERS = "partenaires", "Partenaires"

    version = models.OneToOneField(GuidelineVersion, models.CASCADE, related_name="dispatch")
    sent_at = models.DateTimeField("diffusée le", auto_now_add=True)
    sent_by = account_field("diffusée par", editable=True)
    recipients = models.PositiveIntegerField("destinataires")
    #: Maps each Audience value already sent to its number of e-mail addresses.
    audiences = models.JSONField("diffusée à", default=dict)

    class Meta:
        verbose_name = "diffusion d’un référentiel"
        verbose_name_plural = "diffusions de référentiels"
        ordering = ["-sent_at"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.version}, {self.recipients} destinataires"


class GuidelineFeedback(models.Model):
    """A reader's feedback on a guideline."""

    class ReaderType(models.TextChoices):
        PROFESSIONAL = "professional", "Professionnel de santé"
        PATIENT = "patient", "Patient ou proche"
        OTHER = "other", "Autre"

    class Usefulness(models.TextChoices):
        YES = "yes", "Oui"
        PARTLY = "partly", "En partie"
        NO = "no", "Non"

    page = models.ForeignKey(
        "knowledge.GuidelinePage", models.CASCADE, related_name="feedback", verbose_name="référentiel"
    )
    version = models.PositiveSmallIntegerField("version lue")
    reader_type = models.CharField("vous êtes", max_length=12, choices=ReaderType)
    usefulness = models.CharField(
        "ce texte vous aide-t-il dans votre pratique ?", max_length=6, choices=Usefulness
    )
    message = models.TextField("votre avis", max_length=MAX_FEEDBACK_LENGTH)
    name = models.CharField("votre nom", max_length=120, blank=True)
    email = models.EmailField(
        "votre adresse e-mail", blank=True, help_text="Pour que l’on puisse vous répondre."
    )
    received_at = models.DateTimeField("reçu le", auto_now_add=True)
    handled_at = models.DateTimeField("traité le", null=True, blank=True)
    handled_by = account_field("traité par", editable=True)
    outcome = models.TextField("suite donnée", blank=True)

    class Meta:
        verbose_name = "avis sur un référentiel"
        verbose_name_plural = "avis sur les référentiels"
        ordering = ["-received_at", "-id"]
        default_permissions = ("change", "view")

    def __str__(self) -> str:
        return f"{self.page.title}, le {timezone.localdate(self.received_at):%d/%m/%Y}"

    def get_backoffice_url(self) -> str:
        return reverse("guidelinefeedback:inspect", args=[self.pk])
