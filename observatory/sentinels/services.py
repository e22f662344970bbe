"""Services for sentinel surveys."""

from __future__ import annotations

from collections import defaultdict
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction
from django.db.models import Q

from association.records.names import normalize_for_search
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from cms.mail.services import queue_email
from cms.requests import services as requests
from cms.requests.kinds import get_kind
from cms.requests.sending import mark_sent
from cms.site.editorial.models import Crisis
from observatory.models import Answer, Cycle, Difficulty, ObservatoryPage, ObservatorySettings, Sentinel
from observatory.notifications import notify_observatory_team
from observatory.sentinels import rules

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


# Running a cycle: opening, asking newcomers, and notifying the team of calls to make.

NO_SENTINEL_MESSAGE = "Aucune sentinelle n’est encore nommée."


def get_sentinels_by_organisation() -> dict[int, list[Sentinel]]:
    """Return the serving sentinels by organisation primary key, the correspondent before the deputy."""
    sentinels = defaultdict(list)
    for sentinel in (
        Sentinel.objects.in_office()
        .select_related("person", "organisation")
        .prefetch_related("person__emails")
    ):
        sentinels[sentinel.organisation_id].append(sentinel)
    return sentinels


def get_next_opening_date() -> date | None:
    """Return the date on which the next cycle opens automatically, or None if surveys are paused."""
    in_crisis = Crisis.objects.filter(state=Crisis.State.ON).exists()
    cadence = ObservatorySettings.Cadence.FORTNIGHTLY if in_crisis else ObservatorySettings.current().cadence
    last_on = Cycle.objects.values_list("opened_on", flat=True).first()
    return rules.compute_next_opening_date(last_on, cadence, today())


def get_opening_error() -> str:
    """Return, in French, why no cycle can be opened today, or "" if one can."""
    latest = Cycle.objects.first()
    if latest:
        awaits_answers = not latest.closed_on and today() <= latest.due_on
        if latest.opened_on >= today() or awaits_answers:
            reason = "date d’aujourd’hui" if latest.closed_on else "attend encore ses réponses"
            return f"L’{str(latest).lower()} {reason}."
    return "" if Sentinel.objects.in_office().exists() else NO_SENTINEL_MESSAGE


@transaction.atomic
def open_cycle(*, user: User | None = None) -> Cycle:
    """Close the previous cycle, open another, and survey every organisation that has a sentinel.

    Raises:
        BusinessRuleError: get_opening_error() gives a reason.
    """
    ObservatorySettings.locked()
    if reason := get_opening_error():
        raise BusinessRuleError(reason)
    if previous := Cycle.objects.current():
        requests.close(kind=get_kind(Answer), campaign=previous, user=user)
    cycle = Cycle.objects.create(due_on=today() + rules.DURATION)
    audit.record(cycle, "observatory.open_cycle", user=user)
    _ask_newcomers(cycle, user)
    return cycle


def _ask_newcomers(cycle: Cycle, user: User | None = None) -> None:
    kind = get_kind(Answer)
    if missing := requests.build_missing_requests(kind, cycle):
        requests.ask(kind=kind, campaign=cycle, requests=missing, user=user)


def get_awaited_answer(sentinel: Sentinel) -> Answer | None:
    return get_kind(Answer).get_awaited().filter(organisation=sentinel.organisation_id).first()


@transaction.atomic
def send_survey(*, sentinel: Sentinel, spares_deputy: bool = False) -> None:
    """E-mail one sentinel the survey that their organisation has yet to answer, if there is one.

    Args:
        spares_deputy: Whether to write only to the first of the organisation's recipients.
    """
    kind = get_kind(Answer)
    answer = get_awaited_answer(sentinel)
    if answer is None:
        return
    recipients = kind.get_recipients([answer])[answer.pk]
    for recipient in recipients:
        is_first = recipient in kind.get_first_recipients(recipients)
        if recipient.record == sentinel.person and (is_first or not spares_deputy):
            kind.send_email(answer, recipient)
            # An e-mail to the deputy alone must not cost the correspondent a reminder.
            if is_first:
                mark_sent(kind, [answer])


@transaction.atomic
def run_survey_schedule() -> None:
    """Open a cycle that is due, and ask the organisations that have gained a sentinel.

    The team is notified when it is time to telephone, and when the synthesis is due.
    """
    ObservatorySettings.locked()
    if get_next_opening_date() == today() and not get_opening_error():
        open_cycle()
    cycle = Cycle.objects.awaiting_synthesis()
    if cycle is None:
        return
    if today() > cycle.due_on:
        if today() <= cycle.due_on + rules.SYNTHESIS_PERIOD:
            _notify_team(cycle, "observatory/sentinels/emails/synthesis.html")
    elif not cycle.closed_on:
        _ask_newcomers(cycle)
        if today() >= cycle.calls_start_on and cycle.count_silent():
            _notify_team(cycle, "observatory/sentinels/emails/calls.html")


