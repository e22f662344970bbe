"""Test factories for guidelines, at each stage from draft to published."""

from datetime import timedelta

from association.people.services.declarations import declare_interests
from cms.requests.services import get_noon, record_answer
from cms.site.pages.models import Theme
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.guidelines.services import publication, reviews
from knowledge.models import GuidelineAuthor, GuidelineIndexPage, GuidelinePage
from tests import factories
from tests.knowledge.drug_factories import create_document
from tests.public_site import add_page

SOURCE = (
    "source",
    {"title": "Cancers du côlon", "level": "national", "publisher": "INCa", "year": 2024, "url": ""},
)
TREE = ("tree", {"title": "Bilan", "outline": "", "image": None, "text": "<p>Si A, alors B.</p>"})
SITUATIONS = [
    ("situation", {"situation": "Stade I", "case_class": "standard", "note": ""}),
    ("situation", {"situation": "Récidive", "case_class": "recourse", "note": "Avec l’imagerie"}),
]


def get_or_create_index(site):
    return GuidelineIndexPage.objects.first() or add_page(
        site.home, GuidelineIndexPage(title="Référentiels", slug="referentiels", show_in_menus=True)
    )


def create_author(*, declared=True, ago=0, **fields):
    """Create a person with a declaration of interests made `ago` days ago, unless `declared` is false."""
    person = factories.create_person(**fields)
    if declared:
        day = factories.today() - timedelta(days=ago)
        declare_interests(person=person, nothing_to_declare=True, source="paper", on=day)
    return person


def build_attachment(title="Fiche à remettre au patient", note="À imprimer", **fields):
    return ("document", {"document": create_document(title, **fields), "note": note})


def create_draft(site, *, authors=None, title="Cancer du côlon", slug=None, **fields):
    """Create a draft guideline that lacks only its reviews, and return its status record."""
    values = {
        "localisation": Theme.objects.get(slug="digestif"),
        "derivation": "adapted",
        "source_title": "Recommandation nationale",
        "source_url": "https://exemple.invalid/texte",
        "introduction": "Prise en charge du cancer du côlon.",
        "body": [("paragraph", "<h2>Bilan</h2><p>Faire le bilan.</p>"), TREE],
        "situations": SITUATIONS,
        "criteria": [("criterion", {"criterion": "Délai", "target": "30 jours", "source": ""})],
        "attachments": [build_attachment()],
        "sources": [SOURCE],
        "method": "<p>Groupe de travail, puis relectures.</p>",
        "update_procedure": "<p>Tous les deux ans.</p>",
        "patient_summary": "<p>Ce que ce texte veut dire pour vous.</p>",
    } | fields
    number = GuidelinePage.objects.count()
    page = add_page(
        get_or_create_index(site), GuidelinePage(title=title, slug=slug or f"referentiel-{number}", **values)
    )
    for person in authors if authors is not None else [create_author()]:
        page.authors.add(GuidelineAuthor(person=person, function="Oncologue"))
    page.save_revision()
    return get_guideline_status(page)


def get_guideline_status(page):
    return GuidelineLifecycle.objects.select_related("page", "current_version").get(page_id=page.pk)


def complete_reviews(lifecycle):
    """Answer and close both reviews, through their workflow."""
    reviews.submit(lifecycle=lifecycle)
    for stage in ("internal", "external"):
        review = reviews.request_review(lifecycle=lifecycle, stage=stage, person=factories.create_person())
        record_answer(request=review, values={"answer": "favourable"})
        reviews.close_review(lifecycle=lifecycle)
    return get_guideline_status(lifecycle.page)


def validate_draft(lifecycle, on=None, **fields):
    """Validate a draft. Its closed reviews are stored directly, which is much quicker than their workflow."""
    lifecycle = get_guideline_status(lifecycle.page)
    day = on or factories.today()
    answered = {"asked_on": day, "answered_at": get_noon(day), "answer": "favourable"}
    for stage in ("internal", "external"):
        create_review(lifecycle, None, version=lifecycle.next_number, stage=stage, **answered)
    set_state(lifecycle, "external_review", reviews_closed_on=day)
    publication.validate(lifecycle=lifecycle, body="Conseil scientifique", on=on, **fields)
    return get_guideline_status(lifecycle.page)


def create_published_guideline(site, *, on=None, review_due=None, **fields):
    """Publish a guideline validated on the given day (default: today), and return its status record."""
    status = validate_draft(create_draft(site, **fields), on, review_due=review_due)
    publication.publish(lifecycle=status)
    return get_guideline_status(status.page)


def publish_next_version(lifecycle):
    """Open, review, validate and publish the next version of a guideline."""
    publication.revise(lifecycle=lifecycle, trigger="evidence", sentence="Nouvelle recommandation")
    page = get_guideline_status(lifecycle.page).page
    page = page.get_latest_revision_as_object()
    page.introduction = "La version suivante."
    page.save_revision()
    lifecycle = validate_draft(get_guideline_status(page))
    publication.publish(lifecycle=lifecycle)
    return get_guideline_status(page)


def set_state(lifecycle, state, **fields):
    """Put a guideline straight into a state, with its latest revision as the submitted one."""
    values = {"state": state, "submitted_revision_id": lifecycle.page.latest_revision_id} | fields
    for name, value in values.items():
        setattr(lifecycle, name, value)
    lifecycle.save(update_fields=values)


def create_review(lifecycle, name, **fields):
    """Store a request for the internal review, asked by e-mail but not sent yet."""
    values = {"version": 1, "stage": "internal", "next_email_on": factories.today()}
    person = factories.create_person(email=name and f"{name}@chu.invalid")
    return lifecycle.page.reviews.create(person=person, **values | fields)
