"""Tests of the page of a member, of the list of members, and of writing to them."""

import re
from datetime import date
from decimal import Decimal

import pytest
from django.urls import reverse

from association.correspondence.notes import add_note
from association.custom_fields.models import CustomField
from association.involvements.registry import Reading
from association.membership.backoffice.organisation_columns import get_unpaid_amount
from association.membership.mail_audiences import MEMBERS
from association.membership.services import memberships
from association.people.involvements import Posts
from association.questions.question import Condition, Group, dump_question
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.correspondence.helpers import queue_pending_messages, send
from tests.association.finance.rows import create_invoice, create_payment
from tests.association.membership.rows import create_due, create_membership, create_term
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import confirm, upload
from tests.factories import OrganisationFactory, today
from tests.queries import count_page_queries

pytestmark = pytest.mark.django_db

MESSAGE = {"subject": "Journée d’été & <b>", "body": "Venez <nombreux>.", "roles": "holder"}


TABS = ["Résumé", "En cours", "Fiche"]


def make_member(name, email=None, **fields):
    membership = create_membership(display_name=name, **fields)
    if email:
        factories.create_representative(
            factories.create_person(email=email, phone="05 61 00 00 01"), membership.organisation
        )
    return membership


def test_membership_url_leads_to_one_page_with_its_people_and_former_memberships(backoffice_client):
    former = make_member("Clinique")
    organisation = former.organisation
    memberships.resign(membership=former, on=date(2024, 6, 1))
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
    for text in ("anne@clinique.invalid", "05 61 00 00 01", "Infirmière", "Démission", "Suspendre"):
        assert text in page
    [link] = Posts().get_actions(Reading(organisation, response.wsgi_request.user))
    people = backoffice_client.get(link.url).context["object_list"]
    assert list(people) == [nurse]


def test_page_and_list_hide_what_the_role_may_not_view(staff_client):
    membership = create_due(create_membership(), call={}).membership
    factories.create_representative(
        factories.create_person(email="anne@clinique.invalid"), membership.organisation
    )
    add_note(
        record=membership.organisation,
        dated_on=today(),
        text="Appel délicat",
        is_confidential=True,
        user=factories.UserFactory(),
    )
    page = get_html(staff_client(Role.DIRECTORY_MANAGER).get(membership.get_backoffice_url()))
    assert "Actif" in page
    assert not [text for text in ("anne@", "délicat", "Signatures", "Reste dû") if text in page]
    page = get_html(staff_client(Role.TRAINING_MANAGER).get(reverse("organisation:index")))
    assert "anne@" in page
    assert not [text for text in ("Trop-perçu", "Dernier e-mail", "organisation/ecrire") if text in page]


def test_heavy_tabs_are_built_on_request_with_or_without_script(client, deferred_tabs):
    organisation = create_membership().organisation
    action_url = reverse("membership:reseau", args=[organisation.memberships.get().pk])
    url = organisation.get_backoffice_url()
    client.force_login(factories.UserFactory(is_superuser=True))
    page = client.get(url)
    assert [tab.label for tab in page.context["tabs"]] == TABS
    assert action_url not in page.text
    assert f'href="{url}?onglets=tous#onglet-en-cours"' in page.text

    whole = client.get(url, {"onglets": "tous"})
    assert action_url in whole.text
    assert "data-deferred-tab" not in whole.text

    panels = client.get(url, {"onglets": "tous"}, headers={"X-Requested-With": "XMLHttpRequest"})
    assert action_url in panels.text
    assert [tab.label for tab in panels.context["tabs"]] == TABS[1:]


def test_list_owes_the_dues_taken_over_in_a_merger_and_the_other_invoices(backoffice_client):
    absorbed = create_membership()
    absorbing = create_due(create_membership(), 2300, call={}).membership.organisation
    create_due(absorbed, 900, call={"organisation": absorbing})
    create_payment(create_invoice(1500, organisation=absorbing), amount=Decimal("0.10"))
    rows = backoffice_client.get(reverse("organisation:index")).context["object_list"]
    owed = {row: get_unpaid_amount(row) for row in rows}
    assert owed == {absorbed.organisation: None, absorbing: Decimal("4699.90")}


