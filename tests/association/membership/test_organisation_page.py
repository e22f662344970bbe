"""Tests of a member's contacts: what they receive, what their page shows, and the order number they give."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse

from association.correspondence.audiences import group_by_mailbox
from association.finance.models import Invoice
from association.finance.services import chorus_pro
from association.finance.services.invoices import Customer
from association.finance.services.sending import resend_invoice
from association.governance.meetings.services import convocation
from association.governance.meetings.services.email_batches import send_emails
from association.governance.meetings.services.meeting_emails import COPIED_KINDS, get_meeting_recipients
from association.membership.confirmations.rules import hash_proposed_changes
from association.membership.confirmations.services import confirmations, proposals
from association.membership.dues.backoffice.dues_actions import ReissueCallView
from association.membership.dues.services import dues
from association.membership.joining.services import admissions, campaigns, signing
from association.membership.mail_audiences import get_member_addressees
from association.membership.models import Due
from association.membership.organisation_page import services
from association.organisations.forms import OrderYearMixin
from association.organisations.models import Organisation
from association.organisations.services.contacts import add_contact
from association.people.organisation_links import OrganisationLink
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.mail.models import Message
from tests import factories
from tests.association.finance.factories import make_invoice, set_finance_settings
from tests.association.finance.rows import create_invoice
from tests.association.governance import factories as governance
from tests.association.membership.application_helpers import create_confirmed_application, review_and_accept
from tests.association.membership.dues_factories import create_prepared_due, reload_due
from tests.clock import advance_clock
from tests.cms.backoffice.helpers import get_html
from tests.cms.forms.helpers import read_form
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]

DIRECTOR = "direction@ch.invalid"
ASSISTANT = "assistante@ch.invalid"
ACCOUNTS = "compta@ch.invalid"
TRAINING = "formation@ch.invalid"


def add_contacts(organisation):
    add_contact(organisation=organisation, role="correspondent", email=ASSISTANT, name="Léa Roux")
    add_contact(organisation=organisation, role="billing", email=ACCOUNTS)
    add_contact(organisation=organisation, role="training", email=TRAINING)


@shared_fixture
def due():
    hospital = factories.OrganisationFactory(sector="public", siret="26810001300013")
    factories.create_representative(factories.create_person(email=DIRECTOR), hospital)
    add_contacts(hospital)
    return create_prepared_due(organisation=hospital, year=today().year)


@shared_fixture
def hospital(due):
    return due.membership.organisation


def call(due):
    dues.call_due(due=reload_due(due))
    return reload_due(due).invoice


def give(hospital, number, year=None):
    return services.give_order_number(
        organisation=hospital, year=year or today().year, order_number=number, service_code="DAF"
    )


def get_personal_paths(message):
    """Return the first segment of each personal link of an e-mail."""
    return set(re.findall(r"https?://[^/\s]+/([\w-]+)/(?:[\w-]+/)*[\w.-]{20,}:", message.text + message.html))


def test_link_ends_with_the_role_and_never_opens_for_a_desk_or_a_candidate(hospital):
    token = OrganisationLink(hospital, ACCOUNTS).token
    assert OrganisationLink.load(token).recipient == ACCOUNTS
    hospital.contacts.filter(email=ACCOUNTS).update(role="", label="Standard")
    assert OrganisationLink.load(token) is None
    candidate = factories.create_candidate().organisation
    add_contacts(candidate)
    assert OrganisationLink.load(OrganisationLink(candidate, ASSISTANT).token) is None


def test_link_expires(hospital):
    token = OrganisationLink(hospital, ASSISTANT).token
    advance_clock(timedelta(days=401))
    assert OrganisationLink.load(token) is None


def test_order_number_goes_on_the_call_of_its_year_and_on_nothing_else(due, hospital):
    give(hospital, "EJ-0042")
    hospital.refresh_from_db()
    stand = make_invoice(organisation=hospital)
    chorus_pro.complete_references(invoices=[stand])
    assert (call(due).order_number, Invoice.objects.get(pk=stand.pk).order_number) == ("EJ-0042", "")
    next_year = Customer.from_organisation(hospital, dues_year=due.year + 1)
    assert (next_year.order_number, next_year.service_code) == ("", "DAF")
    assert Due(membership=reload_due(due).membership, year=due.year + 1).awaits_order_number


def test_call_goes_to_the_billing_contacts_or_else_to_the_representative_and_correspondent(due, hospital):
    add_contact(organisation=hospital, role="billing", email="daf@ch.invalid")
    invoice = call(due)
    hospital.contacts.filter(role="billing").delete()
    resend_invoice(invoice=invoice)
    resend_invoice(invoice=invoice, email="tresorerie@ailleurs.invalid")
    messages = Message.objects.order_by("pk")
    assert not any("mon-organisation" in get_personal_paths(row) for row in messages)
    assert [(row.address, "/mon-organisation/" in row.text) for row in messages] == [
        (ACCOUNTS, True),
        ("daf@ch.invalid", True),
        (DIRECTOR, True),
        (ASSISTANT, True),
        ("tresorerie@ailleurs.invalid", False),
    ]
    assert all(row.attachments.count() == 1 for row in messages)


def test_order_number_given_for_an_imported_call_waits_for_a_real_one(client, due, hospital):
    invoice = dues.issue_call(due, imported=True)
    due.save()
    order = {"order": "1", "year": due.year, "order_number": "EJ-1", "service_code": "DAF"}
    page = get_html(client.post(OrganisationLink(hospital, ACCOUNTS).path, order, follow=True))
    assert "transmises au réseau" in page and invoice.number not in page
    assert "Refaire l’appel" in hospital.proposals.waiting().get().comment
    assert ReissueCallView(object=reload_due(due)).get_initial()["order_number"] == "EJ-1"


def test_previews_lead_to_the_order_number_that_is_missing(backoffice_client, due, hospital):
    ask_url = reverse("due:order_numbers", args=[due.year])
    call_url = reverse("due:appeler", args=[due.pk])
    assert ask_url in backoffice_client.get(call_url).text
    assert "précisez les secteurs" not in backoffice_client.get(ask_url).text
    give(hospital, "EJ-1")
    assert ask_url not in backoffice_client.get(call_url).text
    Organisation.objects.update(sector=Organisation.Sector.UNKNOWN, siret=None)
    assert "précisez les secteurs" in backoffice_client.get(ask_url).text


def test_member_is_asked_to_correct_a_rejected_call_and_the_list_shows_that_it_did(
    backoffice_client, due, hospital
):
    set_finance_settings(siret="35600000000048")
    invoice = call(due)
    chorus_pro.record_deposit(invoices=[invoice], deposited_on=today())
    chorus_pro.record_rejection(invoice=invoice, reason="Engagement inconnu")
    page_url = OrganisationLink(hospital, ACCOUNTS).path
    ask_url = reverse("membership:page_link", args=[hospital.pk])
    assert "Engagement inconnu" in backoffice_client.get(page_url).text
    assert ask_url in backoffice_client.get(reverse("invoice:chorus")).text
    backoffice_client.post(ask_url, {"addresses": [ACCOUNTS, TRAINING]})
    requests = Message.objects.filter(kind="membership.page_link")
    assert {row.address: "Engagement inconnu" in row.text for row in requests} == {
        ACCOUNTS: True,
        TRAINING: False,
    }
    give(hospital, "EJ-2")
    assert "Engagement inconnu" not in backoffice_client.get(page_url).text
    assert "corrigées depuis le rejet" in backoffice_client.get(reverse("invoice:chorus")).text


def test_new_order_number_typed_beside_a_past_year_takes_the_current_one():
    class Form(OrderYearMixin):
        class Meta:
            model = Organisation
            fields = ("order_number", "order_year")

    past = today().year - 1
    for number, year in (("EJ-OLD", past), ("EJ-NEW", past + 1)):
        hospital = Organisation(order_number="EJ-OLD", order_year=past)
        form = Form({"order_number": number, "order_year": past}, instance=hospital)
        assert form.is_valid() and form.cleaned_data["order_year"] == year
    hospital = Organisation(order_number="EJ-OLD", order_year=past)
    form = Form({"order_number": "EJ-NEW", "order_year": past}, instance=hospital, dues_year=past + 2)
    assert form.is_valid() and form.cleaned_data["order_year"] == past + 2


@pytest.mark.parametrize(
    ("role", "addresses"),
    [
        ("holder", {DIRECTOR, ASSISTANT}),
        ("correspondent", {ASSISTANT}),
        ("billing", {ACCOUNTS}),
        ("training", {TRAINING}),
    ],
)
def test_message_reaches_each_role(hospital, role, addresses):
    assert set(group_by_mailbox(get_member_addressees([hospital.pk], [role]))) == addresses


def test_correspondent_is_in_copy_of_a_meeting_without_the_link_that_votes():
    meeting = governance.create_assembly(colleges=["Hôpitaux"], per_college=1, convened=False)
    add_contacts(Organisation.objects.get())
    convocation.convene(meeting=meeting)
    meeting = governance.reload_meeting(meeting)
    original = Message.objects.get(kind="governance.convocation")
    copy = Message.objects.get(kind="membership.copy")
    assert (copy.address, copy.subject) == (ASSISTANT, f"Copie : {original.subject}")
    assert [file.content_type for file in copy.attachments.all()] == ["application/pdf"]
    assert "seances" in get_personal_paths(original)
    context = {"titles": ["Budget"], "again": False, "withdrawn": False, "changes": [], "results": []}
    for kind in set(COPIED_KINDS) - {"convocation", "consultation", "minutes"}:
        send_emails(meeting, kind, get_meeting_recipients(meeting), occasion="test", **context)
    copies = Message.objects.filter(kind="membership.copy")
    assert [get_personal_paths(copy) for copy in copies] == [set()] * 6


def test_preview_of_a_convocation_names_who_is_in_copy(staff_client):
    meeting = governance.create_assembly(colleges=["Hôpitaux"], per_college=1, convened=False)
    add_contacts(Organisation.objects.get())
    secretary = staff_client(Role.GOVERNANCE_SECRETARY)
    page = secretary.get(reverse("meeting:convoquer", args=[meeting.pk])).text
    assert "ou de voter : 1 correspondant." in page.replace("\xa0", " ")
    assert ASSISTANT in page
    assert ACCOUNTS not in page


def test_applicant_becomes_correspondent_at_admission_and_is_told_without_the_link_that_signs(client):
    factories.require_founding_texts()
    factories.FoundingTextFactory()
    application, _ = create_confirmed_application(client, billing_email=ACCOUNTS)
    membership = review_and_accept(application).membership
    assert not membership.organisation.contacts.exists()
    admissions.admit(membership=membership, on=today(), decision="Bureau")
    contacts = membership.organisation.contacts.values_list("role", "name", "email")
    assert list(contacts) == [
        ("correspondent", "Anne Contact", "anne@essais.invalid"),
        ("billing", "", ACCOUNTS),
    ]
    signing.send_signing_link(membership=membership)
    assert get_personal_paths(Message.objects.filter(kind="membership.signing_link").last()) == {"adherer"}
    copy = Message.objects.filter(kind="membership.copy").last()
    assert (copy.address, get_personal_paths(copy)) == ("anne@essais.invalid", set())


def test_link_is_sent_on_request_to_those_who_may_open_the_page(client, hospital):
    Organisation.objects.update(email="accueil@ch.invalid")
    for address in (DIRECTOR, ASSISTANT.upper(), ACCOUNTS, ACCOUNTS, "accueil@ch.invalid", "x@ch.invalid"):
        page = client.post("/mon-organisation/", {"email": address}, follow=True)
        assert "Consultez votre messagerie" in page.text
    tokens = [re.search(r"/mon-organisation/(\S+)/", row.text)[1] for row in Message.objects.order_by("pk")]
    readers = [OrganisationLink.load(token).recipient for token in tokens]
    assert readers == [hospital.representatives.get().person, ASSISTANT, ACCOUNTS, ACCOUNTS]


def test_correspondent_gets_her_own_link_to_the_yearly_confirmation(hospital):
    confirmations.open_campaign(year=today().year, deadline=today() + timedelta(days=30))
    tokens = [re.search(r"/mon-organisation/(\S+)/", row.text)[1] for row in Message.objects.order_by("pk")]
    readers = [OrganisationLink.load(token).recipient for token in tokens]
    assert readers == [hospital.representatives.get().person, ASSISTANT]


def test_page_lists_what_its_reader_owes_for_the_organisation_and_no_link_that_signs(client, hospital):
    director = hospital.representatives.get().person
    other = factories.create_member().organisation
    factories.create_representative(director, other)
    text = factories.FoundingTextFactory(version="2", adopted_on=today())
    campaigns.open_campaign(campaign=text.campaigns.create(due_on=today() + timedelta(days=9)), user=None)
    confirmations.open_campaign(year=today().year, deadline=today() + timedelta(days=30))
    page = client.get(OrganisationLink(hospital, director).path)
    [answer] = page.context["owed_answers"]
    assert (answer.request.membership.organisation, answer.recipient.reader) == (hospital, director)
    assert "À signer" in page.text and "/adherer/signer/" not in page.text
    for address in (ASSISTANT, ACCOUNTS):
        assert client.get(OrganisationLink(hospital, address).path).context["owed_answers"] == []


def test_message_alone_reaches_staff_and_is_answered(hospital):
    proposal = proposals.propose_by_link(
        organisation=hospital, values={}, comment="Départ en juin.", author=ASSISTANT
    )
    assert proposal.comment == f"Départ en juin.\nEnvoyé par {ASSISTANT}."
    seen = hash_proposed_changes([])
    proposal = proposals.decide(proposal=proposal, accepted=[], seen=seen, user=factories.UserFactory())
    assert proposal.state == "accepted"
    assert "a pris en compte votre message" in Message.objects.get(address=ASSISTANT).text


def test_page_shows_and_accepts_only_what_the_role_allows(client, due, hospital):
    invoice = call(due)
    paths = {address: OrganisationLink(hospital, address).path for address in (ASSISTANT, ACCOUNTS, TRAINING)}
    pages = {
        address: get_html(client.get(f"{path}?corriger" if address != ASSISTANT else path))
        for address, path in paths.items()
    }
    for text, readers in (
        ("Léa Roux", {ASSISTANT, ACCOUNTS, TRAINING}),
        (invoice.number, {ASSISTANT, ACCOUNTS}),
        ("présence à une formation", {ASSISTANT, TRAINING}),
        ("Nous attestons", {ASSISTANT}),
        ("Signaler un changement", {ASSISTANT}),
        ("Transmettre les corrections", set()),
    ):
        assert {address for address, page in pages.items() if text in page} == readers, text
    downloads = [client.post(f"{path}?releve").status_code for path in paths.values()]
    assert downloads == [200, 403, 403]
    order = {"order": "oui", "year": due.year, "order_number": "EJ-7", "service_code": ""}
    assert client.post(paths[TRAINING], order).status_code == 403
    assert client.post(paths[ACCOUNTS], {"exact": "oui"}).status_code == 403
    assert "porte désormais ces références" in get_html(client.post(paths[ACCOUNTS], order, follow=True))


def test_two_contacts_answer_for_two_documents_and_a_removed_one_loses_her_links(client, due, hospital):
    current = call(due)
    rejected = create_invoice(
        organisation=hospital, order_number="EJ-OLD", rejected_on=today(), rejection_reason="N° inconnu"
    )
    path = OrganisationLink(hospital, ASSISTANT).path
    page = client.get(path)
    for field, invoice in (("year", current), ("invoice", rejected)):
        form = read_form(page, having=field) | {"order": "oui"}
        client.post(path, form | {"order_number": f"EJ-{field}"})
        client.post(path, form | {"service_code": "DAF"})
        assert "quelle version garder" in client.post(path, form | {"order_number": "EJ-LATE"}).text
        invoice.refresh_from_db()
        assert (invoice.order_number, invoice.service_code) == (f"EJ-{field}", "DAF")
    invoice_path = re.search(r"/paiement/facture/[^/]+/", page.text)[0]
    assert client.get(invoice_path).status_code == 200
    hospital.contacts.filter(email=ASSISTANT).delete()
    assert client.get(f"{invoice_path}?pdf").status_code == 404
