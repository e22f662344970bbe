"""Services that issue numbered billing documents and record their acceptance by the payer."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q

from association.finance.models import FinanceSettings, Invoice, InvoiceLine
from association.finance.recipients import get_invoice_recipient
from association.finance.rules import Series, Source
from association.finance.services.invoices import Customer, check_can_invoice, check_seller, issue_invoice
from association.finance.services.numbering import take_number
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, apply_to_each
from cms.core.french import format_count, format_list, french_date
from cms.core.locks import lock_record
from training.billing.content import (
    build_document_content,
    describe_activity_declaration,
    describe_attended_days,
    describe_options,
    describe_sale,
    get_session_details,
    list_missing_agreement_details,
)
from training.billing.models import BillingDocument, BillingDocumentLine, Fee, InvoicedSeat
from training.billing.rules import BillingDocumentKind, get_document_label
from training.billing.services.payers import Payer, get_session_payers
from training.billing.services.sending import (
    check_in_force,
    notify_agreement_recorded,
    recipient_for,
    send_document,
)
from training.registration.services.seats import lock_session

if TYPE_CHECKING:
    from django.core.files.base import File

    from association.people.models import User
    from training.catalogue.models import CourseSession

#: What staff can add to an invoice after it is issued, without changing the fees.
CUSTOMER_REFERENCES = ("siret", "service_code", "order_number", "email")


@transaction.atomic
def issue(
    *,
    session: CourseSession,
    payer: str,
    kind: str,
    on: date | None = None,
    send: bool = True,
    only: Sequence[Q] = (),
    on_account: bool = True,
    in_background: bool = False,
    user: User | None = None,
) -> BillingDocument | Invoice:
    """Issue a quote, agreement or invoice to one payer of a session.

    The document lists the payer's trainees that no document of this kind covers yet. An invoice charges each
    trainee for the hours they attended, or their flat price. A quote or agreement replaces, and names, those
    that a change of the session or of its trainees has outdated. An agreement also replaces a quote that is
    outdated or unanswered.

    Args:
        payer: The `Payer.key` of one of the session's payers.
        on: The issue date. Defaults to today.
        send: Whether to e-mail the document, if a recipient address is known.
        only: The conditions with which `get_session_payers()` gave the payer, if any.
        on_account: False if nobody has checked that the payer may act for the organisation that they named.
            The document then stays out of its account, and takes only its name, address and SIRET.
        in_background: The worker makes and sends an invoice, which then states a payment recorded with it.

    Raises:
        BusinessRuleError: No payer has this key any more, the payer's details are incomplete, there is no
            trainee to list, an event would get an agreement, an agreement would lack a legal detail, or the
            network's SIREN or address is missing.
    """
    if kind == BillingDocumentKind.AGREEMENT and not session.course.is_training:
        raise BusinessRuleError(
            "Un événement qui n’est pas une formation n’a pas de convention de formation."
        )
    lock_session(session.pk)
    payers = get_session_payers(session, *only)
    billed_party = next((candidate for candidate in payers if candidate.key == payer), None)
    if billed_party is None:
        raise BusinessRuleError("Le payeur a été modifié entre-temps : rechargez la page.")
    if billed_party.missing_details_message:
        raise BusinessRuleError(billed_party.missing_details_message)
    if not on_account:
        billed_party.organisation = None
    fees = billed_party.get_fees_to_list(kind)
    if not fees:
        raise BusinessRuleError(f"{billed_party} : {_explain_empty_document(billed_party, kind)}.")
    if kind == BillingDocumentKind.AGREEMENT and (missing := list_missing_agreement_details(session.course)):
        raise BusinessRuleError(
            f"Une convention ou un contrat doit indiquer {format_list(missing)} : complétez la fiche de la "
            "formation."
        )
    Fee.objects.filter(pk__in=[fee.pk for fee in fees]).update(announced_session=get_session_details(session))
    if kind == BillingDocumentKind.INVOICE:
        check_can_invoice()
        return create_invoice(
            session, billed_party, fees, on=on, send=send, in_background=in_background, user=user
        )
    check_seller()
    document = create_document(session, billed_party, fees, kind, on or today(), user)
    if send:
        send_document(document=document)
    return document


def create_document(
    session: CourseSession, payer: Payer, fees: Sequence[Fee], kind: str, on: date, user: User | None
) -> BillingDocument:
    """Number and save a quote or an agreement that replaces the payer's outdated ones. It checks nothing."""
    settings = FinanceSettings.current()
    is_quote = kind == BillingDocumentKind.QUOTE
    replaced = {old for old in payer.outdated_documents if old.kind in (kind, BillingDocumentKind.QUOTE)}
    if not is_quote:
        for line in payer.issued_lines:
            if line.document.kind == BillingDocumentKind.QUOTE and line.document.is_unanswered:
                replaced.add(line.document)
    number = take_number(Series.QUOTE if is_quote else Series.AGREEMENT, on)
    content = build_document_content(session, payer, settings)
    content["replaces"] = sorted(f"{old} du {french_date(old.issued_on)}" for old in replaced)
    document = BillingDocument.objects.create(
        kind=kind,
        number=number,
        session=session,
        issued_on=on,
        due_on=on + timedelta(days=settings.quote_days) if is_quote else None,
        payer="\n".join(payer.lines),
        siret=payer.siret,
        organisation=payer.organisation,
        person=payer.person,
        email=payer.email,
        total=sum(fee.price for fee in fees),
        content=content,
        issued_by=user,
    )
    BillingDocument.objects.filter(pk__in=[old.pk for old in replaced]).update(replaced_by=document)
    BillingDocumentLine.objects.bulk_create(
        BillingDocumentLine(
            document=document,
            registration=fee.registration,
            label=fee.registration.name_for_payer,
            total=fee.price,
        )
        for fee in fees
    )
    audit.record(document, "billing.issue", user=user, changes={"total": [None, document.total]})
    return document


