"""The working groups, with their status history and their members' roles.

Everybody who has a profile (composition.py) belongs to at least one active group today. Guests and former
members are added to them. The roles are the same at each load.
"""

from datetime import date, timedelta
from itertools import cycle

from association.groups.models import GroupRole, StatusPeriod
from association.groups.services.default_groups import create_default_groups
from association.groups.services.groups import resume, suspend
from cms.core.french import french_date
from demo.association.people.people import PULMONOLOGIST
from demo.key_dates import BOARD_MEETINGS, FOUNDING
from demo.utils.randomness import seeded_random

Role = GroupRole.Role
SOURCE = "Participation inventée pour la démonstration"

#: This group is currently suspended by a board decision.
SUSPENDED = "psycho-oncologie"
SUSPENDED_ON = date(2026, 3, 13)
#: Groups that were suspended and then resumed: (start, end).
PAUSED = {
    "dermatologie": (date(2020, 3, 13), date(2021, 3, 12)),
    "recherche-clinique": (date(2020, 3, 13), date(2020, 12, 11)),
}
#: Groups created after the founding, by a board decision.
LATER = {
    "radiotherapie": date(2019, 6, 21),
    "imagerie": date(2020, 12, 11),
    "psycho-oncologie": date(2021, 6, 25),
    "3c-qualite": date(2022, 6, 17),
}
#: Groups whose lead's term has ended without a successor.
WITHOUT_LEAD = {"thyroide", "oncogenetique"}
TERM_OVER = date(2026, 6, 30)
#: The end of the term of second leads, who also remain members.
TERM_ENDS = date(2027, 12, 31)
NOW = date(2026, 6, 19)

ORGANS = (
    "digestif", "gynecologie", "hematologie", "dermatologie", "neurologie", "orl-cmf", "sarcome",
    "senologie", "thyroide", "thorax", "urologie",
)  # fmt: skip
#: Skill → (main groups, assigned in rotation; possible second groups).
GROUPS_BY_SKILL = {
    "SM36": (ORGANS, ("recherche-clinique", "oncogeriatrie", "pharmacie")),
    "SM37": ((*ORGANS, "radiotherapie", "radiotherapie"), ("radiotherapie",)),
    "SM24": (("digestif",), ("oncogenetique", "recherche-clinique")),
    "SM41": (("thorax",), ("recherche-clinique", "soins-de-support")),
    "SM21": (("hematologie",), ("recherche-clinique", "oncogeriatrie")),
    "SM15": (("dermatologie",), ("recherche-clinique",)),
    "SM18": (("oncogeriatrie",), ("soins-de-support",)),
    "SM16": (("thyroide",), ("imagerie",)),
    "SM32": (("neurologie",), ("soins-de-support",)),
    "SM54": (("soins-de-support", "oncogeriatrie"), ("3c-qualite",)),
    "SM17": (("oncogenetique",), ("senologie", "digestif")),
    "SM42": (("soins-de-support",), (SUSPENDED,)),
    "SM27": (("hematologie", "soins-de-support"), ("3c-qualite",)),
    "SM20": (("gynecologie", "senologie"), ("oncogenetique", "senologie", "gynecologie")),
    "SM14": (("digestif",), ("sarcome", "recherche-clinique")),
    "SM12": (("urologie",), ("recherche-clinique",)),
    "SM34": (("orl-cmf",), ("thyroide",)),
    "SM11": (("thorax",), ("recherche-clinique",)),
    "SM08": (("sarcome",), ()),
    "SM31": (("neurologie",), ()),
    "SM10": (("dermatologie",), ("senologie",)),
    "SM07": (("orl-cmf",), ()),
    "SM44": ((*ORGANS, "imagerie", "imagerie"), ("imagerie",)),
    "SM28": (("imagerie", "thyroide"), ("imagerie",)),
    "SM01": (("anatomopathologie",), (*ORGANS, *ORGANS)),
    "palliative": (("soins-de-support",), ("oncogeriatrie",)),
    "21": (("pharmacie",), ("hematologie", "oncogeriatrie", "3c-qualite")),
    "60": (("infirmiers", "infirmiers", "soins-de-support"), ("senologie", "oncogeriatrie", "pharmacie")),
    "93": (("soins-de-support",), (SUSPENDED, "oncogenetique")),
    "98": (("radiotherapie", "imagerie"), ("radiotherapie", "imagerie")),
    "arc-tec": (("recherche-clinique",), ()),
    "95": (("soins-de-support",), ("infirmiers",)),
    "91": (("orl-cmf",), ("soins-de-support",)),
    "assistant-social": (("soins-de-support",), ()),
    "qualiticien": (("3c-qualite",), ()),
    "attache-3c": (("3c-qualite",), ()),
}
#: One group each for the representatives of patients.
FOR_PATIENTS = (
    "senologie", "soins-de-support", "urologie", "hematologie", "digestif", "thorax", "recherche-clinique",
    "oncogenetique",
)  # fmt: skip
#: The second groups of pathologists, so that every organ group but one has a pathologist.
PATHOLOGISTS = [organ for organ in ORGANS if organ != "sarcome"]
GUESTS = 12
FORMER = 90


class RoleBuilder:
    """A collector of unsaved group roles that ignores duplicates."""

    def __init__(self, groups):
        self.groups = {group.code: group for group in groups}
        self.begun = {code: LATER.get(code, FOUNDING) for code in self.groups}
        self.rows = []
        self.held = set()
        self.members = {code: [] for code in self.groups}

    def add(self, code, post, role, start_on, end_on=None, decision=""):
        """Add and return a role, or return None if it is a duplicate or its period would be empty."""
        start_on = max(start_on, self.begun[code], post.affiliation.start_on)
        key = (code, post.person.pk, role)
        if key in self.held or (end_on and end_on <= start_on):
            return None
        self.held.add(key)
        row = GroupRole(
            group=self.groups[code],
            person=post.person,
            role=role,
            start_on=start_on,
            end_on=end_on,
            decision=decision,
            source=SOURCE,
        )
        self.rows.append(row)
        if role == Role.MEMBER and end_on is None:
            self.members[code].append(post)
        return row


