"""Services for online applications: anyone submits one, an e-mailed link confirms it, staff review it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from association.membership.joining.rules.applications import (
    APPLICATION_TRANSITIONS,
    ERASED_CONTACT_EMAIL,
    ApplicationAction,
    hash_reviewed_values,
    is_action_allowed,
)
from association.membership.joining.services import applicant_representatives
from association.membership.models import Application, College, FoundingText
from association.membership.services.memberships import apply_for_membership, set_territorial_network
from association.organisations.models import Department, Organisation
from association.organisations.rules.places import get_postcode_department
from cms.core import audit
from cms.core.cleaners import canonical_email
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.links.tokens import PersonalLink
from cms.mail.mailbox_limits import check_mailbox_limit
from cms.mail.services import queue_email

if TYPE_CHECKING:
    from association.people.models import Person, User


#: The `source` of an organisation created from an application.
APPLICATION_SOURCE = "Candidature en ligne"
SUBMITTED_FIELDS: tuple[str, ...] = (
    "name", "type", "finess", "siret", "street", "address_extra", "postcode", "city", "college", "joining",
    "network", "contact_first_name", "contact_last_name", "contact_function", "contact_email",
    "contact_phone", "holder_first_name", "holder_last_name", "holder_function", "holder_email",
    "deputy_first_name", "deputy_last_name", "deputy_function", "deputy_email", "billing_email",
    "training_email", "message",
)  # fmt: skip
#: The fields that an application and an organisation have in common.
COMPARED_FIELDS = ("name", "type", "finess", "siret", "street", "address_extra", "postcode", "city")
#: A correction may change any field except the contact's e-mail address, which has been confirmed.
CORRECTABLE_FIELDS = tuple(name for name in SUBMITTED_FIELDS if name != "contact_email")


@transaction.atomic
def apply_online(
    *,
    values: Mapping[str, Any],
    texts: Collection[FoundingText],
    organisation: Organisation | None = None,
    is_visitors_first: bool = False,
) -> Application:
    """Save an application, and e-mail its contact the link to confirm and track it.

    The outcome never reveals whether the organisation is already known, a member or a candidate.

    Args:
        values: The form's cleaned values for SUBMITTED_FIELDS.
        texts: The versions of the founding texts that the applicant accepts.
        organisation: The existing organisation that the applicant claims to be.
        is_visitors_first: Whether this is the visitor's first application in the hour. It is exempt from the
            hourly limit, so that someone who floods the form blocks only themselves.

    Raises:
        BusinessRuleError: The mailbox is over its limit, or the site has received
            settings.MAX_APPLICATIONS_PER_HOUR applications in the last hour.
    """
    now = timezone.now()
    address = canonical_email(values["contact_email"])
    last_hour = Application.objects.filter(created_at__gte=now - timedelta(hours=1))
    if not is_visitors_first and last_hour.count() >= settings.MAX_APPLICATIONS_PER_HOUR:
        raise BusinessRuleError(
            "Le réseau reçoit trop de demandes en ce moment : la vôtre n’est pas enregistrée. "
            "Renvoyez-la dans une heure, ou écrivez au réseau."
        )
    check_mailbox_limit(purpose="membership.application_link", address=address)
    submitted = {name: values.get(name) for name in SUBMITTED_FIELDS if values.get(name) not in (None, "")}
    application = Application.objects.create(
        organisation=organisation, **submitted | {"contact_email": address}
    )
    application.texts.set(texts)
    _log(application, "membership.apply_online", None, {"texts": [text.pk for text in texts]})
    _email_contact(
        application,
        "membership.application_link",
        "association/membership/joining/emails/application_received.html",
    )
    return application


class ApplicationLink(PersonalLink):
    """The link through which an applicant tracks an application, valid until its contact is erased."""

    purpose = "membership.application"
    url_name = "follow_application"

    @classmethod
    def get_queryset(cls) -> QuerySet[Application]:
        applications = Application.objects.select_related("membership", "type", "college")
        return applications.exclude(contact_email=ERASED_CONTACT_EMAIL)

    def get_required_email(self) -> str:
        return self.target.contact_email


@transaction.atomic
def confirm(*, application: Application) -> Application:
    """Mark the contact's e-mail address as confirmed. Confirming it again has no effect.

    Raises:
        BusinessRuleError: The application is already accepted, refused or withdrawn.
    """
    application = lock_record(application)
    if application.confirmed_at and not application.is_over:
        return application
    check_action_allowed(application, ApplicationAction.CONFIRM)
    application.confirmed_at = timezone.now()
    return _apply_transition(application, ApplicationAction.CONFIRM, "membership.confirm_application", None)


@transaction.atomic
def correct(*, application: Application, values: Mapping[str, object]) -> Application:
    """Save the applicant's corrections. Raise BusinessRuleError if staff have not requested any."""
    application = lock_record(application)
    check_action_allowed(application, ApplicationAction.CORRECT)
    changes = {}
    for name in CORRECTABLE_FIELDS:
        old = getattr(application, name)
        empty_value = None if name in ("type", "college") else ""
        new = values.get(name) or empty_value
        if old != new:
            changes[name] = [old, new]
            setattr(application, name, new)
    return _apply_transition(
        application, ApplicationAction.CORRECT, "membership.correct_application", None, changes=changes
    )


