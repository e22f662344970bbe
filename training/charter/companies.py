"""The companies that appear around a charter: in the public text of its course, or as payers of seats.

Neither is signed, so both are read from the current records, whatever screen or import wrote them.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable
from html import unescape
from typing import Any, NamedTuple

from django.db.models import F, QuerySet, Value
from django.db.models.functions import Coalesce, JSONArray, NullIf
from django.utils.html import strip_tags
from django.utils.timezone import localdate

from training.billing.models import Fee
from training.catalogue.models.courses import Course
from training.catalogue.models.sessions import CourseSession
from training.charter.models.charters import FundingCharter
from training.charter.models.funders import Funder
from training.charter.models.funding import FundingLine
from training.charter.rules.company_names import find_companies, get_usual_name, identify_employer
from training.registration.rules.lifecycle import State

#: The plain texts of a course that may name a company, by relation: one part of a query each. Except for the
#: title and the objectives, the site shows them as they are now, rather than as they were signed.
TEXT_FIELDS = (
    (
        "title", "objectives", "summary", "price_note", "prerequisites", "evaluation",
        "complements", "teaching_methods", "accessibility_contact", "website", "provider__name",
    ),
    (
        "sessions__place", "sessions__address", "sessions__registration_url",
        "sessions__slots__place", "sessions__slots__address",
    ),
    ("team__subject", "team__trainer__qualifications"),
    ("programme_items__title", "programme_items__speakers", "programme_items__room"),
    (
        "sign_up_terms__questions__label", "sign_up_terms__questions__options__label",
        "sign_up_terms__questions__options__room", "sign_up_terms__questions__options__speakers",
    ),
)  # fmt: skip
#: What tells who pays a fee. The home page reads it for every seat of the year, so no model is built.
PAYER_COLUMNS = (
    "pk", "payer", "fund", "billed_to", "siret", "billing_email",
    "course_id", "starts_at", "employer", "employer_siret",
)  # fmt: skip


def _get_companies() -> dict[str, str | None]:
    """Return the {name: SIREN number} of the industry funders."""
    return dict(Funder.objects.filter(kind=Funder.Kind.INDUSTRY).values_list("name", "siren"))


def get_named_companies(course_ids: Collection[int]) -> dict[int, list[str]]:
    """Return the companies that the public text of each course names, by course id, in one query."""
    courses = Course.objects.filter(pk__in=course_ids).order_by()
    selections = [courses.values_list("pk", JSONArray(*names), Value(False)) for names in TEXT_FIELDS]
    selections.append(courses.values_list("pk", JSONArray("programme"), Value(True)))  # It is rich text.
    # The names of the funders come in the same query, under an id that no course has.
    funders = (
        Funder.objects.filter(kind=Funder.Kind.INDUSTRY)
        .order_by()
        .values_list(Value(0), JSONArray("name"), Value(False))
    )
    texts: dict[int, set[str]] = defaultdict(set)
    for course_id, row, is_html in funders.union(*selections).order_by():
        texts[course_id].update(_to_plain_text(text) if is_html else text for text in row if text)
    companies = sorted(texts[0])
    return {
        course_id: find_companies(" ; ".join(sorted(texts[course_id])), companies) for course_id in course_ids
    }


def _to_plain_text(html: str) -> str:
    """Remove the tags of a rich text, keeping its blocks apart."""
    for block_end in ("</p>", "</li>", "</h3>", "<br/>"):
        html = html.replace(block_end, " ")
    return unescape(strip_tags(html))


def get_unreviewed_companies(charters: Iterable[FundingCharter]) -> dict[int, list[str]]:
    """Return, by charter id, the companies named since a signed charter was reviewed, unless they fund it.

    The charters that have none are left out.
    """
    charters = list(charters)
    named = get_named_companies({charter.course_id for charter in charters})
    unreviewed = {}
    for charter in charters:
        if names := find_unreviewed_companies(named[charter.course_id], charter.signed_content):
            unreviewed[charter.pk] = names
    return unreviewed


def find_unreviewed_companies(names: Iterable[str], content: dict) -> list[str]:
    """Return the names that a signed content lists neither as named in the text nor as funders."""
    reviewed = {*content.get("named_companies", ()), *(line["payer"] for line in content["funding"])}
    return [name for name in names if name not in set(map(get_usual_name, reviewed))]


def get_companies_in_message(course: Course, text: str) -> list[str]:
    """Return the companies that a message to participants names, and their course's charter does not."""
    names = find_companies(text, _get_companies())
    charter = FundingCharter.objects.in_force().filter(course=course).first() if names else None
    return find_unreviewed_companies(names, charter.signed_content) if charter else names


