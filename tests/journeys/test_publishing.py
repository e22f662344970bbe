"""The month of a communication officer, and the second version of a guideline, from the empty site."""

import re
from datetime import timedelta
from pathlib import Path

import pytest
from django.utils import timezone
from docx import Document
from PIL import Image
from playwright.sync_api import expect

from association.people.models import User
from cms.core.upload_limits import MAX_DOCUMENT_BYTES
from cms.mail.sender import drain
from cms.site.traffic.tasks import load_traffic_counts
from newsletter.sending.mail_queue import newsletter_queue
from tests.browser.conftest import NARROW, fill_page_title
from tests.clock import advance_clock
from tests.journeys.test_members import write_workbook

pytestmark = [
    pytest.mark.release,
    pytest.mark.browser,
    pytest.mark.search_index,
    pytest.mark.django_db(transaction=True),
]

NEWS = "Une maison des patients ouvre à Revel"
CALL_FOR_POSTERS = "Appel à posters"
GUIDELINE = "Cancer du côlon"
CHANGE = "La dose d’oxaliplatine est abaissée."
POSTER = b"%PDF-1.4\nUn poster\n%%EOF"
SIDEBAR = "#wagtail-sidebar"
ACTIONS = "[aria-label='Actions possibles']"


def test_month_of_publishing_from_the_empty_site(administrator, make_actor, assert_accessible, tmp_path):
    officer = administrator
    president = make_actor("Paul", "Vidal", NARROW)
    oncologist = make_actor("Hélène", "Castan", NARROW)
    midwife = make_actor("Anne", "Martin", NARROW)
    journalist = make_actor("Noé", "Faure")

    choose_logo(officer, tmp_path)
    write_news(officer, tmp_path)
    show_draft_then_publish(officer, president)
    assert_accessible(president.page, fits=True)

    call_for_posters(officer)
    add_to_menu(officer)
    send_poster(oncologist, tmp_path)
    download_poster(officer)

    create_newsletter(officer)
    subscribe_from_home_page(oncologist)
    import_contacts(officer, midwife, journalist, tmp_path)
    write_to_midwives(officer, assert_accessible)
    read_newsletter_then_unsubscribe(midwife)
    assert not journalist.mailbox.read()
    assert not oncologist.mailbox.read()

    guideline_url = publish_guideline(officer, tmp_path)
    section_url = follow_guideline(oncologist)
    publish_second_version(officer, guideline_url, tmp_path)
    read_what_changed(oncologist, section_url, assert_accessible)
    correct_typing_error(officer, guideline_url, oncologist)
    pin_failed_search(officer, president)
    assert list(User.objects.values_list("email", flat=True)) == [officer.email]


def open_menu(officer, section: str, link: str) -> None:
    officer.open("/admin/")
    officer.click(section, SIDEBAR)
    with officer.page.expect_navigation():
        officer.page.locator(SIDEBAR).get_by_role("link", name=link, exact=True).click()


def upload_picture(officer, folder: Path, title: str, size: tuple[int, int]) -> None:
    path = folder / f"{title}.png"
    Image.new("RGB", size, "teal").save(path)
    officer.click("Choisir une image")
    dialog = officer.page.get_by_role("dialog")
    dialog.get_by_role("tab", name="Importer").click()
    dialog.locator("input[type=file]").set_input_files(path)
    expect(dialog.get_by_label("Titre")).to_have_value(title)  # Wagtail fills it in after a moment.
    dialog.get_by_role("button", name="Importer").click()
    expect(dialog).to_have_count(0)


def choose_logo(officer, folder: Path) -> None:
    open_menu(officer, "Site", "Menu et apparence")
    officer.click("Apparence")
    upload_picture(officer, folder, "Logo du réseau", (900, 200))
    officer.submit("Enregistrer")


