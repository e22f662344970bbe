"""The personal data declarations of charters: declared interests, reviewers and signatories."""

from association.finance.services.deletion import deleting_invoices
from cms.privacy.table_policies import Erasure, declare_no_personal_data, declare_table
from training.charter.services.invoicing import keep_received_amounts

PROCESSING_PURPOSE = "Prouver l’indépendance des formations"
RETENTION_REASON = (
    "Les dossiers signés prouvent l’indépendance de la formation. La loi impose de rendre ces liens "
    "publics (Code de la santé publique, articles L1453-1 et L4113-13)."
)

declare_table(
    "charter.FundingCharter",
    "Dossiers de financement préparés, relus ou signés par la personne, ou qui la citent",
    purpose=PROCESSING_PURPOSE,
    retention="Sans limite : registre public des financements",
    erasure=Erasure.KEEP,
    reason=RETENTION_REASON,
    account=("opened_by", "reviewed_by", "signed_by", "received_noted_by", "received_confirmed_by"),
    texts=("content", "signatory", "signer_email", "budget_changes", "received_source"),
    export_columns={"Formation": "course", "Année": "year", "Version": "version", "Statut": "state"},
)
declare_table(
    "charter.ProgrammeInterest",
    "Mesures prises pour les liens d’intérêts de la personne, par formation",
    purpose=PROCESSING_PURPOSE,
    retention="Aussi longtemps que le dossier de financement ; l’adresse e-mail est supprimée en "
    "cas d’effacement",
    erasure=Erasure.ANONYMISE,
    person=("person",),
    export_columns={
        "Formation": "charter__course",
        "Dernier e-mail le": "sent_at",
        "Répondu le": "answered_at",
        "Rapport avec le sujet": "relevance",
        "Mesure prise": "mitigation",
        "Précision": "note",
    },
    anonymous_values={"email": "", "note": ""},
)
declare_table(
    "charter.FunderSignature",
    "Signature de la charte au nom d’un financeur",
    purpose=PROCESSING_PURPOSE,
    retention="Sans limite, avec la charte signée",
    erasure=Erasure.KEEP,
    reason=RETENTION_REASON,
    texts=("signatory",),
)
declare_table(
    "charter.Funder",
    "Notes sur un financeur, qui citent la personne",
    purpose="Suivre les conventions",
    retention="Aussi longtemps que le financeur",
    erasure=Erasure.ANONYMISE,
    account=("asked_by",),
    texts=("notes", "request_reason"),
    hidden=("search_text",),
)
declare_no_personal_data(
    "charter",
    CharterText="the text of the charter, and the decision that adopted it",
    LegalFigure="amounts and delays of the law",
)
deleting_invoices.connect(keep_received_amounts)
