"""Browser tests of the management features, one per feature."""

import pytest
from playwright.sync_api import expect

from association.governance.models import GovernancePage
from association.membership.models import FoundingText
from cms.backoffice.roles import Role
from cms.mail.models import Message
from steering.models import Project
from tests import factories
from tests.browser.test_guidelines_journey import confirm
from tests.care import making as caring
from tests.cms.documents.reading import read
from tests.cms.mail.reading import link_in
from tests.knowledge import making as knowing
from tests.public_site import add, make_territory
from tests.steering import making
from tests.steering.making import day

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


def follow(page, name):
    page.get_by_role("link", name=name).first.click()


def test_management_renews_label_then_publishes_evaluation(site, enter, sound):
    making.page(site.home)
    making.agreement(kind="label", title="Label du réseau", last_on=day(60))
    page = enter(Role.GOVERNANCE_SECRETARY)
    page.goto("/admin/")
    follow(page, "Label du réseau")
    follow(page, "Renouveler")
    confirm(page, "Renouveler")
    follow(page, "Joindre un document")
    page.get_by_label("Titre").fill("Convention signée")
    page.get_by_label("Fichier").set_input_files(
        {"name": "c.pdf", "mimeType": "application/pdf", "buffer": making.PDF}
    )
    confirm(page, "Enregistrer")
    expect(page.get_by_role("link", name="Convention signée", exact=True)).to_be_visible()
    sound(page, fits=True)

    page.goto("/admin/project/new/")
    follow(page, "Évaluation externe")
    for label, text in (
        ("Intitulé", "Évaluation 2026"),
        ("Objet", "Le réseau."),
        ("Évaluateur", "Un cabinet"),
    ):
        page.get_by_role("textbox", name=label).fill(text)
    page.get_by_role("checkbox", name="Sur le site").check()
    confirm(page, "Enregistrer")
    follow(page, "Ajouter une recommandation")
    page.get_by_role("textbox", name="Recommandation").fill("Publier les délais")
    confirm(page, "Enregistrer")
    follow(page, "Voir sur le site")
    expect(page.get_by_role("listitem").filter(has_text="Publier les délais")).to_contain_text("à faire")
    assert Project.objects.get().evaluator == "Un cabinet"


def test_a_procedure_is_printed_then_acknowledged_by_a_representative(site, enter, page, sound):
    procedure = knowing.published(site, family="procedure", title="Alerte")
    factories.representative(factories.person(email="anne@chu.invalid"), factories.member().organisation)
    staff = enter(Role.GOVERNANCE_SECRETARY)
    staff.goto("/admin/acknowledgementround/new/")
    staff.get_by_label("Texte").select_option("Alerte, version 1")
    staff.get_by_label("Les représentants des membres").check()
    confirm(staff, "Envoyer la demande")
    expect(staff.get_by_text("lu par 0 sur 1")).to_be_visible()
    page.goto(procedure.page.url)
    with page.expect_download() as download:
        follow(page, "Le résumé d’une page")
    assert read(download.value.path().read_bytes()).pages == 1
    page.goto(link_in(Message.objects.get(kind="steering.reminder"), "/lecture/"))
    sound(page, fits=True)
    confirm(page, "J’en ai pris connaissance")
    expect(page.get_by_text("en a pris connaissance le")).to_be_visible()
    staff.reload()
    expect(staff.get_by_text("lu par 1 sur 1")).to_be_visible()


def test_a_member_asks_for_support_and_reads_the_answer(site, signed_in, enter, sound):
    make_territory()
    member = signed_in(caring.secretary(caring.facility("Hôpital des Essais")))
    member.goto("/espace/")
    follow(member, "Mes RCP")
    follow(member, "Demandes au réseau")
    member.get_by_label("Sujet").select_option("Créer une RCP")
    member.get_by_role("textbox", name="Besoin").fill("Une RCP de thorax")
    confirm(member, "Transmettre au réseau")
    expect(member.get_by_text("Reçue", exact=True)).to_be_visible()
    staff_page = enter(Role.DIRECTORY_MANAGER)
    staff_page.goto("/admin/")
    follow(staff_page, "Une RCP de thorax")
    follow(staff_page, "Répondre")
    staff_page.get_by_label("En cours").check()
    staff_page.get_by_label("Votre réponse").fill("Nous venons jeudi.")
    confirm(staff_page, "Répondre")
    expect(staff_page.get_by_text("modification enregistrée")).to_be_visible()
    member.reload()
    expect(member.get_by_text("Nous venons jeudi.")).to_be_visible()
    sound(member, fits=True)


def test_watch_note_becomes_news_and_founding_texts_are_public(site, enter, sound):
    page = enter(Role.COMMUNICATION_OFFICER)
    page.goto("/admin/watchitem/new/")
    for label, text in (("Titre", "Un décret"), ("Source", "JO"), ("Lien", "https://exemple.invalid/d")):
        page.get_by_role("textbox", name=label).fill(text)
    confirm(page, "Enregistrer")
    sound(page, fits=True)
    confirm(page, "Créer une actualité")
    expect(page.locator("#id_title")).to_have_value("Un décret")

    FoundingText.objects.create(kind="statutes", version="2", adopted_on=day(-9))
    page.goto(add(site.home, GovernancePage(title="Instances", slug="instances")).url)
    follow(page, "textes fondateurs")
    expect(page.get_by_text("Statuts, version 2")).to_be_visible()
    sound(page, fits=True)
