"""Tests of what a person's record tells of the guidelines that they wrote or reviewed."""

import pytest

from association.involvements.registry import Line
from cms.backoffice.roles import Role
from cms.core.dated import today
from knowledge.models import GuidelineAuthor
from tests.association.governance.test_involvements import get_line, read
from tests.association.people.test_involvements import get_held, get_told
from tests.factories import now
from tests.knowledge.factories import (
    create_author,
    create_draft,
    create_published_guideline,
    create_review,
    set_state,
)


@pytest.fixture
def reader(create_staff_user):
    return create_staff_user(Role.TRAINING_MANAGER)


def test_author_holds_a_guideline_until_it_is_withdrawn(site, reader, create_staff_user):
    author = create_author()
    GuidelineAuthor.objects.create(page=create_draft(site, authors=[]).page, person=author)
    published = create_published_guideline(site, authors=[author])
    assert len(get_held(author, reader, "guideline_author")) == 2
    assert not get_held(author, create_staff_user(Role.NEWSLETTER_MANAGER), "guideline_author")

    published.withdrawn_on = today()
    published.save()
    assert read(get_held(author, reader, "guideline_author")) == ["Jamais publié"]
    [told] = read(get_told(author, reader, "guideline_author"))
    assert told.endswith("Retiré")


def test_review_is_awaited_only_for_the_version_in_preparation(site, reader):
    guideline = create_published_guideline(site, title="Côlon")
    set_state(guideline, "under_revision")
    awaited = create_review(guideline, None, version=2)
    missed = create_review(guideline, None, version=1)
    withdrawn = create_review(guideline, None, version=2, withdrawn_on=today())
    answered = create_review(guideline, None, version=2, answered_at=now(), answer="unfavourable")

    assert get_line(awaited.person, reader, Line.OPEN) == [
        "Relecture d’un référentiel : Côlon (sans réponse)"
    ]
    for review, words in ((missed, "Sans réponse"), (withdrawn, "Plus attendue"), (answered, "défavorable")):
        assert get_line(review.person, reader, Line.OPEN) == []
        assert words in read(get_told(review.person, reader, "guideline_review"))[0]