def _notify_team(cycle: Cycle, template: str) -> None:
    """Send a notice once for each deadline that a cycle has had."""
    is_moved = cycle.due_on != cycle.opened_on + rules.DURATION
    key = f"{cycle.pk}:{cycle.due_on}" if is_moved else cycle.pk
    notify_observatory_team(template, {"cycle": cycle, "silent": cycle.count_silent()}, key=key)


# Answers, given through the link or by telephone.

Severity = Difficulty.Severity


def get_unresolved_difficulties(cycle: Cycle, organisation: Organisation) -> dict[str, Difficulty]:
    """Return, by theme, the unresolved difficulties in an organisation's last answer before this cycle."""
    earlier = Answer.objects.filter(organisation=organisation, cycle__opened_on__lt=cycle.opened_on)
    last = earlier.exclude(answered_at=None).order_by("-cycle__opened_on").first()
    if last is None:
        return {}
    unresolved = last.difficulties.exclude(severity=Severity.SOLVED)
    return {difficulty.theme: difficulty for difficulty in unresolved}


@transaction.atomic
def record_answer(
    *,
    cycle: Cycle,
    organisation: Organisation,
    reported: dict[str, tuple[int, str]],
    sentinel: Sentinel | None = None,
    user: User | None = None,
) -> Answer:
    """Record an organisation's answer to a cycle, replacing any earlier one.

    The coordinator is notified once of each severe difficulty.

    Args:
        reported: (severity, text) by theme. Empty means nothing to report. An unresolved difficulty that is
            left out is marked as solved.
        sentinel: The sentinel who answered through their link.
        user: The staff member who took the answer by telephone.

    Raises:
        BusinessRuleError: The cycle is closed, or the request was withdrawn.
    """
    settings = ObservatorySettings.locked()
    answer, _ = Answer.objects.get_or_create(cycle=cycle, organisation=organisation)
    answer = requests.lock_request(answer)
    requests.check_can_answer(answer)
    requests.set_answered(answer, noted_by=user)
    answer.sentinel = sentinel
    answer.save()
    unresolved = get_unresolved_difficulties(cycle, organisation)
    reported = dict.fromkeys(unresolved, (Severity.SOLVED, "")) | reported
    omitted = answer.difficulties.exclude(theme__in=reported)
    # A difficulty that the coordinator or an authority was notified of is marked as solved, not deleted.
    omitted.filter(Q(was_severe=True) | Q(forwardings__isnull=False)).update(severity=Severity.SOLVED)
    omitted.filter(was_severe=False, forwardings=None).delete()
    for theme, (severity, text) in reported.items():
        values = {"severity": severity, "text": text, "is_ongoing": theme in unresolved}
        if severity == Severity.SEVERE:
            values["was_severe"] = True
        difficulty, _ = Difficulty.objects.update_or_create(answer=answer, theme=theme, defaults=values)
        if severity == Severity.SEVERE:
            context = {"difficulty": difficulty, "answer": answer}
            notify_observatory_team(
                "observatory/sentinels/emails/severe.html",
                context,
                key=f"{answer.pk}:{theme}",
                also=settings.coordinator_email,
            )
    audit.record(answer, "observatory.answer", user=user)
    return answer


def record_unanswered_call(*, answer: Answer) -> None:
    """Record that staff telephoned the organisation today and reached nobody."""
    Answer.objects.filter(pk=answer.pk, answered_at=None).update(called_on=today())


# Appointing, replacing and removing sentinels.


