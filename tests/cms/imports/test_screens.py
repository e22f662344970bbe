"""The import views, as used by the membership administrator."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from openpyxl import load_workbook

from association.organisations.models import Organisation
from cms.backoffice.roles import Role
from cms.core.models import AuditEntry
from cms.imports.models import ImportBatch, ImportRow
from tests import factories
from tests.cms.imports.helpers import csv_bytes, join_row_messages, stage_rows, upload

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]


def send(client, content, name="adherents.csv", format_name="organisations"):
    url = reverse("imports:upload", args=[format_name])
    return client.post(url, {"file": SimpleUploadedFile(name, content)}, follow=True)


def page(client, batch, **query):
    return client.get(reverse("imports:batch", args=[batch.pk]), query).text


def post_import_action(client, name, *args, **data):
    return client.post(reverse(f"imports:{name}", args=args), data, follow=True).text


def test_import_flow_creates_organisation(secretary_client, small_file):
    html = send(secretary_client, small_file).text
    assert "Créer 1 organisation, ignorer 2 lignes à préciser ou refusées" in html
    assert "Ce numéro FINESS n’est pas valide" in html
    assert "310781407" in html
    assert not Organisation.objects.exists(), "a preview never writes"
    batch = ImportBatch.objects.get()

    correction_page = secretary_client.get(reverse("imports:correct", args=[batch.pk, 4])).text
    assert "Elle ne peut pas être déduite du nom" in correction_page
    form = {"cell_0": "", "cell_1": "AMIS DE L'ESSAI", "cell_2": "Sans personnalité morale", "cell_3": "ALBI"}
    assert "est corrigée : nouvelle" in post_import_action(
        secretary_client, "correct", batch.pk, 4, **form, cell_4="81000"
    )

    assert "Import terminé : 2 organisations créées." in post_import_action(
        secretary_client, "confirm", batch.pk
    )
    assert set(Organisation.objects.values_list("display_name", flat=True)) == {
        "CENTRE HOSPITALIER D'ESSAI",
        "AMIS DE L'ESSAI",
    }
    assert "déjà été confirmé" in post_import_action(secretary_client, "confirm", batch.pk)
    assert Organisation.objects.count() == 2


def test_missing_values_are_reported_together_and_can_be_filled(secretary_client):
    factories.CollegeFactory(name="Établissements")
    organisation = factories.OrganisationFactory()
    batch = stage_rows("memberships", {"Organisation": "", "Collège": "", "Candidature le": "hier"})
    row_messages = join_row_messages(batch.rows.get())
    assert all(
        fragment in row_messages
        for fragment in ("jj/mm/aaaa", "Indiquez le collège", "Indiquez l’organisation")
    )
    form = secretary_client.get(reverse("imports:correct", args=[batch.pk, 2])).context["form"]
    fields = {field.label: field.name for field in form}
    assert "Référence" in [field.label for field in form.main_fields], "it is asked for"
    assert "Admission le" in [field.label for field in form.other_fields]
    cells = {"Référence": organisation.reference, "Collège": "Établissements", "Candidature le": "10/01/2024"}
    html = post_import_action(
        secretary_client, "correct", batch.pk, 2, **{fields[heading]: cell for heading, cell in cells.items()}
    )
    assert "est corrigée : nouvelle" in html
    assert "1 adhésion créée" in post_import_action(secretary_client, "confirm", batch.pk)


def test_one_answer_serves_every_line_that_has_the_question(secretary_client):
    batch = stage_rows("organisations", {"Nom": "Korrigan"}, {"Nom": "Les Tilleuls"}, {"Nom": "CH de Dax"})
    html = page(secretary_client, batch)
    assert html.count('<select name="reponse-') == 1 and "Importer sans les lignes" in html
    post_import_action(
        secretary_client, "answer", batch.pk, **{"reponse-2-0_reponse-3-0": "Entité juridique"}
    )
    html = post_import_action(secretary_client, "analyse", batch.pk)
    assert "Créer 3 organisations" in html and "Importer sans les lignes" not in html


def test_excluded_row_is_not_imported(secretary_client, small_file):
    send(secretary_client, small_file)
    batch = ImportBatch.objects.get()
    html = post_import_action(secretary_client, "tick", batch.pk, 2, retenir="non")
    assert "Ignorée" in html
    assert "aucune ligne nouvelle ou modifiée n’est retenue" in html
    assert "Il n’y a rien à importer" in post_import_action(secretary_client, "confirm", batch.pk)
    assert "Créer 1 organisation" in post_import_action(secretary_client, "tick", batch.pk, 2, retenir="oui")
    post_import_action(secretary_client, "confirm", batch.pk)
    assert Organisation.objects.count() == 1


def test_tabs_show_the_rows_of_one_state(secretary_client, small_file):
    send(secretary_client, small_file)
    batch = ImportBatch.objects.get()
    rejected_tab = page(secretary_client, batch, etat="refusees")
    assert "ligne-3" in rejected_tab
    assert "ligne-4" in page(secretary_client, batch, etat="a-preciser")
    assert "ligne-2" not in rejected_tab
    assert "ligne-2" in page(secretary_client, batch, etat="nouvelles")
    assert page(secretary_client, batch, etat="nimporte", p="abc")


def test_change_shows_old_and_new_values(secretary_client, user):
    Organisation.objects.create(name="CH DU LAC", finess="310781406", phone="05 61 00 00 00", city="Albi")
    rows = [["N° FINESS", "Raison sociale", "Téléphone"], ["310781406", "CH DU LAC", "0562000000"]]
    batch = upload("organisations", rows)
    html = page(secretary_client, batch)
    assert "<del>05 61 00 00 00</del>" in html
    assert "<ins>05 62 00 00 00</ins>" in html
    assert "Modifier 1 organisation" in html
    post_import_action(secretary_client, "confirm", batch.pk)
    entry = AuditEntry.objects.get(action="backoffice.import_change")
    assert entry.values == {"phone": ["05 61 00 00 00", "05 62 00 00 00"]}
    assert entry.data["fields"] == ["phone"]


def test_rejected_rows_export_includes_reason(secretary_client, small_file):
    send(secretary_client, small_file)
    response = secretary_client.get(reverse("imports:refused", args=[ImportBatch.objects.get().pk, "xlsx"]))
    rows = list(load_workbook(io.BytesIO(response.content)).active.values)
    assert rows[0][-1] == "motif"
    assert [row[0] for row in rows[1:]] == ["310781407", None]
    assert "Obligatoire" in rows[1][-1]
    assert "Quelle est la personnalité juridique" in rows[2][-1]


def test_undo_reverts_import_and_shows_message(secretary_client, small_file):
    send(secretary_client, small_file)
    batch = ImportBatch.objects.get()
    post_import_action(secretary_client, "confirm", batch.pk)
    assert "Conséquences" in secretary_client.get(reverse("imports:undo", args=[batch.pk])).text
    assert "les données précédentes sont restaurées" in post_import_action(secretary_client, "undo", batch.pk)
    assert not Organisation.objects.exists()
    assert "Import annulé" in page(secretary_client, batch)


def test_undo_is_refused_after_imported_record_is_edited(secretary_client, small_file):
    send(secretary_client, small_file)
    batch = ImportBatch.objects.get()
    post_import_action(secretary_client, "confirm", batch.pk)
    Organisation.objects.get().save()
    html = post_import_action(secretary_client, "undo", batch.pk)
    assert "ne peut plus être annulé" in html
    assert "Ligne 2" in html
    assert Organisation.objects.count() == 1


def test_an_import_can_be_abandoned(secretary_client, small_file):
    send(secretary_client, small_file)
    batch = ImportBatch.objects.get()
    assert "rien n’a été importé" in post_import_action(secretary_client, "abandon", batch.pk)
    assert not ImportRow.objects.exists()
    assert "ne peut plus être" in post_import_action(secretary_client, "confirm", batch.pk)


def test_upload_names_missing_required_column(secretary_client):
    html = send(secretary_client, csv_bytes([["Titre", "Ville"], ["A", "B"]])).text
    assert "Il manque la colonne « Raison sociale »".replace("« ", "«\xa0").replace(" »", "\xa0»") in html


def test_a_refused_upload_stores_nothing(secretary_client):
    assert "Seuls les fichiers" in send(secretary_client, b"%PDF-1.7", name="a.pdf").text
    assert "Choisissez un fichier" in post_import_action(secretary_client, "upload", "organisations")
    assert not ImportBatch.objects.exists()


def test_a_long_file_shows_its_progress_until_it_is_read(secretary_client):
    rows = [
        ["Raison sociale", "Nature"],
        *([f"ASSOCIATION {n} {'X' * 80}", "Sans personnalité morale"] for n in range(800)),
    ]
    html = send(secretary_client, csv_bytes(rows)).text
    assert "Lecture du fichier" in html
    batch = ImportBatch.objects.get()
    url = reverse("imports:progress", args=[batch.pk])
    assert secretary_client.get(url).json() == {"waiting": True, "done": 0, "total": 0}
    from cms.imports.analysis import analyse

    analyse(batch.pk)
    assert secretary_client.get(url).json() == {"waiting": False, "done": 800, "total": 800}
    assert "Créer 800 organisations" in page(secretary_client, batch)


def test_template_has_help_worksheet_and_example_row_is_flagged(secretary_client):
    for format_name in ("facilities", "organisations", "memberships"):
        response = secretary_client.get(reverse("imports:template", args=[format_name, "xlsx"]))
        workbook = load_workbook(io.BytesIO(response.content))
        assert workbook.sheetnames == ["À remplir", "Aide"]
        batch = upload(format_name, response.content, name="modele.xlsx")
        assert "ligne d’exemple" in str(batch.rows.get().messages)
        assert secretary_client.get(reverse("imports:template", args=[format_name, "csv"])).status_code == 200


def test_import_history_shows_file_result_and_user(secretary_client, small_file):
    send(secretary_client, small_file)
    post_import_action(secretary_client, "confirm", ImportBatch.objects.get().pk)
    html = secretary_client.get(reverse("imports:index")).text
    assert "adherents.csv" in html
    assert "1 organisation créée" in html
    assert "Camille Martin" in html


def test_original_file_can_be_downloaded(secretary_client, small_file):
    send(secretary_client, small_file)
    response = secretary_client.get(reverse("imports:original", args=[ImportBatch.objects.get().pk]))
    assert response.content == small_file
    assert "attachment" in response["Content-Disposition"]


def test_import_list_follows_format_permissions(staff_client, small_file):
    upload("organisations", small_file)
    index = staff_client(Role.NEWSLETTER_MANAGER).get(reverse("imports:index"))
    assert index.context["imports"] == []
