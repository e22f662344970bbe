"""A form keeps its files, its unsaved work and other people's changes without asking for it."""

import inspect
import re
from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import get_resolver, reverse
from django.utils import timezone
from django.views.generic.edit import FormMixin
from wagtail.admin.views import generic

from cms.backoffice.roles import Role
from cms.forms import uploads
from cms.forms.views import ConcurrentEditsMixin
from cms.storage.private_storage import private_storage
from tests.cms.backoffice.helpers import get_html
from tests.cms.forms.helpers import answer_conflicts, read_form
from tests.factories import OrganisationFactory

pytestmark = [pytest.mark.django_db, pytest.mark.urls("tests.cms.forms.urls")]
URL = "/espace/nouveau/"


@pytest.fixture
def organisation(staff_client, empty_storages):
    staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    return OrganisationFactory(city="Toulouse")


def send_refused(client, url=URL, name="devis.pdf"):
    typed = {"city": "Refusée", "street": SimpleUploadedFile(name, b"contenu")}
    return client.post(url, read_form(client.get(url)) | typed)


@pytest.mark.parametrize("url", ["/admin/nouveau/", URL])
def test_new_form_keeps_its_work(client, organisation, url):
    refused = send_refused(client, url)
    assert "unsaved-work.js" in refused.text
    assert 'enctype="multipart/form-data"' in refused.text
    organisation.city = "Albi"
    organisation.save()
    conflict = client.post(url, read_form(refused) | {"city": "Foix"})
    assert "Albi" in conflict.text
    client.post(url, answer_conflicts(conflict, "submitted"))
    organisation.refresh_from_db()
    assert (organisation.city, organisation.street) == ("Foix", "devis.pdf contenu")


def iter_view_classes(patterns):
    for pattern in patterns:
        if hasattr(pattern, "url_patterns"):
            yield from iter_view_classes(pattern.url_patterns)
        elif hasattr(pattern.callback, "view_class"):
            yield pattern.callback.view_class


def test_every_form_view_merges_concurrent_edits():
    libraries_and_sign_in = ("wagtail.", "allauth.", "django.", "association.people.accounts.")
    without_merge = {
        view.__name__
        for view in iter_view_classes(get_resolver().url_patterns)
        if issubclass(view, FormMixin)
        and not issubclass(view, (ConcurrentEditsMixin, generic.CreateView, generic.DeleteView))
        and not view.__module__.startswith(libraries_and_sign_in)
    }
    # These forms edit nothing: they choose a record, confirm or answer a request, or give a reason.
    assert without_merge == {
        "FollowedBoardsView",
        "JoinDecisionView",
        "JoinStatusView",
        "MergeWithView",
        "OwnDetailsView",  # It shows nothing that is stored, so there is nothing to merge with.
        "PassOnView",
        "ReadDeclarationView",
        "RequestCalendarLinkView",
        "RequestOrganisationLinkView",
        "RequesterSearchView",
    }


def test_view_that_prefills_its_own_form_merges_it():
    views = {view for view in iter_view_classes(get_resolver().url_patterns) if "post" in vars(view)}
    without_merge = set()
    for view in views:
        if not issubclass(view, FormMixin) and not view.__module__.startswith(("wagtail.", "allauth.")):
            source = inspect.getsource(view)
            if re.search(r"\b(initial|instance)=", source) and not re.search(r"merge(_edits)?\(", source):
                without_merge.add(view.__name__)
    # A request to join, an application and a signature are new records, which only their author writes.
    # The address corrected on an order is a single field, so there is nothing to merge it with.
    assert without_merge == {
        "OrderView",
        "JoinRequestView",
        "SubmitApplicationView",
        "CorrectApplicationView",
        "SignFoundingDocumentView",
    }


def test_kept_file_can_be_replaced_or_left_out(client, organisation):
    data = read_form(send_refused(client)) | {"city": "Foix"}
    client.post(URL, data | {"street": SimpleUploadedFile("autre.pdf", b"neuf")})
    organisation.refresh_from_db()
    assert organisation.street == "autre.pdf neuf"
    client.post(URL, data | {"street-kept": []})
    organisation.refresh_from_db()
    assert organisation.street == ""


@pytest.mark.parametrize("change", ["account", "form", "age"])
def test_kept_file_is_asked_for_again_elsewhere(client, staff_client, organisation, time_machine, change):
    data = read_form(send_refused(client)) | {"city": "Foix"}
    if change == "account":
        staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    if change == "age":
        user = client.get(URL).wsgi_request.user
        client.logout()
        time_machine.move_to(timezone.now() + uploads.MAX_AGE + timedelta(minutes=1))
        client.force_login(user)
    page = client.post("/admin/nouveau/" if change == "form" else URL, data)
    assert "joignez-le de nouveau" in page.text
    organisation.refresh_from_db()
    assert organisation.city == "Toulouse"


def test_kept_file_is_stored_once_encrypted_then_purged(client, organisation, time_machine):
    assert uploads.purge_kept_uploads() == 0
    client.post(URL, read_form(send_refused(client)))
    _, [name] = private_storage().listdir(uploads.FOLDER)
    with private_storage().open(f"{uploads.FOLDER}/{name}") as file:
        assert b"contenu" not in file.read()
    time_machine.move_to(timezone.now() + uploads.MAX_AGE)
    assert uploads.purge_kept_uploads() == 0
    time_machine.move_to(timezone.now() + timedelta(days=1))
    assert uploads.purge_kept_uploads() == 1
    assert private_storage().listdir(uploads.FOLDER) == ([], [])


def test_invalid_or_large_file_is_named_and_not_stored(client, organisation, monkeypatch):
    assert "n’est pas joint" in send_refused(client, name="un-nom-beaucoup-trop-long.pdf").text
    monkeypatch.setattr(uploads, "MAX_FILE_BYTES", 3)
    assert "Joignez de nouveau «&nbsp;devis.pdf" in get_html(send_refused(client))
    assert not private_storage().exists(uploads.FOLDER)


def test_sign_in_page_keeps_nothing_and_session_status_is_never_cached(client):
    assert "unsaved-work.js" not in client.get(reverse("account_login")).text
    status = client.get(reverse("session_status"))
    assert status.json()["account"] == ""
    assert "no-store" in status["Cache-Control"]
