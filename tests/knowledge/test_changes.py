"""What readers are told about new versions and minor corrections of guidelines and drug sheets."""

from datetime import timedelta

import pytest
from django.urls import reverse
from wagtail.models import PageViewRestriction
from wagtail.test.utils.form_data import nested_form_data, rich_text, streamfield

from cms.core.errors import BusinessRuleError
from knowledge.changes import get_latest_changes, version_published
from knowledge.drugs.publication import build_sheet_note, get_change_errors
from knowledge.guidelines.public_page import page_context
from knowledge.guidelines.services import publication
from knowledge.guidelines.services.corrections import correct_typing_error
from knowledge.guidelines.services.pdf_publication import publish_pdf
from knowledge.models import ChangeNote, DrugSheetPage, GuidelinePage, GuidelineVersion
from tests.factories import today
from tests.knowledge import drug_factories
from tests.knowledge.factories import create_draft, get_guideline_status
from tests.public_site import create_document
from tests.shared_fixtures import shared_fixture

TEXT = "<h2>{title}</h2><p>Une chimiotérapie de {dose} mg/m².</p><p>Le suivi est anuel, le bilan anuel.</p>"


@pytest.fixture
def announced():
    """The pages for which `version_published` was sent."""
    pages = []

    def receive(page, **kwargs):
        pages.append(page.pk)

    version_published.connect(receive)
    yield pages
    version_published.disconnect(receive)


@shared_fixture
def guideline(site):
    lifecycle = create_draft(site, body=[("paragraph", TEXT.format(title="1. Doses", dose=85))])
    publish_pdf(lifecycle=lifecycle, number=1, validated_on=today(), body="Conseil")
    return get_guideline_status(lifecycle.page)


def revise(lifecycle, title="1. Doses", dose=65, **fields):
    publication.revise(lifecycle=lifecycle, trigger="evidence", **fields)
    page = GuidelinePage.objects.get()
    page.body = [("paragraph", TEXT.format(title=title, dose=dose))]
    page.save_revision()


def publish_next(lifecycle, **fields):
    number = get_guideline_status(lifecycle.page).next_number
    publish_pdf(
        lifecycle=lifecycle, number=number, validated_on=today(), body="Conseil", sentence="Moins.", **fields
    )
    return GuidelinePage.objects.get()


def test_new_version_is_announced_with_its_passages_unless_it_is_restricted(guideline, announced):
    assert get_latest_changes(guideline.page) is None
    revise(guideline)
    page = publish_next(guideline)
    summary = get_latest_changes(page)
    [passage] = summary.passages
    assert (summary.version_label, summary.sentence, summary.date) == ("Version 2", "Moins.", today())
    assert (passage.shorthand, passage.section_url) == ("85 → 65 mg/m²", f"{page.full_url}#s-doses")
    PageViewRestriction.objects.create(page=page, restriction_type="login")
    revise(guideline, dose=50)
    assert get_latest_changes(publish_next(guideline)) is None
    assert announced == [page.pk]


def test_pdf_version_has_its_sentence_alone(guideline):
    summary = get_latest_changes(publish_next(guideline, document=create_document()))
    assert (summary.sentence, summary.passages) == ("Moins.", ())


def test_links_to_a_section_land_after_it_is_renamed_twice(guideline):
    for title in ("2. Posologie", "3. Traitement"):
        revise(guideline, title)
        page = publish_next(guideline)
    html = str(page_context(page)["displayed"].blocks[0].value.source)
    assert html.startswith('<h2 id="s-traitement"><span id="s-')
    assert all(f'<span id="{anchor}">' in html for anchor in ("s-doses", "s-posologie"))


