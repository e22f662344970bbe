"""Training certificates (Code du travail, art. L6353-1), which anybody can verify by their code."""

from decimal import Decimal

from django.contrib.contenttypes.fields import GenericRelation
from django.db import models
from django.db.models import Q

from training.registration.models.registrations import Registration
from training.registration.rules.certificate_codes import format_certificate_code


class Certificate(models.Model):
    """A training certificate with immutable content: a correction revokes it and issues a new one."""

    registration = models.ForeignKey(
        Registration, models.PROTECT, related_name="certificates", verbose_name="inscription"
    )
    code = models.CharField("code", max_length=12, unique=True)
    content = models.JSONField("contenu")
    checksum = models.CharField("empreinte SHA-256", max_length=64)
    issued_at = models.DateTimeField("délivré le", auto_now_add=True)
    revoked_at = models.DateTimeField("retiré le", null=True)
    revocation_reason = models.CharField("motif du retrait", max_length=200, blank=True)
    issued_documents = GenericRelation("documents.IssuedDocument")

    class Meta:
        verbose_name = "certificat"
        verbose_name_plural = "certificats"
        ordering = ["-issued_at", "-pk"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["registration"], condition=Q(revoked_at=None), name="certificate_one_in_force"
            )
        ]

    def __str__(self) -> str:
        return f"Certificat {format_certificate_code(self.code)}"

    @property
    def hours(self) -> Decimal:
        return Decimal(self.content["hours"])

    @property
    def has_self_declared_name(self) -> bool:
        """Whether the name on the certificate is self-declared and has still not been verified by staff."""
        person = self.registration.person
        if not self.content.get("declared", False):
            return False
        if person is None or person.has_unverified_identity:
            return True
        return person.formal_name != self.content["person"]
