"""Tests of the page of a member, of the list of members, and of writing to them."""

import inspect
import re
from datetime import date, timedelta
from decimal import Decimal
from html import unescape
from operator import attrgetter

import pytest
from django.urls import reverse

from association.custom_fields.models import CustomField
from association.finance.models import Invoice
from association.membership.backoffice.member_list import get_unpaid_amount
from association.membership.dues.services.leaving import settle_unpaid_dues
from association.membership.mail_audiences import MEMBERS
from association.membership.services import memberships
from association.membership.services.messages import get_sent_messages
from association.organisations.backoffice import sections
from association.organisations.services.notes import add_note
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.correspondence.helpers import queue_pending_messages, send
from tests.association.finance.factories import make_invoice, pay
from tests.association.governance import factories as governance_factories
from tests.association.membership.dues_factories import create_called_due
from tests.cms.backoffice.helpers import get_html
from tests.factories import OrganisationFactory, today
from tests.queries import count_page_queries

pytestmark = pytest.mark.django_db

MESSAGE = {"subject": "Journée d’été & <b>", "body": "Venez <nombreux>.", "roles": "holder"}


TABS = ["Résumé", "Représentants", "Adhésion", "Cotisations et factures", "Offre de soins", "Participation"]


def make_member(name, email=None, **fields):
    membership = factories.create_member(OrganisationFactory(display_name=name, **fields))
    if email:
        factories.create_representative(
            factories.create_person(email=email, phone="05 61 00 00 01"), membership.organisation
        )
    return membership


def list_names(client, **query):
    return [str(row) for row in client.get(reverse("membership:index"), query).context["object_list"]]


def test_membership_url_leads_to_one_page_with_its_people_and_former_memberships(backoffice_client):
    former = make_member("Clinique")
    organisation = former.organisation
    memberships.dissolve(membership=former, on=date(2024, 6, 1))
    factories.create_member(organisation, on=date(2025, 1, 6))
    holder = factories.create_person(email="anne@clinique.invalid", phone="05 61 00 00 01")
    factories.create_representative(holder, organisation, start_on=date(2025, 2, 1))
    site = OrganisationFactory(kind="site", parent=organisation)
    nurse = factories.create_affiliation(organisation=site, function="Infirmière").person
    factories.create_affiliation(organisation=site, function="Ancien cadre", end_on=date(2023, 1, 1))

    response = backoffice_client.get(reverse("membership:inspect", args=[former.pk]), follow=True)
    assert response.request["PATH_INFO"] == organisation.get_backoffice_url()
    assert response.context["primary_action"]["label"] == "Modifier"
    page = get_html(response)
    for text in ("anne@clinique.invalid", "05 61 00 00 01", "Infirmière", "Dissolution", "Suspendre"):
        assert text in page
    assert "Ancien cadre" not in page
    people = backoffice_client.get(reverse("person:index"), {"organisation": organisation.pk}).context[
        "object_list"
    ]
    assert list(people) == [nurse]


def test_page_and_list_hide_what_the_role_may_not_view(staff_client):
    membership = create_called_due().membership
    factories.create_representative(
        factories.create_person(email="anne@clinique.invalid"), membership.organisation
    )
    add_note(organisation=membership.organisation, on=today(), text="Appel délicat", user=None)
    page = get_html(staff_client(Role.DIRECTORY_MANAGER).get(membership.get_backoffice_url()))
    assert "Actif" in page
    assert not [text for text in ("anne@", "délicat", "Signatures", "Reste dû") if text in page]
    page = get_html(staff_client(Role.TRAINING_MANAGER).get(reverse("membership:index")))
    assert "anne@" in page
    assert not [text for text in ("Reste dû", "Impayés", "Dernière note", "Écrire à") if text in page]


