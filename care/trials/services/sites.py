"""Services that write the sites of trials: what staff enter, and the matching of names to facilities."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django.db import transaction

from association.organisations.models import Organisation
from association.organisations.rules.places import get_postcode_department
from association.organisations.towns import Town
from care.entries.models.entries import DirectorySettings
from care.trials import rules
from care.trials.models import Trial, TrialSite
from care.trials.rules import Recruitment
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from django.contrib.auth.models import AbstractUser


def lock_trial_list() -> None:
    """Make whoever else creates trials wait for this transaction, so that none is created twice."""
    lock_record(DirectorySettings.load())


def lock_trials(pks: Collection[int]) -> dict[int, Trial]:
    """Lock trials, by primary key. Whoever writes a site holds the lock of its trial."""
    return {trial.pk: trial for trial in Trial.objects.select_for_update().filter(pk__in=pks).order_by("pk")}


def build_site_in_town(name: str, town: Town) -> TrialSite:
    """Return an unsaved site that is known only by its name."""
    return TrialSite(
        name=name,
        town=town.name,
        department_code=get_postcode_department(town.postcode),
        latitude=town.latitude,
        longitude=town.longitude,
        key=rules.get_site_key(name, town.name),
    )


def build_site_at_facility(organisation: Organisation) -> TrialSite:
    """Return an unsaved site at a facility that is on file."""
    latitude, longitude = organisation.map_position or (None, None)
    return TrialSite(
        name=str(organisation),
        town=organisation.town,
        department_code=organisation.department_id or "",
        latitude=latitude,
        longitude=longitude,
        key=rules.get_site_key(str(organisation), organisation.town),
        organisation=organisation,
        is_matched=True,
    )


def find_same_site(sites: Iterable[TrialSite], wanted: TrialSite) -> TrialSite | None:
    """Return, among the sites of a trial, the one at the same facility or of the same name, if any."""
    for site in sites:
        is_same_facility = wanted.organisation_id and site.organisation_id == wanted.organisation_id
        if is_same_facility or site.key == wanted.key:
            return site
    return None


def set_local_status(site: TrialSite, status: str) -> None:
    """Set, without saving, what staff learned of a site. With "", the register's status is shown again."""
    site.local_status = status
    site.local_status_on = today() if status else None
    site.status = status or site.register_status or Recruitment.UNKNOWN


@dataclass(frozen=True)
class SiteChange:
    """What staff entered for a site. None means unchanged. A status of "" follows the register.

    Attributes:
        closes_on: The planned closure, or None for none. It is read only if `changes_closure` is true.
    """

    local_status: str | None
    phone: str | None
    changes_closure: bool = False
    closes_on: date | None = None


@transaction.atomic
def update_sites(
    *,
    trial: Trial,
    changes: Mapping[int, SiteChange],
    facilities: Mapping[str, int | None],
    new_site: TrialSite | None,
    removed_ids: Collection[int],
    user: AbstractUser,
) -> None:
    """Record what staff learned of a trial's sites. It counts as a check of all that they had said.

    Args:
        changes: By site id.
        facilities: See `match_sites()`. That of a typed or unnamed site applies to this trial only.
        new_site: An unsaved site, with its local status. If the trial has it already, that one is updated.
        removed_ids: The sites to delete. Those of the register are never deleted.
    """
    same_names = TrialSite.objects.filter(key__in=facilities).values_list("trial", flat=True)
    trial = lock_trials({trial.pk, *same_names})[trial.pk]
    before = describe_sites(trial)
    trial.sites.filter(pk__in=removed_ids, is_from_register=False).delete()
    sites = list(trial.sites.all())
    for site in sites:
        change = changes.get(site.pk, SiteChange(None, None))
        if change.phone is not None:
            site.phone = change.phone
        if change.changes_closure:
            site.closes_on = change.closes_on
        if change.local_status is not None:
            set_local_status(site, change.local_status)
        elif site.shows_local_status:
            site.local_status_on = today()
    TrialSite.objects.bulk_update(sites, ["status", "local_status", "local_status_on", "phone", "closes_on"])
    if new_site:
        site = find_same_site(sites, new_site) or new_site
        site.trial = trial
        site.phone = new_site.phone or site.phone
        set_local_status(site, new_site.local_status)
        site.save()
    if not trial.is_from_register:
        trial.checked_on = today()
    trial.save()
    shared_keys = {site.key for site in sites if site.is_from_register and site.name}
    for site in sites:
        if site.key in facilities and site.key not in shared_keys:
            _set_own_facility(site, facilities[site.key])
    match_sites(facilities={key: facilities[key] for key in facilities.keys() & shared_keys}, user=user)
    absorb_typed_sites([trial.pk])
    after = describe_sites(trial)
    logged_changes = {"sites": [before, after]} if after != before else None
    audit.record(trial, "care.update_sites", changes=logged_changes, user=user)


