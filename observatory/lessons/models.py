"""A lesson learned from a crisis or an evaluation, with its follow-up action."""

from typing import Any, ClassVar, Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q

from association.people.models import Person
from association.records.follow_up_tasks import FollowUpTask, FollowUpTaskQuerySet
from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin
from cms.site.editorial.models import Crisis
from observatory.texts import validate_no_patient_data


class LessonQuerySet(FollowUpTaskQuerySet):
    def for_self_evaluation(self, year: int) -> Self:
        """Return the lessons whose action appears in the self-evaluation of a year's report.

        They concern an audit that ended by that year, or a public indicator if noted by the following year.
        Actions completed before that year are left out.
        """
        about = Q(audit__ended_on__year__lte=year) | Q(indicator__public=True, noted_on__year__lte=year + 1)
        return (
            self.filter(about, Q(done_on=None) | Q(done_on__year__gte=year)).exclude(action="").order_by("pk")
        )


def patient_free_text_field(name: str, **options: Any) -> models.TextField:
    return models.TextField(name, max_length=2000, validators=[validate_no_patient_data], **options)


class Lesson(DetailPageMixin, FollowUpTask):
    class Kind(models.TextChoices):
        FAILED = "failed", "Point à améliorer"
        WORKED = "worked", "Point fort"

    email_template = "observatory/lessons/emails/lesson.html"

    crisis = models.ForeignKey(
        Crisis, models.PROTECT, null=True, blank=True, related_name="lessons", verbose_name="crise",
        limit_choices_to={"begun_at__isnull": False},
    )  # fmt: skip
    audit = models.ForeignKey(
        "observatory.PracticeAudit",
        models.PROTECT,
        null=True,
        blank=True,
        related_name="lessons",
        verbose_name="audit",
    )
    indicator = models.ForeignKey(
        "observatory.Indicator",
        models.PROTECT,
        null=True,
        blank=True,
        related_name="lessons",
        verbose_name="indicateur",
    )
    noted_on = models.DateField("enregistré le", default=today, editable=False)
    kind = models.CharField("constat", max_length=10, choices=Kind, default=Kind.FAILED)
    title = models.CharField("titre", max_length=160, validators=[validate_no_patient_data])
    finding = patient_free_text_field(
        "description", help_text="N’indiquez aucune information sur un patient."
    )
    action = patient_free_text_field(
        "action à mener",
        blank=True,
        help_text="Indiquez aussi un responsable et une échéance. Une action liée à un audit ou à un "
        "indicateur est publiée dans le rapport d’activité.",
    )
    responsible = models.ForeignKey(
        Person, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name="responsable",
        help_text="Cette personne est prévenue par e-mail, et relancée à l’échéance.",
    )  # fmt: skip
    outcome = patient_free_text_field("résultat", blank=True)

    objects: ClassVar = LessonQuerySet.as_manager()

    class Meta:
        verbose_name = "retour d’expérience"
        verbose_name_plural = "retours d’expérience"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.title

    def clean(self) -> None:
        if not self.action and (self.responsible_id or self.due_on):
            raise ValidationError({"action": "Indiquez l’action à mener."})
        if self.action and not self.done_on:
            required = {"responsible": self.responsible_id, "due_on": self.due_on}
            missing = [name for name, value in required.items() if not value]
            if missing:
                message = "Une action doit avoir un responsable et une échéance."
                raise ValidationError(dict.fromkeys(missing, message))

    @property
    def status_display(self) -> str:
        return super().status_display if self.action else "Sans suite"
