from datetime import date

import pytest

from association.involvements.asking import NOW, Asking, Period
from association.organisations.models import Organisation
from association.people.models import Person, Profession
from association.questions.answers import Answerer
from association.questions.question import Condition, Group
from association.questions.sentences import describe_condition, describe_question
from cms.backoffice.roles import Role

pytestmark = pytest.mark.django_db

KNOWN = Condition("profession")
UNKNOWN = Condition("profession", is_negated=True)


@pytest.fixture
def answerer(create_staff_user):
    return Answerer(Asking(Person, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)))


def test_field_reads_after_dont(answerer):
    first, second = Profession.objects.all()[:2]
    values = {"profession": [str(first.pk), str(second.pk)]}

    assert describe_question(Group(), answerer) == "Toutes les personnes"
    assert (
        describe_question(Group([Condition("profession", values)]), answerer)
        == f"Personnes dont la profession est {first} ou {second}"
    )
    assert (
        describe_condition(Condition("profession", values, is_negated=True), answerer)
        == f"dont la profession n’est ni {first}, ni {second}"
    )


@pytest.mark.parametrize(
    ("period", "is_negated", "words"),
    [
        (NOW, False, "avec un poste en cours"),
        (Period(), True, "sans poste à toute date"),
        (Period(months=24), True, "sans poste depuis 2 ans"),
        (Period(months=24), False, "avec un poste au cours des 2 dernières années"),
        (Period(months=6), False, "avec un poste au cours des 6 derniers mois"),
        (Period(first_day=date(2025, 1, 1), last_day=date(2025, 12, 31)), False, "avec un poste en 2025"),
        (Period(first_day=date(2025, 3, 2)), False, "avec un poste à un moment depuis le 2 mars 2025"),
    ],
)
def test_period_is_told(answerer, period, is_negated, words):
    text = describe_condition(Condition("post", period=period, is_negated=is_negated), answerer)

    assert text.replace("\xa0", " ") == words


def test_default_of_a_qualifier_is_told(create_staff_user):
    answerer = Answerer(Asking(Person, create_staff_user(Role.NETWORK_ADMINISTRATOR)))

    assert describe_condition(Condition("group", period=NOW), answerer).endswith("groupe (hors invités)")
    assert "hors" not in describe_condition(Condition("group", {"role": ["guest"]}), answerer)


def test_parentheses_hold_inner_groups_and_links(answerer):
    known, unknown = "dont on connaît la profession", "dont on ne connaît pas la profession"
    either = Group([Group([KNOWN, UNKNOWN]), Group([KNOWN])], is_any=True)
    link = Condition("post", period=NOW, linked=Group([KNOWN]))
    organisations = Answerer(Asking(Organisation, answerer.asking.user))

    assert (
        describe_question(Group([either, UNKNOWN]), answerer)
        == f"Personnes (({known}, et {unknown}), ou {known}), et {unknown}"
    )
    assert describe_question(Group([Group(is_any=True)]), answerer) == "Personnes d’une sélection vide"
    assert (
        describe_question(Group([link]), organisations)
        == f"Organisations avec un poste en cours occupé par une personne ({known})"
    )


def test_criterion_without_a_noun_is_quoted(answerer, monkeypatch):
    monkeypatch.setattr(answerer.criteria.get("post"), "noun", "")

    assert describe_condition(Condition("post", period=NOW), answerer) == "avec « Postes » en cours"


def test_forbidden_condition_tells_none_of_its_values(answerer, monkeypatch):
    monkeypatch.setattr(type(answerer.criteria.get("post")), "is_askable", lambda *_: False)

    text = describe_question(Group([Condition("post", {"function": ["Secret"]}), KNOWN]), answerer)

    assert "Secret" not in text
    assert "condition inapplicable" in text
    assert text.endswith("dont on connaît la profession")
