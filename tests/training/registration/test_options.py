"""Tests of workshops, paid options and the members' price."""

import csv
from datetime import time
from importlib import import_module

import pytest
from django.apps import apps
from django.core.exceptions import ValidationError
from django.forms import model_to_dict
from django.urls import reverse
from wagtail.test.utils.form_data import inline_formset, nested_form_data

from association.merging.models import Merge
from association.merging.services.merging import merge
from association.merging.services.undoing import get_undo_blockers
from cms.backoffice.roles import Role
from tests import factories
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import create_professional
from training.billing.content import describe_options
from training.billing.models import Fee
from training.catalogue.models import CourseSession
from training.registration.backoffice.answers import get_count_sections
from training.registration.backoffice.check_in import CheckInRow
from training.registration.backoffice.terms import terms as terms_viewset
from training.registration.models import Option, Question, Registration, SignUpTerms
from training.registration.question_fields import QuestionAndPayerFields, QuestionFields
from training.registration.services import cancelling, changes, notifications
from training.registration.services.options import change_choices
from training.registration.services.registering import register

pytestmark = pytest.mark.django_db


@shared_fixture
def congress(course):
    return make_congress(course)


def choose(congress, number, *options, **fields):
    person = create_professional(number, user=None)
    return register(session=congress.session, person=person, options=options, **fields)[0]


def test_waiting_person_keeps_workshop_place_and_is_counted_apart(congress):
    CourseSession.objects.update(capacity=1)
    choose(congress, 1, congress.food, congress.lunch)
    choose(congress, 2, congress.food, congress.lunch)
    [section] = get_count_sections(congress.session, UserFactory())
    assert [row[1:] for row in section.rows] == [
        ["Douleur", "0", "0", "0 / 1"],
        ["Nutrition", "1", "1", "2 / 2"],
        ["Déjeuner", "1", "1", "2"],
    ]


def test_price_depends_on_membership_and_options(congress):
    member = factories.create_member().organisation
    assert choose(congress, 1, congress.lunch, organisation=member).agreed_price == 75
    assert choose(congress, 2, organisation=factories.OrganisationFactory()).agreed_price == 80


def test_members_price_on_an_unconfirmed_post_is_pointed_out(congress, staff_client):
    manager = staff_client(Role.TRAINING_MANAGER)
    member = factories.create_member().organisation
    choose(congress, 1, congress.lunch, organisation=member)
    factories.create_affiliation(choose(congress, 2, organisation=member).person, member)
    choose(congress, 3, organisation=factories.OrganisationFactory())
    url = reverse("registration:index")
    for query, text in (
        ({}, ">prix adhérent, poste non confirmé"),
        ({"export": "csv"}, "poste non confirmé"),
    ):
        assert manager.get(url, query | {"session": congress.session.pk}).getvalue().decode().count(text) == 1


def test_required_question_becomes_optional_when_every_workshop_is_full(congress):
    choose(congress, 1, congress.pain)
    form = QuestionFields({}, session=congress.session)
    assert not form.is_valid()
    assert "Douleur (complet)" in str(form)
    assert str(form).count("disabled") == 1
    Option.objects.filter(pk=congress.food.pk).update(capacity=0)
    assert QuestionFields({}, session=congress.session).is_valid()


def test_payer_is_required_only_if_something_is_due(congress):
    congress.session.course.ticket_types.update(price=0)
    data = {f"question_{congress.pain.question_id}": congress.pain.pk}
    assert QuestionAndPayerFields(data, session=congress.session).is_valid()
    data[f"question_{congress.lunch.question_id}"] = [congress.lunch.pk]
    assert "25,00" in QuestionAndPayerFields(data, session=congress.session).errors["payer"][0]


