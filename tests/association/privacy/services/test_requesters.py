"""Anybody on file is found, handed their data and erased, and nobody else's data goes with it."""

from types import SimpleNamespace

import pytest
from django.db import transaction
from django.urls import reverse

from association.correspondence.access import CONFIDENTIAL_PERMISSIONS
from association.governance.models import AgendaItem
from association.organisations.models import OrganisationContact
from association.people.models import DeclarationAccess, User
from association.privacy import carry_over
from association.privacy.backoffice.search import search_without_person
from association.privacy.services import erasure, erasure_choices, export, extracts, identities, requests
from association.privacy.services.erasure_choices import ErasureChoices
from association.privacy.services.extracts import open_extract
from association.privacy.services.identities import Identity
from association.privacy.services.participation import get_participation
from association.privacy.services.requesters import Requester
from cms.core import modules
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.core.modules import Module
from cms.privacy.mentions import Mentions, remember_searches
from cms.privacy.subjects import Subject
from tests.association.governance import row_factories as governance
from tests.association.people.services.helpers import create_staff
from tests.association.privacy.services.erasure_helpers import EMAIL, MENTION, NAME, POLICIES, REDACTED
from tests.association.privacy.services.factories import assert_deleted, assert_stored, create_row
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

MAILBOX = "direction@chu.invalid"
ASSISTANT = Identity("Léa Durand", MAILBOX)
TABLES = (
    "people.Person", "people.User", "account.EmailAddress", "people.PersonEmail", "privacy.ErasureRequest",
    "organisations.Organisation", "organisations.OrganisationContact", "membership.Application",
    "audiences.Contact", "registration.SignUpRequest", "wagtailforms.FormSubmission", "outbox.Message",
    "governance.Elector", "outbox.Attachment", "correspondence.Correspondence", "governance.Answer",
    "membership.SigningLink", "billing.Fee", "observatory.EditionDelivery", "sending.Delivery",
)  # fmt: skip


@pytest.fixture(autouse=True)
def _some_tables(monkeypatch, search_only):
    search_only()
    for module in (erasure, erasure_choices, export, extracts, identities):
        monkeypatch.setattr(module, "get_table_policies", lambda: [POLICIES[label] for label in TABLES])


@shared_fixture
def officer():
    return create_staff()


def create_contact(name, email):
    return create_row("organisations.OrganisationContact", name=name, email=email)


def create_message(address, text="Bonjour"):
    return create_row("outbox.Message", address=address, text=text, state="accepted", kind="test")


def get_reference(row):
    return f"{row._meta.label}:{row.pk}"


def read(extract, *args):
    return str([section.rows for section in extract.get_sections(*args)])


def erase(officer, ticked=None, **who):
    request = requests.receive_request(**who, received_on=today(), by=officer)
    return requests.grant_request(request=request, by=officer, ticked=ticked)


def test_search_finds_each_person_without_a_record_once_and_no_url_names_them(person):
    create_row("people.PersonEmail", person=person, address=MAILBOX)
    create_contact("Mme CANARI Zoé", MAILBOX)
    contact = create_contact("Léa Durand", MAILBOX)
    create_row("registration.SignUpRequest", ordered_by="DURAND Léa", email=MAILBOX)
    create_row("audiences.Contact", name="Hugo Durand", address="h@presse.invalid", search_text="hugo durand")
    create_row("membership.Application", deputy_first_name="Inès", deputy_last_name="Durand")
    answers = {"Votre nom": "Marc Durand", "Nom de l’établissement": "CHU", "Courriel": "m@chu.invalid"}
    create_row("wagtailforms.FormSubmission", form_data=answers)
    create_row("people.User", first_name="Paul", last_name="Durand", email="paul@chu.invalid")

    names = [result.title for result in search_without_person("durand")]
    (by_address,) = search_without_person(MAILBOX)

    assert "Paul" in names[0]
    assert names[1:] == ["Hugo Durand", "Inès Durand", "Léa Durand", "Marc Durand"]
    source = "organisations-organisationcontact-0"
    assert by_address.url == reverse("privacy_extract", args=[source, contact.pk])
    assert identities.get_occurrence(source, contact.pk).identity == ASSISTANT