def test_correction_is_listed_without_a_version_and_keeps_the_validated_text(guideline, announced):
    correct_typing_error(lifecycle=guideline, wrong="chimiotérapie", right="chimiothérapie")
    correct_typing_error(lifecycle=guideline, wrong="anuel", right="annuel", everywhere=True)
    page = GuidelinePage.objects.get()
    assert (
        "chimiothérapie de 85 mg/m².</p><p>Le suivi est annuel, le bilan annuel" in page.body[0].value.source
    )
    assert "chimiotérapie" in GuidelineVersion.objects.get().as_page().body[0].value.source
    assert page.latest_correction_note.published_on == today()
    assert page.authors.count() == 1
    assert (announced, get_latest_changes(page)) == ([], None)
    assert get_latest_changes(publish_next(guideline)).passages == ()


def test_correction_is_refused_with_its_reason(guideline):
    for wrong, right, message in [
        ("85", "65", "jamais une simple coquille.*Ouvrir une révision"),
        ("m²", "m² par cycle", "peut changer le sens"),
        ("anuel", "annuel", "figure 2 fois"),
        ("térapie", "thérapie", "introuvable"),
    ]:
        with pytest.raises(BusinessRuleError, match=message):
            correct_typing_error(lifecycle=guideline, wrong=wrong, right=right)
    revise(guideline)
    with pytest.raises(BusinessRuleError, match="sans révision en cours"):
        correct_typing_error(lifecycle=guideline, wrong="chimiotérapie", right="chimiothérapie")
    assert not ChangeNote.objects.exists()


def test_editor_sees_the_changes_before_readers_do(client, create_staff_user, guideline):
    revise(guideline, title="1. Doses de 85 mg", sentence="Dose abaissée.")
    client.force_login(create_staff_user("editor_in_chief"))
    url = reverse("guideline:publier-un-pdf", args=[guideline.pk])
    html = client.get(url).text
    assert all(words in html for words in ("Dose abaissée.", "85 → 65 mg/m²", 'value="Conseil"'))
    draft = GuidelinePage.objects.get().get_latest_revision_as_object()
    preview = draft.make_preview_request(preview_mode="changes").text
    assert "<del>85</del>" in preview
    assert all("figure encore ici" in screen for screen in (html, preview))
    data = {"number": 2, "validated_on": today(), "body": "Conseil"}
    assert "Dites aux lecteurs" in client.post(url, data).text
    client.post(url, data | {"sentence": "Dose réduite."})
    client.logout()
    page = guideline.page
    assert "Dose réduite." in client.get(page.url).text
    html = client.get(f"{page.url}ce-qui-a-change/").text
    assert "<del>85</del>" in html
    assert "figure encore ici" not in html
    PageViewRestriction.objects.create(page=page, restriction_type="login")
    client.cookies["sessionid"] = "skips-the-page-cache"
    assert client.get(f"{page.url}ce-qui-a-change/").status_code == 302


@shared_fixture
def sheet(site):
    return drug_factories.create_drug_sheet(
        drug_factories.create_drug_index(site),
        drug_factories.create_drug(),
        version="1",
        sections=[("taking", "<p>Deux comprimés le mattin.</p>")],
    )


def edit_sheet(text, **fields):
    sheet = DrugSheetPage.objects.get().get_latest_revision_as_object()
    sheet.sections = [("taking", f"<p>{text}</p>")]
    for name, value in fields.items():
        setattr(sheet, name, value)
    return sheet


def test_changed_sheet_needs_a_sentence_and_a_number_unless_the_change_is_minor(sheet):
    assert get_change_errors(edit_sheet("Deux comprimés le mattin.")) == {}
    assert get_change_errors(edit_sheet("Deux comprimés le matin.", is_minor_correction=True)) == {}
    assert set(get_change_errors(edit_sheet("Trois comprimés le mattin."))) == {"change_sentence", "version"}
    errors = get_change_errors(edit_sheet("Trois comprimés le mattin.", is_minor_correction=True))
    assert "Décochez" in errors["is_minor_correction"]


def test_sheet_announces_a_version_even_after_being_offline_but_never_a_correction(sheet, announced):
    edit_sheet("Deux comprimés le matin.", is_minor_correction=True).save_revision().publish()
    assert (ChangeNote.objects.get().is_minor, announced) == (True, [])
    assert not edit_sheet("").is_minor_correction
    DrugSheetPage.objects.get().unpublish()
    draft = edit_sheet("Trois comprimés le matin.", version="2", change_sentence="Un de plus.")
    draft.save()
    draft.save_revision().publish()
    summary = get_latest_changes(sheet)
    assert (summary.version_label, summary.sentence, announced) == ("Version 2", "Un de plus.", [sheet.pk])
    assert summary.passages[0].before_html == "<del>Deux</del> comprimés le matin."


