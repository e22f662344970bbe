"""Erasure of a person: only data with a stated reason for retention remains."""

import pytest
from django.apps import apps
from django.urls import reverse
from wagtail.models import Page

from association.merging.services.merging import merge
from association.people.models import Person, User
from association.people.services.emails import remove_email
from association.privacy.models import ErasureRequest
from association.privacy.services import requests
from association.privacy.services.erasure import erase_person, get_erasure_plan
from association.privacy.services.erasure_notices import anonymise_settled_notices
from association.privacy.services.remaining_mentions import find_remaining_mentions
from association.privacy.services.subjects import build_subject
from cms.backoffice.roles import Role
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.imports.confirmation import confirm
from cms.imports.uploads import abandon
from cms.mail import services as outbox
from cms.mail.message_queue import message_queue
from cms.mail.models import Message, State
from cms.mail.sender import drain
from cms.privacy.subjects import Subject
from cms.site.pages.models import StandardPage
from tests import factories
from tests.association.privacy import canary_person
from tests.association.privacy.canary_person import CANARY, EMAIL, find_tables_containing, get_retained_tables
from tests.cms.backoffice.helpers import get_html
from tests.cms.imports.helpers import upload
from tests.queries import CapturedQueries
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue.models import TrainingNeed
from training.registration.services.registering import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@shared_fixture
def known():
    return canary_person.create_canary_person()


def test_pending_import_is_abandoned_with_explanation():
    person = factories.create_person(last_name="Canari")
    user = factories.UserFactory()
    lines = [["Référence", "Nom", "Prénom"], [person.reference, "Serin", "Anne"], ["", "Merle", "Paul"]]
    batch = upload("people", lines)
    erase_person(person=person, user=user)
    with pytest.raises(BusinessRuleError, match="Abandonné"):
        confirm(batch=batch, user=user)
    batch.refresh_from_db()
    assert "déposez-le de nouveau" in batch.error


def test_unmapped_import_naming_person_in_later_rows_is_abandoned():
    person = factories.create_person(first_name="Xaviera", last_name="Canari")
    others = [["Zzz", "Yyy"], *([f"Merle{number}", "Paul"] for number in range(5))]
    matching, other = (upload("people", lines) for lines in ([*others, ["Canari", "Xaviera"]], others))
    assert matching.status == "pairing"
    erase_person(person=person)
    assert [
        bool(type(import_batch).objects.get(pk=import_batch.pk).file) for import_batch in (matching, other)
    ] == [False, True]


def test_file_of_abandoned_import_is_deleted(django_capture_on_commit_callbacks):
    batch = upload("people", [["Nom", "Prénom"], ["Canari", "Xaviera"]])
    with django_capture_on_commit_callbacks(execute=True):
        abandon(batch=batch)
    assert not batch.file.storage.exists(batch.file.name)


def test_the_plan_writes_nothing(known):
    before = find_tables_containing(CANARY)
    with CapturedQueries() as queries:
        get_erasure_plan(build_subject(user=known.user))
    assert not [query for query in queries if not query["sql"].lstrip().startswith(("SELECT", "DECLARE"))]
    assert find_tables_containing(CANARY) == before


def test_final_email_reports_result_then_is_erased(known, create_staff_user, settings, search_only):
    search_only()
    settings.OUTBOX_KEEP_SECRET_BODIES = False
    Message.objects.all().delete()
    requests.grant_request(request=known.request, by=create_staff_user(Role.NETWORK_ADMINISTRATOR))
    notice = Message.objects.get(state=State.QUEUED)
    assert notice.address == EMAIL
    assert "Déclarations d’intérêts (1). Les déclarations d’intérêts sont gardées dix ans" in " ".join(
        notice.text.split()
    )
    assert anonymise_settled_notices() == 0, "it has not left yet"
    drain(message_queue)
    notice.refresh_from_db()
    assert (notice.state, notice.text) == (State.ACCEPTED, "")
    assert anonymise_settled_notices() == 1
    assert anonymise_settled_notices() == 0
    assert find_tables_containing(CANARY) - get_retained_tables() == set()


def test_name_is_redacted_from_messages_about_person(create_staff_user):
    """A message to a colleague may name the person, and have their address as Reply-To."""
    lead = factories.create_person(
        first_name="Odile", last_name="Zzviguier-Quintard", email="odile@chu.invalid"
    )
    title = "Demande d’Odile Zzviguier-Quintard"
    outbox.queue_raw_email(
        kind="groups.digest", to="coordination@reseau.invalid", subject=title,
        text=f"{title}, odile@chu.invalid", html=f"<p>Demande d’Odile <b>Zzviguier-Quintard</b></p> {title}",
        reply_to="odile@chu.invalid",
    )  # fmt: skip
    erase_person(person=lead)
    message = Message.objects.get(address="coordination@reseau.invalid")
    assert (message.subject, message.text) == ("Demande d’[effacé]", "Demande d’[effacé], [effacé]")
    assert "odile" not in (message.html + message.reply_to).lower()