@transaction.atomic
def appoint_sentinel(
    *, organisation: Organisation, person: Person, role: str, user: User | None = None
) -> Sentinel:
    """Appoint a person as a sentinel from today, and notify them.

    This ends the appointment of whoever had the role, and the person's other role in that organisation.

    Raises:
        BusinessRuleError: The person already has the role, has left the network, or opened an account that
            nobody has verified.
    """
    ObservatorySettings.locked()
    sentinels = Sentinel.objects.filter(organisation=organisation)
    if sentinels.open().filter(person=person, role=role).exists():
        raise BusinessRuleError(f"{person} a déjà ce rôle pour « {organisation} ».")
    if person.departed_on:
        raise BusinessRuleError(f"{person} ne participe plus à la vie du réseau.")
    if person.may_be_impostor:
        raise BusinessRuleError(person.unverified_identity_message)
    for leaving in sentinels.open():
        if leaving.role == role or leaving.person_id == person.pk:
            end_sentinel_role(sentinel=leaving, user=user)
    sentinels.filter(role=role).update(successor_name="", successor_email="")
    sentinel = Sentinel.objects.create(organisation=organisation, person=person, role=role)
    audit.record(sentinel, "wagtail.create", user=user)
    if person.preferred_email:
        queue_email(
            kind="observatory.welcome",
            to=person.preferred_email,
            template="observatory/sentinels/emails/welcome.html",
            context={"sentinel": sentinel},
            recipient=person,
        )
    cycle = Cycle.objects.current()
    if cycle and today() <= cycle.due_on:
        send_survey(sentinel=sentinel, spares_deputy=today() < cycle.due_on - rules.REMINDER_NOTICE)
        _ask_newcomers(cycle, user)
    return sentinel


def check_in_office(sentinel: Sentinel) -> None:
    """Raise BusinessRuleError if the appointment has an end date."""
    if sentinel.end_on:
        raise BusinessRuleError("Ce rôle a déjà pris fin.")


def check_can_replace(sentinel: Sentinel) -> None:
    """Raise BusinessRuleError if the appointment has ended without a proposed successor."""
    if not sentinel.successor_name:
        check_in_office(sentinel)


def check_has_successor(sentinel: Sentinel) -> None:
    """Raise BusinessRuleError unless a successor is proposed."""
    if not sentinel.successor_name:
        raise BusinessRuleError("Aucun remplaçant n’est proposé.")


@transaction.atomic
def replace_sentinel(
    *, sentinel: Sentinel, organisation: Organisation, person: Person, role: str, user: User | None = None
) -> Sentinel:
    """Appoint the successor of a sentinel, and forget the one that was proposed."""
    ObservatorySettings.locked()
    check_can_replace(lock_record(sentinel))
    Sentinel.objects.filter(pk=sentinel.pk).update(successor_name="", successor_email="")
    return appoint_sentinel(organisation=organisation, person=person, role=role, user=user)


@transaction.atomic
def end_sentinel_role(*, sentinel: Sentinel, on: date | None = None, user: User | None = None) -> None:
    """End an appointment today or on a past day, which invalidates its link."""
    check_in_office(lock_record(sentinel))
    Sentinel.objects.filter(pk=sentinel.pk).update(end_on=max(on or today(), sentinel.start_on))
    audit.record(sentinel, "observatory.end_sentinel", user=user)


@transaction.atomic
def hand_over(*, sentinel: Sentinel, name: str = "", email: str = "") -> None:
    """End an appointment at the sentinel's request, and notify the team.

    `name` and `email` are those of a proposed successor, if any, for staff to appoint.
    """
    if lock_record(sentinel).end_on is None:
        end_sentinel_role(sentinel=sentinel)
        Sentinel.objects.filter(pk=sentinel.pk).update(successor_name=name, successor_email=email)
        notify_observatory_team(
            "observatory/sentinels/emails/left.html",
            {"sentinel": sentinel, "named": bool(name)},
            key=sentinel.pk,
        )


@transaction.atomic
def clear_successor(*, sentinel: Sentinel, user: User | None = None) -> None:
    check_has_successor(lock_record(sentinel))
    Sentinel.objects.filter(pk=sentinel.pk).update(successor_name="", successor_email="")


# The synthesis of a cycle: figures, anonymity checks, publication and withdrawal.

TOO_FEW_ANSWERS_MESSAGE = (
    f"Avec moins de {rules.MIN_ANSWERS_TO_PUBLISH} réponses, une structure pourrait être reconnue : la "
    "synthèse ne peut pas être publiée."
)
ANSWERS_CHANGED_MESSAGE = (
    "Une réponse vient d’arriver ou de changer : relisez les chiffres et votre texte, puis publiez."
)
#: This many consecutive words in common with an answer count as a quotation.
MIN_QUOTATION_WORDS = 8


def get_cycle_figures(cycle: Cycle) -> dict:
    """Return the figures frozen at publication, else those of the answers received so far."""
    if cycle.figures:
        return cycle.figures
    asked = cycle.answers.filter(withdrawn_on=None)
    answers = list(asked.select_related("organisation__department").prefetch_related("difficulties"))
    summaries = [_summarise_answer(answer) for answer in answers if answer.answered_at]
    return rules.aggregate_answers(len(answers), summaries)


