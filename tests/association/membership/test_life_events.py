"""Tests of the events that change several records of a member in one form."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from association.finance.models import Invoice
from association.membership.backoffice.membership_forms import DirectorForm
from association.membership.dues.services.arrears import get_voting_right
from association.membership.services import life_events
from association.organisations.models import OrganisationContact
from association.people.models import Person
from association.people.services.account_linking import link_by_verified_address
from association.people.services.email_verification import get_sign_in_addresses
from association.people.services.emails import add_email
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.association.finance.factories import make_invoice, pay
from tests.association.membership import dues_factories
from tests.association.membership.rows import create_due, create_membership
from tests.cms.backoffice.helpers import get_html
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]

DAY = date(2025, 7, 1)


@shared_fixture
def member():
    return factories.create_member(factories.OrganisationFactory(email="Anne@ch.invalid"))


@shared_fixture
def director(member):
    person = factories.create_person(email="anne@ch.invalid")
    factories.create_affiliation(person, member.organisation, function="Directrice générale", main=True)
    factories.create_representative(person, member.organisation)
    return person


def test_new_director_takes_over_post_term_and_email_in_one_form(backoffice_client, member, director):
    hospital = member.organisation
    successor = factories.create_person(email="luc@ch.invalid")
    factories.create_affiliation(successor, hospital)
    factories.create_affiliation(organisation=hospital, function="Directeur des soins")
    OrganisationContact.objects.create(organisation=hospital, label="Direction", email="anne@ch.invalid")
    url = reverse("membership:direction", args=[member.pk])
    defaults = {field.name: field.value() for field in backoffice_client.get(url).context["form"]}
    data = {name: value or "" for name, value in defaults.items()} | {
        "person": successor.pk,
        "on": "01/07/2025",
    }
    assert backoffice_client.post(url, data).status_code == 302
    assert backoffice_client.post(url, data).status_code == 200, "a second click is rejected"
    hospital.refresh_from_db()
    assert director.affiliations.get().end_on == director.representations.get().end_on == DAY
    assert successor.affiliations.open().get().function == "Direction"
    assert life_events.get_holder(hospital) == successor
    assert hospital.email == hospital.contacts.get().email == "luc@ch.invalid"
    assert Message.objects.filter(kind="membership.representatives_changed").count() == 1


def submit_director(client, member, **typed):
    """Submit the form with its defaults, as a browser does, and return the new representative."""
    defaults = {field.name: field.value() for field in DirectorForm(organisation=member.organisation)}
    data = {name: value for name, value in defaults.items() if value} | typed
    response = client.post(reverse("membership:direction", args=[member.pk]), data)
    assert response.status_code == 302, response.context["form"].errors
    return life_events.get_holder(member.organisation)


def test_successor_replaces_a_representative_without_function_and_inherits_the_mailbox(
    backoffice_client, member
):
    account = factories.UserFactory(email="direction@ch.invalid")
    former = factories.create_person(email=account.email, user=account)
    factories.create_affiliation(former, member.organisation, function="")
    factories.create_representative(former, member.organisation)
    factories.create_representative(former, factories.OrganisationFactory(display_name="Hôpital voisin"))
    invoice = make_invoice(900, organisation=member.organisation)

    successor = submit_director(
        backoffice_client, member, first_name="Luc", last_name="Neveu", email="Direction@ch.invalid"
    )
    assert (successor.last_name, successor.preferred_email) == ("Neveu", "direction@ch.invalid")
    assert (
        former.affiliations.get().end_on == former.representations.earliest("pk").end_on == factories.today()
    )
    assert "représente encore « Hôpital voisin" in backoffice_client.get(reverse("membership:index")).text
    former = Person.objects.get(pk=former.pk)
    account.refresh_from_db()
    assert (former.user, former.preferred_email, account.is_active) == (None, None, False)
    assert former.links_revoked_at
    assert not Message.objects.filter(address="direction@ch.invalid").exists()
    own_account = factories.UserFactory(email="direction@ch.invalid", first_name="Luc", last_name="Neveu")
    assert link_by_verified_address(user=own_account) == successor
    assert Invoice.objects.visible_to(own_account).get() == invoice


def pass_mailbox(member, director, on=DAY):
    """Name a successor whose record already has the director's address."""
    successor = factories.create_person(email="anne@ch.invalid")
    life_events.change_director(
        membership=member, person=successor, function="Directeur", on=on, predecessor=director
    )


def test_predecessor_keeps_an_account_that_has_another_address(member, director):
    account = factories.UserFactory(email="anne@ch.invalid")
    account.emailaddress_set.create(email="anne@maison.invalid", verified=True)
    Person.objects.filter(pk=director.pk).update(user=account)
    add_email(person=director, address="anne@maison.invalid")
    pass_mailbox(member, director)
    director = Person.objects.get(pk=director.pk)
    assert director.user.is_active and not director.user.has_usable_password()
    assert get_sign_in_addresses(director.user) == {director.preferred_email} == {"anne@maison.invalid"}


