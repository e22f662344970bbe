"""A person adds a board to their calendar, or removes it."""

from care.boards.services.following import follow_board, unfollow_board
from tests.care.factories import create_entry
from tests.effects import record_effects
from tests.factories import create_person


def test_following_and_unfollowing_are_each_logged_once(db):
    board = create_entry()
    person = create_person()
    colleague = create_person()
    board.followers.add(colleague)
    with record_effects() as effects:
        for _ in range(2):
            follow_board(board=board, person=person)
        assert set(board.followers.all()) == {person, colleague}
        for _ in range(2):
            unfollow_board(board=board, person=person)
    assert list(board.followers.all()) == [colleague]
    assert (effects.actions, effects.emails) == (["care.follow", "care.unfollow"], [])
