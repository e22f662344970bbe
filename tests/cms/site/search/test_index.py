"""Tests that the search index stays consistent after interruptions and failures."""

import pytest
from django.core.management import call_command
from django.db import transaction
from hypothesis import given
from hypothesis import strategies as st
from wagtail.models import Page

from cms.backoffice.roles import Role
from cms.ops.jobs.registry import get_jobs
from cms.site.pages.models import Theme
from cms.site.search import indexing, postings, vocabulary
from cms.site.search.models import SearchEntry, SearchTerm, SearchWord
from tests.cms.site.search.helpers import search_titles
from tests.examples import few_examples
from tests.public_site import add_news, create_public_document
from tests.queries import CapturedQueries

pytestmark = pytest.mark.both_databases


def get_word_counts():
    return dict(SearchWord.objects.values_list("word", "entry_count"))


def test_reindex_is_idempotent(site, reindex):
    add_news(site, 5)
    assert reindex()["pages"]["added"] == 10
    before = list(SearchEntry.objects.order_by("pk").values())
    assert sum(sum(counts.values()) for counts in reindex().values()) == 0
    assert list(SearchEntry.objects.order_by("pk").values()) == before


def test_an_interrupted_run_is_finished_by_the_next(site, reindex, monkeypatch):
    add_news(site, 3)
    monkeypatch.setattr(indexing, "BATCH_SIZE", 1)
    written_batches = []
    original_write = indexing._write

    def dying(*lots):
        if len(written_batches) == 2:
            raise KeyboardInterrupt
        written_batches.append(lots)
        original_write(*lots)

    monkeypatch.setattr(indexing, "_write", dying)
    with pytest.raises(KeyboardInterrupt), transaction.atomic():
        reindex()
    monkeypatch.setattr(indexing, "_write", original_write)
    reindex()
    assert SearchEntry.objects.filter(kind="actualites").count() == 3
    assert get_word_counts()["nouvelle"] == 3


def test_command_reports_its_changes(site, capsys):
    call_command("rebuild_search")
    assert "pages: 5 added, 0 changed, 0 removed" in capsys.readouterr().out


def test_index_is_rebuilt_at_start_only_after_a_migration_emptied_it(site, reindex):
    add_news(site, 1)
    reindex()
    SearchTerm.objects.all().delete()
    call_command("rebuild_search", if_outdated=True, verbosity=0)
    assert search_titles(q="résumé") == []
    SearchEntry.objects.update(fingerprint="")
    call_command("rebuild_search", if_outdated=True, verbosity=0)
    assert search_titles(q="résumé") == ["Nouvelle 0"]


def test_the_job_runs_once_a_night():
    job = next(job for job in get_jobs() if job.name == "rebuild_search")
    assert job.cron == "0 5 * * *"


def test_wrong_word_counts_are_repaired(site, reindex):
    add_news(site, 2)
    reindex()
    expected = get_word_counts()
    SearchWord.objects.filter(word="nouvelle").update(entry_count=40)
    SearchWord.objects.filter(word="resume").delete()
    SearchWord.objects.create(word="fantome", display="fantôme", entry_count=3)
    assert vocabulary.recount_words() == 3
    assert get_word_counts() == expected


def test_entries_without_source_are_removed(search_source, reindex):
    search_source.put("Fiche orpheline")
    search_source.store()
    reindex()
    assert not SearchEntry.objects.exists()
    assert get_word_counts() == {}


def test_renamed_theme_finds_pages_by_new_name(site, reindex):
    theme = Theme.objects.first()
    item = add_news(site, 1)
    item.themes.set([theme])
    item.save_revision().publish()
    theme.name = "Zirconium"
    theme.save()
    reindex()
    assert search_titles(q="zirconium") == ["Nouvelle 0"]


def test_suggestions_keep_accents(search_source):
    search_source.put("Dépistage")
    search_source.store()
    assert SearchWord.objects.get(word="depistage").display == "dépistage"


