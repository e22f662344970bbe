"""Tests of a 3C's submission, from the invitation e-mail to validation."""

from datetime import date, timedelta
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from openpyxl import load_workbook

from association.merging.services.merging import merge
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from observatory.indicators.services import install_default_indicators
from observatory.models import Collection, Indicator, IndicatorValue, Submission
from observatory.submissions import services
from tests.care import making as care
from tests.observatory import files, making
from tests.observatory.test_activity import mails, read
from tests.observatory.test_assessments import plain
from tests.observatory.test_indicators import figure
from tests.queries import count_page_queries

ASKED = ("rcp.dossiers", "pps.remis", "annonce.acces")


@pytest.fixture
def submission(manager):
    """Create the submission of a 3C with 200 programmes last year and 18 cases counted by its boards."""
    centre = care.centre(display_name="3C Sud")
    care.secretary(centre)
    install_default_indicators()
    making.value("pps.remis", 2025, 200, organisation=centre)
    making.deliver_2026({making.board(centre=centre): 18})
    return making.collection(*ASKED).submissions.get()


def cells(**typed):
    """Return the form data of the three indicators, with overrides such as `pps_remis={"first": 210}`."""
    defaults = {
        "rcp_dossiers": {"first": 18},
        "pps_remis": {"first": 210},
        "annonce_acces": {"reason": "non-disponible"},
    }
    keys = {code.replace(".", "_"): pk for code, pk in Indicator.objects.values_list("code", "pk")}
    return {
        f"{part}_{keys[code]}": value
        for code, values in (defaults | typed).items()
        for part, value in values.items()
    }


def post(submission, action="envoyer", revision=None, more=None, **typed):
    submission.refresh_from_db()
    data = (
        {"acte": action, "revision": submission.revision if revision is None else revision}
        | cells(**typed)
        | (more or {})
    )
    response = Client().post(making.get_submission_link(submission), data, follow=True)
    submission.refresh_from_db()
    return response


def decide(manager, submission, action, **data):
    submission.refresh_from_db()
    return manager.post(
        submission.get_backoffice_url(), {"acte": action, "revision": submission.revision} | data
    )


def test_form_shows_known_values_and_previous_year(submission):
    (mail,) = mails("submission")
    assert mail.address == "maryse@3c.invalid"
    response = Client().get(making.get_submission_link(submission))
    assert 'value="18"' in response.content.decode()
    assert "Année précédente : 200" in read(Client(), making.get_submission_link(submission))
    assert 'value="200"' in post(submission, "an-passe", pps_remis={}).content.decode()
    assert (submission.revision, submission.cells) == (0, {})


@pytest.mark.parametrize(
    ("typed", "expected_message"),
    [
        ({"pps_remis": {}}, "Indiquez un chiffre, même zéro"),
        ({"pps_remis": {"first": 261}}, "Expliquez cet écart en une phrase"),
        ({"pps_remis": {"first": 210, "reason": "non-concerne"}}, "soit un chiffre, soit un motif"),
        ({"annonce_acces": {"first": 12, "second": 10}}, "ne peut pas dépasser"),
        ({"annonce_acces": {"first": 12}}, "Indiquez les deux nombres"),
    ],
)
def test_invalid_values_cannot_be_submitted_but_can_be_saved_as_draft(submission, typed, expected_message):
    assert expected_message in post(submission, **typed).content.decode()
    assert submission.state == "to_fill"
    post(submission, "brouillon", **typed)
    assert submission.cells
    assert AuditEntry.objects.filter(action="observatory.save_return").exists()


def test_submission_sent_back_then_corrected_late_counts_as_on_time(manager, submission, clock):
    post(submission, pps_remis={"first": 2100, "why": "Deux infirmières de plus."})
    assert figure("pps.remis").number is None
    decide(manager, submission, "renvoyer", requested_corrections="2 100 ou 210 ?")
    assert "2 100 ou 210" in read(Client(), making.get_submission_link(submission))
    clock.move_to(care.at(2027, 4, 2, 9).timestamp())
    post(submission)
    with pytest.raises(BusinessRuleError):
        services.validate_submission(submission=submission, revision=submission.revision - 1)
    services.validate_submission(submission=submission, revision=submission.revision)
    pps = figure("pps.remis")
    assert (pps.text, plain(pps.reading.coverage.text)) == ("210", "1 réponse sur 1 (100 %), 100 % à temps")
    assert figure("annonce.acces").reading.coverage.text.startswith("0 réponse sur 1")
    assert len(mails("submission")) == 3


def test_expected_respondents_are_frozen_and_not_applicable_is_not_missing(manager, submission):
    care.centre()
    post(submission, annonce_acces={"reason": "non-concerne"})
    decide(manager, submission, "valider")
    assert "Réponses reçues au moins une fois : 1 sur 1" in read(
        manager, submission.collection.get_backoffice_url()
    )
    assert figure("annonce.acces").reading.coverage.text == ""


def test_concurrent_edit_is_reported(submission):
    post(submission, "brouillon")
    assert "Quelqu’un d’autre" in post(submission, revision=0, pps_remis={"first": 205}).content.decode()
    assert submission.cells["pps.remis"]["first"] == "210"


