"""The needs among which patients and relatives choose, and the services that meet them."""

from dataclasses import dataclass

from care.care_services.kinds import HOME_CARE, TRIAL


@dataclass(frozen=True)
class Need:
    """A heading of the directory, in everyday words. It only selects services, and never carries advice.

    Attributes:
        examples: Shown under the label, to help the visitor choose. Nothing is matched against them.
        care_types: Codes of the supportive cares that answer the need.
        kinds: Codes of the kinds of services that answer the need.
        is_common: Whether the leaflets and the cancer pages offer it too.
    """

    code: str
    label: str
    examples: str
    care_types: tuple[str, ...] = ()
    kinds: tuple[str, ...] = ()
    is_common: bool = True


CHEMOTHERAPY_AT_HOME = "chimio-domicile"
NEEDS_BY_CODE = {
    need.code: need
    for need in (
        Need(
            "parler",
            "Parler à quelqu’un",
            "Peur, tristesse, solitude, sommeil : psychologue, groupe de parole",
            ("psychologique", "groupe-parole"),
        ),
        Need(
            "fatigue",
            "Être moins fatigué",
            "Retrouver de l’énergie pendant et après les traitements",
            ("activite-physique", "hygiene-de-vie"),
        ),
        Need(
            "douleur",
            "Soulager une douleur",
            "Consultation de la douleur, hypnose",
            ("douleur", "hypnoanalgesie", "analgesie-intrathecale"),
        ),
        Need(
            "manger",
            "Mieux manger",
            "Perte d’appétit, de goût ou de poids : diététicien",
            ("dietetique-nutrition",),
        ),
        Need("bouger", "Bouger", "Sport adapté, marche, gym douce, yoga", ("activite-physique",)),
        Need(
            "image",
            "Cheveux, peau, image de soi",
            "Perruque, foulard, ongles, maquillage",
            ("socio-esthetique",),
        ),
        Need(
            "demarches",
            "Argent, droits, démarches",
            "Arrêt de travail, loyer, prêt, assurance, mutuelle",
            ("social",),
        ),
        Need(
            "transport",
            "Transport, hébergement",
            "Taxi, trajets, dormir près de l’hôpital",
            ("social",),
            is_common=False,
        ),
        Need(
            "quotidien",
            "Enfants, ménage, courses",
            "Garde d’enfants, aide à domicile",
            ("social", "acces-domicile"),
        ),
        Need("travail", "Travailler", "Reprise, temps partiel, reconversion", ("reprise-emploi", "social")),
        Need(
            "proches",
            "Aider un proche",
            "Du soutien pour vous, mari, femme ou parent : répit, parler aux enfants, deuil",
            ("soutien-proches",),
        ),
        Need(
            "rencontrer",
            "Rencontrer d’autres malades",
            "Associations, groupes de parole",
            ("groupe-parole",),
            kinds=("associations",),
        ),
        Need(
            "informer",
            "S’informer",
            "Lieux d’accueil, brochures, comités de la Ligue",
            kinds=("information",),
        ),
        Need("intimite", "Vie intime", "Sexualité, désir, vie de couple", ("sexualite",)),
        Need(
            "fertilite",
            "Avoir un enfant plus tard",
            "Conserver des ovocytes ou du sperme avant un traitement",
            ("preservation-fertilite",),
            kinds=("fertilite",),
        ),
        Need(
            "domicile",
            "Être soigné chez soi",
            "Hospitalisation à domicile (HAD), retour à la maison",
            ("acces-domicile",),
            kinds=(HOME_CARE,),
        ),
        Need(
            CHEMOTHERAPY_AT_HOME,
            "Chimiothérapie à domicile",
            "Les équipes autorisées à la donner chez vous",
            is_common=False,
        ),
        Need(
            "palliatifs",
            "Soins palliatifs, fin de vie",
            "Être soulagé et accompagné, à l’hôpital ou à domicile, finir sa vie à la maison",
            ("soins-palliatifs",),
            is_common=False,
        ),
        Need(
            "reeducation",
            "Rééducation, kiné",
            "Lymphœdème (bras gonflé) déjà vu par un médecin, cicatrice, raideur",
            ("reeducation",),
            is_common=False,
        ),
        Need(
            "tabac",
            "Arrêter le tabac ou l’alcool",
            "Arrêter de fumer : tabacologue, addictologue",
            ("sevrage",),
            is_common=False,
        ),
        Need("creer", "Créer", "Peinture, musique, écriture", ("art-therapie",), is_common=False),
        Need(
            "heredite",
            "Savoir si c’est héréditaire",
            "Plusieurs cancers dans la famille : consultation de génétique",
            kinds=("genetique",),
            is_common=False,
        ),
        Need(
            "second-avis",
            "Demander un autre avis",
            "Second avis, cancer rare, équipe spécialisée",
            kinds=("recours",),
            is_common=False,
        ),
        Need(
            "essai",
            "Participer à un essai",
            "Les essais cliniques de la région, par cancer",
            kinds=(TRIAL,),
            is_common=False,
        ),
        Need(
            "apprendre",
            "Gérer son traitement",
            "Ateliers d’éducation, comprimés à prendre chez soi",
            kinds=("education",),
            is_common=False,
        ),
        Need(
            "effets",
            "Supporter les traitements",
            "Ateliers et conseils sur les effets secondaires",
            ("dietetique-nutrition",),
            kinds=("education",),
            is_common=False,
        ),
    )
}
#: Tumour site code → the words that a patient looks for, where the site is named after a specialty.
EVERYDAY_SITE_LABELS = {
    "digestif": "Côlon, rectum, estomac, foie, pancréas, œsophage",
    "gynecologie": "Utérus, ovaire",
    "hematologie": "Sang (leucémie, lymphome, myélome)",
    "dermatologie": "Peau, mélanome",
    "neurologie": "Cerveau",
    "orl-cmf": "Bouche, gorge, nez (ORL)",
    "senologie": "Sein",
    "thorax": "Poumon, thorax",
    "urologie": "Prostate, rein, vessie, testicule",
    "endocrinien-tne": "Glandes, tumeurs neuroendocrines",
    "ophtalmologie": "Œil",
    "pediatrie": "Cancers de l’enfant",
    "primitif-inconnu": "Cancer d’origine inconnue",
    "polyvalente": "Plusieurs types de cancer",
    "moleculaire": "Selon les gènes de la tumeur",
}
