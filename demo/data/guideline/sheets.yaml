# The parts of the guideline that all have the same plan. Everything is invented.
protocols:
  - name: PARA seul
    use: Traitement adjuvant après 70 ans ou en cas de neuropathie, stade II à risque, entretien d’une maladie métastatique contrôlée. Une cure dure 21 jours ; le traitement adjuvant en compte huit.
    against: Déficit enzymatique complet, clairance inférieure à 30 mL/min, syndrome coronarien de moins de 6 mois, impossibilité de gérer seul ou avec une aide un traitement oral.
    steps:
      - J1 | Consultation et entretien pharmaceutique | Remise du plan de prise et du carnet
      - J1 à J14 | Paramécine, matin et soir | Dans les 30 minutes qui suivent le repas
      - J8 | Appel de l’infirmier | Transit, bouche, mains et pieds
      - J15 à J21 | Repos | Hémogramme et créatinine à J20
    checks: uracilémie et ECG avant la première cure
    home: Une prise oubliée ou vomie n’est pas remplacée. Les comprimés ne sont ni coupés ni écrasés. Le pharmacien ne délivre qu’une cure à la fois et reprend les comprimés restants. Un traitement par antivitamine K est signalé à l’oncologue avant la première prise.
  - name: PARAFIC
    use: Traitement adjuvant de référence du stade III, pendant quatre ou huit cures selon le risque. Une cure dure 21 jours. Une chambre implantable n’est pas indispensable pour quatre cures si les veines le permettent.
    against: Celles de la paramécine, neuropathie gênante préexistante, allergie à un sel de platine, allongement de l’intervalle QT. Une iléostomie fait préférer PROFIC.
    steps:
      - J1, 30 minutes avant | Prévention des nausées | Sétron et corticoïde
      - J1 | Fictiplatine en 2 heures | Dans 500 mL de glucose à 5 %
      - J1 au soir à J14 | Paramécine, matin et soir | Dans les 30 minutes qui suivent le repas
      - J15 à J21 | Repos | Hémogramme et créatinine à J20
    checks: recherche d’une neuropathie, kaliémie et magnésémie
    home: Le patient évite les boissons glacées et porte des gants par temps froid pendant 5 jours. Une sensation de gorge serrée au froid est impressionnante mais brève ; si elle s’accompagne d’une éruption ou d’un malaise, il appelle le 15.
  - name: PROFIC
    use: Traitement périopératoire des métastases hépatiques, première ligne métastatique, traitement adjuvant lorsque la voie orale est impossible. Une cure dure 14 jours, sur chambre implantable.
    against: Déficit enzymatique complet, neuropathie de grade 2 ou plus, infection en cours, bilirubine supérieure à trois fois la normale. La dernière cure a lieu au moins 4 semaines avant une hépatectomie.
    steps:
      - J1, 30 minutes avant | Prévention des nausées | Sétron et corticoïde
      - J1 | Fictiplatine en 2 heures | Vérifier le reflux avant de brancher
      - J1 à J3 | Prototaxine en 46 heures | Diffuseur portable, à domicile
      - J3 | Retrait du diffuseur | Rinçage pulsé par l’infirmier libéral
    checks: recherche d’une neuropathie et examen de la chambre implantable
    home: L’infirmier vérifie chaque jour que le diffuseur se vide et que le pansement est sec. Une douleur dans la poitrine impose de clamper la tubulure et d’appeler le 15. Le diffuseur usagé est éliminé dans le collecteur remis par l’hôpital.
  - name: PROFIC-E
    use: Première ligne des tumeurs sans mutation de RAS ni de BRAF, surtout du côlon gauche, ou lorsqu’une réponse rapide peut rendre les métastases opérables. Une cure dure 14 jours ; la résécabilité est réexaminée toutes les quatre cures.
    against: Celles de PROFIC, mutation de RAS ou statut inconnu, pneumopathie interstitielle, réaction sévère à une précédente perfusion d’essaimab.
    steps:
      - J1, 1 heure avant | Prémédication | Antihistaminique, sétron et corticoïde
      - J1 | Essaimab en 1 heure | En 2 heures la première fois, sous surveillance
      - J1 | Fictiplatine en 2 heures | Après rinçage de la ligne
      - J1 à J3 | Prototaxine en 46 heures | Diffuseur portable, à domicile
    checks: examen de la peau et des ongles, magnésémie et calcémie
    home: La prévention de l’éruption commence la veille de la première cure. Le patient applique un émollient matin et soir et se protège du soleil. Des crampes ou des palpitations font doser le magnésium sans attendre la cure suivante.
  - name: SIMU-E
    use: Tumeurs porteuses d’une mutation de BRAF, après une première ligne. Une cure dure 14 jours. Le traitement continue tant qu’il est efficace et supporté, avec un scanner toutes les 8 semaines.
    against: Hypertension non contrôlée, QT corrigé supérieur à 500 ms, insuffisance hépatique sévère, association à un inducteur enzymatique puissant.
    steps:
      - Avant J1 | Examen dermatologique | À refaire tous les 2 mois
      - J1 | Essaimab en 1 heure | Après un antihistaminique
      - Tous les jours | Simulafénib, en deux prises | À 12 heures d’intervalle
      - J15 de la première cure | ECG | Puis tous les 3 mois
    checks: pression artérielle, ionogramme et examen de la peau
    home: La pression artérielle est mesurée deux fois par semaine et notée dans le carnet. Le pamplemousse et le millepertuis sont exclus. Toute lésion cutanée nouvelle ou tout trouble de la vue est montré dans la semaine.
  - name: MODÉLI
    use: Première ligne des tumeurs dMMR métastatiques, statut confirmé par deux techniques. Une cure dure 21 jours, pendant 2 ans au plus. Une augmentation des lésions au premier scanner, chez un patient qui va mieux, est contrôlée à 6 semaines avant de conclure.
    against: Maladie auto-immune active, greffe d’organe, corticothérapie à forte dose. Ces situations sont discutées en RCP de recours avec le spécialiste concerné.
    steps:
      - Avant J1 | Bilan de référence | TSH, cortisol, glycémie, troponine, ECG
      - J1 | Modélixumab sous la peau | Cuisse ou abdomen, en alternant les côtés
      - J1 | Surveillance de 30 minutes | Aux deux premières injections
      - J10 | Appel de l’infirmier | Transit, souffle, fatigue, soif
    checks: TSH, glycémie et recherche d’un signe auto-immun
    home: Le patient porte une carte qui signale son immunothérapie. Une diarrhée, une toux ou une fatigue brutale peuvent être d’origine immunitaire, même plusieurs mois après l’arrêt. Le médecin traitant appelle l’oncologue avant de prescrire un corticoïde.
  - name: DÉMO
    use: Maladie qui progresse après les autres traitements, chez un patient dont l’indice de performance reste à 0 ou 1. Une cure dure 28 jours. Le bénéfice est modeste, et l’abstention est présentée comme un choix possible.
    against: Opération de moins de 4 semaines, plaie non cicatrisée, saignement récent, clairance inférieure à 30 mL/min, altération rapide de l’état général.
    steps:
      - J1 à J7 | Démotinib au palier −1 | Le matin, au cours d’un repas léger
      - J8 | Consultation | Pleine dose si la tolérance est bonne
      - J8 à J21 | Démotinib | Bilan hépatique à J15
      - J22 à J28 | Repos | Pesée et évaluation de la fatigue
    checks: pression artérielle, bandelette urinaire et poids
    home: Les effets indésirables surviennent surtout le premier mois, pendant lequel l’infirmier passe chaque semaine. Le traitement est arrêté si le patient reste alité plus de la moitié de la journée, et l’équipe de soins palliatifs en est prévenue.