def test_submission_can_be_withdrawn_until_validation_or_closing(manager, submission):
    post(submission)
    post(submission, "reprendre")
    assert submission.is_open
    manager.post(reverse("collection:clore", args=[submission.collection_id]))
    assert "cette collecte est close" in post(submission).content.decode()
    manager.post(reverse("collection:rouvrir", args=[submission.collection_id]))
    post(submission)
    assert submission.state == "submitted"


def test_exported_spreadsheet_is_reimported_and_other_files_rejected(submission):
    book = load_workbook(
        BytesIO(Client().get(making.get_submission_link(submission), {"tableur": ""}).content)
    )
    book.active["E3"], book.active["G4"] = 215, "non concerné"
    book.save(content := BytesIO())
    page = post(submission, "tableur", more={"counts_file": SimpleUploadedFile("d.xlsx", content.getvalue())})
    form = page.context["form"]
    assert [form[name].value() for name in cells()] == ["18", "215", "non-concerne"]
    page = post(
        submission, "tableur", more={"counts_file": SimpleUploadedFile(*files.raw_export())}
    ).content.decode()
    assert "pas le tableur téléchargé sur cette page" in page
    assert files.find_patient_traces([("page", page)]) == []


def test_median_is_shown_anonymously_from_five_submissions(manager, submission):
    post(submission)
    decide(manager, submission, "valider")
    for number in (10, 20, 333):
        making.value("pps.remis", 2026, number, organisation=care.centre())
    assert "210 200 –" in read(Client(), making.get_submission_link(submission))
    making.value("pps.remis", 2026, 44, organisation=care.centre())
    assert "210 200 44" in read(Client(), making.get_submission_link(submission))


def test_reminders_are_sent_on_schedule_and_stop_after_submission(submission):
    def after(*days):
        for day in days:
            services.send_reminders(date(2027, *day))
        return len(mails("submission")) - 1

    assert (after((3, 15)), after((3, 16), (3, 17), (3, 30)), after((3, 31), (4, 1))) == (0, 1, 2)
    post(submission)
    assert after((4, 7)) == 2


def test_new_address_revokes_old_link_and_member_area_shows_own_link(manager, submission, clock):
    old_link = making.get_submission_link(submission)
    clock.shift(timedelta(seconds=1))
    decide(manager, submission, "adresse", address="remplacante@3c.invalid")
    assert Client().get(old_link).status_code == 410
    assert "remplacante@3c.invalid" in [mail.address for mail in mails("submission")]
    client = Client()
    client.force_login(submission.organisation.directory_contacts.get().person.user)
    assert "Données 2026 : 3C Sud" in read(client, "/espace/")
    client.force_login(care.secretary(care.centre(), "autre@3c.invalid"))
    assert "3C Sud" not in read(client, reverse("espace_reports"))


def test_secretary_link_acts_in_her_name_and_expires_with_her_access(submission):
    link, contact = making.get_submission_link(submission), submission.organisation.directory_contacts.get()
    post(submission)
    Client().post(link, {"acte": "reprendre"})
    entries = AuditEntry.objects.filter(action__in=["observatory.submit", "observatory.take_back_return"])
    assert [entry.data["link"] for entry in entries] == [contact.person_id] * 2
    submission.organisation.directory_contacts.update(end_on=date(2026, 1, 1))
    assert Client().get(link).status_code == 410


def test_staff_submit_in_own_name_without_seeing_link(manager, submission):
    assert "/donnees-a-rendre/" not in manager.get(submission.get_backoffice_url()).text
    page = reverse("collection:fill", args=[submission.pk])
    assert "Année précédente : 200" in read(manager, page)
    manager.post(page, {"acte": "envoyer", "revision": submission.revision} | cells())
    assert AuditEntry.objects.get(action="observatory.submit").user is not None


def test_merging_duplicate_centre_keeps_its_submission(manager):
    survivor, absorbed = care.centre(), care.centre()
    submission = making.collection(*ASKED).submissions.get(organisation=absorbed)
    post(submission)
    decide(manager, submission, "valider")
    merge(model="organisations.Organisation", survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    assert (Submission.objects.get(), {value.organisation for value in IndicatorValue.objects.all()}) == (
        submission,
        {survivor},
    )


def test_collection_opens_once_with_constant_query_count(manager):
    def asked(more, year):
        for _ in range(more):
            care.secretary(centre := care.centre(), f"s{centre.pk}@3c.invalid")
        data = {
            "title": "Données",
            "year": year,
            "due_on": "01/04/2027",
            "indicators": Indicator.objects.get(code="pps.remis").pk,
        }
        for _ in range(2):
            manager.post(reverse("collection:add"), data)
        detail_url = Collection.objects.get(year=year).get_backoffice_url()
        return [count_page_queries(manager, url) for url in (reverse("collection:index"), detail_url)]

    install_default_indicators()
    assert asked(2, 2025) == asked(6, 2026)


def test_link_revoked_during_request_saves_nothing(submission):
    services.send_link_to_address(submission=submission, address="autre@exemple.invalid")
    with pytest.raises(BusinessRuleError, match="remplacé"):
        services.save_submission(
            submission=submission, cells={}, comment="", revision=submission.revision, is_submitting=True
        )
