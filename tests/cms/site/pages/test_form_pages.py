"""Tests of form pages: submission, spam protection, notification and retention."""

import csv
import re
from datetime import datetime
from importlib import import_module
from io import BytesIO
from unittest.mock import patch

import pytest
from bs4 import BeautifulSoup
from django.apps import apps
from django.core import signing
from django.core.cache import cache
from django.core.exceptions import ValidationError
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st
from openpyxl import load_workbook
from wagtail.contrib.forms.models import FormSubmission
from wagtail.images.tests.utils import get_test_image_file

from cms.backoffice.roles import Role
from cms.backoffice.trash.services import copy_to_trash
from cms.mail.models import Message
from cms.security.ip_networks import get_ip_network
from cms.site.pages.models import FormAttachment, FormField, FormPage
from cms.site.pages.public_forms.form_fields import DAY_SECONDS, SpamGuardForm, SpamVerdict
from tests.public_site import add_page
from tests.shared_fixtures import shared_fixture

FIELDS = [
    {"label": "Nom", "field_type": "singleline"},
    {"label": "Email", "field_type": "email"},
    {
        "label": "Vous êtes",
        "field_type": "radio",
        "choices": "Patient\nProfessionnel",
        "help_text": "Au choix.",
    },
    {"label": "Message", "field_type": "multiline"},
    {"label": "Téléphone", "field_type": "singleline", "required": False},
]
ANSWER = {
    "nom": "Camille Exemple",
    "email": "camille@exemple.invalid",
    "vous_etes": "Patient",
    "message": "Bonjour, une question.",
}


def write_form(site, title="Nous écrire", slug="nous-ecrire", fields=FIELDS):
    cache.clear()  # Reset the rate limits.
    page = add_page(site.home, FormPage(title=title, slug=slug, introduction="Une question ?"))
    for field in fields:
        FormField.objects.create(page=page, **field)
    return page


@shared_fixture
def form(site):
    return write_form(site)


def make_signed_timestamp(page, *, age=60):
    """Return the signed timestamp of a form that was displayed `age` seconds ago."""
    with patch("django.core.signing.time.time", return_value=timezone.now().timestamp() - age):
        return SpamGuardForm(page_key=page.pk).make_timestamp()


def send(client, page, *, age=60, **changes):
    return client.post(page.url, ANSWER | {"passage": make_signed_timestamp(page, age=age)} | changes)


def test_submission_shows_confirmation(client, form):
    assert "N’écrivez rien sur la santé d’une personne" in client.get(form.url).text
    response = send(client, form)
    assert response.status_code == 302
    confirmation = client.get(response["Location"]).text
    assert "Formulaire envoyé" in confirmation
    assert "Votre message a bien été envoyé" in confirmation
    submission = FormSubmission.objects.get()
    assert submission.form_data["Message"] == "Bonjour, une question."
    assert not {"passage", "site_web", "csrfmiddlewaretoken"} & submission.form_data.keys()


def test_notification_omits_submitted_content(client, form, caplog):
    send(client, form)
    message = Message.objects.get(kind="pages.form_answer")
    assert message.address == "contact@exemple.invalid"
    assert message.subject == "Formulaire du site : Nous écrire"
    assert f"/admin/forms/submissions/{form.pk}/" in message.text
    for word in ("Camille", "camille@", "une question."):
        assert word not in message.subject + message.text + message.html + caplog.text


def test_confirmation_email_repeats_nothing_that_the_visitor_wrote(client, form):
    send(client, form)
    message = Message.objects.get(kind="pages.form_confirmation")
    assert message.address == ANSWER["email"]
    assert "Votre message a bien été envoyé" in message.text
    for word in ("Camille", "une question."):
        assert word not in message.subject + message.text + message.html


def test_confirmation_email_can_be_turned_off(client, form):
    FormPage.objects.update(sends_confirmation=False)
    send(client, form)
    assert not Message.objects.filter(kind="pages.form_confirmation").exists()


def test_form_can_notify_another_email(client, form):
    form.to_address = "documentation@exemple.invalid"
    form.save()
    send(client, form)
    assert Message.objects.get(kind="pages.form_answer").address == "documentation@exemple.invalid"


