"""Personal data declarations and retention periods for billing, which stores payers and trainees."""

from __future__ import annotations

from django.db.models import QuerySet

from association.finance.personal_data import ACCOUNTING_RECORD_POLICY
from cms.documents.models import IssuedDocument
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_table
from training.billing.document_kinds import STATEMENT
from training.billing.models import BillingDocument, Fee
from training.billing.services.retention import purge_billing_documents
from training.catalogue.models import CourseSession
from training.registration.models import Registration
from training.registration.personal_data import LABOUR_CODE, session_ended_before

#: The blank values that replace the payer details when a fee is anonymised.
BLANK_PAYER_DETAILS = {"billed_to": "", "billing_email": "", "fund": "", "order_number": ""}
FREE_TEXT_FIELDS = ("billed_to", "fund", "order_number")


def erase_from_fees(rows: QuerySet[Fee], subject) -> None:
    """Erase a data subject from fees.

    The payer details of their own registrations are cleared. On other people's fees, such as those whose
    invoices they receive, only their mentions and e-mail address are removed.
    """
    Mentions(subject).redact_rows(rows, *FREE_TEXT_FIELDS)
    rows.filter(registration__person__in=[subject.person_id]).update(**BLANK_PAYER_DETAILS)
    rows.filter(billing_email__in=subject.emails).update(billing_email="")


declare_table(
    "billing.Fee",
    "Prix et payeur d’une place en formation",
    purpose="Facturer les formations et suivre les paiements",
    retention="Cinq ans",
    erasure=Erasure.ANONYMISE,
    person=("registration__person",),
    texts=FREE_TEXT_FIELDS,
    address=("billing_email",),
    erase=erase_from_fees,
    erase_first=True,  # Fees are erased first, while the registration is still linked to the person.
)
declare_table(
    "billing.BillingDocument",
    "Devis et conventions de formation",
    person=("person", "lines__registration__person"),
    address=("email",),
    texts=("payer", "agreed_by"),
    export_columns={
        "Document": str,
        "Au nom de": "payer",
        "Accord donné par": "agreed_by",
    },
    reviewed_columns=("Accord donné par",),
    **ACCOUNTING_RECORD_POLICY,
)
declare_table(
    "billing.BillingDocumentLine",
    "Personnes inscrites sur un devis ou une convention de formation",
    person=("registration__person",),
    texts=("label",),
    **ACCOUNTING_RECORD_POLICY,
)
declare_table(
    "billing.InvoicedSeat",
    "Places en formation facturées",
    person=("registration__person",),
    related=("line",),
    **ACCOUNTING_RECORD_POLICY,
)
declare_retention(
    "billing.fees",
    "Payeur d’une place en formation",
    months=60,
    minimum=36,
    basis=LABOUR_CODE,
    find_expired=lambda cutoff: Fee.objects.filter(
        registration__in=Registration.objects.filter(session_ended_before(cutoff))
    ).exclude(**BLANK_PAYER_DETAILS),
    purge=lambda rows: rows.update(**BLANK_PAYER_DETAILS),
)
declare_retention(
    "billing.documents",
    "Devis et conventions de formation",
    months=120,
    minimum=120,
    basis="Code de commerce, art. L123-22 : pièces comptables, dix ans",
    find_expired=lambda cutoff: BillingDocument.objects.filter(issued_on__lt=cutoff),
    purge=purge_billing_documents,
)
declare_retention(
    "billing.statements",
    "Relevés des présences remis aux payeurs",
    months=60,
    minimum=36,
    basis=LABOUR_CODE,
    find_expired=lambda cutoff: IssuedDocument.objects.filter(
        kind=STATEMENT.code, object_id__in=CourseSession.objects.filter(ends_at__lt=cutoff).values("pk")
    ),
)