@transaction.atomic
def withdraw(*, application: Application) -> Application:
    """Withdraw an application. Raise BusinessRuleError if it is already accepted, refused or withdrawn."""
    application = lock_record(application)
    check_action_allowed(application, ApplicationAction.WITHDRAW)
    return _apply_transition(application, ApplicationAction.WITHDRAW, "membership.withdraw_application", None)


@transaction.atomic
def ask_correction(*, application: Application, answer: str, user: User) -> Application:
    """E-mail the contact a request to correct the application.

    Raises:
        BusinessRuleError: The application is not awaiting review, or its contact has been erased.
    """
    application = lock_record(application)
    check_action_allowed(application, ApplicationAction.ASK_CORRECTION)
    application = _record_staff_answer(
        application, ApplicationAction.ASK_CORRECTION, "membership.ask_correction", answer, user
    )
    _email_contact(
        application,
        "membership.application_correction",
        "association/membership/joining/emails/application_correction.html",
    )
    return application


@transaction.atomic
def refuse(*, application: Application, answer: str, user: User) -> Application:
    """Refuse an application before it reaches the board, and e-mail the reason to its contact.

    Raises:
        BusinessRuleError: The application is unconfirmed (no e-mail is sent), or is already accepted, refused
            or withdrawn.
    """
    application = lock_record(application)
    check_action_allowed(application, ApplicationAction.REFUSE)
    application = _record_staff_answer(
        application, ApplicationAction.REFUSE, "membership.refuse_application", answer, user
    )
    _email_contact(
        application,
        "membership.application_refused",
        "association/membership/joining/emails/application_refused.html",
    )
    return application


def get_review_snapshot(application: Application, organisation: Organisation | None) -> str:
    """Return a string that identifies the data a reviewer is shown before accepting an application.

    It is the organisation's primary key (or "new"), a colon, and a hash of the values of both records.
    """
    submitted = {name: application.serializable_value(name) for name in SUBMITTED_FIELDS}
    recorded = {}
    if organisation:
        recorded = {
            name: organisation.serializable_value(name) for name in ("display_name", *COMPARED_FIELDS)
        }
    return f"{organisation.pk if organisation else 'new'}:{hash_reviewed_values(submitted, recorded)}"


@transaction.atomic
def accept(
    *,
    application: Application,
    seen: str,
    organisation: Organisation | None = None,
    college: College | None = None,
    on: date | None = None,
    holder: Person | None = None,
    deputy: Person | None = None,
    user: User | None = None,
) -> Application:
    """Turn an application into a candidate membership, with its organisation and representatives.

    Args:
        seen: The get_review_snapshot() of what the reviewer was shown.
        organisation: An existing organisation, or None to create one from the application.
        college: Defaults to the college that the applicant requested.
        on: The application date to record. It defaults to the day of submission.
        holder: An existing person to appoint as main representative, or None to create one.
        deputy: The same, for the deputy.

    Returns:
        The application, with its `membership` set.

    Raises:
        BusinessRuleError: The application's state does not allow it, the data has changed since it was shown,
            a FINESS or SIRET number belongs to another organisation, or creating the membership or appointing
            a representative is refused.
    """
    application = lock_record(application)
    check_action_allowed(application, ApplicationAction.ACCEPT)
    if organisation:
        organisation = lock_record(organisation)
    _check_snapshot_is_current(application, organisation, seen)
    organisation = organisation or _create_organisation(application)
    on = on or timezone.localdate(application.created_at)
    membership = apply_for_membership(
        organisation=organisation, college=college or application.college, on=on, user=user
    )
    if application.joining == Application.Joining.NETWORK:
        set_territorial_network(membership=membership, territorial_network=application.network, user=user)
    applicant_representatives.designate_from_application(
        application, organisation, holder=holder, deputy=deputy, user=user
    )
    application.organisation = organisation
    application.membership = membership
    application.answer = ""
    application.decided_by = user
    application.decided_at = timezone.now()
    return _apply_transition(
        application,
        ApplicationAction.ACCEPT,
        "membership.accept_application",
        user,
        {"membership": membership.pk, "organisation": organisation.pk},
    )