def test_errors_link_to_their_fields(client, form):
    response = send(client, form, nom="", email="pas une adresse", vous_etes="")
    page = response.text
    assert "3 champs à corriger" in page
    assert "<title>Erreur – Nous écrire" in page
    for anchor in ("id_nom", "id_email", "id_vous_etes_groupe"):
        assert f'href="#{anchor}"' in page
        assert f'id="{anchor}"' in page
    assert 'aria-invalid="true"' in page
    assert re.search(r'<input[^>]*name="email"[^>]*aria-describedby="id_email_error"', page)
    assert re.search(r"<fieldset[^>]*aria-describedby=\"id_vous_etes_helptext id_vous_etes_error\"", page)
    assert "Bonjour, une question." in page
    assert not FormSubmission.objects.exists()


def test_fields_support_autocomplete(client, form):
    page = client.get(form.url).text
    assert re.search(r'name="nom"[^>]*autocomplete="name"', page)
    assert re.search(r'name="email"[^>]*autocomplete="email"', page)
    assert "Téléphone <span" in page
    assert "(facultatif)" in page


def test_a_form_is_never_cached(client, form):
    for path in (form.url, f"{form.url}?merci"):
        assert "no-store" in client.get(path).headers["Cache-Control"]


# Spam protection


def test_honeypot_silently_discards_submission(client, form):
    response = send(client, form, site_web="https://spam.invalid/")
    assert response.status_code == 302
    assert not FormSubmission.objects.exists()
    assert not Message.objects.exists()


@pytest.mark.parametrize("age", [0, 1, DAY_SECONDS + 60])
def test_early_or_late_submission_redisplays_form_with_input(client, form, age):
    page = send(client, form, age=age).text
    assert "envoyez-le de nouveau" in page
    assert "Bonjour, une question." in page
    assert not FormSubmission.objects.exists()


def test_timestamp_from_another_form_is_rejected(client, form):
    other = SpamGuardForm(page_key=form.pk + 1).make_timestamp()
    assert SpamGuardForm({"passage": other}, page_key=form.pk).verdict() is SpamVerdict.RESUBMIT


def test_double_submit_is_ignored(client, form):
    timestamp = make_signed_timestamp(form)
    for _ in range(3):
        assert client.post(form.url, ANSWER | {"passage": timestamp}).status_code == 302
    assert FormSubmission.objects.count() == 1
    assert Message.objects.count() == 2  # The notification and the confirmation.


def test_failed_submission_can_be_retried(client, form):
    timestamp = make_signed_timestamp(form)
    with (
        patch("cms.site.pages.models.form.notify_network", side_effect=RuntimeError),
        pytest.raises(RuntimeError),
    ):
        client.post(form.url, ANSWER | {"passage": timestamp})
    assert not FormSubmission.objects.exists()
    client.post(form.url, ANSWER | {"passage": timestamp})
    assert FormSubmission.objects.count() == 1


def test_submissions_are_rate_limited_per_visitor(client, form, set_rate_limit):
    set_rate_limit("public_form", "10/d/key")
    statuses = [send(client, form).status_code for _ in range(12)]
    assert statuses == [302] * 10 + [429] * 2
    assert FormSubmission.objects.count() == 10
    assert send(client, form).status_code == 429
    assert (
        client.post(
            form.url, ANSWER | {"passage": make_signed_timestamp(form)}, REMOTE_ADDR="192.0.2.9"
        ).status_code
        == 302
    )


@given(st.ip_addresses(v=6))
def test_ipv6_visitors_are_grouped_by_64_prefix(address):
    if address.ipv4_mapped:
        return
    other = type(address)(int(address) ^ 1)
    assert get_ip_network(str(address)) == get_ip_network(str(other))
    assert get_ip_network(str(address)).endswith("/64")


@given(st.ip_addresses(v=4))
def test_ipv4_visitors_are_counted_individually(address):
    assert get_ip_network(str(address)) == str(address)
    assert get_ip_network(f"::ffff:{address}") == str(address)


@given(st.text(max_size=60), st.integers(1, 9))
def test_forged_timestamp_is_rejected(text, key):
    assert SpamGuardForm({"passage": text}, page_key=key).verdict() is SpamVerdict.RESUBMIT


