"""A foreign key to the user who performed an action."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.db import models

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser
    from django.contrib.auth.models import _User as User  # django-stubs resolves it to AUTH_USER_MODEL.


def account_field(
    verbose_name: str | None, editable: bool = False
) -> models.ForeignKey[AbstractUser | None, User | None]:
    """Return an optional foreign key to a user, which is set to NULL when the user is deleted."""
    return models.ForeignKey(
        settings.AUTH_USER_MODEL,
        models.SET_NULL,
        null=True,
        blank=True,
        editable=editable,
        related_name="+",
        verbose_name=verbose_name,
    )