def create_invoice(
    session: CourseSession,
    payer: Payer,
    fees: Sequence[Fee],
    *,
    on: date | None = None,
    send: bool,
    in_background: bool = False,
    replaces: Sequence[Invoice] = (),
    user: User | None,
) -> Invoice:
    """Issue the invoice of some fees of a payer. It checks nothing.

    Args:
        replaces: The invoices that it stands in for. It then keeps their VAT regime and the references that
            were added to them, and the worker sends it, once the payments are carried over.
    """
    customer = build_customer(payer)
    vat_regime = payer.get_vat_regime()
    for old in replaces:
        vat_regime = old.vat_regime
        if old.customer_name == customer.customer_name:
            kept = {name: getattr(customer, name) or getattr(old, name) for name in CUSTOMER_REFERENCES}
            customer = replace(customer, **kept)
    course = session.course
    is_prorated = any(fee.is_partly_attended for fee in fees)
    lines = []
    for fee in fees:
        states_days = is_prorated and bool(fee.attended_hours)
        description = describe_attended_days(fee) if states_days else describe_options(fee)
        name = fee.registration.name_for_payer
        lines.append(InvoiceLine(label=name, description=description, total=fee.amount_due))
    notes = [*describe_sale(session, payer, is_prorated), describe_activity_declaration(course)]
    invoice = issue_invoice(
        customer=customer,
        source=Source.TRAINING,
        subject=course.public_title(),
        lines=lines,
        notes="\n".join(filter(None, notes)),
        reply_to=course.contact_email,
        vat_regime=vat_regime,
        on=on,
        send=send,
        in_background=in_background or bool(replaces),
        income_year=session.starts_on.year if session.starts_on else None,
        replaces=replaces,
        user=user,
    )
    Fee.objects.filter(pk__in=[fee.pk for fee in fees]).update(card_deadline=None)
    InvoicedSeat.objects.bulk_create(
        InvoicedSeat(
            line=line, registration=fee.registration, payer_kind=payer.kind, employer=payer.organisation
        )
        for line, fee in zip(lines, fees, strict=True)
    )
    return invoice


def build_customer(payer: Payer) -> Customer:
    """Return who owes the invoice. A fund is a customer of its own, apart from the employer's account."""
    is_fund = payer.kind == Fee.Payer.FUND
    employer = None if is_fund else payer.organisation
    return Customer(
        customer_name=payer.lines[0],
        customer_address="\n".join(payer.lines[1:]),
        organisation=employer,
        person=payer.person,
        siret="" if is_fund else payer.siret,
        service_code=employer.service_code if employer else "",
        order_number=payer.order_number,
        email=payer.email,
    )


#: Why a kind of document cannot list any trainee of a payer, given the states of their registrations.
NOBODY_ELIGIBLE_MESSAGES: dict[str, str] = {
    BillingDocumentKind.QUOTE: "la session est terminée",
    BillingDocumentKind.AGREEMENT: "aucune place n’est confirmée",
    BillingDocumentKind.INVOICE: "seules les personnes présentes sont facturées, après la clôture",
}


