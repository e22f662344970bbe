"""Four long fictitious news items that show the figure, table, image and document blocks."""

from datetime import date

from demo.cms.site.pages import blocks
from demo.cms.site.pages.news import Item, publish_news_item
from demo.cms.site.pages.patient_pages import HOUSES
from demo.cms.site.pages.text import build_paragraph, build_quote, build_tip


def publish_long_news(index, pictures, author):
    """Publish the news items. `pictures` is the result of `create_images`."""
    for item, picture, body in _get_items(pictures):
        publish_news_item(index, pictures[picture], author, item, body)


def _get_items(pictures):
    """Yield (news item, image name, blocks), oldest first."""
    yield (
        Item(
            date(2026, 8, 25),
            "Un an de permanence téléphonique : qui appelle, et pourquoi",
            "1 240 appels en douze mois, surtout pour savoir vers qui se tourner. Ce que nous en retenons.",
            "",
            category="patients-et-proches",
        ),
        "permanence",
        [
            build_paragraph(
                "<p>Il est 9 h 05, un mardi, et le téléphone sonne déjà. Au bout du fil, une femme appelle "
                "de Lozère : son père sort de l’hôpital vendredi, et elle ne sait pas qui viendra à la "
                "maison. Yasmine Laporte l’écoute, pose quelques questions, puis lui donne deux numéros et "
                "un prénom.</p><p>Des appels comme celui-ci, notre infirmière coordinatrice en reçoit cinq "
                "par jour depuis l’ouverture de la permanence, en août 2025. Un an après, nous avons fait "
                "les comptes.</p>"
            ),
            blocks.build_figures(
                ("1 240", "appels en douze mois"),
                ("7 min", "durée moyenne"),
                ("62 %", "appels de proches"),
                source="Permanence du réseau, août 2026",
            ),
            build_paragraph(
                "<h2>Ce sont surtout les proches qui appellent</h2><p>Nous attendions des patients. Ce sont "
                "d’abord leurs filles, leurs maris et leurs voisins qui ont composé le numéro. Ils cherchent "
                "rarement un avis médical : ils veulent savoir à quelle porte frapper, ou comprendre un "
                "courrier reçu la veille.</p>"
            ),
            blocks.build_chart(
                "Motifs des appels",
                "bars",
                ("Motif", "Appels"),
                ("Trouver un service", 412),
                ("Comprendre un courrier", 298),
                ("Soins de support", 226),
                ("Démarches sociales", 187),
                ("Autres", 117),
                source="Permanence du réseau",
            ),
            build_paragraph(
                "<h2>Ce que vos appels ont changé</h2><p>Quand une question revient chaque semaine, c’est "
                "que la réponse manque quelque part. Nous avons donc :</p><ul><li>écrit une page pour les "
                "proches, avec six d’entre eux ;</li><li>proposé aux établissements un courrier plus clair, "
                "relu par le comité de patients ;</li><li>ouvert une deuxième ligne le mardi, le jour le "
                "plus chargé.</li></ul>"
            ),
            blocks.build_picture(
                pictures["atelier"], "Des proches ont relu la nouvelle page, phrase par phrase."
            ),
            build_quote(
                "Pour une fois, on ne m’a pas passé un autre service. Et on m’a rappelé le lundi pour savoir "
                "si tout allait bien.",
                "Bernard, qui accompagne sa sœur",
            ),
            build_tip(
                "Joindre la permanence", "Appelez le 05 36 49 10 01, du lundi au vendredi, de 9 h à 17 h."
            ),
            blocks.build_related_pages("proches-aidants", "aide"),
        ],
    )
    yield (
        Item(
            date(2026, 9, 29),
            "Ville et hôpital : la fiche de liaison passe de trois pages à une",
            "Six mois dans trois départements, deux cents fiches relues, une seule page à la fin.",
            "", category="referentiels-et-outils",
        ),
        "ville",
        [
            build_paragraph(
                "<p>Les infirmiers libéraux disaient ne lire que le numéro de téléphone. Les services "
                "disaient ne jamais recevoir de réponse. Un groupe a repris la fiche ligne à ligne.</p>"
            ),
            blocks.build_table(
                "Avant et après", ("Ce que l’on mesure", "Ancienne fiche", "Nouvelle fiche"),
                ("Pages", "3", "1"), ("Champs à remplir", "58", "17"), ("Reçue à temps", "41 %", "78 %"),
                source="Groupe du réseau",
            ),
            build_paragraph(
                "<h2>Comment l’utiliser</h2><p>La fiche part avec l’ordonnance. Le numéro d’appel est en "
                "haut, en gros ; ce qui doit alerter tient en cinq lignes.</p>"
            ),
            blocks.build_accordion(
                ("Et dans le dossier communicant ?", "Elle s’y range d’elle-même."),
                ("Qui peut la modifier ?", "Son service d’origine. Le groupe la relit chaque année."),
            ),
            blocks.build_related_pages("parcours-de-soins", "dossier-communicant"),
        ],
    )  # fmt: skip
    yield (
        Item(
            date(2026, 10, 20),
            "Soins de support : une carte des lieux, tenue par ceux qui y travaillent",
            "Quatre espaces d’écoute y sont déjà ; chaque lieu relit sa fiche deux fois par an.",
            "",
            category="patients-et-proches",
        ),
        "ecoute",
        [
            build_paragraph(
                "<p>Une liste vieillit le jour où on l’imprime. Celle-ci appartient aux lieux : ils la "
                "corrigent, le réseau vérifie, et la date de la dernière relecture est affichée.</p>"
            ),
            blocks.build_places("Les premiers lieux", *HOUSES),
            blocks.build_people(
                "Qui la tient",
                ("Une référente par lieu", "corrige la fiche et répond aux questions"),
                ("Le comité d’usagers", "visite un lieu par mois"),
                ("L’équipe du réseau", "vérifie et publie"),
            ),
            blocks.build_document_list(
                "À distribuer", "Vivre avec la fatigue", "Manger pendant les traitements"
            ),
            blocks.build_button("Signaler un lieu", slug="contact"),
        ],
    )
    yield (
        Item(
            date(2026, 11, 17),
            "Centres de coordination : la boîte à outils est en ligne",
            "Concertation, annonce, soins de support, mesure : ce qui servait à chacun sert maintenant à "
            "tous.",
            "", category="referentiels-et-outils",
        ),
        "atelier",
        [
            build_paragraph(
                "<p>Trois centres ont mis leurs documents sur la table et n’ont gardé que ceux qui servent "
                "vraiment. Il en reste six, relus par les secrétariats.</p>"
            ),
            blocks.build_picture(pictures["visio"], "Les secrétariats ont relu chaque document ensemble."),
            (
                "timeline",
                [
                    {"date": when, "title": what, "text": f"<p>{how}</p>"}
                    for when, what, how in (
                        ("Mars", "La collecte", "Soixante-deux documents, beaucoup de doublons."),
                        ("Juin", "Le tri", "Un document est gardé si deux centres l’utilisent."),
                        ("Septembre", "La relecture", "Par ceux qui les remplissent."),
                        ("Novembre", "La mise en ligne", "Une page, et un contact par centre."),
                    )
                ],
            ),
            blocks.build_document_list("Pour commencer", "Fiche de recueil pour une réunion de concertation"),
            blocks.build_related_pages("boite-a-outils-3c", "concertation"),
        ],
    )  # fmt: skip
