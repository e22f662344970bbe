"""Tests of the import of a partner's catalogue: parsing, preview, saving, re-import and undo."""

from decimal import Decimal
from functools import partial

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.imports.confirmation import StaleRowsError, confirm
from cms.imports.formats import get_format
from cms.imports.spreadsheets import build_template_file, write_spreadsheet
from cms.imports.undo import ImportUndoBlockedError, undo
from cms.imports.uploads import set_included
from tests.cms.backoffice.forms import shown
from tests.cms.imports import files
from tests.cms.imports.files import join_row_messages, states, texts, upload
from tests.factories import UserFactory
from tests.training import making
from tests.training.catalogue.test_session_import import line as session_line
from training.catalogue import offer
from training.catalogue.models import Course
from training.charter.models import FundingCharter
from training.charter.services import approval
from training.charter.services.versions import update_charter

pytestmark = pytest.mark.django_db
staged, imported = partial(files.staged, "courses"), partial(files.imported, "courses")


@pytest.fixture
def institute(db):
    return making.provider(name="Institut d’essai")


def line(title="Annoncer une maladie grave", **cells):
    return {
        "Organisme": "Institut d’essai",
        "Référence de l’organisme": "ONC-12",
        "Titre": title,
        "Résumé": "Une journée pour s’exercer.",
        "Objectifs": "Choisir ses mots\nAccueillir une émotion",
        "Programme": "",
        "Thèmes": "Soins de support",
        "Professions": "",
        "Durée en heures": "7",
        "Prix par personne": "120,50",
        "Adresse e-mail": "formations@institut.invalid",
        "Accessibilité": "Référente handicap : 05 36 49 00 12",
    } | cells


def snapshot_database():
    courses = Course.objects.order_by("pk").prefetch_related("themes", "professions")
    return [
        [
            vars(listed_course) | {"_prefetched_objects_cache": 0, "_state": 0},
            {*listed_course.themes.all()},
            {*listed_course.professions.all()},
        ]
        for listed_course in courses
    ]


def charters():
    return list(FundingCharter.objects.order_by("pk").values())


def test_partner_catalogue_is_imported(institute):
    batch = staged(line(Professions="Médecin ; Pharmacien"))
    row = batch.rows.get()
    assert (row.state, row.title, row.has_warning) == ("new", "Annoncer une maladie grave", False)
    assert not Course.objects.exists()
    user = UserFactory()
    confirm(batch=batch, user=user)
    course = Course.objects.get()
    assert (course.provider, course.code, course.price, course.hours) == (
        institute,
        "ONC-12",
        Decimal("120.5"),
        7,
    )
    assert course.slug == "annoncer-une-maladie-grave"
    assert [theme.slug for theme in course.themes.all()] == ["soins-de-support"]
    assert {profession.label for profession in course.professions.all()} == {"Médecin", "Pharmacien"}
    entry = AuditEntry.objects.for_instance(course).get()
    assert (entry.action, entry.data["import"]) == ("backoffice.import_create", batch.pk)
    charter = FundingCharter.objects.get()
    assert (charter.course, charter.version, charter.state, charter.opened_by) == (course, 1, "draft", user)
    assert not Course.objects.online().exists(), "nothing an import does puts a course online"


def test_next_year_catalogue_creates_no_duplicates(institute):
    imported(line())
    batch = imported(line("Annoncer un cancer", **{"Référence de l’organisme": "onc-12", "Résumé": ""}))
    assert states(batch) == {"changed": 1}
    course = Course.objects.get()
    assert (course.title, course.code) == ("Annoncer un cancer", "ONC-12")
    assert course.summary == "Une journée pour s’exercer.", "an empty cell says nothing"
    assert course.slug == "annoncer-une-maladie-grave", "the address of its page stays"


def test_provider_reference_is_stored_as_slug(institute):
    lines = [line(**{"Référence de l’organisme": "Réf. ONC 2027/4"})]
    imported(*lines)
    assert Course.objects.get().code == "Ref-ONC-2027-4"
    assert states(staged(*lines)) == {"unchanged": 1}