def write_news(officer, folder: Path) -> None:
    officer.open("/admin/")
    officer.click("Écrire une actualité")
    fill_page_title(officer.page, NEWS)
    upload_picture(officer, folder, "Portrait de la directrice", (400, 600))
    officer.page.locator("[contenteditable=true]").click()
    officer.page.keyboard.type("Morphine 2 mg/h. Tout est sur www.exemple.org.")
    officer.page.get_by_role("button", name="Plus d'actions").click()
    officer.submit("Enregistrer le brouillon")


def show_draft_then_publish(officer, president) -> None:
    officer.page.get_by_role("button", name="Actions", exact=True).first.click()
    officer.click("Partager le brouillon")
    link = officer.get_field("Lien privé").input_value()
    president.open(link)
    president.sees("ce texte n’est pas publié")
    president.sees("Morphine 2 mg/h.")
    picture = president.page.locator("main img").first
    expect(picture).not_to_have_js_property("naturalWidth", 0)

    officer.click("Retour à la page")
    officer.submit("Publier")
    president.open(link)
    assert "/actualites/" in president.page.url
    expect(president.page.get_by_role("link", name="www.exemple.org")).to_be_visible()
    # The logo stands for the name, which is not printed again.
    expect(president.page.locator(".brand img")).to_have_attribute("alt", re.compile(r"\w"))
    assert not president.page.locator(".brand").inner_text().strip()


def call_for_posters(officer) -> None:
    open_menu(officer, "Site", "Pages")
    officer.page.get_by_role("link", name="Ajouter une sous-page").first.click()
    officer.click("Formulaire")
    fill_page_title(officer.page, CALL_FOR_POSTERS)
    for index, (label, kind) in enumerate({"Votre e-mail": "email", "Votre poster": "file"}.items()):
        officer.page.locator("#id_form_fields-ADD").click()
        officer.page.locator(f"#id_form_fields-{index}-label").fill(label)
        officer.page.locator(f"#id_form_fields-{index}-field_type").select_option(kind)
    officer.submit("Publier")


def add_to_menu(officer) -> None:
    open_menu(officer, "Site", "Menu et apparence")
    menu = officer.page.get_by_role("region", name="Menu principal")
    menu.get_by_role("button", name="Insérer un bloc").last.click()
    menu.get_by_role("button", name="Choisissez une page").filter(visible=True).click()
    officer.page.get_by_role("dialog").get_by_role("link", name=CALL_FOR_POSTERS).click()
    expect(officer.page.get_by_role("dialog")).to_have_count(0)
    officer.submit("Enregistrer")


def send_poster(author, folder: Path) -> None:
    author.open("/")
    author.click("Menu", "header")
    expect(author.page.locator("header").get_by_role("link", name="Actualités")).to_be_visible()
    author.click(CALL_FOR_POSTERS, "header")
    author.sees("aucune donnée de patient")
    poster = folder / "Mon poster.pdf"
    poster.write_bytes(POSTER.ljust(MAX_DOCUMENT_BYTES + 1))
    author.get_field("Votre poster").set_input_files(poster)
    author.sees("dépasse 20 Mo")
    poster.write_bytes(POSTER)
    advance_clock(timedelta(minutes=1))
    author.submit("Envoyer", {"Votre e-mail": author.email, "Votre poster": poster})
    author.mailbox.read_one("a bien été envoyé")


def download_poster(officer) -> None:
    open_menu(officer, "Site", "Formulaires")
    officer.click(CALL_FOR_POSTERS)
    with officer.page.expect_download() as download:
        officer.click("Mon poster.pdf")
    assert download.value.path().read_bytes() == POSTER


def create_newsletter(officer) -> None:
    open_menu(officer, "Newsletters", "Newsletters")
    officer.click("Créer une newsletter")
    expect(officer.page.get_by_label("Identifiant d’URL")).to_have_count(0)
    officer.get_field("Destinataires").select_option(index=0)
    values = {
        "Nom": "La lettre du réseau",
        "Description": "Chaque mois, ce qui change.",
        "Répondre à": officer.email,
    }
    officer.submit("Enregistrer", values)