def _check_snapshot_is_current(
    application: Application, organisation: Organisation | None, seen: str
) -> None:
    current = get_review_snapshot(application, organisation)
    if seen == current:
        return
    if seen.partition(":")[0] == current.partition(":")[0]:
        raise BusinessRuleError(
            "La candidature ou la fiche a été modifiée entre-temps. La candidature n’a pas été transmise : "
            "vérifiez les nouvelles valeurs."
        )
    if organisation:
        raise BusinessRuleError(
            f"Vous rattachez la candidature à « {organisation} » : comparez sa fiche avec les informations "
            "saisies, puis confirmez."
        )
    raise BusinessRuleError(
        "Une nouvelle fiche sera créée : relisez les informations saisies, puis confirmez."
    )


def _create_organisation(application: Application) -> Organisation:
    """Create the organisation from the application. Refuse if its FINESS or SIRET number is taken."""
    for field in ("finess", "siret"):
        number = getattr(application, field)
        if not number:
            continue
        existing = Organisation.objects.filter(**{field: number}).first()
        if existing:
            raise BusinessRuleError(
                f"Le n° {field.upper()} {number} est déjà celui de « {existing} » : "
                "rattachez la candidature à cette organisation."
            )
    code = get_postcode_department(application.postcode)
    organisation = Organisation(
        name=application.name,
        type=application.type,
        finess=application.finess or None,
        siret=application.siret or None,
        street=application.street,
        address_extra=application.address_extra,
        postcode=application.postcode,
        city=application.city,
        department=Department.objects.filter(code=code).first(),
        source=APPLICATION_SOURCE,
        source_date=timezone.localdate(application.created_at),
    )
    organisation.prepare_for_save()
    try:
        organisation.full_clean(exclude=["slug"])
    except ValidationError as error:
        raise BusinessRuleError(" ".join(error.messages)) from None
    organisation.save()
    return organisation


def check_action_allowed(application: Application, action: ApplicationAction) -> None:
    """Raise BusinessRuleError if an application does not allow an action."""
    if action == ApplicationAction.ASK_CORRECTION and not application.has_contact:
        raise BusinessRuleError(
            "Le contact de cette candidature a été effacé : personne ne peut la corriger."
        )
    if is_action_allowed(application.state, action):
        return
    if application.state == Application.State.UNCONFIRMED:
        raise BusinessRuleError(
            "Le contact n’a pas encore confirmé son adresse e-mail. Attendez sa confirmation."
        )
    raise BusinessRuleError(
        f"Cette candidature est maintenant « {application.get_state_display().lower()} »."
    )


def _record_staff_answer(
    application: Application, transition: ApplicationAction, action: str, answer: str, user: User
) -> Application:
    application.answer = answer.strip()
    application.decided_by = user
    application.decided_at = timezone.now()
    return _apply_transition(
        application, transition, action, user, changes={"answer": [None, application.answer]}
    )


def _apply_transition(
    application: Application,
    transition: ApplicationAction,
    action: str,
    user: User | None,
    data: dict | None = None,
    changes: dict | None = None,
) -> Application:
    """Save the state that a transition leads to, and add `action` to the audit log."""
    before = application.get_state_display()
    application.state = APPLICATION_TRANSITIONS[transition].target
    application.save()
    _log(application, action, user, {"from": before, **(data or {})}, changes)
    return application


def _log(
    application: Application,
    action: str,
    user: User | None,
    data: dict | None = None,
    changes: dict | None = None,
) -> None:
    audit.record(application, action, user=user, data=data, changes=changes)


def _email_contact(application: Application, kind: str, template: str) -> None:
    if not application.has_contact:
        return
    queue_email(
        kind=kind,
        to=application.contact_email,
        template=template,
        context={"application": application, "token": ApplicationLink(application).token},
        recipient=application,
    )
