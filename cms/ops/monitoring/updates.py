"""Whether a newer version of Maillage exists, and whether it mends a security fault.

Each day, root reads the version and the changelog of the branch that `maillage upgrade` follows, and gives
them to `record_latest_version()` (deploy/updates.sh). That text is untrusted: only a version number and
digests are kept. They are compared with the running code at each reading, so an upgrade ends a notice at once
and a rollback brings it back.
"""

import hashlib
import re
import unicodedata
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache

from django.conf import settings
from django.utils import timezone

from cms.core.distribution import get_product_version
from cms.core.french import french_date
from cms.mail.services import queue_email
from cms.ops.backup.services import get_commit
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import get_last_result, record_result

#: A repository may be down for some days. After this long, what it last said proves nothing.
MAX_READING_AGE = timedelta(days=14)
MAX_SECURITY_FIXES = 1000
VERSION_PATTERN = re.compile(r"[0-9]{1,4}\.[0-9]{1,4}\.[0-9]{1,4}")
#: A bullet or a heading starts an entry of the changelog. Any other line goes on with the previous entry.
ENTRY_START_PATTERN = re.compile(r"^(?=#|[ \t]{0,8}[-*+][ \t])", re.MULTILINE)
SECURITY_FIX_PATTERN = re.compile(r"[-*+] \*\*Sécurité ?:?\*\*")

NOT_CHECKED = "ce site ne consulte aucun dépôt, comme dans un conteneur ou un essai"
FAILURES = {
    "no-repository": "ce site a été installé depuis une archive ZIP, et ne suit aucun dépôt",
    "unreachable": "le dépôt n’a pas pu être lu",
}


@dataclass(frozen=True)
class UpdateStatus:
    """How the running code stands against the branch that the site follows.

    Attributes:
        latest: The version of that branch, or "" if it was never read.
        has_security_fix: The branch has one that the site lacks, whether or not its version is higher.
        read_on: The day when the branch was last read.
        error: Why the last attempt failed, if it did.
    """

    installed: str
    latest: str = ""
    has_security_fix: bool = False
    read_on: date | None = None
    error: str = ""

    @property
    def is_available(self) -> bool:
        return self.has_security_fix or _to_numbers(self.latest) > _to_numbers(self.installed)

    @property
    def is_stale(self) -> bool:
        """Whether the branch was read once, but not for weeks."""
        return self.read_on is not None and timezone.localdate() - self.read_on > MAX_READING_AGE

    @property
    def is_up_to_date(self) -> bool:
        is_same_version = _to_numbers(self.latest) == _to_numbers(self.installed)
        return is_same_version and not self.has_security_fix and not self.is_stale

    @property
    def is_unreadable(self) -> bool:
        """Whether the site follows a repository that it has not read for weeks, or ever."""
        return self.is_stale if self.read_on else self.error == FAILURES["unreachable"]

    @property
    def title(self) -> str:
        """The name of the administrator's task, or "" if there is nothing to do."""
        if self.has_security_fix:
            return "Correctif de sécurité à installer"
        if self.is_available:
            return "Nouvelle version à installer"
        return "Recherche des mises à jour à rétablir" if self.is_unreadable else ""

    @property
    def instructions(self) -> str:
        """What to ask of the server administrator, if there is a task."""
        if not self.is_available:
            return "Rétablir la recherche des mises à jour : « maillage check-updates » dit ce qui l’empêche."
        means = "avec « maillage upgrade »"
        if settings.SEVERAL_MACHINES:
            means = "sur toutes les machines, comme l’explique docs/hosting.md"
        if self.has_security_fix:
            return (
                f"Installer dans les deux jours le correctif de sécurité de Maillage {self.latest}, {means}."
            )
        return f"Installer Maillage {self.latest}, {means}."

    def __str__(self) -> str:
        if self.is_up_to_date:
            return f"Maillage {self.installed} est à jour (vérifié le {french_date(self.read_on)})"
        if not self.is_available:
            return (
                f"Impossible de savoir si Maillage {self.installed} est à jour, car {self._describe_doubt()}"
            )
        news = f"Maillage {self.latest} est disponible, et n’annonce aucun correctif de sécurité"
        if self.has_security_fix:
            name = "Un complément de Maillage" if self.latest == self.installed else "Maillage"
            news = f"{name} {self.latest} est paru, avec un correctif de sécurité que ce site n’a pas"
        return f"{news} (mais {self._describe_doubt()})" if self.is_stale else news

    def _describe_doubt(self) -> str:
        if self.is_stale:
            return f"le dépôt n’a pas été lu depuis le {french_date(self.read_on)}"
        if self.latest:
            return f"la branche que suit ce site est restée en version {self.latest}"
        return self.error or NOT_CHECKED


def get_update_status() -> UpdateStatus:
    installed, installed_fixes = _read_installed_release()
    result = get_last_result(Operation.UPDATE_CHECK)
    if not result.details:
        return UpdateStatus(installed, error=result.error)
    latest = result.details["version"]
    is_older = _to_numbers(latest) < _to_numbers(installed)
    missing_fixes = set(result.details["security_fixes"]) - installed_fixes
    return UpdateStatus(
        installed,
        latest,
        has_security_fix=bool(missing_fixes) and not is_older,
        read_on=date.fromisoformat(result.details["read_on"]),
        error=result.error,
    )


def record_latest_version(*, version: str, changelog: str) -> None:
    """Record what the followed branch holds, and e-mail ADMIN_EMAILS about a version that is new to them."""
    number = VERSION_PATTERN.match(version)
    if not number or not changelog.strip():
        record_failure("unreachable")
        return
    details = {
        "version": number[0],
        "security_fixes": list_security_fixes(changelog)[:MAX_SECURITY_FIXES],
        "read_on": timezone.localdate().isoformat(),
    }
    record_result(Operation.UPDATE_CHECK, details=details)
    status = get_update_status()
    if status.is_available:
        _notify_administrators(status)


def record_failure(reason: str) -> None:
    """Record a key of FAILURES. What was read before is kept: a version that was announced still exists."""
    details = get_last_result(Operation.UPDATE_CHECK).details
    record_result(Operation.UPDATE_CHECK, FAILURES[reason], details=details)


def list_security_fixes(changelog: str) -> list[str]:
    """Return a digest of each entry that starts with « **Sécurité** », and of its version.

    Wrapping an entry again or changing the date of its version leaves the digest as it was.
    """
    digests = []
    version = ""
    for lines in ENTRY_START_PATTERN.split(unicodedata.normalize("NFC", changelog)):
        entry = " ".join(lines.split())
        if entry.startswith("## "):
            version = entry.split()[1][:20]
        elif SECURITY_FIX_PATTERN.match(entry):
            digests.append(hashlib.sha256(f"{version} {entry}".encode()).hexdigest()[:16])
    return digests


@cache
def _read_installed_release() -> tuple[str, set[str]]:
    changelog = (settings.BASE_DIR / "CHANGELOG.md").read_text()
    return get_product_version(), set(list_security_fixes(changelog))


def _to_numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"[0-9]+", version)[:3]]


def _notify_administrators(status: UpdateStatus) -> None:
    """Send one e-mail for a version, and one more if it gains a security fix that the site's code lacks."""
    event = f"{status.latest}:security:{get_commit()}" if status.has_security_fix else status.latest
    for address in settings.ADMIN_EMAILS:
        queue_email(
            kind="monitoring.new_version",
            to=address,
            template="cms/ops/monitoring/emails/new_version.html",
            context={"update": status},
            key=f"new-version:{event}:{address}",
        )