def test_courses_without_reference_are_matched_by_title(institute):
    no_reference = {"Référence de l’organisme": ""}
    imported(line(**no_reference))
    batch = imported(line("ANNONCER une maladie grave", **no_reference, **{"Prix par personne": "0"}))
    assert states(batch) == {"changed": 1}
    assert Course.objects.get().price == 0


def test_same_title_with_other_reference_needs_manual_decision(institute):
    imported(line())
    course = Course.objects.get()
    batch = staged(line(**{"Référence de l’organisme": "2028-ONC-12"}))
    row = batch.rows.get()
    assert (row.state, row.is_included) == ("new", False)
    assert (
        f"a déjà la formation « {course} » ({course.reference}), sous la référence « ONC-12 »"
        in join_row_messages(row)
    )
    with pytest.raises(BusinessRuleError, match="rien à importer"):
        confirm(batch=batch, user=None)
    set_included(batch=batch, line=2, included=True)
    confirm(batch=batch, user=None)
    assert Course.objects.count() == 2
    undo(batch=batch, user=None)
    matched_line = line(**{"Référence de l’organisme": "2028-ONC-12", "Référence": course.reference})
    imported(matched_line)
    assert Course.objects.get().code == "2028-ONC-12"


def test_manually_created_course_takes_imported_reference(institute):
    course = making.course(provider=institute)
    imported(line())
    assert Course.objects.get() == course
    assert Course.objects.get().code == "ONC-12"
    assert states(staged(line(**{"Référence de l’organisme": ""}))) == {"unchanged": 1}


def test_indistinguishable_rows_are_not_imported(institute):
    batch = staged(line(), line(**{"Référence de l’organisme": ""}))
    assert states(batch) == {"new": 2}
    with pytest.raises(BusinessRuleError, match="Lignes 2 et 3.*le même titre"):
        confirm(batch=batch, user=None)
    assert not Course.objects.exists()


def test_reimporting_export_changes_nothing(institute):
    imported(
        line(Programme="Matin\n\n– L’annonce\n– Le silence"),
        line("Autre", **{"Référence de l’organisme": ""}),
    )
    course = making.course("Soigner : la douleur", code="X")
    course.objectives = "Un\r\nDeux"
    course.programme = '<h3>Matin</h3><ul><li>L’annonce &amp; <b>après</b></li></ul><p><a href="https://x.invalid">Lire</a></p>'
    course.save()
    headings, rows = get_format("courses").export_rows()
    for extension in ("csv", "xlsx"):
        batch = upload(
            "courses", write_spreadsheet(extension, headings, rows), name=f"formations.{extension}"
        )
        assert states(batch) == {"unchanged": 3}, [texts(row) for row in batch.rows.all()]


@pytest.mark.parametrize(
    ("cells", "message"),
    [
        (
            {"Organisme": "Inconnu"},
            "Aucun organisme de formation ne s’appelle « Inconnu » : corrigez ce nom, ou",
        ),
        ({"Organisme": ""}, "est obligatoire"),
        ({"Titre": "é" * 161}, "Ce texte a 161 caractères : le maximum est de 160"),
        ({"Titre": ""}, "est obligatoire"),
        ({"Objectifs": "x" * 2001}, "le maximum est de 2000"),
        ({"Thèmes": "Soins de support ; Astrologie"}, "« Astrologie » n’est pas dans la liste"),
        ({"Durée en heures": "1e999999"}, "Ce n’est pas un nombre"),
        ({"Durée en heures": "70000"}, "entre 0,25 et 999"),
        ({"Durée en heures": "(vide)"}, "est obligatoire"),
        ({"Prix par personne": "-5"}, "entre 0 et 20000"),
        ({"Adresse e-mail": "institut"}, "adresse e-mail"),
        ({"Page de l’organisme": "javascript:alert(1)"}, "adresse de site"),
        ({"Référence de l’organisme": "///"}, "des lettres ou des chiffres"),
        ({"Référence": "F99999"}, "Aucune formation enregistrée ne porte cette référence"),
        ({"Référence": "12"}, "F suivie d’un numéro"),
        ({"Nature": "Croisière"}, "Valeur inconnue"),
    ],
)
@pytest.mark.slow
def test_invalid_row_is_refused_with_reason(institute, cells, message):
    row = staged(line(**cells)).rows.get()
    assert row.state == "refused"
    assert message in join_row_messages(row)


