"""The screens of a questionnaire: its editor, and the pages behind its link."""

from datetime import timedelta
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from openpyxl import load_workbook

from association.questionnaires.models import Questionnaire
from association.questionnaires.request_kinds import QuestionnaireLink
from cms.backoffice.roles import Role
from tests.association.questionnaires.factories import NO, YES, answer, ask
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import create_person

pytestmark = pytest.mark.usefixtures("site")


@pytest.fixture
def asked(db):
    return ask(create_person(email="anne@chu.invalid"))[0]


def build_editor_data(*questions):
    data = {"title": "HAD", "due_on": "2099-01-01"}
    data |= {"questions-TOTAL_FORMS": len(questions), "questions-INITIAL_FORMS": 0}
    for rank, question in enumerate(questions):
        data |= {f"questions-{rank}-{name}": value for name, value in {"ORDER": rank, **question}.items()}
    return data


def read_input(response, name):
    return BeautifulSoup(response.content, "html.parser").find("input", attrs={"name": name})["value"]


def test_selection_becomes_a_draft_whose_questions_freeze_once_sent(staff_client):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    chosen = [create_person(email="anne@chu.invalid"), create_person()]
    create_person(email="autre@chu.invalid")
    url = reverse("person:poser-des-questions_bulk", query={"selected": [person.pk for person in chosen]})
    editor = client.post(url, {"title": "HAD"})["Location"]
    first = {"label": "À domicile ?", "field_type": "yesno"}
    second = {"label": "Places", "field_type": "number", "condition_answer": "oui"}
    assert "ne propose cette réponse" in client.post(editor, build_editor_data(second, first)).text
    assert "Sans adresse e-mail" in client.post(editor, build_editor_data(first, second), follow=True).text

    questionnaire = Questionnaire.objects.get()
    with record_effects() as effects:
        client.post(reverse("questionnaire:envoyer", args=[questionnaire.pk]))
    assert effects.emails == [("requests.request", "anne@chu.invalid")]
    refused = client.post(editor, build_editor_data(first | {"label": "Autre sens"}))
    assert "ne peut plus être modifié" in refused.text
    assert "Autre sens" in refused.text
    stored = questionnaire.questions.values_list("label", "condition_question", "condition_answer")
    assert list(stored) == [("À domicile ?", "", ""), ("Places", "À domicile ?", "Oui")]


def test_results_are_shown_and_exported_to_the_role_of_their_list_alone(staff_client, asked):
    answer(asked, YES)
    names = ("inspect", "export", "preview", "edit", "history", "envoyer", "effacer-une-reponse")
    urls = {name: reverse(f"questionnaire:{name}", args=[asked.questionnaire_id]) for name in names}
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    assert "Question posée à 1 destinataire." in client.get(urls["inspect"]).text
    cells = load_workbook(BytesIO(client.get(urls["export"]).content)).active[2][6:]
    assert [cell.data_type for cell in cells] == ["s", "n", "d"]
    client.post(urls["effacer-une-reponse"], {"parts": f"{asked.pk}:question_3"})
    asked.refresh_from_db()
    assert asked.answers["question_3"] == "[effacé]"

    client = staff_client(Role.GOVERNANCE_SECRETARY)
    assert {client.get(url).status_code for url in urls.values()} == {404}


def test_colleagues_do_not_overwrite_each_other(client, asked):
    path = QuestionnaireLink(asked).path
    page = client.get(path)
    assert "N’écrivez rien sur la santé" in page.text
    opened = {"form_snapshot": read_input(page, "form_snapshot")}
    assert client.post(path, opened | NO | {"question_4": "2,5"}).status_code == 302
    assert "Places : quelle version" in client.post(path, opened | NO | {"question_4": "7"}).text.replace(
        "&nbsp;", " "
    )
    assert client.post(path, opened | NO | {"question_5": "2020-03-17"}).status_code == 302
    asked.refresh_from_db()
    assert asked.answers == NO | {"question_4": "2.5", "question_5": "2020-03-17"}
    assert read_input(client.get(path), "question_4") == "2,5"


def test_late_correction_is_refused_and_keeps_what_was_typed(client, asked):
    answer(asked, NO)
    advance_clock(timedelta(days=15))
    page = client.post(QuestionnaireLink(asked).path, YES)
    assert "n’accepte plus de réponse" in page.text
    assert read_input(page, "question_3") == "=1+1"
    asked.refresh_from_db()
    assert asked.answers["question_1"] == "Non"


def test_passing_on_is_rate_limited(client, asked, set_rate_limit):
    set_rate_limit("questionnaire_passing", "1/d/key")
    url = reverse("questionnaire_pass_on", args=[QuestionnaireLink(asked).token])
    with record_effects() as effects:
        assert "est transmis à" in client.post(url, {"email": "luc@chu.invalid"}).text
        assert "réessayez demain" in client.post(url, {"email": "eve@chu.invalid"}).text
    assert effects.emails == [("requests.request", "luc@chu.invalid")]
