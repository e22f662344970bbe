"""Models for requests to read a text, and for each person's acknowledgement."""

from typing import Self

from django.conf import settings
from django.db import models
from django.db.models import Count, F, Q

from association.groups.models import WorkingGroup
from association.membership.models import FoundingText
from association.people.models import Person, User
from cms.core.account_field import account_field
from cms.core.dated import today
from cms.core.detail_pages import DetailPageMixin
from knowledge.models import GuidelineVersion
from steering.fields import optional_foreign_key


class RoundQuerySet(models.QuerySet):
    def with_texts(self) -> Self:
        """Load the related texts, and annotate how many people were `asked` and how many have `read`."""
        texts = self.select_related("version__page__lifecycle", "founding_text__document", "group")
        return texts.defer("version__content").annotate(
            asked=Count("acknowledgements"), read=Count("acknowledgements__read_on")
        )


class AcknowledgementRound(DetailPageMixin, models.Model):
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
    due_on = models.DateField("à lire avant le")
    closed_on = models.DateField("close le", null=True, editable=False)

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

    @property
    def is_open(self) -> bool:
        """Whether it accepts acknowledgements: it is not closed, nor its procedure replaced or withdrawn."""
        if self.closed_on:
            return False
        if self.version is None:
            return True
        lifecycle = self.version.page.lifecycle
        return lifecycle.current_version_id == self.version_id and not lifecycle.withdrawn_on


class Acknowledgement(models.Model):
    """The acknowledgement requested from one person or one staff account."""

    round = models.ForeignKey(
        AcknowledgementRound, models.CASCADE, related_name="acknowledgements", verbose_name="demande"
    )
    person = optional_foreign_key(Person, "personne", models.CASCADE)
    account: models.ForeignKey[User | None, User | None] = optional_foreign_key(
        settings.AUTH_USER_MODEL, "compte", models.CASCADE
    )
    read_on = models.DateField("lu le", null=True)
    noted_by = account_field("enregistré par")

    class Meta:
        verbose_name = "lecture"
        ordering = [F("read_on").asc(nulls_first=True), "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        if self.person:
            return str(self.person)
        account = self._get_account()
        return account.get_full_name() or account.email

    def _get_account(self) -> User:
        if self.account is None:
            raise ValueError("An acknowledgement without a person must have an account.")
        return self.account

    @property
    def address(self) -> str:
        """The reader's e-mail address, or "" if they have none or have left."""
        if self.has_left:
            return ""
        if self.person:
            return self.person.preferred_email or ""
        return self._get_account().email

    @property
    def has_left(self) -> bool:
        if self.person:
            return bool(self.person.departed_on)
        return not self._get_account().works_in_back_office
