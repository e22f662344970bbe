"""An assembly of four members and a board of three, each convened to a meeting that starts in an hour."""

import pytest

from association.governance.meetings.services.minutes import draft_minutes
from cms.documents import pdf
from tests.association.governance.factories import create_college
from tests.association.governance.meetings import scenes
from tests.shared_fixtures import shared_fixture


@pytest.fixture(autouse=True)
def _documents_are_not_typeset(request, monkeypatch):
    """Make each PDF the data that Typst was given, unless the test asks for `typesetting`."""
    if "typesetting" not in request.fixturenames:
        monkeypatch.setattr(pdf, "compile_source", lambda path, data="", *args, **kwargs: data.encode())


@pytest.fixture
def typesetting():
    """Produce real PDF files."""


@shared_fixture
def neighbour():
    return scenes.create_neighbour()


@shared_fixture
def assembly(neighbour):
    """Albi, Brive and Cahors are hospitals, and Dax is in another college. « Budget » is the only item."""
    meeting = scenes.create_meeting(scenes.create_body("assembly"))
    hospitals = create_college("Hôpitaux", order=1)
    for name in ("Albi", "Brive", "Cahors"):
        scenes.add_member(meeting, name, hospitals)
    scenes.add_member(meeting, "Dax", create_college("Cliniques", order=2))
    scenes.add_item(meeting, "Budget")
    return meeting


@shared_fixture
def board(neighbour):
    """Petit is president, Roux vice-president, and Vidal has no office. « Budget » is the only item."""
    meeting = scenes.create_meeting(scenes.create_body("board"))
    for name, office in (("Petit", "president"), ("Roux", "vice_president"), ("Vidal", "")):
        scenes.add_holder(meeting, name, office=office)
    scenes.add_item(meeting, "Budget")
    return meeting


@shared_fixture
def drafted(board):
    """The board met yesterday, with Petit as chair and Roux as secretary, and its minutes await them."""
    scenes.set_held(board, scenes.get_member(board, "Petit"), scenes.get_member(board, "Roux"))
    draft_minutes(meeting=board)
    board.refresh_from_db()
    return board


@pytest.fixture
def albi(assembly):
    return scenes.get_member(assembly, "Albi")


@pytest.fixture
def brive(assembly):
    return scenes.get_member(assembly, "Brive")


@pytest.fixture
def cahors(assembly):
    return scenes.get_member(assembly, "Cahors")


@pytest.fixture
def dax(assembly):
    return scenes.get_member(assembly, "Dax")


@pytest.fixture
def petit(board):
    return scenes.get_member(board, "Petit")


@pytest.fixture
def roux(board):
    return scenes.get_member(board, "Roux")


@pytest.fixture
def vidal(board):
    return scenes.get_member(board, "Vidal")
