"""Grouping of a session's fees by payer, with the documents that each payer still needs."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db.models import Q, prefetch_related_objects

from association.finance.models import FinanceSettings, InvoiceLine
from association.membership.representatives.models import Representative
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person, PersonEmail
from association.people.rules.names import TITLE_PATTERN, make_person_name_key
from cms.core.french import ZERO_EUROS, elide
from training.billing.content import get_session_details
from training.billing.models import OWED_FEES, BillingDocument, BillingDocumentLine, Fee
from training.billing.rules import BillingDocumentKind
from training.charter.companies import CompanySeat, get_company_seats
from training.charter.rules.checksum import compute_checksum
from training.registration.models import SignUpRequest
from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession


UNKNOWN_PAYER_LABEL = "Payeur à renseigner"


@dataclass
class Payer:
    """A person or organisation that pays one or more fees of a session.

    Attributes:
        key: A checksum that identifies the payer in forms.
        kind: A `Fee.Payer` value, or "" if the payer is not known yet.
        lines: The name, then the lines of the postal address, as printed on documents.
        employer: The name and address of the trainees' employer, when a fund pays on its behalf.
    """

    key: str
    kind: str
    lines: list[str]
    siret: str = ""
    employer: list[str] = field(default_factory=list)
    organisation: Organisation | None = None
    person: Person | None = None
    order_number: str = ""
    email: str = ""
    fees: list[Fee] = field(default_factory=list)
    #: Whether the session is a training course. An event has no training agreement.
    is_training: bool = True
    #: The uncredited invoice lines, then the lines of quotes and agreements, issued for these trainees or
    #: for those whom they replace.
    invoice_lines: list[InvoiceLine] = field(default_factory=list)
    issued_lines: list[BillingDocumentLine] = field(default_factory=list)
    #: The quotes and agreements that state other dates, hours or places than the session, or that list
    #: somebody who was replaced or has cancelled.
    outdated_documents: set[BillingDocument] = field(default_factory=set)
    #: One of the seats, if the payer is a health company.
    company_seat: CompanySeat | None = None

    def __str__(self) -> str:
        return self.lines[0] if self.lines else UNKNOWN_PAYER_LABEL

    @property
    def total(self) -> Decimal:
        return sum((fee.amount_due for fee in self.fees), ZERO_EUROS)

    @property
    def missing_details_message(self) -> str:
        """Return a French sentence about the missing details that prevent issuing documents, or ""."""
        if not self.lines:
            return f"{UNKNOWN_PAYER_LABEL} : complétez-le pour chaque personne."
        seat = self.company_seat
        if seat and not seat.is_employer:
            return (
                f"{seat.company} est une entreprise de produits de santé : elle ne doit pas recevoir le nom "
                "d’un participant. Ajoutez son financement au dossier de la formation (« Frais "
                "d’inscription »), puis mettez le prix de la place à 0."
            )
        if seat and not seat.is_declared:
            return (
                f"{seat.company} est une entreprise de produits de santé : son financement (« Frais "
                "d’inscription ») doit d’abord figurer au registre, dans le dossier de l’année de la session."
            )
        if len(self.lines) < 2 and (self.is_training or not self.person):
            return f"Il manque l’adresse {elide('de', self)}."
        no_employer = self.kind == Fee.Payer.FUND and not self.employer
        return f"Indiquez l’employeur pour lequel {self} paie." if no_employer else ""

    @property
    def lacks_order_number(self) -> bool:
        """Whether the payer is an employer that requires an order number, and none is known."""
        employer = self.organisation if self.kind == Fee.Payer.EMPLOYER else None
        if employer is None or not employer.requires_order_number:
            return False
        return not self.order_number

    @property
    def is_named_by_stranger(self) -> bool:
        """Whether this employer or fund, which got no document yet, pays for somebody who is unverified."""
        return self.person is None and any(
            fee.registration.participant.has_self_declared_identity and not self.has_document_for(fee)
            for fee in self.fees
        )

    def get_fees_to_list(self, kind: str) -> list[Fee]:
        """Return the fees that a new document of this kind would list: those that no document covers yet.

        A quote or agreement stops covering a fee when its price or its payer changes, or when it is
        outdated. An invoice covers it until it is credited, whatever has changed.
        """
        if kind == BillingDocumentKind.AGREEMENT and not self.is_training:
            return []
        fees = [fee for fee in self.fees if fee.can_be_listed_on(kind)]
        invoiced = {line.seat.registration_id for line in self.invoice_lines}
        if kind == BillingDocumentKind.INVOICE:
            return [fee for fee in fees if fee.registration_id not in invoiced]
        has_outdated_quote = any(old.kind == BillingDocumentKind.QUOTE for old in self.outdated_documents)
        if kind == BillingDocumentKind.QUOTE and not has_outdated_quote:
            # A quote comes before the invoice, which a payment by card issues at once.
            fees = [fee for fee in fees if fee.registration_id not in invoiced]
        covered = {
            (line.registration_id, line.total)
            for line in self.issued_lines
            if line.document.kind == kind
            and line.document.payer.splitlines() == self.lines
            and not (line.document.replaced_by_id or line.document in self.outdated_documents)
        }
        return [fee for fee in fees if (fee.registration_id, fee.price) not in covered]

    def has_document_for(self, fee: Fee) -> bool:
        """Return whether a document was already issued for a fee with the same payer and trainee names."""
        printed = [
            (line.registration_id, line.document.payer.splitlines(), line.label) for line in self.issued_lines
        ]
        printed += [
            (line.seat.registration_id, line.invoice.customer_lines, line.label)
            for line in self.invoice_lines
        ]
        return (fee.registration_id, self.lines, fee.registration.name_for_payer) in printed

    def get_vat_regime(self) -> str:
        """Return the VAT regime of the payer's latest quote or agreement, or else today's.

        Prices include VAT, so a new regime never changes what is owed. Nor must it change the net amount and
        the VAT that the payer was told.
        """
        latest = max(self.issued_lines, key=lambda line: line.document_id, default=None)
        if latest:
            return latest.document.content["vat_regime"]
        return FinanceSettings.current().get_vat_regime(self.is_training)

    def can_be_issued(self, kind: str) -> bool:
        """Return whether a document of this kind can be issued to the payer now."""
        return not self.missing_details_message and bool(self.get_fees_to_list(kind))


def get_session_payers(
    session: CourseSession, *only: Q, with_free: bool = False, with_withdrawn: bool = False
) -> list[Payer]:
    """Return the payers of a session sorted by name, in a fixed number of queries.

    Fees are grouped only if all their payer details are identical, including the billing e-mail address.
    Anyone can name a hospital as their employer, and would otherwise receive the documents of its staff.
    Each order is a payer of its own, because its page shows its documents.

    Args:
        only: Conditions on the fees to group. By default, all those of the session are.
        with_free: Whether to include the seats whose price was brought down to 0.
        with_withdrawn: Whether to include the registrations that have ended and owe nothing.
    """
    fees = Fee.objects.filter(registration__session=session, registration__person__isnull=False)
    if not with_free:
        fees = fees.filter(price__gt=0)
    if not with_withdrawn:
        fees = fees.filter(OWED_FEES | Q(registration__state__in=State.upcoming()))
    fees = fees.filter(*only)
    fees = fees.select_related("registration__person", "registration__organisation")
    fees = fees.prefetch_related("registration__session__slots")
    fees = fees.order_by("registration__person__search_text", "pk")
    # Attendance marks count only once attendance is closed.
    closed = [fee for fee in fees if fee.registration.state in (State.ATTENDED, State.ABSENT)]
    prefetch_related_objects(closed, "registration__marks")
    organisations_by_siret = Organisation.objects.in_bulk(
        {fee.siret for fee in fees if fee.siret}, field_name="siret"
    )
    lines_by_registration, outdated = _get_issued_lines(session)
    invoiced = InvoiceLine.objects.uncredited().filter(seat__registration__session=session)
    invoice_lines = {line.seat.registration_id: [line] for line in invoiced.select_related("seat", "invoice")}
    company_seats = {
        seat.fee_id: seat
        for seat in get_company_seats(
            Fee.objects.filter(*only, registration__session=session), with_withdrawn
        )
    }
    payers_by_key: dict[str, Payer] = {}
    for fee in fees:
        payer = _build_payer(fee, organisations_by_siret)
        payer = payers_by_key.setdefault(payer.key, payer)
        payer.fees.append(fee)
        payer.company_seat = payer.company_seat or company_seats.get(fee.pk)
        payer.is_training = session.course.is_training
        payer.invoice_lines += invoice_lines.get(fee.registration_id, [])
        payer.issued_lines += [
            line
            for line in lines_by_registration.get(fee.registration_id, [])
            if line.registration_id == fee.registration_id or line.document.payer.splitlines() == payer.lines
        ]
    for payer in payers_by_key.values():
        payer.outdated_documents = {line.document for line in payer.issued_lines} & outdated
        if all(fee.registration_id in invoice_lines for fee in payer.fees):
            # An invoice has followed the quotes, which there is no reason to issue again.
            payer.outdated_documents = {
                old for old in payer.outdated_documents if old.kind != BillingDocumentKind.QUOTE
            }
        # The key covers the names, trainees and amounts, so a selection is rejected if they have changed
        # since staff saw the page.
        people = [[fee.pk, fee.registration.name_for_payer, str(fee.amount_due)] for fee in payer.fees]
        payer.key = compute_checksum([payer.key, payer.lines, people])
    return sorted(payers_by_key.values(), key=lambda payer: (not payer.lines, str(payer).casefold()))


def _get_issued_lines(
    session: CourseSession,
) -> tuple[dict[int, list[BillingDocumentLine]], set[BillingDocument]]:
    """Return the lines of quotes and agreements by registration ID, and the documents that are outdated.

    The line of a replaced person goes to whoever has the seat now. Once the session has ended, only a
    replacement outdates a document, because the newcomer still has to be named.
    """
    lines = BillingDocumentLine.objects.filter(document__session=session).select_related("document")
    details = get_session_details(session) if lines and not session.has_ended() else None
    withdrawn = session.registrations.filter(state__in=State.withdrawn()).exclude(fee__is_cancelled_late=True)
    successors = dict(withdrawn.values_list("pk", "replaced_by")) if lines else {}
    lines_by_registration: dict[int, list[BillingDocumentLine]] = {}
    outdated = set()
    for line in lines:
        document = line.document
        holder = line.registration_id
        while successors.get(holder):
            holder = successors[holder]
        lines_by_registration.setdefault(holder, []).append(line)
        is_changed = details and (holder in successors or document.content["session"] != details)
        if (is_changed or holder != line.registration_id) and not document.replaced_by_id:
            outdated.add(document)
    return lines_by_registration, outdated


def get_keys_ordered_by_representative(payers: Collection[Payer]) -> set[str]:
    """Return the keys of the payers whose order was confirmed from a representative's own address."""
    order_ids = {payer.key: payer.fees[0].registration.order_id for payer in payers if payer.organisation}
    if not any(order_ids.values()):
        return set()
    orders = SignUpRequest.objects.filter(pk__in=[pk for pk in order_ids.values() if pk])
    emails = dict(orders.values_list("pk", "email"))
    addresses = PersonEmail.objects.trusted().filter(address__in=emails.values())
    terms = Representative.objects.authorised().filter(person__emails__in=addresses)
    represented = set(terms.values_list("person__emails__address", "organisation"))
    keys = set()
    for payer in payers:
        if payer.organisation and (order_id := order_ids[payer.key]):
            employer_ids = (payer.organisation.pk, payer.organisation.parent_id)
            if any((emails[order_id], pk) in represented for pk in employer_ids):
                keys.add(payer.key)
    return keys


