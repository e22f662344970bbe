"""What the tables of accounts hold: ours, those of allauth, and the sessions."""

import re

from allauth.usersessions.models import UserSession
from django.contrib.sessions.models import Session

from association.people.models import Invitation
from cms.privacy.handling import Erasure, declare_table, declare_without_people
from cms.privacy.retention import declare_retention

SIGN_IN = {
    "why": "Permettre à la personne, et à elle seule, d’entrer dans son compte",
    "kept": "Aussi longtemps que le compte",
    "erasure": Erasure.DELETE,
}
SESSION = SIGN_IN | {"kept": "Trente jours"}
ASVS = "ASVS 5.0, 7.3 : une session dure trente jours au plus"


def sessions_of(subject):
    keys = UserSession.objects.filter(user=subject.user_id or 0).values("session_key")
    return Session.objects.filter(session_key__in=keys)


def end_sessions(rows, subject):
    """End the sessions of the account, and those begun without being signed in under its address."""
    rows.delete()
    if subject.emails:  # every session is read: not for each account that nobody ever confirmed
        sign = re.compile(rf"(?<![\w.+-])({'|'.join(map(re.escape, subject.emails))})(?![\w-]|\.\w)")
        every = ((one.pk, str(one.get_decoded())) for one in Session.objects.iterator(chunk_size=200))
        Session.objects.filter(pk__in=[key for key, held in every if sign.search(held)]).delete()


declare_table(
    "people.User",
    "Compte : adresse, nom, dates de visite",
    **SIGN_IN,
    account=("pk",),
    hidden=("password",),
    last=True,
)
declare_table(
    "account.EmailAddress",
    "Adresses e-mail du compte",
    **SIGN_IN,
    account=("user",),
    describe={"Adresse": "email", "Confirmée": "verified", "Principale": "primary"},
)
declare_table(
    "account.EmailConfirmation",
    "Confirmations d’adresse en attente",
    **SIGN_IN,
    account=("email_address__user",),
    describe={"Envoyée le": "sent"},
)
declare_table(
    "mfa.Authenticator",
    "Seconds facteurs",
    **SIGN_IN,
    account=("user",),
    describe={"Genre": "type", "Ajouté le": "created_at", "Utilisé le": "last_used_at"},
)
declare_table(
    "socialaccount.SocialAccount",
    "Liens avec Pro Santé Connect",
    **SIGN_IN,
    account=("user",),
    describe={
        "Fournisseur": "provider",
        "Identifiant": "uid",
        "Relié le": "date_joined",
        "Reçu": "extra_data",
    },
)
declare_table(
    "socialaccount.SocialToken",
    "Jetons d’un fournisseur d’identité",
    **SIGN_IN,
    account=("account__user",),
    describe={"Valable jusqu’au": "expires_at"},
)
declare_without_people("socialaccount", SocialApp="the settings of a provider")
declare_table(
    "usersessions.UserSession",
    "Sessions ouvertes : adresse IP, navigateur, dates",
    **SESSION,
    account=("user",),
    describe={
        "Adresse IP": "ip",
        "Navigateur": "user_agent",
        "Ouverte le": "created_at",
        "Vue le": "last_seen_at",
    },
)
declare_table(
    "sessions.Session",
    "Contenu technique des sessions",
    **SESSION,
    rows=sessions_of,
    describe={"Expire le": "expire_date"},
    erase=end_sessions,
)
declare_table(
    "people.RoleHolding",
    "Rôles confiés dans l’équipe du réseau",
    why="Donner à chacun les droits de sa fonction, et eux seuls",
    kept=SIGN_IN["kept"],
    erasure=Erasure.DELETE,
    account=("user",),
)
declare_table(
    "people.Invitation",
    "Invitations à rejoindre l’équipe",
    why="Ouvrir le compte d’un collègue",
    kept="Six mois",
    erasure=Erasure.DELETE,
    account=("accepted_by",),
    address=("email",),
    hidden=("key_hash",),
)
declare_retention(
    "people.invitations",
    "Invitations à rejoindre l’équipe",
    months=6,
    basis="Durée utile pour savoir qui a invité qui",
    due=lambda cutoff: Invitation.objects.filter(invited_at__lt=cutoff),
)
declare_retention(
    "sessions.sessions",
    "Sessions expirées",
    days=1,
    basis=ASVS,
    due=lambda cutoff: Session.objects.filter(expire_date__lt=cutoff),
)
declare_retention(
    "sessions.visits",
    "Liste des sessions : adresse IP, navigateur",
    days=30,
    basis=ASVS,
    due=lambda cutoff: UserSession.objects.filter(last_seen_at__lt=cutoff),
)
