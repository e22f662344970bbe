"""One request of each kind, for test_every_kind.py. A module here is named after the code of its kind.

It defines `build(fixtures)`, which asks through the app's own service and returns a `Scenario`. `fixtures` is
pytest's `request.getfixturevalue`.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

ADDRESS = "anne@chu.invalid"


@dataclass
class Scenario:
    """A request that was sent to ADDRESS alone, whose deadline is at least five days ahead.

    Attributes:
        person: The owner of that address, if it is somebody's.
        answer: It answers as the page of the link does, if not by `record_answer()` with `values`.
        close: It ends the campaign, if staff have no « Clore » for it.
        readdress: It sends the request to the given address, if the app has its own action for that.
    """

    request: Any
    person: Any = None
    values: dict = field(default_factory=dict)
    answer: Callable[[], object] | None = None
    close: Callable[[], object] | None = None
    readdress: Callable[[str], object] | None = None
