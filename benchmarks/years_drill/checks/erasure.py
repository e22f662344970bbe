"""Nothing remains of an erased person, but in the tables that the privacy registry declares kept.

The drill gives each person a last name that no other text contains, so a plain search finds every mention.

The papers of meetings and the search indexes may keep the name too.
"""

import io
import zipfile
from collections.abc import Iterator
from pathlib import Path

from django.apps import apps
from django.conf import settings
from django.contrib.sessions.models import Session
from django.db import connection
from django.db.models import FileField
from django.urls import reverse
from pypdf import PdfReader
from pypdf.errors import PyPdfError

from association.governance.meetings.services.document_bundles import BUNDLE_STORAGE_FOLDER
from association.governance.models import AgendaDocument
from association.people.models import Person, PersonEmail, User
from association.privacy.models import ErasureRequest
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import get_memory
from cms.backoffice.roles import Role
from cms.privacy.table_policies import Erasure, get_table_policies

#: The search is made in the month of the erasure, and again in case a job or an undo brings something back.
#: The last month searches for everybody once more.
SEARCH_COUNT = 2
#: A shorter name was not invented by `Values.last_name()`.
MIN_NAME_LENGTH = 12
NOTICE_SUBJECT = "Vos données sont effacées"


def _read_identifiers() -> dict[int, set[str]]:
    """Return the last name and the e-mail addresses of each person who is not erased, in lower case."""
    identifiers = {
        person.pk: {person.last_name.lower()} for person in Person.objects.all() if not person.is_erased
    }
    for person_id, address in PersonEmail.objects.values_list("person", "address"):
        identifiers.get(person_id, set()).add(address.lower())
    return identifiers


def remember_people(drill: Drill) -> None:
    """Note who is called what, while the site still says it. Call it before erasing somebody."""
    memory = get_memory(drill)
    people = Person.objects.in_bulk()
    for person_id, identifiers in _read_identifiers().items():
        known = memory.identifiers.setdefault(person_id, set())
        person = people[person_id]
        name = {"first_name": person.first_name, "last_name": person.last_name}
        former = [name | {"email": word} for word in sorted(known - identifiers) if "@" in word]
        memory.retyped[person_id] = former or ([name] if person.has_unverified_identity else [])
        known.update(identifiers)
        if not person.first_name:  # The site says that it lists a last name alone, and does not erase it.
            known.discard(person.last_name.lower())


def find_erased_people(drill: Drill) -> dict[int, set[str]]:
    """Return the former identifiers of the erased people, by ID.

    A record that nothing refers to is deleted, so the notice that its owner received is all that tells.
    """
    anonymised = {person.pk for person in Person.objects.all() if person.is_erased}
    notified = {mail.to for mail in drill.mailbox if mail.subject == NOTICE_SUBJECT}
    return {
        person_id: identifiers
        for person_id, identifiers in get_memory(drill).identifiers.items()
        if person_id in anonymised or identifiers & notified
    }


def _clear_histories(drill: Drill, person_id: int) -> None:
    """Finish an erasure as the manual says. The site erases no unverified name or former address."""
    for values in get_memory(drill).retyped.pop(person_id, []):
        request = ErasureRequest.objects.filter(state=ErasureRequest.State.DONE).latest("pk")
        url = reverse("erasurerequest:historiques", args=[request.pk])
        drill.as_role(Role.NETWORK_ADMINISTRATOR).submit(url, values)


def check_erased_people(drill: Drill) -> None:
    remember_people(drill)
    searches: dict[int, int] = drill.notes.setdefault("searches", {})
    # A duplicate record or another account is somebody else, whom the erasure rightly spares.
    living = " ".join(
        [*set().union(*_read_identifiers().values()), *User.objects.values_list("email", flat=True)]
    )
    wanted: set[str] = set()
    for person_id, identifiers in find_erased_people(drill).items():
        _clear_histories(drill, person_id)
        if searches.setdefault(person_id, 0) < SEARCH_COUNT or drill.month == drill.months:
            searches[person_id] += 1
            wanted |= identifiers
    words = sorted(word for word in wanted if len(word) >= MIN_NAME_LENGTH and word not in living)
    if not words:
        return
    for place, text in (*_read_tables(), *_read_files()):
        lowered = text.lower()
        if found := next((word for word in words if word in lowered), None):
            start = lowered.index(found)
            drill.report(f"erased person remains in {place}", text[max(start - 200, 0) : start + 200])


def _get_kept_models() -> list[type]:
    return [policy.model_class for policy in get_table_policies() if policy.erasure == Erasure.KEEP]


def _read_tables() -> Iterator[tuple[str, str]]:
    """Yield the name and the whole content of each table that is not kept."""
    kept = {model._meta.db_table for model in _get_kept_models()}  # type: ignore[attr-defined]
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            # The full-text indexes mirror the pages and the files, which are kept.
            if table not in kept and not table.startswith(("wagtailsearch_", "search_")):
                cursor.execute(f"SELECT * FROM {connection.ops.quote_name(table)}")
                rows = (
                    [bytes(value) if isinstance(value, memoryview) else value for value in row]
                    for row in cursor.fetchall()
                )
                yield table, "\n".join(map(str, rows))
    yield "sessions", str([session.get_decoded() for session in Session.objects.order_by("pk")])


def _read_files() -> Iterator[tuple[str, str]]:
    """Yield the folder and the text of each stored file that belongs to no kept row.

    The papers of a meeting are kept too, since they include a copy of the previous minutes. So is the PDF
    that merges them until the meeting is over.
    """
    kept = {
        Path(field.storage.path(name))
        for model in set(apps.get_models()) & {*_get_kept_models(), AgendaDocument}
        for field in model._meta.concrete_fields
        if isinstance(field, FileField)
        for name in model._base_manager.values_list(field.name, flat=True)
    }
    kept.update(Path(settings.PRIVATE_DIR, BUNDLE_STORAGE_FOLDER).glob("*.pdf"))
    for root in (Path(settings.MEDIA_ROOT), Path(settings.PRIVATE_DIR)):
        for path in sorted(root.rglob("*")):
            if path.is_file() and path not in kept:
                yield f"the files of {path.relative_to(root).parts[0]}", f"{path.name}\n{_read_text(path)}"


def _read_text(path: Path) -> str:
    content = path.read_bytes()
    if zipfile.is_zipfile(path):
        with zipfile.ZipFile(path) as archive:
            content = b"\n".join(map(archive.read, archive.namelist()))
    elif content.startswith(b"%PDF"):
        try:
            return "\n".join(page.extract_text() for page in PdfReader(io.BytesIO(content)).pages)
        except PyPdfError:
            pass  # It is searched as it is.
    return content.decode(errors="replace")
