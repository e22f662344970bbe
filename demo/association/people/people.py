"""Five hundred fictitious people with their affiliations, including a few duplicates."""

from dataclasses import dataclass
from datetime import date, timedelta
from itertools import product

from allauth.account.models import EmailAddress
from django.utils import timezone

from association.membership.representatives.models import Representative
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person, PersonEmail, Profession, Specialty, User
from association.records.names import normalize_for_search
from demo.association.groups import composition
from demo.association.people.identities import FIRST_NAMES, LAST_NAMES, MEN, make_rpps
from demo.association.people.staff import get_password_hash
from demo.key_dates import FOUNDING
from demo.utils.randomness import seeded_random

SOURCE = "Personne inventée pour la démonstration"
PEOPLE = 494

#: (profession, job title, weight) for each type of organisation.
CARE = [
    ("10", "Praticien hospitalier", 9),
    ("10", "Chef de service", 3),
    ("21", "Pharmacien", 3),
    ("60", "Infirmier de coordination", 4),
    ("60", "Infirmier d’annonce", 3),
    ("98", "Manipulateur en radiothérapie", 1),
    ("93", "Psychologue", 2),
    ("95", "Diététicien", 1),
    ("70", "Masseur-kinésithérapeute", 1),
    ("arc-tec", "Attaché de recherche clinique", 2),
    ("secretaire-rcp", "Secrétaire de RCP", 2),
    ("directeur", "Directeur", 2),
    ("qualiticien", "Responsable qualité", 1),
]
COORDINATION = [
    ("attache-3c", "Attaché de 3C", 4),
    ("10", "Médecin coordonnateur", 2),
    ("secretaire-rcp", "Secrétaire de RCP", 2),
    ("qualiticien", "Qualiticien", 1),
]
PATIENTS = [
    ("representant-association", "Président", 2),
    ("representant-association", "Représentant des usagers", 3),
    ("patient-partenaire", "Patient partenaire", 2),
]
SELF_EMPLOYED = [("10", "Médecin libéral", 4), ("60", "Infirmier libéral", 3), ("21", "Pharmacien", 2)]
OTHERS = [("10", "Médecin", 3), ("directeur", "Directeur", 2), ("60", "Infirmier", 1)]
WORK = {
    "3c": COORDINATION,
    "association-patients": PATIENTS,
    "comite-ligue": PATIENTS,
    **dict.fromkeys(["association-professionnels", "syndicat-professionnel", "maison-sante"], SELF_EMPLOYED),
    "urps-medecins": [("10", "Élu de l’URPS", 1)],
    "urps-pharmaciens": [("21", "Élu de l’URPS", 1)],
    "urps-infirmiers": [("60", "Élu de l’URPS", 1)],
    **dict.fromkeys(["chu", "clcc", "ch", "clinique", "espic", "radiotherapie", "had", "smr"], CARE),
}
SELF_EMPLOYED_TYPES = {"association-professionnels", "syndicat-professionnel", "maison-sante", "centre-sante"}
SERVICES = ["Oncologie", "Hématologie", "Radiothérapie", "Chirurgie", "Soins de support", "Pharmacie", ""]

#: Job titles of group participants whose profession is not listed for their type of workplace.
FUNCTIONS = {
    "91": ("91", "Orthophoniste"),
    "assistant-social": ("assistant-social", "Assistant de service social"),
}

#: Duplicates: (rank of the person, how the second record differs).
DUPLICATES = [(3, "order"), (57, "accents"), (101, "email"), (160, "email"), (222, "order"), (305, "accents")]


#: The people who have an account: (e-mail address, rank). Rank 0 represents the first member.
PULMONOLOGIST = 190
ACCOUNTS = [("representant@demo.invalid", 0), ("medecin@demo.invalid", PULMONOLOGIST)]
PRESIDENT = "presidence@demo.invalid"


