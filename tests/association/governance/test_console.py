"""The live meeting console, used by two secretaries."""

import re
from datetime import timedelta
from html import unescape

import pytest
from django.utils import timezone

from association.governance.meetings.services import answers, opening_and_closing, proxies
from association.governance.meetings.services.arrival_code import get_arrival_code
from association.governance.models import Answer, Meeting, Presence, Proxy, QuorumRecord
from cms.core.french import french_time
from cms.core.primary_keys import parse_pk
from tests.association.governance.backoffice_helpers import get_action_labels
from tests.association.governance.console_helpers import HTMX, console_url, get_page_text, post_check_in
from tests.association.governance.factories import (
    appoint_chair,
    create_assembly,
    create_deputy,
    get_participant,
    mark_present,
    move_start_to_now,
    reload_meeting,
    start_meeting,
)
from tests.association.governance.meetings import scenes
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def meeting():
    """An assembly of four hospitals and four practitioners that is about to begin."""
    return move_start_to_now(create_assembly())


def test_name_of_a_person_checks_them_in_once_and_that_of_a_member_asks_who_came(secretary_client, meeting):
    assert "Qui est là ? Alix de Hôpitaux 1, titulaire" in post_check_in(
        secretary_client, meeting, "hopitaux 1"
    )
    assert not Presence.objects.exists()
    assert "Hôpitaux 1 : arrivée enregistrée, Alix de Hôpitaux 1 siège." in post_check_in(
        secretary_client, meeting, "alix hopitaux 1"
    )
    assert "Libéraux 2 : arrivée enregistrée" in post_check_in(secretary_client, meeting, "ALIX LIBÉRAUX 2")
    # The other secretary has just checked this member in.
    assert "Hôpitaux 1 est déjà dans la salle" in post_check_in(secretary_client, meeting, "hopitaux 1")
    assert Presence.objects.count() == 2


def test_search_matching_several_members_asks_which_one(secretary_client, meeting):
    response_text = post_check_in(secretary_client, meeting, "hopitaux")
    assert "Hôpitaux 1" in response_text and "Hôpitaux 4" in response_text and not Presence.objects.exists()
    assert "Aucun membre convoqué ne correspond" in post_check_in(secretary_client, meeting, "dupont")
    page = secretary_client.post(console_url(meeting, "presence"), {"q": "hopitaux"})  # without JavaScript
    assert "Enregistrer une arrivée" in get_page_text(page) and page.text.count('name="arrive"') > 4


def test_check_in_asks_whether_holder_or_deputy_attends_when_unknown(secretary_client, meeting):
    member = get_participant(meeting, "Hôpitaux 1")
    deputy = create_deputy(member.organisation, "Renaud")
    response_text = post_check_in(secretary_client, meeting, "hopitaux 1")
    assert "Claude Renaud, suppléant" in response_text and not Presence.objects.exists()
    # Searching by the person's name settles who attends. The answer to the convocation only proposes.
    assert "Claude Renaud siège" in post_check_in(secretary_client, meeting, "renaud")
    secretary_client.post(console_url(meeting, "presence"), {"annule": member.pk})
    Answer.objects.create(participant=member, kind="deputy", deputy=deputy, via="link")
    assert "Qui est là ? Claude Renaud, suppléant" in post_check_in(secretary_client, meeting, "hopitaux 1")


def test_ineligible_attendee_is_refused(secretary_client, meeting):
    other_representative = get_participant(meeting, "Libéraux 1").person
    member = get_participant(meeting, "Hôpitaux 1")
    page = secretary_client.post(
        console_url(meeting, "presence"), {"arrive": f"{member.pk}-{other_representative.pk}"}, headers=HTMX
    )
    assert "ne peut pas siéger pour les Hôpitaux 1" in get_page_text(page)
    page = secretary_client.post(console_url(meeting, "presence"), {"arrive": "999999"}, headers=HTMX)
    assert "n’est pas convoqué à cette séance" in get_page_text(page)
    assert not Presence.objects.exists()


@pytest.mark.parametrize("text", ["9" * 25, "9" * 5000, "²", "\x00", "", None])
def test_parse_pk_returns_none_for_invalid_ids(text):
    assert parse_pk(text) is None


