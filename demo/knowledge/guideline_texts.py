"""The text of twelve fictitious guidelines.

They only show what a guideline looks like: none is medical advice.
"""

from dataclasses import dataclass
from datetime import date

from demo.cms.site.pages import blocks
from demo.cms.site.pages.text import build_paragraph, build_tip


@dataclass(frozen=True)
class Text:
    """The content of a guideline.

    Attributes:
        group: The code of both the working group and the tumour site.
        cases: A standard case, a case to discuss and a referral case.
        tree: The title of a decision tree, then the lines of its outline.
    """

    group: str
    title: str
    derivation: str
    introduction: str
    sections: tuple
    cases: tuple
    patient: str
    tree: tuple = ()
    validated_on: date | None = None
    state: str = "published"
    earlier: date | None = None


#: Its recommendations come from a Word file (word_guideline.py).
FULL_SIZE = Text(
    "digestif", "Adénocarcinome du côlon : du diagnostic à la surveillance", "adapted",
    "Bilan, chirurgie, chimiothérapie, effets indésirables et calendrier de surveillance.", (),
    ("Stade I, ou stade III à faible risque", "Stade II, stade IV, patient fragile",
     "Métastases du péritoine, syndrome de Lynch"),
    "Le traitement commence le plus souvent par une opération, parfois suivie d’une chimiothérapie. Votre "
    "médecin traitant et l’hôpital vous suivent ensuite pendant cinq ans.",
    validated_on=date(2026, 9, 15),
)  # fmt: skip
TEXTS = [
    Text("digestif", "Bilan avant chirurgie du rectum", "adapted",
         "Les examens à réunir avant la réunion de concertation, et qui les demande.",
         (("Avant la réunion",
           "Le compte rendu d’anatomopathologie, l’imagerie de référence et l’état général sont joints à la "
           "fiche. Une pièce manquante reporte le dossier d’une semaine, sauf urgence."),
          ("Après la réunion",
           "La proposition est remise au patient lors d’une consultation dédiée, avec son médecin traitant "
           "en copie.")),
         ("Lésion limitée, bilan complet", "Lésion étendue, réponse au traitement à évaluer",
          "Reprise après une première opération"),
         "Avant de vous proposer un traitement, plusieurs médecins examinent ensemble votre dossier. Ce "
         "texte dit quels examens ils attendent, pour que vous ne les passiez pas deux fois.",
         tree=("Quand présenter le dossier ?",
               "La biopsie confirme-t-elle un cancer ?",
               "- Non -> Refaire les biopsies sous quinze jours.",
               "- Oui -> L’IRM pelvienne et le scanner sont-ils faits ?",
               "-- Oui -> Inscrire le dossier à la prochaine RCP. -> [Après la RCP]",
               "-- Non -> Les demander, et réserver la RCP qui les suit. -> [Après la RCP]",
               "[Après la RCP]",
               "Envoyer l’avis au médecin traitant."),
         validated_on=date(2026, 2, 10), earlier=date(2024, 1, 16)),
    Text("gynecologie", "Délais de prise en charge après un dépistage", "regional",
         "Les délais que les établissements du réseau se fixent, et comment les mesurer.",
         (("Les délais",
           "Chaque étape a un délai cible, compté en jours ouvrés. Un délai dépassé n’est pas une faute : il "
           "se note, et se discute en réunion."),
          ("Qui prévient qui",
           "Le secrétariat qui reçoit le résultat prévient le médecin demandeur le jour même, et note "
           "l’appel.")),
         ("Résultat attendu, délai tenu", "Délai dépassé de plus d’une semaine",
          "Patiente suivie dans deux régions"),
         "Après un dépistage, l’attente est difficile. Les établissements du réseau s’engagent sur des "
         "délais : ce texte dit lesquels, et qui appeler s’ils ne sont pas tenus.",
         validated_on=date(2024, 9, 17)),
    Text("hematologie", "Surveillance à distance entre deux cures", "adapted",
         "Ce qui se surveille à domicile, par qui, et quand revenir.",
         (("À domicile",
           "L’infirmier relève les signes de la liste et les transmet par la messagerie sécurisée. Un signe "
           "rouge appelle un appel le jour même."),
          ("Le retour à l’hôpital",
           "Le service garde chaque jour une place d’accueil. Le patient en connaît le numéro direct.")),
         ("Surveillance sans signe", "Deux signes orange la même semaine", "Inclusion dans un essai"),
         "Entre deux cures, une infirmière suit vos symptômes avec vous. Ce texte explique ce qu’elle note "
         "et ce qui doit vous faire appeler sans attendre.",
         tree=("Que faire devant un signe ?",
               "Le patient a-t-il de la fièvre, ou saigne-t-il ?",
               "- Oui -> Appeler le service sans attendre.",
               "- Non -> Peut-il boire et s’alimenter ?",
               "-- Oui -> Noter le signe, et en parler lors de la visite.",
               "-- Non -> Appeler le service dans la journée."),
         validated_on=date(2025, 11, 4)),
    Text("dermatologie", "Photographies transmises pour avis", "regional",
         "Comment transmettre une photographie pour un avis, et ce qu’elle ne remplace pas.",
         (("La photographie",
           "Deux vues, une échelle, un fond neutre. Le visage n’est montré que s’il le faut."),
          ("L’avis", "Il est rendu sous trois jours ouvrés, dans le dossier communicant.")),
         ("Lésion isolée", "Lésions multiples", "Avis d’un centre de recours"),
         "Votre médecin peut demander un avis à partir d’une photographie. Ce texte disait comment ; il est "
         "retiré.",
         validated_on=date(2023, 5, 16), state="withdrawn"),
    Text("neurologie", "Organisation de l’avis neurochirurgical", "interregional",
         "Qui joint qui, de jour comme de nuit, et avec quelles images.",
         (("La demande",
           "Un seul numéro, tenu par les deux équipes à tour de rôle. Les images passent par le dossier "
           "communicant avant l’appel."),
          ("La réponse", "Elle est donnée oralement, puis écrite dans le dossier sous vingt-quatre heures.")),
         ("Demande programmée", "Demande de nuit", "Situation sans précédent dans la région"),
         "Quand l’avis d’un neurochirurgien est nécessaire, votre médecin le demande pour vous. Ce texte "
         "organise cette demande.",
         tree=("À qui s’adresser ?",
               "La conscience ou un déficit s’aggravent-ils ?",
               "- Oui -> Appeler le 15, puis la garde.",
               "- Non -> L’IRM est-elle faite ?",
               "-- Oui -> Inscrire le dossier à la prochaine RCP.",
               "-- Non -> La demander sous huit jours."),
         state="external_review"),
    Text("orl-cmf", "Consultation d’annonce et orthophonie", "adapted",
         "La place de l’orthophoniste dès la consultation d’annonce.",
         (("Avant le traitement",
           "Un premier entretien est proposé à chaque patient, dans la semaine de l’annonce."),),
         ("Annonce programmée", "Annonce en urgence", "Situation rare"), "", state="drafting"),
    Text("sarcome", "Adresser un patient au centre de référence", "interregional",
         "Quand et comment adresser un dossier au centre de référence, sans perdre de temps.",
         (("Le bon moment",
           "Avant tout geste, chaque fois que le doute existe. Un geste fait trop tôt ne se rattrape pas "
           "toujours."),
          ("Le dossier",
           "Une fiche d’une page, les images, et le nom du médecin qui suivra le patient au retour.")),
         ("Doute levé par l’imagerie", "Doute qui persiste", "Tout dossier confirmé"),
         "Certaines maladies sont rares : un centre spécialisé donne alors son avis. Ce texte dit comment "
         "votre dossier y parvient, et qui vous répond.",
         tree=("Faut-il adresser le dossier ?",
               "La masse est-elle profonde, ou de plus de 5 cm ?",
               "- Oui -> IRM, puis avis du centre avant tout geste.",
               "- Non -> A-t-elle grossi ?",
               "-- Oui -> IRM, puis avis du centre avant tout geste.",
               "-- Non -> Échographie de contrôle à trois mois."),
         validated_on=date(2025, 3, 18)),
    Text("senologie", "Surveillance alternée après un cancer du sein", "adopted",
         "Qui voit la patiente, à quel rythme, et comment l’information circule.",
         (),  # The text is in get_showcase_blocks.
         ("Suivi sans événement", "Signe nouveau entre deux visites", "Demande d’un deuxième avis"),
         "Après le traitement, votre médecin et l’hôpital vous suivent chacun à leur tour. Ce texte donne le "
         "calendrier et dit à qui parler de ce qui change.",
         tree=("Qui appeler entre deux visites ?",
               "Que signale la patiente ?",
               "- Une masse ou une rougeur du sein -> Consultation du sénologue sous huit jours.",
               "- Une douleur osseuse -> Dure-t-elle depuis plus de trois semaines ?",
               "-- Oui -> Appeler l’oncologue, qui choisit l’imagerie.",
               "-- Non -> Traiter, et revoir dans quinze jours.",
               "- Un gros bras -> Écho-doppler, puis kinésithérapie."),
         validated_on=date(2026, 5, 12)),
    Text("thorax", "Parcours du nodule découvert par hasard", "adapted",
         "De l’image fortuite à la décision : qui fait quoi, et dans quel ordre.",
         (("La découverte",
           "Le radiologue prévient le médecin demandeur et inscrit l’image au registre du réseau."),
          ("La suite",
           "Le pneumologue fixe la date du contrôle. Si personne ne l’a fait sous quinze jours, le registre "
           "le rappelle.")),
         ("Nodule stable", "Nodule qui change", "Nodules multiples chez un patient fragile"),
         "Une image a été découverte par hasard, lors d’un examen fait pour autre chose. Le plus souvent ce "
         "n’est rien ; ce texte dit comment elle est surveillée.",
         tree=("Faut-il un avis ?",
               "Le nodule figure-t-il sur un examen antérieur ?",
               "- Non -> Avis du pneumologue sous quinze jours.",
               "- Oui -> A-t-il changé ?",
               "-- Oui -> En discuter en RCP.",
               "-- Non -> Poursuivre le suivi convenu."),
         validated_on=date(2025, 10, 15), state="under_revision"),
    Text("thyroide", "Information avant un traitement par iode", "adopted",
         "Ce qui est expliqué au patient, par qui, et ce qu’il emporte.",
         (("L’entretien",
           "Vingt minutes, avec un proche si le patient le souhaite. Une fiche lui est remise ; on s’assure "
           "qu’elle est comprise."),),
         ("Information programmée", "Patient qui vit avec un jeune enfant", "Barrière de la langue"),
         "Avant ce traitement, un entretien vous est proposé. Vous pouvez y venir accompagné.",
         state="internal_review"),
    Text("urologie", "Décision partagée : les documents à remettre", "regional",
         "Les documents que le patient emporte quand plusieurs choix sont possibles.",
         (("Quand plusieurs choix existent",
           "Le médecin les présente tous, avec ce que l’on sait et ce que l’on ne sait pas. Il laisse le "
           "temps de réfléchir."),
          ("Les documents",
           "Un tableau d’une page, écrit avec des patients, compare les choix. Il est remis avant la seconde "
           "consultation.")),
         ("Un seul choix raisonnable", "Plusieurs choix équivalents", "Patient qui demande un deuxième avis"),
         "Il arrive que plusieurs traitements se valent. Vous avez alors le temps de choisir : ce texte dit "
         "quels documents vous aident, et qui répond à vos questions.",
         tree=("Y a-t-il un choix à faire ?",
               "La RCP propose-t-elle plusieurs traitements ?",
               "- Non -> Expliquer la proposition.",
               "- Oui -> Le patient souhaite-t-il choisir ?",
               "-- Oui -> Remettre le tableau, et le revoir sous quinze jours.",
               "-- Non -> Lui en recommander un, en disant pourquoi."),
         validated_on=date(2026, 6, 23)),
    FULL_SIZE,
]  # fmt: skip


