"""A year of a working group, from the empty site. Every member's calendar must end exactly right."""

from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from pathlib import Path

import pytest
from django.utils import timezone
from icalendar import Calendar
from playwright.sync_api import expect

from cms.mail import bounces
from cms.ops.jobs.registry import get_jobs
from tests.browser.conftest import NARROW
from tests.calendar_client import use_mailbox
from tests.clock import advance_clock
from tests.files import DOCX, HTML, PDF

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]

VIDEO_URL = "https://visio.exemple.invalid/sein"
LEAD_URL = "/espace/groupes/sein/animer/"


@dataclass(frozen=True)
class Meeting:
    """A meeting as the lead means it, from 18:00 to 19:30 local time."""

    title: str
    day: date
    place: str = "Salle des Essais"

    def at(self, hour: int, minute: int = 0) -> datetime:
        return timezone.make_aware(datetime.combine(self.day, time(hour, minute)))

    @property
    def calendar_entry(self) -> tuple[datetime, datetime, str]:
        return self.at(18), self.at(19, 30), self.place


@pytest.fixture
def files(tmp_path):
    """The folder of the lead's own files."""
    for name, content in (("Référentiel.pdf", PDF), ("Compte rendu.docx", DOCX), ("page.html", HTML)):
        (tmp_path / name).write_bytes(content)
    return tmp_path


def test_year_of_a_working_group(administrator, make_actor, assert_accessible, files, settings):
    use_mailbox(settings)
    lead = make_actor("Anne", "Martin")
    marc = make_actor("Marc", "Petit", NARROW)
    zoe = make_actor("Zoé", "Faure", NARROW)
    luc = make_actor("Luc", "Morel")
    # Whatever the date, these are on both sides of a change of the clocks.
    first = Meeting("Lancement", in_days(20))
    second = Meeting("Relecture", in_days(150))
    third = Meeting("Cas difficiles", in_days(220))
    fourth = Meeting("Bilan", in_days(280))

    public_url = create_group(administrator, lead)
    add_colleague(lead, marc)
    marc.mailbox.read_one("Vous faites partie du groupe")
    ask_to_join(zoe, lead, public_url, assert_accessible)

    # An ordinary meeting costs three e-mails: the poll, the invitation and the minutes.
    email_count = len(marc.mailbox.emails)
    choose_date_and_convene(lead, marc, first, assert_accessible)
    invitation = marc.mailbox.read_one("Nous vous invitons")
    add_paper_and_reword_agenda(lead, files / "Référentiel.pdf")
    run_daily_jobs(first.at(8))
    answer_by_link(marc, invitation, assert_accessible)
    answer_from_calendar(zoe)
    advance_clock(first.at(20))
    lead.sign_in_by_code(LEAD_URL)
    publish_minutes(lead, files / "Compte rendu.docx", assert_accessible)
    run_daily_jobs(first.at(8) + timedelta(days=1))
    assert download(marc, marc.mailbox.read_one("Compte rendu").get_link("Compte rendu")) == DOCX
    assert len(marc.mailbox.emails) - email_count == 3
    feed_url = subscribe(marc, invitation, assert_accessible)

    advance_clock(timedelta(days=40))
    lead.sign_in_by_code(LEAD_URL)
    write_to_group(lead, marc, administrator, files)
    for meeting in (second, third, fourth):
        convene(lead, meeting)
    assert len(marc.mailbox.read()) == 3

    # Luc arrives, a meeting moves, another is cancelled, and Zoé leaves before the last.
    add_colleague(lead, luc)
    assert_calendar(luc, [second, third, fourth])
    second = replace(second, day=second.day + timedelta(days=7), place="Amphithéâtre")
    edit_next_meeting(lead, {"Date": second.day, "Lieu": second.place})
    notice = marc.mailbox.read_one("Ce qui change")
    assert "Salle des Essais" in notice.text
    assert "Amphithéâtre" in notice.text
    lead.click(third.title)
    lead.click("Annuler la réunion")
    lead.submit("Annuler la réunion", {"Motif": "Congrès national"})
    lead.click("Membres", ".lead-nav")
    lead.click("Zoé Faure")
    assert_accessible(lead.page, fits=True)
    lead.submit("Retirer du groupe", {"Jusqu’au": second.day})

    run_daily_jobs(fourth.at(8))
    assert_calendar(lead, [first, second, fourth])
    assert_calendar(marc, [first, second, fourth])
    assert_calendar(zoe, [first, second])
    assert_calendar(luc, [second, fourth])
    assert_feed_matches_calendar(marc, feed_url)
    assert (administrator.form_count, administrator.click_count) == (2, 6)
    assert (lead.form_count, lead.click_count) == (29, 60)


