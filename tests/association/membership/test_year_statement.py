"""« Votre année avec le réseau »: what it says, who reads which edition, and how it is kept and sent."""

from datetime import date, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django_tasks_db.models import DBTaskResult

from association.governance.models import Meeting
from association.involvements.events import EventKind
from association.involvements.story import Story
from association.membership.document_kinds import CERTIFICATE, YEAR_STATEMENT
from association.membership.dues.services import years
from association.membership.models import Due
from association.membership.services import memberships
from association.membership.year_statement import services
from association.membership.year_statement.documents import get_statement_data
from association.membership.year_statement.editions import Edition, get_hidden_codes
from association.membership.year_statement.statements import (
    get_members,
    get_statement,
    get_statements,
    get_years,
)
from association.organisations.models import Organisation
from association.organisations.services.contacts import add_contact
from association.privacy.services.erasure import erase_person
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.modules import Module
from cms.documents.services import add_version
from tests import factories
from tests.association.finance.factories import pay
from tests.association.governance import factories as governance
from tests.association.governance import row_factories
from tests.association.groups.factories import create_invitee, create_meeting
from tests.association.life_events.helpers import enter_event
from tests.association.membership import dues_factories
from tests.association.membership.rows import create_membership
from tests.clock import advance_clock
from tests.cms.documents.pdf_parser import parse_pdf
from tests.effects import record_effects
from tests.factories import now, today

pytestmark = pytest.mark.django_db


@pytest.fixture
def last_year():
    return today().year - 1


@pytest.fixture
def hospital():
    return factories.create_member(college=factories.CollegeFactory(name="Hôpitaux")).organisation


def get_text(organisation, year):
    return str(get_statement_data(get_statement(organisation, year)))


def get_rows(organisation, year, heading):
    sections = get_statement(organisation, year).sections
    return next(section.rows for section in sections if section.heading == heading)


def create_site(parent):
    return factories.OrganisationFactory(kind=Organisation.Kind.SITE, parent=parent)


def attend_group_meeting(organisation, day):
    group = factories.create_working_group()
    create_invitee(create_meeting(group, day), factories.create_person(), "remote", organisation=organisation)


def test_pdf_attests_todays_membership_and_is_kept_until_the_day_changes(hospital, last_year):
    with record_effects() as effects:
        first = services.issue_statement(statement=get_statement(hospital, last_year))
    assert (effects.actions, effects.emails) == ([], [])
    text = " ".join(parse_pdf(first.read()).words.split())
    for words in ("depuis le 15 mars 2024", "Hôpitaux", "cachet et signature", "aucune conformité"):
        assert words in text
    assert services.issue_statement(statement=get_statement(hospital, last_year)) == first
    advance_clock(now() + timedelta(days=1))
    second = services.issue_statement(statement=get_statement(hospital, last_year))
    assert (second.key, second.version) == (first.key, 2)


def test_dues_are_told_only_if_paid_in_full_and_recent(last_year):
    due = dues_factories.create_called_due(amount="120", year=last_year, on=today())
    organisation = due.membership.organisation
    pay(due.invoice, amount="100")
    assert "cotisation" not in get_text(organisation, last_year)
    pay(due.invoice, amount="20")
    assert f"cotisation de l’année {last_year} est réglée" in get_text(organisation, last_year)
    Due.objects.update(year=last_year - 1)
    assert "cotisation" not in get_text(organisation, last_year)


def test_only_members_of_the_year_who_are_not_suspended_have_a_statement(hospital, last_year):
    candidate = factories.create_candidate().organisation
    newcomer = factories.create_member(on=today()).organisation
    suspended = factories.create_member()
    memberships.suspend(membership=suspended, on=today(), reason="Impayés", decision="CA")
    assert get_years(hospital) == [last_year, last_year + 1]
    assert get_years(newcomer) == [last_year + 1]
    assert get_years(candidate) == get_years(suspended.organisation) == []
    with pytest.raises(BusinessRuleError, match="pas d’adhésion"):
        services.issue_statement(statement=get_statement(candidate, last_year))


def test_sites_count_for_their_entity_and_an_absorbed_member_from_the_year_of_the_merger(hospital, last_year):
    early, late = factories.create_member(), factories.create_member()
    for organisation in (create_site(hospital), early.organisation, late.organisation):
        attend_group_meeting(organisation, date(last_year, 1, 1))
    attend_group_meeting(hospital, date(last_year - 1, 12, 31))
    memberships.merge(membership=early, into=hospital, on=date(last_year, 12, 31))
    memberships.merge(membership=late, into=hospital, on=date(last_year + 1, 1, 1))
    statements = get_statements(get_members(last_year).order_by("pk"), last_year)
    assert [statement.figures["Réunions de groupes"] for statement in statements] == [2, 1, 1]
    assert len(statements[0].scope) == 3
    assert [bool(statement.next_steps) for statement in statements] == [True, False, False]
    assert "Nous attestons" not in get_text(late.organisation, last_year)
    assert list(get_members(last_year + 1)) == [hospital]


