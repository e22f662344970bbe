"""Services for change proposals: a representative proposes, and staff accept or decline each field.

Staff never overwrite a value that they have not seen.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import TYPE_CHECKING

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from association.membership.confirmations.proposal_fields import (
    CONTACTS_FIELD_NAME,
    ProposedValue,
    clean_proposed_values,
    format_proposal_value,
    get_current_field_values,
    get_proposal_field_label,
    sort_field_names,
)
from association.membership.confirmations.rules import (
    ProposedChange,
    build_proposed_changes,
    diff_values,
    get_changes_to_apply,
    hash_proposed_changes,
)
from association.membership.models import ChangeProposal
from association.membership.representatives.services import get_organisation_recipient
from association.organisations.models import Organisation, OrganisationContact
from association.organisations.territory import find_department
from association.people.organisation_links import get_page_url, send_copies
from association.people.recipients import Recipient
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from cms.core.locks import lock_record
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.people.models import User


State = ChangeProposal.State
REPRESENTATIVE_PROPOSAL_PENDING = (
    "Un représentant a déjà proposé une modification. Vous pourrez corriger la fiche dès que le réseau aura "
    "répondu. Si c’est urgent, répondez à l’e-mail qui contenait votre lien."
)


@transaction.atomic
def propose(
    *, organisation: Organisation, values: Mapping[str, ProposedValue], comment: str = "", user: User
) -> ChangeProposal:
    """Create a change proposal for an organisation that the user represents.

    Args:
        values: The wanted values by field name, for PROPOSABLE_FIELDS and CONTACTS_FIELD_NAME. Unchanged
            values are ignored.

    Raises:
        BusinessRuleError: The user does not represent the organisation today, a value is invalid, nothing
            changes, or another proposal is pending.
    """
    organisation = lock_record(organisation)
    _check_is_representative(organisation, user)
    if organisation.proposals.waiting().exists():
        raise BusinessRuleError(
            "Une proposition attend déjà la réponse du réseau : corrigez-la, ou retirez-la."
        )
    proposal = ChangeProposal.objects.create(
        organisation=organisation,
        proposed_by=user,
        values=_diff_with_organisation(organisation, values),
        comment=comment.strip(),
    )
    _log(proposal, "membership.propose", user)
    return proposal


class NoChangeError(BusinessRuleError):
    """The error raised when the proposed values are the same as the recorded ones."""


@transaction.atomic
def propose_by_link(
    *, organisation: Organisation, values: Mapping[str, ProposedValue], comment: str = "", author: str = ""
) -> ChangeProposal:
    """Create a change proposal from a personal link, which takes the place of a signed-in user.

    Staff review one proposal at a time. So if one made through a link is pending, its values are replaced and
    the comment is appended to it.

    Args:
        comment: A message to staff, which may be the whole proposal: a new director, for example.
        author: The name or address of whoever the link was sent to. It ends the comment.

    Raises:
        NoChangeError: Nothing changes, and there is no comment.
        BusinessRuleError: A value is invalid, or a signed-in representative's proposal is pending, which a
            link may not alter.
    """
    organisation = lock_record(organisation)
    comment = comment.strip()
    try:
        changes = _diff_with_organisation(organisation, values)
    except NoChangeError:
        if not comment:
            raise
        changes = {}
    waiting = organisation.proposals.waiting().select_for_update(of=("self",)).first()
    if waiting and waiting.proposed_by_id:
        raise BusinessRuleError(REPRESENTATIVE_PROPOSAL_PENDING)
    proposal = waiting or ChangeProposal(organisation=organisation)
    proposal.values = changes
    signature = f"Envoyé par {author}." if author else ""
    for text in (comment, signature):
        if text not in proposal.comment:
            proposal.comment = f"{proposal.comment}\n{text}".strip()
    proposal.save()
    _log(proposal, "membership.edit_proposal" if waiting else "membership.propose", None)
    return proposal


@transaction.atomic
def add_message(*, organisation: Organisation, text: str) -> None:
    """Leave staff a message about an organisation, in its pending proposal or in a new one without values."""
    organisation = lock_record(organisation)
    waiting = organisation.proposals.waiting().first()
    proposal = waiting or ChangeProposal(organisation=organisation)
    if text not in proposal.comment:
        proposal.comment = f"{proposal.comment}\n{text}".strip()
        proposal.save()
        _log(proposal, "membership.edit_proposal" if waiting else "membership.propose", None)


@transaction.atomic
def revise(
    *, proposal: ChangeProposal, values: Mapping[str, ProposedValue], comment: str = "", user: User
) -> ChangeProposal:
    """Edit a pending proposal. The user becomes its author and will receive the answer.

    Raises:
        BusinessRuleError: The proposal is no longer pending, the user does not represent the organisation, a
            value is invalid, or nothing changes.
    """
    proposal = _lock_pending_proposal(proposal)
    _check_is_representative(proposal.organisation, user)
    proposal.values = _diff_with_organisation(proposal.organisation, values)
    proposal.comment = comment.strip()
    proposal.proposed_by = user
    proposal.save(update_fields=["values", "comment", "proposed_by"])
    _log(proposal, "membership.edit_proposal", user)
    return proposal


@transaction.atomic
def withdraw(*, proposal: ChangeProposal, user: User) -> ChangeProposal:
    """Withdraw a pending proposal.

    Raises:
        BusinessRuleError: The proposal is no longer pending, or the user does not represent the organisation.
    """
    proposal = _lock_pending_proposal(proposal)
    _check_is_representative(proposal.organisation, user)
    proposal.state = State.WITHDRAWN
    proposal.save(update_fields=["state"])
    _log(proposal, "membership.withdraw_proposal", user)
    return proposal


@transaction.atomic
def decide(
    *, proposal: ChangeProposal, accepted: Iterable[str], seen: str, answer: str = "", user: User
) -> ChangeProposal:
    """Accept some, all or none of a proposal's fields, decline the others, and notify its author.

    The accepted values are saved on the organisation. A new postcode also updates its department.

    Args:
        accepted: The names of the accepted fields.
        seen: The hash_proposed_changes() of what the reviewer was shown.
        answer: The explanation sent to the author. It is required if any field is declined.

    Raises:
        BusinessRuleError: The proposal is no longer pending, a value has changed since it was shown, the
            explanation is missing, or a value is no longer valid.
    """
    proposal = _lock_pending_proposal(proposal)
    accepted = sort_field_names(proposal.values.keys() & set(accepted))
    answer = answer.strip()
    if len(accepted) < len(proposal.values) and not answer:
        raise BusinessRuleError(
            "Indiquez au représentant pourquoi les modifications non cochées sont refusées."
        )
    proposed = build_proposed_changes(proposal.values, get_current_field_values(proposal.organisation))
    if seen != hash_proposed_changes(proposed):
        raise BusinessRuleError(
            "La proposition ou la fiche a été modifiée entre-temps. Vérifiez les nouvelles valeurs avant de "
            "décider."
        )
    changes = _apply(proposal.organisation, get_changes_to_apply(proposed, accepted))
    if changes:
        data = {"proposal": proposal.pk}
        audit.record(
            proposal.organisation, "membership.apply_proposal", user=user, data=data, changes=changes
        )
    proposal.state = get_decided_state(proposal.values, accepted)
    proposal.accepted = accepted
    proposal.answer = answer
    proposal.decided_by = user
    proposal.decided_at = timezone.now()
    proposal.save(update_fields=["state", "accepted", "answer", "decided_by", "decided_at"])
    _log(proposal, "membership.decide_proposal", user)
    _notify_author(proposal)
    return proposal


def get_decided_state(values: Collection[str], accepted: Collection[str]) -> ChangeProposal.State:
    """Return the state of a proposal, given its fields and those that are accepted."""
    if len(accepted) == len(values):
        return State.ACCEPTED
    return State.PARTLY if accepted else State.DECLINED


def get_proposed_changes(proposal: ChangeProposal) -> list[ProposedChange]:
    """Return the changes of a proposal, compared with the organisation's current values."""
    return build_proposed_changes(proposal.values, get_current_field_values(proposal.organisation))


