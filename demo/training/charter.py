"""The yearly funding charters of the demo courses.

This year's charters go through the services. Past ones are written directly, with the content and checksum
that the services would give them.
"""

import hashlib
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal

from association.finance.services.payments import record_payment
from association.governance.bodies.signatories import get_signatories
from association.people.models import InterestLink
from cms.core.dated import today
from cms.documents.services import add_version
from demo.cms.site.pages.text import apply_typography
from demo.size import by_size
from demo.training.catalogue_texts import FUNDERS
from demo.utils.dates import without_auto_now_add
from demo.utils.records import update_record
from training.charter.document_kinds import SIGNED_CHARTER
from training.charter.documents import charter_pdf
from training.charter.models import (
    CharterText,
    Funder,
    FundingCharter,
    FundingLine,
    IndependenceThresholds,
)
from training.charter.rules.checksum import compute_checksum
from training.charter.rules.lifecycle import CharterState
from training.charter.services import approval, funding, interests
from training.charter.services import funders as payers
from training.charter.services.content import build_content_to_sign
from training.charter.services.invoicing import invoice_line
from training.charter.services.versions import open_version, update_charter


def create_charters(courses, manager, officer):
    """Create the funders and the charters.

    Args:
        courses: Pairs of (DemoCourse, Course).
        manager: The account that prepares the charters.
        officer: The account that records the funders' signatures.
    """
    text = _adopt_default_text()
    funders = _create_funders(text, officer)
    IndependenceThresholds.objects.create(
        start_on=text.adopted_on,
        decision="Conseil d’administration, décision n° 3",
        course_warning=25,
        course_blocking=40,
        year_warning=15,
        year_blocking=25,
        payer_warning=10,
        payer_blocking=20,
    )
    for spec, course in courses:
        if spec.before or min(spec.days, default=0) < -300:
            for years in range(by_size(small=1, full=2), 0, -1):
                _create_past_charter(course, spec, funders, today().year - years, text, manager)
        _create_current_charter(course, spec, funders, text, manager)


def invoice_a_sponsor():
    """Invoice the largest sum that a company gives this year, and record its payment."""
    lines = FundingLine.objects.filter(
        charter__state=CharterState.PUBLISHED, charter__year=today().year, funder__kind=Funder.Kind.INDUSTRY
    )
    invoice = invoice_line(line=lines.first(), customer_address="5 avenue de l’Exemple\n31000 Toulouse")
    record_payment(invoices=[invoice], amount=invoice.total, received_on=today())


def _adopt_default_text():
    """Return the default charter text, marked as adopted three years ago."""
    text = CharterText.objects.order_by("version").first()
    adopted = today().replace(year=today().year - 3, month=1, day=20)
    update_record(
        text,
        adopted_on=adopted,
        decision=apply_typography("Conseil d’administration du 20 janvier, n° 4"),
    )
    return text


def _create_funders(text, officer):
    created = {}
    for name, kind, products in FUNDERS:
        funder = created[name] = Funder.objects.create(name=name, kind=kind, products=products)
        if funder.must_sign:
            payers.sign_text(
                funder=funder, text=text, signed_on=text.adopted_on + timedelta(days=30),
                signatory="Camille Exemple", capacity="direction générale", user=officer,
            )  # fmt: skip
    return created


def _build_line_values(line, funders, year):
    name, category, amount, purpose = line
    return {
        "funder": funders[name],
        "category": category,
        "amount": Decimal(amount),
        "purpose": apply_typography(purpose),
        "agreement": f"CONV-{year}-{amount}",
        "given_on": date(year, 6, 15),
        "filed_on": date(year, 3, 20),
        "filing": f"Dépôt n° {amount}",
        "status": FundingLine.Status.AGREED,
    }


def _has_industry_funder(lines, funders):
    return any(funders[name].kind == Funder.Kind.INDUSTRY for name, *_ in lines)


def _create_past_charter(course, spec, funders, year, text, manager):
    """Create a past year's charter, signed in March and closed at the end of that year."""
    signed_on = datetime(year, 3, 12, 9, tzinfo=UTC)
    president = next(iter(get_signatories().values()))
    with without_auto_now_add(FundingCharter):
        charter = FundingCharter.objects.create(
            course=course,
            version=course.charters.count() + 1,
            year=year,
            opened_by=manager,
            opened_at=signed_on - timedelta(days=20),
            budget=Decimal(spec.budget),
            nothing_received=not _has_industry_funder(spec.before, funders),
            commitments={
                commitment.sentence: [f"{year}-03-01", str(manager)] for commitment in text.commitments.all()
            },
        )
    for line in spec.before:
        FundingLine.objects.create(charter=charter, **_build_line_values(line, funders, year))
    until = (signed_on + timedelta(days=365)).date()
    if (
        year == today().year - 1
    ):  # Last year's charter must cover the sessions held before this year's, signed today.
        until = max(until, today())
    content = build_content_to_sign(charter) | {
        "reviewed_on": f"{year}-03-10",
        "signature": [president.person.formal_name, president.capacity, f"{year}-03-12"],
        "valid_until": until.isoformat(),
    }
    content_checksum = compute_checksum(content)
    pdf = charter_pdf(content, content_checksum)
    add_version(kind=SIGNED_CHARTER, record=charter, content=pdf)
    charter.text = text
    charter.content = content
    charter.checksum = content_checksum
    charter.document_checksum = hashlib.sha256(pdf).hexdigest()
    charter.signatory = president.person.formal_name
    charter.capacity = president.capacity
    charter.valid_until = until
    charter.sent_at = charter.signed_at = charter.published_at = signed_on
    charter.closed_at = datetime(year, 12, 31, 12, tzinfo=UTC)
    charter.received = {line["reference"]: line["amount"] for line in content["funding"]}
    charter.state = CharterState.CLOSED
    charter.save()


def _create_current_charter(course, spec, funders, text, manager):
    """Create this year's charter and take it to the state given by `spec.fate`."""
    charter = open_version(course=course, year=today().year, user=manager)
    for line in spec.paid:
        funding.add_line(course=course, user=manager, **_build_line_values(line, funders, today().year))
    if spec.fate == "draft":
        return
    charter = funding.declare_budget(
        charter=charter,
        budget=Decimal(spec.budget),
        nothing_received=not _has_industry_funder(spec.paid, funders),
        commitments=[commitment.sentence for commitment in text.commitments.all()],
        user=manager,
    )
    for rank, row in enumerate(charter.interests.all()):
        has_link = bool(spec.link) and rank == 0
        links = [_build_interest_link(spec.link)] if has_link else []
        interests.answer_by_link(interest=row, nothing_to_declare=not has_link, links=links)
        if has_link:
            interests.examine(interest=row, relevance="related", mitigation="announced", user=manager)
    charter = approval.name_signer(
        charter=charter, signer=approval.propose_signer(charter, manager), user=manager
    )
    charter = approval.submit(charter=charter, user=manager)
    seen = approval.get_reading_checksum(charter, build_content_to_sign(charter))
    signed = approval.sign(charter=charter, expected_checksum=seen)
    approval.publish(charter=signed, user=manager)
    if spec.fate == "amended":
        course.title = f"{course.title}, niveau 1"
        course.save()
        update_charter(course=course, user=manager)


def _build_interest_link(company):
    return {
        "company": f"Laboratoires {company}",
        "nature": InterestLink.Nature.SPEAKING,
        "start_on": today() - timedelta(days=400),
        "amount_band": InterestLink.AmountBand.UNDER_1000,
    }
