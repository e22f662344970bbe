"""Services of a member's page: who sees which part, its links, and the order numbers that it gives."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date

from django.db import transaction
from django.db.models import F, Q
from django.utils.timezone import localdate

from association.finance.journal.models import FinancialYear
from association.finance.models import Invoice
from association.finance.rules import Source
from association.finance.services import chorus_pro
from association.finance.services.invoices import lock_invoices
from association.membership.confirmations.services.proposals import add_message
from association.membership.models import Due
from association.membership.representatives.models import Representative
from association.membership.representatives.services import get_organisation_recipients
from association.organisations.models import Organisation, OrganisationContact
from association.people.models import Person, User
from association.people.organisation_links import (
    OrganisationLink,
    Role,
    get_contacts,
    get_record_keepers,
)
from association.people.recipients import Recipient, get_billing_recipient
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.core.models import AuditEntry
from cms.mail.mailbox_limits import check_mailbox_limit
from cms.mail.services import queue_email

ASK_ACTION = "membership.ask_order_number"
ANSWER_ACTION = "membership.give_order_number"


@dataclass(frozen=True)
class Access:
    """The parts of a member's page that one reader sees, besides its representatives and contacts.

    Attributes:
        keeps_record: Whether they confirm and correct the record, and may see more than its training.
    """

    keeps_record: bool
    sees_invoices: bool
    sees_training: bool

    @property
    def sees_year(self) -> bool:
        """Whether they see the whole yearly statement, which has a part of each of the others."""
        return self.keeps_record and self.sees_invoices and self.sees_training


def get_access(organisation: Organisation, reader: Person | str | None) -> Access:
    """Return what a person, or the owner of an e-mail address, sees of an organisation."""
    keeps_record = reader is not None and reader in get_record_keepers(organisation)
    contacts = list(get_contacts(organisation, Role.values))
    roles = {contact.role for contact in contacts if contact.email.lower() == reader}
    is_named = isinstance(reader, Person) or Role.CORRESPONDENT in roles
    if keeps_record and is_named:
        return Access(keeps_record=True, sees_invoices=True, sees_training=True)
    has_billing_contact = any(contact.role == Role.BILLING for contact in contacts)
    # A mailbox that stands in for the representative sees the invoices only if they are sent to it.
    return Access(
        keeps_record=keeps_record,
        sees_invoices=Role.BILLING in roles if has_billing_contact else keeps_record,
        sees_training=Role.TRAINING in roles,
    )


# The order number.


def get_call(organisation: Organisation, year: int) -> Invoice | None:
    """Return the call for the dues of a year, with its balance, or None if they are not called."""
    dues = Due.objects.filter(membership__organisation=organisation, year=year)
    calls = Invoice.objects.filter(pk__in=dues.values("invoice"), organisation=organisation)
    return calls.with_balance().first()


def get_order_years(organisation: Organisation) -> list[int]:
    """Return the years whose dues can take an order number: this one unless settled, and the next.

    The record holds one number, so the next year waits while this year's number waits for its call.
    """
    year = today().year
    call = get_call(organisation, year)
    if call and not call.outstanding:
        return [year + 1]
    if organisation.get_order_number(year) and call is None:
        return [year]
    return [year, year + 1]


@transaction.atomic
def give_order_number(
    *, organisation: Organisation, year: int, order_number: str, service_code: str
) -> Invoice | None:
    """Record the references that a member wants on the call for its dues of one year.

    A call that is already issued takes them too, unless it is on Chorus Pro or, without having been
    rejected, in a closed year. Staff then get a message among the change proposals.

    Returns:
        The call of that year as it now stands, or None if it is not issued yet.

    Raises:
        BusinessRuleError: The dues of that year are settled, or too far ahead.
    """
    organisation = lock_record(organisation)
    if year not in get_order_years(organisation):
        raise BusinessRuleError(f"La cotisation {year} n’attend pas de n° d’engagement aujourd’hui.")
    values: dict[str, object] = {"service_code": service_code}
    call = get_call(organisation, year)
    # The number of another year is not erased by an empty one, nor by one that an issued call will hold.
    holds_later_number = call is not None and (organisation.order_year or 0) > year
    if organisation.order_year == year or (order_number and not holds_later_number):
        values |= {"order_number": order_number, "order_year": year if order_number else None}
    chorus_pro.update_customer(organisation=organisation, values=values)
    if call and can_take_references(call):
        chorus_pro.correct_references(invoice=call, service_code=service_code, order_number=order_number)
    elif call and order_number and call.is_imported:
        text = f"Références de la cotisation {year}, dont l’appel est importé :"
        text += f" n° d’engagement {order_number}, code service {service_code or 'vide'}."
        text += " Pour les porter sur un appel, cliquez sur « Refaire l’appel », sur sa fiche."
        add_message(organisation=organisation, text=text)
    elif call and order_number and (call.order_number, call.service_code) != (order_number, service_code):
        text = f"L’appel {call.number} est déjà déposé, sans ces références : n° d’engagement {order_number}"
        text += f", code service {service_code or 'vide'}."
        text += " Si Chorus Pro le rejette, elles pourront y être portées avant un nouveau dépôt."
        add_message(organisation=organisation, text=text)
    audit.record(organisation, ANSWER_ACTION, data={"year": year})
    return get_call(organisation, year)


def can_take_references(call: Invoice) -> bool:
    is_in_open_year = call.issued_on.year > FinancialYear.get_last_closed()
    may_change = is_in_open_year or call.rejected_on is not None
    return may_change and not call.is_imported and call.deposited_on is None


def get_invoices_open_to_references(organisation: Organisation) -> list[Invoice]:
    """Return an organisation's unpaid invoices that are not on Chorus Pro, and so can take references."""
    invoices = Invoice.objects.filter(organisation=organisation, person=None, deposited_on=None)
    return [invoice for invoice in invoices.unpaid() if not invoice.is_imported]


