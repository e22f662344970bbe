"""The answers to forms, the pages, the images and the revisions that concern a person."""

from dataclasses import replace

import pytest
from django.contrib.contenttypes.models import ContentType
from wagtail.contrib.forms.models import FormSubmission
from wagtail.images.models import Image
from wagtail.models import Page
from wagtail.search.models import IndexEntry

from cms.privacy.retention import get_retention_rules
from cms.privacy.subjects import Subject
from cms.site.pages import personal_data
from cms.site.pages.models import FormAttachment, ImageCredit
from tests.association.privacy.services.erasure_helpers import find_rows

pytestmark = pytest.mark.django_db

NAME = "Éva Durand"
SUBJECT = Subject(emails=("eva@chu.invalid",), names=(("Éva", "Durand"),))


def test_answers_of_a_person_mention_them_or_are_signed_with_their_address(site):
    signed, mentioning, other = (
        FormSubmission.objects.create(page=site.about, form_data={"nom": "X", "texte": text})
        for text in ("Eva@chu.invalid", f"Merci à {NAME}", "paul@chu.invalid")
    )
    own_file, _ = (FormAttachment.objects.create(submission=answer) for answer in (signed, other))

    def find(**changes):
        return set(personal_data.get_form_submissions(replace(SUBJECT, **changes)))

    assert find() == find(is_self_service=True) == {signed, mentioning}
    assert find(include_mentions=False) == {signed}
    assert find(include_mentions=False, is_self_service=True) == set()
    assert find_rows("pages.FormAttachment", SUBJECT) == {own_file}
    [rule] = [rule for rule in get_retention_rules() if rule.code == "pages.forms"]
    assert list(rule.find_expired(mentioning.submit_time)) == [signed]


def test_page_mentions_a_person_in_its_title_or_its_indexed_text(site):
    Page.objects.filter(pk=site.about.pk).update(title=NAME)
    for model, page in ((site.missions, site.missions), (Image, site.legal)):
        content_type = ContentType.objects.get_for_model(model)
        IndexEntry.objects.create(content_type=content_type, object_id=page.pk, title="Titre", body=NAME)
    assert {page.pk for page in personal_data.get_mentioning_pages(SUBJECT)} == {
        site.about.pk,
        site.missions.pk,
    }


def test_image_mentions_a_person_in_its_title_or_its_credit():
    titled, credited, other = Image.objects.bulk_create(
        Image(title=title, file="a.png", width=1, height=1) for title in (NAME, "Un pont", "Un fil")
    )
    ImageCredit.objects.create(image=credited, author=NAME)
    ImageCredit.objects.create(image=other, author="Paul Roux")
    assert set(personal_data.get_mentioning_images(SUBJECT)) == {titled, credited}


def test_live_and_latest_revisions_are_left_to_their_page(site):
    site.about.introduction = NAME
    old, live, _latest = (site.about.save_revision() for _ in range(3))
    Page.objects.filter(pk=site.about.pk).update(live_revision=live)
    assert list(personal_data.get_mentioning_revisions(SUBJECT)) == [old]
