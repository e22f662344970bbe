"""Tests of the start and end of a following, and of the notices of a page."""

from wagtail.models import Page

from cms.site.pages.models import StandardPage
from knowledge.changes.services import record_note
from knowledge.following import services
from knowledge.models import ChangeNote, Follower
from tests import factories
from tests.effects import record_effects
from tests.public_site import add_page
from tests.shared_fixtures import shared_fixture

NOTICE = ("knowledge.follow_notice", "eva@chu.invalid")


def follow(page, name, **fields):
    return Follower.objects.create(page=page, email=f"{name}@chu.invalid", **fields)


@shared_fixture
def page():
    """A page that Eva follows. Luc has not confirmed, and Zoé follows another."""
    new_page = add_page(Page.objects.get(depth=2), StandardPage(title="Côlon", slug="colon"))
    follow(new_page, "eva", confirmed_at=factories.now())
    follow(new_page, "luc")
    follow(new_page.get_parent(), "zoe", confirmed_at=factories.now())
    return new_page


def get_names(**conditions):
    return {follower.email[:3] for follower in Follower.objects.filter(**conditions)}


def test_following_is_confirmed_once_and_stopped_alone(page):
    follower = follow(page, "ada")
    services.confirm_following(follower=follower)
    first_time = Follower.objects.get(pk=follower.pk).confirmed_at
    services.confirm_following(follower=follower)
    assert (get_names(confirmed_at=first_time), get_names(confirmed_at=None)) == ({"ada"}, {"luc"})
    services.stop_following(follower=follower)
    assert get_names() == {"eva", "luc", "zoe"}


def test_withdrawal_and_return_are_each_sent_once(page):
    with record_effects() as effects:
        for _ in range(2):
            services.notify_of_withdrawal(page=page, reason="Toxicité")
    assert (effects.emails, get_names(withdrawn_at=None)) == ([NOTICE], {"zoe"})
    assert "Toxicité" in effects.messages[0].text
    Follower.objects.update(withdrawn_at=factories.now())
    with record_effects() as effects:
        for _ in range(2):
            services.notify_of_return(page=page)
    assert (effects.emails, get_names(withdrawn_at=None)) == ([NOTICE], {"eva", "luc"})


def test_note_keeps_earlier_anchors_and_is_announced_unless_it_is_minor(page):
    def record(moved_anchors, **fields):
        note = ChangeNote(version="2", published_on=factories.today(), moved_anchors=moved_anchors, **fields)
        record_note(page=page, note=note)

    with record_effects() as effects:
        services.notify_of_version(page=page)
        record({"a": "b"}, is_minor=True)
    assert effects.emails == []
    ChangeNote.objects.create(
        page=page.get_parent(), published_on=factories.today(), moved_anchors={"x": "y"}
    )
    with record_effects() as effects:
        record({"b": "c"}, sentence="La dose baisse.")
    assert ChangeNote.objects.first().moved_anchors == {"a": "c", "b": "c"}
    assert (effects.emails, get_names(notified_version="Version 2")) == ([NOTICE], {"eva"})