@transaction.atomic
def give_references(
    *, organisation: Organisation, invoice: Invoice, order_number: str, service_code: str
) -> None:
    """Put on one invoice, and on no other, the references that its customer gives for it.

    Raises:
        BusinessRuleError: The invoice is another customer's, or is settled or deposited by now.
    """
    [invoice] = lock_invoices([invoice])
    if invoice not in get_invoices_open_to_references(organisation):
        raise BusinessRuleError(f"« {invoice} » : ce document est déjà déposé ou soldé, et ne change plus.")
    chorus_pro.correct_references(invoice=invoice, order_number=order_number, service_code=service_code)
    audit.record(invoice, ANSWER_ACTION)


def get_members_without_order_number(year: int, only: Organisation | None = None) -> list[Organisation]:
    """Return the members, public or known to require one, whose dues of a year still lack an order number.

    One that answered without a number needs none.

    Args:
        only: The one member to consider, instead of all.
    """
    settled = Due.objects.filter(year=year).with_balance()
    settled = settled.filter(
        Q(outstanding_sum=0) | Q(invoice__order_number__gt="") | Q(invoice__deposited_on__isnull=False)
    )
    members = Organisation.objects.members().filter(
        Q(sector=Organisation.Sector.PUBLIC) | Q(requires_order_number=True)
    )
    if only:
        members = members.filter(pk=only.pk)
    members = members.exclude(pk__in=settled.values("membership__organisation"))
    members = members.exclude(pk__in=_get_logged_days(ANSWER_ACTION, year))
    return [member for member in members if not member.get_order_number(year)]


def _get_logged_days(action: str, year: int) -> dict[int, date]:
    """Return the last day of an action about the order number of a year, by primary key of organisation."""
    entries = AuditEntry.objects.filter(action=action, data__year=year).order_by("timestamp")
    return {int(key): localdate(moment) for key, moment in entries.values_list("object_id", "timestamp")}


def get_request_days(year: int) -> dict[int, date]:
    """Return the day on which each member was last asked for the order number of a year, by primary key."""
    return _get_logged_days(ASK_ACTION, year)