side_effects:
  - name: Diarrhée
    about: Elle apparaît en général pendant la deuxième semaine. Le nombre de selles se compare au transit habituel depuis l’opération. Une coproculture est demandée en cas de fièvre ou d’antibiothérapie récente. Sous immunothérapie, toute diarrhée est une colite jusqu’à preuve du contraire.
    advice: Boire 2 litres par jour, dont des bouillons salés. Préférer le riz, les pâtes et les carottes cuites. Suspendre les laxatifs, et demander au médecin s’il faut interrompre un diurétique.
    grades:
      - Moins de 4 selles de plus par jour | Réhydratation orale, ralentisseur du transit
      - De 4 à 6 selles de plus, ou selles nocturnes | Ionogramme et créatinine sous 24 heures
      - 7 selles de plus, fièvre ou déshydratation | Hospitalisation le jour même
  - name: Nausées et vomissements
    about: La prévention est prescrite dès la première cure, car un échec favorise les nausées anticipées. Des vomissements qui commencent après le cinquième jour font chercher une autre cause, en particulier une occlusion, une hypercalcémie ou un effet de la morphine.
    advice: Fractionner les repas, manger tiède ou froid, boire entre les repas. Prendre le traitement préventif à l’heure prévue, même en l’absence de nausée.
    grades:
      - Appétit diminué, repas conservés | Antiémétique de secours
      - Repas réduits, sans perte de poids | Renforcer la prévention à la cure suivante
      - Boissons impossibles pendant 24 heures | Hydratation intraveineuse
  - name: Mucite et aphtes
    about: Un bilan dentaire précède le traitement lorsqu’il ne le retarde pas. La bouche est examinée à chaque visite. Une mucite sévère dès la première cure évoque un déficit enzymatique, et fait arrêter le traitement en urgence. Un antifongique n’est prescrit que si une mycose est visible.
    advice: Utiliser une brosse souple. Faire un bain de bouche au bicarbonate après chaque repas. Éviter les solutions alcoolisées, les épices et les aliments acides ou croquants.
    grades:
      - Rougeur, gêne légère | Bains de bouche six fois par jour
      - Ulcérations, alimentation possible | Antalgique, repas mixés, pesée hebdomadaire
      - Douleur qui empêche de manger | Hémogramme, hospitalisation
  - name: Neuropathie
    about: La forme aiguë, déclenchée par le froid, régresse en quelques jours. La forme chronique dépend de la dose cumulée de fictiplatine, et peut s’aggraver pendant 3 mois après l’arrêt. Aucun médicament ne la prévient. Elle est recherchée avant chaque cure, en demandant au patient de boutonner un vêtement.
    advice: Signaler des fourmillements qui durent d’une cure à l’autre. Examiner ses pieds chaque jour, vérifier la température de l’eau, retirer les tapis et éclairer le trajet de nuit.
    grades:
      - Fourmillements de moins de 7 jours | Protection contre le froid
      - Fourmillements permanents | Avis de l’oncologue avant la cure
      - Gêne pour écrire ou marcher | Arrêt définitif du fictiplatine, rééducation
  - name: Syndrome main-pied
    about: Il touche les paumes et les plantes, à partir de la deuxième cure de paramécine ou dès les premières semaines de démotinib. Des soins de pédicurie sont proposés avant le traitement. Une interruption précoce de quelques jours évite souvent un arrêt prolongé.
    advice: Appliquer une crème hydratante deux fois par jour. Porter des chaussures larges. Éviter l’eau très chaude, les longues marches et le bricolage sans gants.
    grades:
      - Rougeur sans douleur | Crème à l’urée
      - Douleur, œdème ou fissures | Dermocorticoïde, contrôle à 7 jours
      - Bulles, marche impossible | Pansements, avis dermatologique sous 48 heures
  - name: Éruption cutanée
    about: Sous essaimab, une folliculite du visage et du tronc apparaît dans les 3 premières semaines. La sécheresse et l’inflammation du pourtour des ongles sont plus tardives. Des bulles, une atteinte des muqueuses ou une fièvre ne sont pas habituelles et demandent un avis immédiat.
    advice: Se laver avec un produit sans savon. Se protéger du soleil. Ne pas utiliser de produit contre l’acné, et ne pas couper les ongles trop court.
    grades:
      - Moins de 10 % de la peau | Émollient, poursuite de la prévention
      - De 10 à 30 %, ou démangeaisons | Dermocorticoïde, contrôle à 14 jours
      - Plus de 30 %, ou surinfection | Prélèvement, avis dermatologique
  - name: Thrombopénie
    about: Les plaquettes baissent progressivement au fil des cures de fictiplatine. Une chute brutale dans les heures qui suivent la perfusion évoque un mécanisme immunitaire et interdit de la renouveler. Chez un patient sous anticoagulant, la conduite est fixée avec l’oncologue dès le premier résultat anormal.
    advice: Ne prendre ni aspirine ni anti-inflammatoire sans avis. Utiliser un rasoir électrique. Signaler des bleus spontanés, des points rouges sur les jambes ou un saignement des gencives.
    grades:
      - De 75 à 150 × 10^{9}/L | Contrôle avant la cure suivante
      - De 50 à 75 × 10^{9}/L | Hémogramme à 7 jours
      - Moins de 50 × 10^{9}/L | Avis le jour même ; urgence en cas de saignement
  - name: Fatigue
    about: C’est la plainte la plus fréquente, et la moins souvent notée. Elle est cotée de 0 à 10 à chaque visite. À partir de 4, on cherche une anémie, une dénutrition, une douleur, un trouble du sommeil ou une dépression. Sous immunothérapie, on dose aussi la TSH et le cortisol.
    advice: Sortir marcher chaque jour, limiter la sieste à 30 minutes, réserver les heures de forme à ce qui compte. Accepter une aide pour le ménage et les courses.
    grades:
      - Soulagée par le repos | Activité physique adaptée
      - Gêne pour les courses ou le travail | Bilan biologique, aide à domicile
      - Gêne pour la toilette | Consultation sous 48 heures
