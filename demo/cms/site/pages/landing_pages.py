"""The landing pages that show the site at its best: the congress, the patients' page, who we are."""

from django.utils import timezone
from django.utils.text import slugify

from association.membership.models import Membership
from care.models import TumorBoard
from cms.core.french import french_date
from cms.site.pages.models import HomePage, LandingPage
from demo.association.people.staff import TEAM
from demo.cms.site.pages import blocks
from demo.cms.site.pages.images import LOGOS
from demo.cms.site.pages.text import (
    apply_typography,
    build_link,
    build_medical_warning,
    build_paragraph,
    build_quote,
)
from demo.training.catalogue_texts import CONGRESS
from demo.utils.records import update_record
from training.catalogue.models import CourseSession

JOB_TITLES = {name: job for _, _, people in TEAM for name, job in people}
#: (time, title, details).
PROGRAMME = [
    ("9 h", "Ouverture : une année de travail en commun", "Florence Delmas et le Dr Claire Vaissière"),
    ("9 h 45", "Ce que les patients aimeraient nous dire",
     "Trois membres du comité de patients racontent leur parcours et répondent à la salle."),
    ("11 h", "Ateliers du matin, au choix", "Annonce et simulation · Thérapies orales · Oncogériatrie"),
    ("12 h 30", "Déjeuner et visite des posters",
     "Trente équipes présentent une idée qui a marché chez elles."),
    ("14 h", "Ateliers de l’après-midi, au choix",
     "Hypnose et douleur · Activité physique · Retour au travail"),
    ("15 h 45", "Table ronde : bien soigner loin des grandes villes",
     "Animée par le Dr Denis Nougaret, avec des équipes de Lozère, du Gers et de l’Ariège."),
    ("16 h 45", "Prix du public et clôture",
     "Vous votez pour le projet que le réseau soutiendra l’an prochain."),
]  # fmt: skip


def create_landing_pages(author, pictures):
    """Create the congress and « Qui sommes-nous ? » pages, and fill in the patients' page."""
    session = CourseSession.objects.get(course__title=apply_typography(CONGRESS))
    _add(
        HomePage.objects.get(),
        author,
        "Le congrès du réseau",
        "congres",
        _build_congress_sections(session, pictures),
    )
    _add(
        blocks.get_page("le-reseau"),
        author,
        "Qui sommes-nous ?",
        "qui-sommes-nous",
        _build_about_sections(pictures),
    )
    update_record(
        LandingPage.objects.get(slug="patients-et-proches"), body=_build_patients_sections(pictures)
    )


def _add(parent, author, title, slug, body):
    now = timezone.now()
    page = LandingPage(
        title=apply_typography(title), slug=slug, body=body, search_description=body[0][1]["text"],
        owner=author, first_published_at=now, last_published_at=now,
    )  # fmt: skip
    parent.add_child(instance=page)