def test_log_entries_created_by_erasure_are_anonymous():
    """The erasure cancels a registration, and that action is logged under the person's name."""
    person = factories.create_person(first_name="Odile", last_name="Zzviguier", email="odile@chu.invalid")
    course = training_factories.create_course()
    training_factories.publish_with_charter(course)
    register(session=training_factories.create_session(course, capacity=3), person=person)
    erase_person(person=person)
    assert AuditEntry.objects.filter(action="registration.cancel").exists()
    assert "zzviguier" not in " ".join(AuditEntry.objects.values_list("label", flat=True)).lower()


def test_erasure_reports_remaining_mentions(create_staff_user, client, search_only, few_tables):
    """Remaining mentions come with their edit URL, and the stored result does not contain the name."""
    person = factories.create_person(
        first_name="Hélène", last_name="Zzéviguier", email="h@chu.invalid", phone="06 01 02 03 04"
    )
    with CapturedQueries() as queries:
        assert not find_remaining_mentions(Subject(names=(("Personne", "Nullepart"),)))
    assert len(queries) <= len(apps.get_models()) + 10, "one query per table"
    search_only("wagtailcore.Page", "membership.College")
    request = requests.receive_request(person=person, received_on=factories.today(), by=None)
    home = Page.objects.get(depth=1)
    page = home.add_child(instance=StandardPage(title="Merci à Hélène Zzéviguier", slug="merci"))
    college = factories.CollegeFactory(description="Joindre H. au 0601020304")
    client.force_login(create_staff_user(Role.NETWORK_ADMINISTRATOR))
    requests.grant_request(request=request, by=None)
    request.refresh_from_db()
    assert request.remaining_mentions["wagtailcore.Page"]["keys"] == [page.pk]
    assert request.remaining_mentions["membership.College"]["keys"] == [college.pk]
    assert "viguier" not in str(request.remaining_mentions)
    detail_page = get_html(client.get(reverse("erasurerequest:inspect", args=[request.pk])))
    assert "Mentions restantes de la personne" in detail_page
    assert reverse("wagtailadmin_pages:edit", args=[page.pk]) in detail_page


def test_failure_rolls_back_whole_erasure(known, monkeypatch):
    def fails(*_):
        raise RuntimeError

    monkeypatch.setattr(Person, "delete", fails)
    monkeypatch.setattr(Person, "save", fails)
    with pytest.raises(RuntimeError):
        erase_person(person=known.person, user=known.user)
    assert known.person.emails.exists() and User.objects.filter(pk=known.user.pk).exists()


@pytest.mark.parametrize("to_confirm", ["identity", ""])
def test_self_chosen_name_does_not_erase_data_of_others(to_confirm, search_only):
    """This covers the name of the account and the name of an unconfirmed record."""
    search_only("organisations.Organisation")
    account = factories.UserFactory(first_name="Centre", last_name="Hospitalier")
    person = factories.create_person(first_name="Clarisse", last_name="Marchandeau", user=account)
    Person.objects.filter(pk=person.pk).update(to_confirm=to_confirm)
    organisation = factories.OrganisationFactory(notes="Centre hospitalier, vu par Clarisse Marchandeau")
    request = ErasureRequest.objects.create(person=person, user=account, due_on=factories.today())
    request = requests.grant_request(request=request, by=factories.UserFactory())
    organisation.refresh_from_db()
    assert (
        organisation.notes
        == f"Centre hospitalier, vu par {'Clarisse Marchandeau' if to_confirm else '[effacé]'}"
    )
    assert "organisations.Organisation" in request.remaining_mentions, "staff are told"


def test_redacted_text_exceeding_column_does_not_block_erasure():
    person = factories.create_person(email="a@b.fr")
    max_length = TrainingNeed._meta.get_field("subject").max_length
    for subject in (f'["a@b.fr"{",0" * (max_length // 2 - 6)}]', f"a@b.fr {'é' * (max_length - 7)}"):
        TrainingNeed.objects.create(person=factories.create_person(), subject=subject)
    erase_person(person=person)
    for subject in TrainingNeed.objects.values_list("subject", flat=True):
        assert "a@b.fr" not in subject and len(subject) == max_length


def test_erasure_searches_former_names_and_addresses(search_only, few_tables):
    search_only("membership.College")
    person = factories.create_person(first_name="Hélène", last_name="Zzmariée", email="avant@chu.invalid")
    audit.record(person, "people.edit_own_profile", changes={"last_name": ["Zzjeune", "Zzmariée"]})
    remove_email(email=person.emails.get())
    duplicate = factories.create_person(first_name="Hélène", last_name="Zzdouble")
    merge(model="people.Person", survivor_id=person.pk, absorbed_id=duplicate.pk, user=None)
    Message.objects.all().delete()
    texts = ("Hélène Zzjeune", "avant@chu.invalid", "Hélène Zzdouble")
    college_ids = [factories.CollegeFactory(description=text).pk for text in texts]
    request = requests.receive_request(person=person, received_on=factories.today(), by=None)
    assert (
        requests.grant_request(request=request, by=None).remaining_mentions["membership.College"]["keys"]
        == college_ids
    )
