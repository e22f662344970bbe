"""The personal data declarations and retention periods for accounts, allauth's tables and sessions."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from allauth.usersessions.models import UserSession
from django.contrib.sessions.models import Session
from django.db.models import QuerySet

from association.people.models import Invitation
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, IdentityColumns, declare_no_personal_data, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


SIGN_IN_POLICY = {
    "purpose": "Sécuriser l’accès de la personne à son compte",
    "retention": "Aussi longtemps que le compte",
    "erasure": Erasure.DELETE,
}
SESSION_POLICY = SIGN_IN_POLICY | {"retention": "Trente jours"}
SESSION_RETENTION_BASIS = "ASVS 5.0, 7.3 : une session dure trente jours au plus"


def get_subject_sessions(subject: Subject) -> QuerySet[Session]:
    keys = UserSession.objects.filter(user=subject.user_id or 0).values("session_key")
    return Session.objects.filter(session_key__in=keys)


def erase_sessions(rows: QuerySet[Session], subject: Subject) -> None:
    """Delete the account's sessions, and any other session that contains one of the subject's addresses."""
    rows.delete()
    if subject.emails:  # This scans all sessions, so accounts that were never verified skip it.
        any_email = "|".join(map(re.escape, subject.emails))
        email_pattern = re.compile(rf"(?<![\w.+-])({any_email})(?![\w-]|\.\w)")
        sessions = Session.objects.iterator(chunk_size=200)
        keys = [session.pk for session in sessions if email_pattern.search(str(session.get_decoded()))]
        Session.objects.filter(pk__in=keys).delete()


declare_table(
    "people.User",
    "Compte : adresse, nom, dates de visite",
    **SIGN_IN_POLICY,
    account=("pk",),
    hidden=("password",),
    erase_last=True,
)
declare_table(
    "account.EmailAddress",
    "Adresses e-mail du compte",
    **SIGN_IN_POLICY,
    account=("user",),
    export_columns={"Adresse": "email", "Confirmée": "verified", "Principale": "primary"},
)
declare_table(
    "account.EmailConfirmation",
    "Confirmations d’adresse en attente",
    **SIGN_IN_POLICY,
    account=("email_address__user",),
    export_columns={"Envoyée le": "sent"},
)
declare_table(
    "mfa.Authenticator",
    "Seconds facteurs",
    **SIGN_IN_POLICY,
    account=("user",),
    export_columns={"Type": "type", "Ajouté le": "created_at", "Utilisé le": "last_used_at"},
)
declare_table(
    "socialaccount.SocialAccount",
    "Liens avec Pro Santé Connect ou un compte professionnel",
    **SIGN_IN_POLICY,
    account=("user",),
    export_columns={
        "Fournisseur": "provider",
        "Identifiant": "uid",
        "Relié le": "date_joined",
        "Reçu": "extra_data",
    },
)
declare_table(
    "socialaccount.SocialToken",
    "Jetons d’un fournisseur d’identité",
    **SIGN_IN_POLICY,
    account=("account__user",),
    export_columns={"Valable jusqu’au": "expires_at"},
)
declare_no_personal_data("socialaccount", SocialApp="the settings of a provider")
declare_table(
    "usersessions.UserSession",
    "Sessions ouvertes : adresse IP, navigateur, dates",
    **SESSION_POLICY,
    account=("user",),
    export_columns={
        "Adresse IP": "ip",
        "Navigateur": "user_agent",
        "Ouverte le": "created_at",
        "Dernière activité": "last_seen_at",
    },
)
declare_table(
    "sessions.Session",
    "Contenu technique des sessions",
    **SESSION_POLICY,
    rows=get_subject_sessions,
    export_columns={"Expire le": "expire_date"},
    erase=erase_sessions,
)
declare_table(
    "people.RoleAssignment",
    "Rôles attribués dans l’équipe du réseau",
    purpose="Limiter les droits de chacun à ceux de sa fonction",
    retention=SIGN_IN_POLICY["retention"],
    erasure=Erasure.DELETE,
    account=("user",),
)
declare_table(
    "people.Invitation",
    "Invitations à rejoindre l’équipe",
    purpose="Ouvrir le compte d’un collègue",
    retention="Six mois",
    erasure=Erasure.DELETE,
    account=("accepted_by",),
    address=("email",),
    hidden=("key_hash",),
    identities=(IdentityColumns("email", name=("first_name", "last_name")),),
)
declare_retention(
    "people.invitations",
    "Invitations à rejoindre l’équipe",
    months=6,
    basis="Durée utile pour savoir qui a invité qui",
    find_expired=lambda cutoff: Invitation.objects.filter(invited_at__lt=cutoff),
)
declare_retention(
    "sessions.sessions",
    "Sessions expirées",
    days=1,
    basis=SESSION_RETENTION_BASIS,
    find_expired=lambda cutoff: Session.objects.filter(expire_date__lt=cutoff),
)
declare_retention(
    "sessions.visits",
    "Liste des sessions : adresse IP, navigateur",
    days=30,
    basis=SESSION_RETENTION_BASIS,
    find_expired=lambda cutoff: UserSession.objects.filter(last_seen_at__lt=cutoff),
)
