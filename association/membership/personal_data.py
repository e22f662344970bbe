"""Personal data policies for the register of members, dues and yearly confirmations."""

from __future__ import annotations

from django.db.models import Q

from association.membership.document_kinds import YEAR_STATEMENT
from association.membership.models import ChangeProposal
from association.organisations.personal_data import PROCESSING_PURPOSE
from cms.documents.models import IssuedDocument
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import (
    Erasure,
    IdentityColumns,
    active_until,
    declare_no_personal_data,
    declare_table,
)

#: The policy for records of what an organisation did through a person acting on its behalf.
ASSOCIATION_RECORD_POLICY = {
    "purpose": PROCESSING_PURPOSE,
    "retention": "Sans limite : registres de l’association",
    "erasure": Erasure.KEEP,
    "reason": (
        "Cette information concerne la vie de l’association et engage l’organisation, "
        "non la personne : "
        "elle reste dans les registres."
    ),
}
#: The policy for accounting records. They name organisations, but their free text may mention a person.
ACCOUNTING_POLICY = {
    "purpose": "Tenir les comptes des cotisations",
    "retention": "Dix ans : pièces comptables",
    "erasure": Erasure.KEEP,
    "reason": (
        "C’est une écriture de la comptabilité de l’association, "
        "au nom d’une organisation : la loi impose "
        "de la conserver dix ans (code de commerce, art. L123-22)."
    ),
}
DIRECTORY_PURPOSE = "Tenir à jour l’annuaire des adhérents"


declare_table(
    "membership.Representative",
    "Représentation d’une organisation : qualité, dates, décision",
    **ASSOCIATION_RECORD_POLICY,
    person=("person",),
    active_filter=active_until("end_on"),
)
declare_table(
    "membership.Signature",
    "Signatures de textes fondateurs, au nom d’une organisation",
    **ASSOCIATION_RECORD_POLICY,
    texts=("signatory",),
    export_columns={
        "Organisation": "membership__organisation",
        "Texte": "text",
        "Signé le": "signed_on",
        "Signataire": "signatory",
        "Qualité": "capacity",
        "Exemplaire": "scan",
    },
    identities=(IdentityColumns(name=("signatory",)),),
)
declare_table(
    "membership.MembershipEvent",
    "Décisions d’adhésion dont le motif cite la personne",
    **ASSOCIATION_RECORD_POLICY,
    texts=("decision", "reason"),
    export_columns={
        "Organisation": "membership__organisation",
        "Événement": str,
        "Décision": "decision",
        "Motif": "reason",
    },
)
declare_table(
    "membership.ChangeProposal",
    "Modifications proposées pour une organisation",
    purpose=DIRECTORY_PURPOSE,
    retention="Six mois si elles sont refusées ou retirées",
    erasure=Erasure.ANONYMISE,
    account=("proposed_by",),
    texts=("values", "comment", "answer"),
    anonymous_values={"comment": ""},
    is_history=True,
)
declare_table(
    "membership.Confirmation",
    "Confirmations annuelles demandées à la personne, ou qui la citent",
    purpose=DIRECTORY_PURPOSE,
    retention="Aussi longtemps que l’organisation est connue du réseau",
    erasure=Erasure.ANONYMISE,
    person=("recipient",),
    address=("address",),
    texts=("remarks", "settlement"),
    export_columns={
        "Organisation": "organisation",
        "Demandée le": "asked_on",
        "Autre destinataire": "address",
        "Changements de personnes": "remarks",
        "Suite donnée": "settlement",
    },
    reviewed_columns=("Changements de personnes", "Suite donnée"),
    anonymous_values={"recipient": None, "address": ""},
)
declare_table(
    "membership.DuesRate",
    "Décisions sur les cotisations",
    **ACCOUNTING_POLICY,
    texts=("decision",),
    export_columns={"Sujet": str, "Décision": "decision"},
    related=("college",),
)
declare_table(
    "membership.Due",
    "Motifs de réduction d’une cotisation",
    **ACCOUNTING_POLICY,
    texts=("reduction_reason",),
    export_columns={"Sujet": str, "Motif de la réduction": "reduction_reason"},
    related=("membership__organisation",),
)
declare_no_personal_data(
    "membership",
    College="a set of organisations",
    ConfirmationCampaign="a year and its deadline",
    DuesSettings="the statutes",
    MembershipRules="the statutes",
)
declare_retention(
    "membership.proposals",
    "Propositions refusées ou retirées",
    months=6,
    basis="Six mois : durée utile pour répondre à une réclamation",
    find_expired=lambda cutoff: ChangeProposal.objects.filter(
        Q(state=ChangeProposal.State.DECLINED, decided_at__lt=cutoff)
        | Q(state=ChangeProposal.State.WITHDRAWN, proposed_at__lt=cutoff)
    ),
)
declare_retention(
    "membership.year_statements",
    "Relevés « Votre année avec le réseau »",
    months=60,
    basis="Durée utile pour vérifier un relevé remis à l’autorité de santé",
    find_expired=lambda cutoff: IssuedDocument.objects.filter(kind=YEAR_STATEMENT.code, issued_on__lt=cutoff),
)