def test_duplicate_course_in_file_is_imported_once(institute):
    batch = staged(line(), line("Annoncer un cancer"))
    assert states(batch) == {"new": 1, "refused": 1}
    assert "Même identifiant que la ligne 2" in join_row_messages(batch.rows.get(line=3))


def test_reference_of_another_course_is_refused(institute):
    imported(line(), line("Soigner la douleur", **{"Référence de l’organisme": "ONC-13"}))
    other = Course.objects.get(code="ONC-13")
    row = staged(line(Référence=other.reference)).rows.get()
    assert "celle d’une autre formation : « Annoncer une maladie grave »" in join_row_messages(row)


def test_imported_text_is_never_treated_as_html(institute):
    hostile = "<script>alert(1)</script>\n\nLe matin & <b>après</b>\nLe soir"
    formula = '=HYPERLINK("https://mal.invalid";"Cliquez")'
    imported(line(formula, Programme=hostile))
    course = Course.objects.get()
    assert course.programme == (
        "<p>&lt;script&gt;alert(1)&lt;/script&gt;</p><p>Le matin &amp; &lt;b&gt;après&lt;/b&gt;<br/>"
        "Le soir</p>"
    )
    assert course.title == formula
    assert b"'=HYPERLINK" in write_spreadsheet("csv", *get_format("courses").export_rows()).replace(b'"', b"")


def test_programme_formatting_is_lost_only_if_text_changes(institute):
    imported(line())
    Course.objects.update(programme="<h3>Matin</h3><ul><li>L’annonce</li></ul>")
    assert states(staged(line(Programme="Matin\n– L’annonce"))) == {"unchanged": 1}
    before = snapshot_database()
    batch = staged(line(Programme="Soir"))
    assert "les listes et les liens seront perdus" in join_row_messages(batch.rows.get())
    confirm(batch=batch, user=None)
    assert Course.objects.get().programme == "<p>Soir</p>"
    undo(batch=batch, user=None)
    assert snapshot_database() == before


def test_course_without_price_is_reported_as_free(institute):
    row = staged(line(**{"Prix par personne": ""})).rows.get()
    assert (row.state, row.has_warning) == ("new", True)
    assert "sera affichée comme gratuite" in join_row_messages(row)


def test_title_change_after_signature_requires_amendment(institute):
    imported(line())
    course = Course.objects.get()
    making.CourseTrainer.objects.create(course=course, trainer=making.trainer(), role="lead")
    update_charter(course=course)
    making.online(course)
    batch = staged(line("Annoncer un cancer"))
    assert "un avenant à son dossier de financement sera créé" in join_row_messages(batch.rows.get())
    confirm(batch=batch, user=None)
    amendment = FundingCharter.objects.get(course=course, version=2)
    assert (amendment.state, amendment.reason) == ("draft", "Changement du programme : le titre.")
    assert offer.get_offered_course(course.slug, timezone.now()).title == "Annoncer une maladie grave"


def test_price_change_after_signature_needs_no_amendment(institute):
    course = making.course(provider=institute, code="ONC-12")
    making.online(course)
    imported(line(**{"Prix par personne": "80"}))
    assert FundingCharter.objects.count() == 1
    assert offer.get_offered_course(course.slug, timezone.now()).course.price == 80


