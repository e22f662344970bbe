"""Preparing a meeting and its agenda."""

from django.utils import timezone

from association.governance.meetings.services import agendas
from association.governance.models import AgendaDocument, AgendaItem
from association.privacy.services.purge import purge
from tests.association.governance.meetings.scenes import (
    DAY,
    HOUR,
    actions,
    add_document,
    add_item,
    add_rules,
    add_text,
    create_body,
    create_meeting,
    get_times,
    refusal,
    reload,
    update,
)
from tests.association.row_factories import days_from_today
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture


@shared_fixture
def draft():
    """A draft whose ordinary part has the items A, B and C, and whose extraordinary part has X."""
    meeting = create_meeting(create_body("board"), "draft", in_days=30)
    for order, title in enumerate("ABC", start=1):
        add_item(meeting, title, order=order)
    add_item(meeting, "X", regime="extraordinary", order=7)
    return meeting


def get_titles(meeting):
    return "".join(item.title for item in meeting.items.all())


def test_a_new_meeting_has_the_usual_agenda_and_the_rules_of_its_body_on_its_day(draft):
    draft.body.usual_items.create(title="R", kind="decision", minutes=25)
    rules = add_rules(draft.body, in_days=10)
    add_rules(draft.body, in_days=21)
    add_rules(create_body(), in_days=15)

    with record_effects() as effects:
        meeting = agendas.plan_meeting(body=draft.body, title="Conseil", **get_times(20))

    assert (reload(meeting).state, reload(meeting).rule_set) == ("draft", rules)
    assert meeting.items.values_list("title", "kind", "minutes").get() == ("R", "decision", 25)
    assert (effects.actions, effects.emails) == (actions("plan_meeting"), [])


def test_a_past_meeting_starts_with_an_empty_agenda_and_needs_rules_in_force(draft):
    draft.body.usual_items.create(title="R")

    assert not agendas.plan_meeting(body=draft.body, title="Conseil", **get_times(-5)).items.exists()
    with refusal("aucune règle"):
        agendas.plan_meeting(body=draft.body, title="Conseil", **get_times(-1000))


def test_a_moved_draft_takes_the_rules_of_its_new_day_unless_it_is_a_second_call(draft):
    later_rules = add_rules(draft.body, in_days=40)

    with record_effects() as effects:
        agendas.update_draft_meeting(meeting=draft, **get_times(50))
    assert (reload(draft).day, reload(draft).rule_set) == (days_from_today(50), later_rules)
    assert (effects.actions, effects.emails) == (actions("change_meeting"), [])

    update(draft, first_call=create_meeting(draft.body, "closed"))
    assert agendas.update_draft_meeting(meeting=draft, **get_times(30)).rule_set == later_rules


def test_an_item_is_added_last_in_its_part_or_after_another(draft):
    with record_effects() as effects:
        last = agendas.add_item(meeting=draft, title="D", kind="decision")
    assert (get_titles(draft), last.order) == ("ABCDX", 4)

    agendas.add_item(meeting=draft, title="E", after=draft.items.get(title="B"))
    first = agendas.add_item(meeting=draft, title="Z", regime="dissolution", after=last)

    assert (get_titles(draft), first.order) == ("ABECDXZ", 1)
    assert (effects.actions, effects.emails) == (actions("change_agenda"), [])


def test_a_changed_item_keeps_its_place_unless_it_moves_to_another_part(draft):
    item = draft.items.get(title="A")

    with record_effects() as effects:
        agendas.change_item(item=item, title="M")
    assert get_titles(draft) == "MBCX"

    agendas.change_item(item=item, regime="extraordinary")
    assert get_titles(draft) == "BCXM"
    assert (effects.actions, effects.emails) == (actions("change_agenda"), [])


def test_an_item_moves_within_its_part_only(draft):
    def move(title, up):
        agendas.move_item(item=draft.items.get(title=title), up=up)
        return get_titles(draft)

    removed = update(add_item(draft), removed_at=timezone.now())

    with record_effects() as effects:
        agendas.move_item(item=removed, up=True)
        orders = [move("A", True), move("C", False), move("B", True), move("A", False)]

    assert orders == ["ABCX", "ABCX", "BACX", "BCAX"]
    assert (effects.actions, effects.emails) == (actions("change_agenda", "change_agenda"), [])