def test_timestamp_is_rejected_when_too_recent_or_over_a_day_old():
    created_at = signing.time.time()
    timestamp = SpamGuardForm(page_key=1).make_timestamp()
    for age, verdict in (
        (1, SpamVerdict.RESUBMIT),
        (10, SpamVerdict.PASSED),
        (DAY_SECONDS - 60, SpamVerdict.PASSED),
        (DAY_SECONDS + 60, SpamVerdict.RESUBMIT),
    ):
        with patch("django.core.signing.time.time", return_value=created_at + age):
            assert SpamGuardForm({"passage": timestamp}, page_key=1).verdict() is verdict


def test_malformed_submission_shows_validation_errors(client, form):
    for junk in [{}, {"message": "x" * 10_000}, {"vous_etes": "Autre"}, {"email": "\x00@é"}]:
        response = client.post(form.url, {"passage": make_signed_timestamp(form)} | junk)
        assert response.status_code == 200, junk
        assert "à corriger" in response.text, junk


# Admin and retention


def test_page_editors_can_read_submissions(staff_client, client, form):
    send(client, form)
    page = staff_client(Role.COMMUNICATION_OFFICER).get(f"/admin/forms/submissions/{form.pk}/")
    assert "Camille Exemple" in page.text
    submission = FormSubmission.objects.get()
    delete_url = f"/admin/forms/submissions/{form.pk}/delete/?selected-submissions={submission.pk}"
    confirmation = staff_client(Role.COMMUNICATION_OFFICER).get(delete_url)
    assert "1 réponse à ce formulaire sera supprimée définitivement" in confirmation.text


def test_submissions_are_totalled_by_question(staff_client, client, site):
    fields = [
        {"label": "Ateliers", "field_type": "checkboxes", "choices": "A\nB\nC", "required": False},
        {"label": "Repas", "field_type": "checkbox", "required": False},
        {"label": "Note", "field_type": "scale"},
        {"label": "Places", "field_type": "number"},
        {"label": "Message", "field_type": "multiline"},
    ]
    survey = write_form(site, fields=fields)
    send(client, survey, ateliers=["A", "B"], repas="on", note="5", places="2")
    send(client, survey, ateliers=["A"], note="4", places="0")
    send(client, survey, note="3", places="1")
    FormSubmission.objects.create(page=survey, form_data={"Ateliers": "Retiré", "Places": "deux"})
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    url = f"/admin/forms/submissions/{survey.pk}/"
    response = officer.get(url)
    workshops, meal, rating, seats = response.context["totals"]
    assert {choice.label: choice.count for choice in workshops.choices} == {
        "A": 2,
        "B": 1,
        "C": 0,
        "Retiré": 1,
    }
    assert [choice.percent for choice in meal.choices] == [33, 67]
    assert rating.statistics == {"Moyenne": 4}
    assert seats.statistics == {"Moyenne": 1, "Total": 3, "Minimum": 0, "Maximum": 2}
    assert response.text.count('class="chart"') == 3
    assert "Totaux" not in officer.get(url, {"date_to": "2001-01-01"}).text


def test_editing_a_form_keeps_each_answer_under_its_question(staff_client, client, form):
    send(client, form)
    form.form_fields.filter(label="Message").delete()
    form.form_fields.filter(label="Vous êtes").update(label="Profession")
    send(client, form, vous_etes="Professionnel")
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    url = f"/admin/forms/submissions/{form.pk}/"
    export = officer.get(url, {"export": "csv"}).getvalue().decode("utf-8-sig")
    old, new = csv.DictReader(export.splitlines(), delimiter=";")
    assert (old["Profession"], old["Vous êtes (ancienne question)"]) == ("", "Patient")
    assert (new["Profession"], new["Vous êtes (ancienne question)"]) == ("Professionnel", "")
    assert old["Message (ancienne question)"] == "Bonjour, une question."
    assert "Bonjour, une question." in officer.get(url).text