class CompanySeat(NamedTuple):
    """A seat that a company pays for.

    Attributes:
        is_employer: Whether the company is given as the participant's employer, and so knows their name.
        is_declared: Whether the public register shows that the company pays registration fees of the course.
    """

    fee_id: int
    course_id: int
    company: str
    is_employer: bool
    is_declared: bool


def get_company_seats(fees: QuerySet[Fee], with_withdrawn: bool = False) -> list[CompanySeat]:
    """Return the fees that a company pays, in three queries.

    Anybody who registers can type a company's name, so this must never reach a public page.
    """
    companies = _get_companies()
    fees = fees.filter(price__gt=0, payer__in=(Fee.Payer.EMPLOYER, Fee.Payer.FUND))
    if not with_withdrawn:
        fees = fees.exclude(registration__state__in=State.withdrawn(), is_cancelled_late=False)
    lines = FundingLine.objects.filter(
        charter__in=FundingCharter.objects.in_public_register(), category=FundingLine.Category.REGISTRATION
    )
    declared = {
        (course, get_usual_name(name), year)
        for course, name, year in lines.values_list("charter__course", "funder__name", "charter__year")
    }
    seats = []
    fees = fees.annotate(
        course_id=F("registration__session__course"),
        starts_at=F("registration__session__starts_at"),
        employer=Coalesce(
            NullIf("registration__organisation__display_name", Value("")), "registration__organisation__name"
        ),
        employer_siret=F("registration__organisation__siret"),
    )
    for fee in fees.values_list(*PAYER_COLUMNS, named=True):
        company = _identify_payer(fee, companies)
        is_employer = fee.payer == Fee.Payer.EMPLOYER
        if not company and fee.billing_email and (mailed := find_companies(fee.billing_email, companies)):
            # An agency pays, but the documents would go to the company.
            company = mailed[0]
            is_employer = False
        if company:
            year = localdate(fee.starts_at).year if fee.starts_at else None
            is_declared = (fee.course_id, company, year) in declared
            seats.append(CompanySeat(fee.pk, fee.course_id, company, is_employer, is_declared))
    return seats


def get_undeclared_seats(charters: Iterable[FundingCharter]) -> list[CompanySeat]:
    """Return the seats that a company pays for outside the register, from the year of each charter on."""
    sessions = CourseSession.objects.filter(
        course__charters__in=charters, starts_at__year__gte=F("course__charters__year")
    )
    fees = Fee.objects.filter(registration__session__in=sessions)
    return [seat for seat in get_company_seats(fees) if not seat.is_declared]


def _identify_payer(fee: Any, companies: dict[str, str | None]) -> str:
    """Return the name of the company that pays a fee (a row of `PAYER_COLUMNS`), or an empty string."""
    if fee.payer == Fee.Payer.FUND:
        # People type the name of a fund in any case, on the first line of its address.
        return next(iter(find_companies(fee.fund.strip().partition("\n")[0].title(), companies)), "")
    name = fee.billed_to.strip().partition("\n")[0] or fee.employer or ""
    return identify_employer(name, fee.siret or fee.employer_siret or "", companies)
