"""The text of the FAQ, the links and the press releases. Only the links are real."""

QUESTIONS = [
    ("Le réseau", [
        ("Le réseau soigne-t-il ?",
         "Non. Il aide ceux qui soignent à travailler ensemble. Pour un avis médical, "
         "adressez-vous à votre médecin ou à l’établissement qui vous suit."),
        ("Qui peut adhérer ?",
         "Des personnes morales : établissements, centres de coordination, unions de professionnels, "
         "associations d’usagers. La page « Adhérents » montre les membres et la façon de le devenir."),
        ("Qui finance le réseau ?",
         "Des subventions et les cotisations de ses membres. La page « Qui nous finance » donne les "
         "financeurs et les montants."),
    ]),
    ("Patients et proches", [
        ("Comment trouver un établissement autorisé près de chez moi ?",
         "La carte des adhérents montre les établissements membres, département par département."),
        ("Qu’est-ce qu’une réunion de concertation pluridisciplinaire ?",
         "Des médecins de plusieurs spécialités y discutent d’un dossier et proposent une "
         "prise en charge. C’est votre médecin qui en parle ensuite avec vous."),
        ("Puis-je vous envoyer mon dossier ?",
         "Non, et n’écrivez pas d’information de santé dans nos formulaires. Le réseau ne reçoit "
         "pas de dossier de patient."),
        ("À qui parler quand on ne sait plus ?",
         "À l’équipe qui vous suit ou à une association : les liens utiles donnent des adresses."),
    ]),
    ("Professionnels", [
        ("Comment proposer un référentiel à relire ?",
         "Par le groupe de travail de la spécialité, dont la page donne les animateurs."),
        ("Comment rejoindre un groupe de travail ?",
         "Écrivez au réseau par le formulaire de contact. Chacun déclare ses liens d’intérêts avant de "
         "participer."),
        ("Comment mettre à jour la fiche de mon établissement ?",
         "Le représentant de l’établissement propose la correction depuis « Mon espace »."),
    ]),
]  # fmt: skip

LINKS = [
    ("Comprendre la maladie", [
        ("Institut national du cancer", "https://www.cancer.fr/", "Institut national du cancer",
         "L’agence de l’État : guides, dépistage, droits."),
        ("Santé.fr", "https://www.sante.fr/", "Ministère de la Santé", "Information, annuaire."),
    ]),
    ("Être accompagné", [
        ("La Ligue contre le cancer", "https://www.ligue-cancer.net/", "La Ligue contre le cancer",
         "Comités départementaux, soutien, aides."),
        ("Mes droits à l’assurance maladie", "https://www.ameli.fr/", "Assurance Maladie",
         "Affection de longue durée, arrêts, transports."),
    ]),
    ("Pour les professionnels", [
        ("Haute Autorité de santé", "https://www.has-sante.fr/", "Haute Autorité de santé",
         "Recommandations et guides de parcours."),
        ("Base de données publique des médicaments", "https://base-donnees-publique.medicaments.gouv.fr/",
         "Ministère de la Santé, ANSM, HAS, Uncam", "Notices et résumés des caractéristiques."),
    ]),
]  # fmt: skip

RELEASES = [
    ((2024, 10, 1), "Octobre rose : trente rendez-vous dans la région",
     "Les actions annoncées par les membres, et un contact par département."),
    ((2025, 6, 20), "L’assemblée générale réunie à Carcassonne",
     "Rapport d’activité, comptes, élections : l’essentiel en une page."),
    ((2026, 3, 2), "Mars bleu : le réseau relaie la mobilisation",
     "Où se renseigner, et qui peut en parler."),
]  # fmt: skip
