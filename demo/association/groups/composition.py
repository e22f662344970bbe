"""The composition of the working groups, by specialty and type of hospital, as in 2016.

The people are fictitious, but the figures are those that Oncomip published: oncologists and radiotherapists
48, medical specialists 108, surgeons 95, radiologists and nuclear medicine 26, pathologists 21, palliative
care 14, pharmacists, nurses, psychologists and others 57; CHU 32%, private establishments 41%, general
hospitals 14%, Institut Claudius Regaud 13%. The percentages apply to the 355 of the 369 who work in these
four types of hospital. The other fourteen, 3C staff and patient representatives, count among the 57.
"""

from dataclasses import dataclass

from demo.utils.randomness import seeded_random

#: Hospital staff, by family: (profession, specialty, number of people).
ONCOLOGY = [("10", "SM36", 26), ("10", "SM37", 22)]
MEDICAL = [
    ("10", "SM24", 17), ("10", "SM41", 15), ("10", "SM21", 15), ("10", "SM15", 11), ("10", "SM18", 11),
    ("10", "SM16", 8), ("10", "SM32", 8), ("10", "SM54", 7), ("10", "SM17", 6), ("10", "SM42", 5),
    ("10", "SM27", 5),
]  # fmt: skip
SURGICAL = [
    ("10", "SM20", 23), ("10", "SM14", 21), ("10", "SM12", 15), ("10", "SM34", 13), ("10", "SM11", 7),
    ("10", "SM08", 6), ("10", "SM31", 5), ("10", "SM10", 3), ("10", "SM07", 2),
]  # fmt: skip
IMAGING = [("10", "SM44", 17), ("10", "SM28", 9)]
PATHOLOGY = [("10", "SM01", 21)]
#: The RPPS has no code for palliative care, so these people have various specialties.
PALLIATIVE = [("10", "SM54", 8), ("10", "SM36", 3), ("10", "SM18", 3)]
OTHERS = [
    ("21", None, 13), ("60", None, 14), ("93", None, 6), ("98", None, 3), ("arc-tec", None, 3),
    ("95", None, 1), ("91", None, 1), ("assistant-social", None, 1), ("qualiticien", None, 1),
]  # fmt: skip

#: How many of them work in each kind of hospital.
HOSPITALS = {"chu": 114, "clinique": 146, "ch": 50, "clcc": 45}
#: Participants from outside hospitals: one from each of the first members of these types.
NON_HOSPITALS = {"3c": 6, "association-patients": 8}


@dataclass(frozen=True)
class ParticipantProfile:
    """The profession, specialty and palliative care skill of a group participant."""

    profession: str
    specialty: str | None = None
    palliative: bool = False

    @property
    def skill(self):
        return "palliative" if self.palliative else self.specialty or self.profession


def get_workplace_type(organisation):
    """Return the organisation's type code, or "" if its staff take no part in the groups."""
    code = organisation.type.code if organisation.type else ""
    if code == "clcc":
        return code if organisation.department_id == "31" else ""
    return code if code in HOSPITALS or code in NON_HOSPITALS else ""


def list_workplaces(organisations):
    """Return the shuffled workplaces of the participants beyond the first of each hospital."""
    rng = seeded_random("places of the groups")
    workplaces = []
    for kind, number in HOSPITALS.items():
        hospitals = [
            organisation for organisation in organisations if get_workplace_type(organisation) == kind
        ]
        weights = {"chu": [5, 3, 2]}.get(kind, [1] * len(hospitals))
        workplaces += rng.choices(hospitals, weights, k=number - len(hospitals))
    rng.shuffle(workplaces)
    return workplaces


def assign_profiles(workplaces, pulmonologist):
    """Assign a profile to each participant and return the profiles by rank.

    Args:
        workplaces: The organisation of each rank.
        pulmonologist: The rank of the person who must be a pulmonologist.
    """
    hospital_ranks = [rank for rank, entry in enumerate(workplaces) if get_workplace_type(entry) in HOSPITALS]
    profiles = [
        ParticipantProfile(profession, specialty)
        for family in (ONCOLOGY, MEDICAL, SURGICAL, IMAGING, PATHOLOGY, OTHERS)
        for profession, specialty, number in family
        for _ in range(number)
    ]
    profiles += [
        ParticipantProfile(entry, specialty, True)
        for entry, specialty, number in PALLIATIVE
        for _ in range(number)
    ]
    seeded_random("parts in the groups").shuffle(profiles)
    assigned = dict(zip(hospital_ranks, profiles, strict=True))
    wanted = ParticipantProfile("10", "SM41")
    other = next(rank for rank, part in assigned.items() if part == wanted)
    assigned[other] = assigned[pulmonologist]
    assigned[pulmonologist] = wanted
    for kind, number in NON_HOSPITALS.items():
        ranks = [rank for rank, entry in enumerate(workplaces) if get_workplace_type(entry) == kind][:number]
        profession = "attache-3c" if kind == "3c" else "representant-association"
        assigned |= {rank: ParticipantProfile(profession) for rank in ranks}
    return assigned
