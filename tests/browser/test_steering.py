"""Accessibility of the management screens. Their journeys need no script: tests/steering plays them."""

import pytest
from django.core.files.base import ContentFile
from django.urls import reverse
from playwright.sync_api import expect

from association.governance.models import GovernancePage
from association.membership.models import FoundingText
from care.models import RegionalNeed
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.care import factories as care_factories
from tests.cms.mail.helpers import extract_link
from tests.knowledge import factories as knowledge_factories
from tests.public_site import add_page, make_territory
from tests.steering import factories as steering_factories
from tests.steering.test_editorial_calendar import create_watch_item

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def test_agreement_watch_note_and_founding_texts_are_accessible(site, open_page_as_role, assert_accessible):
    label = steering_factories.create_agreement(
        kind="label", title="Label du réseau", last_on=steering_factories.days_from_today(60)
    )
    label.attachments.create(
        title="Convention signée", file=ContentFile(steering_factories.PDF, name="c.pdf")
    )
    FoundingText.objects.create(
        kind="statutes", version="2", adopted_on=steering_factories.days_from_today(-9)
    )
    bodies = add_page(site.home, GovernancePage(title="Instances", slug="instances"))
    page = open_page_as_role(Role.NETWORK_ADMINISTRATOR)
    for url, text in (
        (label.get_backoffice_url(), "Convention signée"),
        (reverse("watchitem:inspect", args=[create_watch_item().pk]), "Créer une actualité"),
        (f"{bodies.url}textes-fondateurs/", "Statuts, version 2"),
    ):
        page.goto(url)
        expect(page.locator("main")).to_contain_text(text)
        assert_accessible(page, fits=True)


def test_representative_acknowledges_a_procedure(site, page, staff_client, assert_accessible):
    procedure = knowledge_factories.create_published_guideline(site, family="procedure", title="Alerte")
    factories.create_representative(
        factories.create_person(email="anne@chu.invalid"), factories.create_member().organisation
    )
    request = {
        "text": f"v{procedure.current_version_id}",
        "audience": "representants",
        "due_on": steering_factories.days_from_today(5),
    }
    staff_client(Role.GOVERNANCE_SECRETARY).post("/admin/acknowledgementround/new/", request)
    page.goto(extract_link(Message.objects.get(kind="steering.reminder"), "/lecture/"))
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="J’en ai pris connaissance").click()
    expect(page.get_by_text("en a pris connaissance le")).to_be_visible()


def test_member_asks_for_support_and_reads_the_answer(
    site, open_page_as_user, staff_client, assert_accessible
):
    make_territory()
    member = open_page_as_user(
        care_factories.create_secretary(care_factories.create_facility("Hôpital des Essais"))
    )
    member.goto("/espace/besoins/")
    member.get_by_label("Sujet").select_option("Créer une RCP")
    member.get_by_role("textbox", name="Besoin").fill("Une RCP de thorax")
    member.get_by_role("button", name="Transmettre au réseau").click()
    expect(member.get_by_text("Reçue", exact=True)).to_be_visible()
    manager = staff_client(Role.DIRECTORY_MANAGER)
    assert "Une RCP de thorax" in manager.get("/admin/").text
    answer = {"state": "en-cours", "outcome": "Nous venons jeudi."}
    manager.post(f"/admin/regionalneed/repondre/{RegionalNeed.objects.get().pk}/", answer)
    member.reload()
    expect(member.get_by_text("Nous venons jeudi.")).to_be_visible()
    assert_accessible(member, fits=True)
