"""Turn the care services of kind « essais » into trials. Those that share a number become its sites.

The former entries are closed and unlisted, but kept: the authority's decisions refer to them.
"""

from django.db import migrations
from django.utils import timezone

from association.organisations.towns import find_town, get_official_town_name
from care.trials import rules

PENDING_STATES = ("proposed", "checked", "sent")
NOTE = "Cet essai est désormais dans l’onglet « Essais cliniques »."


def read_numbers(service):
    text = service.trial_number.upper()
    nct_number = rules.NCT_NUMBER_PATTERN.search(text.replace(" ", ""))
    eu_number = rules.EU_NUMBER_PATTERN.search(text)
    if nct_number or eu_number:
        return {"nct_number": nct_number[0] if nct_number else "", "eu_number": eu_number[0] if eu_number else ""}
    # The number was free text: « en cours » identifies nothing.
    is_number = any(character.isdigit() for character in text)
    return {"other_number": service.trial_number.strip() if is_number else f"S{service.pk:05d}"}


def get_status(service, today):
    pending = service.changes.filter(state__in=PENDING_STATES)
    is_closing = any(change.field == "is_recruiting" and change.value is False for change in pending)
    if is_closing or not service.is_recruiting or (service.closed_on and service.closed_on <= today):
        return "closed"
    has_started = service.suspended_from and service.suspended_from <= today
    has_ended = service.suspended_until and service.suspended_until <= today
    return "suspended" if has_started and not has_ended else "open"


def add_site(trial, service, status):
    place = service if service.postcode or service.organisation is None else service.organisation
    town = find_town(place.postcode, place.city)
    town_name = get_official_town_name(place.postcode, place.city)
    name = service.organisation.display_name if service.organisation else ""
    site, _ = trial.sites.get_or_create(
        key=rules.get_site_key(name, town_name),
        defaults={
            "name": name,
            "town": town_name,
            "department_code": (service.organisation.department_id or "") if service.organisation else "",
            "latitude": town.latitude if town else None,
            "longitude": town.longitude if town else None,
            "organisation": service.organisation,
            "is_matched": True,
            "status": status,
            "local_status_on": service.confirmed_on or service.changed_on,
        },
    )
    site.status = rules.get_best_status([site.status, status]).value
    site.local_status = site.status
    site.phone = site.phone or service.phone
    site.save()


def add_to_trial(trial, service, today):
    trial.summary = trial.summary or service.summary
    trial.criteria = trial.criteria or service.criteria
    trial.phase = trial.phase or service.trial_phase
    trial.checked_on = min(trial.checked_on, service.confirmed_on or service.changed_on)
    heading = " ".join([trial.nct_number, trial.eu_number, trial.other_number, trial.title, trial.summary])
    trial.search_text = rules.build_search_text(heading, trial.criteria)
    trial.save()
    trial.tumour_sites.add(*service.sites.all())
    codes = set(trial.tumour_sites.values_list("code", flat=True))
    trial.for_children = bool(codes & {"pediatrie", "aja"})
    trial.for_adults = codes != {"pediatrie"}
    trial.save()
    add_site(trial, service, get_status(service, today))


def retire(service, today):
    notes = [NOTE, service.notes]
    if service.closed_on and service.closed_on > today:
        notes.append(f"Sa fermeture était prévue le {service.closed_on:%d/%m/%Y}.")
    service.changes.filter(state__in=PENDING_STATES).delete()
    service.kind = "recours"
    service.recourse_type = "essai"
    service.closed_on = min(service.closed_on or today, today)
    service.validated_on = None
    service.is_provisional = False
    service.notes = "\n".join(filter(None, notes))
    service.save()


def carry_trials_over(apps, schema_editor):
    Trial = apps.get_model("care", "Trial")
    Redirect = apps.get_model("wagtailredirects", "Redirect")
    help_page = apps.get_model("care", "HelpPage").objects.first()
    today = timezone.localdate()
    trials = {}
    services = apps.get_model("care", "CareService").objects.filter(kind="essais")
    for service in sorted(services, key=lambda service: (service.validated_on is None, service.pk)):
        numbers = read_numbers(service)
        state = "published" if service.validated_on else "to-confirm"
        key = next(filter(None, numbers.values()))
        trial = trials.setdefault(key, Trial(**numbers, title=service.title, state=state, checked_on=today))
        # A draft adds nothing to a trial that is already public.
        if trial.state == state:
            add_to_trial(trial, service, today)
        if help_page and service.validated_on:
            page_url = "/" + help_page.url_path.split("/", 2)[2]
            Redirect.objects.get_or_create(
                old_path=f"{page_url}{service.slug}",
                site=None,
                defaults={"redirect_link": f"{page_url}essais/{trial.pk}/", "automatically_created": True},
            )
        retire(service, today)
    apps.get_model("care", "CrisisDirectory").objects.filter(kind="essais").delete()


class Migration(migrations.Migration):

    dependencies = [
        ("care", "0010_clinical_trials"),
        ("wagtailredirects", "0008_add_verbose_name_plural"),
    ]

    operations = [migrations.RunPython(carry_trials_over, migrations.RunPython.noop)]
