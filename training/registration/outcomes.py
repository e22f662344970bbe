"""What the events in the life of a person or an organisation do to a coming registration."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from django.db.models import Model, QuerySet

from association.finance.recipients import get_invoice_recipient
from association.involvements.events import DEPARTURES, Change, Outcome, Undoing
from association.involvements.outcomes import Keep, check_successor
from cms.core.errors import BusinessRuleError
from cms.core.french import elide, euros, format_list
from training.billing.credit_preview import plan_credits
from training.billing.models import Fee
from training.billing.services.corrections import get_documents_in_force
from training.billing.services.sending import recipient_for
from training.registration.models import Registration, SignUpRequest
from training.registration.services import cancelling, employers, reinstating, replacing, waiting_list
from training.registration.services.order_claims import get_claims_on

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

    from association.people.recipients import Recipient

CHANGE_REGISTRATIONS = "registration.change_registration"


def _depends_on_move(row: Registration, change: Change) -> bool:
    """Return whether the employer that the person leaves sends them, or pays for them."""
    if row.organisation_id in change.left_ids:
        return True
    return bool(change.left_ids and employers.get_paying_employer(row, change.left_ids))


def _is_concerned(row: Registration, change: Change) -> bool:
    return change.kind in DEPARTURES or _depends_on_move(row, change)


def _get_holder(row: Registration, change: Change) -> list[Model | str | None]:
    """Return the holder of a seat, unless they have died or left, and so are written to no more."""
    return [] if change.kind in DEPARTURES else [row.person]


def _name_reader(recipient: Recipient | None) -> Model | str | None:
    if recipient is None:
        return None
    return recipient.record or recipient.address


def _watch_seat(row: Registration) -> list[QuerySet]:
    return [Registration.objects.filter(pk=row.pk), Fee.objects.filter(registration=row)]


class KeepSeat(Outcome[Registration]):
    """The seat follows its holder. It needs no permission, so that the former employer is never billed."""

    code = "keep"
    label = "Garde son inscription"

    def is_possible(self, row: Registration, change: Change) -> bool:
        return _depends_on_move(row, change) and not employers.is_bound_to_employer(row, change.left_ids)

    def get_details(self, row: Registration, change: Change) -> list[str]:
        if payer := employers.get_paying_employer(row, change.left_ids):
            return [
                f"Les {euros(row.agreed_price)} ne seront plus facturés {elide('à', payer)}. Indiquez le "
                "nouveau payeur avec « Modifier l’inscription » : d’ici là, rien n’est facturé."
            ]
        return [f"Le prix convenu ({euros(row.agreed_price)}) ne change pas."] if row.agreed_price else []

    def get_watched_rows(self, row: Registration, change: Change) -> list[QuerySet]:
        return _watch_seat(row)

    def apply(self, row: Registration, change: Change, user: User | None) -> dict[str, int]:
        employers.follow_holder(
            registration=row, left_ids=change.left_ids, organisation=change.new_organisation, user=user
        )
        return {"documents": _count_documents(row)}

    def check_undo(self, undoing: Undoing) -> None:
        _check_not_issued_since(undoing)


def _check_not_issued_since(undoing: Undoing) -> None:
    row = undoing.row
    if row and _count_documents(row) > undoing.result["documents"]:
        raise BusinessRuleError(
            "Un document a été établi depuis pour cette place : changez son payeur avec "
            "« Modifier l’inscription »."
        )


def _count_documents(row: Registration) -> int:
    return row.invoiced_seats.count() + row.billing_lines.count()


class KeepSeatAndPayer(Outcome[Registration]):
    """The seat stays the former employer's, which thus learns nothing of where its holder goes."""

    code = "keep_payer"
    label = "Garde son inscription, au titre de son ancien employeur"
    permission = CHANGE_REGISTRATIONS

    def is_possible(self, row: Registration, change: Change) -> bool:
        if not _depends_on_move(row, change):
            return False
        return bool(row.order_id or employers.get_paying_employer(row, change.left_ids))

    def get_details(self, row: Registration, change: Change) -> list[str]:
        payer = employers.get_paying_employer(row, change.left_ids)
        if payer is None:
            return ["La place reste sur sa commande."]
        if payer.invoice_lines:
            invoice = payer.invoice_lines[0].invoice
            money = f"La place reste facturée {elide('à', payer)} : « {invoice} » ne change pas."
        else:
            money = f"Les {euros(row.agreed_price)} seront facturés {elide('à', payer)}."
        return [
            money,
            "Ce payeur aura le justificatif de présence. Pour en changer : « Modifier l’inscription ».",
        ]

    def apply(self, row: Registration, change: Change, user: User | None) -> None:
        employers.leave_with_employer(registration=row, user=user)


