"""The documents that the network has issued, and where staff download each."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.urls import reverse

from association.finance.journal.models import FinancialYear, JournalExport
from association.finance.models import Invoice
from association.governance.models import Meeting, PrefectureDeclaration, ReplacedMinutes
from benchmarks.years_drill.pages import url
from cms.core.models import AuditEntry
from observatory.reports.models import Edition
from training.billing.models import BillingDocument
from training.registration.models import Certificate

PREFECTURE_FILE = "file for the préfecture"


@dataclass(frozen=True)
class Document:
    """A file that has left the network.

    Attributes:
        url: Where staff download it. It is empty if the document was withdrawn in a way that leaves a record,
            and None if the document has no address but those of its versions.
        page: The record that lists its versions.
    """

    kind: str
    name: str
    url: str | None
    page: str = ""


def list_invoices() -> Iterator[Document]:
    for invoice in Invoice.objects.exclude(number__startswith="H").order_by("pk"):
        yield Document(
            "invoice", invoice.number, url("invoice:pdf", invoice), url("invoice:inspect", invoice)
        )


def list_certificates() -> Iterator[Document]:
    """Yield the certificates. The warning about a self-declared name goes once it is verified.

    One that nobody signs is not final: it is issued again once its provider has a signatory.
    """
    for certificate in Certificate.objects.order_by("pk"):
        address = url("registration:certificate", certificate.registration_id)
        is_final = certificate.registration.session.course.provider.signatory and not certificate.revoked_at
        for is_declared in (True, False):
            is_current = is_final and certificate.content["declared"] == is_declared
            name = f"{certificate.code}, {'declared' if is_declared else 'verified'} name"
            yield Document("certificate", name, address if is_current else "")


def list_minutes() -> Iterator[Document]:
    """Yield the minutes once their last signature is in, and the versions that a correction replaced."""
    for meeting in Meeting.objects.exclude(signed_hash="", minutes_approved_on=None).order_by("pk"):
        signature_count = meeting.approvals.exclude(subject="agenda").exclude(approved_at=None).count()
        is_signed = meeting.signed_hash and (signature_count != 1 or not meeting.secretary)
        if is_signed or meeting.state == "approved":
            address = reverse("meeting:minutes", args=[meeting.pk])
            yield Document(
                "copy of minutes", f"meeting {meeting.pk}, version {meeting.minutes_version}", address
            )
    for former in ReplacedMinutes.objects.order_by("pk"):
        address = reverse("meeting:minutes", args=[former.meeting_id], query={"remplace": former.pk})
        yield Document("copy of minutes", f"meeting {former.meeting_id}, version {former.version}", address)


def list_journals() -> Iterator[Document]:
    """Yield the exports and the journals of the closed years.

    Reopening a year withdraws its journal, and closing it again issues another.
    """
    address = reverse("finance_journal", query={"export": "fec"})
    for export in JournalExport.objects.order_by("pk"):
        yield Document("journal", f"export {export.pk}", f"{address}&batch={export.pk}")
    for year in FinancialYear.objects.order_by("year"):
        period = f"{address}&start={year.year}-01-01&end={year.year}-12-31"
        reopenings = AuditEntry.objects.for_instance(year).filter(action="finance.reopen_year").count()
        for rank in range(reopenings + 1):
            is_current = rank == reopenings and year.closed_on is not None
            yield Document("journal", f"{year.year}, closing {rank + 1}", period if is_current else "")


def list_reports() -> Iterator[Document]:
    """Yield the PDF and the figures of each version. Linking the vote that approved it makes another PDF."""
    for edition in Edition.objects.order_by("pk"):
        pdf, figures = (reverse("edition:file", args=[edition.pk, kind]) for kind in ("pdf", "csv"))
        count = AuditEntry.objects.for_instance(edition).filter(action="observatory.approve").count()
        for rank in range(count + 1):
            yield Document("report", f"edition {edition.pk}, file {rank + 1}", pdf if rank == count else "")
        yield Document("table of a report", f"edition {edition.pk}", figures)


def list_convocations() -> Iterator[Document]:
    convened = Meeting.objects.exclude(convened_at=None)
    for meeting in convened.filter(is_consultation=False, outside_convocation="").order_by("pk"):
        page = url("meeting:inspect", meeting)
        yield Document("convocation", f"meeting {meeting.pk}", url("meeting:convocation", meeting), page)


def list_declarations() -> Iterator[Document]:
    for declaration in PrefectureDeclaration.objects.order_by("pk"):
        page = url("prefecturedeclaration:inspect", declaration)
        yield Document(PREFECTURE_FILE, f"declaration {declaration.pk}", None, page)


def list_quotes() -> Iterator[Document]:
    for quote in BillingDocument.objects.order_by("pk"):
        page = url("billingdocument:inspect", quote)
        yield Document("quote or agreement", quote.number, url("billingdocument:pdf", quote), page)


def list_documents() -> list[Document]:
    return [
        *list_invoices(),
        *list_quotes(),
        *list_certificates(),
        *list_convocations(),
        *list_minutes(),
        *list_declarations(),
        *list_journals(),
        *list_reports(),
    ]