def get_payer_warnings(payers: Collection[Payer]) -> dict[Fee, str]:
    """Return, in one query, the French reason why staff should check the payer of each suspect fee.

    Anyone can enter a hospital's name or SIRET, or open an account in its name. Fees that already have a
    document with the same names are not reported.
    """
    people = [fee.registration.person_id for payer in payers for fee in payer.fees]
    posts = Affiliation.objects.active().filter(person__in=people, person__to_confirm="")
    confirmed_posts: set[tuple[int, int | None]] = set()
    for person_id, employer_id, parent_id in posts.values_list(
        "person", "organisation", "organisation__parent"
    ):
        confirmed_posts.add((person_id, employer_id))
        confirmed_posts.add((person_id, parent_id))
    warnings = {}
    for payer in payers:
        for fee in payer.fees:
            if payer.has_document_for(fee):
                continue
            if warning := _get_payer_warning(payer, fee, confirmed_posts):
                warnings[fee] = warning
    return warnings


def _get_payer_warning(payer: Payer, fee: Fee, confirmed_posts: Collection[tuple[int, int | None]]) -> str:
    """Return the reason to check a fee's payer, or "".

    Args:
        confirmed_posts: (person ID, organisation ID) for each confirmed affiliation.
    """
    person = fee.registration.participant
    if not payer.lines:
        return ""
    if payer.person:
        is_by_another = fee.registration.asked_by_id not in (None, person.user_id)
        return "inscription et adresse saisies par un tiers" if is_by_another and fee.billed_to else ""
    if is_paid_by_another(fee, payer.organisation):
        return "inscription faite au nom d’une autre organisation"
    if person.has_self_declared_identity:
        return ""  # No guest has a confirmed post. See Payer.is_named_by_stranger.
    if payer.organisation and (person.pk, payer.organisation.pk) not in confirmed_posts:
        return "aucun poste confirmé chez cet employeur"
    return "nom ou adresse saisis à l’inscription" if fee.billed_to or fee.fund or fee.billing_email else ""


