"""The contact, site map, FAQ, links, team and press pages."""

from datetime import date

from cms.site.pages.models import (
    FaqPage,
    FormPage,
    HomePage,
    LinksPage,
    PressPage,
    SiteMapPage,
    StandardPage,
    TeamPage,
)
from demo.association.people.staff import TEAM
from demo.cms.site.pages.text import add_page, apply_typography
from demo.cms.site.pages.utility_texts import LINKS, QUESTIONS, RELEASES
from demo.utils.records import update_record

CONTACT = "Écrivez au réseau : une personne de l’équipe vous répond sous cinq jours ouvrés."


def create_utility_pages(author):
    """Create the pages. The team and press pages go in the network's section."""
    home = HomePage.objects.get()
    network = StandardPage.objects.get(slug="le-reseau")
    update_record(
        FormPage.objects.get(slug="contact"),
        introduction=apply_typography(CONTACT),
        to_address="contact@demo.invalid",
    )
    update_record(SiteMapPage.objects.get(), introduction="Toutes les rubriques et leurs pages.")
    add_page(
        home, author, FaqPage, "Questions fréquentes", "questions-frequentes",
        "Ce que l’on demande souvent au réseau. Rien ici ne remplace l’avis de votre médecin.",
        subjects=[("questions", _build_questions(title, pairs)) for title, pairs in QUESTIONS],
    )  # fmt: skip
    add_page(
        home, author, LinksPage, "Liens utiles", "liens-utiles",
        "Des sites publics et associatifs où l’information sur les cancers est sûre et tenue à jour.",
        subjects=[("links", _build_links(title, rows)) for title, rows in LINKS],
    )  # fmt: skip
    add_page(
        network,
        author,
        TeamPage,
        "L’équipe",
        "equipe",
        "24 salariés, sur deux sites, Toulouse et Montpellier, et en trois pôles.",
        body=[
            (
                "form",
                {
                    "title": apply_typography("Écrire à l’équipe"),
                    "form": FormPage.objects.get(slug="contact"),
                },
            ),
        ],
        teams=[("team", _build_team(f"{site} – {part}", people)) for site, part, people in TEAM],
    )
    add_page(
        network,
        author,
        PressPage,
        "Presse",
        "presse",
        "Journalistes : votre contact et nos communiqués.",
        contact_name="Anaïs Mazars",
        contact_role=apply_typography("Chargée de communication"),
        contact_email="presse@demo.invalid",
        contact_phone="05 36 49 10 02",
        releases=[
            (
                "release",
                {"date": date(*day), "title": apply_typography(title), "summary": apply_typography(text)},
            )
            for day, title, text in RELEASES
        ],
    )


def _build_questions(title, pairs):
    return {
        "title": title,
        "questions": [
            {"question": apply_typography(q), "answer": f"<p>{apply_typography(answer)}</p>"}
            for q, answer in pairs
        ],
    }


def _build_links(title, rows):
    return {
        "title": title,
        "links": [
            {"label": label, "url": url, "publisher": publisher, "note": apply_typography(note)}
            for label, url, publisher, note in rows
        ],
    }


def _build_team(title, people):
    return {
        "title": apply_typography(title),
        "people": [
            {"name": name, "role": apply_typography(role), "photo": None, "email": "", "phone": ""}
            for name, role in people
        ],
    }
