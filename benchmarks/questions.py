"""The questions that the benchmark asks. Each has five conditions, over three modules or more."""

from association.involvements.asking import NOW, Period
from association.organisations.models import Organisation
from association.people.models import Profession
from association.questions.lists import build_list_url
from association.questions.question import Condition, Group

TWO_YEARS = Period(months=24)
MEMBER = Condition("membership", {"status": ["active"]}, NOW)
OWES = Condition("due", {"state": ["unpaid"]})
TRAINED = Condition("training", period=TWO_YEARS)
UNTRAINED = Condition("training", period=TWO_YEARS, is_negated=True)
IN_GROUP = Condition("group", period=NOW)
IN_NO_GROUP = Condition("group", period=NOW, is_negated=True)
WITHOUT_SEAT = Condition("seat", period=NOW, is_negated=True)
AT_NO_MEETING = Condition("group_meeting", period=TWO_YEARS, is_negated=True)
COLUMNS = ["sieges", "groupes", "derniere-formation", "reste-du", "personnes-en-poste"]


def build_questions() -> dict[str, dict[str, list[Condition]]]:
    """Return the questions of each list: a selective one, a mostly negated one, and one across the link."""
    departments = Organisation.objects.exclude(department=None).values_list("department", flat=True)
    departments = departments.order_by("department").distinct()
    in_departments = Condition("department", {"department": list(departments[:4]) or ["31"]})
    professions = [str(key) for key in Profession.objects.order_by("pk").values_list("pk", flat=True)[:8]]
    has_profession = Condition("profession", {"profession": professions})
    at_debtor = Condition("post", period=NOW, linked=Group([MEMBER, OWES]))
    employs_trained = Condition("post", period=NOW, linked=Group([has_profession, TRAINED]))
    return {
        "person": {
            "selective": [has_profession, in_departments, IN_GROUP, TRAINED, WITHOUT_SEAT],
            "negated": [Condition("post", period=NOW), UNTRAINED, IN_NO_GROUP, WITHOUT_SEAT, AT_NO_MEETING],
            "linked": [at_debtor, has_profession, UNTRAINED, IN_NO_GROUP],
        },
        "organisation": {
            "selective": [MEMBER, in_departments, OWES, TRAINED, IN_GROUP],
            "negated": [MEMBER, UNTRAINED, IN_NO_GROUP, WITHOUT_SEAT, AT_NO_MEETING],
            "linked": [employs_trained, MEMBER, in_departments, WITHOUT_SEAT],
        },
    }


def build_addresses(list_name: str) -> dict[str, str]:
    """Return the address of a list without a question, of its questions, of two counts and of its columns."""
    questions = build_questions()[list_name]
    return {
        "unfiltered": build_list_url(list_name),
        **{name: build_list_url(list_name, *parts) for name, parts in questions.items()},
        "by_department": build_list_url(list_name, *questions["negated"], count="department"),
        "by_year": build_list_url(list_name, *questions["negated"], count="year"),
        "columns": build_list_url(list_name, columns=COLUMNS),
    }