def test_out_of_range_id_is_refused_like_any_unknown_id(secretary_client, meeting):
    number = "9" * 25
    meeting = start_meeting(meeting)
    member = get_participant(meeting, "Hôpitaux 1").pk
    item = meeting.items.first().pk

    def post_and_read(name, data, **query):
        return get_page_text(
            secretary_client.post(console_url(meeting, name), data, headers=HTMX, query_params=query)
        )

    for action in ("arrive", "part", "annule"):
        assert "n’est pas convoqué à cette séance" in post_and_read("presence", {action: number})
    post_and_read("presence", {"arrive": f"{member}-{number}"})
    assert "n’est pas à l’ordre du jour" in post_and_read("action", {"point": number})
    assert "Choisissez le mandataire de" in post_and_read("proxy", {"porteur": number}, membre=member)
    for name, params in (("proxy", "membre"), ("open_vote", "point"), ("proclaim", "point")):
        assert secretary_client.get(console_url(meeting, name), {params: number}).status_code == 302
    params = dict.fromkeys(("liste", "membre", "q", "vient"), number)
    for name in ("console", "live", "search"):
        assert secretary_client.get(console_url(meeting, name), params).status_code == 200
    assert "n’est pas à l’ordre du jour" in post_and_read("votes", {"adopter": number})
    post_and_read("note", {"point": item, "lu": "", "dit": "Deux\x00 ont parlé."})
    assert meeting.items.get(pk=item).notes == "Deux ont parlé."


def test_overlong_badge_code_matches_nobody(secretary_client, meeting):
    assert "Aucun membre convoqué ne correspond" in post_check_in(secretary_client, meeting, "C" * 5000)


def test_undoing_arrival_restores_proxy(secretary_client, meeting):
    giver = get_participant(meeting, "Hôpitaux 2")
    holder = get_participant(meeting, "Hôpitaux 1")
    proxies.give_proxy(giver=giver, holder=holder, via="link")
    assert "Son pouvoir donné aux Hôpitaux 1 ne compte plus" in post_check_in(
        secretary_client, meeting, "alix hopitaux 2"
    )
    page = secretary_client.post(console_url(meeting, "presence"), {"annule": giver.pk}, headers=HTMX)
    assert "arrivée annulée" in get_page_text(page)
    assert not Presence.objects.exists() and Proxy.objects.get().ended_at is None
    # Once the quorum has been recorded with the member present, only a departure can be recorded.
    mark_present(meeting, "Hôpitaux 2")
    assert "Annuler l’arrivée" in post_check_in(secretary_client, meeting, "hopitaux")
    start_meeting(meeting)
    assert "Annuler l’arrivée" not in post_check_in(secretary_client, meeting, "hopitaux")
    page = secretary_client.post(console_url(meeting, "presence"), {"annule": giver.pk}, headers=HTMX)
    assert "enregistrez plutôt son départ" in get_page_text(page) and Presence.objects.count() == 1


def test_console_explains_quorum_reached_then_lost(secretary_client, meeting):
    page = get_page_text(secretary_client.get(console_url(meeting)))
    assert "Quorum non atteint" in page and "Il en manque 2" in page
    post_check_in(secretary_client, meeting, "alix hopitaux 1")
    response_text = post_check_in(secretary_client, meeting, "alix liberaux 1")
    assert (
        "Quorum atteint" in response_text
        and "8 membres ayant voix délibérative, 2 sont présents" in response_text
    )
    secretary_client.post(console_url(meeting, "action"), {"ouvrir": "1"}, headers=HTMX)
    left = get_participant(meeting, "Libéraux 1").pk
    page = get_page_text(
        secretary_client.post(console_url(meeting, "presence"), {"part": left}, headers=HTMX)
    )
    assert "départ enregistré" in page and "Quorum non atteint" in page and "Il en manque 1" in page


def test_quorum_headline_names_the_college_that_fails(secretary_client, meeting):
    meeting.rule_set.decision_rules.update(quorum_per_college=True)
    mark_present(meeting, "Hôpitaux 1", "Hôpitaux 2")

    page = secretary_client.get(console_url(meeting)).text

    assert "Chaque collège doit avoir son quorum" in page and "Libéraux&nbsp;: 0, il en faut" in page


def test_departure_of_proxy_holder_loses_quorum_and_meeting_ends_without_it(secretary_client, meeting):
    giver = get_participant(meeting, "Hôpitaux 2")
    holder = get_participant(meeting, "Hôpitaux 1")
    answers.record_answer(participant=holder, kind="present", via="link")
    answers.record_answer(participant=giver, kind="proxy", holder=holder, via="link")
    page = post_check_in(secretary_client, meeting, "alix hopitaux 1")
    assert "Quorum atteint" in page and "1 est représenté" in page
    start_meeting(meeting)
    page = get_page_text(
        secretary_client.post(console_url(meeting, "presence"), {"part": holder.pk}, headers=HTMX)
    )
    assert "Il en manque 2" in page and "1 pouvoir non compté" in page
    assert 'name="carence"' in secretary_client.get(console_url(meeting, "close_meeting")).text
    secretary_client.post(console_url(meeting, "close_meeting"), {"carence": "1"}, headers=HTMX)
    assert "Établir le procès-verbal" in get_action_labels(secretary_client, meeting)


