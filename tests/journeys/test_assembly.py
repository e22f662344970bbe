"""A general assembly and its renewal three years on, held from the empty site by one secretary."""

import io
import re
from datetime import date, datetime, time
from pathlib import Path

import pytest
from django.utils import timezone
from playwright.sync_api import Page, expect
from pypdf import PdfReader

from association.people.models import User
from tests.browser.conftest import NARROW, PASSWORD
from tests.clock import advance_clock
from tests.journeys.test_members import give_colleges_a_vote, go_to, write_workbook

pytestmark = [pytest.mark.release, pytest.mark.browser, pytest.mark.django_db(transaction=True)]

MAX_CLICKS = 80
BUSY_PANELS = ".htmx-request:not(#console-live)"
#: For each college, the first word of its members' names, and the directors after whom they are named.
COLLEGES = {
    "Établissements publics": (
        "Hôpital",
        "Abadie Barthe Cazes Delpech Escande Fabre Galy Huc Izard Jalabert Labat Maury Nogaret Olive",
    ),
    "Cliniques": (
        "Clinique",
        "Pujol Quercy Rouquet Sabatier Teulier Usson Viala Amiel Bessou Couderc Dedieu Estival",
    ),
    "Libéraux": ("Cabinet", "Fontan Gayral Hugon Imbert Jouve Lacaze Marty Nadal Oustric Peyre"),
    "Usagers": ("Association", "Ribes Soula Tournier Vidal Alary Bonnet Calvet Durand"),
}
OUTGOING_BOARD = {
    "Établissements publics": ["Abadie", "Cazes", "Delpech", "Escande"],
    "Cliniques": ["Pujol", "Quercy", "Rouquet"],
    "Libéraux": ["Fontan", "Gayral", "Hugon"],
    "Usagers": ["Ribes", "Soula"],
}
OUTGOING_OFFICERS = ["Abadie", "Cazes", "Delpech", "Escande"]
#: The board members who come to both assemblies. Mme Abadie also runs the Hôpital Barthe.
REGULARS = ["Abadie", "Delpech", "Escande", "Quercy", "Fontan", "Gayral", "Hugon", "Ribes", "Soula"]
TEXT_COUNT = 9


@pytest.fixture
def year():
    """The year of the first assembly, whatever the date."""
    year = timezone.localdate().year + 1
    go_to(date(year, 1, 4))
    return year