def test_list_opens_on_present_members_under_a_bar_by_college(backoffice_client):
    public, private = (factories.CollegeFactory(short_name=name) for name in ("Public", "Privé"))
    for name, college in (("A", public), ("B", public), ("C", private)):
        create_membership(college=college, display_name=name)
    create_membership("candidate", public)
    context = backoffice_client.get(reverse("organisation:index")).context
    assert list(map(str, context["object_list"])) == ["A", "B", "C"]
    assert {part.label: part.figure for part in context["view"].get_summary_bar().parts} == {
        "Public": "2",
        "Privé": "1",
    }
    assert list(context["table"].columns) == ["display_name", "college", "representant", "e-mail", "reste-du"]


def test_each_scope_lists_as_many_organisations_as_its_link_says(backoffice_client):
    former, returned = make_member("Partie"), make_member("Revenue")
    for membership in (former, returned):
        memberships.resign(membership=membership, on=date(2024, 6, 1))
    create_membership("candidate", since=date(2025, 1, 6), organisation=returned.organisation)
    OrganisationFactory(display_name="Autre")
    links = backoffice_client.get(reverse("organisation:index")).context["view"].scope_links
    pages = {link["label"]: backoffice_client.get(link["url"]).context for link in links[1:]}
    assert {label: list(map(str, page["object_list"])) for label, page in pages.items()} == {
        "Candidats (1)": ["Revenue"],
        "Anciens (1)": ["Partie"],
        "Toutes": ["Autre", "Partie", "Revenue"],
    }
    assert "elements-manquants" in pages["Candidats (1)"]["table"].columns


@pytest.mark.parametrize("format_name", ["memberships", "organisations"])
def test_export_of_the_list_is_edited_and_imported(backoffice_client, format_name):
    organisation = make_member("Clinique", phone="05 61 00 00 02").organisation
    columns = ["reference", "raison-sociale", "town", "college", "telephone-de-lorganisation"]
    query = {"export": "csv", "shown": 1, "columns": columns}
    export = backoffice_client.get(reverse("organisation:index"), query).getvalue()
    confirm(batch=upload(format_name, export.replace(b"00 02", b"00 03")), user=None)
    organisation.refresh_from_db()
    assert organisation.phone == "05 61 00 00 03"


def test_message_to_debtors_points_to_the_reminders(backoffice_client):
    create_due(create_membership("suspended"), call={})
    question = dump_question(Group([Condition("due", {"state": ["unpaid"]})]))
    page = get_html(backoffice_client.get(reverse("organisation:write"), {"question": question}))
    assert "1 organisation sans adhésion active" in page
    assert "Relancer les impayés" in page


def test_list_with_every_column_and_custom_field_has_a_constant_number_of_queries(backoffice_client):
    for rank in range(3):
        CustomField.objects.create(label=f"Champ {rank}")
    columns = [
        column.name
        for column in backoffice_client.get(reverse("organisation:index")).context["view"].available_columns
    ]
    assert {"champ-2", "derniere-formation", "dernier-e-mail", "personnes-en-poste"} <= set(columns)
    counts = []
    for size in (1, 2):
        for rank in range(size):
            create_term(
                create_due(create_membership(), call={}).membership.organisation, f"m{size}{rank}@a.invalid"
            )
        counts.append(
            count_page_queries(backoffice_client, reverse("organisation:index", query={"columns": columns}))
        )
    assert counts[0] == counts[1]


def test_message_goes_once_to_every_page_of_the_filtered_list_or_to_the_selection(backoffice_client):
    first = make_member("Clinique A", "anne@clinique.invalid")
    factories.create_member(OrganisationFactory(display_name="Clinique B", email="accueil@b.invalid"))
    make_member("Clinique C")
    make_member("Hôpital", "paul@hopital.invalid")
    url = reverse("organisation:write", query={"q": "clinique"})
    assert re.search(r"Clinique C\S*\s?: aucune adresse", get_html(backoffice_client.get(url)))
    for _ in range(2):
        assert backoffice_client.post(url, MESSAGE).url == reverse(
            "organisation:index", query={"q": "clinique"}
        )
    make_member("Clinique admise ensuite", "tard@clinique.invalid")
    queue_pending_messages()
    sent = Message.objects.filter(kind="membership.message")
    assert sorted(message.address for message in sent) == ["accueil@b.invalid", "anne@clinique.invalid"]
    assert sent[0].subject == MESSAGE["subject"] and sent[0].reply_to and "&lt;nombreux&gt;" in sent[0].html
    assert "Journée d’été" in get_html(backoffice_client.get(first.get_backoffice_url()))
    selection = backoffice_client.get(reverse("organisation:write"), {"selected": first.organisation_id})
    assert selection.context["view"].recipient_keys == [first.organisation_id]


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
