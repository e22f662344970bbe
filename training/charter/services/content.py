"""Building the content of a charter for signature, and checking that it is complete."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from django.db.models import QuerySet

from association.people.models import InterestDeclaration, InterestLink
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from training.charter import register
from training.charter.companies import get_named_companies
from training.charter.ledger import get_ledger_amounts
from training.charter.models import (
    CharterText,
    Funder,
    FundingCharter,
    FundingLine,
    IndependenceThresholds,
    ProgrammeInterest,
)
from training.charter.rules import completeness
from training.charter.rules.independence import FunderContribution, IndustryShare, measure_industry_funding
from training.charter.rules.year_funding import get_counted_amount, merge_earlier_lines

if TYPE_CHECKING:
    from training.catalogue.models import Course, CourseTrainer


CONTENT_FORMAT_VERSION = 2
Relevance = ProgrammeInterest.Relevance


def get_applicable_text(charter: FundingCharter) -> CharterText | None:
    """Return the charter text that applies: the one it was signed under, else the one in force."""
    return charter.text or CharterText.objects.in_force()


def get_expected_text(charter: FundingCharter) -> CharterText | None:
    """Return the text that applies or, on a site that has adopted none yet, the one that awaits adoption."""
    return get_applicable_text(charter) or CharterText.objects.first()


def get_charter_lines(charter: FundingCharter) -> list[FundingLine]:
    return list(charter.lines.select_related("funder"))


def get_team_with_interests(charter: FundingCharter) -> list[tuple[CourseTrainer, ProgrammeInterest | None]]:
    """Return each member of the course's team with their ProgrammeInterest, in programme order."""
    interests = {interest.person_id: interest for interest in get_charter_interests(charter)}
    team = charter.course.team.select_related("trainer__person")
    return [(member, interests.get(member.trainer.person_id)) for member in team]


def get_charter_interests(charter: FundingCharter) -> QuerySet[ProgrammeInterest]:
    return charter.interests.select_related("person", "declaration").prefetch_related("declaration__links")


def has_valid_declaration(interest: ProgrammeInterest | None) -> bool:
    """Return whether the team member has a declaration of interests that has not expired.

    One that was made for another course must also last until the last session of this one, because a charter
    expires with its declarations.
    """
    if interest is None or interest.declaration is None:
        return False
    needed_on = today()
    if not interest.answered_at:
        needed_on = max(needed_on, interest.charter.last_session_day or needed_on)
    return interest.declaration.valid_until > needed_on


def has_interests(interest: ProgrammeInterest) -> bool:
    """Return whether the team member has declared at least one interest."""
    return interest.declaration is not None and not interest.declaration.nothing_to_declare


def get_published_team(course: Course, content: dict) -> list[dict]:
    """Return the team in the content of a course's published charter.

    A self-declared charter does not wait for declarations of interests, so those received since are added.
    """
    if content["reviewed_on"]:
        return content["team"]
    rows = ProgrammeInterest.objects.filter(
        charter__course=course, charter__version=content["version"], declaration__isnull=False
    ).select_related("person", "declaration")
    declared = {
        row.person.formal_name: _serialize_declaration(row.declaration)
        for row in rows.prefetch_related("declaration__links")
    }
    return [member | declared.get(member["name"], {}) for member in content["team"]]


def get_year_funding(charter: FundingCharter, lines: list[FundingLine] | None = None) -> list[dict]:
    """Return the funding lines in their signed format, each with its `counted` amount.

    They include the lines of the earlier published versions of the same year (rules/year_funding.py).
    A caller that has already read the charter's `lines` passes them.
    """
    earlier = register.get_earlier_funding(charter)
    if charter.is_signed:
        own_lines = charter.signed_content["funding"]
    else:
        lines = get_charter_lines(charter) if lines is None else lines
        own_lines = [_serialize_line(line) for line in lines]
    received = earlier.received | charter.received
    merged = merge_earlier_lines(own_lines, earlier.lines)
    was_signed = charter.is_signed or charter.version > 1
    ledger = get_ledger_amounts([charter.course_id]) if merged and was_signed else {}
    funding = []
    for line in merged:
        reference = line["reference"]
        counted = get_counted_amount(line, received.get(reference), ledger.get(reference))
        funding.append(line | {"counted": _format_amount(counted)})
    return funding