TEXTS = st.lists(
    st.sampled_from(["cancer", "sein", "poumon", "dose", "Été", "\x00", "½", "漢字"]), max_size=5
)
STEPS = st.lists(st.tuples(st.integers(1, 4), st.none() | TEXTS), max_size=12)


@few_examples
@given(steps=STEPS)
def test_word_counts_stay_correct_after_any_changes(search_source, steps):
    search_source.things.clear()
    search_source.store(1, 2, 3, 4)
    assert get_word_counts() == {}
    for key, text in steps:
        search_source.things.pop(key, None)
        if text is not None:
            search_source.put("Titre", " ".join(text), key=key)
        search_source.store(key)
    assert SearchEntry.objects.count() == len(search_source.things)
    indexed = postings.read_postings(SearchTerm.objects.values_list("stem", flat=True))
    expected = {(stem, entry.pk) for entry in SearchEntry.objects.all() for stem in entry.stems.split()}
    assert {(stem, pk) for stem, ids in indexed.items() for pk in ids} == expected
    assert all(indexed.values())
    assert vocabulary.recount_words() == 0


def test_many_changes_in_one_transaction_are_written_once(site, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks() as callbacks:
        add_news(site, 10)
    with CapturedQueries() as first_queries:
        callbacks[0]()
    assert SearchEntry.objects.filter(kind="actualites").count() == 10
    with CapturedQueries() as other_queries:
        for callback in callbacks[1:]:
            callback()
    assert len(first_queries) < 60
    assert len(other_queries) == 0


def test_index_failure_does_not_undo_publication(
    site, monkeypatch, django_capture_on_commit_callbacks, caplog
):
    def broken(source, ids):
        raise RuntimeError("the index is down")

    monkeypatch.setattr(indexing, "refresh_entries", broken)
    with django_capture_on_commit_callbacks(execute=True):
        add_news(site, 1)
    assert "the index is down" in caplog.text
    assert not SearchEntry.objects.exists()


def test_rolled_back_changes_are_discarded(site, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        try:
            with transaction.atomic():
                add_news(site, 1)
                raise KeyError
        except KeyError:
            pass
        add_news(site, 2)
    assert SearchEntry.objects.filter(kind="actualites").count() == 2


def test_overlong_document_url_does_not_stop_indexing(site, reindex):
    create_public_document(title="Bilan", name=f"{'漢' * 70}.pdf")
    reindex()
    assert len(SearchEntry.objects.get(title="Bilan").url) <= SearchEntry._meta.get_field("url").max_length


def test_unreadable_page_is_removed_without_blocking_others(site, reindex, caplog, monkeypatch):
    def read(value, is_rich_text):
        if value == "Illisible":
            raise RecursionError
        return [str(value)]

    monkeypatch.setattr("cms.site.pages.indexing.search_text._get_value_texts", read)
    add_news(site, 2)
    reindex()
    entries = SearchEntry.objects.filter(kind="actualites")
    unreadable, other = (Page.objects.get(pk=entry.record_id).specific for entry in entries)
    pages = type(other).objects
    pages.filter(pk=unreadable.pk).update(summary="Illisible")
    pages.filter(pk=other.pk).update(summary="Menée par [effacé]")
    reindex()
    assert "Menée par [effacé]" in entries.get().text
    assert "absent de la recherche" in caplog.text


@pytest.mark.parametrize("summary", ["<" * 60 + "a>" * 60, "<&#" + "9" * 5000 + ";"], ids=["tags", "number"])
def test_markup_like_summary_is_indexed_and_editable(site, reindex, staff_client, summary):
    add_news(site, 1)
    reindex()
    entry = SearchEntry.objects.get(kind="actualites")
    page = Page.objects.get(pk=entry.record_id).specific
    page.summary = summary
    page.save_revision(clean=False).publish()
    reindex()
    assert summary in SearchEntry.objects.get(kind="actualites").text
    assert staff_client(Role.COMMUNICATION_OFFICER).get(f"/admin/pages/{page.pk}/edit/").status_code == 200
