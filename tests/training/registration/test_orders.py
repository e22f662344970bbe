"""Tests of one order for several people: its form, who it reaches, its limits, its payer and its page."""

import pytest
from django.test import Client
from django.urls import reverse
from django.utils.datastructures import MultiValueDict

from association.people.models import Person, Profession
from cms.backoffice.roles import Role
from tests import factories
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.billing.helpers import configure_invoicing, create_employer
from tests.training.registration.congress import make_congress
from tests.training.registration.helpers import (
    FEE,
    OFFICE,
    build_details,
    create_professional,
    create_registration,
    get_states,
    register_people,
    verify_email,
)
from tests.training.rows import create_line, create_order, issue_for
from training.catalogue.models import Course
from training.registration.backoffice.detail_parts import RegistrationsPart
from training.registration.models import SignUpRequest
from training.registration.order_forms import OrderForm
from training.registration.services import orders
from training.registration.services.guests import OrderLink

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]
NAMES = [
    f"{start}{end}"
    for start in ("Bar", "Cost", "Delm", "Hug", "Vid")
    for end in ("ault", "ier", "onnet", "y")
]


@shared_fixture
def session(site, course):
    return training_factories.create_session(course, capacity=40)


@shared_fixture
def congress(site, course):
    configure_invoicing()
    return make_congress(course)


def build_order_data(*people, **answers):
    """Return the POST data of an order for people given as their own answers."""
    data = {"ordered_by": "Claude Petit", "orderer_email": OFFICE, "organisation": "Clinique du Parc"}
    profession = Profession.objects.get(code="10").pk
    for key, (name, person) in enumerate(zip(NAMES, people, strict=False), 1):
        values = build_details(name) | {"profession": profession} | person
        data |= {f"p{key}-{field}".removeprefix("p1-"): value for field, value in values.items()}
    return data | {"line_keys": [str(key) for key in range(1, len(people) + 1)]} | answers


def build_form(session, data):
    lists = {name: value if isinstance(value, list) else [value] for name, value in data.items()}
    return OrderForm(MultiValueDict(lists), session=session)


def confirm(client, link, page):
    """Press the button of a summary."""
    return client.post(link, page.context["answers"] | {"digest": page.context["digest"]}, follow=True)


# The form.


def test_adding_a_person_keeps_what_was_typed_and_shows_no_error(client, session):
    typed = {
        "first_name": "Claude",
        "last_name": "Petit",
        "email": OFFICE,
        "organisation": "Clinique du Parc",
    }
    page = client.post(reverse("session_sign_up", args=[session.pk]), typed | {"add": ""})
    form = page.context["form"]
    assert [form[name].value() for name in form.field_order] == ["Claude Petit", OFFICE, "Clinique du Parc"]
    assert [line["last_name"].value() for line in form.lines] == ["Petit", None]
    assert "field__error" not in page.text
    assert not SignUpRequest.objects.exists()


def test_pasted_list_adds_people_with_the_choices_of_the_last_one(congress):
    workshop = f"question_{congress.food.question_id}"
    pasted = "Noé Le Goff <noe@chu.invalid>\n\nROUX\tMarie Anne\troux@chu.invalid\nDr VIDAL Éva"
    form = build_form(congress.session, build_order_data({workshop: congress.food.pk}, people_list=pasted))
    assert [
        [line[name].value() for name in ("first_name", "last_name", "email")] for line in form.lines[1:]
    ] == [
        ["Noé", "Le Goff", "noe@chu.invalid"],
        ["Marie Anne", "ROUX", "roux@chu.invalid"],
        ["Éva", "VIDAL", None],
    ]
    assert {(line["profession"].value(), line[workshop].value()) for line in form.lines} == {
        (Profession.objects.get(code="10").pk, congress.food.pk)
    }


def test_added_person_gets_the_workshop_of_the_last_one_but_not_her_paid_lunch(congress):
    workshop, lunch = (f"question_{option.question_id}" for option in (congress.food, congress.lunch))
    data = build_order_data({workshop: congress.food.pk, lunch: [congress.lunch.pk]}, add="")
    first, added = build_form(congress.session, data).lines
    assert (first[lunch].value(), added[lunch].value()) == ([congress.lunch.pk], [])
    assert added[workshop].value() == congress.food.pk


def test_whoever_orders_can_leave_the_list_and_an_order_has_thirty_people_at_most(session):
    form = build_form(session, build_order_data({}, {}, {}, remove="1"))
    assert [line["last_name"].value() for line in form.lines] == NAMES[1:3]
    assert len(build_form(session, {"line_keys": [*map(str, range(1, 99)), "²"], "add": ""}).lines) == 30


def test_each_person_needs_a_workshop_that_the_previous_ones_left(congress):
    name = f"question_{congress.pain.question_id}"
    pain = {name: congress.pain.pk}
    food = {name: congress.food.pk}
    form = build_form(congress.session, build_order_data(pain, pain, {}, food, **FEE))
    assert [list(line.errors) for line in form.lines] == [[], [name], [name], []]
    assert not form.is_valid()
    assert build_form(congress.session, build_order_data(pain, food, food, {}, **FEE)).is_valid(), (
        "all are full"
    )


def test_total_has_the_price_for_members_and_the_options_and_needs_a_payer(congress):
    food = {f"question_{congress.food.question_id}": congress.food.pk}
    people = food, food | {f"question_{congress.lunch.question_id}": [congress.lunch.pk]}
    assert "185,00" in build_form(congress.session, build_order_data(*people)).errors["payer"][0]
    assert (
        "payer" in build_form(congress.session, build_order_data(*people, **FEE | {"payer": "person"})).errors
    )
    form = build_form(
        congress.session, build_order_data(*people, organisation=str(create_employer()[0]), payer="employer")
    )
    assert (form.is_valid(), form.get_total_price()) == (True, 125)


