"""A questionnaire from its draft to its results, and what a merge or an erasure does to its answers."""

from datetime import date, timedelta
from decimal import Decimal

import pytest
from django_tasks_db.models import DBTaskResult

from association.involvements.asking import Asking, QuestionError
from association.merging.services.merging import merge
from association.people.models import Person
from association.privacy.services.erasure import erase_person
from association.questionnaires import services
from association.questionnaires.models import Questionnaire, Response
from association.questionnaires.request_kinds import QuestionnaireLink
from association.questionnaires.results import build_export, get_results
from association.questions.answers import Answerer
from association.questions.question import Condition
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.models import Message, State
from cms.requests import services as requests
from cms.requests.kinds import get_kind
from tests.association.questionnaires.factories import NO, YES, answer, ask, create_draft
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import OrganisationFactory, create_person
from tests.records import read_thread
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
ANNE = "anne@chu.invalid"
LUC = "luc@chu.invalid"


@shared_fixture
def anne():
    return create_person(email=ANNE, first_name="Anne", last_name="Aubert")


@shared_fixture
def luc():
    return create_person(email=LUC, first_name="Luc", last_name="Brunel")


def merge_people(survivor, absorbed):
    merge(model=Person, survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)


def test_draft_sends_nothing_and_may_start_from_another(anne, luc):
    source = create_draft(anne)
    with record_effects() as effects:
        draft = services.create_draft(title="Bis", list_name="person", keys=[luc.pk, luc.pk], source=source)
    assert (effects.actions, effects.emails, draft.pending_keys) == (["questionnaires.create"], [], [luc.pk])
    assert list(draft.get_form_class().conditions) == ["question_2", "question_3"]

    with record_effects() as effects:
        services.delete_draft(questionnaire=draft)
    assert (effects.actions, effects.emails) == (["questionnaires.delete"], [])
    assert Questionnaire.objects.get().questions.count() == 5


def test_sending_asks_once_follows_a_merge_and_leaves_out_who_left(anne, luc):
    twin, unreachable, retired = create_person(), create_person(), create_person(email="a@b.invalid")
    draft = create_draft(anne, twin, unreachable, retired)
    merge_people(luc, twin)
    Person.objects.filter(pk=retired.pk).update(departed_on=today())
    with record_effects() as effects:
        services.send_questionnaire(questionnaire=draft)
    assert effects.actions == ["requests.ask"]
    assert effects.emails == [("requests.request", ANNE), ("requests.request", LUC)]
    assert {response.person for response in draft.responses.all()} == {anne, luc, unreachable}
    with pytest.raises(BusinessRuleError, match="Aucun destinataire"):
        services.send_questionnaire(questionnaire=draft)
    with pytest.raises(BusinessRuleError, match="est envoyé"):
        services.delete_draft(questionnaire=draft)


def test_worker_asks_a_long_list_once_or_gives_it_back(anne, luc, monkeypatch):
    monkeypatch.setattr(services, "MAX_ASKED_AT_ONCE", 1)
    draft = create_draft(anne, luc)
    services.send_questionnaire(questionnaire=draft)
    assert not draft.responses.exists()
    arguments = DBTaskResult.objects.get(task_path__endswith="ask_later").args_kwargs["args"]
    requests.close(kind=get_kind(Response), campaign=draft)
    services.ask_later.call(*arguments)
    assert (Questionnaire.objects.get().pending_keys, draft.responses.count()) == ([anne.pk, luc.pk], 0)

    requests.reopen(kind=get_kind(Response), campaign=draft)
    with record_effects() as effects:
        services.ask_later.call(*arguments)
        services.ask_later.call(*arguments)
    assert effects.actions == ["requests.ask"]
    assert effects.emails == [("requests.request", ANNE), ("requests.request", LUC)]


def test_sending_needs_a_question_and_a_deadline_to_come(anne):
    empty = services.create_draft(title="Vide", list_name="person", keys=[anne.pk])
    with pytest.raises(BusinessRuleError, match="pas encore de question"):
        services.send_questionnaire(questionnaire=empty)
    draft = create_draft(anne)
    advance_clock(timedelta(days=15))
    with pytest.raises(BusinessRuleError, match="passée"):
        services.send_questionnaire(questionnaire=draft)


def test_added_recipients_wait_for_sending(anne, luc):
    questionnaire = ask(anne)[0].questionnaire
    with record_effects() as effects:
        services.add_recipients(questionnaire=questionnaire, keys=[create_person(email="a@b.invalid").pk])
        services.clear_recipients(questionnaire=questionnaire)
        services.add_recipients(questionnaire=questionnaire, keys=[anne.pk, luc.pk])
    added = "questionnaires.add_recipients"
    assert (effects.actions, effects.emails) == ([added, "questionnaires.clear_recipients", added], [])
    with record_effects() as effects:
        services.send_questionnaire(questionnaire=questionnaire)
    assert effects.emails == [("requests.request", LUC)]


def test_passing_on_names_the_sender_once_and_keeps_their_link(anne):
    [response] = ask(anne)
    token = QuestionnaireLink(response, anne).token
    with record_effects() as effects:
        services.pass_on(response=response, address=LUC, sender=anne)
    assert (effects.actions, effects.emails) == (["requests.change_recipient"], [("requests.request", LUC)])
    assert "Aubert vous transmet" in effects.messages[0].text
    assert QuestionnaireLink.load(token)
    with record_effects() as effects:
        requests.change_recipient(request=response, address="autre@chu.invalid")
    assert "vous transmet" not in effects.messages[0].text