def _summarise_answer(answer: Answer) -> rules.AnswerSummary:
    unresolved = {}
    solved = []
    for difficulty in answer.difficulties.all():
        theme = difficulty.get_theme_display()
        if difficulty.severity == Severity.SOLVED:
            solved.append(theme)
        else:
            unresolved[theme] = difficulty.is_ongoing
    department = answer.organisation.department
    territory = department.name if department else ""
    return rules.AnswerSummary(territory, open=unresolved, solved=tuple(solved))


def get_anonymity_error(cycle: Cycle, text: str) -> str:
    """Return an error in French if a text names a surveyed organisation or quotes an answer, else ""."""
    words = f" {normalize_for_search(text)} "
    for answer in cycle.answers.select_related("organisation"):
        names = (answer.organisation.name, answer.organisation.display_name, answer.organisation.short_name)
        bare_names = [name.partition("(")[0] for name in names if len(name) > 2]
        if any(f" {normalize_for_search(name)} " in words for name in bare_names):
            return f"Ce texte cite « {answer.organisation} ». La synthèse ne doit citer aucune structure."
    for answer_text in Difficulty.objects.filter(answer__cycle=cycle).values_list("text", flat=True):
        answer_words = normalize_for_search(answer_text).split()
        for start in range(len(answer_words) - MIN_QUOTATION_WORDS + 1):
            excerpt = " ".join(answer_words[start : start + MIN_QUOTATION_WORDS])
            if f" {excerpt} " in words:
                return "Ce texte reprend mot pour mot une réponse : reformulez-le."
    return ""


def check_can_publish(cycle: Cycle) -> None:
    """Raise BusinessRuleError if the cycle, loaded with its counts, is published or has too few answers."""
    if cycle.published_on:
        raise BusinessRuleError("Cette synthèse est déjà publiée.")
    if cycle.answered_count < rules.MIN_ANSWERS_TO_PUBLISH:
        raise BusinessRuleError(TOO_FEW_ANSWERS_MESSAGE)


def check_is_published(cycle: Cycle) -> None:
    """Raise BusinessRuleError unless the synthesis is published."""
    if not cycle.published_on:
        raise BusinessRuleError("Cette synthèse n’est pas publiée.")


@transaction.atomic
def publish_synthesis(
    *, cycle: Cycle, text: str, displayed_version: dict | None = None, user: User | None = None
) -> None:
    """Publish the synthesis of a cycle, or correct its text.

    The first publication closes the cycle, freezes its figures and, if the observatory page is live,
    notifies the sentinels.

    Args:
        displayed_version: The figures that the user reviewed. None skips the check.

    Raises:
        BusinessRuleError: There are too few answers, the figures changed since they were reviewed, or the
            text could identify an organisation.
    """
    ObservatorySettings.locked()
    cycle.refresh_from_db()
    figures = get_cycle_figures(cycle)
    first_time = not cycle.figures
    if not cycle.published_on:
        check_can_publish(get_kind(Answer).add_counts(Cycle.objects.all()).get(pk=cycle.pk))
    if displayed_version not in (None, figures):
        raise BusinessRuleError(ANSWERS_CHANGED_MESSAGE)
    if reason := get_anonymity_error(cycle, text):
        raise BusinessRuleError(reason)
    changes = {"text": [cycle.text, text]}
    cycle.text = text
    cycle.figures = figures
    cycle.published_by = user
    cycle.published_on = cycle.published_on or today()
    cycle.save()
    if not cycle.closed_on:
        requests.close(kind=get_kind(Answer), campaign=cycle, user=user)
    audit.record(cycle, "observatory.publish_synthesis", changes=changes, user=user)
    if first_time and (page_url := ObservatoryPage.address()):
        _notify_sentinels(cycle, f"{page_url}sentinelles/{cycle.pk}/")


def _notify_sentinels(cycle: Cycle, path: str) -> None:
    people = {
        sentinel.person.preferred_email: sentinel.person
        for sentinels in get_sentinels_by_organisation().values()
        for sentinel in sentinels
    }
    for address, person in people.items():
        if address:
            context = {"cycle": cycle, "path": path}
            queue_email(
                kind="observatory.published",
                to=address,
                template="observatory/sentinels/emails/published.html",
                context=context,
                recipient=person,
            )


@transaction.atomic
def withdraw_synthesis(*, cycle: Cycle, user: User | None = None) -> None:
    """Unpublish a synthesis. It can be published again."""
    check_is_published(lock_record(cycle))
    Cycle.objects.filter(pk=cycle.pk).update(published_on=None)
    audit.record(cycle, "observatory.withdraw_synthesis", user=user)