def test_an_item_with_minutes_attached_cannot_become_public(draft):
    item, other = draft.items.all()[:2]
    add_document(other, "Rapport")
    add_document(item, "Procès-verbal", source_meeting=create_meeting(draft.body, "drafted"))

    with refusal("réservé aux membres"):
        agendas.change_item(item=item, audience="everyone")

    assert agendas.change_item(item=item, audience="confidential")
    assert agendas.change_item(item=other, audience="everyone")
    assert agendas.change_item(item=update(item, audience="everyone"), minutes=5)


def test_the_slot_of_the_patients_cannot_be_confidential(draft):
    item = agendas.add_item(meeting=draft, title="Parole", kind="patients")

    with refusal("pas être confidentiel"):
        agendas.change_item(item=item, audience="confidential")


def test_a_second_call_decides_only_what_the_first_announced(draft):
    update(draft, first_call=create_meeting(draft.body, "closed"))
    item = draft.items.first()

    with refusal("seconde séance"):
        agendas.add_item(meeting=draft, title="Un élu", kind="election")
    with refusal("seconde séance"):
        agendas.change_item(item=item, title="Dissolution")

    assert agendas.add_item(meeting=draft, title="Actualité")
    assert agendas.change_item(item=item, minutes=30)


def test_a_restored_item_comes_back_with_only_what_was_removed_with_it(draft):
    item = draft.items.get(title="B")
    document = add_document(item, "Comptes")
    add_document(item, "Brouillon", removed_at=timezone.now() - HOUR)
    text = add_text(item)
    abandoned = add_text(item, state="withdrawn")

    with record_effects() as effects:
        agendas.remove_item(item=item)
        assert (get_titles(draft), item.documents.count(), reload(text).state) == ("ACX", 0, "withdrawn")
        with refusal("plus à l’ordre du jour"):
            agendas.remove_item(item=item)
        for _ in range(2):
            agendas.restore_item(item=item)

    assert (get_titles(draft), item.documents.get()) == ("ABCX", document)
    assert (reload(text).state, reload(abandoned).state) == ("prepared", "withdrawn")
    assert (effects.actions, effects.emails) == (actions("change_agenda", "change_agenda"), [])


def test_the_agenda_is_frozen_by_the_convocation(draft):
    item = update(draft, state="convened").items.first()

    with refusal("est convoquée"):
        agendas.add_item(meeting=draft, title="Surprise")
    with refusal("est convoquée"):
        agendas.remove_item(item=item)


def test_a_new_item_is_proposed_before_the_other_business_of_its_part(draft):
    draft.items.filter(title="C").update(kind="other")

    assert agendas.get_item_before_other_business(draft).title == "B"
    assert agendas.get_item_before_other_business(draft, "extraordinary") is None


def test_items_removed_a_month_ago_are_purged_with_their_files(draft):
    item = draft.items.first()
    document = add_document(item, "Comptes")
    for row in (item, document):
        update(row, removed_at=timezone.now() - 31 * DAY)

    with record_effects():
        purge()

    assert not AgendaItem.with_removed.filter(pk=item.pk).exists()
    assert not document.file.storage.exists(document.file.name)


def test_restoring_an_item_leaves_the_documents_of_the_others_removed(draft):
    now = timezone.now()
    item, other = (update(row, removed_at=now) for row in draft.items.all()[:2])
    document = add_document(item, "Comptes", removed_at=now)
    add_document(other, "Rapport", removed_at=now)

    agendas.restore_item(item=item)

    assert AgendaDocument.objects.get() == document


def test_a_new_meeting_gets_the_minutes_that_it_will_approve(drafted):
    drafted.body.usual_items.create(title="Approbation du procès-verbal", kind="decision")

    meeting = agendas.plan_meeting(body=drafted.body, title="Conseil", **get_times(20))

    assert meeting.items.get().documents.get().source_meeting == drafted
