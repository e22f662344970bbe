"""Services that issue numbered billing documents and record their acceptance by the payer."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db import transaction

from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, apply_to_each
from cms.core.french import format_count
from cms.documents.numbering import lock_number_series
from cms.site.pages.models import NetworkSettings
from training.billing.content import build_document_content, describe_attendance
from training.billing.models import BillingDocument, BillingDocumentLine, BillingSettings, NumberSequence
from training.billing.rules import BillingDocumentKind, TaxedAmount, VatRegime, split_vat, sum_amounts
from training.billing.services.payers import get_session_payers
from training.billing.services.sending import notify_agreement_recorded, recipient_for, send_document
from training.registration.services.seats import lock_session

if TYPE_CHECKING:
    from django.core.files.base import File

    from association.people.models import User
    from training.catalogue.models import CourseSession


NO_SIREN = (
    "Le SIREN et l’adresse du réseau doivent figurer sur les devis et factures. Renseignez-les dans "
    "Paramètres › Identité du réseau."
)


@transaction.atomic
def issue(
    *,
    session: CourseSession,
    payer: str,
    kind: str,
    on: date | None = None,
    sent: bool = True,
    user: User | None = None,
) -> BillingDocument:
    """Issue a quote, agreement or invoice to one payer of a session.

    The document lists the payer's trainees that no document of this kind covers yet. An invoice charges each
    trainee for the hours they attended.

    Args:
        payer: The `Payer.key` of one of the session's payers.
        on: The issue date. Defaults to today.
        sent: Whether to e-mail the document, if a recipient address is known.

    Raises:
        BusinessRuleError: No payer has this key any more, the payer's details are incomplete, there is no
            trainee to list, or the network's SIREN or address is missing.
    """
    lock_session(session.pk)
    billed_party = next(
        (candidate for candidate in get_session_payers(session) if candidate.key == payer), None
    )
    if billed_party is None:
        raise BusinessRuleError("Le payeur a été modifié entre-temps : rechargez la page.")
    if billed_party.missing_details_message:
        raise BusinessRuleError(billed_party.missing_details_message)
    fees = billed_party.get_fees_to_list(kind)
    if not fees:
        raise BusinessRuleError(
            f"{billed_party} : tous les participants concernés figurent déjà sur {KIND_WITH_ARTICLE[kind]}."
        )
    settings, on = BillingSettings.current(), on or today()
    days = {
        BillingDocumentKind.QUOTE: settings.quote_days,
        BillingDocumentKind.INVOICE: settings.payment_days,
    }.get(BillingDocumentKind(kind))
    is_invoice = kind == BillingDocumentKind.INVOICE
    lines = [
        BillingDocumentLine(
            registration=fee.registration,
            label=fee.registration.participant.formal_name,
            **get_amount_fields(amount),
        )
        for fee in fees
        for amount in [split_vat(fee.amount_due if is_invoice else fee.price, VatRegime(settings.vat))]
    ]
    document = _create_numbered_document(
        kind,
        lines,
        on,
        session=session,
        due_on=days and on + timedelta(days=days),
        payer="\n".join(billed_party.lines),
        siret=billed_party.siret,
        organisation=billed_party.organisation,
        person=billed_party.person,
        email=billed_party.email,
        content=build_document_content(session, billed_party, settings)
        | {"attendance": describe_attendance(fees) if is_invoice else {}},
        issued_by=user,
    )
    if sent:
        send_document(document=document)
    return document


#: The name of each kind with its indefinite article, for use in messages.
KIND_WITH_ARTICLE: dict[str, str] = {
    BillingDocumentKind.QUOTE: "un devis",
    BillingDocumentKind.AGREEMENT: "une convention",
    BillingDocumentKind.INVOICE: "une facture",
}


def issue_all(*, session: CourseSession, payers: Iterable[str], kind: str, user: User | None = None) -> str:
    """Issue a document to each payer independently and return a French summary for the user.

    Args:
        payers: `Payer.key` values.

    Raises:
        BusinessRuleError: No document could be issued. The message gives the reasons.
    """
    issued = []
    _, refused = apply_to_each(
        payers, lambda key: issued.append(issue(session=session, payer=key, kind=kind, user=user))
    )
    reasons = " ".join(dict.fromkeys(reason for _, reason in refused))
    if not issued:
        raise BusinessRuleError(reasons)
    unsent = ", ".join(document.full_number for document in issued if recipient_for(document) is None)
    to_post = f"À envoyer par courrier, faute d’adresse e-mail : {unsent}." if unsent else ""
    return " ".join(
        filter(
            None, [f"{format_count(len(issued), BillingDocumentKind(kind).label.lower())}.", to_post, reasons]
        )
    )


@transaction.atomic
def issue_credit_note(
    *,
    document: BillingDocument,
    lines: Collection[BillingDocumentLine],
    reason: str,
    user: User | None = None,
) -> BillingDocument:
    """Issue, send and return a credit note for some lines of an invoice.

    The trainees on those lines can then be invoiced again.

    Raises:
        BusinessRuleError: The document is not an invoice, `lines` is empty, or a line is already credited or
            belongs to another document.
    """
    invoice = BillingDocument.objects.select_for_update(of=("self",)).get(pk=document.pk)
    uncredited = invoice.lines.filter(pk__in=[line.pk for line in lines], credited_by=None)
    if invoice.kind != BillingDocumentKind.INVOICE or not lines or len(uncredited) != len(lines):
        raise BusinessRuleError(
            "Un avoir doit porter sur des lignes de facture qui ne sont pas déjà annulées."
        )
    copied = ("session", "payer", "siret", "organisation", "person", "email", "content")
    credit_note = _create_numbered_document(
        BillingDocumentKind.CREDIT,
        [
            BillingDocumentLine(
                credited_line=line,
                registration=line.registration,
                label=line.label,
                **get_amount_fields(line),
            )
            for line in uncredited.select_related("registration")
        ],
        today(),
        corrected_invoice=invoice,
        reason=reason.strip(),
        issued_by=user,
        **{name: getattr(invoice, name) for name in copied},
    )
    send_document(document=credit_note)
    return credit_note


def get_amount_fields(amount: TaxedAmount | BillingDocumentLine) -> dict[str, Decimal]:
    """Return the `net`, `vat` and `total` field values for a document or a line."""
    return {"net": amount.net, "vat": amount.vat, "total": amount.total}


def _create_numbered_document(
    kind: str, lines: Sequence[BillingDocumentLine], day: date, *, issued_by: User | None, **values: object
) -> BillingDocument:
    """Save a document and its lines with the next number for its kind and year."""
    network = NetworkSettings.current()
    if not (network.siren and network.address.strip()):
        raise BusinessRuleError(NO_SIREN)
    sequence = lock_number_series(NumberSequence, kind=kind, year=day.year)
    total = sum_amounts(TaxedAmount(line.net, line.vat) for line in lines)
    number = sequence.documents.count() + 1
    document = BillingDocument.objects.create(
        kind=kind,
        sequence=sequence,
        number=number,
        issued_on=day,
        issued_by=issued_by,
        **get_amount_fields(total),
        **values,
    )
    for line in lines:
        line.document = document
    BillingDocumentLine.objects.bulk_create(lines)
    audit.record(document, "billing.issue", user=issued_by, changes={"total": [None, document.total]})
    return document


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
        BusinessRuleError: The document is already accepted, is neither a quote nor an agreement, or is a
            quote that had expired on that day.
    """
    on = on or today()
    document = BillingDocument.objects.select_for_update(of=("self",)).get(pk=document.pk)
    if not document.awaits_agreement(on):
        raise BusinessRuleError(f"« {document} » n’attend pas d’accord, ou n’est plus valable.")
    document.agreed_on, document.agreed_by = on, by.strip()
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
        BusinessRuleError: `on` is before the issue date or in the future, or `clean_uploaded_document`
            rejects the
            acceptance.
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
    document = BillingDocument.objects.select_for_update(of=("self",)).get(pk=document.pk)
    if not document.lacks_signed_copy:
        raise BusinessRuleError(
            f"Impossible de joindre le fichier : « {document} » a déjà un exemplaire signé ou n’a pas encore "
            "reçu d’accord."
        )
    document.signed = signed
    document.save(update_fields=["signed"])
    audit.record(document, "billing.join_signed", user=user)
    return document
