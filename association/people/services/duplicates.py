"""Detection of duplicate people. Those who share a blocking key are scored by rules/duplicates.py."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet

from association.merging.registry import DuplicatePair
from association.merging.rules import pairs
from association.people.models import Affiliation, Person, PersonEmail
from association.people.rules.duplicates import (
    MIN_DUPLICATE_SCORE,
    PersonFeatures,
    compare_name_keys,
    get_significant_name_words,
    score_person_similarity,
)
from association.people.rules.names import make_person_name_key
from cms.core.cleaners import canonical_email

if TYPE_CHECKING:
    from association.organisations.models import Organisation


#: The largest groups that are compared pair by pair. A key shared by more people identifies nobody.
MAX_SAME_NAME_BLOCK_SIZE = 8
MAX_SAME_EMAIL_BLOCK_SIZE = 12
MAX_ORGANISATION_BLOCK_SIZE = 60
#: Name words are searched by this many leading characters, so that a typo at the end still matches.
NAME_PREFIX_LENGTH = 4
#: The number of possible duplicates shown to somebody who is adding a person.
MAX_SUGGESTED_PEOPLE = 5


def find_duplicates() -> Iterator[DuplicatePair]:
    """Yield the likely duplicate pairs among all people, using four queries.

    Two people who both have an account and an unverified identity are not compared, because anybody can open
    thousands of accounts.
    """
    features = load_person_features(Person.objects.in_address_book())
    unrecognised = Person.objects.filter(to_confirm=Person.ToConfirm.IDENTITY).exclude(user=None)
    unverified_ids = set(unrecognised.values_list("pk", flat=True))
    candidates = {pair for pair in iter_candidate_pairs(features) if not unverified_ids.issuperset(pair)}
    for first, second in candidates:
        similarity = score_person_similarity(features[first], features[second])
        if similarity.score >= MIN_DUPLICATE_SCORE:
            yield DuplicatePair(first, second, similarity.score, similarity.reasons)


def find_similar_person_ids(
    *, last_name: str, first_name: str = "", email: str = "", organisation: Organisation | None = None
) -> list[int]:
    """Return the primary keys of existing people who may be the person described, most likely first."""
    new_features = PersonFeatures(
        make_person_name_key(last_name, first_name),
        frozenset({canonical_email(email)} if email else ()),
        frozenset({organisation.pk} if organisation else ()),
    )
    same_email = Q(pk__in=Person.objects.with_email(email).values("pk")) if email else Q()
    features_by_id = load_person_features(
        Person.objects.not_erased().filter(same_email | _build_shared_word_filter(new_features.name_key))
    )
    scores = {
        key: score_person_similarity(new_features, features).score for key, features in features_by_id.items()
    }
    matching_ids = [key for key, score in scores.items() if score >= MIN_DUPLICATE_SCORE]
    return sorted(matching_ids, key=lambda key: (-scores[key], key))[:MAX_SUGGESTED_PEOPLE]


def get_namesake_ids(person: Person) -> list[int]:
    """Return the primary keys of other people with the same or nearly the same name, oldest record first."""
    others = (
        Person.objects.not_erased().exclude(pk=person.pk).filter(_build_shared_word_filter(person.name_key))
    )
    names = others.order_by("pk").values_list("pk", "name_key")
    return [
        pk for pk, name in names if compare_name_keys(person.name_key, name) not in (None, "part_of_name")
    ]


def _build_shared_word_filter(name: str) -> Q:
    words = [
        name_word for name_word in get_significant_name_words(name) if len(name_word) > 2
    ] or name.split()
    return Q(*(Q(name_key__contains=word[:NAME_PREFIX_LENGTH]) for word in words), _connector=Q.OR)


def load_person_features(people: QuerySet[Person]) -> dict[int, PersonFeatures]:
    """Return the features of each person by primary key, using three queries."""
    emails = defaultdict(set)
    organisations = defaultdict(set)
    person_ids = people.order_by().values("pk")
    addresses = PersonEmail.objects.trusted().filter(person__in=person_ids)
    for person, address in addresses.values_list("person", "address").order_by():
        emails[person].add(address)
    affiliations = Affiliation.objects.filter(person__in=person_ids)
    for person, organisation in affiliations.values_list("person", "organisation").order_by():
        organisations[person].add(organisation)
    rows = people.values_list("pk", "name_key", "rpps", "user").order_by()
    return {
        pk: PersonFeatures(name_key, frozenset(emails[pk]), frozenset(organisations[pk]), rpps, user)
        for pk, name_key, rpps, user in rows.iterator()
    }


def iter_candidate_pairs(features_by_id: Mapping[int, PersonFeatures]) -> Iterator[tuple[int, int]]:
    """Yield the pairs of primary keys that are worth scoring. A pair may be yielded more than once.

    A pair shares a name, an e-mail address, or a name word within one organisation. A very common name is not
    enough on its own.
    """
    by_name = defaultdict(list)
    by_email = defaultdict(list)
    by_organisation_and_word = defaultdict(list)
    for pk, features in features_by_id.items():
        words = get_significant_name_words(features.name_key)
        by_name["".join(sorted("".join(words)))].append(pk)
        for address in features.emails:
            by_email[address].append(pk)
        for organisation in features.organisations:
            for word in set(words):
                if len(word) > 2:
                    by_organisation_and_word[organisation, word].append(pk)
    blocks = chain.from_iterable(
        split_large_block(block, features_by_id) for block in by_organisation_and_word.values()
    )
    yield from pairs(by_name.values(), MAX_SAME_NAME_BLOCK_SIZE)
    yield from pairs(by_email.values(), MAX_SAME_EMAIL_BLOCK_SIZE)
    yield from pairs(blocks, MAX_ORGANISATION_BLOCK_SIZE)


def split_large_block(block: list[int], features_by_id: Mapping[int, PersonFeatures]) -> Iterable[list[int]]:
    """Split a block of primary keys by name initials if it is too large to compare pair by pair."""
    if len(block) <= MAX_ORGANISATION_BLOCK_SIZE:
        return [block]
    by_initials = defaultdict(list)
    for pk in block:
        words = get_significant_name_words(features_by_id[pk].name_key)
        initials = "".join(sorted(word[0] for word in words))
        by_initials[initials].append(pk)
    return by_initials.values()
