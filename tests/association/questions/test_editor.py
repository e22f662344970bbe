from datetime import date
from urllib.parse import urlsplit

import pytest
from django.http import QueryDict
from django.urls import reverse

from association.involvements.asking import EVER, NOW, Asking, Period
from association.organisations.models import Organisation
from association.people.models import Person
from association.questions.answers import Answerer
from association.questions.forms import ConditionForm
from association.questions.lists import build_list_url
from association.questions.picker import Picker
from association.questions.question import MAX_CONDITIONS, Condition, Group, dump_question, load_question
from cms.backoffice.roles import Role
from tests.factories import OrganisationFactory

pytestmark = pytest.mark.django_db

IN_GERS = Condition("department", {"department": ["32"]})


@pytest.fixture
def user(create_staff_user):
    return create_staff_user(Role.NETWORK_ADMINISTRATOR)


@pytest.fixture
def answerer(user):
    return Answerer(Asking(Organisation, user))


def list_entries(answerer, search="", previous=None):
    sections = Picker(answerer, previous, offers_links=True).get_sections(search)
    return [entry for section in sections for entry in section.entries]


def get_editor_url(*parts, **parameters):
    return reverse("organisation:condition", query={"question": dump_question(Group(parts)), **parameters})


def get_parts(response):
    return load_question(QueryDict(urlsplit(response.url).query)["question"]).parts


@pytest.mark.parametrize("model", [Person, Organisation])
def test_every_criterion_has_an_entry_and_a_form_that_changes_nothing(user, model):
    answerer = Answerer(Asking(model, user))
    codes = [entry.code for entry in list_entries(answerer) if entry.code]

    assert sorted(codes) == sorted(criterion.code for criterion in answerer.criteria)
    for code in codes:
        shown = ConditionForm(None, condition=Condition(code), answerer=answerer)
        data = {field.name: field.initial for field in shown if field.initial}
        form = ConditionForm(data, condition=Condition(code), answerer=answerer)
        assert form.is_valid(), (code, form.errors)
        assert form.condition == Condition(code)


def test_picker_offers_nothing_that_the_role_may_not_read(answerer, create_staff_user):
    reader = Answerer(Asking(Organisation, create_staff_user(Role.DIRECTORY_MANAGER)))

    assert any('"invoice"' in entry.having for entry in list_entries(answerer, "en retard"))
    assert not any('"invoice"' in entry.having for entry in list_entries(reader, "en retard"))


def test_picker_finds_a_value_whatever_its_accents(answerer):
    OrganisationFactory(department_id="34")

    entry = list_entries(answerer, "departement herault")[0]

    assert load_question(entry.having).parts == [Condition("department", {"department": ["34"]})]


def test_only_the_next_lack_takes_the_period_of_a_lack(answerer):
    two_years = Period(months=24)
    previous = Condition("training", period=two_years, is_negated=True)

    entry = next(entry for entry in list_entries(answerer, previous=previous) if entry.code == "group")

    assert load_question(entry.lacking).parts == [Condition("group", period=two_years, is_negated=True)]
    assert load_question(entry.having).parts == [Condition("group", period=NOW)]


@pytest.mark.parametrize(
    ("data", "values", "period"),
    [
        ({"when": "now", "where-status": ["active"]}, {"status": ["active"]}, NOW),
        ({"when": "now", "where-status": ["resigned"]}, {"status": ["resigned"]}, EVER),
        ({"when": "months", "months": "3", "first_day": "2025-01-01"}, {}, Period(months=3)),
        ({"when": "days", "months": "3", "last_day": "2025-01-01"}, {}, Period(last_day=date(2025, 1, 1))),
        ({"when": "ever", "where-joined-min": "02/01/2025"}, {"joined": ["2025-01-02", ""]}, EVER),
    ],
)
def test_form_reads_a_condition(answerer, data, values, period):
    form = ConditionForm({"sense": "without", **data}, condition=Condition("membership"), answerer=answerer)

    assert form.is_valid()
    assert form.condition == Condition("membership", values, period, is_negated=True)


@pytest.mark.parametrize(
    "data",
    [
        {"when": "months"},
        {"when": "days"},
        {"when": "days", "first_day": "2025-02-01", "last_day": "2025-01-01"},
        {"when": "now", "where-status": ["unknown"]},
        {"when": "now", "where-joined-min": "2025-02-01", "where-joined-max": "2025-01-01"},
    ],
)
def test_form_refuses_what_has_no_meaning(answerer, data):
    form = ConditionForm({"sense": "with", **data}, condition=Condition("membership"), answerer=answerer)

    assert not form.is_valid()


def test_condition_is_added_inside_a_link_and_the_list_keeps_its_parameters(client, user):
    client.force_login(user)
    post = Condition("post", period=NOW, linked=Group())
    url = get_editor_url(post, into="0", criterion="email_address", q="clinique", ordering="city")

    assert "Adresse e-mail" in client.get(url).text
    response = client.post(url, {"sense": "without"})

    assert get_parts(response) == [
        Condition("post", period=NOW, linked=Group([Condition("email_address", is_negated=True)]))
    ]
    assert response.url.endswith("&q=clinique&ordering=city#ajouter0")


def test_twenty_first_condition_is_refused_and_nothing_is_lost(client, user):
    client.force_login(user)
    parts = [Condition("post")] * MAX_CONDITIONS

    response = client.post(
        get_editor_url(*parts, criterion="name"), {"sense": "with", "where-name": "Tilleuls"}
    )

    assert "20 conditions au plus" in response.text
    assert 'value="Tilleuls"' in response.text
    assert response.context["view"].list_url == build_list_url("organisation", *parts)
    assert client.get(build_list_url("organisation", *parts, IN_GERS)).text.count("&amp;remove=") == 21


def test_broken_condition_is_shown_and_removed_on_its_own(client, user):
    client.force_login(user)
    parts = [Condition("custom_999", {"custom_999": ["1"]}), IN_GERS]

    page = client.get(build_list_url("organisation", *parts)).text

    assert page.count("bo-condition--broken") == 1
    assert "dont le département est Gers" in page
    assert get_parts(client.get(get_editor_url(*parts, remove="0"))) == [IN_GERS]


def test_malformed_address_is_explained(client, user):
    client.force_login(user)
    wrong_parameters = [
        {"question": "[{"},
        {"edit": "x"},
        {"edit": ""},
        {"remove": "-1"},
        {"into": "0"},
        {"beside": "0.0"},
        {"criterion": "nothing"},
        {"add": "[]"},
        {"add": '[{"is":"post","where":{"nothing":["1"]}}]'},
    ]

    for parameters in wrong_parameters:
        assert "Condition refusée" in client.get(get_editor_url(IN_GERS, **parameters)).text, parameters
    assert "illisible" in client.get(reverse("organisation:index"), {"question": "[{"}).text