@pytest.mark.parametrize(("is_chosen", "has_options"), [(False, True), (True, True), (False, False)])
def test_settings_refuse_deleting_chosen_or_last_option(congress, is_chosen, has_options):
    question = congress.lunch.question
    if is_chosen:
        choose(congress, 1, congress.lunch)
    options = [{"id": congress.lunch.pk, "label": "Déjeuner", "price": 25, "DELETE": "1"}]
    options += [{"label": "Dîner", "price": 30}] * has_options
    row = {"id": question.pk, "label": "Repas", "kind": "many", "options": inline_formset(options, initial=1)}
    form_class = terms_viewset._edit_handler.get_form_class()
    data = form_class(instance=question.terms).initial | {"questions": inline_formset([row], initial=1)}
    form = form_class(nested_form_data(data), instance=question.terms)
    assert form.is_valid() == (has_options and not is_chosen)


def test_new_settings_are_saved_with_their_options_and_can_be_copied(course):
    form_class = terms_viewset._edit_handler.get_form_class()
    row = {"label": "Repas", "kind": "many", "options": inline_formset([{"label": "Dîner", "price": 30}])}
    data = model_to_dict(SignUpTerms()) | {"course": course.pk, "questions": inline_formset([row])}
    form = form_class(nested_form_data(data))
    assert form.is_valid()
    copy, _ = form.save().copy_cluster(exclude_fields=["id", "course"])
    copy.course = training_factories.create_course("Deuxième édition")
    copy.save()
    assert Option.objects.values("question__terms").distinct().count() == 2


def test_session_export_has_one_column_per_question_or_option(congress, admin_client):
    Question.objects.create(terms=congress.pain.question.terms, label="Service", sort_order=2)
    choose(congress, 1, congress.pain, congress.lunch, answers=[["Service", "Oncologie"]])
    response = admin_client.get(
        reverse("registration:index"), {"session": congress.session.pk, "export": "csv"}
    )
    headings, row = csv.reader(response.getvalue().decode().splitlines(), delimiter=";")
    assert headings[-3:] == ["Atelier de 14 h", "Service", "Repas : Déjeuner"]
    assert row[-3:] == ["Douleur", "Oncologie", "Oui"]


def test_export_names_workplace_and_payer_and_counts_only_the_lunches_of_seats(congress, admin_client):
    rows = [choose(congress, number, congress.lunch) for number in (1, 2, 3)]
    cancelling.cancel(registration=rows[0], reason="work")
    Registration.objects.filter(pk=rows[1].pk).update(state="waiting", seat=None)
    Registration.objects.update(organisation=None, workplace="Les Lices")
    Fee.objects.update(payer="employer", billed_to="Clinique du Parc\nAlbi", order_number="BC-7")
    query = {"session": congress.session.pk, "export": "csv"}
    content = admin_client.get(reverse("registration:index"), query).getvalue().decode()
    rows = list(csv.DictReader(content.splitlines(), delimiter=";"))
    assert [list(row.values())[-1] for row in rows] == ["Oui", "En attente (Oui)", ""]
    assert [rows[0][name] for name in ("Organisation", "Payeur", "Bon de commande")] == [
        "Les Lices",
        "Clinique du Parc",
        "BC-7",
    ]
    assert rows[2]["Facturation"] == "Rien à payer"


def test_paid_option_is_announced_beside_the_price_and_detailed_on_the_invoice(congress, site, client):
    assert "hors options" in client.get(f"/formation/session/{congress.session.pk}/").text
    text = describe_options(choose(congress, 1, congress.pain, congress.lunch).fee)
    assert (
        " ".join(text.split())
        == "Billet : Plein tarif. Prix convenu : inscription 80,00 €, Déjeuner 25,00 €."
    )


def test_workshop_details_are_in_the_programme_the_form_and_the_answers(congress, site, client):
    details = {"start": time(14), "end": time(15, 30), "room": "Salle A", "speakers": "Dr Roux"}
    Option.objects.filter(pk=congress.pain.pk).update(**details)
    text = "14 h à 15 h 30 · Salle A · Dr Roux"
    page = client.get(f"/formations/{congress.session.course.slug}/").text
    assert "Atelier de 14" in page and "Salle A" in page
    assert "Repas" not in page
    assert f"Douleur : {text} (encore" in str(QuestionFields(session=congress.session))
    assert choose(congress, 1, congress.pain).get_answers() == [("Atelier de 14 h", f"Douleur ({text})")]


