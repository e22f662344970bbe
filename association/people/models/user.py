"""The custom user model. Everything about a person other than sign-in is in Person and related models."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, ClassVar, Self

from django.contrib.auth.models import AbstractUser, BaseUserManager
from django.db import models, transaction
from django.db.models.functions import Lower

from cms.core.cleaners import canonical_email
from cms.core.modules import is_permission_available

if TYPE_CHECKING:
    from allauth.account.models import EmailAddress
    from allauth.mfa.models import Authenticator
    from allauth.socialaccount.models import SocialAccount

#: The fields that decide who can sign in, and with which permissions.
ACCESS_FIELDS = ("email", "password", "is_active", "is_superuser", "was_staff")


class UserManager(BaseUserManager["User"]):
    """The manager of accounts, which are identified by their lower-case e-mail address."""

    use_in_migrations = True

    def create_user(self, email: str, password: str | None = None, **fields: Any) -> User:
        user = self.model(email=self.normalize_email(email), **fields)
        user.set_password(password)
        user.save(using=self._db)
        return user

    @transaction.atomic
    def create_superuser(self, email: str, password: str | None = None, **fields: Any) -> User:
        """Create a superuser who can sign in at once: whoever runs the site is trusted about the address."""
        user = self.create_user(email, password, is_superuser=True, is_staff=True, **fields)
        user.emailaddress_set.create(email=user.email, verified=True, primary=True)
        return user

    @classmethod
    def normalize_email(cls, email: str | None) -> str:
        return canonical_email(email)

    def get_by_natural_key(self, email: str | None) -> User:
        return self.get(email=self.normalize_email(email))


class User(AbstractUser):
    username = None  # type: ignore[assignment]
    email = models.EmailField("adresse e-mail", unique=True)
    #: Anybody can sign up under any name, so the history shows the e-mail address until it is verified.
    is_name_unverified = models.BooleanField("nom non vérifié", default=False, editable=False)
    #: History pages show an account's current name, so the name of current or former staff is no longer
    #: synchronised with their Person.
    was_staff = models.BooleanField("a eu un rôle dans l’équipe", default=False, editable=False)
    #: When the owner was last told that the unused account would be deleted. A later sign-in voids it.
    inactivity_warned_at = models.DateTimeField("averti de son inactivité le", null=True, editable=False)
    #: When staff last chose to keep the account, although nobody signs in to it.
    last_used_at = models.DateTimeField("conservation comptée depuis le", null=True, editable=False)
    #: When staff last gave it a sign-in address. It cannot read the declarations of interests made before.
    address_given_at = models.DateTimeField("adresse remplacée par l’équipe le", null=True, editable=False)

    # The reverse relations from allauth's models, which mypy cannot infer.
    emailaddress_set: models.Manager[EmailAddress]
    socialaccount_set: models.Manager[SocialAccount]
    authenticator_set: models.Manager[Authenticator]

    USERNAME_FIELD = "email"
    REQUIRED_FIELDS = []

    objects: ClassVar[UserManager] = UserManager()

    class Meta:
        verbose_name = "compte"
        verbose_name_plural = "comptes"
        ordering = ["last_name", "first_name", "email"]
        constraints = [
            models.UniqueConstraint(Lower("email"), name="user_email_unique_any_case"),
        ]

    def __str__(self) -> str:
        return self.get_full_name() or self.email

    @property
    def works_in_back_office(self) -> bool:
        """Whether the account can access the back office now. Former staff stay active but cannot."""
        return self.has_perm("wagtailadmin.access_admin")

    def has_perm(self, perm: str, obj: models.Model | None = None) -> bool:
        """Deny the permissions of a module that is off, even to superusers."""
        return super().has_perm(perm, obj) and is_permission_available(perm)

    def get_full_name(self) -> str:
        """Give no name while it is unverified, so that nobody appears in a history under a borrowed one."""
        return "" if self.is_name_unverified else super().get_full_name()

    def save(self, **options: Any) -> None:
        """Save the account, leaving out the ACCESS_FIELDS that have not changed since it was loaded.

        Wagtail and allauth save every field. Without this, a request that started before the account was
        deactivated would reactivate it.
        """
        if vars(self).get("is_superuser"):
            self.was_staff = True
        loaded_values = getattr(self, "_as_read", {})
        if loaded_values and not self._state.adding and options.get("update_fields") is None:
            unchanged = {name for name, value in loaded_values.items() if getattr(self, name) == value}
            columns = {field.attname for field in self._meta.concrete_fields if not field.primary_key}
            options["update_fields"] = columns - unchanged - self.get_deferred_fields()
        super().save(**options)
        self._remember_loaded_values(options.get("update_fields"))

    @classmethod
    def from_db(cls, *args: Any, **kwargs: Any) -> Self:
        user = super().from_db(*args, **kwargs)
        user._remember_loaded_values()
        return user

    def refresh_from_db(
        self,
        using: str | None = None,
        fields: Iterable[str] | None = None,
        from_queryset: models.QuerySet[Self] | None = None,
    ) -> None:
        super().refresh_from_db(using, fields, from_queryset)
        self._remember_loaded_values(fields)

    def _remember_loaded_values(self, names: Iterable[str] | None = None) -> None:
        loaded_fields = [
            name for name in ACCESS_FIELDS if name in vars(self) and (names is None or name in names)
        ]
        self._as_read = getattr(self, "_as_read", {}) | {name: getattr(self, name) for name in loaded_fields}

    def clean(self) -> None:
        super().clean()
        self.email = type(self).objects.normalize_email(self.email)