def test_mailbox_passes_neither_in_advance_nor_from_a_staff_account(member, director):
    with pytest.raises(BusinessRuleError, match="le jour de la prise de fonction"):
        pass_mailbox(member, director, on=factories.today() + timedelta(days=1))
    account = factories.UserFactory(email="anne@ch.invalid", is_superuser=True)
    Person.objects.filter(pk=director.pk).update(user=account)
    with pytest.raises(BusinessRuleError, match="équipe du réseau"):
        pass_mailbox(member, director)
    assert director.emails.exists()


def test_new_director_leaves_another_holder_in_place(member):
    holder = factories.create_representative(organisation=member.organisation).person
    life_events.change_director(
        membership=member, person=factories.create_person(), function="Directeur", on=DAY
    )
    assert life_events.get_holder(member.organisation) == holder


def test_change_of_director_before_the_predecessor_arrived_changes_nothing(member, director):
    successor = factories.create_person()
    with pytest.raises(BusinessRuleError, match="Ce poste commence le 03/01/2022"):
        life_events.change_director(
            membership=member,
            person=successor,
            function="Directeur",
            on=date(2020, 1, 1),
            predecessor=director,
        )
    assert not successor.affiliations.exists()


def test_merger_moves_people_and_sites(backoffice_client, member, director):
    absorbed = member.organisation
    into = factories.OrganisationFactory()
    site = factories.OrganisationFactory(kind="site", parent=absorbed)
    at_both = factories.create_affiliation(organisation=absorbed, main=True).person
    factories.create_affiliation(at_both, into)
    newcomer = factories.create_affiliation(organisation=absorbed, start_on=date(2025, 9, 1)).person
    url = reverse("membership:end", args=[member.pk])
    assert "3 postes transférés" in get_html(backoffice_client.get(url))
    assert (
        backoffice_client.post(
            url, {"cause": "merger", "into": into.pk, "on": "30/06/2025", "close": "on"}
        ).status_code
        == 302
    )
    absorbed.refresh_from_db()
    assert set(Person.objects.working_at(into)) == {director, at_both, newcomer}
    assert not Person.objects.working_at(absorbed).exists()
    assert at_both.affiliations.open().get().main
    assert (into.sites.get(), absorbed.closed_on) == (site, DAY)


def test_of_two_directors_the_representative_is_the_one_to_replace(member, director):
    factories.create_affiliation(
        organisation=member.organisation, function="Directeur", start_on=date(2019, 1, 1)
    )
    form = DirectorForm(organisation=member.organisation)
    assert (form["predecessor"].value(), form["becomes_holder"].value()) == (director.pk, True)


def leave(client, cause, due, **data):
    """Submit the form that ends the due's membership on 30 June, and return the response."""
    data = {"cause": cause, "on": "30/06/2025", "received_on": "02/06/2025"} | data
    return client.post(reverse("membership:end", args=[due.membership_id]), data)


def test_resignation_asks_what_becomes_of_unpaid_dues(backoffice_client):
    due = create_due(create_membership(), 365, 2025)
    assert "pour 2025" in get_html(leave(backoffice_client, "resignation", due))
    assert leave(backoffice_client, "resignation", due, unpaid_dues="pro_rata").status_code == 302
    due = dues_factories.reload_due(due)
    assert (due.outstanding, due.membership.ended_on) == (181, DAY)


def test_rejected_resignation_leaves_dues_unchanged(backoffice_client):
    due = create_due(create_membership(since=date(2024, 3, 15)), 120, 2025)
    assert (
        leave(backoffice_client, "resignation", due, unpaid_dues="write_off", on="01/01/2020").status_code
        == 200
    )
    assert dues_factories.reload_due(due).outstanding == 120


def test_resignation_asks_about_dues_that_were_never_prepared(backoffice_client):
    member = create_membership()
    rate = dues_factories.create_rate(member.college_periods.get().college, year=factories.today().year)
    page = get_html(backoffice_client.get(reverse("membership:end", args=[member.pk])))
    assert f"pour {rate.year} (à appeler)" in page


def test_merger_invoices_the_balance_to_the_absorbing_organisation(backoffice_client):
    due = dues_factories.create_called_due(year=2025, on=date(2025, 1, 6))
    into = create_membership().organisation
    pay(due.invoice, amount=20)
    assert leave(backoffice_client, "merger", due, unpaid_dues="keep", into=into.pk).status_code == 302
    unpaid = Invoice.objects.unpaid().get()
    assert (unpaid.organisation, unpaid.outstanding) == (into, 100)
    assert str(due.membership) in unpaid.subject
    assert "Solde repris par" in get_html(
        backoffice_client.get(due.membership.organisation.get_backoffice_url())
    )
    listed = backoffice_client.get(reverse("due:index"), {"q": str(into)})
    assert "Débiteur" in listed.text and list(listed.context_data["object_list"]) == [due]
    export = backoffice_client.get(reverse("due:index"), {"export": "csv"}).getvalue().decode()
    assert f"{into};{into.reference}" in export
    assert get_voting_right(organisation=into, on=unpaid.due_on + timedelta(days=1)).overdue
    assert unpaid.number in get_html(backoffice_client.get(due.get_backoffice_url()))