def test_options_are_listed_by_day_then_hour_and_the_door_gives_their_day(congress):
    Option.objects.filter(pk=congress.pain.pk).update(day=2, start=time(9))
    Option.objects.filter(pk=congress.food.pk).update(day=1, start=time(14))
    registration = choose(congress, 1, congress.pain)
    registration.options.add(congress.lunch, congress.food)
    row = CheckInRow(Registration.objects.get(pk=registration.pk), is_present=False, payment=None)
    assert row.choices[1:] == ["Nutrition (Jour 1)", "Déjeuner", "Douleur (Jour 2)"]


@pytest.mark.parametrize("start", [None, time(15)])
def test_workshop_ends_after_its_start(start):
    with pytest.raises(ValidationError, match="La fin doit suivre"):
        Option(start=start, end=time(15)).clean()


def test_workshop_change_reaches_once_only_those_who_chose_it(congress):
    def move(room):
        Option.objects.filter(pk=congress.food.pk).update(room=room)
        return changes.get_unnotified_changes(congress.session, automatic=True)

    chooser = choose(congress, 1, congress.food)
    other = choose(congress, 2, congress.pain)
    for registration in (chooser, other):
        notifications.notify(registration.pk)
    assert move("Salle A") == {chooser: ["« Nutrition » : Salle A."]}
    assert changes.notify_session_changes(session=congress.session) == 1
    assert not Registration.objects.get(pk=chooser.pk).can_cancel_freely
    change_choices(registration=other, options=[congress.food], answers=[])
    assert move("Salle A") == {}
    Option.objects.filter(pk=congress.food.pk).update(speakers="Dr Roux")
    assert move("Salle A") == {}, "a new speaker is announced only on request"
    Option.objects.filter(pk=congress.food.pk).update(speakers="")
    Option.objects.filter(pk=congress.food.pk).update(day=2)
    assert other in move("Salle A"), "another day is announced"
    Option.objects.filter(pk=congress.food.pk).update(day=None)
    assert move("Salle B")[other] == ["« Nutrition » : Salle B, au lieu de Salle A."]


def test_upgrade_announces_only_the_workshops_that_had_moved_and_keeps_a_merge_undoable(congress):
    Option.objects.filter(pk=congress.food.pk).update(start=time(9, 5), end=time(15), room="Salle A")
    Option.objects.filter(pk=congress.pain.pk).update(room="Salle B")
    unmoved = choose(congress, 1, congress.food)
    moved = choose(congress, 2, congress.pain)
    for registration in (unmoved, moved):
        notifications.notify(registration.pk)
        registration.refresh_from_db()
        del registration.notified_snapshot["workshop_schedules"]
        registration.save()
    survivor = create_professional(3, user=None)
    merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=unmoved.person_id, user=None)
    Option.objects.filter(pk=congress.pain.pk).update(room="Salle C")
    module = import_module("training.registration.migrations.0010_notified_workshop_schedules")
    module.add_schedules(apps, None)
    assert get_undo_blockers(Merge.objects.get()) == []
    Option.objects.filter(pk=congress.food.pk).update(speakers="Dr Roux")
    assert list(changes.get_unnotified_changes(congress.session, automatic=True)) == [moved]


@pytest.mark.parametrize(("has_terms", "days"), [(True, 10), (False, 3)])
def test_upgrade_gives_a_fee_the_notice_of_its_course(congress, has_terms, days):
    choose(congress, 1, congress.food).options.clear()
    SignUpTerms.objects.update(cancellation_notice_days=10)
    if not has_terms:
        SignUpTerms.objects.all().delete()
    module = import_module("training.billing.migrations.0009_fill_notice_days")
    Fee.objects.update(notice_days=0)
    Fee.objects.update(notice_days=module.select_notice_days(apps))
    assert Fee.objects.get().notice_days == days