def get_showcase_blocks(pictures):
    """Return the recommendations of the breast guideline."""
    return [
        build_tip(
            "L’essentiel",
            "Un examen clinique tous les six mois et une mammographie par an, pendant cinq ans. Le médecin "
            "traitant et l’équipe de cancérologie reçoivent la patiente à "
            "tour de rôle. Elle connaît son calendrier et le numéro à appeler. Au moindre doute, "
            "l’établissement la revoit sans attendre la date prévue.",
        ),
        build_paragraph(
            "<h2>À qui la proposer</h2><p>La surveillance alternée évite des trajets et redonne sa place au "
            "médecin qui connaît le mieux la patiente. Elle est proposée à la consultation de fin de "
            "traitement, lorsque trois conditions sont réunies :</p><ul><li>la réunion de concertation a "
            "donné son accord ;</li><li>le médecin traitant accepte d’y prendre part ;</li><li>la patiente "
            "le souhaite, après avoir eu le temps d’y réfléchir.</li></ul><p>Elle peut changer d’avis à tout "
            "moment, sans avoir à se justifier.</p>"
        ),
        blocks.build_picture(
            pictures["consultation"], "Le calendrier se remplit avec la patiente, qui l’emporte."
        ),
        build_paragraph(
            "<h2>Qui fait quoi</h2><p>Chacun note sa visite dans le dossier partagé, et lit celle de son "
            "confrère avant de recevoir la patiente. Les examens sont fixés pour chacune par son "
            "oncologue.</p>"
        ),
        blocks.build_table(
            "Le calendrier, à compter de la fin des traitements",
            ("Quand", "Avec qui", "Examens"),
            ("À 6 mois", "L’oncologue", "Examen clinique, mammographie et échographie de référence"),
            ("À 12 mois, puis tous les ans", "Le médecin traitant", "Examen des seins et des aisselles"),
            ("À 18 mois, puis tous les ans", "L’équipe de cancérologie", "Examen clinique, mammographie"),
            ("Après 5 ans", "Le médecin traitant", "Examen clinique et mammographie, une fois par an"),
        ),
        build_paragraph(
            "<h2>Prendre des nouvelles de tout le reste</h2><p>La fatigue, le sommeil, le moral, la vie "
            "intime et le travail sont rarement abordés si personne ne pose la question. Chaque visite leur "
            "réserve un moment, et se termine si besoin par une adresse près du domicile.</p>"
            "<h2>Revenir vers l’établissement</h2><p>Un signe nouveau ou une inquiétude suffit. Le médecin "
            "traitant appelle la ligne directe inscrite sur le calendrier ; le service propose un "
            "rendez-vous, puis le tient informé. Si une visite est manquée, l’infirmière rappelle la "
            "patiente.</p>"
        ),
    ]


METHOD = (
    "<p>Le groupe de travail a réuni les recommandations existantes, puis rédigé ce texte en trois réunions. "
    "Chaque phrase qui engage une pratique cite sa source ou dit qu’elle est un accord du groupe.</p>"
)
UPDATE = (
    "<p>Le texte est revu tous les deux ans, et plus tôt si une recommandation change. Le "
    "groupe en décide ; la coordination des référentiels tient l’échéance.</p>"
)
CRITERIA = (
    ("Dossiers présentés avec toutes les pièces", "95 %", "Fiches de réunion"),
    ("Propositions remises au patient sous sept jours", "90 %", "Audit de vingt dossiers"),
)
SOURCES = (
    ("Organiser le parcours : recommandation nationale", "national", "Institut d’exemple", 2024),
    ("Shared care between hospital and primary care", "international", "Société savante d’exemple", 2023),
    ("Ce que les patients attendent de leur suivi", "article", "Dupont et Durand", 2022),
)