@dataclass
class DemoPerson:
    """A person with their e-mail address, affiliation and profession."""

    person: Person
    email: str
    affiliation: Affiliation
    profession: str
    specialty: str | None
    #: The person's profile in the working groups (demo.association.groups.composition), if they take part.
    part: composition.ParticipantProfile | None = None


class PersonBuilder:
    """A builder of unsaved people. The same rank always gives the same person."""

    def __init__(self):
        names = list(product(FIRST_NAMES, LAST_NAMES))
        seeded_random("names of people").shuffle(names)
        self.names = names
        self.specialties = list(
            Specialty.objects.filter(profession__code="10", in_use=True).values_list("code", flat=True)
        )

    def post(self, rank, organisation, part=None):
        rng = seeded_random(f"person {rank}")
        first_name, last_name = self.names[rank]
        type_code = organisation.type.code if organisation.type else ""
        work = WORK.get(type_code, OTHERS)
        if part:
            work = [line for line in work if line[0] == part.profession] or [(*FUNCTIONS[part.profession], 1)]
        profession, function, _ = rng.choices(work, [weight for *_, weight in work])[0]
        registered = profession.isdigit()
        person = Person(
            title=_pick_title(rng, profession),
            first_name=first_name,
            last_name=last_name,
            gender=_pick_gender(first_name, rank),
            rpps=make_rpps(rank) if registered and rng.random() < 0.9 else None,
            palliative_care=part.palliative if part else type_code == "reseau-palliatif",
            phone=f"05 36 49 {rng.randint(0, 99):02d} {rng.randint(0, 99):02d}",
            source=SOURCE,
        )
        affiliation = Affiliation(
            organisation=organisation,
            function=function,
            service=rng.choice(SERVICES) if work is CARE else "",
            practice_mode=_pick_practice_mode(type_code),
            main=True,
            start_on=FOUNDING + timedelta(days=rng.randint(0, 2900) - (3000 if part else 0)),
        )
        if rng.random() < 0.7:
            affiliation.confirmed_on = person.profile_confirmed_on = date(2026, 1, 5) + timedelta(
                days=rng.randint(0, 300)
            )
        specialty = rng.choice(self.specialties) if profession == "10" else None
        if part:
            specialty = part.specialty
        return DemoPerson(
            person, _build_email(first_name, last_name), affiliation, profession, specialty, part
        )


def create_people():
    """Create the people and each member's representatives. Return the people in order of rank."""
    organisations = list(Organisation.objects.members().select_related("type").order_by("pk"))
    builder = PersonBuilder()
    in_groups = [*organisations, *composition.list_workplaces(organisations)]
    parts = composition.assign_profiles(in_groups, PULMONOLOGIST)
    places = [*in_groups, *_list_other_workplaces(organisations, PEOPLE - len(in_groups))]
    posts = [builder.post(rank, place, parts.get(rank)) for rank, place in enumerate(places)]
    posts += [_build_duplicate(posts[rank], way) for rank, way in DUPLICATES]
    _save_people(posts)
    _create_representatives(organisations, posts)
    return posts


def _list_other_workplaces(organisations, number):
    """Return workplaces for the remaining people, outside the hospitals counted in `composition`."""
    rng = seeded_random("places of people")
    elsewhere = [
        organisation
        for organisation in organisations
        if composition.get_workplace_type(organisation) not in composition.HOSPITALS
    ]
    weights = [
        {"clcc": 8, "3c": 3}.get(organisation.type.code if organisation.type else "", 1)
        for organisation in elsewhere
    ]
    return rng.choices(elsewhere, weights, k=number)


def _save_people(posts):
    for post in posts:
        post.person.prepare_for_save()
    Person.objects.bulk_create([post.person for post in posts])
    for post in posts:
        post.affiliation.person = post.person
    Affiliation.objects.bulk_create(post.affiliation for post in posts)
    now = timezone.now()
    PersonEmail.objects.bulk_create(
        PersonEmail(person=post.person, address=post.email, preferred=True, verified_at=now, source=SOURCE)
        for post in posts
    )
    _link(Person.professions.through, "profession_id", Profession, posts, "profession")
    _link(Person.specialties.through, "specialty_id", Specialty, posts, "specialty")


