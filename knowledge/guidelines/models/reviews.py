"""Review requests for guidelines, and the Wagtail workflow task that waits for their answers."""

from django.contrib.auth.models import AbstractUser
from django.db import models
from wagtail.models import AbstractGroupApprovalTask, Page

from association.people.models import Person
from cms.requests.models import DatedRequest
from knowledge.guidelines.rules import State


class Stage(models.TextChoices):
    INTERNAL = "internal", "Relecture interne"
    EXTERNAL = "external", "Relecture externe"


STAGE_BY_STATE: dict[str, Stage] = {
    State.INTERNAL_REVIEW: Stage.INTERNAL,
    State.EXTERNAL_REVIEW: Stage.EXTERNAL,
}


class GuidelineReview(DatedRequest):
    """A request to one person to review a version of a guideline, with their answer."""

    class Answer(models.TextChoices):
        FAVOURABLE = "favourable", "Favorable"
        REMARKS = "remarks", "Favorable, avec remarques"
        UNFAVOURABLE = "unfavourable", "Défavorable"

    page = models.ForeignKey(
        "knowledge.GuidelinePage", models.CASCADE, related_name="reviews", verbose_name="référentiel"
    )
    version = models.PositiveSmallIntegerField("version relue")
    stage = models.CharField("relecture", max_length=10, choices=Stage)
    person = models.ForeignKey(
        Person, models.PROTECT, related_name="guidelines_reviewed", verbose_name="relecteur"
    )
    answer = models.CharField("avis", max_length=12, choices=Answer, blank=True)
    comment = models.TextField("remarques", blank=True, help_text="Pour l’équipe et les auteurs.")

    class Meta:
        verbose_name = "relecture d’un référentiel"
        verbose_name_plural = "relectures de référentiels"
        ordering = ["version", "stage", "asked_on", "id"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["page", "version", "stage", "person"], name="guideline_review_once"
            ),
            models.CheckConstraint(
                condition=models.Q(answered_at=None) | models.Q(withdrawn_on=None),
                name="guideline_review_answered_or_withdrawn",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.person}, {self.get_stage_display().lower()}"

    @property
    def is_stage_open(self) -> bool:
        """Whether the guideline is at the stage of this review, whatever its version."""
        lifecycle = self.page.lifecycle
        return (
            STAGE_BY_STATE.get(lifecycle.state) == self.stage
            and lifecycle.reviews_closed_on is None
            and lifecycle.submitted_revision_id is not None
        )


class GuidelineReviewTask(AbstractGroupApprovalTask):
    """The workflow task for one review stage, which can be approved only once a reviewer has answered."""

    stage = models.CharField("relecture", max_length=10, choices=Stage)

    admin_form_fields = [*AbstractGroupApprovalTask.admin_form_fields, "stage"]

    class Meta:
        verbose_name = "relecture d’un référentiel"
        verbose_name_plural = "relectures de référentiels"

    def locked_for_user(self, obj: Page, user: AbstractUser) -> bool:
        """Lock the page for every user, because the reviewed text is the one that will be validated."""
        return True

    def get_actions(self, obj: Page, user: AbstractUser) -> list[tuple[str, str, bool]]:
        actions = super().get_actions(obj, user)
        page = obj.specific
        if getattr(page, "lifecycle", None) is None:
            return []
        if page.answered_reviews(self.stage).exists():
            return actions
        return [action for action in actions if action[0] != "approve"]

    @classmethod
    def get_description(cls) -> str:
        return "Les groupes choisis clôturent la relecture quand les relecteurs ont répondu."