def test_numbers_and_dates_keep_their_type_even_for_a_former_question(staff_client, client, site):
    types = {"Poids": "number", "Quand": "datetime", "Jour": "date", "Note": "scale", "Code": "singleline"}
    page = write_form(site, fields=[{"label": label, "field_type": kind} for label, kind in types.items()])
    page.save_revision()
    send(client, page, poids="-72,5", quand="2027-02-01T00:30", jour="2027-03-02", note="4", code="0123")
    page.form_fields.filter(label="Jour").delete()
    page.form_fields.filter(label="Code").update(field_type="number")
    officer = staff_client(Role.COMMUNICATION_OFFICER)
    url = f"/admin/forms/submissions/{page.pk}/"
    cells = BeautifulSoup(officer.get(url).text, "html.parser").select("table.listing td")
    texts = [" ".join(cell.get_text().split()) for cell in cells[-5:]]
    assert texts == ["-72,5", "1 février 2027 00:30", "4", "0123", "2 mars 2027"]
    export = officer.get(url, {"export": "csv"}).getvalue().decode("utf-8-sig")
    _, row = csv.reader(export.splitlines(), delimiter=";")
    assert row[1:] == ["-72,5", "01/02/2027 00:30", "4", "0123", "02/03/2027"]
    _, row = load_workbook(BytesIO(officer.get(url, {"export": "xlsx"}).getvalue())).active.values
    assert row[1:] == (-72.5, datetime(2027, 2, 1, 0, 30), 4, "0123", datetime(2027, 3, 2))  # noqa: DTZ001


@pytest.mark.django_db
@pytest.mark.parametrize("field_type", ["radio", "checkboxes", "multiselect"])
def test_single_choice_keeps_its_comma(site, field_type):
    choice = "Oui, je participe"
    page = write_form(site, fields=[{"label": "Venue", "field_type": field_type, "choices": choice}])
    assert page.get_form().fields["venue"].choices == [(choice, choice)]


@pytest.mark.django_db
def test_upgrade_keeps_the_choices_that_commas_separated(site):
    fields = [
        {
            "label": "Jours",
            "field_type": "checkboxes",
            "choices": "Lundi, Mardi",
            "default_value": "Lundi,Mardi",
        },
        {"label": "Venue", "field_type": "radio", "choices": "Oui, je viens\nNon"},
    ]
    page = write_form(site, fields=fields)
    revision = page.save_revision()
    deleted = copy_to_trash(record=page, user=None)
    import_module("cms.site.pages.migrations.0010_one_choice_per_line").split_choices(apps, None)
    revision.refresh_from_db()
    deleted.refresh_from_db()
    for version in (FormPage.objects.get(pk=page.pk), revision.as_object()):
        days, coming = version.get_form().fields.values()
        assert [value for value, _ in days.choices] == days.initial == ["Lundi", "Mardi"]
        assert [value for value, _ in coming.choices] == ["Oui, je viens", "Non"]
    assert "Lundi, Mardi" not in str(deleted.rows)


def test_question_that_was_not_asked_is_neither_required_nor_stored(client, form):
    form.form_fields.filter(label="Message").update(condition_answer="Professionnel")
    assert "conditional-questions.js" in client.get(form.url).text
    send(client, form)
    assert list(FormSubmission.objects.get().form_data) == ["Nom", "Email", "Vous êtes", "Téléphone"]


def test_two_questions_with_one_label_keep_both_answers(client, form):
    form.form_fields.filter(label="Message").update(label="Nom")
    send(client, form)
    assert {ANSWER["nom"], ANSWER["message"]} <= set(FormSubmission.objects.get().form_data.values())


def test_an_editor_previews_the_form_and_its_confirmation(editor_client, form):
    form.save_revision()
    for mode, expected in (("form", "Une question"), ("landing", "Formulaire envoyé")):
        response = editor_client.get(f"/admin/pages/{form.pk}/view_draft/?mode={mode}")
        assert expected in response.text


def test_different_message_from_same_page_is_new_submission(client, form):
    timestamp_field = {"passage": make_signed_timestamp(form)}
    for message in ("Une question.", "Une question.", "Une autre."):
        client.post(form.url, ANSWER | timestamp_field | {"message": message})
    assert FormSubmission.objects.count() == 2


