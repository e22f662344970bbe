"""Documents uploaded for a session, such as signed attendance sheets, agreements and questionnaires."""

from django.db import models

from cms.core.account_field import account_field
from cms.storage.private_storage import private_storage
from training.catalogue.models import CourseSession
from training.registration.rules.signed_documents import SignedDocumentKind


class SessionDocument(models.Model):
    session = models.ForeignKey(
        CourseSession, models.PROTECT, related_name="signed_documents", verbose_name="session"
    )
    kind = models.CharField("nature", max_length=10, choices=SignedDocumentKind)
    file = models.FileField("fichier", upload_to="registration/documents/", storage=private_storage)
    added_at = models.DateTimeField("ajouté le", auto_now_add=True)
    added_by = account_field("ajouté par")

    class Meta:
        verbose_name = "document signé d’une session"
        verbose_name_plural = "documents signés des sessions"
        ordering = ["kind", "pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return f"{self.get_kind_display()}, {self.session}"