@pytest.mark.parametrize(("email", "is_valid"), [("", True), (OFFICE, True), ("service@chu.invalid", False)])
def test_only_the_address_of_the_order_can_serve_many_people(session, email, is_valid):
    assert build_form(session, build_order_data(*[{"email": email}] * 7)).is_valid() == is_valid


def test_order_is_placed_corrected_and_confirmed_once_by_its_link(client, session):
    type(session).objects.update(capacity=3)
    url = reverse("session_sign_up", args=[session.pk])
    client.post(url, build_order_data({}, {}))
    assert f'value="{NAMES[1]}"' in client.get(f"{url}?corriger=1").text
    [email] = get_emails_to(OFFICE)
    link = extract_link(email, "/inscription/commande/")
    assert NAMES[0] not in email.text and SignUpRequest.objects.get().held_until is None
    assert "Total pour 2 personnes" in client.get(link).text
    page = client.post(link, build_order_data({}, {}, {}, orderer_email="autre@chu.invalid"))
    register_people(session, create_professional())
    page = confirm(client, link, page)
    assert "viennent de changer" in page.text and "Il ne reste pas assez de places" in page.text
    assert "Votre commande est enregistrée" in confirm(client, link, page).text
    confirm(client, link, page)
    order = SignUpRequest.objects.get()
    assert (get_states(order), order.email, order.form_data) == (["confirmed"] * 2 + ["waiting"], OFFICE, {})
    own_link = extract_link(get_emails_to("barault@chu.invalid")[0], "/inscription/")
    page = Client().get(own_link).text
    assert "Claude Petit" in page and NAMES[1] not in page and "/commande/" not in page


def test_summary_shows_the_payer_and_the_total(client, congress):
    food = {f"question_{congress.food.question_id}": congress.food.pk}
    client.post(reverse("session_sign_up", args=[congress.session.pk]), build_order_data(food, food, **FEE))

    page = client.get(OrderLink(SignUpRequest.objects.get()).path).text

    assert all(text in page for text in ("BC-12", "81000 Albi", OFFICE, "160&nbsp;€"))


@pytest.mark.parametrize("is_own_address", [True, False])
def test_signed_in_person_skips_the_email_only_for_their_own_address(client, session, is_own_address):
    user = verify_email(create_professional().user, OFFICE if is_own_address else "moi@chu.invalid")
    client.force_login(user)
    url = reverse("session_sign_up", args=[session.pk])
    assert client.post(url, {"add": ""}).context["form"]["ordered_by"].value() == str(user.person)
    assert ("/commande/" in client.post(url, build_order_data({}, {})).url) == is_own_address
    assert ("/commande/" in client.get(reverse("espace_trainings")).text) == is_own_address


def test_order_for_the_general_public_asks_only_names_and_stays_out_of_the_address_book(session):
    Course.objects.update(kind=Course.Kind.EVENT, audience="patients")
    session.course.refresh_from_db()
    form = build_form(session, build_order_data({"profession": ""}, {"profession": ""}, organisation=""))
    assert form.is_valid()
    order = SignUpRequest.objects.create(session=session, email=OFFICE, ordered_by="Claude Petit")
    orders.confirm_order(order=order, **form.get_order_values())
    assert Person.objects.general_public().count() == 2


# Seats and limits.


# Whom an order reaches.


def test_near_names_are_pointed_out_but_not_relatives_or_cancelled_people(session, create_staff_user):
    for first_name, last_name, state in (
        ("Hélène", "Fabre", "confirmed"),
        ("Helene", "Fabres", "waiting"),
        ("Paul", "Fabre", "confirmed"),
        ("Paul", "Fabre", "cancelled"),
    ):
        create_registration(
            session, state, person=factories.create_person(first_name=first_name, last_name=last_name)
        )
    [pair] = RegistrationsPart(session, create_staff_user(Role.TRAINING_MANAGER)).get_likely_doubles()
    assert set(pair.split(" et ")) == {"Hélène Fabre", "Helene Fabres"}


# The payer, and the page afterwards.


def test_order_downloads_its_own_documents_and_not_those_of_another_with_the_same_payer(client, congress):
    order, imitation = (create_order(congress.session, email) for email in (OFFICE, "x@ailleurs.invalid"))
    line = create_line(order, "Aubry", "attended")
    create_line(imitation, "Roux")
    Course.objects.update(**training_factories.AGREEMENT_DETAILS)

    for document in (issue_for(line, kind="agreement"), issue_for(line)):
        query = {"document": document.number}
        assert client.get(OrderLink(order).path, query)["Content-Type"] == "application/pdf"
        assert client.get(OrderLink(imitation).path, query).status_code == 404


def test_link_replaces_and_cancels_only_the_people_of_its_order(client, session):
    order, other = (create_order(session, email) for email in (OFFICE, "x@ailleurs.invalid"))
    first, second = (create_line(order, name, fee=None) for name in ("Aubry", "Blanc"))
    stranger = create_line(other, "Roux", fee=None)
    link = OrderLink(order).path
    newcomer = build_details("Costes") | {"profession": Profession.objects.get(code="10").pk}
    assert "Qui vient à sa place" in client.get(link, {"personne": first.pk}).text
    for row, data in ((first, newcomer), (second, {"cancel": ""}), (stranger, {"cancel": ""})) * 2:
        client.post(f"{link}?personne={row.pk}", data)
    page = Client().get(link).text  # Without the messages about these actions.
    assert (get_states(order), get_states(other)) == (["cancelled", "cancelled", "confirmed"], ["confirmed"])
    assert "Costes" in page and "Aubry" not in page and "Roux" not in page
