"""What was issued keeps its bytes: each document is downloaded every month, and compared.

A correction may bring a new version, if the page of the record still gives the former one. A revoked
certificate or a reopened year may change. Working copies are not compared: attendance sheets, badges, ballot
papers, drafts, and the web and Word copies of a report.
"""

import re
from functools import cache, partial
from hashlib import sha256

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.checks.issued import PREFECTURE_FILE, Document, list_documents
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.kinds import SUPERUSER
from benchmarks.years_drill.memory import Copy, get_memory


def _get_versions(drill: Drill) -> dict[tuple[str, str], dict[str, str]]:
    """Return where each version that was seen is downloaded, by digest, for each (kind, name)."""
    return drill.notes.setdefault("versions", {})


def note_new_documents(drill: Drill) -> None:
    """Download what was issued since the last check. Call it before a step that might alter a document."""
    for document in list_documents():
        if (document.kind, document.name) not in _get_versions(drill):
            _check_document(drill, document)


def note_copy(drill: Drill, kind: str, page: str, content: bytes) -> None:
    """Remember a document that somebody asked for. From now on, the page of its record must give it."""
    get_memory(drill).copies.append(Copy(kind, page, sha256(content).hexdigest()))


def check_copies(drill: Drill) -> None:
    staff = drill.as_role(SUPERUSER)
    for copy in get_memory(drill).copies:
        drill.comparisons[copy.kind] += 1
        if not any(_download(staff, link) == copy.digest for link in _find_versions(staff, copy.page)):
            drill.report(f"{copy.kind} is not kept as it left", f"{copy.page} gives no such file.")


def check_documents(drill: Drill) -> None:
    """Report each issued document that has changed, cannot be downloaded, or is gone."""
    versions = _get_versions(drill)
    documents = list_documents()
    for kind, name in sorted(versions.keys() - {(document.kind, document.name) for document in documents}):
        if kind != PREFECTURE_FILE:  # Staff delete a declaration that they recorded by mistake.
            drill.report(f"{kind} is gone", name)
        del versions[kind, name]
    for document in documents:
        _check_document(drill, document)


def _check_document(drill: Drill, document: Document) -> None:
    if document.url == "":
        return
    staff = drill.as_role(SUPERUSER)
    download = cache(partial(_download, staff))
    address = document.url or next(iter(_find_versions(staff, document.page)), "")
    if not (address and download(address)):
        drill.report(f"{document.kind} cannot be downloaded", f"{document.name}: {address or document.page}")
        return
    versions = _get_versions(drill).setdefault((document.kind, document.name), {})
    for digest, former in list(versions.items()):
        drill.comparisons[document.kind] += 1
        if download(former) == digest:
            continue
        links = [address, *_find_versions(staff, document.page)]
        if kept := next((link for link in links if download(link) == digest), ""):
            versions[digest] = kept
        else:
            drill.report(f"{document.kind} has changed", f"{document.name}: {former}")
            del versions[digest]
    versions.setdefault(download(address), address)


def _download(staff: Browser, address: str) -> str:
    """Return the digest of a file, or "" if the site does not give it."""
    page = staff.get(address)
    return sha256(page.content).hexdigest() if page.status == 200 and not page.is_html else ""


def _find_versions(staff: Browser, page: str) -> list[str]:
    """Return the links to the versions of the documents of a record, given its page."""
    links = staff.get(page).links if page else []
    return [link for label, link in links if re.search(r"version[ =]\d", f"{label} {link}")]