def test_sentence_alone_is_announced_once(sheet, announced):
    revision = edit_sheet("Deux comprimés le mattin.", change_sentence="Texte relu.").save_revision()
    for _ in range(2):
        revision.publish()
    assert (ChangeNote.objects.get().sentence, announced) == ("Texte relu.", [sheet.pk])


def test_new_pdf_does_not_hide_the_other_changes_of_a_sheet(sheet):
    before, after = (
        edit_sheet("", sections=[], pdf=create_document(), summary=f"Appelez le {number}.")
        for number in (15, 112)
    )
    [passage] = build_sheet_note(before, after).passages
    assert passage["section_label"] == "Résumé"


def test_sheet_form_refuses_a_number_as_a_minor_correction(sheet, create_staff_user):
    values = {
        "title": sheet.title,
        "version": "1",
        "is_minor_correction": "on",
        "sections": streamfield([("taking", rich_text("<p>Trois comprimés le mattin.</p>"))]),
        "contacts": streamfield([]),
        "guidelines": streamfield([]),
    }
    form_class = DrugSheetPage.get_edit_handler().get_form_class()
    form = form_class(
        nested_form_data(values),
        instance=DrugSheetPage.objects.get(),
        for_user=create_staff_user("editor_in_chief"),
    )
    assert "« deux » par « trois »" in form.errors["is_minor_correction"][0]
    assert b"<del>Deux</del>" in form.instance.make_preview_request(preview_mode="changes").content


def test_dose_left_in_another_passage_is_published_only_once_confirmed(sheet):
    def edit(dose, summary_dose, **fields):
        fields = {"version": str(dose), "change_sentence": "Dose.", "validated_on": today()} | fields
        return edit_sheet(
            f"Prendre {dose} mg.", summary=f"Une prise de {summary_dose} mg par jour.", **fields
        )

    edit(500, 500).save_revision().publish()
    assert get_change_errors(edit(250, 250)) == {}
    message = get_change_errors(edit(250, 500))["keeps_former_values"]
    assert "Une prise de 500 mg par jour." in message
    assert message in edit(250, 500).get_publication_blockers()
    confirmed = edit(250, 500, keeps_former_values=True)
    assert get_change_errors(confirmed) == {}
    confirmed.save_revision().publish()
    assert not edit(125, 500).keeps_former_values


def test_new_version_of_a_sheet_needs_its_own_validation_date(sheet):
    new_version = {"version": "2", "change_sentence": "Un de plus."}
    DrugSheetPage.objects.update(validated_on=today())
    assert get_change_errors(edit_sheet("Trois comprimés.", validated_on=today(), **new_version)) == {}
    yesterday = today() - timedelta(days=1)
    DrugSheetPage.objects.update(validated_on=yesterday)
    assert get_change_errors(edit_sheet("Trois comprimés.", validated_on=today(), **new_version)) == {}
    for text in ("Trois comprimés.", "Deux comprimés le mattin."):
        errors = get_change_errors(edit_sheet(text, validated_on=yesterday, **new_version))
        assert set(errors) == {"validated_on"}
    correction = edit_sheet("Deux comprimés le matin.", validated_on=yesterday, is_minor_correction=True)
    assert get_change_errors(correction) == {}


def test_headings_follow_the_audience_without_being_a_change(sheet):
    draft = edit_sheet("Deux comprimés le mattin.", variant="professionals")
    assert get_change_errors(draft) == {}
    assert "En cas de toxicité" in [section.title for section in draft.get_text_sections()]
    assert b"<h2>Posologie et administration</h2>" in draft.make_preview_request().content
    assert b"<h2>Comment le prendre</h2>" in sheet.make_preview_request().content