def test_double_click_records_quorum_once(secretary_client, meeting, time_machine):
    meeting = start_meeting(meeting)
    time_machine.move_to(timezone.now(), tick=False)
    QuorumRecord.objects.all().delete()
    for _ in range(2):
        secretary_client.post(console_url(meeting, "action"), {"constater": "1"}, headers=HTMX)
    assert QuorumRecord.objects.count() == 1


def test_paper_proxy_is_recorded_with_reason_it_does_not_count(secretary_client, meeting):
    giver = get_participant(meeting, "Hôpitaux 2")
    holder = get_participant(meeting, "Hôpitaux 1")
    form_url = f"{console_url(meeting, 'proxy')}?membre={giver.pk}"
    page = get_page_text(secretary_client.get(form_url))
    assert "Hôpitaux 2 donne pouvoir" in page and "Hôpitaux 3" in page and "Libéraux 1" not in page
    secretary_client.post(form_url, {"porteur": holder.pk})
    list_url = f"{console_url(meeting)}?liste=pouvoirs"
    assert "Non compté : mandataire absent" in get_page_text(secretary_client.get(list_url))
    post_check_in(secretary_client, meeting, "alix hopitaux 1")
    assert "1 compté, 0 non compté" in get_page_text(secretary_client.get(list_url))


def test_searching_for_proxy_giver_checks_nobody_in(secretary_client, meeting):
    proxies_tab = f"{console_url(meeting, 'presence')}?liste=pouvoirs"
    assert "Membre qui donne un pouvoir sur papier" in get_page_text(
        secretary_client.get(f"{console_url(meeting)}?liste=pouvoirs")
    )
    results = get_page_text(secretary_client.post(proxies_tab, {"q": "hopitaux 2"}, headers=HTMX))
    assert "Pouvoir sur papier" in results and "arrivée enregistrée" not in results
    assert not Presence.objects.exists()


def test_departure_names_the_proxies_that_no_longer_count(secretary_client, meeting):
    holder = get_participant(meeting, "Hôpitaux 1")
    for giver in ("Hôpitaux 2", "Hôpitaux 3"):
        Proxy.objects.create(giver=get_participant(meeting, giver), holder=holder, via="staff")
    mark_present(meeting, "Hôpitaux 1")

    page = secretary_client.post(console_url(meeting, "presence"), {"part": holder.pk}, headers=HTMX)

    assert "2 pouvoirs ne comptent plus : Hôpitaux 2 et Hôpitaux 3. L’onglet" in get_page_text(page)


def test_meeting_closes_only_after_patient_associations_item(secretary_client, meeting):
    meeting = start_meeting(meeting)
    appoint_chair(meeting, "Hôpitaux 1")
    mark_present(meeting, "Hôpitaux 2")
    unvoted_item = meeting.items.filter(kind="decision").first()
    assert f"une fois la séance levée : {unvoted_item}" in get_page_text(
        secretary_client.get(console_url(meeting, "close_meeting"))
    )
    page = secretary_client.post(console_url(meeting, "close_meeting"), {"lever": "1"}, headers=HTMX)
    assert "indiquez qui a pris la parole" in get_page_text(page)
    data = {"lever": "1", f"parole-{meeting.items.get(kind='patients').pk}": "Personne."}
    page = secretary_client.post(console_url(meeting, "close_meeting"), data, follow=True)
    assert "La séance est levée" in get_page_text(page) and reload_meeting(meeting).state == "closed"
    assert "Cette séance est levée" in post_check_in(secretary_client, meeting, "alix hopitaux 3")
    assert Presence.objects.count() == 2


def test_a_meeting_held_on_paper_is_recorded_afterwards(secretary_client, meeting):
    day = timedelta(days=2)
    Meeting.objects.update(starts_at=meeting.starts_at - day, ends_at=meeting.ends_at - day)
    page = get_page_text(secretary_client.get(console_url(meeting)))
    assert "La date de cette séance est passée. Si elle s’est tenue, ouvrez-la" in page
    assert "Ouvrir la séance" in page and "En attendant" not in page
    secretary_client.post(console_url(meeting, "action"), {"ouvrir": "1"})
    assert "Hôpitaux 1 : arrivée enregistrée" in post_check_in(secretary_client, meeting, "alix hopitaux 1")


