"""The model for attachments."""

from django.db import models
from django.db.models import Q

from cms.core.dated import today
from cms.storage.private_storage import private_storage
from steering.fields import optional_foreign_key


class Attachment(models.Model):
    """A file attached to an agreement, a project or a call for projects."""

    UNIQUE_FIELDS = ("title",)

    agreement = optional_foreign_key("steering.Agreement", "convention", models.CASCADE, "attachments")
    project = optional_foreign_key("steering.Project", "projet", models.CASCADE, "attachments")
    call = optional_foreign_key("steering.Call", "appel à projets", models.CASCADE, "attachments")
    title = models.CharField("titre", max_length=160)
    file = models.FileField(
        "fichier",
        storage=private_storage,
        upload_to="pilotage",
        help_text="N’indiquez aucune information sur un patient.",
    )
    public = models.BooleanField(
        "sur le site",
        default=False,
        help_text="Le document est téléchargeable par tous tant que la fiche est publique.",
    )
    added_on = models.DateField("joint le", default=today, editable=False)

    class Meta:
        verbose_name = "document"
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            models.CheckConstraint(
                condition=Q(agreement__isnull=False) | Q(project__isnull=False) | Q(call__isnull=False),
                name="attachment_belongs_to_a_record",
            )
        ]

    def __str__(self):
        return self.title
