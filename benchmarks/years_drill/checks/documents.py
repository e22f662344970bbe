"""What was issued keeps its bytes: each document is downloaded every month, and compared.

A recorded correction or approval is another document, and a revoked certificate or a reopened year may
change. Some documents are rendered at each download, and are not compared: a payment's receipt, which says if
it was cancelled or refunded; a certificate of membership, which speaks of today; and the web and Word copies
of a report, which lay out its frozen content.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from hashlib import sha256

from django.urls import reverse

from association.finance.journal.models import FinancialYear, JournalExport
from association.finance.models import Invoice
from association.governance.models import Meeting, ReplacedMinutes
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from cms.core.models import AuditEntry
from observatory.reports.models import Edition
from training.registration.models import Certificate


@dataclass(frozen=True)
class Document:
    """A file that has left the network. A correction is another document, with another `name`.

    Attributes:
        url: Where staff download it. It is empty if the document was withdrawn in a way that leaves a record.
    """

    kind: str
    name: str
    url: str


def list_invoices() -> Iterator[Document]:
    """Yield the invoices. New references for Chorus Pro make a new file, and the former one is kept."""
    for invoice in Invoice.objects.exclude(number__startswith="H").order_by("pk").prefetch_related("files"):
        url = reverse("invoice:pdf", args=[invoice.pk])
        former = sorted(file.pk for file in invoice.files.all() if file.replaced_on)
        for rank, version in enumerate([*(f"?version={pk}" for pk in former), ""], 1):
            yield Document("invoice", f"{invoice.number}, file {rank}", url + version)


def list_certificates() -> Iterator[Document]:
    """Yield the certificates. The warning about a self-declared name goes once it is verified.

    One that nobody signs is not final: it is stored once its provider has a signatory.
    """
    unsigned = Certificate.objects.filter(file="", registration__session__course__provider__signatory="")
    unsigned_ids = set(unsigned.values_list("pk", flat=True))
    for certificate in Certificate.objects.order_by("pk"):
        url = reverse("registration:certificate", args=[certificate.registration_id])
        if certificate.pk in unsigned_ids:
            url = ""
        for is_declared in (True, False):
            is_current = certificate.content["declared"] == is_declared and not certificate.revoked_at
            name = f"{certificate.code}, {'declared' if is_declared else 'verified'} name"
            yield Document("certificate", name, url if is_current else "")


def list_minutes() -> Iterator[Document]:
    """Yield the minutes once their last signature is in, and the versions that a correction replaced."""
    for meeting in Meeting.objects.exclude(signed_hash="", minutes_approved_on=None).order_by("pk"):
        signature_count = meeting.approvals.exclude(subject="agenda").exclude(approved_at=None).count()
        is_signed = meeting.signed_hash and (signature_count != 1 or not meeting.secretary)
        if is_signed or meeting.state == "approved":
            url = reverse("meeting:minutes", args=[meeting.pk])
            yield Document("copy of minutes", f"meeting {meeting.pk}, version {meeting.minutes_version}", url)
    for former in ReplacedMinutes.objects.order_by("pk"):
        url = reverse("meeting:minutes", args=[former.meeting_id], query={"remplace": former.pk})
        yield Document("copy of minutes", f"meeting {former.meeting_id}, version {former.version}", url)


def list_journals() -> Iterator[Document]:
    """Yield the exports and the journals of the closed years.

    Reopening a year withdraws its journal, and closing it again issues another.
    """
    url = reverse("finance_journal", query={"export": "fec"})
    for export in JournalExport.objects.order_by("pk"):
        yield Document("journal", f"export {export.pk}", f"{url}&batch={export.pk}")
    for year in FinancialYear.objects.order_by("year"):
        period = f"{url}&start={year.year}-01-01&end={year.year}-12-31"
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


def list_documents() -> list[Document]:
    return [*list_invoices(), *list_certificates(), *list_minutes(), *list_journals(), *list_reports()]


def check_documents(drill: Drill) -> None:
    """Report each issued document that has changed, cannot be downloaded, or is gone."""
    digests: dict[tuple[str, str], str] = drill.notes.setdefault("digests", {})
    documents = {(document.kind, document.name): document.url for document in list_documents()}
    for kind, name in [key for key in digests if key not in documents]:
        drill.report(f"{kind} is gone", name)
        del digests[kind, name]
    staff = drill.as_role(SUPERUSER)
    for (kind, name), url in documents.items():
        if not url:
            continue
        page = staff.get(url)
        digest = sha256(page.content).hexdigest()
        if page.status != 200 or page.is_html:
            drill.report(f"{kind} cannot be downloaded", f"{name}: {url} answers {page.status}")
        elif digests.setdefault((kind, name), digest) != digest:
            drill.report(f"{kind} has changed", f"{name}: {url}")
            digests[kind, name] = digest