def test_colleague_may_complete_an_answer_until_the_deadline(anne):
    [response] = ask(anne)
    answer(response, NO)
    with record_effects() as effects:
        services.pass_on(response=response, address=LUC, sender=anne)
    assert (effects.actions, effects.emails) == (["requests.change_recipient"], [("requests.request", LUC)])
    assert "déjà enregistrées" in effects.messages[0].text
    answer(response, YES)
    assert Message.objects.get(pk=effects.messages[0].pk).state == State.QUEUED
    assert (response.address, response.next_email_on) == (LUC, None)
    advance_clock(timedelta(days=15))
    with pytest.raises(BusinessRuleError, match="close"):
        services.pass_on(response=response, address="autre@chu.invalid", sender=anne)


def test_social_security_number_is_refused(anne):
    [response] = ask(anne)
    form = get_kind(Response).get_form(response, data=YES | {"question_3": "Mme D., 2 55 08 14 168 025 38"})
    assert list(form.errors) == ["question_3"]


def test_staff_erase_a_text_or_a_whole_answer(anne, luc):
    first, second = ask(anne, luc)
    answer(first, YES)
    answer(second, YES)
    with record_effects() as effects:
        services.erase_answer(response=second)
        assert list(get_kind(Response).get_awaited().values_list("person", "answers")) == [(luc.pk, {})]
        requests.close(kind=get_kind(Response), campaign=first.questionnaire)
        services.erase_answer(response=first, question_name="question_3")
    erased = "questionnaires.erase_answer"
    assert (effects.actions, effects.emails) == ([erased, "requests.close", erased], [])
    kept = Response.objects.get(pk=first.pk)
    assert (kept.answers, kept.answered_at) == (first.answers | {"question_3": "[effacé]"}, first.answered_at)


def test_removed_and_closed_organisations_are_not_asked_and_the_export_names_the_town():
    kept, removed = OrganisationFactory(city="Albi"), OrganisationFactory()
    draft = create_draft(kept, removed, OrganisationFactory(closed_on=today()))
    services.clear_recipients(questionnaire=draft, keys=[removed.pk])
    services.send_questionnaire(questionnaire=draft)
    headings, rows = build_export(draft)
    assert [headings[:2], *(row[:2] for row in rows)] == [["Organisation", "Commune"], [str(kept), "Albi"]]


def test_results_count_those_who_were_asked_and_the_export_keeps_types(anne, luc):
    first, second, _, withdrawn = ask(anne, luc, create_person(last_name="Zola"), create_person())
    answer(first, YES)
    answer(second, YES)
    answer(second, YES | NO)
    requests.withdraw(request=withdrawn)
    results = get_results(first.questionnaire)
    assert [result.asked_count for result in results] == [2, 1, 1, 2, 2]
    assert [(choice.count, choice.percent) for choice in results[1].totals.choices] == [(1, 100), (1, 100)]
    assert results[2].texts == [(str(anne), "=1+1")]

    headings, rows = build_export(first.questionnaire)
    assert headings[5] == "2. Soins"
    assert sorted((row[4:] for row in rows), key=str) == [
        [False, None, None, Decimal("2.5"), date(2020, 3, 17)],
        [None] * 5,
        [True, "Douleur ; Autre", "=1+1", Decimal("2.5"), date(2020, 3, 17)],
    ]


def test_answers_are_read_only_by_who_may_write_to_their_list(anne, luc, create_staff_user):
    first, second = ask(anne, luc)
    answer(first, YES)
    answer(second, NO)
    [of_mandates] = ask(luc, list_name="mandate")
    manager = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    secretary = create_staff_user(Role.GOVERNANCE_SECRETARY)
    assert list(get_kind(Response).get_campaigns(manager)) == [first.questionnaire]
    assert list(get_kind(Response).get_campaigns(secretary)) == [of_mandates.questionnaire]
    assert "Places → 2,5" in read_thread(anne, manager, "questionnaire")[0]
    assert read_thread(anne, secretary, "questionnaire") == []
    logged = AuditEntry.objects.viewable_by_user(secretary).filter(content_type__model="questionnaire")
    assert {entry.object_id for entry in logged} == {str(of_mandates.questionnaire_id)}

    question = first.questionnaire.questions.get(label="Soins")
    condition = Condition("questionnaire", {"choice": [f"{question.pk}-1"]})
    assert list(Person.objects.filter(Answerer(Asking(Person, manager)).build_filter(condition))) == [anne]
    with pytest.raises(QuestionError, match="vos rôles"):
        Answerer(Asking(Person, secretary)).build_filter(condition)


def test_merge_keeps_the_last_answer_and_both_links(anne, luc):
    first, second = ask(anne, luc)
    token = QuestionnaireLink(first, anne).token
    answer(first, YES)
    advance_clock(timedelta(hours=1))
    answer(second, NO)
    merge_people(anne, luc)
    kept = Response.objects.get()
    assert (kept.person, kept.answers["question_1"]) == (anne, "Non")
    assert QuestionnaireLink.load(token).target == kept


def test_erasure_deletes_own_answers_and_redacts_those_of_an_organisation(anne):
    ask(anne)
    [response] = ask(OrganisationFactory())
    requests.change_recipient(request=response, address=ANNE)
    answer(response, YES | {"question_3": "Voir Anne Aubert"})
    Message.objects.update(state=State.ACCEPTED)
    erase_person(person=anne)
    kept = Response.objects.get()
    assert (kept, kept.address, kept.answers["question_3"]) == (response, "", "Voir [effacé]")