def get_unanswered_requests(year: int) -> dict[int, date]:
    """Return the day on which each member that has not answered was last asked for its order number."""
    asked = get_request_days(year)
    if not asked:
        return {}
    silent = {member.pk for member in get_members_without_order_number(year)}
    return {key: day for key, day in asked.items() if key in silent}


def get_calls_awaiting_order_number(invoices: Collection[Invoice]) -> list[Invoice]:
    """Return the calls, among some, whose member has yet to answer about their order number."""
    dues = Due.objects.filter(invoice__in=invoices, invoice__organisation=F("membership__organisation"))
    years = dict(dues.values_list("invoice", "year"))
    unanswered = {year: get_unanswered_requests(year) for year in set(years.values())}
    calls = [invoice for invoice in invoices if invoice.pk in years and not invoice.order_number]
    silent = [call for call in calls if call.organisation_id in unanswered[years[call.pk]]]
    return silent + _get_transfers_without_number(invoices)


def _get_transfers_without_number(invoices: Collection[Invoice]) -> list[Invoice]:
    """Return the dues that a public member took over in a merger, and about which it has said nothing.

    The number that it gave for its own dues does not cover them.
    """
    dues = Due.objects.filter(
        invoice__in=invoices,
        invoice__order_number="",
        invoice__organisation__sector=Organisation.Sector.PUBLIC,
        invoice__organisation__in=OrganisationLink.get_queryset(),
    )
    transferred = dues.exclude(invoice__organisation=F("membership__organisation"))
    keys = {str(key) for key in transferred.values_list("invoice", flat=True)}
    answers = AuditEntry.objects.get_for_model(Invoice).filter(action=ANSWER_ACTION, object_id__in=keys)
    keys -= set(answers.values_list("object_id", flat=True))
    return [invoice for invoice in invoices if str(invoice.pk) in keys]


def get_invoices_lacking_references(invoices: Collection[Invoice]) -> list[Invoice]:
    """Return those of some unpaid invoices that are rejected and not corrected, or taken over unnumbered."""
    corrected = chorus_pro.get_corrected_since_rejection(invoices)
    rejected = [invoice for invoice in invoices if invoice.rejected_on and invoice not in corrected]
    return rejected + [
        invoice for invoice in _get_transfers_without_number(invoices) if not invoice.rejected_on
    ]


def get_call_to_correct(organisation: Organisation) -> Invoice | None:
    """Return a call for dues, of any year, that cannot be deposited until the member gives its references."""
    calls = [row for row in get_invoices_open_to_references(organisation) if row.source == Source.DUES]
    return next(iter(get_invoices_lacking_references(calls)), None)


def get_order_recipients(organisations: Collection[Organisation]) -> dict[int, list[Recipient]]:
    """Return who is asked for an order number, by organisation, in a constant number of queries.

    They are its billing contacts and correspondents or, if it has none, its representative.
    """
    by_key = {organisation.pk: organisation for organisation in organisations}
    asked: dict[int, dict[str, Recipient]] = {key: {} for key in by_key}
    contacts = OrganisationContact.objects.filter(
        organisation__in=by_key, role__in=[Role.BILLING, Role.CORRESPONDENT]
    )
    for contact in contacts:
        address = contact.email.lower()
        key = contact.organisation_id
        asked[key].setdefault(address, Recipient(address, contact.name, by_key[key]))
    without_contact = [key for key in by_key if not asked[key]]
    for key, recipient in get_organisation_recipients(without_contact).items():
        asked[key][recipient.address] = recipient
    return {key: list(recipients.values()) for key, recipients in asked.items()}


@transaction.atomic
def ask_order_numbers(*, year: int, organisations: Collection[Organisation], user: User | None = None) -> int:
    """E-mail members the link to their page, to give the order number of a year. Nobody gets two in a day.

    Returns:
        The number of members that were written to.

    Raises:
        BusinessRuleError: None of them has an e-mail address.
    """
    recipients = get_order_recipients(organisations)
    reached = [organisation for organisation in organisations if recipients[organisation.pk]]
    if not reached:
        raise BusinessRuleError("Aucun adhérent à interroger n’a d’adresse e-mail.")
    for organisation in reached:
        _send_links(organisation, recipients[organisation.pk], order_year=year)
    audit.record_all(reached, ASK_ACTION, data={"year": year}, user=user)
    return len(reached)


