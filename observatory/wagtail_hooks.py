"""Registration of the back-office viewsets of the observatory."""

from wagtail import hooks

from observatory import dashboard as dashboard
from observatory.activity.backoffice import alerts
from observatory.audits.backoffice import audits
from observatory.indicators.backoffice.views import indicators
from observatory.lessons.backoffice import lessons
from observatory.reports.backoffice.editions import edition_viewset
from observatory.reports.backoffice.reports import report_viewset
from observatory.sentinels.backoffice.cycles import cycle_screens, difficulties
from observatory.sentinels.backoffice.sentinels import sentinel_viewset
from observatory.submissions.backoffice import collection_viewset
from observatory.uploads.backoffice import extracts


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [
        extracts,
        alerts,
        cycle_screens,
        difficulties,
        sentinel_viewset,
        lessons,
        report_viewset,
        collection_viewset,
        audits,
        indicators,
        edition_viewset,
    ]