def test_opening_before_convocation_time_shows_warning(secretary_client, meeting):
    starts_at = timezone.now() + timedelta(minutes=42)
    Meeting.objects.update(starts_at=starts_at)
    hour = french_time(starts_at).replace("\u00a0", " ")
    assert f"La séance est convoquée pour {hour}. Si vous l’ouvrez avant" in get_page_text(
        secretary_client.get(console_url(meeting))
    )
    Meeting.objects.update(starts_at=timezone.now())
    assert "Si vous l’ouvrez avant" not in get_page_text(secretary_client.get(console_url(meeting)))


def test_waiting_page_refreshes_when_check_in_opens(secretary_client, meeting):
    scenes.update(meeting, **scenes.get_times(30))
    for page, live in (("console", "live"), ("projector", "projector_refresh")):
        poll_match = re.search(
            r'hx-get="([^"]*)" hx-trigger="every', secretary_client.get(console_url(meeting, page)).text
        )
        poll_url = unescape(poll_match[1])
        assert poll_url.startswith(console_url(meeting, live))
        assert "HX-Refresh" not in secretary_client.get(poll_url).headers
        Meeting.objects.update(starts_at=timezone.now())
        assert secretary_client.get(poll_url)["HX-Refresh"] == "true"
        reloaded_page = secretary_client.get(console_url(meeting, page)).text
        assert "portes=fermees" not in reloaded_page, "it is loaded once, not for ever"
        Meeting.objects.update(starts_at=meeting.starts_at)


def test_selected_roll_section_persists_across_forms(secretary_client, meeting):
    meeting = start_meeting(meeting)
    member = get_participant(meeting, "Hôpitaux 1").pk
    pages = [
        secretary_client.get(console_url(meeting), {"liste": "attendus", "membre": member}),
        secretary_client.get(console_url(meeting, "close_meeting"), {"liste": "attendus"}),
        secretary_client.get(console_url(meeting, "proxy"), {"liste": "attendus", "membre": member}),
    ]
    for page in pages:
        urls = re.findall(rf'(?:action|hx-get|hx-post)="({console_url(meeting)}[^"]*)"', page.text)
        assert urls and [url for url in urls if "liste=attendus" not in url] == []
    response = secretary_client.post(f"{console_url(meeting, 'presence')}?liste=attendus", {"arrive": member})
    assert response.url == f"{console_url(meeting)}?liste=attendus"


def test_refresh_link_works_after_a_search_without_javascript(secretary_client, meeting):
    page = secretary_client.post(console_url(meeting, "presence"), {"q": "hopitaux"}).text
    refresh = re.search(r'<a href="([^"]*)">(?:(?!</a>).)*Actualiser', page, re.DOTALL)[1]
    assert secretary_client.get(refresh).status_code == 200


def test_polling_sends_no_content_when_nothing_changed(secretary_client, meeting):
    page = secretary_client.get(console_url(meeting, "live"))
    seen = re.search(r'name="vu" value="(\d+)"', page.text)[1]
    assert secretary_client.get(console_url(meeting, "live"), {"vu": seen}).status_code == 204
    answers.record_answer(participant=get_participant(meeting, "Hôpitaux 1"), kind="present", via="link")
    assert "Attendus 1" in get_page_text(secretary_client.get(console_url(meeting, "live"), {"vu": seen}))


def test_room_display_follows_meeting_and_shows_no_names(secretary_client, meeting):
    code = get_arrival_code(meeting)
    page = get_page_text(secretary_client.get(console_url(meeting, "projector")))
    assert "Bienvenue" in page and f"{code[:3]} {code[3:]}" in page.replace("\u00a0", " ")
    assert "lien de votre convocation" in page and "/espace" not in page
    mark_present(meeting, "Hôpitaux 1", "Libéraux 1")
    meeting = start_meeting(meeting)
    assert "Badges" not in get_page_text(secretary_client.get(console_url(meeting)))
    first, second = meeting.items.all()[:2]
    opening_and_closing.start_agenda_item(item=first)
    page = get_page_text(secretary_client.get(console_url(meeting, "projector_refresh")))
    assert f"Point en cours {first.title} Ensuite : {second.title}" in page
    assert "Le quorum est atteint : 2 présents ou représentés, il en faut 2." in page
    assert "Hôpitaux" not in page