def subscribe_from_home_page(reader) -> None:
    reader.open("/")
    reader.submit("M’abonner", {"Votre adresse e-mail": reader.email})
    reader.open(reader.mailbox.read_one("abonnement").get_link("Confirmer"))
    reader.submit("Oui, m’abonner")


def import_contacts(officer, midwife, journalist, folder: Path) -> None:
    rows = [
        ["EMAIL", "NOM", "PROFESSION"],
        [midwife.email, midwife.last_name, "Sage-femme"],
        [journalist.email, journalist.last_name, "Journaliste"],
    ]
    open_menu(officer, "Newsletters", "Contacts")
    officer.click("Importer")
    officer.submit("Analyser le fichier", {"Fichier": write_workbook(folder / "contacts.xlsx", rows)})
    officer.submit("Valider les colonnes", {"Source": "Congrès régional"})
    officer.submit("Créer 2 contacts")


def write_to_midwives(officer, assert_accessible) -> None:
    open_menu(officer, "Newsletters", "Contacts")
    officer.page.locator("summary", has_text="Étiquettes").click()
    officer.page.get_by_role("checkbox", name="Sage-femme", exact=True).check()
    expect(officer.page.get_by_text("1 résultat")).to_be_visible()
    officer.page.locator("summary", has_text="Listes enregistrées").click()
    assert_accessible(officer.page, fits=True)
    officer.submit("Enregistrer la liste", {"Enregistrer cette liste sous le nom": "Sages-femmes"})

    open_menu(officer, "Newsletters", "Newsletters")
    officer.click("La lettre du réseau")
    officer.click("Écrire un numéro")
    officer.submit("Écrire un numéro", {"Titre du nouveau numéro": "Ce qui change en mars"})
    officer.submit("Ajouter des contenus", {"Texte d’aperçu": "Une maison et un appel"})
    expect(officer.page.get_by_label(NEWS)).to_be_checked()
    officer.submit("Ajouter les contenus cochés")
    officer.page.get_by_role("checkbox", name="Abonnés").uncheck()
    officer.page.get_by_role("checkbox", name="Sages-femmes").check()
    officer.submit("Envoyer ou programmer")
    officer.sees("1 personne recevra")
    officer.submit("Envoyer maintenant")
    assert drain(newsletter_queue) == 1


def read_newsletter_then_unsubscribe(reader) -> None:
    message = reader.mailbox.read_one("Ce qui change en mars").message
    reader.page.set_content(message.get_body(("html",)).get_content())
    expect(reader.page.get_by_role("link", name=NEWS).last).to_be_visible()
    assert not reader.page.evaluate("document.documentElement.scrollWidth > window.innerWidth")
    reader.open(message["List-Unsubscribe"].strip("<>"))
    reader.sees("Ne plus recevoir cette newsletter")
    assert reader.page.request.post(reader.page.url, form={"List-Unsubscribe": "One-Click"}).ok


def write_guideline(path: Path, dose: int, new_sections: dict[str, str]) -> Path:
    """Write a Word document whose numbered sections shift when one is added."""
    sections = {
        "Bilan initial": "Le bilan comprend une coloscopie totale et un scanner.",
        **new_sections,
        "Chimiothérapie adjuvante": f"L’oxaliplatine est donné à {dose} mg/m² tous les quatorze jours.",
        "Surveillance": "Un examen clinique est recomandé tous les trois mois.",
    }
    document = Document()
    document.styles["Heading 1"].font.color.rgb = None
    for number, (title, text) in enumerate(sections.items(), start=1):
        document.add_heading(f"{number}. {title}", level=1)
        document.add_paragraph(text)
    document.save(str(path))
    return path


def choose_action(officer, label: str) -> None:
    actions = officer.page.locator(ACTIONS)
    if not actions.get_by_role("link", name=label).is_visible():
        officer.click("Autres actions", ACTIONS)
    officer.click(label, ACTIONS)


