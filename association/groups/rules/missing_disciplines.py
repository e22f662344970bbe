"""French sentences that name the required specialties and professions missing from a group."""

from collections.abc import Collection, Mapping

#: Maps RPPS specialty codes to the French noun for the practitioner, for use in sentences.
PRACTITIONER_NOUN_BY_SPECIALTY = {
    "SM01": "anatomopathologiste",
    "SM02": "anesthésiste-réanimateur",
    "SM03": "biologiste médical",
    "SM05": "chirurgien généraliste",
    "SM06": "chirurgien maxillo-facial",
    "SM07": "chirurgien maxillo-facial",
    "SM08": "chirurgien orthopédiste",
    "SM09": "chirurgien infantile",
    "SM10": "chirurgien plasticien",
    "SM11": "chirurgien thoracique",
    "SM12": "chirurgien urologue",
    "SM13": "chirurgien vasculaire",
    "SM14": "chirurgien viscéral et digestif",
    "SM15": "dermatologue",
    "SM16": "endocrinologue",
    "SM17": "généticien",
    "SM18": "gériatre",
    "SM19": "gynécologue médical",
    "SM20": "gynécologue-obstétricien",
    "SM21": "hématologue",
    "SM22": "hématologue",
    "SM23": "hématologue",
    "SM24": "gastro-entérologue",
    "SM26": "médecin généraliste",
    "SM53": "médecin généraliste",
    "SM54": "médecin généraliste",
    "SM27": "médecin interniste",
    "SM28": "médecin nucléaire",
    "SM29": "médecin de réadaptation",
    "SM30": "néphrologue",
    "SM31": "neurochirurgien",
    "SM32": "neurologue",
    "SM34": "chirurgien ORL",
    "SM39": "chirurgien ORL",
    "SM35": "onco-hématologue",
    "SM36": "oncologue médical",
    "SM37": "oncologue radiothérapeute",
    "SM45": "oncologue radiothérapeute",
    "SM38": "ophtalmologue",
    "SM40": "pédiatre",
    "SM41": "pneumologue",
    "SM42": "psychiatre",
    "SM44": "radiologue",
    "SM48": "rhumatologue",
    "SM49": "médecin de santé publique",
    "SM50": "stomatologue",
    "SP01": "radiopharmacien",
}

FEMININE_PROFESSION_CODES = frozenset(
    {"50"}
)  # Profession codes whose French noun is feminine: « sage-femme ».


def get_practitioner_noun(code: str, label: str) -> str:
    """Return the French noun for a practitioner of a specialty, or a phrase that quotes the label if none."""
    return PRACTITIONER_NOUN_BY_SPECIALTY.get(code, f"professionnel en « {label} »")


def describe_missing_disciplines(
    required_specialties: Mapping[str, str],
    required_professions: Mapping[str, str],
    present_specialties: Collection[str],
    present_professions: Collection[str],
) -> list[str]:
    """Return one French sentence per missing discipline, such as « Aucun chirurgien thoracique ».

    The required disciplines map codes to labels; the present ones are the codes of the group's members. The
    RPPS register has used several codes for some specialties over time: any of them counts.
    """
    practised = {
        get_practitioner_noun(code, "")
        for code in present_specialties
        if code in PRACTITIONER_NOUN_BY_SPECIALTY
    }
    sentences = []
    for code, label in required_specialties.items():
        noun = get_practitioner_noun(code, label)
        if code not in present_specialties and noun not in practised:
            sentences.append(f"Aucun {noun}")
    for code, label in required_professions.items():
        if code not in present_professions:
            sentences.append(
                f"{'Aucune' if code in FEMININE_PROFESSION_CODES else 'Aucun'} {label[:1].lower()}{label[1:]}"
            )
    return list(dict.fromkeys(sentences))