def test_absorbed_organisation_that_was_no_member_counts_until_it_is_admitted(hospital, last_year):
    centre = factories.OrganisationFactory()
    attend_group_meeting(centre, date(last_year, 1, 1))
    enter_event(EventKind.ABSORPTION, centre, new_organisation=hospital, on=date(last_year, 6, 1))
    statement = get_statement(hospital, last_year)
    assert statement.figures["Réunions de groupes"] == 1
    assert [str(centre) in sentence for sentence in statement.scope] == [True]
    create_membership(organisation=centre, since=date(last_year, 9, 1))
    assert get_statement(hospital, last_year).figures["Réunions de groupes"] == 0


def test_group_role_stays_with_the_employer_of_the_time(hospital, last_year):
    clinic = factories.create_member().organisation
    person = factories.create_person(first_name="Anne", last_name="Martin")
    moved_on = date(last_year + 1, 1, 1)
    factories.create_affiliation(person, hospital, end_on=moved_on)
    factories.create_affiliation(person, clinic, start_on=moved_on)
    group = factories.create_working_group(name="Sein")
    factories.create_group_role(group, person, role="patient")
    factories.create_group_role(group, role="guest", organisation=hospital)
    named = [["Sein", ["Anne Martin"]]]
    for year, employer, other in ((last_year, hospital, clinic), (last_year + 1, clinic, hospital)):
        assert get_rows(employer, year, "Groupes de travail") == named
        assert get_rows(other, year, "Groupes de travail") == []


@pytest.mark.slow
def test_erasure_leaves_a_past_group_count_to_the_employer_of_the_time(hospital, last_year):
    clinic = factories.create_member().organisation
    person = factories.create_person()
    moved_on = date(last_year + 1, 1, 1)
    factories.create_affiliation(person, hospital, end_on=moved_on)
    factories.create_affiliation(person, clinic, start_on=moved_on)
    factories.create_group_role(factories.create_working_group(), person)

    erase_person(person=person)

    counts = [get_statement(member, last_year).figures["Membres de groupes"] for member in (hospital, clinic)]
    assert counts == [1, 0]


def test_renewed_mandate_is_one_name_and_an_unpublished_body_gives_none(hospital, last_year):
    person = factories.create_person(first_name="Anne", last_name="Martin")
    seat = row_factories.create_seat(office="president")
    hidden_seat = row_factories.create_seat(row_factories.create_body(published=False, order=9))
    renewed_on = date(last_year, 6, 1)
    for on, start_on, end_on in (
        (seat, date(2020, 1, 1), renewed_on),
        (seat, renewed_on, date(last_year, 11, 1)),
        (hidden_seat, date(2020, 1, 1), None),
    ):
        row_factories.create_mandate(person, on, organisation=hospital, start_on=start_on, end_on=end_on)
    cells = [cell for _, cell in get_rows(hospital, last_year, "Instances")]
    assert cells == [["Anne Martin (présidence, jusqu’au 31 octobre)"], "1 personne"]


def test_presence_at_a_meeting_is_told_and_an_absence_is_not():
    meeting = governance.move_start_to_now(governance.create_assembly(colleges=["Hôpitaux"], per_college=2))
    governance.mark_present(meeting, "Hôpitaux 1")
    Meeting.objects.update(state=Meeting.State.CLOSED)
    present, absent = Organisation.objects.order_by("pk")
    assert get_rows(present, today().year, "Instances") == [[meeting.body.name, "1 présence"]]
    assert get_rows(absent, today().year, "Instances") == []


def test_pdf_says_what_it_leaves_out_of_long_lists(hospital, last_year):
    groups = [factories.create_working_group() for _ in range(14)]
    for group in [*groups, *groups[:1] * 5]:
        factories.create_group_role(group, organisation=hospital)
    sections = get_statement_data(get_statement(hospital, last_year))["sections"]
    [section] = [section for section in sections if section["rows"]]
    assert "19 personnes ont fait partie de 14 groupes." in section["sentences"]
    assert len(section["rows"]) == 12
    assert section["rows"][0][1].endswith(" et 2 autres")
    assert "omet 2 lignes" in section["notes"][0]


def test_module_that_is_off_is_left_out(hospital, last_year, disable_modules):
    disable_modules(Module.GROUPS, Module.TRAINING)
    headings = [section.heading for section in get_statement(hospital, last_year).sections]
    assert headings == ["Adhésion", "Instances"]


def test_queries_do_not_grow_with_the_members(hospital, last_year):
    def count_queries():
        member = factories.create_member().organisation
        attend_group_meeting(create_site(member), date(last_year, 5, 5))
        factories.create_group_role(organisation=member)
        row_factories.create_mandate(organisation=member, start_on=date(2020, 1, 1))
        with CaptureQueriesContext(connection) as queries:
            get_statements(get_members(last_year), last_year)
        return len(queries)

    assert count_queries() == count_queries()