def _set_own_facility(site: TrialSite, facility_id: int | None) -> None:
    """Change the facility of one site. A site that staff typed also takes its name and its town.

    Raises:
        BusinessRuleError: Staff already entered a site at that facility.
    """
    site.organisation_id = facility_id
    site.is_matched = not site.is_from_register
    if site.organisation and not site.is_from_register:
        moved = build_site_at_facility(site.organisation)
        if find_same_site(site.trial.sites.filter(is_from_register=False).exclude(pk=site.pk), moved):
            raise BusinessRuleError(
                f"« {site.organisation} » est déjà un centre de cet essai : supprimez l’autre."
            )
        for name in ("name", "town", "department_code", "latitude", "longitude", "key"):
            setattr(site, name, getattr(moved, name))
    site.save()


@transaction.atomic
def detach_from_register(*, trial: Trial) -> None:
    """Forget what the register said of a trial's sites, because its NCT number was wrong.

    A site on which staff wrote something becomes theirs. The next reading fetches the right record.
    """
    register_sites = trial.sites.filter(is_from_register=True)
    register_sites.filter(local_status="", phone="", closes_on=None).delete()
    for site in trial.sites.all():
        site.is_from_register = False
        site.register_status = ""
        site.register_phone = ""
        set_local_status(site, site.local_status or site.status)
        site.save()
    trial.register_status = ""
    trial.register_updated_on = None
    trial.save()


def apply_stop(trial: Trial, status: str) -> None:
    """Give every site of a locked trial the stop that the register announces for the whole study."""
    for site in TrialSite.objects.filter(trial=trial).exclude(register_status=Recruitment.CLOSED):
        site.status = rules.get_refreshed_status(
            shown=site.status, local=site.local_status, old="", new=status
        )
        site.register_status = status
        site.save()


@contextmanager
def _change_site(site: TrialSite, user: AbstractUser | None) -> Iterator[None]:
    """Lock the trial of a site, then save and log what the block sets on the site."""
    trial = lock_trials([site.trial_id])[site.trial_id]
    before = describe_sites(trial)
    yield
    site.save()
    trial.save()
    audit.record(trial, "care.update_sites", changes={"sites": [before, describe_sites(trial)]}, user=user)


@transaction.atomic
def move_site(*, site: TrialSite, organisation: Organisation, user: AbstractUser | None = None) -> None:
    """Put a site under the facility that now runs it. It keeps its town."""
    with _change_site(site, user):
        site.organisation = organisation
        site.is_matched = True


@transaction.atomic
def close_site(*, site: TrialSite, user: AbstractUser | None = None) -> None:
    """Record that a site recruits no more."""
    with _change_site(site, user):
        set_local_status(site, Recruitment.CLOSED)
        site.closes_on = None