def _build_congress_sections(session, pictures):
    return [
        blocks.build_hero(
            "Une journée pour se retrouver et avancer ensemble",
            f"Le congrès du réseau vous attend le {french_date(timezone.localdate(session.starts_at))} à "
            "Toulouse. Médecins, soignants, pharmaciens et patients : venez avec vos questions, repartez "
            "avec des idées.",
            pictures["congres"],
        ),
        _build_columns(
            "Trois bonnes raisons de venir",
            (pictures["formation"], "Faire le point",
             "Les nouveaux référentiels et les chiffres de l’année, présentés par ceux qui les ont "
             "préparés."),
            (pictures["atelier"], "Pratiquer en atelier",
             "Six ateliers construits sur des situations vécues. Vous en choisissez deux en vous "
             "inscrivant."),
            (pictures["assemblee"], "Mettre un visage sur un nom",
             "Vous vous écrivez toute l’année. Prenez enfin un café avec vos collègues des treize "
             "départements."),
        ),
        ("programme",
         {"slots": [{"time": time, "title": title, "text": text} for time, title, text in PROGRAMME]}),
        _build_portraits(
            "Avec notamment", pictures,
            "Claire Vaissière", "Denis Nougaret", "Yasmine Laporte", "Émile Roques",
        ),
        ("sign_up", {"title": "Réservez votre place", "course": session.course_id}),
        ("gallery", {"title": "L’an dernier, en images", "photos": [
            {"image": pictures[name], "caption": caption}
            for name, caption in (
                ("concertation", "Une RCP jouée en public"), ("ecoute", "L’atelier sur l’annonce"),
                ("pharmacie", "Le stand des pharmaciens"),
            )
        ]}),
        _build_columns(
            "Préparer votre venue",
            (None, "Accès",
             "Le centre de congrès est à dix minutes de la gare en métro. Accueil dès 8 h 30."),
            (None, "Accessibilité",
             "Toutes les salles sont de plain-pied et équipées d’une boucle magnétique. Dites-nous ce dont "
             "vous avez besoin."),
            (None, "Un empêchement ?",
             "Annulez depuis votre e-mail de confirmation : votre place profitera à un collègue."),
        ),
        build_logos("Ils préparent cette journée avec nous", pictures),
    ]  # fmt: skip


def _build_about_sections(pictures):
    return [
        blocks.build_hero(
            "Les mêmes chances, où que l’on habite",
            "De Mende à Tarbes, chacun doit pouvoir compter sur des soins de même qualité. Notre métier : "
            "aider ceux qui soignent les cancers en Occitanie à travailler ensemble.",
            pictures["assemblee"],
            ("Nos missions", "missions"),
            ("Nous écrire", "contact"),
        ),
        _build_columns(
            "Ce que nous faisons",
            (
                pictures["concertation"],
                "Relier les équipes",
                "Un dossier se discute à plusieurs. Nous aidons chaque médecin à trouver "
                f"{_build_page_link('rcp', 'la bonne réunion de concertation')}, même pour une maladie rare.",
            ),
            (
                pictures["formation"],
                "Partager les savoirs",
                f"Nos groupes de travail écrivent des {_build_page_link('referentiels', 'référentiels')} "
                f"communs et animent des {_build_page_link('formations', 'formations')} "
                "dans toute la région.",
            ),
            (
                pictures["permanence"],
                "Orienter les patients",
                f"Nous tenons à jour {_build_page_link('aide', 'les adresses utiles')} et répondons "
                "au téléphone à ceux qui ne savent pas vers qui se tourner.",
            ),
        ),
        (
            "key_figures",
            {
                "title": "Le réseau aujourd’hui",
                **blocks.build_figures(
                    (str(Membership.objects.active().count()), "membres"),
                    ("13", "départements"),
                    (str(TumorBoard.objects.count()), "réunions de concertation"),
                    ("24", "salariés"),
                    source="Annuaires du réseau",
                )[1],
            },
        ),
        _build_columns(
            "Notre histoire",
            (
                pictures["ville"],
                "Deux réseaux voisins, devenus un seul",
                "Tout a commencé en 1999, quand des établissements de Midi-Pyrénées ont décidé de mettre "
                "leurs pratiques en commun. En 2018, ils ont rejoint leurs voisins du "
                "Languedoc-Roussillon. Hôpitaux, cliniques, soignants de ville et patients siègent depuis "
                "à la même table. "
                f"{_build_page_link('histoire', 'Voir les grandes dates')}.",
            ),
        ),
        _build_portraits(
            "Une équipe à votre écoute",
            pictures,
            "Florence Delmas",
            "Pauline Azéma",
            "Théo Quinta",
            "Jeanne Escande",
        ),
        (
            "banner",
            {
                "title": "Et si vous nous rejoigniez ?",
                "image": pictures["visio"],
                "text": "Quatre réunions par an suffisent pour faire avancer un groupe de travail.",
                "links": blocks.build_links(
                    ("Découvrir les groupes", "groupes"), ("Voir les adhérents", "adherents")
                ),
            },
        ),
        build_logos("Nos partenaires", pictures),
    ]


