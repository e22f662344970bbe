"""Privacy declarations for the personal data in applications, online signatures and departures."""

from django.db.models.functions import Coalesce, Now

from association.membership.joining.rules.applications import ERASED_CONTACT_EMAIL, ApplicationState
from association.membership.models import Application
from association.membership.personal_data import ASSOCIATION_RECORD_POLICY
from cms.privacy.mentions import REDACTED_PLACEHOLDER, Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, IdentityColumns, declare_table

PROCESSING_PURPOSE = "Étudier les demandes d’adhésion et tenir le registre des adhérents"
RETAINED_RECORD_OPTIONS = ASSOCIATION_RECORD_POLICY | {"purpose": PROCESSING_PURPOSE}
#: The three people that an application names. Each role is the prefix of that person's columns.
APPLICATION_PERSON_ROLES = ("contact", "holder", "deputy")
IDENTITY_FIELDS_BY_ROLE = {
    role: (f"{role}_first_name", f"{role}_last_name", f"{role}_email") for role in APPLICATION_PERSON_ROLES
}
CONTACT_EMAIL_FIELDS = ("billing_email", "training_email")
APPLICATION_IDENTITIES = (
    IdentityColumns(
        "contact_email",
        name=("contact_first_name", "contact_last_name"),
        details=("contact_function", "contact_phone", "name", "message", "created_at"),
    ),
    IdentityColumns(
        "holder_email", name=("holder_first_name", "holder_last_name"), details=("holder_function", "name")
    ),
    IdentityColumns(
        "deputy_email", name=("deputy_first_name", "deputy_last_name"), details=("deputy_function", "name")
    ),
    *(IdentityColumns(field, details=("name",)) for field in CONTACT_EMAIL_FIELDS),
)


def erase_from_applications(rows, subject):
    """Remove a person's details from applications, and keep the organisation's application itself."""
    mentions = Mentions(subject)
    for role, names in IDENTITY_FIELDS_BY_ROLE.items():
        columns = [field.name for field in Application._meta.fields if field.name.startswith(f"{role}_")]
        emptied = dict.fromkeys(columns, "") | {f"{role}_last_name": REDACTED_PLACEHOLDER}
        if role != "deputy":
            emptied[f"{role}_email"] = ERASED_CONTACT_EMAIL
        mentions.rows(rows, *names).update(**emptied)
    for name in CONTACT_EMAIL_FIELDS:
        mentions.rows(rows, name).update(**{name: ""})
    mentions.redact_rows(rows, "message", "answer")


declare_table(
    "membership.Application",
    "Demandes d’adhésion qui vous nomment, comme contact ou futur représentant",
    purpose=PROCESSING_PURPOSE,
    retention="Un mois sans confirmation, deux ans après un refus, sinon autant que l’adhésion",
    erasure=Erasure.ANONYMISE,
    texts=(
        *IDENTITY_FIELDS_BY_ROLE["contact"],
        *IDENTITY_FIELDS_BY_ROLE["holder"],
        *IDENTITY_FIELDS_BY_ROLE["deputy"],
        *CONTACT_EMAIL_FIELDS,
        "message",
        "answer",
    ),
    erase=erase_from_applications,
    identities=APPLICATION_IDENTITIES,
)
declare_table(
    "membership.SigningLink",
    "Liens envoyés pour signer au nom d’une organisation",
    purpose=PROCESSING_PURPOSE,
    retention="Aussi longtemps que l’adhésion",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    address=("email", "address"),
    export_columns={"Organisation": "membership__organisation", "Adresse": "email", "Envoyé le": "sent_at"},
    # The e-mails remain in the person's mailbox, so the links in them are revoked.
    anonymous_values={
        "person": None,
        "email": ERASED_CONTACT_EMAIL,
        "revoked_at": Coalesce("revoked_at", Now()),
    },
)
declare_table(
    "membership.SignatureCampaign",
    "Mot d’accompagnement d’une campagne de signature qui cite la personne",
    purpose=PROCESSING_PURPOSE,
    retention=ASSOCIATION_RECORD_POLICY["retention"],
    erasure=Erasure.ANONYMISE,
    texts=("message",),
)
declare_table(
    "membership.OnlineSignature",
    "Preuves de signatures données en ligne au nom d’une organisation",
    **RETAINED_RECORD_OPTIONS,
    account=("user",),
    address=("email",),
    export_columns={
        "Signature": "signature",
        "Lien envoyé à": "email",
        "Le": "signed_at",
        "Engagement": "statement",
    },
    related=("signature__text",),
)
declare_table(
    "membership.Resignation",
    "Démissions signées au nom d’une organisation",
    **RETAINED_RECORD_OPTIONS,
    texts=("signatory",),
    export_columns={
        "Organisation": "membership__organisation",
        "Lettre du": "letter_date",
        "Signataire": "signatory",
        "Qualité": "capacity",
        "Lettre": "letter",
    },
)
declare_retention(
    "membership.applications_unconfirmed",
    "Demandes d’adhésion jamais confirmées",
    months=1,
    basis="Un mois : l’adresse e-mail du demandeur n’a pas été confirmée",
    find_expired=lambda cutoff: Application.objects.filter(
        state=ApplicationState.UNCONFIRMED, created_at__lt=cutoff
    ),
)
declare_retention(
    "membership.applications_over",
    "Demandes d’adhésion refusées ou retirées",
    months=24,
    basis="Deux ans : durée utile si l’organisation présente une autre demande",
    find_expired=lambda cutoff: Application.objects.filter(
        state__in=(ApplicationState.REFUSED, ApplicationState.WITHDRAWN), updated_at__lt=cutoff
    ),
)