@transaction.atomic
def close_due_sites() -> None:
    """Close the sites whose planned closure has come."""
    due = TrialSite.objects.filter(closes_on__lte=today())
    for trial in lock_trials(set(due.values_list("trial", flat=True))).values():
        before = describe_sites(trial)
        for site in due.filter(trial=trial):
            set_local_status(site, Recruitment.CLOSED)
            site.closes_on = None
            site.save()
        trial.save()
        audit.record(trial, "care.close_sites", changes={"sites": [before, describe_sites(trial)]})


def describe_site(site: TrialSite) -> str:
    """Return a site with its status and the telephone that staff gave it, in French."""
    status = site.get_status_display().lower()
    if site.closes_on:
        status += f", fermeture prévue le {french_date(site.closes_on)}"
    return f"{site} ({status}) {site.phone}".strip()


def describe_sites(trial: Trial) -> list[str]:
    """Describe the sites of a trial as the database holds them, for the audit log."""
    return [describe_site(site) for site in trial.sites.select_related("organisation")]


@transaction.atomic
def match_sites(*, facilities: Mapping[str, int | None], user: AbstractUser) -> None:
    """Decide the facility of every site that has one of these keys, in present and future trials.

    Args:
        facilities: TrialSite.key → the id of the facility, or None to keep showing the name as written.
    """
    concerned = TrialSite.objects.filter(key__in=facilities)
    trials = lock_trials(set(concerned.values_list("trial", flat=True)))
    sites = list(concerned)
    for site in sites:
        site.organisation_id = facilities[site.key]
        site.is_matched = True
    TrialSite.objects.bulk_update(sites, ["organisation", "is_matched"], batch_size=200)
    absorb_typed_sites(trials)
    audit.record_all(trials.values(), "care.match_site", user=user)


def _is_in_doubt(typed: TrialSite, sites: Iterable[TrialSite]) -> bool:
    """Return whether a typed site may be one of the register's in its town, of which none goes on."""
    namesakes = [site for site in sites if site.is_from_register and site.town == typed.town]
    undecided = [site for site in namesakes if not (site.is_matched or site.organisation_id)]
    return bool(undecided) and all(site.status in rules.STOPPED for site in undecided)


def doubt_typed_sites(sites: Collection[TrialSite], towns: Collection[str]) -> None:
    """Stop calling open the typed sites of a trial that may be those which just stopped in these towns.

    The doubt ends when staff give the facility of the register's site, or enter the recruitment again.
    """
    for site in sites:
        is_recruiting = site.status in (Recruitment.OPEN, Recruitment.SOON)
        if is_recruiting and not site.is_from_register and site.town in towns and _is_in_doubt(site, sites):
            site.status = Recruitment.UNKNOWN
            site.save()


def absorb_typed_sites(trial_ids: Collection[int]) -> None:
    """Replace each site that staff entered with the register's site at the same facility, if it has one.

    What staff wrote is kept, and from then on the register's closure of that site applies.
    """
    sites = list(TrialSite.objects.filter(trial__in=trial_ids))
    for typed in (site for site in sites if not site.is_from_register):
        siblings = [site for site in sites if site.trial_id == typed.trial_id and site.is_from_register]
        twin = find_same_site(siblings, typed)
        if twin is None:
            if typed.status == Recruitment.UNKNOWN and not _is_in_doubt(typed, siblings):
                typed.status = typed.local_status or Recruitment.UNKNOWN
                typed.save()
            continue
        twin.phone = twin.phone or typed.phone
        twin.closes_on = twin.closes_on or typed.closes_on
        has_opened = typed.local_status == Recruitment.SOON and twin.register_status == Recruitment.OPEN
        adds_nothing = has_opened or typed.local_status == twin.register_status
        if not (adds_nothing or twin.local_status):
            twin.local_status = typed.local_status
            twin.local_status_on = typed.local_status_on
            twin.status = rules.get_refreshed_status(
                shown=typed.status, local=typed.local_status, old="", new=twin.register_status
            )
        twin.save()
        typed.delete()