def test_extract_has_her_notes_but_only_the_ticked_passages_of_other_texts(officer, person):
    create_row("correspondence.Correspondence", kind="note", note="Préfère le matin.").people.add(person)
    notes = f"Le directeur part. {NAME} le remplace avec Paul. Budget en baisse."
    reference = get_reference(create_row("organisations.Organisation", notes=notes))

    with record_effects() as effects:
        extract = open_extract(requester=Requester(person, person.user), by=officer)

    assert (effects.actions, effects.emails) == (["privacy.disclose"], [])
    assert "Préfère le matin" in read(extract)
    assert "remplace" not in read(extract)
    assert f"'{NAME} le remplace avec Paul.'" in read(extract, {reference})
    assert "Budget" not in read(extract, {reference})
    assert "Paul" not in read(extract, {reference}, {(reference, "Passage"): f"{NAME} le remplace."})


def test_whole_table_is_searched_once_for_each_person_while_nothing_is_written(django_assert_num_queries):
    hospital = create_row("organisations.Organisation", notes=MENTION)
    table = POLICIES["organisations.Organisation"].table
    her, other = (Mentions(Subject(names=(name,))) for name in (tuple(NAME.split()), ("Paul", "Roux")))

    with remember_searches():
        with django_assert_num_queries(1):
            _, again = [her.rows(table, "notes") for _ in range(2)]
        assert list(again) == [hospital]
        assert not other.rows(table, "notes")
    table.update(notes="")

    assert not her.rows(table, "notes")


def test_note_that_names_somebody_else_waits_for_staff(officer, person):
    create_row("people.Person", first_name="Paul", last_name="Roux")
    create_row("correspondence.Correspondence", kind="note", note="En conflit avec ROUX Paul.").people.add(
        person
    )

    extract = open_extract(requester=Requester(person), by=officer)

    assert "conflit" not in read(extract)
    assert [row.doubt for row in extract.candidates] == ["Cite aussi Paul Roux."]


def test_confidential_note_says_so_and_waits_for_staff(officer, person):
    for text, permission in (("Litige.", CONFIDENTIAL_PERMISSIONS[0]), ("Préfère le matin.", "")):
        row = create_row("correspondence.Correspondence", kind="note", note=text, read_permission=permission)
        row.people.add(person)

    extract = open_extract(requester=Requester(person, person.user), by=officer)

    assert "Litige" not in read(extract)
    assert {row.values["Texte"]: row.doubt for row in extract.candidates} == {
        "Litige.": extracts.CONFIDENTIAL_DOUBT,
        "Préfère le matin.": "",
    }


def test_email_that_a_stranger_sent_about_her_waits_for_staff(officer, person):
    for sender, text in (
        (f"{NAME} <{EMAIL}>", "Je viendrai."),
        ("Paul Roux <p@chu.invalid>", "Je me plains."),
    ):
        row = create_row("correspondence.Correspondence", kind="received", sender=sender, received_text=text)
        row.people.add(person)

    text = read(open_extract(requester=Requester(person, person.user), by=officer))

    assert "Je viendrai" in text
    assert "Roux" not in text


def test_passage_of_a_confidential_item_says_so_to_staff(officer, person, monkeypatch):
    tables = [POLICIES[label] for label in ("governance.AgendaItem", "governance.Resolution")]
    monkeypatch.setattr(extracts, "get_table_policies", lambda: tables)
    item = create_row("governance.AgendaItem", audience=AgendaItem.Audience.CONFIDENTIAL, notes=MENTION)
    create_row("governance.Resolution", item=item, text=MENTION)

    extract = open_extract(requester=Requester(person), by=officer)

    assert extract.get_sections() == []
    assert [row.values["Séance"].endswith("(point confidentiel)") for row in extract.candidates] == [
        True,
        True,
    ]


def test_vote_that_her_deputy_cast_waits_for_staff(officer, person):
    holder = create_row("governance.Participant", person=person)
    votes = [
        create_row("governance.Elector", participant=holder, caster=holder, presence=presence)
        for presence in (
            create_row("governance.Presence", person=person),
            create_row("governance.Presence", person=create_row("people.Person")),
        )
    ]

    extract = open_extract(requester=Requester(person), by=officer)

    assert [(row.pk, row.is_presumed) for row in extract.candidates] == [(votes[1].pk, False)]


def test_extract_hides_personal_links(officer):
    links = "https://reseau.invalid/agenda/ https://reseau.invalid/reponse/WzEsMl0:1tXyZa:Qm9uam91cl9ab2U/"
    create_message(EMAIL, links)

    extract = open_extract(requester=Requester(identity=Identity(NAME, EMAIL)), by=officer)

    assert "https://reseau.invalid/agenda/ [lien personnel]" in read(extract)