# The links.


def get_readers(organisation: Organisation) -> dict[str, tuple[Recipient, str]]:
    """Return, by e-mail address, each reachable representative and contact, with their role in French."""
    readers = {}
    terms = Representative.objects.authorised().of(organisation).select_related("person")
    for term in terms.prefetch_related("person__emails"):
        if address := term.person.preferred_email:
            recipient = Recipient(address, term.person.formal_name, term.person)
            readers[address] = (recipient, term.get_kind_display())
    for contact in get_contacts(organisation, Role.values):
        address = contact.email.lower()
        recipient = Recipient(address, contact.name, organisation)
        readers.setdefault(address, (recipient, contact.get_role_display()))
    return readers


def check_has_page(organisation: Organisation) -> None:
    """Raise BusinessRuleError unless an organisation is admitted."""
    if not OrganisationLink.get_queryset().filter(pk=organisation.pk).exists():
        raise BusinessRuleError("Seule une organisation admise a une page.")


@transaction.atomic
def send_page_links(
    *, organisation: Organisation, addresses: Collection[str], user: User | None = None
) -> None:
    """E-mail some of an organisation's representatives and contacts the link to its page, once a day at most.

    The e-mail asks those who see its invoices for the references of `get_call_to_correct()`.

    Raises:
        BusinessRuleError: The organisation is not admitted.
    """
    check_has_page(organisation)
    readers = get_readers(organisation)
    recipients = [recipient for address, (recipient, _) in readers.items() if address in addresses]
    _send_links(organisation, recipients, call_to_correct=get_call_to_correct(organisation))
    audit.record(organisation, "membership.send_page_link", user=user)


@transaction.atomic
def send_requested_links(*, address: str) -> None:
    """E-mail a typed address the link of each organisation whose page is open to it, if there is any.

    Raises:
        BusinessRuleError: The mailbox is over its limit, whether or not it is known.
    """
    check_mailbox_limit(purpose=OrganisationLink.purpose, address=address)
    people = Person.objects.with_email(address)
    has_address = Q(email__iexact=address) | Q(contacts__email__iexact=address)
    organisations = OrganisationLink.get_queryset().filter(
        has_address | Q(representatives__person__in=people)
    )
    for organisation in organisations.distinct():
        if recipient := _find_reader(organisation, address):
            _send_links(organisation, [recipient], is_requested=True)


def _find_reader(organisation: Organisation, address: str) -> Recipient | None:
    """Return the representative, the contact or the general mailbox that the network writes to there."""
    readers = get_readers(organisation)
    if address in readers:
        return readers[address][0]
    usual = get_billing_recipient(organisation, None)
    return usual if usual and usual.address.lower() == address else None


def _send_links(
    organisation: Organisation,
    recipients: Iterable[Recipient],
    order_year: int | None = None,
    call_to_correct: Invoice | None = None,
    is_requested: bool = False,
) -> None:
    for recipient in recipients:
        call = None
        if call_to_correct and get_access(organisation, recipient.reader).sees_invoices:
            call = call_to_correct
        occasion = call.number if call else order_year
        url = OrganisationLink(organisation, recipient.reader).url
        key = f"membership.page_link:{organisation.pk}:{occasion}:{today()}:{recipient.address}"
        queue_email(
            kind="membership.page_link",
            to=recipient.address,
            template="association/membership/organisation_page/emails/link.html",
            context={
                "organisation": organisation,
                "name": recipient.name,
                "order_year": order_year,
                "call_to_correct": call,
                "url": f"{url}?cotisation={order_year}" if order_year else url,
            },
            recipient=recipient.record,
            key=None if is_requested else key,
        )
