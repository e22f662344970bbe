"""Erasure of a person: only data with a stated reason for retention remains."""

import pytest
from django.apps import apps
from django.db import connection
from django.urls import reverse
from wagtail.models import Page, Revision

from association.merging.services.merging import merge
from association.organisations.models import OrganisationContact
from association.people.models import Person, PersonEmail, User
from association.people.services.departures import record_departure
from association.people.services.emails import remove_email
from association.people.services.staff import close_account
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
from cms.imports.models import ImportBatch, ImportRow
from cms.imports.uploads import abandon
from cms.mail import services as outbox
from cms.mail.message_queue import message_queue
from cms.mail.models import Message, State
from cms.mail.personal_data import anonymise_messages
from cms.mail.sender import drain
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import Erasure, get_table_policies
from cms.site.pages.models import StandardPage
from tests import factories
from tests.association.privacy import somebody
from tests.association.privacy.somebody import CANARY, EMAIL, readable, tables_with
from tests.cms.backoffice.forms import shown
from tests.cms.imports.files import upload
from tests.queries import CapturedQueries
from tests.training import making
from training.catalogue.models import TrainingNeed
from training.registration.services.registering import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def known():
    return somebody.make()


def get_retained_tables():
    tables = {
        policy.model_class._meta.db_table for policy in get_table_policies() if policy.erasure == Erasure.KEEP
    }
    # The search index and the latest revision mirror the pages and files that are retained.
    tables |= {name for name in connection.introspection.table_names() if name.startswith("wagtailsearch_")}
    return tables | {"wagtailcore_revision"}


def test_erasure_leaves_only_retained_data(known):
    subject = build_subject(user=known.user)
    absent = [policy.model for policy in get_table_policies() if not policy.get_rows(subject).exists()]
    assert absent == [], "the person was in every table"
    assert len(tables_with(CANARY)) > 20
    erase_person(person=known.person, user=known.user)
    assert tables_with(CANARY) - get_retained_tables() == set()
    assert not any(
        CANARY in readable(revision.content)
        for revision in Revision.objects.exclude(pk=known.page.latest_revision_id)
    )
    assert not Message.objects.filter(state=State.QUEUED).exists(), "what waited to leave does not"


def test_retained_data_is_anonymised(known):
    """Declarations, mandates and signatures remain, and refer to an anonymised record."""
    erase_person(person=known.person, user=known.user)
    person = Person.objects.get(pk=known.person.pk)
    assert str(person) == f"Personne effacée n° {person.pk}"
    assert person.declarations.count() == 1
    assert person.representations.count() == 1
    assert person.preferred_email is None and person.rpps is None and person.user_id is None
    assert not User.objects.filter(pk=known.user.pk).exists()


def test_unreferenced_person_is_deleted():
    person = factories.person(email="anne@chu.invalid")
    erase_person(person=person)
    assert not Person.objects.filter(pk=person.pk).exists()


def test_audit_log_keeps_events_without_values(known):
    before = AuditEntry.objects.count()
    erase_person(person=known.person, user=known.user)
    assert AuditEntry.objects.count() >= before
    entry = AuditEntry.objects.for_instance(known.organisation).get(action="membership.admission")
    assert (entry.values, entry.label) == (None, f"n° {known.organisation.pk}")
    assert entry.data == {"fields": ["notes"]}


def test_text_written_by_others_is_kept(known):
    other = factories.person(first_name="Anne", last_name="Martin", email="anne@chu.invalid")
    OrganisationContact.objects.create(organisation=known.organisation, label="Standard", phone="15")
    for line, name in ((3, somebody.FIRST), (4, "Anne")):
        raw = {"Prénom": name, "Nom": somebody.LAST}
        ImportRow.objects.create(batch=known.batch, line=line, state="new", raw=raw)
    erase_person(person=known.person, user=known.user)
    assert [bool(row.raw) for row in known.batch.rows.filter(line__gt=2).order_by("line")] == [False, True]
    assert OrganisationContact.objects.get().label == "Standard"
    known.organisation.refresh_from_db()
    assert (known.organisation.email, known.organisation.notes) == ("", "Le Dr [effacé] est d’accord")
    other.refresh_from_db()
    assert other.preferred_email == "anne@chu.invalid"


def test_import_row_with_only_reference_and_phone_is_cleared(known):
    batch = ImportBatch.objects.create(format="people", file_name="telephones.csv")
    person, another = known.person, factories.person()
    for line, row_person in ((1, person), (2, another)):
        raw = {"Référence": row_person.reference, "Téléphone": "05 61 00 00 00"}
        ImportRow.objects.create(batch=batch, line=line, state="changed", raw=raw, object_id=row_person.pk)
    erase_person(person=person, user=known.user)
    assert [bool(row.raw) for row in batch.rows.order_by("line")] == [False, True]