@pytest.mark.parametrize("status", ["candidate", "admitted", "active", "suspended"])
def test_page_has_at_most_six_tabs_and_eight_actions_in_its_menu(client, status):
    factories.create_founding_texts()
    membership = (
        factories.create_member() if status in ("active", "suspended") else factories.create_candidate()
    )
    if status == "admitted":
        memberships.admit(membership=membership, on=today(), decision="CA")
    if status == "suspended":
        memberships.suspend(membership=membership, on=today(), reason="Motif")
    make_invoice(organisation=membership.organisation)
    client.force_login(factories.UserFactory(is_superuser=True))
    context = client.get(membership.get_backoffice_url()).context
    assert [tab.label for tab in context["tabs"]] == TABS
    assert len(context["other_actions"]) <= 8
    next_steps = {
        "candidate": "Admettre",
        "admitted": "Enregistrer une signature",
        "suspended": "Lever la suspension",
    }
    assert context["primary_action"]["label"] == next_steps.get(status, "Modifier")


def test_sections_of_other_apps_are_in_the_six_tabs():
    """Most of them are shown only when they have rows, so their source is read instead."""
    for extra in sections._sections:
        module = inspect.getmodule(extra.function)
        body = inspect.getsource(extra.function).partition("def ")[2]
        names = re.findall(r'tab=("[^"]+"|[\w.]+)', body) or re.findall(r"\w+_TAB", body)
        labels = {name.strip('"') if '"' in name else attrgetter(name)(module) for name in names}
        assert labels == {extra.tab}, extra.function
        assert extra.tab in TABS


def test_heavy_tabs_are_built_on_request_with_or_without_script(client, deferred_tabs):
    organisation = create_called_due(amount="500.00").membership.organisation
    invoice = make_invoice(organisation=organisation)
    url = organisation.get_backoffice_url()
    client.force_login(factories.UserFactory(is_superuser=True))
    page = client.get(url)
    assert [tab.label for tab in page.context["tabs"]] == TABS
    assert invoice.number not in page.text
    assert f'href="{url}?onglets=tous#onglet-cotisations-et-factures"' in page.text

    whole = client.get(url, {"onglets": "tous"})
    assert invoice.number in whole.text
    assert "data-deferred-tab" not in whole.text

    panels = client.get(url, {"onglets": "tous"}, headers={"X-Requested-With": "XMLHttpRequest"})
    assert invoice.number in panels.text
    assert [tab.label for tab in panels.context["tabs"]] == TABS[1:]


def test_summary_shows_the_sum_owed_and_how_to_reach_the_representative(staff_client):
    organisation = create_called_due(amount="500.00").membership.organisation
    make_invoice(100, organisation=organisation)
    factories.create_representative(
        factories.create_person(email="anne@a.invalid", phone="05 61 00 00 01"), organisation
    )
    for role, owed in (
        (Role.MEMBERSHIP_ADMINISTRATOR, "600,00"),
        (Role.GOVERNANCE_SECRETARY, "500,00"),
        (Role.TRAINING_MANAGER, None),
    ):
        client = staff_client(role)
        page = client.get(organisation.get_backoffice_url())
        rows = dict(page.context["tabs"][0].sections[0].rows)
        assert "anne@a.invalid" in rows["E-mail du représentant"]
        assert rows["Téléphone du représentant"] == "05 61 00 00 01"
        assert ("Reste dû" in rows) == bool(owed)
        if owed:
            url, amount = re.fullmatch(r'<a href="(.+)">(.+)</a>', rows["Reste dû"]).groups()
            assert amount.startswith(owed)
            assert "500,00" in client.get(unescape(url)).text