def test_reading_of_interests_is_told_to_the_declarant_once_a_day(officer, person):
    declaration = create_row("people.InterestDeclaration", person=person)

    for _ in range(2):
        open_extract(requester=Requester(person), by=officer)

    assert list(DeclarationAccess.objects.values_list("declaration", "reader")) == [
        (declaration.pk, officer.pk)
    ]


def test_extract_of_an_assistant_leaves_out_her_colleagues_and_her_namesake(officer):
    create_contact("Léa Durand", MAILBOX)
    create_contact("Marc Directeur", MAILBOX)
    create_contact("Léa Durand", "lea@ailleurs.invalid")
    create_message(MAILBOX, "Votre convocation")
    application = {"contact_first_name": "Léa", "contact_last_name": "Durand", "contact_email": MAILBOX}
    create_row(
        "membership.Application", **application, contact_function="Assistante", holder_last_name="Roux"
    )

    text = read(open_extract(requester=Requester.for_identity(ASSISTANT), by=officer))

    assert MAILBOX in text
    assert "Assistante" in text
    assert [word for word in ("Marc", "ailleurs", "convocation", "Roux") if word in text] == []
    assert "Durand" not in str(AuditEntry.objects.filter(action="privacy.disclose").values().get())


def test_part_in_the_network_is_told_although_its_module_is_off(person, monkeypatch):
    group = create_row("groups.WorkingGroup", name="Sein & ovaire")
    create_row("groups.GroupRole", person=person, group=group, role="member", start_on=today())
    monkeypatch.setattr(modules, "get_disabled_modules", lambda: frozenset(Module))

    (part,) = get_participation(person, create_row("people.User")).current

    assert "Sein & ovaire" in part.facts[0].text
    assert "<" not in part.facts[0].text


def test_participation_tells_an_absence_as_such():
    person = create_row("people.Person")
    sitting = governance.create_meeting(governance.create_body(), -10, "closed")
    create_row("governance.Participant", meeting=sitting, person=person)

    (part,) = get_participation(person, create_row("people.User", is_superuser=True)).past

    assert part.facts[0].text.endswith("(Absence)")


def test_erasure_of_an_assistant_spares_the_shared_mailbox_and_her_namesake(officer):
    own = create_contact("Léa Durand", MAILBOX)
    others = [create_contact("Marc Directeur", MAILBOX), create_contact("Léa Durand", "l@ailleurs.invalid")]
    hospital = create_row("organisations.Organisation", email=MAILBOX, notes="Voir Léa Durand")
    message = create_message(MAILBOX, "À Léa Durand")
    attachment = create_row("outbox.Attachment", message=message)

    with record_effects() as effects:
        request = erase(officer, identity=ASSISTANT)

    assert_deleted(own)
    assert set(OrganisationContact.objects.all()) == set(others)
    assert_stored(hospital, email=MAILBOX, notes="Voir Léa Durand")
    assert_stored(message, address=MAILBOX, text="À Léa Durand")
    assert_stored(attachment, message=message.pk)
    assert_stored(request, state="done", name="", email="")
    assert (effects.actions, effects.emails) == (["privacy.ask_erasure", "privacy.erase"], [])
    assert "durand" not in str(list(AuditEntry.objects.values())).lower()


def test_ticked_text_loses_her_name_but_not_the_shared_address(officer):
    own = create_contact("Léa Durand", MAILBOX)
    hospital = create_row("organisations.Organisation", email=MAILBOX, notes="Voir Léa Durand")

    erase(officer, {get_reference(own), get_reference(hospital)}, identity=ASSISTANT)

    assert_stored(hospital, email=MAILBOX, notes=REDACTED)


@pytest.mark.parametrize(
    ("label", "field", "values", "erased"),
    [
        ("membership.SigningLink", "email", {}, "efface@effacement.invalid"),
        ("billing.Fee", "billing_email", {}, ""),
        ("sending.Delivery", "address", {}, ""),
        ("organisations.Organisation", "notes", {}, "[effacé]"),
        ("observatory.EditionDelivery", "address", {"name": "Léa Durand"}, ""),
    ],
)
def test_ticked_row_loses_the_shared_address_and_again_at_a_restore(officer, label, field, values, erased):
    own = create_contact("Léa Durand", MAILBOX)
    ticked, spared = [create_row(label, **{field: MAILBOX}, **values) for _ in range(2)]
    create_message(MAILBOX)
    with transaction.atomic():
        erase(officer, {get_reference(own), get_reference(ticked)}, identity=ASSISTANT)
        assert_stored(ticked, **{field: erased})
        former = SimpleNamespace(data=carry_over.read_erasures())
        transaction.set_rollback(True)

    assert carry_over.repeat_erasures(former) == []

    assert_stored(ticked, **{field: erased})
    assert_stored(spared, **{field: MAILBOX})


