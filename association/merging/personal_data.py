"""Privacy declarations for the merging tables, and the retention period of merge journals."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet

from association.merging.models import Merge, PossibleDuplicate
from cms.privacy.mentions import Mentions
from cms.privacy.retention import declare_retention
from cms.privacy.table_policies import Erasure, declare_table

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


PERSON_TYPE_FILTER = {"content_type__app_label": "people", "content_type__model": "person"}


def get_merged_person_ids(person_id: int) -> set[int]:
    """Return a person's id and the ids of all the records merged into it."""
    keys = {person_id}
    size = 0
    while len(keys) > size:  # An absorbed record may itself have absorbed others.
        size = len(keys)
        chained = Merge.objects.filter(survivor_id__in=keys, undone_at=None, **PERSON_TYPE_FILTER)
        keys |= set(chained.values_list("absorbed_id", flat=True))
    return keys


def get_former_account_ids(person_id: int | None) -> list[int]:
    """Return the ids of the user accounts that a person's merged records had."""
    if not person_id:
        return []
    merges = Merge.objects.filter(
        survivor_id__in=get_merged_person_ids(person_id), journal__isnull=False, **PERSON_TYPE_FILTER
    )
    return [key for merge in merges for key in get_journal_account_ids(merge.journal)]


def get_journal_account_ids(journal: dict) -> list[int]:
    people = [entry.get("before", {}) for entry in journal["entries"] if entry["model"] == "people.person"]
    return journal.get("accounts") or [values["user_id"] for values in people if values.get("user_id")]


def own_merges_q(subject: Subject) -> Q:
    """Return a filter for the merges of a person's record and of the records that it absorbed."""
    keys = get_merged_person_ids(subject.person_id) if subject.person_id else ()
    return Q(Q(survivor_id__in=keys) | Q(absorbed_id__in=keys), **PERSON_TYPE_FILTER)


def get_subject_merges(subject: Subject) -> QuerySet[Merge]:
    """Return a person's own merges, and those whose journal holds one of their rows or mentions them."""
    others = Merge.objects.filter(journal__isnull=False).exclude(**PERSON_TYPE_FILTER).only("pk", "journal")
    referring_ids = [
        merge.pk
        for merge in others
        if subject.person_id and journal_refers_to_person(merge.journal, subject.person_id)
    ]
    mentioning = Mentions(subject).rows(Merge.objects.all(), "journal")
    return Merge.objects.filter(
        own_merges_q(subject) | Q(pk__in=referring_ids) | Q(pk__in=mentioning.values("pk"))
    )


def journal_refers_to_person(journal: dict, person_id: int) -> bool:
    return any(entry.get("before", {}).get("person_id") == person_id for entry in journal["entries"])


def clear_journals(rows: QuerySet[Merge]) -> int:
    """Delete the journals of merges. Which records were merged, when and by whom is still recorded."""
    return rows.filter(journal__isnull=False).update(journal=None)


def purge_journals(rows: QuerySet[Merge]) -> int:
    """Delete the journals of merges except for their account ids, and return the number of merges.

    The ids remain so that an account closed by a merge is still deleted when its person is erased.
    """
    merges = list(rows.select_for_update(of=("self",)))
    for merge in merges:
        accounts = get_journal_account_ids(merge.journal)
        merge.journal = {"entries": [], "accounts": accounts, "erased": True} if accounts else None
        merge.save(update_fields=["journal"])
    return len(merges)


def erase_from_merges(rows: QuerySet[Merge], subject: Subject) -> None:
    """Erase a person from the merge journals.

    The journals of their own merges are deleted. In the merges of other people only their name is blanked,
    because those people's own erasure needs the rest. A merge of organisations keeps only which row replaced
    which, so that links sent to other people still work.
    """
    clear_journals(rows.filter(own_merges_q(subject)))
    Mentions(subject).redact_rows(rows.filter(**PERSON_TYPE_FILTER).filter(journal__isnull=False), "journal")
    for merge in (
        rows.exclude(**PERSON_TYPE_FILTER).filter(journal__isnull=False).select_for_update(of=("self",))
    ):
        replaced = [entry | {"before": {}} for entry in merge.journal["entries"] if "into" in entry]
        merge.journal = {"entries": replaced, "erased": True}
        merge.save(update_fields=["journal"])


def get_subject_suspicions(subject: Subject) -> QuerySet[PossibleDuplicate]:
    either = Q(first_id=subject.person_id or 0) | Q(second_id=subject.person_id or 0)
    return PossibleDuplicate.objects.filter(either, **PERSON_TYPE_FILTER)


declare_table(
    "merging.Merge",
    "Fusions de fiches en double : anciennes valeurs, conservées pour pouvoir annuler la fusion",
    purpose="Annuler une fusion faite par erreur",
    retention="Douze mois pour le détail",
    erasure=Erasure.ANONYMISE,
    rows=get_subject_merges,
    export_columns={"Fiches fusionnées le": "merged_at", "Séparées le": "undone_at"},
    erase=erase_from_merges,
)
declare_table(
    "merging.PossibleDuplicate",
    "Doublons possibles : numéros des fiches et critères de ressemblance, sans leur contenu",
    purpose="Ne pas écrire deux fois à la même personne",
    retention="Tant que les deux fiches existent",
    erasure=Erasure.DELETE,
    rows=get_subject_suspicions,
    export_columns={"Doublon possible repéré le": "found_at", "Statut": "state"},
)
declare_retention(
    "merging.journals",
    "Détail des fusions de fiches",
    months=12,
    basis="RGPD, article 5.1.e : le temps de pouvoir réparer une erreur",
    find_expired=lambda cutoff: Merge.objects.filter(merged_at__lt=cutoff, journal__isnull=False).exclude(
        journal__has_key="accounts"
    ),
    purge=purge_journals,
)