def check_pending(proposal: ChangeProposal) -> None:
    """Raise BusinessRuleError if a proposal has already been decided or withdrawn."""
    state = proposal.get_state_display().lower()
    if proposal.decided_at:
        by_author = f" par {proposal.decided_by}" if proposal.decided_by else ""
        day = timezone.localtime(proposal.decided_at)
        raise BusinessRuleError(
            f"Cette proposition a déjà reçu sa réponse : {state}{by_author} le {day:%d/%m/%Y}."
        )
    if not proposal.is_waiting:
        raise BusinessRuleError(f"Cette proposition n’attend plus de réponse : {state} par le représentant.")


def _diff_with_organisation(
    organisation: Organisation, values: Mapping[str, ProposedValue]
) -> dict[str, list]:
    """Clean the values and return {field name: [current value, wanted value]} for those that differ."""
    present = get_current_field_values(organisation)
    try:
        wanted = clean_proposed_values({name: value for name, value in values.items() if name in present})
    except ValidationError as error:
        errors = [
            f"{get_proposal_field_label(name).capitalize()} : {texts[0]}"
            for name, texts in error.message_dict.items()
        ]
        raise BusinessRuleError(" ".join(errors)) from None
    changes = diff_values(present, wanted)
    # Ignore a stored value that differs only by normalisation, such as the spaces in a phone number.
    changes = {name: pair for name, pair in changes.items() if not _is_same_once_cleaned(name, *pair)}
    if not changes:
        raise NoChangeError("Aucune modification : ces valeurs sont déjà enregistrées.")
    return changes