def test_assembly_and_its_renewal(year, administrator, make_actor, assert_accessible, tmp_path):
    secretary = administrator
    president = make_actor("Abadie", "", NARROW)
    director = make_actor("Pujol", "", NARROW)
    delegate = make_actor("Marc", "Lenoir", NARROW)
    candidate = make_actor("Amiel", "", NARROW)
    proxy_holder = make_actor("Quercy", "", NARROW)

    import_members(secretary, write_member_list(tmp_path))
    create_bodies(secretary, year)
    prepare_assembly(secretary, date(year, 1, 21))
    secretary.click("Sièges et candidats")
    assert_accessible(secretary.page)
    confirm_outgoing(secretary, 12)
    convene(secretary)
    assert_accessible(secretary.page)

    # The director of two hospitals gets one e-mail, and answers once.
    convocation = president.mailbox.read_one("Hôpital Abadie et Hôpital Barthe")
    check_convocation(read_pdf(convocation.files["convocation.pdf"]))
    president.open(convocation.get_link("Répondre"))
    president.submit("Je viens")
    send_delegate(director, delegate, assert_accessible)
    stand_and_give_proxy(candidate, "Clinique Quercy")

    open_console(secretary, date(year, 1, 21))
    check_in(secretary, [*REGULARS, "Sabatier", "Teulier"])
    name_delegate_at_the_door(secretary, "Cazes", "Luc Morel")
    delegate.open(delegate.mailbox.read_one("Clinique Pujol").get_link("Lire les documents"))
    projector = open_projector(secretary)
    room_code = projector.locator(".projector-code").inner_text().strip()[-7:]
    delegate.submit("Je suis à distance", {"Code affiché": room_code})
    open_meeting(secretary)
    adopt_texts(secretary)

    # Two people vote from their phones, one of them with a proxy. The others vote on paper.
    ballots = download(secretary, "Bulletins de vote")
    assert "Anne Amiel" in ballots
    act(secretary, "Mettre aux voix")
    act(secretary, "Ouvrir le vote")
    proxy_holder.open(proxy_holder.mailbox.search("votre lien pour les votes").get_link("Voter"))
    delegate.click("Voter")
    for voter in (delegate, proxy_holder):
        vote_by_phone(voter, ["Amiel", "Pujol", "Quercy"])
    act(secretary, "Clore le vote électronique")
    act(secretary, "Saisir les résultats")
    counts = {
        "Établissements publics": (5, {"Abadie": 5, "Cazes": 5, "Delpech": 4, "Escande": 4}),
        "Cliniques": (2, {"Pujol": 2, "Quercy": 1, "Rouquet": 2}),
        "Libéraux": (3, {"Fontan": 3, "Gayral": 3, "Hugon": 3}),
        "Usagers": (2, {"Ribes": 2, "Soula": 2}),
    }
    enter_paper_count(secretary, counts, teller="Luc Morel")
    assert_accessible(secretary.page)
    projector.reload()
    for college in COLLEGES:
        expect(projector.get_by_role("heading", name=college)).to_be_visible()
    assert_accessible(projector)
    act(secretary, "Proclamer", "#console-desk")
    projector.reload()
    expect(projector.locator("body")).to_contain_text("Anne Amiel")
    expect(projector.locator("body")).not_to_contain_text("Anne Rouquet")
    projector.close()
    close_meeting(secretary)

    elect_officers(secretary)
    board_minutes = draft_minutes(secretary)
    assert "Mme Anne Quercy est élue présidente par 6 voix contre 3" in board_minutes
    open_meeting_page(secretary, f"Assemblée générale ordinaire {year}")
    check_minutes(draft_minutes(secretary), year)
    secretary.click("Faire signer le procès-verbal")
    secretary.submit("Faire signer le procès-verbal")
    declare_officers(secretary, candidate, assert_accessible)
    assert secretary.click_count <= MAX_CLICKS

    # Three years and three days later, the board still sits, and its members confirm at the meeting.
    renewal = date(year + 3, 1, 24)
    go_to(date(renewal.year, 1, 4), secretary)
    prepare_assembly(secretary, renewal)
    convene(secretary)
    letter = read_pdf(president.mailbox.read()[-1].files["convocation.pdf"])
    assert "Mme Anne Quercy Présidente" in letter
    assert "Sortants, sans candidature" in letter
    assert "Mme Anne Amiel (Clinique Amiel)" in letter
    open_console(secretary, renewal)
    check_in(secretary, [*REGULARS, "Amiel", "Sabatier"])
    open_meeting(secretary)
    act(secretary, "Élection du conseil d’administration")
    secretary.click("Cocher les sortants qui se représentent")
    confirm_outgoing(secretary, 12)
    act(secretary, "Mettre aux voix")
    secretary.click("Secret, sur papier")
    act(secretary, "Ouvrir le vote")
    counts["Établissements publics"] = (4, dict.fromkeys(OUTGOING_OFFICERS, 4))
    counts["Cliniques"] = (3, {"Amiel": 3, "Pujol": 2, "Quercy": 3})
    enter_paper_count(secretary, counts, teller="Anne Sabatier")
    secretary.sees(f"jusqu’à l’assemblée générale de {year + 6}")
    act(secretary, "Proclamer", "#console-desk")
    close_meeting(secretary)
    secretary.click("Réunir le conseil")
    secretary.submit("Réunir le conseil")
    presidency = secretary.page.get_by_role("group", name="Présidence", exact=True)
    expect(presidency.get_by_role("checkbox", name=re.compile("Anne Quercy.*sortant"))).not_to_be_checked()
    assert list(User.objects.values_list("email", flat=True)) == [secretary.email]


def write_member_list(folder: Path) -> Path:
    """Write the spreadsheet of the 44 members."""
    rows: list[list[object]] = [
        ["Établissement", "Collège", "Date d’adhésion", "Directeur", "Mail direction"]
    ]
    for college, (noun, names) in COLLEGES.items():
        for name in names.split():
            director = "Abadie" if name == "Barthe" else name
            email = f"{director.lower()}@essais.invalid"
            rows.append([f"{noun} {name}", college, date(2020, 3, 2), f"Mme Anne {director}", email])
    return write_workbook(folder / "Adhérents.xlsx", rows)


def read_pdf(content: bytes) -> str:
    pages = PdfReader(io.BytesIO(content)).pages
    return " ".join(" ".join(page.extract_text() for page in pages).split())


def download(secretary, label: str) -> str:
    """Return the text of the PDF behind a link."""
    secretary.click_count += 1
    url = secretary.page.locator("a", has_text=label).first.get_attribute("href")
    return read_pdf(secretary.page.request.get(url).body())


def act(secretary, label: str, within: str = "main") -> None:
    """Click in the console, and wait until its panels have been replaced."""
    with secretary.page.expect_response(lambda response: "/direct/" not in response.url):
        secretary.click(label, within)
    expect(secretary.page.locator(BUSY_PANELS)).to_have_count(0)