def test_field_may_share_honeypot_name(client, form):
    FormField.objects.create(page=form, label="Site web", field_type="singleline", required=False)
    assert "site_web_" in client.get(form.url).text
    send(client, form, site_web_="https://exemple.invalid")
    assert FormSubmission.objects.get().form_data["Site web"] == "https://exemple.invalid"


POSTER = b"%PDF-1.4\nUn poster\n%%EOF"


@pytest.fixture
def call_for_posters(site):
    return write_form(site, "Posters", "posters", [FIELDS[1], {"label": "Poster", "field_type": "file"}])


def send_poster(client, page, content=POSTER, name="Mon poster.pdf", **changes):
    data = {"email": ANSWER["email"], "passage": make_signed_timestamp(page)} | changes
    if content:
        data["poster"] = SimpleUploadedFile(name, content)
    return client.post(page.upload_url, data)


def test_list_of_forms_leads_to_a_new_one(officer_client, site):
    listing = BeautifulSoup(officer_client.get(reverse("wagtailforms:index")).text, "html.parser")
    [button] = [link for link in listing("a") if "Créer un formulaire" in link.text]
    assert isinstance(officer_client.get(button["href"]).context["page"], FormPage)


def test_file_is_stored_privately_and_deleted_with_its_submission(
    client, officer_client, call_for_posters, django_capture_on_commit_callbacks
):
    assert "aucune donnée de patient" in client.get(call_for_posters.url).text
    confirmation = client.get(send_poster(client, call_for_posters).url).text
    assert "Formulaire envoyé" in confirmation
    assert "Écrire de nouveau" not in confirmation
    attachment = FormAttachment.objects.get()
    assert attachment.submission.form_data["Poster"] == "Mon poster.pdf"
    assert "poster" not in attachment.file.name
    assert not default_storage.exists(attachment.file.name)

    listing = officer_client.get(reverse("wagtailforms:list_submissions", args=[call_for_posters.pk])).text
    assert f'<a href="{attachment.download_path}">Mon poster.pdf</a>' in listing
    download = officer_client.get(attachment.download_path)
    assert download.getvalue() == POSTER
    assert "Mon poster.pdf" in download["Content-Disposition"]

    with django_capture_on_commit_callbacks(execute=True):
        attachment.submission.delete()
    assert not attachment.file.storage.exists(attachment.file.name)


def test_disguised_file_is_refused(client, call_for_posters):
    assert "ni un PDF" in send_poster(client, call_for_posters, b"<script>alert(1)</script>").text
    assert not FormSubmission.objects.exists()


def test_file_field_can_ask_for_a_pdf_only(client, officer_client, call_for_posters):
    editor = officer_client.get(reverse("wagtailadmin_pages:edit", args=[call_for_posters.pk]))
    assert "Choix ou formats acceptés" in editor.text
    field = call_for_posters.form_fields.get(field_type="file")
    field.choices = "PDF, Word"
    with pytest.raises(ValidationError, match="parmi ces formats"):
        field.clean()
    field.choices = "PDF"
    field.clean()
    field.save()
    text = client.get(call_for_posters.url).text
    assert 'accept=".pdf"' in text
    assert "PDF, sans aucune donnée de patient. 20" in text
    picture = get_test_image_file().file.getvalue()
    assert "au format PDF." in send_poster(client, call_for_posters, picture).text
    assert not FormSubmission.objects.exists()
    send_poster(client, call_for_posters)
    assert FormAttachment.objects.exists()


def test_file_survives_an_error_in_another_field(client, call_for_posters):
    refusal = send_poster(client, call_for_posters, email="camille")
    kept = BeautifulSoup(refusal.text, "html.parser").find("input", {"name": "poster-kept"})
    send_poster(client, call_for_posters, content=None, **{"poster-kept": kept["value"]})
    with FormAttachment.objects.get().file.open() as file:
        assert file.read() == POSTER


def test_same_answers_with_another_file_are_no_double_click(client, call_for_posters):
    timestamp = make_signed_timestamp(call_for_posters)
    for content in (POSTER, POSTER, POSTER + b"\n"):
        send_poster(client, call_for_posters, content, passage=timestamp)
    assert FormAttachment.objects.count() == 2
