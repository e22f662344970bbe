"""Services that start, change, end and confirm affiliations."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.people.models import Affiliation, Person, User
from cms.core import audit
from cms.core.dated import check_not_future, ends_after_q, has_ended, today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from association.organisations.models import Organisation

MAX_FUNCTION_LENGTH = Affiliation._meta.get_field("function").max_length


@transaction.atomic
def begin_affiliation(
    *,
    person: Person,
    organisation: Organisation,
    start_on: date,
    function: str = "",
    service: str = "",
    practice_mode: str = "",
    main: bool = False,
    end_on: date | None = None,
    source: str = "",
    user: User | None = None,
) -> Affiliation:
    """Create an affiliation.

    An open-ended affiliation becomes the main one if the person has none. If people add their own
    affiliation, it is flagged for staff to confirm.

    Raises:
        BusinessRuleError: It overlaps one with the same organisation and function, it does not end after it
            starts, or the person died or left before its end.
    """
    person = Person.objects.locked(person)
    if person.has_departed(end_on):
        raise BusinessRuleError(person.departure_message)
    if end_on and end_on <= start_on:
        raise BusinessRuleError("La date de fin doit être postérieure à la date de début.")
    _check_no_overlap(person, organisation, function, start_on, end_on)
    is_open_ended = end_on is None
    if is_open_ended and not person.affiliations.filter(main=True, end_on=None).exists():
        main = True
    if main and is_open_ended:
        person.affiliations.filter(main=True, end_on=None).update(main=False)
    affiliation = Affiliation.objects.create(
        person=person,
        organisation=organisation,
        function=function,
        service=service,
        practice_mode=practice_mode,
        main=main,
        start_on=start_on,
        end_on=end_on,
        source=source,
    )
    if user and user.pk == person.user_id:
        person.require_confirmation(Person.ToConfirm.WORK)
        person.save(update_fields=["to_confirm", "updated_at"])
    _log(affiliation, "people.begin_affiliation", user)
    return affiliation


@transaction.atomic
def end_affiliation(*, affiliation: Affiliation, on: date, user: User | None = None) -> Affiliation:
    """End an affiliation on a day (exclusive). No other affiliation automatically becomes the main one.

    Raises:
        BusinessRuleError: It has already ended by that day, or the day is not after its start.
    """
    person = Person.objects.locked(affiliation.person)
    affiliation = lock_record(affiliation, Affiliation.objects.filter(person=person))
    check_can_end(affiliation, on)
    affiliation.end_on = on
    affiliation.save(update_fields=["end_on"])
    _log(affiliation, "people.end_affiliation", user)
    return affiliation


def check_can_end(affiliation: Affiliation, on: date) -> None:
    if has_ended(affiliation, on):
        raise BusinessRuleError(f"Ce poste est déjà terminé depuis le {affiliation.end_on:%d/%m/%Y}.")
    if on <= affiliation.start_on:
        raise BusinessRuleError(
            f"Ce poste commence le {affiliation.start_on:%d/%m/%Y} : il ne peut pas se terminer avant."
        )


@transaction.atomic
def leave_affiliation(*, affiliation: Affiliation, on: date, user: User | None = None) -> None:
    """End an affiliation on a day (exclusive), or delete it if it would not have started by then."""
    if affiliation.start_on < on:
        end_affiliation(affiliation=affiliation, on=on, user=user)
    else:
        _log(affiliation, "people.end_affiliation", user)
        affiliation.delete()


@transaction.atomic
def reopen_affiliation(
    *, affiliation: Affiliation, ended_on: date, end_on: date | None, user: User | None = None
) -> None:
    """Give back its former end to an affiliation that was ended by mistake.

    If the function has changed since, the affiliation that continues it is reopened instead. It is no longer
    the main one if another has become so.

    Raises:
        BusinessRuleError: It has been given another end since, or the same post was entered again.
    """
    person = Person.objects.locked(affiliation.person)
    posts = Affiliation.objects.filter(person=person)
    post = posts.get(pk=affiliation.pk)
    while post.end_on != ended_on:
        sequels = posts.filter(organisation=post.organisation_id)
        sequel = sequels.filter(start_on=post.end_on).first() if post.end_on else None
        if sequel is None:
            raise BusinessRuleError(
                f"Le poste « {post} » a changé depuis. Ajoutez-le de nouveau s’il le faut."
            )
        post = sequel
    _check_no_overlap(person, post.organisation, post.function, ended_on, end_on, excluding=post)
    post.end_on = end_on
    if end_on is None and posts.filter(main=True, end_on=None).exists():
        post.main = False
    post.save(update_fields=["end_on", "main"])
    _log(post, "people.correct_affiliation", user)


@transaction.atomic
def take_up_post(
    *,
    person: Person,
    organisation: Organisation,
    on: date,
    function: str = "",
    service: str = "",
    main: bool = False,
    user: User | None = None,
) -> Affiliation:
    """Give a person a post with a new employer, and return it. It is the main one if they have no other.

    A post that they already have there is used, if it has this function or none.
    """
    person = Person.objects.locked(person)
    posts = Affiliation.objects.filter(person=person)
    posts_there = posts.filter(ends_after_q(on), organisation=organisation)
    same_posts = posts_there.filter(function__iexact=function) if function else posts_there
    post = same_posts.first() or posts_there.filter(function="").first()
    if post is None:
        return begin_affiliation(
            person=person, organisation=organisation, start_on=on, function=function, service=service,
            main=main, user=user,
        )  # fmt: skip
    values = {"function": function, "service": service}
    if changes := {name: value for name, value in values.items() if value not in ("", getattr(post, name))}:
        post = change_affiliation(affiliation=post, on=on, user=user, **changes)
    becomes_main = main or not posts.filter(main=True, end_on=None).exists()
    if becomes_main and post.end_on is None and not post.main:
        post = set_main_affiliation(affiliation=post, user=user)
    return post


@transaction.atomic
def transfer_affiliation(
    *, affiliation: Affiliation, into: Organisation, on: date, user: User | None = None
) -> None:
    """Continue a post at the organisation that absorbs its own, unless the person already has it there.

    The director of the absorbed organisation does not become that of the other: the function says so.
    """
    start_on = max(on, affiliation.start_on)
    person = affiliation.person
    function = affiliation.function
    posts_there = Affiliation.objects.filter(ends_after_q(start_on), person=person, organisation=into)
    if affiliation.is_director:
        former = f"Ancienne direction – {affiliation.organisation}"[:MAX_FUNCTION_LENGTH]
        function = next((other.function for other in posts_there if other.is_director), former)
    leave_affiliation(affiliation=affiliation, on=on, user=user)
    existing = posts_there.filter(function=function).first()
    if existing is None:
        names = ("service", "practice_mode", "main", "end_on", "source")
        values = {name: getattr(affiliation, name) for name in names}
        begin_affiliation(
            person=person, organisation=into, function=function, start_on=start_on, user=user, **values
        )
    elif affiliation.main and affiliation.end_on is None and existing.end_on is None:
        set_main_affiliation(affiliation=existing, user=user)


@transaction.atomic
def change_affiliation(
    *, affiliation: Affiliation, on: date, user: User | None = None, **changes: str
) -> Affiliation:
    """End an affiliation on a day and return a new one that starts then, with the changes applied.

    If the day is not after the start of the affiliation, the same row is corrected and returned instead.

    Args:
        **changes: New values for `function`, `service` or `practice_mode`.

    Raises:
        BusinessRuleError: Nothing changes, the affiliation has ended, or the result overlaps another one.
    """
    person = Person.objects.locked(affiliation.person)
    affiliation = lock_record(affiliation, Affiliation.objects.filter(person=person))
    changes = {name: value for name, value in changes.items() if getattr(affiliation, name) != value}
    if not changes:
        raise BusinessRuleError("Rien ne change.")
    if has_ended(affiliation, on):
        raise BusinessRuleError("Ce poste est terminé.")
    new_values = {
        name: getattr(affiliation, name) for name in ("function", "service", "practice_mode")
    } | changes
    if on <= affiliation.start_on:
        _check_no_overlap(
            person, affiliation.organisation, new_values["function"], affiliation.start_on,
            affiliation.end_on, excluding=affiliation,
        )  # fmt: skip
        for name, value in changes.items():
            setattr(affiliation, name, value)
        affiliation.save()
        _log(affiliation, "people.correct_affiliation", user)
        return affiliation
    end_on = affiliation.end_on
    affiliation.end_on = on
    affiliation.save(update_fields=["end_on"])
    _check_no_overlap(person, affiliation.organisation, new_values["function"], on, end_on)
    successor = Affiliation.objects.create(
        person=person,
        organisation=affiliation.organisation,
        start_on=on,
        end_on=end_on,
        main=affiliation.main,
        confirmed_on=affiliation.confirmed_on,
        **new_values,
    )
    _log(successor, "people.change_affiliation", user)
    return successor


@transaction.atomic
def set_main_affiliation(*, affiliation: Affiliation, user: User | None = None) -> Affiliation:
    """Make an affiliation the person's main one.

    Raises:
        BusinessRuleError: The affiliation has an end date.
    """
    person = Person.objects.locked(affiliation.person)
    affiliation = lock_record(affiliation, Affiliation.objects.filter(person=person))
    if affiliation.end_on is not None:
        raise BusinessRuleError("Un poste qui se termine ne peut pas être le poste principal.")
    person.affiliations.filter(main=True, end_on=None).update(main=False)
    affiliation.main = True
    affiliation.save(update_fields=["main"])
    _log(affiliation, "people.main_affiliation", user)
    return affiliation


@transaction.atomic
def confirm_affiliations(
    *, person: Person, on: date | None = None, how: str = "space", user: User | None = None
) -> Person:
    """Record the person's yearly confirmation that their details and affiliations are correct.

    Args:
        on: The day of the confirmation, today by default.
        how: "space" (in Mon espace), "paper" or "phone".

    Raises:
        BusinessRuleError: The day is in the future.
    """
    on = on or today()
    check_not_future(on, "La date de confirmation")
    person = Person.objects.locked(person)
    person.affiliations.active(on).update(confirmed_on=on)
    person.profile_confirmed_on = on
    person.save(update_fields=["profile_confirmed_on"])
    audit.record(person, "people.confirm_profile", user=user, data={"on": on.isoformat(), "how": how})
    return person


def _check_no_overlap(
    person: Person,
    organisation: Organisation,
    function: str,
    start_on: date,
    end_on: date | None,
    *,
    excluding: Affiliation | None = None,
) -> None:
    """Raise BusinessRuleError if the person already has this function there during part of the period."""
    overlapping = person.affiliations.filter(organisation=organisation, function=function)
    overlapping = overlapping.filter(ends_after_q(start_on))
    if end_on:
        overlapping = overlapping.filter(start_on__lt=end_on)
    if excluding is not None:
        overlapping = overlapping.exclude(pk=excluding.pk)
    if overlapping.exists():
        raise BusinessRuleError("Ce poste est déjà enregistré pour ces dates.")


def _log(affiliation: Affiliation, action: str, user: User | None) -> None:
    audit.record(
        affiliation.person,
        action,
        user=user,
        data={"affiliation": affiliation.pk, "organisation": affiliation.organisation_id},
    )