def get_counted_contributions(funding: Iterable[dict]) -> list[FunderContribution]:
    """Convert the lines from get_year_funding() into the contributions used to compute the shares."""
    return [FunderContribution(line["payer"], Decimal(line["counted"]), line["industry"]) for line in funding]


def build_content_to_sign(charter: FundingCharter) -> dict:
    """Build the JSON content that is read and signed. The same records always give the same content.

    Its format is public (docs/funding-charter.md). The course page and the register are rendered from it.
    """
    course = charter.course
    text = get_applicable_text(charter)
    funding = get_year_funding(charter)
    budget = charter.budget or Decimal(0)
    industry_funding = measure_industry_funding(budget, get_counted_contributions(funding))
    commitments = []
    for sentence in get_commitment_sentences(text):
        if sentence in charter.commitments:
            ticked_on = charter.commitments[sentence][0]
            commitments.append([sentence, ticked_on])
    team = [_serialize_member(member, interest) for member, interest in get_team_with_interests(charter)]
    return {
        "format": CONTENT_FORMAT_VERSION,
        "reference": course.reference,
        "version": charter.version,
        "year": charter.year,
        "because": charter.reason,
        **serialize_programme(course),
        "named_companies": get_named_companies([course.pk])[course.pk],
        "text": text.version if text else None,
        "commitments": commitments,
        "budget": _format_amount(budget),
        "budget_changes": charter.budget_changes,
        "nothing_received": charter.nothing_received,
        "industry": _format_amount(industry_funding.industry),
        "industry_share": str(industry_funding.share),
        "largest_payer": industry_funding.largest or "",
        "largest_share": str(industry_funding.largest_share),
        "funding": funding,
        "team": team,
    }


def serialize_programme(course: Course) -> dict:
    """Return the signed fields of the course itself, without its team."""
    objectives = [line.strip() for line in course.objectives.splitlines() if line.strip()]
    return {
        "title": course.title,
        "kind": course.get_kind_display(),
        "provider": course.provider.name,
        "own": course.provider.is_network,
        "objectives": objectives,
        "themes": [[theme.slug, theme.name] for theme in course.themes.all()],
        "professions": [[profession.code, profession.label] for profession in course.professions.all()],
    }


def get_commitment_sentences(text: CharterText | None) -> list[str]:
    return [commitment.sentence for commitment in text.commitments.all()] if text else []


def _serialize_line(line: FundingLine) -> dict:
    return {
        "reference": line.reference,
        "payer": line.funder.name,
        "siren": line.funder.siren or "",
        "kind": line.funder.get_kind_display(),
        "industry": line.funder.kind == Funder.Kind.INDUSTRY,
        "category": line.get_category_display(),
        "in_kind": line.in_kind,
        "amount": _format_amount(line.amount),
        "purpose": line.purpose,
        "agreement": line.agreement,
        "agreed_on": _format_iso_date(line.agreed_on),
        "ends_on": _format_iso_date(line.ends_on),
    }


def _serialize_member(member: CourseTrainer, interest: ProgrammeInterest | None) -> dict:
    """Return the signed form of a team member and their declared interests, without any amount."""
    return {
        "name": member.trainer.person.formal_name,
        "titles": member.trainer.qualifications,
        "role": member.get_role_display(),
        "subject": member.subject,
        **_serialize_declaration(interest.declaration if interest else None),
        "related": interest is not None and interest.relevance == Relevance.RELATED,
        "mitigation": interest.get_mitigation_display() if interest and interest.mitigation else "",
    }


def _serialize_declaration(declaration: InterestDeclaration | None) -> dict:
    if declaration is None:
        return {"declared_on": "", "interests": []}
    return {
        "declared_on": declaration.declared_on.isoformat(),
        "interests": [serialize_interest_link(link) for link in declaration.links.all()],
    }


def serialize_interest_link(link: InterestLink) -> dict:
    """Return one declared interest as a dict, for the content of the charter that is signed."""
    return {
        "company": link.company,
        "nature": InterestLink.Nature(link.nature).label,
        "since": link.start_on.year,
        "until": link.end_on.year if link.end_on else None,
    }


def _format_amount(amount: Decimal) -> str:
    return f"{amount:.2f}"


def _format_iso_date(day: date | None) -> str:
    return day.isoformat() if day else ""


