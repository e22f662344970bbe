"""The code of a badge, which is valid at one meeting only."""

from association.governance.meetings.rules.printed_codes import format_code_in_groups
from association.governance.meetings.services import badge_codes
from association.governance.models import Participant
from tests.association.governance.meetings.scenes import refusal


def test_a_badge_is_read_as_scanned_or_as_typed(assembly, albi, brive):
    for member in (albi, brive):
        code = badge_codes.make_badge_code(member)

        assert badge_codes.get_participant_by_badge(assembly, code) == member
        assert badge_codes.get_participant_by_badge(assembly, format_code_in_groups(code).lower()) == member


def test_a_forged_badge_or_that_of_another_meeting_is_refused(assembly, neighbour, albi):
    code = badge_codes.make_badge_code(albi)
    forged = ("C" if code[0] == "B" else "B") + code[1:]

    with refusal("illisible"):
        badge_codes.get_participant_by_badge(assembly, forged)
    with refusal("autre séance.*Séance d’essai"):
        badge_codes.get_participant_by_badge(neighbour, code)


def test_a_code_avoids_the_keys_that_differ_between_french_and_american_keyboards():
    letters = set("".join(badge_codes.make_badge_code(Participant(pk=number)) for number in range(50)))

    assert len(letters) == 16
    assert not letters & set("AQZWMY0123456789,;")


def test_a_name_is_not_taken_for_a_badge():
    typed = ["CHU", "Krzysztof Brzęk", "B" * 8, "krdt xbnc f", "B" * 24, "B" * 25]

    assert list(filter(badge_codes.is_badge_code, typed)) == ["krdt xbnc f", "B" * 24]


def test_a_code_is_printed_in_groups_of_four():
    assert format_code_in_groups("KRDTXBNCF") == "KRDT XBNC F"
