"""Models for the dated roles of back-office staff and for staff invitations."""

from django.conf import settings
from django.db import models
from django.db.models import Q

from cms.backoffice.roles import Role
from cms.core.account_field import account_field
from cms.core.dated import Dated, ExclusiveEndMixin, end_after_start_constraint


class RoleAssignment(Dated):
    """A role assigned to an account for a period. The account's groups are derived from these rows."""

    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.CASCADE, related_name="role_assignments", verbose_name="compte"
    )
    role = models.CharField("rôle", max_length=30, choices=Role)
    granted_by = account_field("attribué par", editable=True)

    class Meta:
        verbose_name = "rôle attribué"
        verbose_name_plural = "rôles attribués"
        ordering = ["role", "-start_on", "id"]
        constraints = [
            end_after_start_constraint("role_assignment_ends_after_it_starts"),
            models.UniqueConstraint(
                fields=["user", "role"],
                condition=Q(end_on__isnull=True),
                name="role_assignment_open_once",
                violation_error_message="Ce rôle est déjà attribué à cette personne.",
            ),
        ]
        permissions = [("manage_roleassignment", "Gérer équipe")]

    def __str__(self) -> str:
        return f"{self.get_role_display()} : {self.user}"


class Invitation(ExclusiveEndMixin, models.Model):
    """A single-use, expiring invitation to join the staff. Only a hash of its key is stored."""

    email = models.EmailField("adresse e-mail")
    first_name = models.CharField("prénom", max_length=80)
    last_name = models.CharField("nom", max_length=80)
    roles = models.JSONField("rôles", default=list)
    roles_end_on = models.DateField("fin des rôles", null=True, blank=True)
    key_hash = models.CharField(max_length=64, unique=True, editable=False)
    invited_by = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        models.SET_NULL,
        null=True,
        related_name="+",
        verbose_name="invitée par",
    )
    invited_at = models.DateTimeField("invitée le", auto_now_add=True)
    expires_at = models.DateTimeField("valable jusqu’au")
    accepted_at = models.DateTimeField("acceptée le", null=True, blank=True)
    accepted_by = account_field("compte ouvert", editable=True)
    revoked_at = models.DateTimeField("annulée le", null=True, blank=True)

    exclusive_end_field = "roles_end_on"

    class Meta:
        verbose_name = "invitation"
        verbose_name_plural = "invitations"
        ordering = ["-invited_at", "-id"]
        default_permissions = ()
        constraints = [
            models.UniqueConstraint(
                fields=["email"],
                condition=Q(accepted_at__isnull=True, revoked_at__isnull=True),
                name="invitation_one_waiting_per_address",
                violation_error_message="Une invitation est déjà en attente pour cette adresse.",
            )
        ]

    def __str__(self) -> str:
        return f"{self.first_name} {self.last_name}".strip() or self.email
