"""What a restore keeps: the erasures, which it does again, and the decisions to keep somebody."""

from django.apps import apps

from association.people.models import Person, User
from association.privacy.models import ErasureRequest, RetentionPeriod
from association.privacy.services.erasure import erase_person
from association.privacy.services.erasure_choices import ErasureChoices
from association.privacy.services.expiring import get_expiring_people
from association.privacy.services.identities import iter_occurrences
from association.privacy.services.periods import get_period_lengths
from association.privacy.services.requesters import Requester
from association.privacy.services.review import has_row
from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.ops.backup import replaced_data
from cms.ops.backup.replaced_data import Former, Row
from cms.site.search.tasks import rebuild_later

ACTION = "privacy.erase"


def read_erasures() -> list[Row]:
    """Return the granted requests, each with the ids that the audit log has of those who were erased."""
    erased = dict(AuditEntry.objects.filter(action=ACTION).order_by("pk").values_list("object_id", "data"))
    requests = ErasureRequest.objects.filter(state=ErasureRequest.State.DONE).order_by("pk")
    rows = requests.values("id", "requested_at", "due_on", "decided_at", "outcome")
    return [{**row, "erased": erased.get(str(row["id"])) or {}} for row in rows]


def repeat_erasures(former: Former) -> list[str]:
    done = set(ErasureRequest.objects.filter(state=ErasureRequest.State.DONE).values_list("pk", flat=True))
    losses = []
    for row in former.data or ():
        if row["id"] in done:
            continue
        try:
            _repeat(row)
        except BusinessRuleError as error:
            losses.append(f"L’effacement de la demande n° {row['id']} est à refaire. {error}")
    return losses


def _repeat(row: Row) -> None:
    """Erase the same people, and keep the request and its log entry for a later restore."""
    erased = row["erased"]
    if "person_ids" not in erased:
        raise BusinessRuleError("Le journal ne dit pas qui a été effacé.")
    people = list(Person.objects.filter(pk__in=erased["person_ids"]))
    decisions = erased.get("decisions", {})
    for person in people:
        _erase(Requester(person=person), decisions)
    if erased["user_id"] not in [person.user_id for person in people]:
        for user in User.objects.filter(pk=erased["user_id"]):
            _erase(Requester(user=user), decisions)
    if "identities" in erased:
        _erase_without_record(erased["identities"], decisions)
    values = {name: row[name] for name in ("due_on", "decided_at", "outcome")}
    request, _ = ErasureRequest.objects.update_or_create(
        pk=row["id"], defaults=values | {"state": ErasureRequest.State.DONE}
    )
    ErasureRequest.objects.filter(pk=request.pk).update(requested_at=row["requested_at"])
    audit.record(request, ACTION, data=erased)
    rebuild_later.enqueue()


def _erase(requester: Requester, decisions: dict[str, bool]) -> None:
    erase_person(subject=ErasureChoices(requester).get_subject(decisions))


def _erase_without_record(hashes: list[str], decisions: dict[str, bool]) -> None:
    """Erase whoever has one of these hashes. A row's key would not do: it may have named a predecessor."""
    identities = [found.identity for found in iter_occurrences() if found.identity.hash in hashes]
    if identities:
        fullest = max(identities, key=lambda identity: len(identity.name))
        _erase(Requester(identity=fullest), decisions)
    elif any(has_row(reference) for reference, is_erased in decisions.items() if is_erased):
        raise BusinessRuleError("La personne n’a pas été retrouvée sous le même nom et la même adresse.")


def read_last_uses() -> dict[str, list[Row]]:
    """Return, by label of model, the people whose retention period was started again."""
    uses = {}
    for expiring in get_expiring_people():
        model = expiring.rows.model
        used = model._base_manager.filter(last_used_at__isnull=False)
        uses[model._meta.label] = list(used.values("id", "last_used_at"))
    return uses


def carry_last_uses(former: Former) -> list[str]:
    """Keep the later date, so that the next purge does not erase those whom staff have just kept."""
    for label, rows in (former.data or {}).items():
        records = apps.get_model(label)._base_manager
        restored = dict(records.filter(last_used_at__isnull=False).values_list("pk", "last_used_at"))
        for row in rows:
            restored_at = restored.get(row["id"])
            if restored_at is None or restored_at < row["last_used_at"]:
                records.filter(pk=row["id"]).update(last_used_at=row["last_used_at"])
    return []


def read_periods() -> list[Row]:
    return list(RetentionPeriod.objects.values("code", "length", "shortened_at", "former_length"))


def carry_periods(former: Former) -> list[str]:
    """Keep the periods that staff have lengthened since, so that the next purge does not come early."""
    restored = get_period_lengths()
    for row in former.data or ():
        if row["length"] <= restored.get(row["code"], 0):
            continue
        RetentionPeriod.objects.update_or_create(code=row["code"], defaults=row)
    return []


replaced_data.register("privacy.periods", read=read_periods, apply=carry_periods)
replaced_data.register("privacy.last_uses", read=read_last_uses, apply=carry_last_uses)
replaced_data.register(
    "privacy.erasures",
    read=read_erasures,
    apply=repeat_erasures,
    unknown_loss="Les effacements de personnes postérieurs à la sauvegarde sont à refaire.",
    is_last=True,  # An erasure cancels seats, and issues their credit notes.
)
