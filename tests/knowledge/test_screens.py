"""The back office of the guidelines: the list of states, the sheet, the acts, the opinions."""

from django.urls import reverse

from association.people.models import Specialty
from knowledge.guidelines.services import reviews
from knowledge.models import GuidelineFeedback
from tests import factories
from tests.knowledge import making
from tests.queries import queries_of


def sheet(standing):
    return reverse("guideline:inspect", args=[standing.pk])


def act(standing, slug):
    return reverse(f"guideline:{slug}", args=[standing.pk])


def test_the_list_says_what_blocks_each_guideline(site, officer):
    making.published(site, title="Publié")
    making.draft(
        site, title="Incomplet", authors=[making.author(declared=False, last_name="Oubli")], method=""
    )
    page = officer.get(reverse("guideline:index")).text
    assert "La méthode n’est pas décrite." in page
    assert "En vigueur" in page
    only = officer.get(reverse("guideline:index") + "?state=drafting").text
    assert "Incomplet" in only
    assert "Publié</a>" not in only
    exported = officer.get(reverse("guideline:index") + "?export=csv")
    assert "Oubli" in exported.getvalue().decode()


def test_the_list_costs_the_same_with_one_more(site, officer):
    making.draft(site)
    one = queries_of(officer, reverse("guideline:index"))
    making.draft(site)
    assert queries_of(officer, reverse("guideline:index")) == one


def test_the_sheet_answers_why_can_t_i_publish(site, editor):
    standing = making.draft(site, sources=[])
    page = editor.get(sheet(standing)).text
    assert "Ce qui empêche de publier" in page
    assert "Aucune source nationale ou internationale" in page
    assert "Relecture externe\u00a0: aucun relecteur n’a répondu." in page
    assert "Soumettre à la relecture" in page
    assert "Publier</" not in page


def test_the_sheet_warns_of_a_missing_specialty(site, editor):
    standing = making.draft(site)
    page = standing.page.get_latest_revision_as_object()
    page.required_specialties.add(Specialty.objects.get(code="SM37"))
    page.save_revision()
    shown = editor.get(sheet(standing)).text
    assert "Aucun auteur de ces spécialités attendues" in shown


def test_an_editor_takes_it_from_draft_to_published_by_the_screens(site, editor):
    late = making.author(declared=False, last_name="Oubli")
    standing = making.draft(site, authors=[late])
    editor.post(act(standing, "soumettre"))
    today = factories.today().isoformat()
    for stage in ("internal", "external"):
        sent = {"stage": stage, "person": factories.person().pk, "on": today}
        editor.post(act(standing, "demander-relecture"), sent)
        review = standing.page.reviews.get(stage=stage)
        editor.post(act(standing, "noter-avis"), {"review": review.pk, "answer": "favourable", "on": today})
        editor.post(act(standing, "clore-relecture"))
    refused = editor.post(act(standing, "valider"), {"body": "Conseil scientifique", "on": today})
    assert "Oubli n’a pas de déclaration d’intérêts à jour" in refused.text
    making.declare_interests(person=late, nothing_to_declare=True, source="paper")
    editor.post(act(standing, "valider"), {"body": "Conseil scientifique", "on": today})
    editor.post(act(standing, "publier"))
    assert making.standing_of(standing.page).state == "published"
    assert editor.get(sheet(standing)).status_code == 200


def test_the_editor_leads_to_the_sheet_and_its_acts(site, editor):
    standing = making.validated(making.draft(site))
    page = editor.get(reverse("wagtailadmin_pages:edit", args=[standing.page_id])).text
    assert sheet(standing) in page
    assert act(standing, "publier") in page
    assert "son texte ne change plus" in page
    listing = editor.get(reverse("wagtailadmin_explore", args=[making.index(site).pk])).text
    assert "Suivi du référentiel" in listing


def test_authors_are_chosen_by_name_by_whoever_prepares(site, officer):
    factories.person(first_name="Anne", last_name="Choisie")
    assert "Choisie" in officer.get(reverse("guideline_author_chooser:choose")).text


def test_a_dispatch_says_how_many_will_be_written_to(site, editor):
    standing = making.published(site)
    page = editor.get(act(standing, "diffuser")).text
    assert "Il ne reste personne" in page


def test_withdrawing_asks_for_a_reason_the_public_will_read(site, editor):
    standing = making.published(site)
    editor.post(act(standing, "retirer"), {"reason": ""})
    assert making.standing_of(standing.page).state == "published"
    editor.post(act(standing, "reviser"), {"trigger": "due", "reason": "Échéance"})
    assert making.standing_of(standing.page).state == "under_revision"
    assert "Échéance" in editor.get(sheet(standing)).text


def test_an_opinion_is_read_and_handled_once(site, officer):
    standing = making.published(site)
    opinion = GuidelineFeedback.objects.create(
        page=standing.page, version=1, reader="patient", useful="no", message="Trop long"
    )
    assert "Trop long" in officer.get(reverse("guidelinefeedback:inspect", args=[opinion.pk])).text
    url = reverse("guidelinefeedback:traiter", args=[opinion.pk])
    officer.post(url, {"outcome": "Résumé ajouté"})
    officer.post(url, {"outcome": "Encore"})
    opinion.refresh_from_db()
    assert opinion.outcome == "Résumé ajouté"


def test_the_home_page_says_what_waits(site, editor):
    standing = making.draft(site)
    reviews.submit(standing=standing)
    page = editor.get(reverse("wagtailadmin_home")).text
    assert "Référentiels en relecture ou à publier" in page