references:
  - Adénocarcinome du côlon, recommandation nationale
  - Localised colon cancer, a clinical practice guideline
  - Metastatic colon cancer, a consensus statement
  - Valeur des signes d’appel en médecine générale
  - Suites données à un test immunologique positif
  - Emergency presentation of colon cancer in a population registry
  - Number of biopsies and success of molecular testing
  - Synchronous tumours after an incomplete colonoscopy
  - Compte rendu structuré et nombre de ganglions examinés
  - Universal mismatch repair testing, a meta-analysis
  - Indications de la consultation d’oncogénétique digestive
  - Accuracy of computed tomography for staging
  - PET before resection of liver metastases, a randomised trial
  - Prognosis of T4 node-negative tumours
  - Nutrition préopératoire du patient dénutri
  - Effet de l’évaluation gériatrique sur la décision en RCP
  - Ce que le médecin traitant attend de la lettre de liaison
  - Nodal risk after endoscopic resection of T1 tumours
  - Laparoscopic or open colectomy, ten-year results
  - Enhanced recovery after colectomy, a systematic review
  - CRP et diagnostic précoce de la fistule anastomotique
  - Stent or stoma for left-sided obstruction
  - Adjuvant paramecine in high-risk stage II disease
  - Fictiplatine added to paramecine in stage III disease
  - Time to adjuvant chemotherapy and survival
  - Three or six months of PARAFIC, a non-inferiority trial
  - Adjuvant treatment after seventy, a pooled analysis
  - Relecture de la résécabilité en centre de recours
  - Perioperative PROFIC for resectable liver metastases
  - Prise en charge des métastases péritonéales isolées
  - Modelixumab in mismatch repair deficient tumours
  - Essaimab with PROFIC according to tumour side
  - Maintenance or treatment break after induction
  - Simulafenib and demotinib in previously treated patients
  - Harmoniser les adaptations de dose dans une région
  - Time to antibiotics in febrile neutropenia
  - Supervised exercise during adjuvant chemotherapy
  - Early palliative care in digestive cancers
  - Timing of recurrence after curative colectomy
  - Surveillance alternée ou hospitalière, un essai randomisé
