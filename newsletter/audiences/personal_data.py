"""GDPR declarations and retention periods for contacts and subscription preferences."""

from __future__ import annotations

from datetime import datetime

from django.apps import apps
from django.db.models import Exists, OuterRef, Q, QuerySet

from association.people.models import Consent, ConsentPurpose, PersonEmail
from cms.privacy.retention import declare_retention, delete_rows
from cms.privacy.table_policies import Erasure, IdentityColumns, declare_table
from newsletter.audiences.models import Contact, SubscriptionPreference, Suppression
from newsletter.audiences.services.suppression_list import suppress

ERASURE_EVIDENCE = "Refus conservé après l’effacement de la personne"
SENT_STATES = ("accepted", "uncertain")
UNSENT_STATES = ("queued", "claimed", "sending")


def is_delivery_in_use(cutoff: datetime) -> Q:
    """Match the deliveries that left since `cutoff`, or are about to."""
    return Q(state__in=SENT_STATES, settled_at__gte=cutoff) | Q(state__in=UNSENT_STATES)


def get_inactive_contacts(cutoff: datetime) -> QuerySet[Contact]:
    """Return the contacts with no active subscription and no use since `cutoff`.

    A use is their entry on the site, an edit, a choice of theirs, a newsletter sent to them, or the decision
    of staff to keep them. Subscribers are kept, because every issue lets them unsubscribe.
    """
    subscriptions = SubscriptionPreference.objects.active_subscriptions().filter(contact=OuterRef("pk"))
    # Purging a contact who opted out suppresses the address, which would also block a person of the network
    # who uses it.
    people_emails = PersonEmail.objects.trusted().values("address")
    old_contacts = Contact.objects.filter(known_since__lt=cutoff.date(), updated_at__lt=cutoff)
    old_contacts = old_contacts.exclude(last_used_at__gte=cutoff).exclude(address__in=people_emails)
    # The app of the deliveries is above this one.
    deliveries = apps.get_model("sending.Delivery").objects.filter(contact=OuterRef("pk"))
    old_contacts = old_contacts.exclude(Exists(deliveries.filter(is_delivery_in_use(cutoff))))
    return old_contacts.exclude(subscription_preferences__at__gte=cutoff).exclude(Exists(subscriptions))


def erase_subscription_preferences(rows, subject):
    """Delete a person's preferences, and suppress their addresses if they had opted out.

    The suppression prevents a later import from subscribing them again.
    """
    consent = Consent.objects.filter(
        person=subject.person_id or 0, purpose=ConsentPurpose.NEWSLETTERS
    ).first()
    if rows.filter(is_subscribed=False).exists() or (consent and not consent.given):
        for address in subject.emails:
            suppress(address=address, reason=Suppression.Reason.OBJECTION, evidence=ERASURE_EVIDENCE)
    rows.leave_to_mailboxes()
    rows.with_subscriber().delete()


def erase_contacts(rows, subject=None):
    """Delete contacts, and suppress the addresses of those who had opted out."""
    for contact in rows.filter(subscription_preferences__is_subscribed=False).distinct():
        suppress(address=contact.address, reason=Suppression.Reason.OBJECTION, evidence=ERASURE_EVIDENCE)
    SubscriptionPreference.objects.filter(contact__in=rows).leave_to_mailboxes()
    return delete_rows(rows)


declare_table(
    "audiences.Contact",
    "Adresse, nom, organisation et étiquettes des destinataires des newsletters",
    purpose="Envoyer les newsletters à ceux qui les ont demandées, et prévenir en cas de crise",
    retention="Trois ans après le dernier envoi ou le dernier contact de la personne",
    erasure=Erasure.DELETE,
    address=("address",),
    erase=erase_contacts,
    export_columns={
        "Adresse e-mail": "address",
        "Nom": "name",
        "Organisation": "organisation",
        "Nature": Contact.get_kind_display,
        "Champs personnalisés": Contact.format_custom_values,
        "Source": "source",
        "Date de collecte": "known_since",
        "Conservation comptée depuis le": "last_used_at",
    },
    outlives_purge=True,
    identities=(IdentityColumns("address", name=("name",)),),
)
declare_table(
    "audiences.SubscriptionPreference",
    "Abonnements et désinscriptions aux newsletters, avec la preuve de l’accord",
    purpose="Respecter le choix de chaque personne et pouvoir le prouver",
    retention="Aussi longtemps que la fiche de la personne",
    erasure=Erasure.DELETE,
    person=("person",),
    active_filter=lambda cutoff: Q(is_subscribed=True, at__gte=cutoff),
    erase=erase_subscription_preferences,
    hidden=("address_hash",),
    erase_first=True,
)
declare_retention(
    "audiences.contacts",
    "Contacts des newsletters",
    months=36,
    basis="CNIL, référentiel de la gestion commerciale : trois ans après le dernier contact",
    find_expired=get_inactive_contacts,
    find_expiring=get_inactive_contacts,
    purge=erase_contacts,
)
