"""Make a life event of each departure of the last twelve months, or still to come, so that it can be undone.

Earlier versions kept no journal. What ended or began on the day of the departure is taken to come from it.
"""

from datetime import timedelta

from django.db import migrations
from django.db.models import F, Q
from django.utils import timezone

DEPARTURES = ("resignation", "exclusion", "dissolution", "merger")
MAX_AGE = timedelta(days=366)
#: What one form wrote was written within this time.
SAME_FORM = timedelta(minutes=1)


def convert_departures(apps, schema_editor):
    today = timezone.localdate()
    endings = apps.get_model("membership", "MembershipEvent").objects.filter(
        kind__in=DEPARTURES, on__gt=today - MAX_AGE, on=F("membership__ended_on")
    )
    for ending in endings.select_related("membership__organisation").order_by("pk"):
        membership = ending.membership
        is_later = Q(ended_on=None) | Q(ended_on__gt=ending.on)
        if not membership.organisation.memberships.filter(is_later).exists():
            _convert(apps, ending, is_planned=ending.on > today)


def _convert(apps, ending, *, is_planned):
    membership = ending.membership
    organisation = membership.organisation
    is_closed = membership.merged_into_id is not None and organisation.closed_on == ending.on
    events = apps.get_model("life_events", "LifeEvent").objects
    event = events.create(
        kind="absorption" if membership.merged_into_id else "leaving",
        on=ending.on,
        organisation=organisation,
        new_organisation_id=membership.merged_into_id,
        details=_get_details(apps, ending, is_closed),
        state="planned" if is_planned else "done",
        created_by_id=ending.recorded_by_id,
    )
    events.filter(pk=event.pk).update(created_at=ending.recorded_at)
    steps = [("", organisation.pk, "end_membership", [], ending.pk), *_iter_dues(apps, ending)]
    if is_planned:
        _reopen_terms(apps, ending)
    else:
        for term in _get_ended_terms(apps, ending):
            steps.append(("representative", term.pk, "end", [_describe_end(term, "end_on")], None))
    if membership.merged_into_id:
        steps += [*_iter_posts(apps, ending), *_iter_sites(apps, ending)]
    if is_closed:
        steps.append(("", organisation.pk, "close", [_describe_end(organisation, "closed_on")], None))
    for involvement, row_id, outcome, journal, result in steps:
        event.steps.create(
            involvement=involvement,
            row_id=row_id,
            outcome=outcome,
            state="done",
            journal=journal,
            result=result,
            applied_at=ending.recorded_at,
        )


def _get_details(apps, ending, is_closed):
    if ending.membership.merged_into_id:
        return {"reason": ending.reason, "close": is_closed}
    details = {"cause": ending.kind, "reason": ending.reason, "decision": ending.decision}
    letters = apps.get_model("membership", "Resignation").objects
    if letter := letters.filter(membership=ending.membership).first():
        details |= {
            "received_on": letter.received_on.isoformat(),
            "letter_date": letter.letter_date.isoformat() if letter.letter_date else None,
            "signatory": letter.signatory,
            "capacity": letter.capacity,
        }
    return details


def _describe(row, **sides):
    return {"model": row._meta.label_lower, "pk": row.pk, **sides}


def _describe_end(row, name):
    return _describe(row, before={name: None}, after={name: getattr(row, name).isoformat()})


def _get_ended_terms(apps, ending):
    terms = apps.get_model("membership", "Representative").objects
    return terms.filter(organisation=ending.membership.organisation_id, end_on=ending.on)


def _reopen_terms(apps, ending):
    """Let the event end the terms on its day, unless another term follows or the person has left."""
    terms = apps.get_model("membership", "Representative").objects
    if not terms.filter(organisation=ending.membership.organisation_id, start_on__gte=ending.on).exists():
        _get_ended_terms(apps, ending).filter(person__departed_on=None).update(end_on=None)


def _iter_dues(apps, ending):
    """Yield a step for each due that the departure cancelled, reduced or transferred."""
    last_year = (ending.on - timedelta(days=1)).year
    is_pro_rata = Q(reason__startswith="Au prorata", issued_on=timezone.localdate(ending.recorded_at))
    is_ours = is_pro_rata | Q(reason__startswith="Fin de l’adhésion")
    invoices = apps.get_model("finance", "Invoice").objects
    dues = apps.get_model("membership", "Due").objects.filter(membership=ending.membership)
    for due in dues.select_related("invoice"):
        outcome = "cancel" if due.year > last_year else "keep"
        result = {"due": due.pk, "call": due.invoice_id}
        if due.invoice is None:
            if due.reduction_reason.startswith("Fin de l’adhésion"):
                before = {"reduction": "0.00", "reduction_reason": ""}
                after = {"reduction": str(due.reduction), "reduction_reason": due.reduction_reason}
                journal = [_describe(due, before=before, after=after)]
                yield "open_due", due.pk, outcome, journal, [result | {"is_reduced": True}]
            continue
        is_transferred = due.invoice.organisation_id != ending.membership.organisation_id
        if is_transferred or invoices.filter(is_ours, corrected_invoice=due.invoice).exists():
            yield "open_due", due.pk, outcome, [], [result | {"is_issued": True}]
        elif due.invoice.write_offs.filter(reason__startswith="Fin de l’adhésion", reversed_on=None).exists():
            yield "open_due", due.pk, "write_off", [], [result | {"is_written_off": True}]


def _iter_posts(apps, ending):
    posts = apps.get_model("people", "Affiliation").objects
    membership = ending.membership
    for post in posts.filter(organisation=membership.organisation_id, end_on=ending.on):
        is_same = Q(function=post.function) | Q(function__startswith="Ancienne direction")
        successors = posts.filter(
            is_same, person=post.person_id, organisation=membership.merged_into_id, start_on=ending.on
        )
        if successor := successors.first():
            after = {"start_on": ending.on.isoformat(), "end_on": None}
            journal = [_describe(successor, after=after), _describe_end(post, "end_on")]
            yield "post", post.pk, "transfer", journal, None


def _iter_sites(apps, ending):
    membership = ending.membership
    edits = apps.get_model("core", "AuditEntry").objects.filter(
        content_type__model="organisation",
        action="wagtail.edit",
        timestamp__range=(ending.recorded_at, ending.recorded_at + SAME_FORM),
    )
    keys = [entry.object_id for entry in edits if entry.data.get("fields") == ["parent"]]
    sites = apps.get_model("organisations", "Organisation").objects
    for site in sites.filter(pk__in=keys, parent=membership.merged_into_id):
        before = {"parent_id": membership.organisation_id}
        journal = [_describe(site, before=before, after={"parent_id": membership.merged_into_id})]
        yield "site", site.pk, "transfer", journal, None


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0004_baseline"),
        ("finance", "0022_grants_and_pending_lines"),
        ("life_events", "0001_initial"),
        ("membership", "0012_dues_in_the_ledger"),
    ]

    operations = [migrations.RunPython(convert_departures, migrations.RunPython.noop, elidable=True)]
