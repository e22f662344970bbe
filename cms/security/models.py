"""The security log: sign-ins, failed attempts, account changes and exports."""

from django.conf import settings
from django.db import models
from django.utils import timezone


class SecurityEvent(models.Model):
    """An entry of the security log.

    `user` is the account concerned, and `actor` is the user who acted on it, if that was somebody else.
    `details` holds identifiers, numbers and the filters of an exported list, but never search terms.
    """

    class Kind(models.TextChoices):
        SIGNED_IN = "signed_in", "Connexion"
        ACCESS_REFUSED = "refused", "Connexion refusée"
        LOCKED_OUT = "locked_out", "Trop de tentatives : blocage temporaire"
        FIRST_FACTOR_PASSED = "first_factor_passed", "Premier facteur accepté"
        FACTOR_PASSED = "factor_passed", "Second facteur accepté"
        FACTOR_REFUSED = "factor_refused", "Second facteur refusé"
        FACTOR_ADDED = "factor_added", "Second facteur ajouté"
        FACTOR_REMOVED = "factor_removed", "Second facteur retiré"
        RECOVERY_CODE_USED = "recovery_used", "Code de secours utilisé"
        RECOVERY_CODES_RENEWED = "recovery_renewed", "Codes de secours renouvelés"
        PASSWORD_RESET_REQUESTED = "reset_asked", "Mot de passe oublié : lien demandé"
        PASSWORD_RESET_DONE = "reset_done", "Mot de passe réinitialisé"
        PASSWORD_CHANGED = "password_changed", "Mot de passe changé"
        EMAIL_CHANGED = "address_changed", "Adresse de connexion changée"
        PROVIDER_CHANGED = "provider_changed", "Compte externe relié ou retiré"
        SESSIONS_ENDED = "sessions_ended", "Sessions fermées"
        INVITED = "invited", "Invitation envoyée"
        INVITATION_ACCEPTED = "joined", "Invitation acceptée"
        ROLE_GRANTED = "role_given", "Rôle attribué"
        ROLE_ENDED = "role_ended", "Rôle retiré"
        ACCOUNT_CLOSED = "account_closed", "Compte fermé"
        ACCOUNT_DETACHED = "account_detached", "Compte détaché d’une fiche"
        ACCOUNT_REOPENED = "account_reopened", "Compte rouvert"
        ACCOUNT_EDITED = "account_edited", "Compte modifié par l’administration technique"
        EXPORTED = "exported", "Export ou téléchargement"

    created_at = models.DateTimeField("date", default=timezone.now, db_index=True)
    kind = models.CharField("événement", max_length=20, choices=Kind)
    user = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="compte"
    )
    actor = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+", verbose_name="fait par"
    )
    ip = models.GenericIPAddressField("adresse IP", null=True)
    row_count = models.PositiveIntegerField("lignes exportées", null=True)
    person_count = models.PositiveIntegerField("personnes exportées", null=True)
    details = models.JSONField("précisions", default=dict)

    class Meta:
        verbose_name = "événement de sécurité"
        verbose_name_plural = "événements de sécurité"
        ordering = ["-created_at", "-pk"]
        indexes = [
            models.Index(fields=["user", "kind", "created_at"], name="security_event_of_user"),
            models.Index(fields=["ip", "created_at"], name="security_event_of_ip"),
        ]

    def __str__(self) -> str:
        return self.get_kind_display()