def test_colleague_opens_only_the_editions_that_their_role_could_have_issued(
    hospital, last_year, create_staff_user
):
    secretary = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    extract = get_statement(hospital, last_year, get_hidden_codes(secretary)).edition
    assert "board_activity" in extract.omitted
    assert Edition.from_key(f"{extract.key}:12").is_readable(secretary)
    assert not extract.is_readable(create_staff_user(Role.NEWSLETTER_MANAGER))
    named = Edition(last_year, extract.omitted, frozenset(["registration.view_registration"]))
    assert not named.is_readable(secretary)
    add_version(kind=YEAR_STATEMENT, record=hospital, content=b"%PDF", key=Edition(last_year).key)
    add_version(kind=CERTIFICATE, record=hospital, content=b"%PDF", key="2026-05-04")
    assert not YEAR_STATEMENT.can_read(secretary, hospital)
    story = Story(hospital, secretary)
    entries = story.get_entries(event for event in story.get_events() if event.code == "year_statement")
    assert ["href" in entry.sentence.text for entry in entries] == [True, False]


@pytest.mark.usefixtures("blank_invoices")
def test_call_leaves_the_statement_to_the_worker_which_sends_it_once_to_those_entitled(last_year):
    due = dues_factories.create_prepared_due(year=today().year)
    hospital = due.membership.organisation
    factories.create_representative(factories.create_person(email="direction@ch.invalid"), hospital)
    for role in ("correspondent", "billing", "training"):
        add_contact(organisation=hospital, role=role, email=f"{role}@ch.invalid")
    with record_effects():
        years.call_all(year=due.year, with_statements=True)
    assert not hospital.issued_documents.exists()
    [task] = DBTaskResult.objects.filter(task_path__endswith="send_statements")
    assert task.args_kwargs["args"] == [[hospital.pk], last_year]
    with record_effects() as effects:
        services.send_statements.call([hospital.pk], last_year)
        services.send_statements.call([hospital.pk], last_year)
    kind = "membership.year_statement"
    assert effects.emails == [(kind, "correspondent@ch.invalid"), (kind, "direction@ch.invalid")]
    assert effects.actions == []
    assert all(message.is_secret and message.attachments.exists() for message in effects.messages)
    assert hospital.issued_documents.get().subject == str(last_year)


def test_screens_of_staff_sort_export_issue_and_guard_the_stored_files(hospital, last_year, staff_client):
    other = factories.create_member().organisation
    factories.create_group_role(organisation=other)
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    grid = client.get(reverse("members_year"), {"tri": "-Membres de groupes", "annee": "x"}).text
    assert grid.index(str(other)) < grid.index(str(hospital))
    assert "Membres de groupes" in client.get(reverse("members_year"), {"export": "csv"}).getvalue().decode()
    url = reverse("membership:year", args=[hospital.pk])
    assert "Nous attestons" in parse_pdf(client.post(url).content).words
    extract = hospital.issued_documents.get()
    whole = add_version(kind=YEAR_STATEMENT, record=hospital, content=b"%PDF", key=Edition(last_year).key)
    responses = [client.get(url, {"document": key}) for key in (extract.pk, whole.pk, "x")]
    assert [response.status_code == 200 for response in responses] == [True, False, False]
    assert responses[0].getvalue() == extract.read()


def test_representative_downloads_only_that_of_their_member(hospital, client):
    other = factories.create_member().organisation
    person = factories.create_person(user=factories.UserFactory())
    factories.create_representative(person, hospital)
    client.force_login(person.user)
    urls = [reverse("espace_organisation_detail", args=[row.pk]) for row in (hospital, other)]
    assert "?releve" in client.get(urls[0]).text
    assert [client.post(f"{url}?releve").status_code for url in urls] == [200, 404]


def test_switching_a_module_off_neither_opens_nor_closes_a_stored_edition(
    last_year, create_staff_user, disable_modules
):
    secretary = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    administrator = create_staff_user(Role.NETWORK_ADMINISTRATOR)
    disable_modules(Module.OBSERVATORY, Module.TRAINING)
    assert not Edition(last_year).is_readable(secretary)
    named = Edition(last_year, permissions=frozenset(["registration.view_registration"]))
    assert named.is_readable(administrator)


def test_pdf_is_an_extract_only_if_a_fact_is_left_out(hospital, last_year):
    def issue(*hidden):
        statement = get_statement(hospital, last_year, frozenset(hidden))
        subject = services.issue_statement(statement=statement).subject
        return get_statement_data(statement)["is_extract"], subject

    assert issue("board_activity", "submission") == (False, str(last_year))
    assert issue("meeting") == (True, f"{last_year}, extrait")


def test_erased_people_are_counted_without_a_name(hospital, last_year):
    group = factories.create_working_group(name="Sein")
    people = [factories.create_person(first_name="Anne", last_name=name) for name in ("Zola", "Roy", "Gal")]
    for person in people:
        factories.create_group_role(group, person, organisation=hospital)
    row_factories.create_mandate(people[1], organisation=hospital, start_on=date(2020, 1, 1))
    for person in people[1:]:
        erase_person(person=person)
    assert get_rows(hospital, last_year, "Groupes de travail") == [["Sein", ["Anne Zola"]]]
    text = get_text(hospital, last_year)
    assert "3 personnes ont fait partie" in text
    assert "1 personne a détenu" in text
    assert "Personne effacée" not in text