def _build_patients_sections(pictures):
    steps = {
        "apres-l-annonce": "consultation",
        "preparer-son-rendez-vous": "lecture",
        "apres-les-traitements": "activite",
    }
    return [
        blocks.build_hero(
            "Patients et proches, nous sommes à vos côtés",
            "Un cancer bouscule tout, et les questions arrivent en même temps. Lisez à votre rythme : vous "
            "trouverez ici des repères, et des personnes à qui parler près de chez vous.",
            pictures["proches"],
            ("Trouver de l’aide", "aide"),
            ("Où être soigné", "etablissements"),
        ),
        (
            "featured",
            {
                "title": "Où en êtes-vous ?",
                "items": [
                    {"page": blocks.get_page(slug), "image": pictures[name]} for slug, name in steps.items()
                ],
            },
        ),
        (
            "banner",
            {
                "title": "Vous ne savez pas à qui vous adresser ?",
                "image": pictures["permanence"],
                "text": "Appelez le 05 36 49 10 01, du lundi au vendredi de 9 h à 17 h. Une infirmière "
                "prend le temps de vous écouter et vous oriente. En cas d’urgence, faites le 15.",
                "links": blocks.build_links(("Nous écrire", "contact")),
            },
        ),
        _build_columns(
            "Au quotidien",
            (
                pictures["ecoute"],
                "Trouver de l’aide",
                "Le moral, les repas, les démarches : pour chaque difficulté, il y a quelqu’un dont c’est le "
                f"métier. {_build_page_link('aide', 'Voir qui peut vous aider')}.",
            ),
            (
                pictures["pharmacie"],
                "Comprendre son traitement",
                "Comment le prendre, à quoi s’attendre, quand appeler. "
                f"{_build_page_link('medicaments', 'Lire la fiche de votre médicament')}.",
            ),
            (
                pictures["aines"],
                "Accompagner un proche",
                "Vous aussi avez le droit de souffler et de demander du soutien. "
                f"{_build_page_link('proches-aidants', 'Découvrir ce qui existe pour vous')}.",
            ),
        ),
        build_paragraph("<h2>Vous nous demandez souvent</h2>"),
        blocks.build_accordion(
            (
                "Puis-je venir accompagné ?",
                "Oui, à chaque rendez-vous. À deux, on retient mieux, et on ose poser plus de questions.",
            ),
            (
                "Qui choisit mon traitement ?",
                "Plusieurs spécialistes étudient votre dossier et font une proposition. Votre médecin vous "
                "l’explique, puis vous décidez ensemble.",
            ),
            (
                "Puis-je être suivi près de chez moi ?",
                "Souvent, oui, au moins pour une partie des soins. Parlez de vos trajets à l’équipe dès le "
                "début.",
            ),
        ),
        build_quote(
            "Je n’ai rien retenu du premier rendez-vous. Deux jours après, l’infirmière a tout repris avec "
            "moi, tranquillement. C’est là que j’ai recommencé à respirer.",
            "Martine, 58 ans, Aveyron",
        ),
        build_medical_warning(),
    ]


def build_logos(title, pictures):
    return (
        "logos",
        {"title": title, "logos": [{"name": name, "image": pictures[key]} for key, name in LOGOS.items()]},
    )


def _build_columns(title, *rows):
    """Return a columns block from (image, title, HTML) rows."""
    columns = [
        {"image": image, "title": heading, "text": f"<p>{apply_typography(html)}</p>"}
        for image, heading, html in rows
    ]
    return ("columns", {"title": title, "columns": columns})


def _build_portraits(title, pictures, *names):
    people = [{"name": name, "role": JOB_TITLES[name], "photo": pictures[slugify(name)]} for name in names]
    return ("speakers", {"title": title, "people": people})


def _build_page_link(slug, label):
    return build_link(blocks.get_page(slug), label)