def in_days(count: int) -> date:
    return timezone.localdate() + timedelta(days=count)


def run_daily_jobs(until: datetime) -> None:
    """Let the days pass, with the jobs of groups and meetings run on each."""
    jobs = [job for job in get_jobs() if job.name.startswith(("groups.", "meetings."))]
    while timezone.now() < until:
        advance_clock(min(until, timezone.now() + timedelta(days=1)))
        for job in jobs:
            job.function()


def create_group(administrator, lead) -> str:
    """Create the group, let its lead in, and return the URL of its public page."""
    administrator.click("Vie associative", "#wagtail-sidebar")
    administrator.click("Groupes de travail", "#wagtail-sidebar")
    administrator.click("Créer un groupe")
    administrator.page.locator("#id_kind").select_option("project")
    administrator.get_field("Page publique").check()
    group = {
        "Nom": "Sein",
        "Adresse e-mail de l’animateur": lead.email,
        "Prénom de l’animateur": lead.first_name,
        "Nom de l’animateur": lead.last_name,
    }
    administrator.submit("Créer", group)
    lead.sign_in_by_code(lead.mailbox.read_one("groupe Sein").get_link("Ouvrir mon groupe"))
    return administrator.page.get_by_role("link", name="Voir sur le site").first.get_attribute("href")


def add_colleague(lead, colleague) -> None:
    lead.click("Membres", ".lead-nav")
    lead.click("Ajouter un membre")
    values = {"Adresse e-mail": colleague.email, "Prénom": colleague.first_name, "Nom": colleague.last_name}
    lead.submit("Ajouter au groupe", values)
    lead.sees(f"{colleague.last_name} fait partie du groupe")


def ask_to_join(applicant, lead, public_url, assert_accessible) -> None:
    applicant.open(public_url)
    applicant.click("Demander à rejoindre")
    assert_accessible(applicant.page, fits=True)
    values = {"Prénom": applicant.first_name, "Nom": applicant.last_name, "Votre adresse": applicant.email}
    applicant.submit("Envoyer ma demande", values)
    applicant.open(applicant.mailbox.read_one("Confirmez").get_link("Confirmer ma demande"))
    applicant.submit("Confirmer ma demande")
    lead.open(lead.mailbox.read_one("demande à rejoindre").get_link("Accepter ou refuser"))
    assert_accessible(lead.page, fits=True)
    lead.submit("Accepter")
    applicant.mailbox.read_one("Votre demande est acceptée")


def choose_date_and_convene(lead, member, meeting, assert_accessible) -> None:
    lead.open(LEAD_URL)
    lead.click("Proposer des dates")
    assert_accessible(lead.page, fits=True)
    poll = {
        "Objet": meeting.title,
        "Date 1": meeting.day - timedelta(days=1),
        "Début 1": "18:00",
        "Fin 1": "19:30",
        "Date 2": meeting.day,
    }
    lead.submit("Envoyer le sondage", poll)
    member.open(member.mailbox.read_one(meeting.title).get_link("Indiquer mes disponibilités"))
    member.page.get_by_role("radio", name="Si besoin").last.check()
    member.submit("Envoyer ma réponse")
    assert_accessible(member.page, fits=True)
    lead.page.reload()
    assert_accessible(lead.page, fits=True)
    lead.submit("Retenir cette date")
    expect(lead.page.locator("#modifier [value=mixed]")).to_be_checked()
    edit_next_meeting(lead, {"Lieu": meeting.place, "Lien": VIDEO_URL, "Ordre du jour": "Référentiel"})
    lead.sees("Envoi de 3 e-mails")
    lead.page.evaluate("document.querySelectorAll('main details').forEach((fold) => { fold.open = true; })")
    assert_accessible(lead.page, fits=True)
    lead.submit("Convoquer")


def edit_next_meeting(lead, values) -> None:
    lead.click("Prochaine réunion", ".lead-nav")
    if not lead.get_field("Objet", "#modifier").count():
        lead.click("Modifier la réunion")
    lead.submit("Enregistrer les modifications", values, "#modifier")


def convene(lead, meeting) -> None:
    if not lead.get_field("Objet", "#preparer").count():
        lead.click("Préparer une")
    values = {
        "Objet": meeting.title,
        "Date": meeting.day,
        "De": "18:00",
        "À": "19:30",
        "Lieu": meeting.place,
        "Lien": VIDEO_URL,
        "Ordre du jour": "Référentiel",
    }
    lead.submit("Préparer la réunion", values, "#preparer")
    lead.submit("Convoquer")


