"""A payer's proof of what it has paid for: attendance, certificates, agreements and invoices, in one ZIP."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from operator import attrgetter
from statistics import multimode
from typing import TYPE_CHECKING, TypedDict

from django.db.models import Count, Exists, Model, OuterRef, Q, QuerySet
from django.utils import timezone

from association.finance.document_kinds import INVOICE
from association.finance.models import Invoice, InvoiceLine
from association.organisations.models import Organisation
from cms.documents.archives import build_zip, read_stored_file, sanitize_file_name
from cms.documents.kinds import IssuedKind
from cms.documents.services import get_current_version, issue_if_changed, store_document
from cms.mail import identity
from training.billing.attendance_statement import StatementRow, describe_session, summarize
from training.billing.document_kinds import QUOTE_OR_AGREEMENT, STATEMENT
from training.billing.models import BillingDocument, Fee, InvoicedSeat
from training.billing.rules import BillingDocumentKind
from training.billing.services.fees import get_order_fees, get_session_invoices
from training.catalogue.models import CourseSession
from training.registration.document_kinds import certificate_pdf
from training.registration.models import Certificate, Registration
from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

    from training.registration.models import SignUpRequest

    class SeatCount(TypedDict):
        seat_count: int

    CountedSession = WithAnnotations[CourseSession, SeatCount]


CONCLUDED_STATES = (State.ATTENDED, State.ABSENT)
#: A folder's name leaves room for those of its files in the 260 characters of a Windows path.
MAX_FOLDER_NAME_LENGTH = 60
CANCELLED_FOLDER = "Factures annulées et avoirs/"


@dataclass(frozen=True)
class PayerProof:
    """The seats that one payer pays, and the papers that it may read. Only closed sessions are included."""

    registrations: QuerySet[Registration]
    documents: QuerySet[BillingDocument]
    invoices: QuerySet[Invoice]
    #: The order, the invoice or the organisations through which the payer is known.
    holders: Iterable[Model]

    @classmethod
    def for_order(cls, order: SignUpRequest) -> PayerProof:
        """Return the proof of an order, without its free seats or those that somebody else pays.

        An order that has not saved its payer may have seats of several employers. Its own is then the one
        with the most seats. If two have as many, only their invoices give a proof.
        """
        paid = order.registrations.filter(fee__in=get_order_fees(order), fee__price__gt=0)
        named = paid.filter(replaced_by=None, person__isnull=False)
        employers = multimode(named.values_list("fee__siret", "fee__billed_to"))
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
            [order],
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
            organisations,
        )

    @classmethod
    def for_organisation_and_sites(cls, organisation: Organisation) -> PayerProof:
        """Return what the representatives of an organisation get."""
        return cls.for_organisations(
            Organisation.objects.filter(Q(pk=organisation.pk) | Q(parent=organisation))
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
            [invoice],
        )

    @property
    def named_seats(self) -> QuerySet[Registration]:
        """The seats of closed sessions that were attended, missed or charged all the same, if not erased."""
        charged = InvoiceLine.objects.uncredited().filter(seat__registration=OuterRef("pk"))
        invoiced = InvoicedSeat.objects.filter(registration=OuterRef("pk"))
        awaits_invoice = Q(fee__is_cancelled_late=True) & ~Exists(invoiced)
        concluded = Registration.objects.filter(session=OuterRef("session"), state__in=CONCLUDED_STATES)
        is_closed = Q(session__ends_at__lte=timezone.now()) & Exists(concluded)
        is_owed = is_closed & (awaits_invoice | Exists(charged))
        return self.registrations.filter(Q(state__in=CONCLUDED_STATES) | is_owed, person__isnull=False)

    @property
    def seats(self) -> QuerySet[Registration]:
        """The named seats, and those of erased people that the payer's invoices charge in their sessions."""
        named = self.named_seats
        lines = InvoiceLine.objects.uncredited().filter(invoice__in=self.invoices.values("pk"))
        is_erased = Q(person=None, pk__in=lines.values("seat__registration"))
        is_beside_named = Q(session__in=named.values("session"))
        return Registration.objects.filter(Q(pk__in=named.values("pk")) | (is_erased & is_beside_named))

    @property
    def is_ready(self) -> bool:
        return self.named_seats.exists()

    @property
    def certificates(self) -> QuerySet[Certificate]:
        attended = self.registrations.filter(state__in=CONCLUDED_STATES, person__isnull=False)
        return Certificate.objects.filter(revoked_at=None, registration__in=attended)

    def get_sessions(self) -> QuerySet[CountedSession]:
        """Return the sessions, latest first, each with the `seat_count` of this payer."""
        paid = CourseSession.objects.filter(registrations__in=self.seats)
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
        """Issue the statement of some of `get_sessions()`, and return it in an archive with their papers.

        If there are several sessions, each has a folder.
        """
        with identity.cache_identity():
            return build_zip(self._iter_files(sessions[::-1]), with_manifest=False)

    def list_rows(self, sessions: Sequence[CourseSession]) -> list[StatementRow]:
        """Return a row for each seat of some sessions: as the invoices list them, then as they were taken."""
        seats = self.seats.filter(session__in=sessions).select_related("person", "fee").in_bulk()
        certificates = self.certificates.filter(registration__session__in=sessions)
        certificates = certificates.select_related(
            "registration__person", "registration__session__course__provider"
        ).prefetch_related("issued_documents")
        by_seat = {certificate.registration_id: certificate for certificate in certificates}
        charged = InvoiceLine.objects.uncredited().filter(seat__registration__in=seats)
        lines = {line.seat.registration_id: line for line in charged.select_related("seat").order_by("pk")}
        own_invoice_ids = set(self.invoices.values_list("pk", flat=True))
        rows = []
        for pk in [*lines, *sorted(seats.keys() - lines.keys())]:
            line = lines.get(pk)
            amount = line.remainder if line and line.invoice_id in own_invoice_ids else None
            rows.append(StatementRow(seats[pk], by_seat.get(pk), line.label if line else "", amount))
        return rows

    def _iter_files(self, sessions: Sequence[CourseSession]) -> Iterator[tuple[str, bytes]]:
        rows = self.list_rows(sessions)
        parts = []
        for session in sessions:
            own_rows = [row for row in rows if row.seat.session_id == session.pk]
            parts.append(describe_session(session, own_rows))
            folder = f"{_get_folder_name(session)}/" if len(sessions) > 1 else ""
            for row in own_rows:
                if row.certificate:
                    name = sanitize_file_name(row.name)
                    yield f"{folder}Certificats/{name}.pdf", certificate_pdf(row.certificate)
            for name, data in self._iter_papers(session):
                yield folder + name, data
        if len(sessions) > 1:
            parts.append({"heading": "Total", "text": summarize(rows), "rows": []})
        yield "Relevé des présences.pdf", self._issue_statement(sessions, parts)

    def _issue_statement(self, sessions: Sequence[CourseSession], parts: list[dict]) -> bytes:
        """Return the statement that this payer already has, or a new version if a seat has changed."""
        holders = sorted(self.holders, key=attrgetter("pk"))
        names = " ".join(f"{holder._meta.label}:{holder.pk}" for holder in holders)
        period = "session" if len(sessions) == 1 else "year"
        return issue_if_changed(
            kind=STATEMENT,
            record=sessions[0],
            data={"title": "Relevé des présences", "parts": parts},
            key=f"{period}:{hashlib.sha256(names.encode()).hexdigest()}",
            subject=", ".join(map(str, holders)),
        ).read()

    def _iter_papers(self, session: CourseSession) -> Iterator[tuple[str, bytes]]:
        agreements = self.documents.filter(
            session=session, kind=BillingDocumentKind.AGREEMENT, replaced_by=None
        )
        for agreement in agreements.prefetch_related("issued_documents"):
            yield f"{agreement}.pdf", _read_kept(QUOTE_OR_AGREEMENT, agreement)
            if agreement.signed:
                yield read_stored_file(f"{agreement}, signée", agreement.signed)
        invoices = get_session_invoices(session).filter(pk__in=self.invoices.values("pk"))
        invoices = invoices.prefetch_related("issued_documents")
        cancelled = {invoice.pk for invoice in invoices if 0 < invoice.total <= invoice.credited}
        for invoice in invoices:
            folder = CANCELLED_FOLDER if (invoice.corrected_invoice_id or invoice.pk) in cancelled else ""
            yield f"{folder}{invoice}.pdf", _read_kept(INVOICE, invoice)


def _read_kept(kind: IssuedKind, record: Model) -> bytes:
    """Return the stored file of a document. It is stored now if the worker has yet to do it."""
    return (get_current_version(kind, record) or store_document(kind=kind, record=record)).read()


def _get_folder_name(session: CourseSession) -> str:
    name = sanitize_file_name(f"{timezone.localdate(session.starts_at)} {session.course.title}")
    return name[:MAX_FOLDER_NAME_LENGTH].rstrip(" .")