def is_paid_by_another(fee: Fee, employer: Organisation | None) -> bool:
    """Return whether the employer is neither the registration's organisation nor its parent.

    The result is False if either organisation is unknown.
    """
    sender = fee.registration.organisation
    return employer is not None and sender is not None and employer.pk not in (sender.pk, sender.parent_id)


def _build_payer(fee: Fee, organisations_by_siret: Mapping[str, Organisation]) -> Payer:
    """Return the Payer of one fee, with an empty list of fees."""
    person = fee.registration.participant
    entered_lines = split_address_lines(fee.billed_to)
    if not fee.payer:
        return Payer(key="", kind="", lines=[])
    if fee.payer == Fee.Payer.PERSON:
        starts_with_name = (
            entered_lines
            and make_person_name_key(TITLE_PATTERN.sub("", entered_lines[0]), "") == person.name_key
        )
        address_lines = entered_lines if starts_with_name else [person.formal_name, *entered_lines]
        return Payer(
            f"person {person.pk}", fee.payer, address_lines, person=person, order_number=fee.order_number
        )
    organisation = get_employer(fee, organisations_by_siret)
    employer = entered_lines or (organisation.billing_lines if organisation else [])
    siret_on_file = organisation.siret if organisation else None
    siret = fee.siret or siret_on_file or ""
    printed = [employer, split_address_lines(fee.fund)]
    key = compute_checksum(
        [
            fee.payer,
            siret,
            printed,
            fee.order_number,
            organisation.pk if organisation else None,
            fee.billing_email,
            fee.registration.order_id,
        ]
    )
    payer = Payer(
        key,
        fee.payer,
        employer,
        siret,
        organisation=organisation,
        order_number=fee.order_number,
        email=fee.billing_email,
    )
    if fee.payer == Fee.Payer.FUND:
        payer.lines = split_address_lines(fee.fund)
        payer.employer = employer
    return payer


def split_address_lines(text: str) -> list[str]:
    """Return the non-blank lines of a postal address, stripped."""
    return [line.strip() for line in text.splitlines() if line.strip()]


def get_employer(fee: Fee, organisations_by_siret: Mapping[str, Organisation]) -> Organisation | None:
    """Return the organisation with the fee's SIRET, or else the registration's organisation.

    The result is None if the SIRET is unknown and may belong to a different organisation, because the
    representatives of the registration's organisation would then see someone else's documents.
    """
    sender = fee.registration.organisation
    if fee.siret in organisations_by_siret or sender is None:
        return organisations_by_siret.get(fee.siret)
    if fee.siret and (sender.siret or fee.billed_to):
        return None
    return sender