def test_list_export_and_page_owe_the_same_after_a_merger_and_a_free_invoice(backoffice_client):
    absorbed = create_called_due(amount="900.00").membership
    absorbing = create_called_due(amount="2300.00").membership.organisation
    settle_unpaid_dues(membership=absorbed, outcome="transfer", on=date(2026, 7, 1), into=absorbing)
    pay(make_invoice(1500, organisation=absorbing), amount=Decimal("0.10"))
    url = reverse("membership:index")
    rows = backoffice_client.get(url).context["object_list"]
    owed = {row.organisation: get_unpaid_amount(row) for row in rows}
    assert owed == {absorbed.organisation: None, absorbing: Decimal("4699.90")}
    assert list_names(backoffice_client, unpaid="yes") == [str(absorbing)]
    assert "4699,9" in backoffice_client.get(url, {"export": "csv"}).getvalue().decode()
    assert Invoice.objects.get_amount_owed(absorbing) == Decimal("4699.90")
    assert Invoice.objects.get_amount_owed(absorbed.organisation) == 0


def test_note_is_added_once_and_deleted_only_from_its_organisation(backoffice_client):
    organisation, other = OrganisationFactory.create_batch(2)
    for _ in range(2):
        data = {"on": "03/05/2024", "text": "Visite <annuelle>"}
        response = backoffice_client.post(
            reverse("organisation:note", args=[organisation.pk]), data, follow=True
        )
    assert "Visite &lt;annuelle&gt;" in get_html(response)
    note = organisation.dated_notes.get()
    for owner, remaining in ((other, 1), (organisation, 0), (organisation, 0)):
        assert (
            backoffice_client.post(reverse("organisation:delete_note", args=[owner.pk, note.pk])).status_code
            == 302
        )
        assert organisation.dated_notes.count() == remaining


def test_list_opens_on_present_members_under_a_bar_by_college(backoffice_client):
    public, private = (factories.CollegeFactory(short_name=name) for name in ("Public", "Privé"))
    for name, college in (("A", public), ("B", public), ("C", private), ("Ancien", private)):
        membership = factories.create_member(OrganisationFactory(display_name=name), college)
    memberships.resign(membership=membership, on=date(2024, 6, 1))
    factories.create_candidate(OrganisationFactory(display_name="Candidat"), public)
    assert list_names(backoffice_client) == ["A", "B", "C"]
    assert list_names(backoffice_client, on="31/05/2024") == ["A", "Ancien", "B", "C"]
    assert list_names(backoffice_client, q="ancien") == ["Ancien"]
    view = backoffice_client.get(reverse("membership:index")).context["view"]

    def follow(url):
        return [str(row) for row in backoffice_client.get(url).context["object_list"]]

    parts = {part.label: (part.figure, follow(part.url)) for part in view.get_summary_bar().parts}
    assert parts == {"Public": ("2", ["A", "B"]), "Privé": ("1", ["C"])}
    links = [(link["count"], follow(link["url"])) for link in view.scope_links[1:3]]
    assert links == [(1, ["Candidat"]), (1, ["Ancien"])]


def test_list_filters_unpaid_dues_missing_holders_and_old_notes(backoffice_client):
    debtor = create_called_due().membership
    visited = make_member("Visitée", "anne@clinique.invalid")
    add_note(organisation=visited.organisation, on=today(), text="Visite", user=None)
    add_note(organisation=debtor.organisation, on=today() - timedelta(days=400), text="Appel", user=None)
    for query in ({"unpaid": "yes"}, {"no_holder": "yes"}, {"inactive": "note"}):
        assert list_names(backoffice_client, **query) == [str(debtor)]


def test_attendance_at_meetings_is_on_the_page_and_filters_the_list(backoffice_client):
    meeting = governance_factories.start_meeting(
        governance_factories.create_assembly(colleges=("Hôpitaux",), per_college=2)
    )
    present, absent = meeting.participants.all()
    governance_factories.mark_present(meeting, str(present))
    type(meeting).objects.update(state="closed")
    assert "<td>Présence</td>" in get_html(backoffice_client.get(present.organisation.get_backoffice_url()))
    assert "<td>Absence</td>" in get_html(backoffice_client.get(absent.organisation.get_backoffice_url()))
    assert list_names(backoffice_client, inactive="meeting") == [str(absent)]


