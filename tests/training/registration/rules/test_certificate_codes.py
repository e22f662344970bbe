"""The codes by which a certificate is verified."""

import pytest

from training.registration.rules.certificate_codes import (
    format_certificate_code,
    generate_code,
    normalize_code,
)


def test_code_is_shown_in_groups_and_read_back_in_any_case():
    code = generate_code()
    assert normalize_code(format_certificate_code(code).lower()) == code
    assert format_certificate_code("ABCDEFGHJKMN") == "ABCD-EFGH-JKMN"


@pytest.mark.parametrize("text", ["ABCD-EFGH-JKM", "ABCD-EFGH-JKM0"])
def test_malformed_code_is_refused(text):
    assert normalize_code(text) == ""
