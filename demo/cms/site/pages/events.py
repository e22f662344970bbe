"""Past and upcoming events of the network and of other organisers, one of them cancelled."""

from dataclasses import dataclass
from datetime import timedelta

from django.utils import timezone
from django.utils.text import slugify

from cms.site.pages.models import EventIndexPage, EventPage, HomePage, Theme
from demo.cms.site.pages.text import add_page, apply_typography, build_paragraph
from demo.utils.dates import get_working_day

INTRODUCTION = "Journées, soirées et rencontres du réseau et de ses partenaires."


TUESDAY = 1
THURSDAY = 3
#: Days until the annual assembly, which demo.association.governance.upcoming_meetings convenes.
YEARLY_ASSEMBLY = 30


@dataclass(frozen=True)
class DemoEvent:
    """An event.

    Attributes:
        days: Days from today.
        hours: The start and end hours; empty for an all-day event.
        nights: The number of additional days.
    """

    days: int
    title: str
    summary: str
    place: str
    hours: tuple = (9, 17)
    nights: int = 0
    audience: str = "professionals"
    theme: str = ""
    organiser: str = ""
    registration: bool = False
    cancelled: str = ""


DEMO_EVENTS = [
    DemoEvent(-410, "Rencontre des secrétariats de concertation", "Une journée d’ateliers.", "Albi",
        theme="rcp"),
    DemoEvent(-320, "Soirée oncogénétique", "Quand adresser, à qui, dans quel délai.", "Visioconférence",
        (18, 20),
        theme="oncogenetique"),
    DemoEvent(-245, "Journée régionale des soins de support", "Douleur, nutrition, soutien des proches.",
        "Montpellier", theme="soins-de-support"),
    DemoEvent(-170, "Assemblée générale", "Rapports, comptes et élections.", "Carcassonne", (10, 16),
        audience="everyone", theme="vie-du-reseau"),
    DemoEvent(-95, "Café des proches", "Un temps d’échange, avec une psychologue.", "Nîmes", (14, 16),
        audience="patients", theme="apres-cancer", organiser="Une association de patients"),
    DemoEvent(-40, "Rencontre territoriale des Hautes-Pyrénées", "Le réseau vient à vous.", "Tarbes",
        (14, 18),
        theme="parcours-de-soins"),
    DemoEvent(11, "Soirée : reconnaître une urgence en ville", "Huit situations, sur des cas écrits.",
        "Visioconférence", (19, 21), theme="parcours-de-soins", registration=True),
    DemoEvent(16, "Atelier d’écriture pour les patients et leurs proches",
        "Sans rien savoir écrire. Café offert.",
        "Maison des associations, Toulouse", (14, 17), audience="patients", theme="apres-cancer",
        organiser="Une association de patients"),
    DemoEvent(23, "Groupe des pharmaciens : anticancéreux oraux",
        "Retour d’expérience et points de vigilance.",
        "Salle de l’Exemple, Carcassonne", (9, 13), theme="medicaments", registration=True),
    DemoEvent(YEARLY_ASSEMBLY, "Assemblée générale", "Les adhérents ont reçu leur convocation.",
        "Carcassonne",
        (10, 16), audience="everyone", theme="vie-du-reseau"),
    DemoEvent(43, "Journée oncogériatrie", "Repérer la fragilité, adapter le parcours.", "Rodez",
        theme="oncogeriatrie", cancelled="Elle est reportée au printemps ; la date sera annoncée ici."),
    DemoEvent(57, "Congrès national des réseaux", "Trois jours, toutes les régions.", "Lyon", (), nights=2,
        organiser="Une société savante", theme="vie-du-reseau"),
    DemoEvent(71, "Webinaire : lire un compte rendu d’anatomopathologie", "Pour l’équipe de ville.",
        "Visioconférence", (13, 14), theme="rcp", registration=True),
    DemoEvent(88, "Mars bleu : rencontre du public", "Stands et questions.", "Place du marché, Auch",
        (10, 18),
        audience="everyone", theme="prevention-depistage"),
]  # fmt: skip


def create_events(author):
    """Create the event index page and its events."""
    home = HomePage.objects.get()
    index = add_page(home, author, EventIndexPage, "Agenda", "agenda", INTRODUCTION, show_in_menus=True)
    themes = {theme.slug: theme for theme in Theme.objects.all()}
    for event in DEMO_EVENTS:
        page = _build_page(event, author)
        if event.theme in themes:
            page.themes.set([themes[event.theme]])
        index.add_child(instance=page)


def get_event_datetime(days):
    """Return the current time on the Tuesday or Thursday of the week that is `days` days from now.

    A public holiday is replaced by the next working day.
    """
    now = timezone.localtime()
    day = now.date() + timedelta(days=days)
    day += timedelta(days=(TUESDAY if days % 2 else THURSDAY) - day.weekday())
    return now + (get_working_day(day) - now.date())


def _build_page(event, author):
    day = get_event_datetime(event.days)
    start, end = event.hours or (0, 0)
    starts_at = day.replace(hour=start, minute=0, second=0, microsecond=0)
    announced = min(timezone.now(), starts_at - timedelta(days=60))
    return EventPage(
        title=apply_typography(event.title),
        slug=slugify(f"{event.title} {starts_at:%Y-%m-%d}"),
        summary=apply_typography(event.summary),
        search_description=apply_typography(event.summary),
        starts_at=starts_at,
        ends_at=starts_at.replace(hour=end) + timedelta(days=event.nights),
        all_day=not event.hours,
        place=apply_typography(event.place),
        organiser=apply_typography(event.organiser),
        external_url="https://exemple.invalid/" if event.organiser else "",
        registration_url="https://exemple.invalid/inscription" if event.registration else "",
        cancelled=bool(event.cancelled),
        cancelled_note=apply_typography(event.cancelled),
        audience=event.audience,
        body=[
            build_paragraph(f"<p>{event.summary} Entrée libre.</p>"),
        ],
        owner=author,
        first_published_at=announced,
        last_published_at=announced,
    )