def _is_registered_again(row: Registration) -> bool:
    """Return whether the person has a newer registration for the session, which leaves nothing to undo."""
    others = row.session.registrations.not_withdrawn().exclude(pk=row.pk)
    return row.person_id is not None and others.filter(person=row.person_id).exists()


class CancelSeat(Outcome[Registration]):
    """Staff cancel the seat at no cost. An undo asks for it again, so that the person is told."""

    code = "cancel"
    label = "Est annulée"
    permission = CHANGE_REGISTRATIONS

    def is_possible(self, row: Registration, change: Change) -> bool:
        return _depends_on_move(row, change) and not row.marks.exists()

    def get_details(self, row: Registration, change: Change) -> list[str]:
        details = [str(credit) for credit in plan_credits([row])]
        if row.agreed_price and not details:
            details.append(f"Rien n’est dû : les {euros(row.agreed_price)} ne seront pas facturés.")
        if waiting_list.get_next_served(row):
            details.append("La place est proposée à la liste d’attente.")
        return details

    def get_told(self, row: Registration, change: Change) -> Iterable[Model | str | None]:
        invoices = [credit.invoice for credit in plan_credits([row])]
        if change.kind in DEPARTURES:
            invoices = [invoice for invoice in invoices if invoice.person_id != row.person_id]
        told = _get_holder(row, change) + [
            _name_reader(get_invoice_recipient(invoice)) for invoice in invoices
        ]
        claims = [] if change.kind in DEPARTURES else get_claims_on(row)
        if claims and claims[0].order:
            return [*told, claims[0].order.email]
        return [*told, *(waiting.person for waiting in waiting_list.get_next_served(row))]

    def apply(self, row: Registration, change: Change, user: User | None) -> dict[str, Any]:
        result = {"state": row.state, "seat": row.seat, "is_credited": bool(plan_credits([row]))}
        self.cancel(row, user)
        return result

    def cancel(self, row: Registration, user: User | None) -> None:
        reason = Registration.CancellationReason.STAFF
        cancelling.cancel(registration=row, reason=reason, by_staff=True, user=user)

    def check_undo(self, undoing: Undoing) -> None:
        if undoing.row is None:
            raise BusinessRuleError(f"Cette inscription n’existe plus. {reinstating.REGISTER_AGAIN}.")
        if _is_registered_again(undoing.row):
            return
        if undoing.result["is_credited"]:
            raise BusinessRuleError(
                f"Un avoir a été établi. {reinstating.REGISTER_AGAIN}, puis facturez de nouveau la place."
            )
        reinstating.check_can_reinstate(undoing.row, undoing.result["state"])

    def undo(self, undoing: Undoing) -> None:
        if _is_registered_again(undoing.row):
            return
        result = undoing.result
        reinstating.reinstate(
            registration=undoing.row, state=result["state"], seat=result["seat"], user=undoing.user
        )


class WithdrawSeat(CancelSeat):
    """After a death or a retirement, the seat is freed at once. Recorded attendance is kept as proof."""

    permission = ""
    stage = 60

    def is_possible(self, row: Registration, change: Change) -> bool:
        return True

    def get_label(self, row: Registration, change: Change) -> str:
        return "Est clôturée, avec les présences déjà saisies" if row.marks.exists() else self.label

    def get_details(self, row: Registration, change: Change) -> list[str]:
        return [] if row.marks.exists() else super().get_details(row, change)

    def get_told(self, row: Registration, change: Change) -> Iterable[Model | str | None]:
        return [] if row.marks.exists() else super().get_told(row, change)

    def get_watched_rows(self, row: Registration, change: Change) -> list[QuerySet]:
        return [Registration.objects.filter(pk__in=[claim.pk for claim in get_claims_on(row)])]

    def cancel(self, row: Registration, user: User | None) -> None:
        cancelling.withdraw_registrations(Registration.objects.filter(pk=row.pk), user=user)

    def check_undo(self, undoing: Undoing) -> None:
        if undoing.row and undoing.row.holds_seat:
            raise BusinessRuleError(
                "Ses présences ont été clôturées : corrigez-les avec « Saisir les présences »."
            )
        super().check_undo(undoing)

    def undo(self, undoing: Undoing) -> None:
        if not _is_registered_again(undoing.row):
            super().undo(undoing)
            undoing.restore_rows()