def _explain_empty_document(payer: Payer, kind: str) -> str:
    if any(fee.can_be_listed_on(kind) for fee in payer.fees):
        return "tous les participants concernés figurent déjà sur un document de ce type"
    if payer.fees[0].is_flat and kind == BillingDocumentKind.INVOICE:
        return "aucune place n’est confirmée"
    return NOBODY_ELIGIBLE_MESSAGES[kind]


def count_documents(kind: str, payers: Iterable[Payer]) -> str:
    """Count the documents of a kind for some payers, as in « 2 conventions et 1 contrat »."""
    counts = Counter(get_document_label(kind, payer.kind).lower() for payer in payers)
    return format_list([format_count(count, label) for label, count in counts.items()])


def issue_all(*, session: CourseSession, payers: Iterable[str], kind: str, user: User | None = None) -> str:
    """Issue a document to each payer independently and return a French summary for the user.

    Args:
        payers: `Payer.key` values.

    Raises:
        BusinessRuleError: No document could be issued. The message gives the reasons.
    """
    issued = []
    known_payers = get_session_payers(session)
    outcome = apply_to_each(
        payers, lambda key: issued.append(issue(session=session, payer=key, kind=kind, user=user))
    )
    reasons = " ".join(dict.fromkeys(reason for _, reason in outcome.refused))
    if not issued:
        raise BusinessRuleError(reasons)
    get_recipient: Callable = get_invoice_recipient if kind == BillingDocumentKind.INVOICE else recipient_for
    unsent = ", ".join(document.number for document in issued if not get_recipient(document))
    to_post = f"À envoyer par courrier, faute d’adresse e-mail : {unsent}." if unsent else ""
    counts = count_documents(kind, [payer for payer in known_payers if payer.key in outcome.done])
    return " ".join(filter(None, [f"{counts}.", to_post, reasons]))


def check_not_accepted(document: BillingDocument) -> None:
    """Raise BusinessRuleError if the payer has already accepted the document, or it is no longer in force."""
    check_in_force(document)
    if document.agreed_on:
        raise BusinessRuleError(f"« {document} » n’attend pas d’accord.")


@transaction.atomic
def accept_document(
    *,
    document: BillingDocument,
    by: str,
    on: date | None = None,
    signed: File | None = None,
    user: User | None = None,
) -> BillingDocument:
    """Record that the payer accepted a quote or signed an agreement.

    Args:
        by: The name of the person who accepted.
        signed: The signed copy. It can also be attached later with `attach_signed_copy`.

    Raises:
        BusinessRuleError: The document is already accepted, or is a quote that had expired on that day.
    """
    on = on or today()
    document = lock_record(document)
    check_not_accepted(document)
    if not document.awaits_agreement(on):
        raise BusinessRuleError(f"« {document} » n’est plus valable.")
    document.agreed_on = on
    document.agreed_by = by.strip()
    document.save(update_fields=["agreed_on", "agreed_by"])
    changes: dict[str, list] = {
        "agreed_on": [None, document.agreed_on],
        "agreed_by": ["", document.agreed_by],
    }
    audit.record(document, "billing.agree", user=user, changes=changes)
    return attach_signed_copy(document=document, signed=signed, user=user) if signed else document


@transaction.atomic
def record_acceptance_by_staff(
    *, document: BillingDocument, by: str, on: date, signed: File | None = None, user: User
) -> BillingDocument:
    """Record an acceptance on the payer's behalf, say so on the document and notify the payer.

    Raises:
        BusinessRuleError: `on` is before the issue date or in the future, or `accept_document` refuses.
    """
    if not document.issued_on <= on <= today():
        raise BusinessRuleError(
            f"La date de l’accord doit être comprise entre le {document.issued_on:%d/%m/%Y} et aujourd’hui."
        )
    document = accept_document(
        document=document, by=f"{by.strip()} (enregistré par le réseau)", on=on, signed=signed, user=user
    )
    notify_agreement_recorded(document=document, by=by)
    return document


@transaction.atomic
def attach_signed_copy(
    *, document: BillingDocument, signed: File, user: User | None = None
) -> BillingDocument:
    """Attach the copy of a quote or agreement that the payer signed.

    Raises:
        BusinessRuleError: The document is not accepted yet, or already has a signed copy. That copy binds the
            payer, so it is never replaced.
    """
    document = lock_record(document)
    if not document.lacks_signed_copy:
        raise BusinessRuleError(
            f"Impossible de joindre le fichier : « {document} » a déjà un exemplaire signé ou n’a pas encore "
            "reçu d’accord."
        )
    document.signed = signed
    document.save(update_fields=["signed"])
    audit.record(document, "billing.join_signed", user=user)
    return document
