"""Test objects for every observatory URL, with data that only its team may read."""

from datetime import date

from care.models import TumorBoard
from cms.site.pages.models import HomePage
from observatory.activity import rules, services
from observatory.models import (
    Alert,
    Answer,
    Bulletin,
    Chapter,
    Cycle,
    Difficulty,
    Edition,
    EditionDelivery,
    ExcludedPeriod,
    Highlight,
    Lesson,
    ObservatorySettings,
    PracticeAudit,
    Sentinel,
    Submission,
)
from observatory.reports.services.editions import freeze_edition
from observatory.sentinels import services as sentinels_services
from observatory.sentinels.request_kinds import SentinelLink
from tests import factories
from tests.observatory import factories as observatory_factories
from tests.observatory.factories import create_cycle

REPORTED = "signale-par-une-sentinelle"


def populate(canary):
    """Create a bulletin, later counts, an explained alert, a published survey cycle and an open one."""
    observatory_factories.create_page(HomePage.objects.get())
    board = TumorBoard.objects.get()
    last = rules.get_last_ended_fortnight(factories.today())
    observatory_factories.record_fortnights({last - 27: {board: 30}, last - 1: {board: 30}})
    services.publish_bulletin()
    observatory_factories.record_fortnights({last: {board: 31}})
    figures = {"scope": "region", "label": "Toute la région", "observed": 1, "expected": 30}
    Alert.objects.create(fortnight=last - 9, cause="real", explanation=REPORTED, **figures)
    ExcludedPeriod.objects.create(
        settings=ObservatorySettings.load(),
        reason="Panne",
        first_on=date(2021, 1, 4),
        last_on=date(2021, 1, 8),
    )
    Lesson.objects.create(title="Un constat", finding=REPORTED)
    sentinels = [observatory_factories.create_sentinel() for _ in range(3)]
    for opened_on in (date(2026, 1, 5), factories.today()):
        cycle = create_cycle(opened_on)
        for respondent in sentinels:
            observatory_factories.answer_survey(cycle, respondent, chirurgie=2)
        if opened_on < factories.today():
            sentinels_services.publish_synthesis(cycle=cycle, text="Un bloc manque.")
    cycle.answers.create(organisation=factories.OrganisationFactory(), sent_at=factories.now())
    Difficulty.objects.update(text=REPORTED)
    Sentinel.objects.filter(pk=sentinels[2].pk).update(successor_name=REPORTED)
    create_evaluation(factories.today().year - 1)


def create_evaluation(year):
    """Create a submission to fill in, an audit, and a report that was published, sent, then corrected."""
    observatory_factories.create_collection("pps.remis", year=year)
    Submission.objects.update(requested_corrections=REPORTED, address=f"{REPORTED}@exemple.invalid")
    PracticeAudit.objects.create(title="Un audit", method=REPORTED)
    Highlight.objects.create(year=year, topic="qualite", title="Un fait", on=date(year, 5, 4))
    edition = observatory_factories.create_published_report(year)
    EditionDelivery.objects.create(
        edition=edition, to="member", organisation=get_sentinel().organisation, name=REPORTED
    )
    freeze_edition(kind="tableau", year=year, accepted=True)


def get_submission_token():
    return observatory_factories.get_submission_link(Submission.objects.first()).split("/")[-2]


def get_published_edition():
    return Edition.objects.published().get()


def get_sentinel():
    return Sentinel.objects.order_by("pk").first()


def get_sentinel_token():
    return SentinelLink(get_sentinel()).token


def fill_subpath(path):
    """Fill in the parameters of a subpath of the observatory page."""
    row = Cycle.objects.published().get() if "sentinelles" in path else Bulletin.objects.get()
    return path.replace("<int:pk>", str((get_published_edition() if "rapports" in path else row).pk)).replace(
        "<slug:what>", "csv"
    )


URL_PARAMETERS = {
    ("/donnees-a-rendre/", "token"): get_submission_token,
    ("/demander-le-rapport/", "pk"): lambda: get_published_edition().pk,
    ("/admin/collection/rendu/", "pk"): lambda: Submission.objects.first().pk,
    ("/admin/collection/remplir/", "pk"): lambda: Submission.objects.first().pk,
    ("/admin/report/chapitre/", "pk"): lambda: Chapter.objects.first().pk,
    ("/admin/report/plan/", "pk"): lambda: Chapter.objects.first().pk,
    ("/admin/report/fait/", "pk"): lambda: Highlight.objects.get().pk,
    ("/admin/edition/publier/", "pk"): lambda: Edition.objects.get(published_on=None).pk,
    ("/admin/edition/", "kind"): lambda: "rapport",
    ("/admin/edition/", "year"): lambda: get_published_edition().year,
    ("/admin/edition/", "what"): lambda: "envois",
    ("/sentinelle/", "token"): get_sentinel_token,
    ("/admin/cycle/reponse/", "pk"): lambda: Answer.objects.filter(cycle=Cycle.objects.current()).first().pk,
    ("/admin/cycle/corriger/", "pk"): lambda: Cycle.objects.published().get().pk,
    ("/admin/cycle/synthese/", "pk"): lambda: Cycle.objects.current().pk,
    ("/admin/cycle/retirer/", "pk"): lambda: Cycle.objects.published().get().pk,
    ("/admin/sentinel/relais/", "pk"): lambda: Sentinel.objects.exclude(successor_name="").get().pk,
    ("/admin/sentinel/ecarter/", "pk"): lambda: Sentinel.objects.exclude(successor_name="").get().pk,
}