class PassSeat(Outcome[Registration]):
    code = "pass"
    label = "Passe à un collègue"
    permission = CHANGE_REGISTRATIONS
    needs_successor = True
    stage = 60

    def is_possible(self, row: Registration, change: Change) -> bool:
        is_unused = replacing.can_be_replaced(row) and not row.marks.exists()
        return is_unused and _is_concerned(row, change)

    def get_details(self, row: Registration, change: Change) -> list[str]:
        payer = employers.get_payer(row)
        if payer is None:
            return []
        if payer.person and payer.invoice_lines:
            return [f"La place reste facturée {elide('à', payer)}, qui n’est pas remboursé par le réseau."]
        documents = [line.invoice for line in payer.invoice_lines] + list(get_documents_in_force(row))
        if documents:
            return [f"À refaire au nom du collègue, automatiquement : {format_list([*map(str, documents)])}."]
        return ["La place sera facturée pour le collègue : vérifiez le prix et le payeur de son inscription."]

    def get_told(self, row: Registration, change: Change) -> Iterable[Model | str | None]:
        told = [*_get_holder(row, change), change.successor]
        payer = employers.get_payer(row)
        if payer and not payer.person:
            told += [_name_reader(get_invoice_recipient(line.invoice)) for line in payer.invoice_lines]
            told += [_name_reader(recipient_for(document)) for document in get_documents_in_force(row)]
        return told

    def apply(self, row: Registration, change: Change, user: User | None) -> dict[str, Any]:
        check_successor(change)
        was_waiting = row.session.registrations.not_withdrawn().filter(person=change.successor).exists()
        replacing.replace_by_staff(registration=row, person=change.successor, user=user)
        return {"was_waiting": was_waiting}

    def check_undo(self, undoing: Undoing) -> None:
        replacement = Registration.objects.filter(replaces=undoing.row).first() if undoing.row else None
        if replacement is None or undoing.result["was_waiting"]:
            raise BusinessRuleError(f"Le collègue garde sa place. {reinstating.REGISTER_AGAIN}.")
        reinstating.check_can_take_back(replacement)

    def undo(self, undoing: Undoing) -> None:
        reinstating.take_back(replacement=undoing.row.replaced_by, user=undoing.user)


class PassSeatToAbsorber(Outcome[Registration]):
    """The seats of a site follow that site, and an invoiced one stays with its invoice."""

    code = "transfer"
    label = "Passe à l’organisation qui l’absorbe"

    def is_possible(self, row: Registration, change: Change) -> bool:
        return row.organisation_id == change.record.pk and not _is_invoiced_to(row, change)

    def get_details(self, row: Registration, change: Change) -> list[str]:
        payer = employers.get_paying_employer(row, [change.record.pk])
        if payer is None:
            return []
        details = [f"Les {euros(row.agreed_price)} seront facturés {elide('à', change.new_organisation)}."]
        if payer.issued_lines:
            details.append("Son devis ou sa convention sera à refaire, depuis la session.")
        return details

    def get_watched_rows(self, row: Registration, change: Change) -> list[QuerySet]:
        return [SignUpRequest.objects.filter(pk=row.order_id or 0), *_watch_seat(row)]

    def apply(self, row: Registration, change: Change, user: User | None) -> dict[str, int]:
        employers.pass_to_absorber(registration=row, absorber=change.new_organisation, user=user)
        return {"documents": _count_documents(row)}

    def check_undo(self, undoing: Undoing) -> None:
        _check_not_issued_since(undoing)


def _is_invoiced_to(row: Registration, change: Change) -> bool:
    payer = employers.get_paying_employer(row, [change.record.pk])
    return bool(payer and payer.invoice_lines)


class KeepSeatOfAbsorbed(Keep):
    label = "Reste à son nom"

    def is_possible(self, row: Registration, change: Change) -> bool:
        return row.organisation_id == change.record.pk

    def get_details(self, row: Registration, change: Change) -> list[str]:
        return ["La facture déjà établie ne change pas."] if _is_invoiced_to(row, change) else []


class KeepMembersPrice(Keep):
    """A price is fixed when the person is told of it."""

    label = "Garde le tarif adhérent"

    def is_possible(self, row: Registration, change: Change) -> bool:
        return row.ticket_type is not None and row.ticket_type.is_for_members

    def get_details(self, row: Registration, change: Change) -> list[str]:
        price = euros(row.agreed_price)
        return [f"Le prix convenu ({price}) ne change pas, sauf avec « Modifier l’inscription »."]