def publish_guideline(officer, folder: Path) -> str:
    open_menu(officer, "Annuaires et référentiels", "Référentiels")
    officer.click("Importer")
    document = write_guideline(folder / "colon-1.docx", 85, {})
    officer.submit("Importer", {"Document Word": document, "Titre": GUIDELINE})
    detail_url = officer.page.url
    choose_action(officer, "Publier une version validée hors du site")
    validation = {
        "Validée le": timezone.localdate(),
        "Instance de validation": "Conseil scientifique",
    }
    officer.submit("Publier", validation)
    return detail_url


def search(visitor, text: str) -> None:
    visitor.open("/recherche/")
    field = visitor.page.locator("main").get_by_role("combobox")
    field.fill(text)
    with visitor.page.expect_navigation():
        field.press("Enter")


def follow_guideline(reader) -> str:
    """Find a passage by a misspelt word, follow its guideline, and return the URL of its section."""
    reader.mailbox.read()
    search(reader, "quelle dose d’oxalyplatine")
    reader.click(GUIDELINE)
    section_url = reader.page.url
    assert "#" in section_url
    reader.click("Suivre ce référentiel")
    reader.submit("Suivre", {"Votre adresse e-mail": reader.email})
    reader.open(reader.mailbox.read_one("confirmez votre suivi").get_link("Confirmer mon suivi"))
    reader.submit("Confirmer")
    return section_url


def publish_second_version(officer, detail_url: str, folder: Path) -> None:
    forms_before = officer.form_count
    officer.open(detail_url)
    choose_action(officer, "Importer une nouvelle version Word")
    document = write_guideline(folder / "colon-2.docx", 65, {"Concertation": "Le dossier passe en RCP."})
    officer.submit("Importer", {"Document Word": document})
    choose_action(officer, "Publier une version validée hors du site")
    officer.sees("1 personne suit cette page")
    officer.sees("85 → 65 mg/m²")
    officer.submit("Publier", {"Ce qui change": CHANGE, "Validée le": timezone.localdate()})
    assert officer.form_count - forms_before == 2


def read_what_changed(reader, old_section_url: str, assert_accessible) -> None:
    email = reader.mailbox.read_one("ce qui a changé")
    assert CHANGE in email.text
    assert "85 → 65 mg/m²" in email.text
    assert "Surveillance" not in email.text  # That section was only renumbered.
    section = reader.page.get_by_role("heading", name="3. Chimiothérapie adjuvante")
    for url in (email.get_link("Chimiothérapie adjuvante"), old_section_url):
        reader.open("about:blank")
        reader.open(url)
        expect(section).to_be_in_viewport()
    reader.sees(CHANGE)
    reader.click("Ce qui a changé")
    expect(reader.page.locator("del").first).to_have_text("85")
    assert_accessible(reader.page, fits=True)


def correct_typing_error(officer, detail_url: str, follower) -> None:
    officer.open(detail_url)
    choose_action(officer, "Corriger une coquille")
    officer.submit("Publier la correction", {"Texte à corriger": "65 mg", "Texte corrigé": "75 mg"})
    expect(officer.page.get_by_role("alert")).to_contain_text("nouvelle version")
    officer.submit("Publier la correction", {"Texte à corriger": "recomandé", "Texte corrigé": "recommandé"})
    assert not follower.mailbox.read()
    follower.page.reload()
    expect(follower.page.locator("ins").filter(has_text="recommandé")).to_be_visible()
    expect(follower.page.locator("main")).not_to_contain_text("Version 3")


def pin_failed_search(officer, visitor) -> None:
    search(visitor, "abstract")
    visitor.sees("Aucun résultat")
    load_traffic_counts()
    open_menu(officer, "Site", "Fréquentation")
    officer.click("Recherche du site")
    officer.click("Épingler une page", "tr:has-text('abstract')")
    officer.submit("Chercher", {"Page à montrer en premier": "posters"})
    officer.submit("Épingler")
    visitor.page.reload()
    expect(visitor.page.locator("main li").filter(has_text="Recommandé")).to_contain_text(CALL_FOR_POSTERS)
