"""What keeps a question fast. `make bench-people` gives the times."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from association.involvements.asking import NOW
from association.questions.lists import build_list_url
from association.questions.question import Condition, Group
from tests import factories
from tests.association.membership.rows import create_due, create_membership
from tests.association.questions.helpers import open_url

pytestmark = pytest.mark.django_db

OWES = [Condition("membership", period=NOW), Condition("due", {"state": ["unpaid"]})]
STAYS_AWAY = [Condition(code, is_negated=True) for code in ("training", "group", "seat")]
QUESTIONS = {
    "person": [Condition("post", period=NOW, linked=Group(OWES)), *STAYS_AWAY],
    "organisation": [*OWES, *STAYS_AWAY],
}


def add_debtor():
    membership = create_membership()
    create_due(membership, call={})
    factories.create_affiliation(factories.create_person(), membership.organisation)


@pytest.mark.both_databases
@pytest.mark.parametrize("list_name", QUESTIONS)
def test_page_reads_each_condition_once_in_a_constant_number_of_queries(admin_user, list_name):
    def read_page(number):
        view = open_url(build_list_url(list_name, *QUESTIONS[list_name], p=number), admin_user)
        with CaptureQueriesContext(connection) as queries:
            paginator, _, rows, _ = view.paginate_queryset(view.get_queryset(), 3)
            view.get_table(rows).render_rows()
        return [query["sql"] for query in queries], (paginator.count, list(rows))

    add_debtor()
    read_page(1)
    few, _ = read_page(1)
    for _ in range(3):
        add_debtor()
    many, (count, first_rows) = read_page(1)
    *expected, last = open_url(build_list_url(list_name), admin_user).get_queryset()

    assert (len(many), count, first_rows) == (len(few), 4, expected)
    assert " ".join(many).count('FROM "registration_registration"') == 1
    assert read_page(2)[1] == read_page(9)[1] == (4, [last])