def open_governance(secretary, label: str) -> None:
    secretary.click("Vie associative", "#wagtail-sidebar")
    secretary.click(label, "#wagtail-sidebar")


def open_meeting_page(secretary, title: str) -> None:
    open_governance(secretary, "Assemblées et séances")
    secretary.click(title)


def import_members(secretary, path: Path) -> None:
    secretary.click("Importer vos adhérents")
    secretary.submit("Analyser le fichier", {"Fichier": path})
    give_colleges_a_vote(secretary)
    secretary.submit("Créer 44")


def create_bodies(secretary, year: int) -> None:
    """Enter the seats, the outgoing board and officers, and two votes for each hospital."""
    open_governance(secretary, "Instances et mandats")
    secretary.click("Créer les instances proposées")
    seats = {college: len(names) for college, names in OUTGOING_BOARD.items()}
    secretary.submit("Créer les instances", {"Date de vos statuts": "02/03/2020", **seats})
    members = [
        f"{COLLEGES[college][0]} {name}" for college, names in OUTGOING_BOARD.items() for name in names
    ]
    for field, member in zip(secretary.page.get_by_label("Organisation").all(), members, strict=True):
        field.select_option(label=member)
    secretary.submit("Enregistrer", {"À partir du": f"15/01/{year - 3}"})
    offices = secretary.page.get_by_label("Membre du conseil").all()
    for field, name in zip(offices, OUTGOING_OFFICERS, strict=True):
        field.select_option(label=f"Anne {name}")
    secretary.submit("Enregistrer")
    secretary.click("Afficher toutes les règles")
    secretary.submit("Enregistrer les règles", {"Établissements publics": 2})


def prepare_assembly(secretary, day: date) -> None:
    open_governance(secretary, "Assemblées et séances")
    secretary.click("Préparer une séance")
    secretary.get_field("Instance").select_option(label="Assemblée générale")
    secretary.click("Sur place et à distance")
    details = {
        "Objet": f"Assemblée générale ordinaire {day.year}",
        "Date": day,
        "De": "17:00",
        "À": "20:00",
        "Lieu": "Salle du Parc, Toulouse",
        "Lien de visioconférence": "https://visio.invalid/ag",
    }
    secretary.submit("Préparer une séance", details)
    amounts = {
        "Montant du résultat": "12 400",
        "Montant du budget": "1 850 000",
        "Montant par collège": "900 € pour les établissements et 50 € pour les autres membres",
    }
    secretary.submit("Compléter les textes", amounts)


def confirm_outgoing(secretary, count: int) -> None:
    secretary.click(f"Cocher les {count} sortants")
    secretary.submit("Enregistrer l’élection")


def convene(secretary) -> None:
    secretary.click("Convoquer")
    secretary.sees("43 e-mails")
    secretary.submit("Convoquer")
    secretary.sees("Quorum à 11, il en manque 11")


def check_convocation(letter: str) -> None:
    assert "Mme Anne Abadie Présidente" in letter
    assert "https://visio.invalid/ag" in letter
    assert "article L. 612-5" in letter
    assert "Mme Anne Rouquet (Clinique Rouquet)" in letter
    assert "Je donne pouvoir" in letter
    assert "Page 2 sur" in letter
    assert not re.search(r"Siège \d", letter)


def send_delegate(director, delegate, assert_accessible) -> None:
    director.open(director.mailbox.read_one("Convocation").get_link("Répondre"))
    director.click("Quelqu’un d’autre vient")
    assert_accessible(director.page, fits=True)
    director.submit(
        "Annoncer cette personne", {"Prénom et nom": "Marc Lenoir", "Adresse e-mail": delegate.email}
    )


def stand_and_give_proxy(member, holder: str) -> None:
    member.open(member.mailbox.read_one("Convocation").get_link("Répondre"))
    member.submit("Je me présente")
    member.click("Je donne pouvoir")
    member.get_field("Chercher un nom").fill(holder.lower())
    expect(member.page.get_by_text("Clinique Sabatier")).to_be_hidden()
    member.click(holder)
    member.submit("Donner pouvoir")
    member.mailbox.read_one("Un pouvoir est donné")


def open_console(secretary, day: date) -> None:
    advance_clock(timezone.make_aware(datetime.combine(day, time(17))))
    secretary.open("/admin/")
    secretary.submit("Se connecter", {"(Adresse e|E)-mail": secretary.email, "Mot de passe": PASSWORD})
    secretary.click(f"Assemblée générale ordinaire {day.year}")
    secretary.click("Tenir la séance")


def check_in(secretary, names: list[str]) -> None:
    """Type each director's name at the door, then Enter."""
    field = secretary.get_field("Enregistrer une arrivée")
    for name in names:
        field.fill(f"Anne {name}")
        field.press("Enter")
        expect(field).to_have_value("")


