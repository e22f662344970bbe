"""The kinds of care services. Forms, pages, imports and reports all derive from those declared here."""

from dataclasses import dataclass

from django.db.models import TextChoices


@dataclass(frozen=True)
class ServiceKind:
    """A kind of care service, which has its own directory.

    Attributes:
        label: The title of the directory.
        description: An explanation for patients.
        fields: The CareService fields that this kind adds to the common ones, each with a custom label or "".
        required: The fields that must be filled in before publication.
        is_measured: Whether the coverage report measures who lives far from such a service.
        schema_type: The schema.org type.
        is_for_patients: Whether patients contact such a service themselves, and so are offered it.
        is_territorial: Whether such a service is only for those who live in the towns that it serves.
    """

    code: str
    label: str
    description: str
    fields: dict
    required: tuple = ()
    is_measured: bool = True
    schema_type: str = "MedicalClinic"
    is_for_patients: bool = True
    is_territorial: bool = False


SUPPORT = "soins-de-support"
COORDINATION = "dac"
HOME_CARE = "domicile"
TREATMENT_STAGE_FIELDS = dict.fromkeys(("before_treatment", "during_treatment", "after_treatment"), "")
AUDIENCE_FIELDS = {"open_to_all": "", "for_relatives": ""}

SERVICE_KINDS_BY_CODE = {
    kind.code: kind
    for kind in (
        ServiceKind(
            SUPPORT,
            "Soins de support",
            "Tout ce qui aide à mieux vivre la maladie et ses traitements : douleur, moral, "
            "alimentation, activité physique, démarches.",
            {
                "care_types": "",
                **TREATMENT_STAGE_FIELDS,
                **AUDIENCE_FIELDS,
                "towns_served": "communes desservies à domicile",
            },
            required=("care_types", "price"),
            is_measured=False,
        ),
        ServiceKind(
            HOME_CARE,
            "Hospitalisation à domicile",
            "Des soins hospitaliers réalisés chez vous, à la demande de votre médecin.",
            {
                "towns_served": "",
                "care_types": "",
                "chemo_trained_on": "",
                "chemo_authorised_on": "",
                "waiting_time": "",
            },
            required=("towns_served",),
            is_territorial=True,
        ),
        ServiceKind(
            COORDINATION,
            "Dispositifs d’appui à la coordination (DAC)",
            "Quand la situation est complexe, le DAC aide à organiser les soins et les aides. Médecin, "
            "patient ou proche, chacun peut l’appeler.",
            {"towns_served": "territoire desservi", "criteria": "", "waiting_time": "délai de réponse"},
            required=("towns_served",),
            schema_type="Organization",
            is_territorial=True,
        ),
        ServiceKind(
            "fertilite",
            "Centres de préservation de la fertilité",
            "Ces centres informent sur la fertilité et proposent de la préserver avant un traitement.",
            {
                **dict.fromkeys(("for_women", "for_men", "for_children"), ""),
                "techniques": "techniques",
                "waiting_time": "délai d’un rendez-vous urgent",
            },
            required=("waiting_time",),
        ),
        ServiceKind(
            "genetique",
            "Consultations d’oncogénétique",
            "Pour savoir si un cancer peut être héréditaire, et quel suivi proposer à la famille.",
            {"sites": "", "criteria": "", "waiting_time": "délai d’un rendez-vous"},
        ),
        ServiceKind(
            "plateformes",
            "Plateformes de génétique moléculaire",
            "Ces laboratoires analysent la tumeur pour aider à choisir le traitement. Votre médecin leur "
            "envoie le prélèvement : vous n’avez pas à vous déplacer.",
            {
                "techniques": "examens",
                "criteria": "prélèvement et circuit",
                "waiting_time": "délai du résultat",
            },
            required=("techniques",),
            is_measured=False,
            schema_type="DiagnosticLab",
            is_for_patients=False,
        ),
        ServiceKind(
            "tumorotheques",
            "Tumorothèques",
            "Elles conservent des fragments de tumeur pour vos soins. Ils ne servent à la recherche "
            "qu’après que vous en avez été informé, et vous pouvez vous y opposer.",
            {"sites": "", "criteria": "prélèvement et circuit"},
            is_measured=False,
            schema_type="DiagnosticLab",
            is_for_patients=False,
        ),
        ServiceKind(
            "emrc",
            "Équipes mobiles de recherche clinique (EMRC)",
            "Elles aident les établissements à ouvrir des essais, et à les proposer près de chez vous.",
            {"sites": "", "criteria": "quand faire appel à elle"},
            is_measured=False,
            schema_type="Organization",
            is_for_patients=False,
        ),
        ServiceKind(
            "recours",
            "Recours et second avis",
            "Pour une situation rare ou complexe, une équipe spécialisée donne son avis. Vous pouvez aussi "
            "demander un second avis.",
            dict.fromkeys(
                ("recourse_type", "sites", "criteria", "national_network", "waiting_time", "review_on"), ""
            ),
            required=("recourse_type", "sites", "access", "review_on"),
            is_measured=False,
        ),
        ServiceKind(
            "education",
            "Éducation thérapeutique",
            "Des ateliers pour comprendre son traitement et le gérer au quotidien.",
            {"sites": "", **TREATMENT_STAGE_FIELDS, **AUDIENCE_FIELDS},
        ),
        ServiceKind(
            "information",
            "Lieux d’information",
            "Espaces de rencontre et d’information (ERI), kiosques, comités de la Ligue : des lieux "
            "d’écoute et d’information, qui ne dispensent pas de soins.",
            {**AUDIENCE_FIELDS, "languages": ""},
            schema_type="Organization",
        ),
        ServiceKind(
            "associations",
            "Associations de patients",
            "Des personnes qui ont connu la maladie, et qui accueillent, écoutent et accompagnent.",
            {"sites": "", "care_types": "", "for_relatives": "", "languages": ""},
            schema_type="NGO",
        ),
    )
}
#: The CareService fields that apply only to some kinds.
KIND_SPECIFIC_FIELDS = frozenset(name for kind in SERVICE_KINDS_BY_CODE.values() for name in kind.fields)
KindChoices = TextChoices(
    "KindChoices",
    [(f"KIND_{rank}", (kind.code, kind.label)) for rank, kind in enumerate(SERVICE_KINDS_BY_CODE.values())],
)


def kind_choices() -> list[tuple[str, str]]:
    """Return the choices of the `kind` fields. Being a callable, it needs no migration for a new kind."""
    return KindChoices.choices
