"""The options and answers of a session's registrations: their counts and their export columns."""

from collections import Counter
from collections.abc import Callable, Iterable
from functools import partial

from cms.backoffice.views.inspection import TableSection
from training.catalogue.models import CourseSession
from training.catalogue.rules import format_seats
from training.registration.models import Option, Question, Registration
from training.registration.question_fields import get_questions
from training.registration.rules.lifecycle import State
from training.registration.services.options import count_places_taken


def get_count_sections(session: CourseSession) -> list[TableSection]:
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
    return [
        TableSection("Ateliers et options", ["Question", "Choix", "Inscrits", "En attente", "Places"], rows)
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
