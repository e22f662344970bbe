"""Models for requests to read a text, and for each person's acknowledgement."""

from typing import Self

from django.conf import settings
from django.db import models
from django.db.models import Q

from association.groups.models import WorkingGroup
from association.membership.models import FoundingText
from association.people.models import Person, User
from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin
from cms.requests.models import Campaign, Request
from knowledge.models import GuidelineVersion
from steering.fields import optional_foreign_key


class RoundQuerySet(models.QuerySet):
    def with_texts(self) -> Self:
        texts = self.select_related("version__page__lifecycle", "founding_text__document", "group")
        return texts.defer("version__content")


class AcknowledgementRound(DetailPageMixin, Campaign):
    """A request that an audience (`audience`) read one version of a text by a due date."""

    class Audience(models.TextChoices):
        STAFF = "equipe", "L’équipe du réseau"
        REPRESENTATIVES = "representants", "Les représentants des membres"
        GROUP = "groupe", "Un groupe de travail"

    version = optional_foreign_key(GuidelineVersion, "procédure ou protocole")
    founding_text = optional_foreign_key(FoundingText, "texte fondateur")
    audience = models.CharField("destinataires", max_length=14, choices=Audience)
    group = optional_foreign_key(WorkingGroup, "groupe")
    opened_on = models.DateField("demandée le", default=today, editable=False)

    objects = RoundQuerySet.as_manager()

    class Meta:
        verbose_name = "prise de connaissance"
        verbose_name_plural = "prises de connaissance"
        ordering = ["-pk"]
        default_permissions = ("add", "change", "view")
        constraints = [
            models.CheckConstraint(
                condition=Q(version=None, founding_text__isnull=False)
                | Q(version__isnull=False, founding_text=None),
                name="reading_round_of_one_text",
            )
        ]

    def __str__(self) -> str:
        if self.founding_text:
            return str(self.founding_text)
        version = self._get_version()
        return f"{version.page.title}, version {version.number}"

    def _get_version(self) -> GuidelineVersion:
        if self.version is None:
            raise ValueError("A round without a founding text must have a version.")
        return self.version

    @property
    def readers(self) -> str:
        """The name of the audience."""
        return str(self.group or self.get_audience_display())

    @property
    def text_url(self) -> str:
        if self.founding_text:
            return self.founding_text.document.url if self.founding_text.document else ""
        version = self._get_version()
        return f"{version.page.url or '/'}versions/{version.number}/"

    def has_open_twin(self) -> bool:
        """Return whether another open round asks the same audience to read the same text."""
        same = {name: getattr(self, name) for name in ("version", "founding_text", "audience", "group")}
        return AcknowledgementRound.objects.filter(closed_on=None, **same).exclude(pk=self.pk).exists()


class Acknowledgement(Request):
    """The acknowledgement requested from one person or one staff account."""

    round = models.ForeignKey(
        AcknowledgementRound, models.CASCADE, related_name="acknowledgements", verbose_name="demande"
    )
    person = optional_foreign_key(Person, "personne", models.CASCADE)
    account: models.ForeignKey[User | None, User | None] = optional_foreign_key(
        settings.AUTH_USER_MODEL, "compte", models.CASCADE
    )

    class Meta:
        verbose_name = "lecture"
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.person or self.account)
