"""The personal data policy and retention rule of the security log."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib.auth import get_user_model
from django.db.models import QuerySet

from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_table
from cms.security.models import SecurityEvent

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


#: Nobody has to account for exporting their own data, so those exports are fully anonymised.
OWN_DATA_PATH = "/espace/donnees/"


def anonymise_events(rows: QuerySet[SecurityEvent], subject: Subject) -> None:
    """Remove the user and the IP address from a person's events, but keep the events.

    An export keeps everything except the link to the user, because its author may have to account for it
    (GDPR article 17.3 e). The user id, which also appears in the server logs, is copied to `details`. The
    same applies to every event of a current or former staff member.
    """
    user_id = subject.user_id or 0
    if get_user_model().objects.filter(pk=user_id, was_staff=True).exists():
        events = list(rows)
        for event in events:
            key = "account" if event.user_id == user_id else "by"
            event.details[key] = user_id
        SecurityEvent.objects.bulk_update(events, ["details"])
        return
    all_exports = rows.filter(kind=SecurityEvent.Kind.EXPORTED, user=user_id)
    exports = [event for event in all_exports if not event.details.get("path", "").startswith(OWN_DATA_PATH)]
    for event in exports:
        event.details["account"] = user_id
        event.user = None
    SecurityEvent.objects.bulk_update(exports, ["details", "user"])
    rows.filter(actor=user_id).update(actor=None, ip=None)
    rows.filter(user=user_id).update(user=None, ip=None, details={})


declare_table(
    "security.SecurityEvent",
    "Journal de sécurité : connexions, refus, changements du compte, exports, adresse IP",
    purpose="Détecter une attaque ou une fuite, et prévenir la personne",
    retention="Douze mois",
    erasure=Erasure.ANONYMISE,
    account=("user", "actor"),
    export_columns={
        "Date": "created_at",
        "Événement": "kind",
        "Adresse IP": lambda event: None if event.actor_id else event.ip,
    },
    erase=anonymise_events,
    erase_first=True,  # The account must still exist.
)
declare_retention(
    "backoffice.security_events",
    "Journal de sécurité, adresses IP comprises",
    months=12,
    minimum=12,  # Otherwise an administrator could have the log of their own actions purged.
    basis="Délibération CNIL n° 2021-122 : journaux, six à douze mois",
    find_expired=lambda cutoff: SecurityEvent.objects.filter(created_at__lt=cutoff),
)