def name_delegate_at_the_door(secretary, member: str, name: str) -> None:
    secretary.get_field("Enregistrer une arrivée").fill(member)
    expect(secretary.page.locator("#console-desk")).to_contain_text(member)
    act(secretary, "Quelqu’un d’autre vient", "#console-desk")
    secretary.get_field("Prénom et nom").fill(name)
    act(secretary, "Enregistrer l’arrivée")
    secretary.sees(f"{name} siège")


def open_meeting(secretary) -> None:
    act(secretary, "Ouvrir la séance")
    act(secretary, "Confirmer l’ouverture")


def adopt_texts(secretary) -> None:
    for _ in range(TEXT_COUNT):
        act(secretary, "Adopter à l’unanimité")


def vote_by_phone(voter, names: list[str]) -> None:
    for name in names:
        voter.page.get_by_label(f"Anne {name}").check()
    voter.page.get_by_role("button", name="Voter").click()
    voter.sees("Votre vote est enregistré")


def enter_paper_count(secretary, counts: dict[str, tuple[int, dict[str, int]]], teller: str) -> None:
    """Enter, for each vote, the number of ballots and those of each candidate."""
    for title, (ballot_count, votes) in counts.items():
        group = secretary.page.locator("#console-desk").get_by_role("group", name=title).first
        group.get_by_label("Bulletins trouvés").fill(str(ballot_count))
        for name, number in votes.items():
            group.get_by_label(name).fill(str(number))
    secretary.get_field("Scrutateur 1").select_option(label=teller)
    act(secretary, "Enregistrer les résultats")
    expect(secretary.page.get_by_role("button", name="Proclamer")).to_be_visible()


def open_projector(secretary) -> Page:
    with secretary.page.context.expect_page() as opened:
        secretary.click("Écran de la salle")
    return opened.value


def close_meeting(secretary) -> None:
    act(secretary, "Lever la séance")
    secretary.submit("Lever la séance")


def elect_officers(secretary) -> None:
    """Let the new board meet at once. The outgoing president has a challenger."""
    secretary.click("Réunir le conseil")
    secretary.submit("Réunir le conseil")
    secretary.click("Ajouter des candidats")
    secretary.click("Anne Quercy")
    confirm_outgoing(secretary, 4)
    secretary.submit("Ouvrir la séance")
    act(secretary, "Mettre aux voix")
    act(secretary, "Ouvrir le vote")
    votes = {"Quercy": 6, "Abadie": 3, "Cazes": 9, "Delpech": 8, "Escande": 9}
    enter_paper_count(secretary, {"Élection": (9, votes)}, teller="Anne Ribes")
    act(secretary, "Proclamer", "#console-desk")
    close_meeting(secretary)


def draft_minutes(secretary) -> str:
    secretary.click("Établir le procès-verbal")
    secretary.submit("Établir le procès-verbal")
    return download(secretary, "Lire le document Procès-verbal")


def check_minutes(minutes: str, year: int) -> None:
    assert f"Procès-verbal de l’assemblée générale ordinaire du 21 janvier {year}" in minutes
    assert minutes.count("adoptée à l’unanimité des votants (20 voix pour)") == TEXT_COUNT
    assert f"jusqu’à l’assemblée générale de {year + 3}" in minutes
    assert "Mme Anne Amiel (Clinique Amiel), 3 voix" in minutes
    assert "N’est pas élue : Mme Anne Rouquet (Clinique Rouquet), 2 voix" in minutes
    assert "Luc Morel, qui a signé la feuille de dépouillement" in minutes
    assert "Marc Lenoir sur délégation" in minutes
    assert not re.search(r"Siège \d|@", minutes)


def declare_officers(secretary, newcomer, assert_accessible) -> None:
    secretary.click("Déclarer en préfecture")
    newcomer.mailbox.read()
    secretary.submit("Les demander par e-mail")
    assert_accessible(secretary.page)
    newcomer.open(newcomer.mailbox.read_one("préfecture").get_link("Donner mes informations"))
    details = {"Profession": "Directrice", "Nationalité": "Française", "Adresse": "3 rue Haute, Albi"}
    newcomer.submit("Enregistrer", details)
    assert_accessible(newcomer.page, fits=True)
    with secretary.page.expect_download() as file:
        secretary.click("Télécharger le dossier")
    declaration = read_pdf(file.value.path().read_bytes())
    assert "Entrée en fonction Anne Amiel" in declaration
    assert "QUERCY Anne Présidente" in declaration
    assert "3 rue Haute" in declaration
    assert declaration.count("Extrait du procès-verbal") == 2
    secretary.submit("Enregistrer la déclaration")
