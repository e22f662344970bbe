"""Sharing the slides and the recording of a session, and keeping its signed documents."""

from functools import partial

from django.core.files.base import ContentFile

from cms.core.dated import today
from tests.effects import record_effects
from tests.training.factories import create_bare_session
from tests.training.rows import create_seat, refused, reload, sent
from training.registration.services.materials import MaterialDetails, keep_page, share_materials
from training.registration.services.session_documents import add_session_document, remove_session_document


def upload(title):
    return MaterialDetails(title, is_public=False), ContentFile(b"%PDF-1.4", "a.pdf")


def test_nothing_is_shared_before_a_session_or_after_its_cancellation(course):
    for session in (create_bare_session(course), create_bare_session(course, days=-1, cancelled_on=today())):
        with refused("pas eu lieu"):
            share_materials(session=session, replay_url="https://video.invalid/")


def test_those_who_had_a_seat_are_told_of_the_first_replay_and_of_new_files(course):
    session = create_bare_session(course, days=-1)
    create_seat(session, "Aubry", "absent")
    create_seat(session, "Blanc", "cancelled")

    def share(url, **values):
        with record_effects() as effects:
            share_materials(session=session, replay_url=url and f"https://video.invalid/{url}", **values)
        assert effects.emails in ([], sent("replay", "Aubry"))
        return [action.removeprefix("registration.share_") for action in effects.actions], bool(
            effects.emails
        )

    assert share("") == ([], False)
    assert share("1", notify=False) == share("2") == share("") == (["replay"], False)
    assert share("3") == (["replay"], True)
    assert share("3", uploads=[upload("Matin")]) == (["materials"], True)
    assert share("3", uploads=[upload("Matin")]) == ([], False)


def test_files_are_changed_or_removed_one_by_one(course):
    session = create_bare_session(course, days=-1)
    share = partial(share_materials, session=session, replay_url="")
    share(uploads=[upload("Matin"), upload("Soir")])
    morning, evening = session.materials.order_by("pk")
    with record_effects() as effects:
        for _ in range(2):
            share(changes={morning.pk: MaterialDetails("Ouverture", is_public=True)})
            share(removed=[evening.pk])
    assert list(session.materials.values_list("title", "is_public")) == [("Ouverture", True)]
    assert effects.actions == ["registration.share_materials"] * 2


def test_choice_of_keeping_the_page_is_logged_when_it_changes(course):
    with record_effects() as effects:
        for keeps_page in (True, False):
            keep_page(course=course, keeps_page=keeps_page)
    assert (reload(course).keeps_page, effects.actions) == (False, ["registration.drop_page"])


def test_signed_document_is_added_then_removed_with_its_file(course):
    session = create_bare_session(course)
    with record_effects() as effects:
        document = add_session_document(session=session, kind="other", file=ContentFile(b"%PDF", "a.pdf"))
        storage, name = document.file.storage, document.file.name
        remove_session_document(document=document)
    assert (session.signed_documents.count(), storage.exists(name)) == (0, False)
    assert effects.actions == ["registration.keep_paper", "registration.remove_paper"]
