"""The needs among which patients and relatives choose, and the services that meet them."""

from dataclasses import dataclass

from care.care_services.kinds import COORDINATION, HOME_CARE


@dataclass(frozen=True)
class Need:
    """A heading of the directory, in everyday words. It only selects services, and never carries advice.

    Attributes:
        examples: Shown under the label, to help the visitor choose, and in the results of the site search.
        care_types: Codes of the supportive cares that answer the need.
        kinds: Codes of the kinds of services that answer the need.
        is_common: Whether the leaflets and the cancer pages offer it too.
        keywords: Its other names for the site search, which never shows them: the trouble in everyday and in
            medical words, the professionals, and the schemes. No sign of an emergency belongs here.
    """

    code: str
    label: str
    examples: str
    care_types: tuple[str, ...] = ()
    kinds: tuple[str, ...] = ()
    is_common: bool = True
    keywords: str = ""


@dataclass(frozen=True)
class NeedGroup:
    """A few related needs. The groups are few enough to fit on the first screen of a phone."""

    label: str
    codes: tuple[str, ...]

    @property
    def needs(self) -> list[Need]:
        return [NEEDS_BY_CODE[code] for code in self.codes]


CHEMOTHERAPY_AT_HOME = "chimio-domicile"
#: No service meets this need: it leads to the finder of clinical trials.
TRIAL = "essai"
NEEDS_BY_CODE = {
    need.code: need
    for need in (
        Need(
            "parler",
            "Parler à quelqu’un",
            "Peur, tristesse, solitude, sommeil : psychologue, groupe de parole",
            ("psychologique", "groupe-parole"),
            keywords="angoisse, anxiété, stress, déprime, dépression, moral, pleurer, triste, seul, "
            "insomnie, dormir, écoute, soutien psychologique, psy, psychiatre, psycho-oncologie, sophrologie",
        ),
        Need(
            "fatigue",
            "Être moins fatigué",
            "Retrouver de l’énergie pendant et après les traitements",
            ("activite-physique", "hygiene-de-vie"),
            keywords="fatigue, épuisé, épuisement, asthénie, faiblesse, forces, repos",
        ),
        Need(
            "douleur",
            "Soulager une douleur",
            "Consultation de la douleur, hypnose",
            ("douleur", "hypnoanalgesie", "analgesie-intrathecale"),
            keywords="avoir mal, souffrir, souffrance, douloureux, antidouleur, antalgique, morphine, "
            "neuropathie, algologue, acupuncture",
        ),
        Need(
            "manger",
            "Mieux manger",
            "Perte d’appétit, de goût ou de poids : diététicien",
            ("dietetique-nutrition",),
            keywords="alimentation, nutrition, dénutrition, nourriture, repas, aliments, régime, jeûne, "
            "faim, maigrir, amaigrissement, grossir, kilos, avaler, compléments alimentaires, nutritionniste",
        ),
        Need(
            "bouger",
            "Bouger",
            "Sport adapté, marche, gym douce, yoga",
            ("activite-physique",),
            keywords="activité physique adaptée, APA, exercice, gymnastique, natation, piscine, vélo, "
            "courir, muscles",
        ),
        Need(
            "image",
            "Cheveux, peau, image de soi",
            "Perruque, foulard, ongles, maquillage",
            ("socio-esthetique",),
            keywords="chute des cheveux, alopécie, chauve, prothèse capillaire, turban, cils, sourcils, "
            "coiffeur, prothèse mammaire, lingerie, beauté, esthéticienne, socio-esthétique",
        ),
        Need(
            "demarches",
            "Argent, droits, démarches",
            "Arrêt de travail, loyer, prêt, assurance, mutuelle",
            ("social",),
            keywords="aides financières, payer, factures, dettes, revenus, salaire, frais, coût, "
            "remboursement, reste à charge, indemnités journalières, invalidité, allocation, ALD, MDPH, "
            "Sécurité sociale, CPAM, banque, crédit, emprunter, droit à l’oubli, AERAS, assistante sociale",
        ),
        Need(
            "transport",
            "Transport, hébergement",
            "Taxi, trajets, dormir près de l’hôpital",
            ("social",),
            is_common=False,
            keywords="ambulance, VSL, voiture, conduire, train, déplacement, bon de transport, frais de "
            "route, logement, loger, hôtel, maison d’accueil",
        ),
        Need(
            "quotidien",
            "Enfants, ménage, courses",
            "Garde d’enfants, aide à domicile",
            ("social", "acces-domicile"),
            keywords="aide ménagère, auxiliaire de vie, portage des repas, cuisine, linge, garder, nounou, "
            "crèche, vie quotidienne",
        ),
        Need(
            "travail",
            "Travailler",
            "Reprise, temps partiel, reconversion",
            ("reprise-emploi", "social"),
            keywords="travail, emploi, employeur, patron, collègues, métier, reprendre, mi-temps "
            "thérapeutique, médecin du travail, aménagement de poste, licenciement, chômage, RQTH",
        ),
        Need(
            "proches",
            "Aider un proche",
            "Du soutien pour vous, mari, femme ou parent : répit, parler aux enfants, deuil",
            ("soutien-proches",),
            kinds=(COORDINATION,),
            keywords="aidant, entourage, famille, conjoint, époux, épouse, compagnon, père, mère, frère, "
            "sœur, accompagner, soutenir, congé de proche aidant, décès",
        ),
        Need(
            "rencontrer",
            "Rencontrer d’autres malades",
            "Associations, groupes de parole",
            ("groupe-parole",),
            kinds=("associations",),
            keywords="association de patients, échanger, discuter, partager, témoignages, entraide, forum, "
            "bénévoles, patient partenaire, pair-aidant",
        ),
        Need(
            "informer",
            "S’informer",
            "Lieux d’accueil, brochures, comités de la Ligue",
            kinds=("information",),
            keywords="information, se renseigner, documentation, comprendre, espace de rencontre et "
            "d’information, ERI, Ligue contre le cancer",
        ),
        Need(
            "intimite",
            "Vie intime",
            "Sexualité, désir, vie de couple",
            ("sexualite",),
            keywords="sexe, rapports sexuels, faire l’amour, libido, érection, impuissance, sécheresse "
            "vaginale, intimité, sexologue, oncosexologie",
        ),
        Need(
            "fertilite",
            "Avoir un enfant plus tard",
            "Conserver des ovocytes ou du sperme avant un traitement",
            ("preservation-fertilite",),
            kinds=("fertilite",),
            keywords="fertilité, stérilité, infertilité, stérile, grossesse, enceinte, bébé, congeler, "
            "ovules, spermatozoïdes, CECOS, PMA, oncofertilité",
        ),
        Need(
            "domicile",
            "Être soigné chez soi",
            "Hospitalisation à domicile (HAD), retour à la maison",
            ("acces-domicile",),
            kinds=(HOME_CARE,),
            keywords="soins à domicile, chez moi, rentrer, sortie de l’hôpital, infirmière, perfusion, "
            "pansements, lit médicalisé",
        ),
        Need(
            "coordination",
            "Organiser les soins et les aides",
            "Situation complexe, personne âgée ou isolée : le dispositif d’appui à la coordination (DAC)",
            kinds=(COORDINATION,),
            is_common=False,
            keywords="coordonner, coordinateur, maintien à domicile, perte d’autonomie, isolement, "
            "réseau de santé, plateforme territoriale d’appui, PTA, MAIA",
        ),
        Need(
            CHEMOTHERAPY_AT_HOME,
            "Chimiothérapie à domicile",
            "Les équipes autorisées à la donner chez vous",
            is_common=False,
            keywords="chimio à la maison, chez moi, chez soi, perfusion, injection, HAD",
        ),
        Need(
            "palliatifs",
            "Soins palliatifs, fin de vie",
            "Être soulagé et accompagné, à l’hôpital ou à domicile, finir sa vie à la maison",
            ("soins-palliatifs",),
            is_common=False,
            keywords="mourir, mort, incurable, phase terminale, arrêt des traitements, soins de confort, "
            "sédation, directives anticipées, personne de confiance, équipe mobile, USP",
        ),
        Need(
            "reeducation",
            "Rééducation, kiné",
            "Lymphœdème (bras gonflé) déjà vu par un médecin, cicatrice, raideur",
            ("reeducation",),
            is_common=False,
            keywords="kinésithérapeute, réadaptation, drainage lymphatique, œdème, gros bras, manchon, "
            "massage, périnée, incontinence, orthophoniste, ergothérapeute",
        ),
        Need(
            "tabac",
            "Arrêter le tabac ou l’alcool",
            "Arrêter de fumer : tabacologue, addictologue",
            ("sevrage",),
            is_common=False,
            keywords="cigarette, fumeur, vapoter, nicotine, boire, cannabis, sevrage, addiction, dépendance",
        ),
        Need(
            "creer",
            "Créer",
            "Peinture, musique, écriture",
            ("art-therapie",),
            is_common=False,
            keywords="art-thérapie, musicothérapie, ateliers créatifs, dessin, chant, danse, théâtre, "
            "loisirs",
        ),
        Need(
            "heredite",
            "Savoir si c’est héréditaire",
            "Plusieurs cancers dans la famille : consultation de génétique",
            kinds=("genetique",),
            is_common=False,
            keywords="hérédité, oncogénétique, test génétique, gène, mutation, prédisposition, antécédents "
            "familiaux, transmettre, BRCA, Lynch",
        ),
        Need(
            "second-avis",
            "Demander un autre avis",
            "Second avis, cancer rare, équipe spécialisée",
            kinds=("recours",),
            is_common=False,
            keywords="deuxième avis, autre médecin, changer de médecin, cancérologue, oncologue, "
            "spécialiste, expert, centre de référence, recours",
        ),
        Need(
            TRIAL,
            "Participer à un essai",
            "Les essais cliniques de la région, par cancer",
            is_common=False,
            keywords="essai thérapeutique, recherche clinique, étude, protocole, inclusion, traitement "
            "expérimental, nouveau traitement, innovation",
        ),
        Need(
            "apprendre",
            "Gérer son traitement",
            "Ateliers d’éducation, comprimés à prendre chez soi",
            kinds=("education",),
            is_common=False,
            keywords="éducation thérapeutique, ETP, observance, chimiothérapie orale, cachets, pilulier",
        ),
        Need(
            "effets",
            "Supporter les traitements",
            "Ateliers et conseils sur les effets secondaires",
            ("dietetique-nutrition",),
            kinds=("education",),
            is_common=False,
            keywords="effets indésirables, chimio, chimiothérapie, radiothérapie, nausées, vomir, "
            "vomissements, diarrhée, constipation, aphtes, bouche sèche, fourmillements, bouffées de chaleur",
        ),
    )
}
NEED_GROUPS = (
    NeedGroup("Moral, proches, rencontres", ("parler", "proches", "rencontrer", "creer")),
    NeedGroup(
        "Douleur, fatigue, corps",
        ("douleur", "fatigue", "manger", "bouger", "image", "reeducation", "tabac"),
    ),
    NeedGroup("Argent, travail, quotidien", ("demarches", "travail", "transport", "quotidien")),
    NeedGroup(
        "Soins à domicile, fin de vie", ("domicile", "coordination", CHEMOTHERAPY_AT_HOME, "palliatifs")
    ),
    NeedGroup("Traitements, information", ("effets", "apprendre", "second-avis", "essai", "informer")),
    NeedGroup("Sexualité, fertilité, hérédité", ("intimite", "fertilite", "heredite")),
)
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
