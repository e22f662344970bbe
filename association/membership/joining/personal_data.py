"""What comes and goes holds of people: applications, signatures online, departures."""

from django.db.models.functions import Coalesce, Now

from association.membership.joining.rules.applications import State
from association.membership.models import Application
from association.membership.personal_data import FACTS
from cms.privacy.handling import Erasure, declare_table
from cms.privacy.mentions import BLANK, Mentions
from cms.privacy.retention import declare_retention

WHY = "Étudier les demandes d’adhésion et tenir le registre des adhérents"
DONE = FACTS | {"why": WHY}
#: The three people an application names, in columns that begin so.
ROLES = ("contact", "holder", "deputy")
NAMES = {role: (f"{role}_first_name", f"{role}_last_name", f"{role}_email") for role in ROLES}
#: An address nobody can be written to, where the column wants one.
NOWHERE = "efface@effacement.invalid"


def erase_from_applications(rows, subject):
    """The organisation's application stays; the person it names goes from it."""
    mentions = Mentions(subject)
    for role, names in NAMES.items():
        columns = [one.name for one in Application._meta.fields if one.name.startswith(f"{role}_")]
        emptied = dict.fromkeys(columns, "") | {f"{role}_last_name": BLANK}
        if role != "deputy":
            emptied[f"{role}_email"] = NOWHERE
        mentions.rows(rows, *names).update(**emptied)
    mentions.blank(rows, "message", "answer")


declare_table(
    "membership.Application",
    "Demandes d’adhésion qui vous nomment, comme contact ou futur représentant",
    why=WHY,
    kept="Un mois sans confirmation, deux ans après un refus, sinon autant que l’adhésion",
    erasure=Erasure.ANONYMISE,
    texts=(*NAMES["contact"], *NAMES["holder"], *NAMES["deputy"], "message", "answer"),
    erase=erase_from_applications,
)
declare_table(
    "membership.SigningLink",
    "Liens envoyés pour signer au nom d’une organisation",
    why=WHY,
    kept="Aussi longtemps que l’adhésion",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    address=("address",),
    describe={"Organisation": "membership__organisation", "Adresse": "address", "Envoyé le": "sent_at"},
    # Their mailbox still holds the letters: no link in them opens or signs any more.
    cleared={"person": None, "address": NOWHERE, "revoked_at": Coalesce("revoked_at", Now())},
)
declare_table(
    "membership.SignatureCampaign",
    "Mot d’accompagnement d’une campagne de signature qui cite la personne",
    why=WHY,
    kept=FACTS["kept"],
    erasure=Erasure.ANONYMISE,
    texts=("message",),
)
declare_table(
    "membership.OnlineSignature",
    "Preuves de signatures données en ligne au nom d’une organisation",
    **DONE,
    account=("user",),
    address=("address",),
    describe={
        "Signature": "signature",
        "Lien envoyé à": "address",
        "Le": "at",
        "Engagement": "statement",
    },
    related=("signature__text",),
)
declare_table(
    "membership.Resignation",
    "Démissions signées au nom d’une organisation",
    **DONE,
    texts=("signatory",),
    describe={
        "Organisation": "membership__organisation",
        "Lettre du": "letter_on",
        "Signataire": "signatory",
        "Qualité": "capacity",
        "Lettre": "letter",
    },
)
declare_table(
    "membership.ExclusionProcedure",
    "Procédures de radiation d’une organisation qui citent la personne",
    **DONE,
    account=("opened_by",),
    handled=True,
    texts=("reason", "account", "closing_reason", "decision"),
    describe={
        "Organisation": "membership__organisation",
        "Ouverte le": "opened_on",
        "Motif": "reason",
        "Compte rendu": "account",
    },
)
declare_retention(
    "membership.applications_unconfirmed",
    "Demandes d’adhésion jamais confirmées",
    months=1,
    basis="Un mois : personne n’a prouvé les avoir écrites",
    due=lambda cutoff: Application.objects.filter(state=State.UNCONFIRMED, created_at__lt=cutoff),
)
declare_retention(
    "membership.applications_over",
    "Demandes d’adhésion refusées ou retirées",
    months=24,
    basis="Deux ans : durée utile si l’organisation présente une autre demande",
    due=lambda cutoff: Application.objects.filter(
        state__in=(State.REFUSED, State.WITHDRAWN), updated_at__lt=cutoff
    ),
)