def test_erasure_of_a_bare_address_spares_by_default_a_row_that_also_names_its_reader(officer):
    contact = {"contact_first_name": "Marc", "contact_last_name": "Roux", "contact_email": MAILBOX}
    application = create_row("membership.Application", **contact, billing_email=MAILBOX)
    fee = create_row("billing.Fee", billing_email=MAILBOX)

    erasure.erase_person(subject=ErasureChoices(Requester(identity=Identity("", MAILBOX))).get_subject())

    assert_stored(fee, billing_email="")
    assert_stored(application, **contact)


def test_address_without_her_name_goes_from_the_answer_that_announces_her(officer):
    address = "lulu75@poste.invalid"
    answer = create_row("governance.Answer", delegate_name="Léa Durand", delegate_email=address)
    create_message(address)

    erase(officer, identity=Identity("Léa Durand", address))

    assert_stored(answer, delegate_name="[effacé]", delegate_email="")


@pytest.mark.parametrize("label", ["governance.Mandate", "groups.GroupRole", "registration.Registration"])
def test_preview_says_that_an_issued_statement_keeps_the_name(label):
    assert "Votre année avec le réseau" in POLICIES[label].reason


def test_what_an_erasure_leaves_is_nobody_on_file():
    create_row("governance.Answer", delegate_name="[effacé]", delegate_email="[effacé]")

    assert search_without_person("efface") == []


def test_restore_erases_an_assistant_again_with_the_same_choices(officer):
    own = create_contact("Léa Durand", MAILBOX)
    colleague = create_contact("Marc Directeur", MAILBOX)
    ticked, spared = [create_row("organisations.Organisation", notes="Voir Léa Durand") for _ in range(2)]
    with transaction.atomic():
        erase(officer, {get_reference(own), get_reference(ticked)}, identity=ASSISTANT)
        former = SimpleNamespace(data=carry_over.read_erasures())
        transaction.set_rollback(True)

    assert carry_over.repeat_erasures(former) == []

    assert list(OrganisationContact.objects.all()) == [colleague]
    assert_stored(ticked, notes=REDACTED)
    assert_stored(spared, notes="Voir Léa Durand")


def test_newsletter_contact_is_erased_with_her_messages_and_told(officer):
    contact = create_row("audiences.Contact", address=EMAIL, search_text=EMAIL)
    message = create_message(EMAIL)

    with record_effects() as effects:
        erase(officer, identity=Identity(email=EMAIL))

    assert_deleted(contact)
    assert_stored(message, text="")
    assert ("privacy.erased", EMAIL) in effects.emails


def test_erasure_of_a_person_spares_her_assistant_and_what_may_be_a_namesake(officer, person):
    create_row("people.PersonEmail", person=person, address=MAILBOX)
    assistant = create_contact("Léa Durand", MAILBOX)
    hospital = create_row("organisations.Organisation", notes=MENTION)
    assert ErasureChoices(Requester(person)).decide()[get_reference(hospital)]
    create_row("people.Person", first_name="Zoé", last_name="Canari")

    erase(officer, person=person)

    assert_deleted(person)
    assert_stored(assistant, email=MAILBOX)
    assert_stored(hospital, notes=MENTION)


def test_account_without_a_record_is_erased_unless_it_is_on_the_staff(officer, user):
    erase(officer, user=user)

    assert not User.objects.filter(pk=user.pk).exists()
    with pytest.raises(BusinessRuleError, match="confiez ses tâches"):
        erase(officer, user=create_staff())


def test_second_request_is_refused_but_not_that_of_a_colleague(officer):
    options = {"received_on": today(), "by": officer}
    requests.receive_request(identity=ASSISTANT, **options)
    requests.receive_request(identity=Identity("Marc Directeur", MAILBOX), **options)

    with pytest.raises(BusinessRuleError, match="déjà en attente"):
        requests.receive_request(identity=Identity("DURAND Léa", MAILBOX), **options)