def test_pending_import_is_abandoned_with_explanation():
    person, user = factories.person(last_name="Canari"), factories.UserFactory()
    lines = [["Référence", "Nom", "Prénom"], [person.reference, "Serin", "Anne"], ["", "Merle", "Paul"]]
    batch = upload("people", lines)
    erase_person(person=person, user=user)
    with pytest.raises(BusinessRuleError, match="Abandonné"):
        confirm(batch=batch, user=user)
    batch.refresh_from_db()
    assert "déposez-le de nouveau" in batch.error


def test_unmapped_import_naming_person_in_later_rows_is_abandoned():
    person = factories.person(first_name="Xaviera", last_name="Canari")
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


def test_uploaded_file_is_deleted_with_its_rows(known):
    storage, name = known.batch.file.storage, known.batch.file.name
    assert storage.exists(name)
    erase_person(person=known.person, user=known.user)
    assert not storage.exists(name)


def test_account_closed_by_merge_is_erased_with_person():
    survivor, absorbed = (factories.UserFactory() for _ in range(2))
    people = [factories.person(email=user.email, user=user) for user in (survivor, absorbed)]
    outbox.queue_raw_email(kind="outbox.other", to=absorbed.email, subject="Bonjour", text="…")
    Person.objects.filter(user=absorbed).update(source=Person.SIGNED_UP, to_confirm=Person.ToConfirm.IDENTITY)
    merge(model="people.Person", survivor_id=people[0].pk, absorbed_id=people[1].pk, user=None)
    Message.objects.update(state=State.ACCEPTED)  # The merge notices were sent.
    colleague = factories.UserFactory(is_active=False)
    PersonEmail.objects.create(person=people[0], address=colleague.email)  # A shared mailbox.
    planned = {
        line.policy.model: line.number for line in get_erasure_plan(build_subject(person=people[0])).lines
    }
    outcome = erase_person(person=people[0])
    assert {table: number for table, (_, number) in outcome.items()} == planned
    assert User.objects.filter(pk__in=[survivor.pk, absorbed.pk, colleague.pk]).get() == colleague
    assert not Message.objects.filter(address=absorbed.email).exists()


def test_email_shared_with_colleague_is_not_an_identifier():
    shared = "secretariat@chu.invalid"
    erased, colleague = (factories.person(email=shared) for _ in range(2))
    Message.objects.all().delete()
    outbox.queue_raw_email(kind="outbox.other", to=shared, subject="Bonjour", text="…", recipient=colleague)
    erase_person(person=erased)
    assert Message.objects.get().subject == "Bonjour"
    assert colleague.preferred_email == shared


def test_plan_matches_erasure(known):
    plan = get_erasure_plan(build_subject(user=known.user))
    planned = {line.policy.model: [line.policy.erasure, line.number] for line in plan.lines}
    assert erase_person(person=known.person, user=known.user) == planned
    assert all(line.policy.reason for line in plan.get_lines_for(Erasure.KEEP))


def test_the_plan_writes_nothing(known):
    before = tables_with(CANARY)
    with CapturedQueries() as queries:
        get_erasure_plan(build_subject(user=known.user))
    assert not [query for query in queries if not query["sql"].lstrip().startswith(("SELECT", "DECLARE"))]
    assert tables_with(CANARY) == before


def test_granted_request_keeps_only_counts(known, staff):
    administrator = staff(Role.NETWORK_ADMINISTRATOR)
    requests.grant_request(request=known.request, by=administrator)
    granted = ErasureRequest.objects.get(pk=known.request.pk)
    assert (granted.state, granted.person, granted.user, granted.answer) == ("done", None, None, "")
    assert granted.decided_by == administrator
    assert granted.outcome["people.InterestDeclaration"] == ["keep", 1]
    assert granted.outcome["people.PersonEmail"] == ["delete", 1]
    assert CANARY not in str(granted.outcome)


def test_notice_to_person_marked_deceased_is_not_cancelled(staff):
    administrator, person = staff(Role.NETWORK_ADMINISTRATOR), factories.person(email="anne@chu.invalid")
    record_departure(person=person, reason=Person.DepartureReason.DIED, on=factories.today())
    erasure_request = requests.receive_request(person=person, received_on=factories.today(), by=administrator)
    requests.grant_request(request=ErasureRequest.objects.get(pk=erasure_request.pk), by=administrator)
    notice = Message.objects.get(address="anne@chu.invalid")
    assert notice.subject == "Vos données sont effacées"
    with pytest.raises(outbox.MessageActionError):
        outbox.cancel(message=notice, user=administrator)


