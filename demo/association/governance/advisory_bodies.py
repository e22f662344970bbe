"""The two advisory bodies, and their presidents' seats on the board."""

from association.governance.models import Body, Mandate, Seat
from association.membership.models import Membership
from cms.core.french import french_date
from demo.association.people.people import PULMONOLOGIST
from demo.key_dates import ASSEMBLIES

Kind = Body.Kind
Origin = Mandate.Origin
Office = Seat.Office
#: The board appointed them on the first date, or on the second if their organisation was not yet a member.
BEGUN, LATER = ASSEMBLIES[-2:]
EX_OFFICIO = "Statuts, art. 19"
#: The seats of the scientific council: (label, skill as in demo.association.groups.composition).
DISCIPLINES = [
    ("Oncologie médicale", "SM36"),
    ("Radiothérapie", "SM37"),
    ("Chirurgie digestive", "SM14"),
    ("Gynécologie et sénologie", "SM20"),
    ("Pneumologie", "SM41"),
    ("Hématologie", "SM21"),
    ("Imagerie", "SM44"),
    ("Anatomopathologie", "SM01"),
    ("Oncogériatrie", "SM18"),
    ("Pharmacie", "21"),
    ("Soins infirmiers", "60"),
    ("Psycho-oncologie", "93"),
]
PATIENTS = 8


def create_seats_and_mandates(bodies, colleges, posts):
    """Appoint one person per discipline, and the patient representatives of the working groups."""
    # The physician with an account comes first, and current directors come last.
    physician = posts[PULMONOLOGIST]
    sitting = Mandate.objects.active().filter(seat__body=bodies[Kind.BOARD])
    directors = set(sitting.values_list("person", flat=True))
    posts = sorted(posts, key=lambda post: (post is not physician, post.person.pk in directors))
    science = _create_discipline_seats(bodies[Kind.SCIENTIFIC_COUNCIL], posts)
    patients = _create_patients_seats(bodies[Kind.PATIENTS_COMMITTEE], colleges["usagers"], posts)
    _add_board_seats(bodies[Kind.BOARD], [science[0], patients[0]])


def _create_discipline_seats(body, posts):
    seats = []
    holders = []
    for order, (label, skill) in enumerate(DISCIPLINES, start=1):
        seats.append(_build_seat(body, label, order))
        holders.append(next(post for post in posts if post.part and post.part.skill == skill))
    return _designate(seats, holders)


def _create_patients_seats(body, college, posts):
    holders = [post for post in posts if post.profession == "representant-association" and post.part][
        :PATIENTS
    ]
    seats = [
        _build_seat(body, f"Siège {order}", order, college=college) for order in range(1, len(holders) + 1)
    ]
    return _designate(seats, holders)


def _build_seat(body, label, order, **fields):
    office = Office.PRESIDENT if order == 1 else ""
    return Seat(body=body, label=label, order=order, office=office, start_on=BEGUN, **fields)


def _designate(seats, posts):
    """Create the seats and mandates. Only patients represent an organisation."""
    Seat.objects.bulk_create(seats)
    members = set(Membership.objects.active(BEGUN).values_list("organisation", flat=True))
    days = [BEGUN if post.affiliation.organisation_id in members else LATER for post in posts]
    return Mandate.objects.bulk_create(
        [
            Mandate(
                seat=seat,
                person=post.person,
                organisation=post.affiliation.organisation if seat.college else None,
                origin=Origin.DESIGNATION,
                decision=f"Conseil d’administration du {french_date(day)}, désignation",
                start_on=day,
            )
            for seat, post, day in zip(seats, posts, days, strict=True)
        ]
    )


def _add_board_seats(board, presidents):
    """Give both presidents a non-voting ex officio seat on the board."""
    last = board.seats.count()
    seats = Seat.objects.bulk_create(
        [
            Seat(
                body=board,
                label=f"Présidence du {mandate.seat.body.name.lower()}",
                order=last + rank,
                has_vote=False,
                start_on=BEGUN,
            )
            for rank, mandate in enumerate(presidents, start=1)
        ]
    )
    Mandate.objects.bulk_create(
        [
            Mandate(
                seat=seat,
                person=mandate.person,
                origin=Origin.EX_OFFICIO,
                decision=EX_OFFICIO,
                start_on=mandate.start_on,
            )
            for seat, mandate in zip(seats, presidents, strict=True)
        ]
    )