def _link(through, column, vocabulary, posts, name):
    keys = dict(vocabulary.objects.values_list("code", "pk"))
    through.objects.bulk_create(
        through(person_id=post.person.pk, **{column: keys[getattr(post, name)]})
        for post in posts
        if getattr(post, name)
    )


def _create_representatives(organisations, posts):
    """Make the first person of each member its representative, and add deputies to up to a third."""
    seconds = {}
    for post in posts[len(organisations) : PEOPLE]:
        seconds.setdefault(post.affiliation.organisation_id, post)
    kinds = Representative.Kind
    rows = []
    for rank, organisation in enumerate(organisations):
        rows.append(_build_representative(organisation, posts[rank], kinds.HOLDER))
        if rank % 3 == 0 and organisation.pk in seconds:
            rows.append(_build_representative(organisation, seconds[organisation.pk], kinds.DEPUTY))
    Representative.objects.bulk_create(rows)


def _build_representative(organisation, post, kind):
    return Representative(
        organisation=organisation,
        person=post.person,
        kind=kind,
        start_on=max(post.affiliation.start_on, date(2024, 1, 1)),
        decision="Lettre de la direction",
    )


def _build_duplicate(post, way):
    """Return a duplicate of a person, with a typical data entry variation."""
    first = post.person.first_name
    last = post.person.last_name
    if way == "order":
        first = post.person.last_name.upper()
        last = post.person.first_name
    elif way == "accents":
        first = normalize_for_search(first).title()
        last = normalize_for_search(last).upper()
    person = Person(first_name=first, last_name=last, source=SOURCE)
    affiliation = Affiliation(
        organisation=post.affiliation.organisation, main=True, start_on=date(2025, 9, 1)
    )
    email = post.email if way == "email" else post.email.replace("@", ".2@")
    return DemoPerson(person, email, affiliation, post.profession, None)


def create_accounts(posts):
    """Create the accounts of ACCOUNTS and return them by e-mail address."""
    password = get_password_hash()
    return {email: create_account(posts[rank].person, email, password) for email, rank in ACCOUNTS}


def create_account(person, email, password):
    """Create the account of a person, whose preferred address it becomes. The password is already hashed."""
    user = User.objects.create(
        email=email, password=password, first_name=person.first_name, last_name=person.last_name
    )
    EmailAddress.objects.create(user=user, email=email, verified=True, primary=True)
    person.emails.update(preferred=False)
    PersonEmail.objects.create(
        person=person, address=email, preferred=True, verified_at=timezone.now(), source=SOURCE
    )
    Person.objects.filter(pk=person.pk).update(user=user)
    return user


def _pick_gender(first_name, rank):
    """Return the declared gender, which is blank for one person in five."""
    if first_name == "Camille" or seeded_random(f"gender {rank}").random() < 0.2:
        return ""
    return Person.Gender.MAN if first_name in MEN else Person.Gender.WOMAN


def _pick_title(rng, profession):
    if profession in ("10", "21"):
        return Person.Title.PROFESSOR if rng.random() < 0.08 else Person.Title.DOCTOR
    return ""


def _pick_practice_mode(type_code):
    modes = Affiliation.PracticeMode
    if type_code == "association-patients":
        return modes.VOLUNTEER
    if type_code in SELF_EMPLOYED_TYPES or type_code.startswith("urps"):
        return modes.SELF_EMPLOYED
    return modes.SALARIED


def _build_email(first_name, last_name):
    words = normalize_for_search(f"{first_name} {last_name}").split()
    return f"{'.'.join(words)}@demo.invalid"
