"""The options and answers of a session's registrations: their counts and their export columns."""

from collections import Counter
from collections.abc import Callable, Iterable
from functools import partial

from django.urls import reverse

from association.people.models import User
from cms.backoffice.views.inspection import TableSection
from training.catalogue.event_access import has_permission
from training.catalogue.models import Course, CourseSession
from training.catalogue.publishing import get_only_session
from training.catalogue.rules import format_seats
from training.registration.models import Option, Question, Registration, SignUpTerms
from training.registration.question_fields import get_questions
from training.registration.rules.lifecycle import State
from training.registration.services.options import count_places_taken


def get_options_link(course: Course, user: User) -> tuple[str, str] | None:
    """Return the label and the URL of the form where an option is withdrawn, if the user may change it."""
    if not has_permission(user, SignUpTerms, "change"):
        return None
    if has_permission(user, Course, "change") and get_only_session(course):
        url = reverse("course:edit", args=[course.pk], fragment="choices")
    else:
        url = reverse("signupterms:edit", args=[course.sign_up_terms.pk])
    return "Changer ou retirer un choix", url


def get_count_sections(session: CourseSession, user: User) -> list[TableSection]:
    """Return the table of how many people with a seat chose each option, if the course has any."""
    questions = [question for question in get_questions(session) if question.kind != Question.Kind.TEXT]
    if not questions:
        return []
    seated = session.registrations.holding()
    taken = count_places_taken(session)
    chosen = Counter(seated.values_list("options", flat=True))
    answers = Counter(tuple(pair) for pairs in seated.values_list("answers", flat=True) for pair in pairs)
    rows = []
    for question in questions:
        if question.kind == Question.Kind.YES_NO:
            rows.append([question.label, "Oui", str(answers[question.label, "Oui"]), "", ""])
        for option in question.options.all():
            number = chosen[option.pk]
            seats = format_seats(taken[option.pk], option.capacity)
            rows.append([question.label, option.label, str(number), str(taken[option.pk] - number), seats])
    headings = ["Question", "Choix", "Inscrits", "En attente", "Places"]
    return [
        TableSection("Ateliers et options", headings, rows, add_link=get_options_link(session.course, user))
    ]


def get_answer_columns(
    session: CourseSession, registrations: Iterable[Registration]
) -> list[tuple[str, Callable[[Registration], str]]]:
    """Return one (heading, accessor) per question, or per option where several can be chosen.

    A question that was reworded or deleted keeps the column of the answers that it received.
    """
    questions = get_questions(session)
    labels = [question.label for question in questions if question.kind != Question.Kind.MANY]
    labels += [label for registration in registrations for label, _ in registration.answers]
    columns = [(label, partial(_get_answer, label)) for label in dict.fromkeys(labels)]
    for question in questions:
        if question.kind == Question.Kind.MANY:
            for option in question.options.all():
                columns.append((f"{question} : {option}", partial(_get_option_answer, option)))
    return [(heading, partial(_read_answer, read)) for heading, read in columns]


def _get_answer(question_label: str, registration: Registration) -> str:
    answers = dict(registration.get_answers(with_details=False))
    return answers.get(question_label, "")


def _get_option_answer(option: Option, registration: Registration) -> str:
    return "Oui" if option in registration.options.all() else ""


def _read_answer(read: Callable[[Registration], str], registration: Registration) -> str:
    """Return an answer so that counting a column counts only the people who have a seat."""
    answer = "" if registration.state in State.withdrawn() else read(registration)
    return f"En attente ({answer})" if answer and not registration.holds_seat else answer
