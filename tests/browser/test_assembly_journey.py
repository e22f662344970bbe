"""An assembly of the demo network, from a rejected convocation to a second convocation."""

import re
from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from association.governance.meetings.models.participants import Presence
from association.governance.meetings.services.email_batches import process_email_batch
from association.governance.meetings.services.quorum import get_current_quorums
from association.governance.models import Body, Meeting
from cms.mail.models import Message
from demo.loading import load_demonstration
from demo.staff import DEMO_PASSWORD
from tests.association.governance.coming_in import link
from tests.association.governance.making import move_start_to_now, reload_meeting
from tests.association.governance.screens import meeting_action_url
from tests.association.governance.sitting import console_url
from tests.browser.conftest import NARROW, WIDE, submit_login_form

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]
SPEAKING = "Parole des associations de patients"


@pytest.fixture
def demonstration(live_server, settings, tmp_path):
    settings.DEMO, settings.MEDIA_ROOT = True, tmp_path
    load_demonstration()


@pytest.fixture
def secretary(open_page, demonstration):
    """Odile Marty, the governance secretary of the demo network."""
    page = open_page()
    submit_login_form(page, "instances@demo.invalid", DEMO_PASSWORD)
    expect(page).to_have_url(re.compile("/admin/$"))
    return page


def plan_assembly(page):
    """Create an assembly one month from now, and return the Meeting."""
    page.goto("/admin/meeting/new/")
    page.locator("#id_body").select_option(label=Body.objects.get(kind="assembly").name)
    page.locator("#id_title").fill("Assemblée d’automne")
    page.locator("#id_on").fill(f"{timezone.localdate() + timedelta(days=30):%d/%m/%Y}")
    page.locator("#id_begins").fill("14 h")
    page.locator("#id_ends").fill("17h00")
    page.locator("#id_place").fill("Salle Garonne")
    page.locator("#id_place").press("Enter")  # The date picker covers the submit button.
    expect(page.get_by_text("la séance est préparée")).to_be_visible()
    return Meeting.objects.get(title="Assemblée d’automne")


def convene_assembly(page, meeting):
    """Send the convocation, after a rejection for lack of the patients' slot (circulaire 2007/357)."""
    page.goto(meeting_action_url(meeting, "ordre-du-jour"))
    page.get_by_role("button", name=f"Retirer {SPEAKING}").click()
    page.goto(meeting_action_url(meeting, "convoquer"))
    expect(page.get_by_text("ne prévoit pas le temps de parole des associations de patients")).to_be_visible()
    expect(page.get_by_role("button", name="Convoquer", exact=True)).to_have_count(0)
    assert not Message.objects.filter(kind="governance.convocation").exists()
    page.goto(meeting_action_url(meeting, "ordre-du-jour"))
    page.get_by_role("button", name="Ajouter ce temps de parole").click()
    page.goto(meeting_action_url(meeting, "convoquer"))
    page.get_by_role("button", name="Convoquer", exact=True).click()
    expect(page.get_by_text("la séance est convoquée")).to_be_visible(timeout=60_000)
    for batch in meeting.email_batches.all():
        process_email_batch.call(batch.pk)  # Stands in for the worker.
    return reload_meeting(meeting)


def voters(meeting):
    """Return the voting members with an e-mail address: (those of one college, all of them)."""
    participants = meeting.participants.voting().filter(is_guest=False, person__emails__isnull=False)
    participants = list(participants.select_related("organisation", "person").distinct())
    return [
        participant for participant in participants if participant.college_id == participants[0].college_id
    ], participants


