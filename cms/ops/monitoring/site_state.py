"""The state of the site, line by line. Its page, `manage.py health` and every summary read these lines.

A line is in order, is a thing to do, or is a failure. A failure is that of a health check, or a missing
security fix.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from django.conf import settings
from django.db import models

from cms.core.french import french_date
from cms.mail.refusals import explain_refusal
from cms.ops.backup import key_proof, verification
from cms.ops.backup.health_checks import check_backup, check_offsite_copy
from cms.ops.backup.offsite import get_offsite_host
from cms.ops.jobs import health
from cms.ops.jobs.models import Operation
from cms.ops.jobs.results import get_last_result, preloaded_results
from cms.ops.monitoring.updates import get_update_status

#: The health checks that have a line of their own. Any other is shown only when it fails.
CHECKS_WITH_LINE = ("mail", "backup", "offsite", "restore", "worker", "disk", "backup_disk")


class Level(models.IntegerChoices):
    """How a line stands, from best to worst."""

    OK = 0, "En ordre"
    TO_DO = 1, "À faire"
    FAILURE = 2, "À corriger"


@dataclass(frozen=True)
class StateLine:
    """One thing that a site in production needs.

    Attributes:
        status: What was last observed, with its date.
        instructions: What to ask of the server administrator, in words that a director understands.
        summary: What a success observed.
        error: The technical cause, for the terminal.
        reminder_key: If set, the administrator is e-mailed once for this value.
    """

    title: str
    level: Level
    status: str = ""
    instructions: str = ""
    summary: str = ""
    error: str = ""
    reminder_key: str = ""

    @property
    def is_ok(self) -> bool:
        return self.level == Level.OK

    @property
    def has_failed(self) -> bool:
        return self.level == Level.FAILURE


def is_public() -> bool:
    """Return whether the site has a public address, that is, whether `SITE_URL` uses HTTPS."""
    return settings.SITE_URL.startswith("https://")


def get_worst_level(lines: Iterable[StateLine]) -> Level:
    return max(line.level for line in lines)


@preloaded_results()
def get_state_lines(checks: dict[str, dict]) -> list[StateLine]:
    """Return every line, given the "checks" of `run_health_checks()`."""
    lines = [
        _get_address_line(),
        *get_certificate_lines(),
        _get_mail_line(checks["mail"]),
        *get_backup_lines(),
        _get_worker_line(checks["worker"]),
        _get_disk_line(checks["disk"], checks["backup_disk"]),
        *_get_update_lines(),
    ]
    for name, result in checks.items():
        if not result["ok"] and name not in CHECKS_WITH_LINE:
            problem = health.describe_problem(name, result)
            lines.append(StateLine(problem, Level.FAILURE, instructions=f"Corriger cette panne. {problem}."))
    return lines


@preloaded_results()
def get_backup_lines() -> list[StateLine]:
    """Return the lines that must all be in order for the site to survive the loss of its server."""
    return [_get_backup_line(), _get_offsite_line(), _get_restore_line(), _get_keys_line()]


@preloaded_results()
def get_recovery_summary() -> StateLine:
    """Return the backups in one line for the director, whose status is « Restauration vérifiée le… ».

    It is in order only if every line about backups is. Otherwise its status names the worst of them.
    """
    lines = get_backup_lines()
    worst = max(lines, key=lambda line: line.level)
    result = get_last_result(Operation.RESTORE)
    status = "Restauration non vérifiée"
    if verification.is_verified(result):
        status = f"Restauration vérifiée le {french_date(result.finished_at)}"
    if not worst.is_ok and worst.title != Operation.RESTORE.label:
        status += f". {worst.level.label} : {worst.title.lower()}"
    return replace(worst, title="Sauvegardes", status=status, summary="")


def get_certificate_lines() -> list[StateLine]:
    """Return the line of the certificate, or no line if the worker cannot read one."""
    if not is_public():
        return []
    result = get_last_result(Operation.CERTIFICATE)
    if not result.is_recent:
        return []
    line = StateLine(
        Operation.CERTIFICATE.label,
        _get_level(is_done=not result.error),
        result.error or result.summary,
        "Renouveler le certificat https : sans lui, les navigateurs refuseront d’ouvrir le site.",
        reminder_key=result.error,
    )
    return [line]


def get_update_note() -> str:
    """Return why the site cannot know of new versions, if nobody can mend that. It then has no line."""
    return "" if _get_update_lines() else f"{get_update_status()}."


def _get_update_lines() -> list[StateLine]:
    update = get_update_status()
    if not update.title and not update.is_up_to_date:
        return []
    level = _get_level(is_done=update.is_up_to_date, has_failed=update.has_security_fix)
    return [StateLine(Operation.UPDATE_CHECK.label, level, str(update), update.instructions)]


def _get_level(*, is_done: bool, has_failed: bool = False) -> Level:
    if has_failed:
        return Level.FAILURE
    return Level.OK if is_done else Level.TO_DO


def _get_address_line() -> StateLine:
    return StateLine(
        "Adresse publique",
        _get_level(is_done=is_public()),
        settings.SITE_URL if is_public() else "aucune",
        "Installer le site sur un serveur, à l’adresse choisie par le réseau, en https, et y transférer "
        "les données déjà saisies.",
    )


def _get_mail_line(check: dict) -> StateLine:
    result = get_last_result(Operation.MAIL)
    status = str(result)
    instructions = "Relier le site à la messagerie du réseau, et envoyer un e-mail d’essai."
    if not check["ok"]:
        status = f"{health.PROBLEMS['mail'].lower()} ({result})"
        instructions = "Rétablir l’envoi des e-mails."
    if result.error:
        instructions = f"Rétablir l’envoi des e-mails. {explain_refusal(result.error)}"
    level = _get_level(is_done=result.is_working, has_failed=not check["ok"])
    return StateLine(Operation.MAIL.label, level, status, instructions)


def _get_backup_line() -> StateLine:
    result = get_last_result(Operation.BACKUP)
    protection = "sans chiffrement"
    if settings.BACKUP_PUBLIC_KEY:
        protection = "chiffrée pour une clé que le site ne détient pas"
    return StateLine(
        Operation.BACKUP.label,
        _get_level(is_done=result.is_working, has_failed=not check_backup()["ok"]),
        str(result),
        "Sauvegarder le site chaque nuit, et vérifier le résultat avec « maillage backup ».",
        summary=f"Chaque nuit, {protection}. Chacune est conservée {settings.BACKUP_KEEP} jours.",
        error=result.error,
    )


def _get_offsite_line() -> StateLine:
    result = get_last_result(Operation.OFFSITE_COPY)
    is_set = bool(settings.BACKUP_OFFSITE_URL)
    unset_error = "BACKUP_OFFSITE_URL n’est pas réglé : voyez docs/backups.md."
    return StateLine(
        Operation.OFFSITE_COPY.label,
        _get_level(is_done=is_set and result.is_working, has_failed=not check_offsite_copy()["ok"]),
        str(result) if is_set else "aucune",
        "Copier chaque sauvegarde hors du serveur, pour qu’elle ne disparaisse pas avec lui.",
        summary=f"Chaque sauvegarde est copiée, chiffrée, sur {get_offsite_host()}.",
        error=result.error if is_set else unset_error,
    )


def _get_restore_line() -> StateLine:
    result = get_last_result(Operation.RESTORE)
    day = french_date(result.finished_at)
    reminder_key = ""
    if not result.finished_at:
        status = "pas encore vérifiée"
    elif verification.has_failed(result):
        status = f"échec de la vérification le {day}"
    elif result.error:
        status = f"vérification reportée le {day}"
        reminder_key = "postponed"
    elif result.settings_digest != verification.get_settings_digest():
        status = f"les réglages ont changé depuis la vérification du {day}"
    elif not result.is_recent:
        status = f"pas vérifiée depuis le {day}"
    else:
        status = f"vérifiée le {day}"
    return StateLine(
        Operation.RESTORE.label,
        _get_level(is_done=verification.is_verified(result), has_failed=verification.has_failed(result)),
        status,
        "Vérifier qu’une sauvegarde se restaure, avec « maillage verify ».",
        summary=result.summary,
        error=result.error,
        reminder_key=reminder_key,
    )


def _get_keys_line() -> StateLine:
    result = get_last_result(Operation.KEYS)
    day = french_date(result.finished_at)
    digest = key_proof.get_settings_digest()
    if not result.finished_at:
        status = "personne n’a encore montré qu’il les détient"
    elif result.error:
        status = f"la copie présentée le {day} ne convient pas"
    elif result.settings_digest != digest:
        status = f"elles ont changé depuis la vérification du {day}"
    elif not result.is_recent:
        status = f"pas vérifiées depuis le {day}"
    else:
        status = f"vérifiées le {day}"
    return StateLine(
        Operation.KEYS.label,
        _get_level(is_done=key_proof.is_proven(result)),
        status,
        "Présenter la copie des clés gardée hors du serveur, avec « maillage verify-keys » (deux minutes). "
        "Sans ces clés, aucune sauvegarde ne peut être restaurée.",
        summary="Une copie gardée hors du serveur permet de restaurer les sauvegardes.",
        error=result.error,
        # Whoever presented a wrong copy has just been told so.
        reminder_key="" if result.error else f"{digest} {day}",
    )


def _get_worker_line(check: dict) -> StateLine:
    return StateLine(
        "Tâches de fond",
        Level.OK if check["ok"] else Level.FAILURE,
        "en marche" if check["ok"] else health.PROBLEMS["worker"].lower(),
        "Laisser tourner en permanence le service des tâches de fond : e-mails, imports, publications "
        "programmées, sauvegardes.",
    )


def _get_disk_line(*checks: dict) -> StateLine:
    failing = [check for check in checks if not check["ok"]]
    status = ", ".join(check["detail"] for check in failing or checks if check.get("detail"))
    level = Level.FAILURE if failing else Level.OK
    return StateLine("Espace disque", level, status, f"Agrandir le disque : il reste {status}.")