def _is_same_once_cleaned(name: str, present: ProposedValue, wanted: ProposedValue) -> bool:
    try:
        return clean_proposed_values({name: present})[name] == wanted
    except ValidationError:
        return False


def _apply(organisation: Organisation, changes: Mapping[str, list]) -> dict[str, list]:
    """Save {field name: [current value, new value]} on the organisation.

    Returns:
        The changes formatted for the audit log, including any resulting change of department.
    """
    logged = {
        name: [", ".join(format_proposal_value(name, old)), ", ".join(format_proposal_value(name, new))]
        for name, (old, new) in changes.items()
    }
    for name, (_, new) in changes.items():
        if name == CONTACTS_FIELD_NAME:
            _replace_contacts(organisation, new)
        else:
            setattr(organisation, name, new)
    if "postcode" in changes:
        logged |= _update_department(organisation)
    if not changes:
        return {}
    fields = [name for name in changes if name != CONTACTS_FIELD_NAME]
    try:
        organisation.clean_fields(
            exclude=[field.name for field in organisation._meta.concrete_fields if field.name not in fields]
        )
    except ValidationError as error:
        raise BusinessRuleError(" ".join(error.messages)) from None
    organisation.save()
    return logged


def _update_department(organisation: Organisation) -> dict[str, list]:
    """Set the department from the postcode, if it is a known one, and return the change for the log."""
    department = find_department(organisation.postcode)
    if department is None or department.pk == organisation.department_id:
        return {}
    before = organisation.department
    organisation.department = department
    return {"department": [before, department]}


def _replace_contacts(organisation: Organisation, contacts: Iterable[dict]) -> None:
    OrganisationContact.objects.filter(organisation=organisation).delete()
    OrganisationContact.objects.bulk_create(
        OrganisationContact(organisation=organisation, sort_order=rank, **contact)
        for rank, contact in enumerate(contacts)
    )


def _notify_author(proposal: ChangeProposal) -> None:
    """E-mail the author of a proposal what was accepted, what was declined, and why.

    The answer to a proposal made through a link goes to the organisation's current recipient.
    """
    user = proposal.proposed_by
    person = getattr(user, "person", None)
    if user is None:
        recipient = get_organisation_recipient(proposal.organisation)
    elif not user.is_active:
        recipient = None
    elif person:
        recipient = Recipient(person.preferred_email or user.email, person.formal_name, person)
    else:
        recipient = Recipient(user.email, str(user), None)
    if recipient:
        _send_decision_email(proposal, recipient)


def format_field_labels(names: Iterable[str]) -> str:
    """Return the French names of some fields of a proposal as an enumeration, or ""."""
    labels = [get_proposal_field_label(name) for name in names]
    return format_list(labels) if labels else ""


def _send_decision_email(proposal: ChangeProposal, recipient: Recipient) -> None:
    organisation = proposal.organisation
    declined = sort_field_names(proposal.values.keys() - set(proposal.accepted))
    template = "association/membership/confirmations/emails/proposal_answer.html"
    context = {
        "proposal": proposal,
        "name": recipient.name,
        "accepted": format_field_labels(proposal.accepted),
        "declined": format_field_labels(declined),
    }
    page_url = "" if proposal.proposed_by else get_page_url(organisation, recipient.reader)
    message = queue_email(
        kind="membership.proposal_answer",
        to=recipient.address,
        template=template,
        context=context | {"organisation_page_url": page_url},
        recipient=recipient.record,
        key=f"membership.proposal:{proposal.pk}",
    )
    send_copies(
        message, organisation=organisation, template=template, context=context, addressee=recipient.name
    )


def _lock_pending_proposal(proposal: ChangeProposal) -> ChangeProposal:
    """Lock the organisation, then lock and reload the proposal. Raise BusinessRuleError if not pending."""
    organisation = lock_record(proposal.organisation)
    proposal = lock_record(proposal)
    check_pending(proposal)
    proposal.organisation = organisation
    return proposal


def _check_is_representative(organisation: Organisation, user: User) -> None:
    if not Organisation.objects.visible_to(user).filter(pk=organisation.pk).exists():
        raise BusinessRuleError("Vous ne représentez pas cette organisation aujourd’hui.")


def _log(proposal: ChangeProposal, action: str, user: User | None) -> None:
    audit.record(proposal, action, user=user, data={"organisation": proposal.organisation_id})