def test_request_does_not_erase_record_linked_to_account_later(staff):
    erasure_request = requests.request_erasure(user=factories.UserFactory())
    factories.person(user=erasure_request.user)
    with pytest.raises(BusinessRuleError, match="effacerait quelqu’un d’autre"):
        requests.grant_request(request=erasure_request, by=staff(Role.NETWORK_ADMINISTRATOR))


def test_history_of_merged_record_is_redacted():
    survivor, absorbed = factories.person(), factories.person(last_name="Naissance")
    audit.record(absorbed, "wagtail.edit", changes={"notes": ["", "Une note interne"]})
    merge(model="people.Person", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    erase_person(person=Person.objects.get(pk=survivor.pk))
    log_text = str(list(AuditEntry.objects.values_list("label", "values")))
    assert "Naissance" not in log_text and "Une note interne" not in log_text


def test_final_email_reports_result_then_is_erased(known, staff, settings):
    settings.OUTBOX_KEEP_SECRET_BODIES = False
    Message.objects.all().delete()
    requests.grant_request(request=known.request, by=staff(Role.NETWORK_ADMINISTRATOR))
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
    assert tables_with(CANARY) - get_retained_tables() == set()


def test_name_is_redacted_from_messages_about_person(staff):
    """A lead's request to the coordination goes to a colleague, with the lead's address as Reply-To."""
    lead = factories.person(first_name="Odile", last_name="Zzviguier-Quintard", email="odile@chu.invalid")
    title = "Demande d’Odile Zzviguier-Quintard"
    outbox.queue_raw_email(
        kind="groups.lead_request", to="coordination@reseau.invalid", subject=title,
        text=f"{title}, odile@chu.invalid", html=f"<p>Demande d’Odile <b>Zzviguier-Quintard</b></p> {title}",
        reply_to="odile@chu.invalid",
    )  # fmt: skip
    erase_person(person=lead)
    message = Message.objects.get(address="coordination@reseau.invalid")
    assert (message.subject, message.text) == ("Demande d’[effacé]", "Demande d’[effacé], [effacé]")
    assert "odile" not in (message.html + message.reply_to).lower()


def test_log_entries_created_by_erasure_are_anonymous():
    """The erasure cancels a registration, and that action is logged under the person's name."""
    person = factories.person(first_name="Odile", last_name="Zzviguier", email="odile@chu.invalid")
    course = making.course()
    making.online(course)
    register(session=making.session(course, capacity=3), person=person)
    erase_person(person=person)
    assert AuditEntry.objects.filter(action="registration.cancel").exists()
    assert "zzviguier" not in " ".join(AuditEntry.objects.values_list("label", flat=True)).lower()


@pytest.mark.parametrize(
    ("recorded", "typed"), [("LEFEVRIER", "Lefèvrier"), ("Etoelle", "ÉTŒLLE"), ("Noel-Lenoel", "Noël Lenoël")]
)
def test_unaccented_name_matches_accented_text(recorded, typed):
    person = factories.person(first_name="HELENE", last_name=recorded)
    college = factories.CollegeFactory(description=f"Voir Hélène {typed}")
    audit.record(college, "wagtail.edit", user=None, changes={"description": ["", college.description]})
    subject = build_subject(person=person)
    assert AuditEntry._meta.label in find_remaining_mentions(subject)
    erase_person(person=person)
    leftovers = find_remaining_mentions(subject)
    assert (
        leftovers[college._meta.label]["fields"] == ["description"]
        and AuditEntry._meta.label not in leftovers
    )


def test_erasure_reports_remaining_mentions(staff, client):
    """Remaining mentions come with their edit URL, and the stored result does not contain the name."""
    person = factories.person(
        first_name="Hélène", last_name="Zzéviguier", email="h@chu.invalid", phone="06 01 02 03 04"
    )
    with CapturedQueries() as queries:
        assert not find_remaining_mentions(Subject(names=(("Personne", "Nullepart"),)))
    assert len(queries) <= len(apps.get_models()) + 10, "one query per table"
    request = requests.receive_request(person=person, received_on=factories.today(), by=None)
    home = Page.objects.get(depth=1)
    page = home.add_child(instance=StandardPage(title="Merci à Hélène Zzéviguier", slug="merci"))
    college = factories.CollegeFactory(description="Joindre H. au 0601020304")
    client.force_login(staff(Role.NETWORK_ADMINISTRATOR))
    requests.grant_request(request=request, by=None)
    request.refresh_from_db()
    assert request.remaining_mentions["wagtailcore.Page"]["keys"] == [page.pk]
    assert request.remaining_mentions["membership.College"]["keys"] == [college.pk]
    assert "viguier" not in str(request.remaining_mentions)
    detail_page = shown(client.get(reverse("erasurerequest:inspect", args=[request.pk])))
    assert "Mentions restantes de la personne" in detail_page
    assert reverse("wagtailadmin_pages:edit", args=[page.pk]) in detail_page


def test_active_staff_member_cannot_be_erased(staff):
    staff_member = staff(Role.TRAINING_MANAGER)
    for user in (staff_member, factories.UserFactory(is_superuser=True)):
        with pytest.raises(BusinessRuleError, match="confiez ses tâches"):
            erase_person(user=user)
        with pytest.raises(BusinessRuleError, match="confiez ses tâches"):
            requests.request_erasure(user=user)
    close_account(user=staff_member, by=staff(Role.NETWORK_ADMINISTRATOR))
    Message.objects.update(state=State.ACCEPTED)  # The notice was sent.
    erase_person(user=staff_member)
    assert not User.objects.filter(pk=staff_member.pk).exists()


def test_failure_rolls_back_whole_erasure(known, monkeypatch):
    def fails(*_):
        raise RuntimeError

    monkeypatch.setattr(Person, "delete", fails)
    monkeypatch.setattr(Person, "save", fails)
    with pytest.raises(RuntimeError):
        erase_person(person=known.person, user=known.user)
    assert known.person.emails.exists() and User.objects.filter(pk=known.user.pk).exists()


@pytest.mark.parametrize("to_confirm", ["identity", ""])
def test_self_chosen_name_does_not_erase_data_of_others(to_confirm):
    """This covers the name of the account and the name of an unconfirmed record."""
    account = factories.UserFactory(first_name="Centre", last_name="Hospitalier")
    person = factories.person(first_name="Clarisse", last_name="Marchandeau", user=account)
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
    person, max_length = factories.person(email="a@b.fr"), TrainingNeed._meta.get_field("subject").max_length
    for subject in (f'["a@b.fr"{",0" * (max_length // 2 - 6)}]', f"a@b.fr {'é' * (max_length - 7)}"):
        TrainingNeed.objects.create(person=factories.person(), subject=subject)
    erase_person(person=person)
    for subject in TrainingNeed.objects.values_list("subject", flat=True):
        assert "a@b.fr" not in subject and len(subject) == max_length


def test_erasure_searches_former_names_and_addresses():
    person = factories.person(first_name="Hélène", last_name="Zzmariée", email="avant@chu.invalid")
    audit.record(person, "people.edit_own_profile", changes={"last_name": ["Zzjeune", "Zzmariée"]})
    remove_email(email=person.emails.get())
    duplicate = factories.person(first_name="Hélène", last_name="Zzdouble")
    merge(model="people.Person", survivor_id=person.pk, absorbed_id=duplicate.pk, user=None)
    Message.objects.all().delete()
    texts = ("Hélène Zzjeune", "avant@chu.invalid", "Hélène Zzdouble")
    college_ids = [factories.CollegeFactory(description=text).pk for text in texts]
    request = requests.receive_request(person=person, received_on=factories.today(), by=None)
    assert (
        requests.grant_request(request=request, by=None).remaining_mentions["membership.College"]["keys"]
        == college_ids
    )


def test_erasure_ends_representations():
    term = factories.representative(factories.person(), factories.member().organisation)
    erase_person(person=term.person)
    assert not type(term).objects.active().exists()


def test_full_name_stored_as_last_name_is_searched():
    factories.OrganisationFactory(notes="Voir avec Zoé Quillévéré.")
    assert "organisations.Organisation" in find_remaining_mentions(Subject(names=(("", "Zoé Quillévéré"),)))


def test_message_about_person_loses_attachment():
    person = factories.person(first_name="Zoé", last_name="Quillévéré")
    message = outbox.queue_email(
        kind="people.account_notice", to="x@chu.invalid", template="account/closed", context={}
    )
    message.attachments.create(name="devis.txt", content_type="text/plain", content=b"Zoe Quillevere")
    Message.objects.update(text="Devis de Zoé Quillévéré", state=State.CANCELLED, settled_at=factories.now())
    anonymise_messages(Message.objects.none(), build_subject(person=person))
    assert not message.attachments.exists()
