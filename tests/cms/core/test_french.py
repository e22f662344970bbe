"""French formatting of numbers."""

from decimal import ROUND_DOWN

import pytest

from cms.core.french import format_percent


@pytest.mark.parametrize(
    ("terms", "options", "expected"),
    [
        ((184, 230), {}, "80 %"),
        ((1, 16), {}, "6,3 %"),
        ((0, 16), {}, "0 %"),
        ((0, 0), {}, "–"),
        (("12.5",), {}, "12,5 %"),
        ((1, 8), {"decimals": 0}, "13 %"),
        ((9999, 10_000), {}, "100 %"),
        ((9999, 10_000), {"rounding": ROUND_DOWN}, "99,9 %"),
        ((12, 1), {"signed": True}, "+1\u202f200,0 %"),
        ((-3.04,), {"signed": True}, "−3,0 %"),
        ((-0.04,), {"signed": True}, "0,0 %"),
    ],
)
def test_percentage_is_rounded_and_written_in_french(terms, options, expected):
    assert format_percent(*terms, **options) == expected
