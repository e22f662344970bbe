"""The code of the room, with which people check in from their phone."""

import re

from association.governance.meetings.services.arrival_code import get_arrival_code, is_arrival_code
from association.governance.models import Meeting


def test_a_code_has_six_digits_and_is_valid_at_its_own_meeting_however_it_is_spaced():
    meeting = Meeting(pk=1)
    code = get_arrival_code(meeting)

    assert re.fullmatch(r"\d{6}", code)
    assert is_arrival_code(meeting, f"{code[:3]} {code[3:]}")
    assert not is_arrival_code(Meeting(pk=2), code)
