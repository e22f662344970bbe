"""The real facilities, and the three university hospitals their sites belong to."""

from django.core.files.base import ContentFile
from django.utils import timezone

from association.organisations.models import Organisation
from cms.imports.analysis import analyse
from cms.imports.confirmation import confirm
from cms.imports.formats import get_format
from cms.imports.uploads import receive_file
from demo.association.organisations.organisations import read_csv_rows
from demo.size import is_full_size
from demo.utils.files import DATA_DIR

FILE = DATA_DIR / "facilities-occitanie.csv"

#: University hospitals: (name, short name, suffix of their sites' names in the file, FINESS of the head
#: office).
HOSPITALS = [
    ("Centre hospitalier universitaire de Toulouse", "CHU de Toulouse", "CHU TOULOUSE", "310000484"),
    ("Centre hospitalier universitaire de Montpellier", "CHU de Montpellier", "CHU MONTPELLIER", "340000199"),
    ("Centre hospitalier universitaire de Nîmes", "CHU de Nîmes", "CHU NIMES", "300782117"),
]  # fmt: skip
# Units whose names say psychiatry or emergency call-out are left for staff to attach.
UNITS = ("PSY", "PIJ", "CMP", "SMUR", "SAMU", "HJ ")
SEAT_FIELDS = (
    "sector",
    "street",
    "postcode",
    "city",
    "department",
    "latitude",
    "longitude",
    "phone",
    "source_date",
)


def import_facilities(user):
    """Import the facilities file. Returns {FINESS number or hospital's name: Organisation}."""
    _import(user)
    sites = Organisation.objects.filter(kind=Organisation.Kind.SITE).in_bulk(field_name="finess")
    hospitals = [_create_hospital(sites, *hospital) for hospital in HOSPITALS]
    return sites | {hospital.name: hospital for hospital in hospitals}


def _read_file() -> bytes:
    """Return the file. The small size keeps the possible members and the university hospitals' sites."""
    if is_full_size():
        return FILE.read_bytes()
    numbers = {row["facility"] for row in read_csv_rows("member-facilities.csv")} | {
        seat for *_, seat in HOSPITALS
    }
    heading, *lines = FILE.read_text(encoding="utf-8").splitlines()
    kept = [line for line in lines if line.partition(",")[0].zfill(9) in numbers or " CHU " in line]
    return "\n".join([heading, *kept]).encode()


def _import(user):
    """Upload, analyse and confirm the file, as an administrator would."""
    file = ContentFile(_read_file(), FILE.name)
    batch = receive_file(import_format=get_format("facilities"), file=file, user=user)
    # A large file is normally analysed by the worker, but the next step needs the result now.
    analyse(batch.pk)
    return confirm(batch=batch, user=user)


def _create_hospital(sites, name, short_name, mark, seat):
    """Create a legal entity, which the file lacks, at its head office's address, and attach its sites."""
    seat = sites[seat]
    hospital = Organisation(
        kind=Organisation.Kind.LEGAL_ENTITY,
        name=name,
        short_name=short_name,
        type=seat.type,
        source=seat.source,
        **{field: getattr(seat, field) for field in SEAT_FIELDS},
    )
    hospital.save()
    attached = [
        site.pk
        for site in sites.values()
        if mark in site.name and not any(unit in site.name for unit in UNITS)
    ]
    Organisation.objects.filter(pk__in=attached).update(parent=hospital, updated_at=timezone.now())
    return hospital