def test_undo_reverts_import_and_charters_it_opened(institute):
    published_course = making.course(provider=institute, code="ONC-12", themes=("soins-de-support",))
    making.online(published_course)
    before = snapshot_database(), charters()
    new_line = line("Soigner la douleur", **{"Référence de l’organisme": "ONC-13"})
    batch = imported(line("Annoncer un cancer", Thèmes="(vide)", Professions="Médecin"), new_line)
    assert FundingCharter.objects.count() == 3
    undo(batch=batch, user=None)
    assert (snapshot_database(), charters()) == before
    assert offer.get_offered_course(published_course.slug, timezone.now())


def test_undo_after_signature_opens_amendment(institute):
    course = making.course(provider=institute, code="ONC-12")
    batch = imported(line("Annoncer un cancer"))
    making.online(course)
    undo(batch=batch, user=None)
    assert Course.objects.get().title == "Annoncer une maladie grave"
    assert FundingCharter.objects.get(version=2).state == "draft"
    assert offer.get_offered_course(course.slug, timezone.now()).title == "Annoncer un cancer"


def test_undo_is_refused_after_later_edits(institute):
    batch = imported(line())
    course = Course.objects.get()
    making.line(course, making.funder())
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=batch, user=None)
    assert "Dossier de financement" in " ".join(blocked.value.reasons)
    assert FundingCharter.objects.get().lines.exists()
    making.session(course)
    with pytest.raises(ImportUndoBlockedError, match="une fiche a changé depuis") as blocked:
        undo(batch=batch, user=None)
    assert "a de nouveaux éléments liés : session" in " ".join(blocked.value.reasons)


def test_change_since_preview_blocks_confirmation(institute):
    batch = staged(line())
    making.course(provider=institute, code="ONC-12")
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=None)
    assert Course.objects.count() == 1
    assert batch.rows.get().state == "changed"


def many_courses(course, number, price):
    code = "Référence de l’organisme"
    return [line(f"Cours {n}", **{code: f"{number}-{n}", "Prix par personne": price}) for n in range(number)]


def many_sessions(course, number, places):
    code = "Référence de la session"
    return [session_line(course, Places=places, **{code: f"{number}-{n}"}) for n in range(number)]


@pytest.mark.parametrize(("name", "lines"), [("courses", many_courses), ("course-sessions", many_sessions)])
def test_query_count_is_independent_of_row_count(name, lines, institute, django_assert_max_num_queries):
    course, query_counts = making.course(provider=institute, code="X"), []
    for number in (5, 100):
        for value in ("10", "20"):
            batch = files.staged(name, *lines(course, number, value))
            with django_assert_max_num_queries(80) as queries:
                confirm(batch=batch, user=None)
            query_counts.append(len(queries))
    assert query_counts[2] - query_counts[0] < 30
    assert query_counts[3] - query_counts[1] < 30


def test_training_manager_sees_import_and_preview_and_example_is_refused(staff_client, institute):
    client = staff_client(Role.TRAINING_MANAGER)
    assert "Formations (notre tableur)" in shown(client.get(reverse("imports:index")))
    batch = staged(line(Professions="Médecin"))
    page = shown(client.get(reverse("imports:batch", args=[batch.pk])))
    for expected_text in ("Annoncer une maladie grave", "Institut d’essai", "Soins de support", "120,50"):
        assert expected_text in page, expected_text
    example = upload("courses", build_template_file(get_format("courses"), "csv"))
    assert states(example) == {"refused": 1}


def test_signed_charter_is_kept_when_never_published(institute):
    course = making.course(provider=institute, code="ONC-12")
    making.signed(course)
    batch = imported(line("Annoncer un cancer"))
    undo(batch=batch, user=None)
    assert [charter_version.state for charter_version in FundingCharter.objects.order_by("version")] == [
        "closed",
        "draft",
    ]
    with pytest.raises(BusinessRuleError, match="statut « en préparation »"):
        approval.publish(charter=FundingCharter.objects.get(version=2))
