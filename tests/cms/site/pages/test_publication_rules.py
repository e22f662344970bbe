"""Tests that every way to publish a page applies the same rules."""

from datetime import timedelta
from itertools import product

import pytest
from django.contrib.auth import get_user
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone
from wagtail.models import Page, Revision

from cms.backoffice.models import DeletedRecord
from cms.backoffice.trash import services as trash
from cms.core.dated import today
from cms.mail.models import Message
from cms.site.pages.models import FormField, FormPage, NewsPage, StandardPage
from knowledge.models import DrugSheetPage
from newsletter.issues.models import IssuePage, Newsletter, NewsletterIndexPage
from tests.cms.backoffice.helpers import get_messages_text
from tests.factories import UserFactory
from tests.knowledge import drug_factories
from tests.public_site import add_page

pytestmark = pytest.mark.django_db

DAY = timedelta(days=1)


def build_sheet(site, **fields):
    index = drug_factories.create_drug_index(site)
    drug = drug_factories.create_drug()
    values = drug_factories.get_required_values() | fields
    return index, DrugSheetPage(drug=drug, variant="patients", **values)


def build_second_sheet(site):
    index, sheet = build_sheet(site)
    drug_factories.create_drug_sheet(index, sheet.drug)
    return index, sheet


#: Each rule, with a word of its refusal and a function that returns a parent and a page that breaks it.
RULES = {
    "none": (
        "",
        lambda site: (site.home, FormPage(form_fields=[FormField(label="Nom", field_type="email")])),
    ),
    "placeholder": (
        "complétez",
        lambda site: (site.home, StandardPage(body=[("paragraph", "<p>[à compléter]</p>")])),
    ),
    "placeholder outside the text": (
        "complétez",
        lambda site: (site.home, FormPage(thank_you_text="[à compléter]")),
    ),
    "required field": ("bouton", lambda site: (site.home, FormPage(button=""))),
    "row": (
        "formats",
        lambda site: (
            site.home,
            FormPage(form_fields=[FormField(label="CV", field_type="file", choices="exe")]),
        ),
    ),
    "block": ("Vidéo", lambda site: (site.home, StandardPage(body=[("video", {"title": "Sans film"})]))),
    "expired": ("expiration", lambda site: (site.home, StandardPage(expire_at=timezone.now() - DAY))),
    "embargo": ("ne retarde pas", lambda site: (site.news, NewsPage(published_on=today() + DAY))),
    "sheet without contact": ("téléphone", lambda site: build_sheet(site, contacts=[])),
    "second sheet": ("déjà publiée", build_second_sheet),
}


def force_live(page):
    Page.objects.filter(pk=page.pk).update(live=True, has_unpublished_changes=False)


def read_messages(response):
    return " ".join(map(str, response.context["messages"]))


def publish_in_bulk(client, page):
    url = reverse("wagtail_bulk_action", args=["wagtailcore", "page", "publish"])
    return page.pk, get_messages_text(client.post(f"{url}?id={page.pk}&next=/admin/"))


def approve(client, page):
    state = page.get_workflow().start(page, get_user(client)).current_task_state
    url = reverse("wagtailadmin_pages:workflow_action", args=[page.pk, "approve", state.pk])
    return page.pk, get_messages_text(client.post(url))


def run_scheduler(client, page):
    Revision.objects.filter(pk=page.latest_revision_id).update(approved_go_live_at=timezone.now() - DAY)
    call_command("publish_scheduled")
    assert not Revision.objects.exclude(approved_go_live_at=None).exists()
    return page.pk, " ".join(word for message in Message.objects.all() for word in message.text.split())


def copy(client, page, option="publish_copies"):
    force_live(page)
    form = {"new_title": "Bis", "new_parent_page": page.get_parent().pk, option: "on"}
    response = client.post(reverse("wagtailadmin_pages:copy", args=[page.pk]), form)
    return Page.objects.filter(slug="bis").values_list("pk", flat=True).first(), get_messages_text(response)


def alias(client, page):
    return copy(client, page, "alias")


def restore(client, page):
    force_live(page)
    page_id = page.pk
    page.refresh_from_db()
    trash.copy_to_trash(record=page, user=None)
    page.delete()
    trash.restore(record=DeletedRecord.objects.get(), user=UserFactory(is_superuser=True))
    return page_id, None


#: Every door asks the same rules, so one tries them all. Those that make a new page also try the rules that
#: read its child rows, its dates or other pages.
CASES = [
    *((run_scheduler, rule) for rule in RULES),
    *product([publish_in_bulk, approve], ["none", "placeholder"]),
    *product([copy, alias, restore], ["none", "row", "expired", "second sheet"]),
]


@pytest.mark.parametrize(("door", "rule"), CASES)
def test_page_that_breaks_a_rule_stays_offline(site, editor_client, door, rule):
    reason, build = RULES[rule]
    parent, page = build(site)
    page.title = "Essai"
    page.live = False
    add_page(parent, page).save_revision(user=get_user(editor_client), clean=False)
    page_id, answer = door(editor_client, page)
    assert Page.objects.filter(pk=page_id, live=True).exists() is (rule == "none")
    if door is alias and isinstance(page, DrugSheetPage):
        reason = "pas avoir d’alias"
    elif door is copy and isinstance(page, DrugSheetPage):
        reason = "médicament"
    assert answer is None or reason in answer


@pytest.mark.parametrize("door", ["add", "edit", "revisions_revert"])
def test_editor_applies_the_rules_that_its_form_does_not_show(site, editor_client, door):
    form = {
        "title": "Essai", "slug": "essai", "audience": "everyone", "button": "Envoyer", "body-count": 0,
        "thank_you_text": "Merci", "form_fields-TOTAL_FORMS": 1, "form_fields-INITIAL_FORMS": 0,
        "form_fields-0-label": "[à compléter]", "form_fields-0-field_type": "singleline",
        "action-publish": "1",
    }  # fmt: skip
    if door == "add":
        arguments = ["pages", "formpage", site.home.pk]
    else:
        revision = add_page(site.home, FormPage(title="Essai", live=False)).save_revision()
        arguments = [revision.object_id] if door == "edit" else [revision.object_id, revision.pk]
    response = editor_client.post(reverse(f"wagtailadmin_pages:{door}", args=arguments), form, follow=True)
    assert "n’a pas été publiée. Avant de publier, complétez" in read_messages(response)
    assert not FormPage.objects.get().live
    assert 'value="[à compléter]"' in response.text


def test_editor_does_not_publish_an_issue_that_was_never_sent(site, editor_client):
    index = add_page(site.home, NewsletterIndexPage(title="Newsletters"))
    newsletter = Newsletter.objects.create(name="Lettre", reply_to="contact@exemple.invalid")
    issue = add_page(index, IssuePage(title="Essai", newsletter=newsletter, live=False))
    form = {
        "title": "Essai", "slug": "essai", "audience": "everyone", "subject": "Essai", "body-count": 0,
        "newsletter": newsletter.pk, "action-publish": "1",
    }  # fmt: skip
    response = editor_client.post(reverse("wagtailadmin_pages:edit", args=[issue.pk]), form, follow=True)
    assert "Un numéro n’est publié que" in read_messages(response)
    assert not IssuePage.objects.get().live


def test_alias_of_a_page_unpublished_meanwhile_is_restored_as_a_draft(site):
    page = site.missions.create_alias(update_slug="bis")
    trash.copy_to_trash(record=page, user=None)
    page.delete()
    site.missions.unpublish()
    trash.restore(record=DeletedRecord.objects.get(), user=UserFactory(is_superuser=True))
    assert not Page.objects.get(slug="bis").live
