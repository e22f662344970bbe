"""A payer's proof of what it has paid for: attendance, certificates, agreements and invoices, in one ZIP."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from statistics import multimode
from typing import TYPE_CHECKING, TypedDict

from django.db.models import Count, Q, QuerySet
from django.utils import timezone

from association.finance.models import Invoice, InvoiceLine
from association.finance.services.files import get_invoice_pdf
from cms.core.dated import today
from cms.core.french import format_count, french_date
from cms.documents import pdf
from cms.documents.archives import build_zip, read_stored_file, sanitize_file_name
from cms.mail import identity
from cms.site.pages.templatetags.figures import figure
from training.billing.documents import get_billing_pdf
from training.billing.models import BillingDocument, Fee, InvoicedSeat
from training.billing.rules import BillingDocumentKind
from training.billing.services.fees import get_order_fees, get_session_invoices
from training.catalogue.models import CourseSession
from training.registration.certificate_files import certificate_pdf
from training.registration.models import Certificate, Registration
from training.registration.rules.certificate_codes import format_certificate_code
from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from association.organisations.models import Organisation
    from training.registration.models import SignUpRequest

    class SeatCount(TypedDict):
        seat_count: int

    CountedSession = WithAnnotations[CourseSession, SeatCount]


ATTENDANCE_HEADINGS = ["Participant", "Présence", "Heures suivies", "Code du certificat"]
#: A folder's name leaves room for those of its files in the 260 characters of a Windows path.
MAX_FOLDER_NAME_LENGTH = 60
CANCELLED_FOLDER = "Factures annulées et avoirs/"


@dataclass(frozen=True)
class PayerProof:
    """The seats that one payer pays, and the papers that it may read. Only closed sessions are included."""

    registrations: QuerySet[Registration]
    documents: QuerySet[BillingDocument]
    invoices: QuerySet[Invoice]

    @classmethod
    def for_order(cls, order: SignUpRequest) -> PayerProof:
        """Return the proof of an order, without its free seats or those that somebody else pays.

        An order that has not saved its payer may have seats of several employers. Its own is then the one
        with the most seats. If two have as many, only their invoices give a proof.
        """
        paid = order.registrations.filter(fee__in=get_order_fees(order), fee__price__gt=0)
        employers = multimode(paid.filter(replaced_by=None).values_list("fee__siret", "fee__billed_to"))
        if len(employers) == 1:
            siret, billed_to = employers[0]
            paid = paid.filter(fee__siret=siret, fee__billed_to=billed_to)
        else:
            paid = paid.none()
        ids = InvoicedSeat.objects.filter(registration__in=paid).values("line__invoice")
        return cls(
            paid,
            BillingDocument.objects.filter(lines__registration__in=paid, person=None).distinct(),
            Invoice.objects.filter(Q(pk__in=ids) | Q(corrected_invoice__in=ids), person=None),
        )

    @classmethod
    def for_organisations(cls, organisations: QuerySet[Organisation]) -> PayerProof:
        """Return the proof of the seats invoiced to some employers, or to a fund on their behalf.

        Anybody can name a hospital as their employer. An invoice on its account shows that this was checked.
        """
        employers = organisations.order_by().values("pk")
        lines = InvoiceLine.objects.uncredited().filter(seat__employer__in=employers)
        return cls(
            Registration.objects.filter(pk__in=lines.values("seat__registration")),
            BillingDocument.objects.filter(organisation__in=employers),
            Invoice.objects.filter(organisation__in=employers),
        )

    @classmethod
    def for_invoice(cls, invoice: Invoice) -> PayerProof:
        """Return the proof of the seats that an invoice charges to an employer or a fund.

        Whoever paid for their own seat may have given it to a colleague, whose certificate is not theirs.
        """
        lines = invoice.lines.uncredited().exclude(seat__payer_kind=Fee.Payer.PERSON)
        registrations = Registration.objects.filter(pk__in=lines.values("seat__registration"))
        documents = BillingDocument.objects.filter(
            lines__registration__in=registrations,
            payer="\n".join(invoice.customer_lines),
            email=invoice.email,
        )
        return cls(
            registrations,
            documents.distinct(),
            Invoice.objects.filter(Q(pk=invoice.pk) | Q(corrected_invoice=invoice)),
        )

    @property
    def concluded(self) -> QuerySet[Registration]:
        """The seats whose attendance is closed, except those of people who have been erased."""
        return self.registrations.filter(state__in=(State.ATTENDED, State.ABSENT), person__isnull=False)

    @property
    def is_ready(self) -> bool:
        return self.concluded.exists()

    @property
    def certificates(self) -> QuerySet[Certificate]:
        return Certificate.objects.filter(revoked_at=None, registration__in=self.concluded)

    def get_sessions(self) -> QuerySet[CountedSession]:
        """Return the sessions, latest first, each with the `seat_count` of this payer."""
        paid = CourseSession.objects.filter(registrations__in=self.concluded)
        sessions = paid.annotate(seat_count=Count("registrations"))
        sessions = sessions.select_related("course__provider").prefetch_related("slots")
        return sessions.order_by("-starts_at", "-pk")

    def get_sessions_by_year(self) -> dict[int, list[CountedSession]]:
        """Return `get_sessions()` by the year of their first day."""
        years: dict[int, list[CountedSession]] = {}
        for session in self.get_sessions():
            years.setdefault(timezone.localdate(session.starts_at).year, []).append(session)
        return years

    def build_zip(self, sessions: Sequence[CourseSession]) -> bytes:
        """Return the archive of some of `get_sessions()`. If there are several, each has a folder."""
        with identity.cache_identity():
            return build_zip(self._iter_files(sessions[::-1]), with_manifest=False)

    def _iter_files(self, sessions: Sequence[CourseSession]) -> Iterator[tuple[str, bytes]]:
        certificates = self.certificates.filter(registration__session__in=sessions)
        certificates = certificates.select_related(
            "registration__person", "registration__session__course__provider"
        )
        by_registration = {certificate.registration_id: certificate for certificate in certificates}
        seats = self.concluded.filter(session__in=sessions).select_related("person")
        seats = seats.order_by("person__search_text", "pk")
        parts = []
        for session in sessions:
            own_seats = [
                (seat, by_registration.get(seat.pk)) for seat in seats if seat.session_id == session.pk
            ]
            parts.append(_describe_attendance(session, own_seats))
            folder = f"{_get_folder_name(session)}/" if len(sessions) > 1 else ""
            for seat, certificate in own_seats:
                if certificate:
                    name = sanitize_file_name(seat.name_for_payer)
                    yield f"{folder}Certificats/{name}.pdf", certificate_pdf(certificate)
            for name, data in self._iter_papers(session):
                yield folder + name, data
        if len(sessions) > 1:
            parts.append({"heading": "Total", "text": _summarize(list(by_registration.values())), "rows": []})
        content = {"title": "Relevé des présences", "about": f"Au {french_date(today())}", "parts": parts}
        yield "Relevé des présences.pdf", pdf.compile("cms/documents/tables.typ", content)

    def _iter_papers(self, session: CourseSession) -> Iterator[tuple[str, bytes]]:
        agreements = self.documents.filter(
            session=session, kind=BillingDocumentKind.AGREEMENT, replaced_by=None
        )
        for agreement in agreements:
            yield f"{agreement}.pdf", get_billing_pdf(agreement)
            if agreement.signed:
                yield read_stored_file(f"{agreement}, signée", agreement.signed)
        invoices = get_session_invoices(session).filter(pk__in=self.invoices.values("pk"))
        invoices = invoices.prefetch_related("files")
        cancelled = {invoice.pk for invoice in invoices if 0 < invoice.total <= invoice.credited}
        for invoice in invoices:
            folder = CANCELLED_FOLDER if (invoice.corrected_invoice_id or invoice.pk) in cancelled else ""
            yield f"{folder}{invoice}.pdf", get_invoice_pdf(invoice)


def _get_folder_name(session: CourseSession) -> str:
    name = sanitize_file_name(f"{timezone.localdate(session.starts_at)} {session.course.title}")
    return name[:MAX_FOLDER_NAME_LENGTH].rstrip(" .")


def _summarize(certificates: list[Certificate]) -> str:
    hours = sum((certificate.hours for certificate in certificates), Decimal(0))
    return f"{format_count(len(certificates), 'présence')}, pour {figure(hours)} h au total."


def _describe_attendance(
    session: CourseSession, seats: list[tuple[Registration, Certificate | None]]
) -> dict:
    """Return the part of the attendance statement that lists a payer's people at one session."""
    rows = []
    for registration, certificate in seats:
        name = registration.name_for_payer
        if certificate:
            presence = "Complète" if certificate.hours >= session.hours else "Partielle"
            rows.append(
                [name, presence, f"{figure(certificate.hours)} h", format_certificate_code(certificate.code)]
            )
        else:
            rows.append([name, "Absence", "0 h", ""])
    lines = [
        f"{session.course.provider.name}, {session.when}. Durée : {figure(session.hours)} h.",
        _summarize([certificate for _, certificate in seats if certificate]),
    ]
    return {
        "heading": session.course.public_title(),
        "text": "\n".join(lines),
        "headings": ATTENDANCE_HEADINGS,
        "rows": rows,
    }
