"""The text of the fictitious drug sheets. None of it is true of any medicine."""

#: Side effect → (name, advice for patients, advice for professionals).
EFFECTS = {
    "rash": (
        "Éruption sur la peau",
        "Hydratez la peau chaque jour et protégez-la du soleil. Appelez si l’éruption s’étend ou fait mal.",
        "Grade 1-2 : soins locaux. Grade 3 : suspendre, avis dermatologique.",
    ),
    "diarrhoea": (
        "Diarrhée",
        "Buvez souvent, par petites quantités. Appelez au-delà de quatre selles de plus par jour.",
        "Grade 2 persistant : suspendre jusqu’au retour au grade 1.",
    ),
    "fever": (
        "Fièvre",
        "Au-dessus de 38,5 °C, appelez sans attendre, de jour comme de nuit.",
        "Bilan infectieux le jour même ; reporter l’administration.",
    ),
    "fatigue": (
        "Fatigue",
        "Gardez une activité douce, fractionnez les efforts, et parlez-en à la consultation.",
        "Chercher une anémie ou une hypothyroïdie ; proposer une activité physique adaptée.",
    ),
    "nausea": (
        "Nausées",
        "Mangez peu et souvent. Prenez le traitement prescrit contre les nausées avant qu’elles viennent.",
        "Prévention systématique au premier cycle.",
    ),
    "numbness": (
        "Fourmillements des mains et des pieds",
        "Évitez le froid et les objets brûlants. Signalez-les dès qu’ils gênent un geste quotidien.",
        "Grade 2 : réduire la dose d’un palier.",
    ),
    "flushes": (
        "Bouffées de chaleur",
        "Portez plusieurs couches légères, aérez la chambre.",
        "Information préalable ; pas d’ajustement de dose.",
    ),
    "injection": (
        "Rougeur au point d’injection",
        "Changez de côté à chaque fois. Un linge frais soulage.",
        "Alterner les sites ; surveiller trente minutes la première fois.",
    ),
    "handfoot": (
        "Rougeur et douleur des mains et des pieds",
        "Crème hydratante deux fois par jour, chaussures souples. Appelez si la peau pèle ou fait mal.",
        "Grade 2 : suspendre, reprendre au palier inférieur.",
    ),
    "pressure": (
        "Tension trop élevée",
        "Mesurez-la deux fois par semaine et notez les chiffres dans votre carnet.",
        "Traiter avant de débuter ; mesure hebdomadaire pendant deux mois.",
    ),
    "redness": (
        "Peau rouge à l’endroit de l’application",
        "C’est attendu. Espacez les applications si cela brûle, et parlez-en.",
        "Repos de trois jours puis reprise.",
    ),
}


def get_sheet_summary(drug, variant):
    if variant == "patients":
        return f"Comprendre {drug.name}, le prendre, et savoir quand appeler."
    return f"{drug.name}, {drug.kind.lower()} : administration, surveillance, conduite à tenir."


def get_sheet_sections(drug, variant):
    """Return (kind, HTML) for each section of a drug sheet, in order."""
    return _get_patient_sections(drug) if variant == "patients" else _get_professional_sections(drug)


def _get_patient_sections(drug):
    effects = "".join(f"<h3>{EFFECTS[key][0]}</h3><p>{EFFECTS[key][1]}</p>" for key in drug.effects)
    forgotten = (
        "<p>Vous avez oublié une prise ? Ne doublez pas la suivante : continuez à l’heure habituelle.</p>"
        if drug.route == "oral"
        else "<p>Un rendez-vous manqué ? Appelez le service pour en fixer un autre.</p>"
    )
    return [
        (
            "purpose",
            f"<p>{drug.name} freine le développement de la maladie. Votre médecin vous l’a prescrit après "
            "avoir discuté de votre dossier avec ses collègues.</p>",
        ),
        ("taking", f"<p>Le rythme habituel : {drug.rhythm}.</p>{forgotten}"),
        ("side_effects", effects),
        (
            "interactions",
            "<ul><li>Dites à votre pharmacien tout ce que vous prenez, plantes comprises.</li>"
            "<li>Demandez avant de prendre un médicament sans ordonnance.</li></ul>",
        ),
        ("monitoring", "<p>Une prise de sang avant chaque cycle, une consultation par mois.</p>"),
    ]


def _get_professional_sections(drug):
    effects = "".join(f"<h3>{EFFECTS[key][0]}</h3><p>{EFFECTS[key][2]}</p>" for key in drug.effects)
    return [
        ("purpose", f"<p>{drug.kind}. Prescription hospitalière, après avis de la RCP.</p>"),
        ("taking", f"<p>Schéma : {drug.rhythm}. La dose figure sur l’ordonnance.</p>"),
        ("side_effects", effects),
        (
            "interactions",
            "<p>Prudence avec les inducteurs et les inhibiteurs enzymatiques. Faire relire "
            "l’ordonnance entière par un pharmacien avant la première prise.</p>",
        ),
        (
            "monitoring",
            "<ul><li>Avant : bilan biologique.</li><li>Pendant : consultation à quinze jours, puis chaque "
            "mois.</li><li>Après : lettre au médecin traitant et au pharmacien.</li></ul>",
        ),
    ]
