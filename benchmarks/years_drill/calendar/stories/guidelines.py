"""A guideline, from its draft to its publication, its readers' opinions and its revision."""

from datetime import timedelta

from wagtail.models import Page

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import (
    create_person,
    get_representatives,
)
from benchmarks.years_drill.calendar.steps import (
    choose,
    find_link,
    hand_over,
    plan_step,
    url,
)
from benchmarks.years_drill.checks.public_pages import watching
from benchmarks.years_drill.engine import Drill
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
        editor.submit(url("guideline:noter-avis", guideline), {"answer": "favourable"})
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
