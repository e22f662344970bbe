"""Pure rules for the directory of facilities."""

from __future__ import annotations

from collections.abc import Collection
from math import asin, cos, radians, sin, sqrt

from django.db.models import TextChoices

# The mean radius of the Earth, for straight-line distances.

EARTH_RADIUS_KM = 6371


def distance_km(origin: tuple[float, float], destination: tuple[float, float]) -> float:
    """Return the great-circle distance between two (latitude, longitude) points in degrees, within 0.5%."""
    lat1, lon1, lat2, lon2 = map(radians, (*origin, *destination))
    longitude_term = cos(lat1) * cos(lat2) * sin((lon2 - lon1) / 2) ** 2
    latitude_term = sin((lat2 - lat1) / 2) ** 2
    haversine = min(1, latitude_term + longitude_term)
    return 2 * EARTH_RADIUS_KM * asin(sqrt(haversine))


# The choices below describe, in a visitor's terms, what each licensed activity allows a facility to treat.
# The licence codes are those of association/organisations/reference/cancer_activities.csv.


class Treatment(TextChoices):
    SURGERY = "chirurgie", "Chirurgie"
    RADIOTHERAPY = "radiotherapie", "Radiothérapie"
    BRACHYTHERAPY = "curietherapie", "Curiethérapie"
    DRUGS = "medicaments", "Chimiothérapie et autres médicaments"


class Organ(TextChoices):
    BREAST = "sein", "Sein"
    DIGESTIVE = "digestif", "Côlon, intestin grêle"
    OESOPHAGUS = "oesophage", "Œsophage"
    STOMACH = "estomac", "Estomac"
    LIVER = "foie", "Foie"
    PANCREAS = "pancreas", "Pancréas"
    RECTUM = "rectum", "Rectum"
    THORAX = "thorax", "Poumon, thorax"
    UROLOGY = "urologie", "Prostate, rein, vessie"
    GYNAECOLOGY = "gynecologie", "Utérus, vulve"
    OVARY = "ovaire", "Ovaire"
    HEAD_AND_NECK = "orl", "ORL, visage, thyroïde"


class AgeGroup(TextChoices):
    ADULTS = "adultes", "Adultes"
    CHILDREN = "enfants", "Moins de 18 ans"


#: Only surgery is licensed per organ. Six operations are specific practices (PTS) of the mentions B1 and B5:
#: neither the mention alone nor a licence of 2007 shows that a facility may do them (CSP, R. 6123-87-1).
LICENCES_BY_ORGAN = {
    Organ.BREAST: {"2007-sein", "ME030"},
    Organ.DIGESTIVE: {"2007-digestif", "ME025", "ME032", *(f"PTS0{number}" for number in range(1, 7))},
    Organ.OESOPHAGUS: {"PTS02"},
    Organ.STOMACH: {"PTS04"},
    Organ.LIVER: {"PTS03"},
    Organ.PANCREAS: {"PTS05"},
    Organ.RECTUM: {"PTS06"},
    Organ.THORAX: {"2007-thorax", "ME026", "ME033"},
    Organ.UROLOGY: {"2007-urologie", "ME028", "ME035"},
    Organ.GYNAECOLOGY: {"2007-gynecologie", "ME029", "ME036", "PTS07", "PTS08"},
    Organ.OVARY: {"PTS08"},
    Organ.HEAD_AND_NECK: {"2007-orl-cmf", "ME027", "ME034"},
}
#: The organs that a visitor may believe to be included in another choice.
SEPARATELY_LICENSED_ORGANS: dict[str | None, tuple[Organ, ...]] = {
    Organ.DIGESTIVE: (Organ.OESOPHAGUS, Organ.STOMACH, Organ.LIVER, Organ.PANCREAS, Organ.RECTUM),
    Organ.GYNAECOLOGY: (Organ.OVARY,),
}
LICENCES_BY_TREATMENT = {
    Treatment.SURGERY: {"2007-chirurgie", "2007-hors-seuil", "MO008", "ME031", "ME037"}.union(
        *LICENCES_BY_ORGAN.values()
    ),
    Treatment.RADIOTHERAPY: {"2007-radiotherapie", "MO009", "ME038", "ME040"},
    Treatment.BRACHYTHERAPY: {"2007-curietherapie", "ME039", "ME041"},
    Treatment.DRUGS: {"2007-chimiotherapie", "MO010", "ME042", "ME043", "ME044"},
}
ADULT_DRUG_LICENCE = "ME042"
#: The paediatric licences (« mention C »). The radiotherapy one also covers the same treatments for adults
#: (CSP, R. 6123-88-1).
PAEDIATRIC_LICENCES = {"ME037", "ME040", "ME041", "ME044"}
PAEDIATRIC_ONLY_LICENCES = {"ME037", "ME044"}

#: The minimum number of patients or operations per year, from the ministerial orders of 29 March 2007 and 26
#: April 2022. The 2022 order sets more thresholds than these: staff enter the others.
ACTIVITY_THRESHOLDS = {
    **dict.fromkeys(("2007-sein", "2007-digestif", "2007-urologie", "2007-thorax", "ME025", "ME032"), 30),
    **dict.fromkeys(("2007-gynecologie", "2007-orl-cmf"), 20),
    **dict.fromkeys(("PTS02", "PTS03", "PTS04", "PTS05", "PTS06"), 5),
    **dict.fromkeys(("ME026", "ME033"), 40),
    "2007-radiotherapie": 600,
    "2007-chimiotherapie": 80,
}


def is_matching_licence(
    code: str, *, treatment: Treatment | None = None, organ: Organ | None = None, age: AgeGroup | None = None
) -> bool:
    """Return whether a licence matches a visitor's filters. A filter that is None is ignored.

    The organ only narrows adult surgery, because the other treatments and paediatric surgery are licensed for
    all organs.
    """
    if treatment and code not in LICENCES_BY_TREATMENT[treatment]:
        return False
    if age == AgeGroup.CHILDREN:
        if organ and not treatment and code not in LICENCES_BY_TREATMENT[Treatment.SURGERY]:
            return False
        return code in PAEDIATRIC_LICENCES
    if age == AgeGroup.ADULTS and code in PAEDIATRIC_ONLY_LICENCES:
        return False
    return not organ or treatment not in (None, Treatment.SURGERY) or code in LICENCES_BY_ORGAN[organ]


def get_licensed_treatments(codes: Collection[str]) -> list[Treatment]:
    """Return the treatments that these licence codes allow, in the order of Treatment."""
    return [
        treatment
        for treatment, treatment_codes in LICENCES_BY_TREATMENT.items()
        if treatment_codes & set(codes)
    ]