def subscribe(member, invitation, assert_accessible) -> str:
    """Ask for « Mon agenda » from an invitation, and return the URL of the feed."""
    member.open(invitation.get_link("Mon agenda"))
    assert_accessible(member.page, fits=True)
    member.submit("Recevoir mon lien", {"Adresse e-mail": member.email})
    member.open(member.mailbox.read_one("Voici la page").get_link("Ouvrir mon agenda"))
    assert_accessible(member.page, fits=True)
    return member.get_field("Adresse de votre agenda").input_value()


def add_paper_and_reword_agenda(lead, paper: Path) -> None:
    lead.click("Documents", ".lead-nav")
    lead.click("Déposer un document")
    lead.submit("Déposer le document", {"Titre": "Projet à relire", "Fichier": paper})
    edit_next_meeting(lead, {"Ordre du jour": "Référentiel.\nQuestions diverses"})


def answer_by_link(member, invitation, assert_accessible) -> None:
    member.open(invitation.get_link("Je ne peux pas"))
    member.submit("Envoyer ma réponse")
    member.sees("Questions diverses")
    assert_accessible(member.page, fits=True)
    paper_url = member.page.get_by_role("link", name="Projet à relire").get_attribute("href")
    assert download(member, paper_url) == PDF


def answer_from_calendar(member) -> None:
    member.mailbox.read()
    calendar = member.mailbox.calendar
    [appointment] = calendar.events
    assert bounces.record_reply(calendar.reply(appointment, "ACCEPTED"))


def publish_minutes(lead, minutes: Path, assert_accessible) -> None:
    lead.click("Vérifier les lignes cochées")
    expect(lead.page.get_by_role("group", name="Marc Petit").get_by_label("Excusé")).to_be_checked()
    expect(lead.page.get_by_role("group", name="Zoé Faure").get_by_label("Sur place")).to_be_checked()
    lead.click("Sur place")
    assert_accessible(lead.page, fits=True)
    lead.submit("Enregistrer la présence")
    lead.submit("Publier le compte rendu", {"Votre compte rendu": minutes})
    lead.sees("Le compte rendu est publié")
    lead.click("Actions", ".lead-nav")
    lead.click("Ajouter une action")
    lead.submit("Ajouter l’action", {"Action à réaliser": "Relire le chapitre 2"})
    lead.click("Voir l’espace du groupe")
    lead.sees("Relire le chapitre 2")
    assert_accessible(lead.page, fits=True)


def write_to_group(lead, member, person_in_copy, files: Path) -> None:
    lead.click("Écrire")
    editor = lead.page.get_by_role("textbox", name="Message")
    editor.fill("Voici la version à relire.")
    values = {"Objet": "Référentiel", "Copie à": "florence@", "Pièces jointes": files / "page.html"}
    lead.submit("Envoyer", values)
    lead.sees("« florence@ » n’est pas une adresse e-mail valide")
    lead.sees("« page.html » n’est pas joint")
    expect(editor).to_have_text("Voici la version à relire.")
    assert member.mailbox.read() == []

    lead.submit("Envoyer", {"Copie à": person_in_copy.email, "Pièces jointes": files / "Référentiel.pdf"})
    email = member.mailbox.read_one("Voici la version à relire.")
    assert "Bonjour Marc Petit" in email.text
    assert email.files == {"Référentiel.pdf": PDF}
    assert lead.email in email.message["Reply-To"]
    person_in_copy.mailbox.read_one("Voici la version à relire.")
    lead.open(LEAD_URL)


def download(actor, url: str) -> bytes:
    response = actor.page.request.get(url)
    assert response.ok
    return response.body()


def assert_calendar(actor, meetings: list[Meeting]) -> None:
    actor.mailbox.read()
    entries = [(event.starts_at, event.ends_at, event.place) for event in actor.mailbox.calendar.events]
    assert entries == [meeting.calendar_entry for meeting in meetings]


def assert_feed_matches_calendar(actor, feed_url: str) -> None:
    feed = Calendar.from_ical(download(actor, feed_url))
    subscribed = {(event["uid"], event.start, event["location"]) for event in feed.walk("VEVENT")}
    assert subscribed == {
        (event.uid, event.starts_at, event.place) for event in actor.mailbox.calendar.events
    }
