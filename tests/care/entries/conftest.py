from care.boards.rules.quorum import parse_quorum
from care.models import BoardCode
from tests.care.factories import LONG_AGO, TRIO, create_entry, create_facility, create_secretary
from tests.factories import UserFactory
from tests.shared_fixtures import shared_fixture


@shared_fixture
def hospital():
    """A facility whose boards are maintained by maryse@3c.invalid."""
    hospital = create_facility("Hôpital des Essais")
    create_secretary(hospital)
    return hospital


def create_complete_board(hospital, **fields):
    return create_entry(
        organisation=hospital,
        sites=["digestif"],
        code=BoardCode.objects.get(code="202"),
        quorum=parse_quorum(TRIO),
        place="Salle A",
        changed_on=LONG_AGO,
        **fields,
    )


@shared_fixture
def board(hospital):
    """A published board."""
    return create_complete_board(hospital, title="RCP digestive")


@shared_fixture
def draft(hospital, board):
    """A board that was never validated, and whose opening nobody has requested."""
    return create_complete_board(hospital, title="RCP nouvelle", validated_on=None)


@shared_fixture
def manager(draft):
    return UserFactory(is_superuser=True)