def test_assembly_without_quorum_is_reconvened(secretary, open_page, defects):
    meeting = convene_assembly(secretary, plan_assembly(secretary))
    (proxy_holder, proxy_giver, latecomer, *_), all_voters = voters(meeting)

    phone = open_page(NARROW)
    phone.goto(link(proxy_holder.person.preferred_email))
    phone.get_by_role("button", name="Je viens", exact=True).click()
    expect(phone.get_by_text("Votre réponse est enregistrée")).to_be_visible()
    phone.goto(link(proxy_giver.person.preferred_email))
    phone.get_by_text("Je donne pouvoir").click()
    phone.locator(f"input[name=holder][value='{proxy_holder.pk}']").check()
    phone.get_by_role("button", name="Donner pouvoir").click()
    expect(phone.get_by_text("Vous donnez pouvoir à")).to_be_visible()

    secretary.goto(console_url(meeting, "simulator"))
    expect(secretary.get_by_text("Le quorum manquerait")).to_be_visible()
    expect(secretary.locator("#st-forecast")).to_contain_text("1 est présent et 1 est représenté")

    meeting = move_start_to_now(meeting)
    required = check_in_members(meeting, all_voters, but=[proxy_holder, proxy_giver, latecomer])
    check_in_member(secretary, meeting, proxy_holder)
    tile = secretary.locator(".st-tile").first
    expect(tile).to_contain_text("Quorum non atteint")
    expect(tile).to_contain_text(f" : {required - 1}, il en faut {required}")
    expect(tile).to_contain_text("1 est représenté")
    check_in_member(secretary, meeting, latecomer)
    expect(tile).to_contain_text("Quorum atteint")
    secretary.get_by_role("button", name="Ouvrir la séance").click()
    secretary.get_by_label("Présidence de séance").select_option(index=1)
    secretary.get_by_role("button", name="Confirmer l’ouverture").click()
    expect(secretary.get_by_text("La séance est ouverte")).to_be_visible()
    assert defects(secretary) == []

    # The proxy holder leaves, so two members are missing at once, and the page explains why.
    secretary.goto(f"{console_url(meeting)}?membre={proxy_holder.pk}")
    secretary.get_by_role("button", name="Enregistrer le départ").click()
    expect(tile).to_contain_text(f" : {required - 2}, il en faut {required}")
    expect(tile).to_contain_text("1 pouvoir non compté")
    secretary.goto(console_url(meeting, "ending"))
    secretary.get_by_role("button", name="Constater la carence").click()
    expect(secretary.get_by_text("carence").first).to_be_visible()

    secretary.goto(meeting_action_url(meeting, "carence"))
    secretary.get_by_role("button", name="Établir le procès-verbal de carence").click()
    expect(secretary.get_by_text("le procès-verbal de carence est établi")).to_be_visible()
    secretary.goto(meeting_action_url(meeting, "seconde"))
    secretary.get_by_role("button", name="Convoquer une seconde fois").press("Enter")
    expect(secretary.get_by_text("la seconde séance est préparée")).to_be_visible()
    second_meeting = reload_meeting(meeting).second_call
    assert timezone.localdate(second_meeting.starts_at) - timezone.localdate(meeting.starts_at) >= timedelta(
        days=15
    )
    secretary.set_viewport_size(WIDE)
    assert defects(secretary) == []


def check_in_members(meeting, everybody, *, but):
    """Check in each college's quorum (one quarter), leaving that of `but` short by `len(but)`.

    Returns:
        The number of members that this college's quorum requires.
    """
    colleges = get_current_quorums(meeting)[0].quorum.colleges
    missing = {college: count.required for college, count in colleges.items()}
    missing[but[0].college_id] -= len(but)
    for participant in everybody:
        if participant not in but and missing[participant.college_id] > 0:
            missing[participant.college_id] -= 1
            Presence.objects.create(
                participant=participant, person=participant.person, arrived_at=timezone.now()
            )
    return colleges[but[0].college_id].required


def check_in_member(page, meeting, line):
    """Open the member's check-in screen and click the first button."""
    page.goto(f"{console_url(meeting)}?membre={line.pk}")
    page.locator(".st-match-acts button").first.click()
    expect(page.get_by_text("arrivée enregistrée")).to_be_visible()
