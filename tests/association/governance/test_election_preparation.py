"""The whole election of an agenda item, prepared at once."""

from datetime import date
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from association.governance.meetings.convocation_letter import render_convocation_pdf
from association.governance.meetings.services import convocation
from association.governance.models import Body, Mandate, Meeting, Resolution, RuleSet
from association.governance.votes.backoffice.election_forms import PostForm
from association.governance.votes.backoffice.item_texts import BlanksForm
from association.governance.votes.console.votes import ItemVotes
from association.governance.votes.election_plan import ElectionPlan
from association.governance.votes.services import resolutions
from association.governance.votes.services.candidacies import get_open_posts, set_own_candidacy
from association.governance.votes.services.election_preparation import (
    add_election_item,
    prepare_usual_election,
    save_election,
)
from association.governance.votes.services.usual_votes import plan_meeting_with_votes
from association.membership.models import College
from association.organisations.models import Organisation
from association.people.models import Person
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests.association.governance.factories import (
    create_assembly,
    create_draft_meeting,
    create_mandate,
    create_seat,
    get_participant,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.documents.pdf_parser import parse_pdf
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    return create_assembly(per_college=3, convened=False)


def get_person(member):
    return Person.objects.get(last_name=f"de {member}")


def fill_board(meeting):
    """Seat three people, of whom « Hôpitaux 2 » is not due, leave a seat vacant, and return the board."""
    board = Body.objects.get(kind="board")
    for number, (name, years) in enumerate((("Hôpitaux 1", 0), ("Hôpitaux 2", 2), ("Libéraux 1", 0)), 1):
        seat = create_seat(board, f"Siège {number}", College.objects.get(name=name[:-2]))
        member = Organisation.objects.get(display_name=name)
        mandate = create_mandate(seat, get_person(name), organisation=member, start_on=today())
        Mandate.objects.filter(pk=mandate.pk).update(renewal_year=meeting.day.year + years)
    create_seat(board, "Siège 4", College.objects.get(name="Libéraux"))
    return board


@pytest.fixture
def new_item(meeting):
    """The election of the board, as it is prepared."""
    item = add_election_item(meeting=meeting, body=fill_board(meeting))
    prepare_usual_election(item=item)
    return item


@pytest.fixture
def item(new_item):
    """The election of the board, in which staff have confirmed that the outgoing members stand."""
    for index, member in enumerate(("Hôpitaux 1", "Libéraux 1")):
        open_post(new_item, index)(**{f"stands_{get_person(member).pk}": "on"})
    return new_item


def summarize(item):
    return [
        (
            election.seats.count(),
            [row.person.last_name for row in election.candidates.filter(withdrawn=False)],
        )
        for election in item.resolutions.filter(state="prepared")
    ]


def open_post(item, index):
    """Show the form of a post, and return a function that submits it with some changes."""

    def build(data=None):
        plan = ElectionPlan(item, item.resolutions.first().seats.first().body)
        return PostForm(data, plan=plan, post=plan.posts[index], with_deputies=True, can_add_people=True)

    shown = build()
    initial = {field.html_name: field.value() for field in shown if field.value()}

    def submit(**values):
        form = build(initial | {shown.add_prefix(name): value for name, value in values.items()})
        assert form.is_valid(), form.errors
        save_election(item=item, body=form.plan.body, changes={form.post.key: form.get_changes()})

    return submit


def test_outgoing_members_are_named_as_such_and_stand_nowhere(new_item):
    open_post(new_item, 0)()
    assert summarize(new_item) == [(1, []), (2, [])]
    letter = parse_pdf(render_convocation_pdf(new_item.meeting)).words
    assert "Sortants, sans candidature" in letter
    assert letter.count("Aucune pour le moment") == 2
    assert "de Hôpitaux 1" in letter
    votes = ItemVotes(new_item)
    assert [mandate.person.last_name for mandate in votes.outgoing] == ["de Hôpitaux 1", "de Libéraux 1"]
    assert not votes.elections_to_open
    assert not votes.is_settled


def test_outgoing_member_who_stands_is_only_a_candidate(item):
    assert not ItemVotes(item).outgoing
    assert "Sortants" not in parse_pdf(render_convocation_pdf(item.meeting)).words


@pytest.mark.parametrize(("stands", "names"), [(True, ["de Libéraux 1"]), (False, [])])
def test_outgoing_member_answers_once_and_is_left_out_of_ticking_them_all(new_item, stands, names):
    convocation.convene(meeting=new_item.meeting)
    person = get_person("Libéraux 1")
    reader = {"participant": get_participant(new_item.meeting, "Libéraux 1"), "person": person}
    [own] = get_open_posts(**reader)
    assert own.is_asked
    for _ in range(2):
        set_own_candidacy(**reader, post_key=own.post.key, stands=stands)
    assert summarize(new_item)[1] == (2, names)
    assert not get_open_posts(**reader)[0].is_asked
    plan = ElectionPlan(new_item, own.post.seat.body)
    forms = [PostForm(plan=plan, post=post, with_deputies=False, can_add_people=False) for post in plan.posts]
    assert [form.unconfirmed_ids for form in forms[:2]] == [{get_person("Hôpitaux 1").pk}, set()]


@pytest.mark.parametrize(
    ("is_convened", "names"), [(False, ["de Libéraux 2"]), (True, ["de Libéraux 1", "de Libéraux 2"])]
)
def test_upgrade_takes_back_the_assumed_candidacies_that_were_not_announced(item, is_convened, names):
    resolutions.add_candidate(resolution=item.resolutions.last(), person=get_person("Libéraux 2"))
    if is_convened:
        convocation.convene(meeting=item.meeting)
    migration = import_module("association.governance.migrations.0025_outgoing_members_do_not_stand")
    migration.remove_assumed_candidacies(apps, None)
    assert summarize(item)[1] == (2, names)


def test_upgrade_keeps_a_former_holder_and_the_candidates_of_a_second_call(item):
    election = item.resolutions.last()
    former = get_person("Libéraux 2")
    seat = election.seats.filter(mandates__person=get_person("Libéraux 1")).get()
    seat.mandates.create(person=former, start_on=date(2001, 1, 1), end_on=date(2002, 1, 1))
    resolutions.add_candidate(resolution=election, person=former)
    migration = import_module("association.governance.migrations.0025_outgoing_members_do_not_stand")
    meetings = Meeting.objects.filter(pk=item.meeting_id)
    first_call = create_draft_meeting(item.meeting.body)
    for first, names in ((first_call, ["de Libéraux 1", "de Libéraux 2"]), (None, ["de Libéraux 2"])):
        meetings.update(first_call=first)
        migration.remove_assumed_candidacies(apps, None)
        assert summarize(item)[1] == (2, names)


def test_saving_adds_and_withdraws_once_and_keeps_who_stood_meanwhile(item):
    submit = open_post(item, 1)
    resolutions.add_candidate(resolution=item.resolutions.last(), person=get_person("Libéraux 2"))
    ticks = {f"stands_{get_person(f'Libéraux {n}').pk}": value for n, value in ((1, ""), (3, "on"))}
    member = Organisation.objects.get(display_name="Libéraux 1")
    for _ in range(2):
        submit(**ticks, first_name="Inès", last_name="Roux", organisation=member.pk)
    assert summarize(item)[1] == (2, ["de Libéraux 2", "de Libéraux 3", "Roux"])
    assert Person.objects.get(last_name="Roux").affiliations.get().organisation == member


def test_seats_can_be_added_and_all_taken_out(item):
    seats = list(College.objects.get(name="Hôpitaux").seats.values_list("pk", flat=True))
    open_post(item, 0)(seats=seats)
    assert "2 sièges" in " ".join(item.resolutions.first().text.split())
    open_post(item, 0)(seats=[])
    assert summarize(item) == [(2, ["de Libéraux 1"])]


def test_list_is_entered_in_the_order_of_its_ranks_with_deputies(item):
    RuleSet.objects.update(election_method="winner")
    item.meeting.rule_set.refresh_from_db()
    first, second, deputy = (get_person(f"Libéraux {number}").pk for number in (2, 1, 3))
    lists = {f"list_{first}": "A", f"list_{second}": "A", f"rank_{first}": 1, f"rank_{second}": 2}
    open_post(item, 1)(**lists, **{f"stands_{first}": "on", f"deputy_{second}": deputy})
    rows = item.resolutions.last().candidates.values_list("person", "list_name", "deputy")
    assert list(rows) == [(first, "A", None), (second, "A", deputy)]


def test_executive_board_gets_its_offices_and_its_candidates_from_the_board(meeting):
    bureau = Body.objects.get(kind="executive")
    item = add_election_item(meeting=create_draft_meeting(fill_board(meeting)), body=bureau)
    [election] = prepare_usual_election(item=item)
    plan = ElectionPlan(item, bureau)
    assert [post.name for post in plan.posts] == [
        "Présidence",
        "Vice-présidence",
        "Secrétariat",
        "Trésorerie",
    ]
    assert len(plan.get_eligible(plan.posts[0])) == 3
    stands = {f"stands_{get_person('Hôpitaux 1').pk}": "on"}
    open_post(item, 0)(**stands)
    with pytest.raises(BusinessRuleError, match="se présente déjà pour"):
        open_post(item, 3)(**stands)
    open_post(item, 1)(seats=[])
    assert (election.seats.count(), election.candidates.get().post_name) == (3, "Présidence")


def test_one_screen_creates_the_item_the_seats_and_the_elections(meeting, secretary_client):
    url = reverse("meeting:election", args=[meeting.pk])
    assert "Nombre de sièges" in get_html(secretary_client.get(url))
    data = {"voters": "statutes"}
    for college in College.objects.filter(name__in=["Hôpitaux", "Libéraux"]):
        values = {"shown": "True", "new_seat_count": 2, f"stands_{get_person(f'{college} 1').pk}": "on"}
        data |= {f"college{college.pk}-{name}": value for name, value in values.items()}
    for _ in range(2):
        assert secretary_client.post(url, data).status_code == 302
    item = meeting.items.get(kind="election")
    assert item.title == "Élection du conseil d’administration"
    assert summarize(item) == [(2, ["de Hôpitaux 1"]), (2, ["de Libéraux 1"])]


def test_new_assembly_has_its_texts_and_its_election_and_flags_the_blanks(meeting):
    fill_board(meeting)
    times = {"starts_at": meeting.starts_at, "ends_at": meeting.ends_at}
    assembly = plan_meeting_with_votes(body=meeting.body, title="AG", place="Salle", **times)
    assert summarize(assembly.items.get(kind="election")) == [(1, []), (2, [])]
    assert not assembly.items.filter(kind="decision", resolutions=None).exists()
    texts = Resolution.objects.filter(item__meeting=assembly)
    assert texts.filter(text__contains="612-5").exists()
    assert not texts.filter(text__contains="cooptation").exists()
    problems = [problem.text for problem in convocation.get_convocation_problems(assembly)]
    assert any("montant du résultat, montant du budget" in problem for problem in problems)
    accounts, budget, dues = (text for text in texts if text.blanks)
    data = {f"blanks-text_{accounts.pk}_0_of_1": "1200 €", f"blanks-withdraw_{dues.pk}": "on"}
    form = BlanksForm(data, texts=[accounts, budget, dues])
    assert form.is_valid()
    wordings = form.get_wordings()
    assert wordings.pop(accounts).endswith("résultat de 1\u202f200\u00a0€.")
    assert wordings == {dues: None}
