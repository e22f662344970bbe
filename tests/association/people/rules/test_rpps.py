import pytest

from association.people.rules.rpps import clean_rpps


@pytest.mark.parametrize(
    ("typed", "number"),
    [(None, None), (" ", None), ("100 034 567-86", "10003456786"), ("810003456786", "10003456786")],
)
def test_number_loses_its_separators_and_the_prefix_of_the_card(typed, number):
    assert clean_rpps(typed) == number


def test_eleven_digits_that_start_with_eight_are_kept_whole():
    assert clean_rpps("80000000002") == "80000000002"


@pytest.mark.parametrize(
    ("typed", "refusal"),
    [
        ("910003456786", "11 chiffres"),
        ("1000345678A", "11 chiffres"),
        ("1000345678\u0666", "11 chiffres"),
        ("10003456787", "clé de contrôle"),
    ],
)
def test_invalid_number_is_refused(typed, refusal):
    with pytest.raises(ValueError, match=refusal):
        clean_rpps(typed)
