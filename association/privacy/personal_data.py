"""This app's personal data policies, and the retention rules for whole people and accounts."""

from association.privacy.models import ErasureRequest
from association.privacy.services import former_contacts, inactivity
from cms.mail.tracking import describe_relay_tracking
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, IdentityColumns, declare_no_personal_data, declare_table
from cms.site.pages.legal import privacy_sections

CLOSED_STATES = (ErasureRequest.State.CANCELLED, ErasureRequest.State.REFUSED, ErasureRequest.State.DONE)

declare_table(
    "privacy.ErasureRequest",
    "Demandes d’effacement, avec leur réponse",
    purpose="Répondre dans le délai d’un mois, et pouvoir le prouver",
    retention="Trois ans après la réponse, sans votre nom si l’effacement est fait",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    account=("user",),
    erase=lambda rows, subject: rows.update(person=None, user=None, name="", email="", answer=""),
    identities=(IdentityColumns("email", name=("name",)),),
)
declare_no_personal_data(
    "privacy",
    Purge="counts, and the member of staff who ran it",
    ProcessingActivity="the register of processing, in general terms",
)
privacy_sections.register(
    privacy_sections.PrivacySection(
        "association/privacy/email_tracking_section.html",
        lambda: {"relay_tracking": describe_relay_tracking()},
        order=20,
    )
)
declare_retention(
    "people.former_contacts",
    "Anciens contacts : plus de poste, de mandat ni de compte",
    months=36,
    minimum=12,
    basis="Trois ans après le dernier lien (référentiel CNIL de gestion des contacts)",
    find_expired=former_contacts.get_former_contacts,
    find_expiring=former_contacts.get_former_contacts,
    purge=former_contacts.erase_former_contacts,
)
declare_retention(
    "people.inactive_accounts",
    "Comptes inactifs, un an après l’avertissement",
    months=36,
    minimum=12,
    basis="Deux ans sans connexion, puis un an après un avertissement obligatoire",
    find_expired=inactivity.get_expired_accounts,
    find_expiring=inactivity.get_idle_accounts,
    purge=inactivity.delete_accounts,
)
declare_retention(
    "people.unconfirmed_accounts",
    "Comptes jamais confirmés",
    days=7,
    basis="Une adresse non confirmée peut appartenir à quelqu’un d’autre",
    find_expired=inactivity.get_unconfirmed_accounts,
    purge=inactivity.delete_accounts,
)
declare_retention(
    "privacy.erasure_requests",
    "Demandes d’effacement traitées",
    months=36,
    minimum=12,
    basis="Preuve de la réponse : prescription de l’action de la CNIL",
    find_expired=lambda cutoff: ErasureRequest.objects.filter(state__in=CLOSED_STATES, decided_at__lt=cutoff),
)
