"""Private documents of a group."""

from django.conf import settings
from django.db import models

from association.groups.models.groups import WorkingGroup
from association.groups.models.meetings import GroupMeeting, private_storage
from cms.backoffice.soft_deletion import SoftDeletable


class GroupDocument(SoftDeletable):
    """A file that only the members of a group can download. It has no public URL."""

    group = models.ForeignKey(WorkingGroup, models.PROTECT, related_name="documents", verbose_name="groupe")
    meeting = models.ForeignKey(
        GroupMeeting,
        models.SET_NULL,
        null=True,
        blank=True,
        related_name="documents",
        verbose_name="pour la réunion",
    )
    title = models.CharField("titre", max_length=150)
    file = models.FileField("fichier", upload_to="groups/", storage=private_storage)
    uploaded_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, editable=False, related_name="+"
    )
    uploaded_at = models.DateTimeField("déposé le", auto_now_add=True)

    class Meta:
        default_manager_name = "objects"
        verbose_name = "document de groupe"
        verbose_name_plural = "documents de groupe"
        ordering = ["-uploaded_at", "-id"]

    def __str__(self) -> str:
        return self.title