def build_checklist(charter: FundingCharter) -> completeness.CharterChecklist:
    """Collect the input of the completeness rules for a charter."""
    course = charter.course
    text = get_applicable_text(charter)
    lines = get_charter_lines(charter)
    team = get_team_with_interests(charter)
    contributions = get_counted_contributions(get_year_funding(charter, lines))
    signed_funder_ids = set(text.signatures.values_list("funder", flat=True)) if text else set()
    members = {
        item.trainer.person_id: completeness.TeamMemberStatus(
            item.trainer.person.formal_name,
            declared=has_valid_declaration(interest),
            examined=bool(interest and (interest.relevance or _has_nothing_to_declare(interest))),
            mitigated=bool(interest and (interest.relevance != Relevance.RELATED or interest.mitigation)),
        )
        for item, interest in team
    }
    sentences = get_commitment_sentences(text or get_expected_text(charter))
    unticked = [sentence for sentence in sentences if sentence not in charter.commitments]
    line_statuses = []
    for line in lines:
        may_fund = not line.funder.must_sign or line.funder_id in signed_funder_ids
        line_statuses.append(
            completeness.FundingLineStatus(line.funder.name, line.amount, may_fund, bool(line.agreement))
        )
    return completeness.CharterChecklist(
        text=text is not None,
        title=course.title,
        team=bool(team),
        commitments=tuple(unticked),
        budget=charter.budget,
        nothing_received=charter.nothing_received,
        industry=any(item.industry and item.amount for item in contributions),
        lines=tuple(line_statuses),
        companies=tuple(Funder.objects.filter(kind=Funder.Kind.INDUSTRY).values_list("name", flat=True)),
        team_members=tuple(members.values()),
        shares=get_industry_shares(charter, contributions),
    )


def _has_nothing_to_declare(interest: ProgrammeInterest) -> bool:
    return interest.declaration is not None and interest.declaration.nothing_to_declare


def get_industry_shares(
    charter: FundingCharter, contributions: list[FunderContribution]
) -> completeness.IndustryShares:
    """Return the industry share of the course, of its year, and of the year's largest funder.

    The yearly figures count this charter instead of its previous version. They leave out the courses of other
    providers, unless the network was their provider earlier in the year.
    """
    budget = charter.budget or Decimal(0)
    network_dossiers = [
        dossier
        for dossier in register.latest_versions(register.get_dossiers(year=charter.year))
        if dossier.is_network_course
    ]
    other_dossiers = [dossier for dossier in network_dossiers if dossier.course != charter.course_id]
    counts_in_year = charter.course.provider.is_network or len(other_dossiers) < len(network_dossiers)
    course_funding = measure_industry_funding(budget, contributions)
    year_budget = Decimal(0)
    year_contributions: list[FunderContribution] = []
    if counts_in_year:
        year_budget += budget
        year_contributions += contributions
    for dossier in other_dossiers:
        year_budget += dossier.budget
        year_contributions += dossier.contributions
    year_funding = measure_industry_funding(year_budget, year_contributions)
    limits = IndependenceThresholds.objects.in_force()
    return completeness.IndustryShares(
        course=IndustryShare(course_funding.industry, budget, limits.course_limit),
        year=IndustryShare(year_funding.industry, year_funding.budget, limits.year_limit),
        largest_payer=IndustryShare(
            year_funding.largest_amount, year_funding.budget, limits.payer_limit, year_funding.largest or ""
        ),
    )


def get_unmet_requirements(charter: FundingCharter) -> list[completeness.UnmetRequirement]:
    """Return the requirements that the charter must still meet to be signed (rules/completeness.py)."""
    return completeness.find_unmet_requirements(build_checklist(charter))


def check_complete(charter: FundingCharter) -> None:
    """Raise BusinessRuleError if the charter does not meet every requirement."""
    if missing := get_unmet_requirements(charter):
        plural = "s" if len(missing) > 1 else ""
        raise BusinessRuleError(
            f"Il manque encore {len(missing)} élément{plural} : consultez le dossier de financement."
        )


def latest_charter(course: Course) -> FundingCharter | None:
    """Return the latest version of the course's charter, whatever its state."""
    return FundingCharter.objects.filter(course=course).order_by("-version").first()


def get_previous_signed_version(charter: FundingCharter) -> FundingCharter | None:
    """Return the latest signed version that precedes this one."""
    signed = FundingCharter.objects.filter(course=charter.course_id, version__lt=charter.version)
    return signed.exclude(signed_at=None).order_by("-version").first()
