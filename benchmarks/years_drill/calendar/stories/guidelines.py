"""Guidelines: one from its draft to its revision, and one from Word files, which readers follow."""

import io
from datetime import timedelta

import docx
from wagtail.models import Page

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import (
    create_person,
    get_representatives,
)
from benchmarks.years_drill.calendar.steps import choose, find_link, hand_over, plan_step
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import Upload, url
from cms.backoffice.roles import Role
from knowledge.guidelines.models.versions import GuidelineLifecycle


def _get_editor(drill: Drill) -> Browser:
    return drill.as_role(Role.EDITOR_IN_CHIEF)


def write_guideline(drill: Drill) -> None:
    """Write a guideline, have it reviewed twice, validate it and publish it."""
    editor = _get_editor(drill)
    author = create_person(drill)
    slug = drill.values.code()
    index = Page.objects.get(slug="referentiels")
    form = editor.get(url("wagtailadmin_pages:add", "knowledge", "guidelinepage", index)).form(field="title")
    form.add_row("authors")
    text = {
        "title": drill.values.title(),
        "slug": slug,
        "method_text": drill.values.sentence(),
        "audience": "everyone",
    }
    origin = {"family": "procedure", "derivation": "regional", "authors-0-person": author}
    editor.submit(form, text | origin, button="Enregistrer le brouillon")
    guideline = GuidelineLifecycle.objects.get(page__slug=slug)
    since = drill.now
    editor.submit(url("guideline:declarations", guideline))
    declaration = find_link(drill, "/declaration/", since=since, to=author.preferred_email)
    drill.visitor().submit(declaration, {"nothing": True}, fill=False)
    editor.submit(url("guideline:soumettre", guideline))
    for stage in ("internal", "external"):
        reviewer = choose(drill, get_representatives().filter(to_confirm=""), "reviewer")
        editor.submit(url("guideline:demander-relecture", guideline), {"stage": stage, "person": reviewer})
        review = guideline.page.reviews.get(stage=stage)
        editor.submit(url("requests:note", "relecture", review), {"answer": "favourable"})
        editor.submit(url("guideline:clore-relecture", guideline))
    editor.submit(url("guideline:valider", guideline))
    with watching(drill, "/referentiels/"):
        editor.submit(url("guideline:publier", guideline))
    editor.submit(url("guideline:diffuser", guideline))
    for _ in range(2):
        drill.visitor().submit(
            url("guideline_feedback", guideline.page_id), {"message": drill.values.sentence()}
        )
    plan_step(drill, drill.today + timedelta(days=drill.random.randint(5, 40)), revise_guideline, guideline)


def revise_guideline(drill: Drill, guideline: GuidelineLifecycle) -> None:
    """Open a revision that waits for a reviewer, and leave it to the staff."""
    editor = _get_editor(drill)
    reviewer = create_person(drill)
    with watching(drill, "/referentiels/"):
        editor.submit(url("guideline:reviser", guideline), {"sentence": drill.values.sentence()})
    editor.submit(url("guideline:demander-relecture", guideline), {"stage": "internal", "person": reviewer})
    hand_over(drill, url("guideline:inspect", guideline), url("guidelinefeedback:index"))


def import_guideline(drill: Drill) -> None:
    """Publish a guideline from a Word file. Two readers follow it."""
    title = drill.values.title()
    _get_editor(drill).submit(url("guideline:importer"), {"file": _write_word_file(85), "title": title})
    guideline = GuidelineLifecycle.objects.get(page__title=title)
    _publish_validated_version(drill, guideline)
    leaving, _ = (follow(drill, guideline) for _ in range(2))
    plan_step(drill, drill.today + timedelta(days=10), change_dose, guideline, 65)
    plan_step(drill, drill.today + timedelta(days=11), stop_following, leaving)
    plan_step(drill, drill.today + timedelta(days=20), change_dose, guideline, 75)
    plan_step(drill, drill.today + timedelta(days=21), correct_typing_error, guideline)


def _write_word_file(dose: int) -> Upload:
    document = docx.Document()
    document.styles["Heading 1"].font.color.rgb = None
    document.add_heading("1. Chimiothérapie", level=1)
    document.add_paragraph(f"Le traitement est donné à {dose} mg/m² tous les quatorze jours.")
    document.add_heading("2. Surveillance", level=1)
    document.add_paragraph("Un examen clinique est recomandé.")
    file = io.BytesIO()
    document.save(file)
    return Upload("referentiel.docx", file.getvalue())


def _publish_validated_version(drill: Drill, guideline: GuidelineLifecycle) -> None:
    with watching(drill, "/referentiels/", guideline.page.url):
        _get_editor(drill).submit(url("guideline:publier-un-pdf", guideline), {"validated_on": drill.today})


def follow(drill: Drill, guideline: GuidelineLifecycle) -> str:
    """Have a new reader follow a guideline, and return their address."""
    reader = drill.visitor()
    email = drill.values.email()
    since = drill.now
    reader.submit(url("follow_page", guideline.page_id), {"email": email})
    reader.submit(find_link(drill, "/suivre/confirmer/", since=since, to=email))
    get_memory(drill).followers[email] = (guideline.page_id, drill.now)
    return email


def stop_following(drill: Drill, email: str) -> None:
    _, since = get_memory(drill).followers[email]
    drill.visitor().submit(find_link(drill, "/suivre/stop/", since=since, to=email))


def change_dose(drill: Drill, guideline: GuidelineLifecycle, dose: int) -> None:
    _get_editor(drill).submit(url("guideline:importer-version", guideline), {"file": _write_word_file(dose)})
    _publish_validated_version(drill, guideline)


def correct_typing_error(drill: Drill, guideline: GuidelineLifecycle) -> None:
    editor = _get_editor(drill)
    with watching(drill, guideline.page.url):
        editor.submit(url("guideline:corriger", guideline), {"wrong": "recomandé", "right": "recommandé"})
    hand_over(drill, url("guideline:inspect", guideline))