def test_list_with_every_column_and_20_custom_fields_has_a_constant_number_of_queries(backoffice_client):
    for rank in range(20):
        CustomField.objects.create(label=f"Champ {rank}")
    url = reverse("membership:index")
    counts = []
    columns = [column.name for column in backoffice_client.get(url).context["view"].available_columns]
    assert {"champ-19", "derniere-formation", "dernier-e-mail", "personnes-en-poste"} <= set(columns)
    for size in (1, 6):
        for rank in range(size):
            organisation = create_called_due().membership.organisation
            factories.create_representative(
                factories.create_person(email=f"m{size}{rank}@a.invalid"), organisation
            )
        counts.append(
            count_page_queries(backoffice_client, reverse("membership:index", query={"columns": columns}))
        )
    assert counts[0] == counts[1]


def test_message_goes_once_to_every_page_of_the_filtered_list_or_to_the_selection(backoffice_client):
    first = make_member("Clinique A", "anne@clinique.invalid")
    factories.create_member(OrganisationFactory(display_name="Clinique B", email="accueil@b.invalid"))
    make_member("Clinique C")
    make_member("Hôpital", "paul@hopital.invalid")
    url = reverse("membership:write", query={"q": "clinique"})
    assert re.search(r"Clinique C\S*\s?: aucune adresse", get_html(backoffice_client.get(url)))
    for _ in range(2):
        assert backoffice_client.post(url, MESSAGE).url == reverse(
            "membership:index", query={"q": "clinique"}
        )
    make_member("Clinique admise ensuite", "tard@clinique.invalid")
    queue_pending_messages()
    sent = Message.objects.filter(kind="membership.message")
    assert sorted(message.address for message in sent) == ["accueil@b.invalid", "anne@clinique.invalid"]
    assert sent[0].subject == MESSAGE["subject"] and sent[0].reply_to and "&lt;nombreux&gt;" in sent[0].html
    assert "Journée d’été" in get_html(backoffice_client.get(first.get_backoffice_url()))
    selection = backoffice_client.get(reverse("membership:write"), {"selected": first.pk})
    assert selection.context["view"].recipient_keys == [first.organisation_id]


def test_message_is_refused_when_nobody_has_an_address(backoffice_client):
    make_member("Clinique")
    assert "Aucun de ces destinataires" in get_html(
        backoffice_client.post(reverse("membership:write"), MESSAGE)
    )


def test_history_omits_emails_sent_to_a_representative_outside_their_term(create_staff_user):
    organisation = make_member("Clinique", "anne@clinique.invalid").organisation
    send(MEMBERS, [organisation], create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR), roles=["holder"])
    assert get_sent_messages(organisation.pk).count() == 1
    organisation.representatives.update(end_on=today() - timedelta(days=1))
    assert not get_sent_messages(organisation.pk).exists()


def test_greeting_spells_out_the_title(create_staff_user):
    organisation = make_member("Clinique").organisation
    holder = factories.create_person(title="mme", first_name="Maëlle", last_name="Roux", email="m@a.invalid")
    factories.create_representative(holder, organisation)
    send(MEMBERS, [organisation], create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR), roles=["holder"])
    assert "Bonjour Madame Maëlle Roux," in Message.objects.get(kind="membership.message").text


def test_each_role_names_its_contacts_and_the_members_that_have_none():
    full = make_member("A", "anne@a.invalid", billing_email="compta@a.invalid").organisation
    factories.create_representative(factories.create_person(email="paul@a.invalid"), full, kind="deputy")
    bare = make_member("B", "lea@b.invalid").organisation
    for role, expected in {
        "holder": {"anne@a.invalid", "lea@b.invalid"},
        "deputy": {"paul@a.invalid", "aucun contact de ce type"},
        "billing": {"compta@a.invalid", "lea@b.invalid"},
    }.items():
        addressees = MEMBERS.get_addressees([full.pk, bare.pk], [role])
        assert {addressee.obstacle or addressee.address for addressee in addressees} == expected
