"""The model of the full exports. Each user has at most one."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from django.conf import settings
from django.core.files.storage import storages
from django.db import models
from django.utils import timezone

if TYPE_CHECKING:
    from django.core.files import File


#: The folder of the archives, in the private storage.
EXPORTS_FOLDER = "exports"
EXPORT_RETENTION = timedelta(days=1)


class FullExport(models.Model):
    """An export that a user requested. It is in progress until it has a size (ready) or an error (failed)."""

    requested_by = models.OneToOneField(
        settings.AUTH_USER_MODEL, models.CASCADE, related_name="+", verbose_name="demandé par"
    )
    requested_at = models.DateTimeField("demandé le", default=timezone.now)
    parts_done = models.PositiveIntegerField("éléments exportés", default=0)
    parts_total = models.PositiveIntegerField("parties", default=0)
    size = models.PositiveBigIntegerField("taille", null=True)
    error = models.CharField("erreur", max_length=250, blank=True)

    class Meta:
        verbose_name = "export complet"
        verbose_name_plural = "exports complets"
        default_permissions = ("add",)

    def __str__(self) -> str:
        return f"Export du {timezone.localtime(self.requested_at):%d/%m/%Y}"

    @property
    def is_being_built(self) -> bool:
        return self.size is None and not self.error

    @property
    def expires_at(self) -> datetime:
        return self.requested_at + EXPORT_RETENTION

    @property
    def file_name(self) -> str:
        """The name of the archive in the private storage."""
        return f"{EXPORTS_FOLDER}/{self.pk}.zip"

    def open(self, mode: str = "rb") -> File:
        """Open the archive, or raise FileNotFoundError if it does not exist."""
        return storages["private"].open(self.file_name, mode)
