"""Which edition corrects another."""

import pytest

from observatory.models import Edition
from tests.observatory.test_querysets import edition

pytestmark = pytest.mark.django_db


def test_edition_is_superseded_only_by_a_later_published_one_of_its_kind_and_year():
    corrected = edition()
    edition(number=2)
    edition(number=3, published=False)
    edition(number=4, kind="tableau")
    edition(2024, number=4)
    assert {row for row in Edition.objects.with_superseded() if row.superseded} == {corrected}