def create_groups(posts):
    """Create the groups and their roles from the result of `create_people`. Return the groups by code."""
    groups = create_default_groups(on=FOUNDING)
    _create_status_history({group.code: group for group in groups})
    casting = RoleBuilder(groups)
    _add_members(casting, posts)
    _add_leads(casting, posts)
    _add_guests_and_former_members(casting, [post for post in posts if post.part is None and post.profession])
    GroupRole.objects.bulk_create(casting.rows)
    return casting.groups


def _create_status_history(groups):
    for code, begun in LATER.items():
        StatusPeriod.objects.filter(group=groups[code]).update(
            start_on=begun, decision=_describe_board_decision(begun)
        )
    StatusPeriod.objects.filter(start_on=FOUNDING).update(decision="Assemblée générale constitutive")
    for code, (start, end) in PAUSED.items():
        suspend(
            group=groups[code], on=start, decision=_describe_board_decision(start), reason="Crise sanitaire"
        )
        resume(group=groups[code], on=end, decision=_describe_board_decision(end))
    suspend(
        group=groups[SUSPENDED],
        on=SUSPENDED_ON,
        decision=_describe_board_decision(SUSPENDED_ON),
        reason="Dans l’attente d’une animation commune avec le groupe Soins de support",
    )


def _describe_board_decision(day):
    return f"Conseil d’administration du {french_date(day)}"


def _add_members(casting, posts):
    patients = iter(FOR_PATIENTS)
    pathologists = iter(PATHOLOGISTS)
    turns = {skill: cycle(first) for skill, (first, _) in GROUPS_BY_SKILL.items()}
    for rank, post in enumerate(posts):
        if post.part is None:
            continue
        rng = seeded_random(f"groups of {rank}")
        start = FOUNDING + timedelta(days=rng.choice([rng.randint(0, 300), rng.randint(0, 2900)]))
        if post.profession == "representant-association":
            casting.add(next(patients), post, Role.PATIENT_REPRESENTATIVE, start)
            continue
        code = next(turns[post.part.skill])
        (_, more) = GROUPS_BY_SKILL[post.part.skill]
        casting.add(code, post, Role.MEMBER, start)
        second = rng.choice(more) if more and rng.random() < 0.4 else None
        if post.part.skill == "SM01":
            second = next(pathologists, second)
        if rank == PULMONOLOGIST:
            second = "recherche-clinique"
        if second and second != code:
            role = Role.EXPERT if rng.random() < 0.25 and rank != PULMONOLOGIST else Role.MEMBER
            later = start + timedelta(days=rng.randint(30, 900))
            casting.add(second, post, role, min(later, NOW))


def _add_leads(casting, posts):
    """Choose one or two leads among the members of each group."""
    pulmonologist = posts[PULMONOLOGIST]
    for code, members in casting.members.items():
        rng = seeded_random(f"leads of {code}")
        known = [post for post in members if post.affiliation.start_on < date(2025, 1, 1)]
        drawn = rng.sample(known, k=min(4, len(known)))
        if code == "thorax":
            drawn = [pulmonologist, *(post for post in drawn if post is not pulmonologist)]
        for place, post in enumerate(drawn[: 2 if len(members) > 14 else 1]):
            day = rng.choice([day for day in BOARD_MEETINGS if date(2022, 1, 1) < day < date(2025, 7, 1)])
            day = max(day, post.affiliation.start_on, casting.begun[code])
            decision = (
                f"Élection par le groupe, {_describe_board_decision(day)}" if day in BOARD_MEETINGS else ""
            )
            if place == 0 and len(drawn) > 2:
                _add_former_lead(casting, code, drawn[-1], day)
            if code in WITHOUT_LEAD:
                casting.add(code, post, Role.LEAD, day, TERM_OVER, decision)
            elif place == 1:
                casting.add(code, post, Role.LEAD, day, TERM_ENDS, decision)
            else:
                _promote(casting, code, post, day, decision)


def _promote(casting, code, post, day, decision):
    """Make a member the lead, and end their member role that day."""
    row = next(
        row
        for row in casting.rows
        if row.group.code == code and row.person is post.person and row.role == Role.MEMBER
    )
    lead = casting.add(code, post, Role.LEAD, day, decision=decision)
    if row.start_on < lead.start_on:
        row.end_on = lead.start_on
    else:
        casting.rows.remove(row)


def _add_former_lead(casting, code, post, until):
    """Add a past lead role for somebody who is still a member."""
    casting.add(code, post, Role.LEAD, casting.begun[code], until, "Première animation du groupe")


def _add_guests_and_former_members(casting, posts):
    """Add guests and former members."""
    rng = seeded_random("guests and former members")
    codes = [code for code in casting.groups if code != SUSPENDED]
    for post in rng.sample(posts, k=GUESTS):
        casting.add(
            rng.choice(codes), post, Role.GUEST, date(2025, 9, 1) + timedelta(days=rng.randint(0, 200))
        )
    for post in rng.sample(posts, k=min(FORMER, len(posts))):
        start = FOUNDING + timedelta(days=rng.randint(0, 1500))
        casting.add(
            rng.choice(codes),
            post,
            Role.MEMBER,
            start,
            start + timedelta(days=rng.randint(300, 1400)),
        )
