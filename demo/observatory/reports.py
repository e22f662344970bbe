"""Published activity reports and a draft, with fictitious texts and accounts."""

from datetime import date, timedelta

from django.core.files.base import ContentFile
from django.db.models import Q
from django.utils import timezone

from association.organisations.models import Organisation
from cms.core.dated import today
from cms.documents import pdf
from cms.site.pages.models import NewsPage
from demo.cms.site.pages.text import apply_typography
from demo.observatory import submissions
from demo.size import by_size, is_full_size
from observatory.indicators.services import store_yearly_values
from observatory.models import Edition, EditionDelivery, FinanceLine, Highlight
from observatory.reports import drafts
from observatory.reports.models import Chapter
from observatory.reports.services.editions import (
    approve_edition,
    freeze_edition,
    get_eligible_resolutions,
    set_published,
)
from observatory.reports.services.reports import attach_annex, open_report, place_chapter

#: The years for which the demo has association data.
YEARS = (2024, 2025, 2026)
TEXTS = {
    "mot": "<p>Où qu’elle vive dans notre région, une personne atteinte d’un cancer doit pouvoir compter sur "
    "les mêmes soins. C’est ce qui réunit nos <b>[[membres.nombre]]</b> membres.</p><p>Cette année encore, "
    "l’essentiel s’est fait dans les équipes : [[groupes.participants]] professionnels ont donné de leur "
    "temps aux groupes, et les RCP ont examiné [[rcp.dossiers]] dossiers.</p><p>Il nous reste à réduire "
    "les délais et à développer les soins de support. Merci à toutes et à tous.</p>",
    "evaluation": "<h3>Nos points forts</h3><p>Le quorum est atteint dans <b>[[rcp.quorum]]</b> des séances."
    "</p><p>Le dispositif d’annonce touche <b>[[annonce.acces]]</b> des nouveaux patients, pour une cible de "
    "[[annonce.acces.cible]].</p><h3>Nos points de vigilance</h3><ul><li>Il faut attendre "
    "[[delai.radiotherapie]] en moyenne pour commencer une radiothérapie.</li><li>Les besoins en soins de "
    "support ne sont évalués que pour [[support.acces]] des nouveaux patients.</li>"
    "<li>Référentiels en attente de révision : "
    "[[referentiels.en_retard]].</li></ul>",
    "perspectives": "<p>Le réseau se donne trois priorités pour l’année qui vient.</p><ol><li><b>Mesurer "
    "l’activité de toutes les RCP</b>, avec chaque 3C.</li><li><b>Réduire les délais</b> d’accès à la "
    "radiothérapie.</li><li><b>Associer les médecins de ville</b> au suivi des patients.</li></ol>",
}
OWN_TITLE = "Avec les patients et leurs associations"
OWN_TEXT = (
    "<p>Des représentants des usagers siègent dans nos instances et relisent les pages destinées aux "
    "patients. Ils nous ont demandé de faire mieux connaître les soins de support.</p>"
)
#: (kind, label, amount in euros for the first year).
ACCOUNTS = [
    ("subvention", "Agence régionale de santé", 1_480_000),
    ("subvention", "Appels à projets", 92_000),
    ("produit", "Cotisations et formations", 64_000),
    ("charge", "Personnel", 1_205_000),
    ("charge", "Dossier communicant", 268_000),
    ("charge", "Locaux, réunions, déplacements", 151_000),
]


def create_reports(staff, coordinator):
    years = by_size(small=YEARS[1:], full=YEARS)
    submissions.create_data_collections(staff, years)
    if is_full_size():  # The small size has no earlier year to draw: the worker computes the rest.
        store_yearly_values()
    for rank, year in enumerate(years):
        report = open_report(year=year, user=staff)
        is_closed = year != YEARS[-1]
        written = {"written_at": timezone.now(), "written_by": coordinator}
        for topic, text in TEXTS.items():
            if is_closed or topic not in ("mot", "evaluation"):
                report.chapters.filter(topic=topic).update(text=apply_typography(text), **written)
        _write_own_chapter(report, written)
        report.chapters.update(owner=coordinator, due_on=None if is_closed else today() + timedelta(days=50))
        report.finances.all().delete()
        FinanceLine.objects.bulk_create(
            FinanceLine(
                report=report,
                sort_order=order,
                kind=kind,
                label=label,
                budget=euros * (100 + 2 * rank) // 100,
                actual=euros * (99 + 2 * rank + order % 2) // 100,
            )
            for order, (kind, label, euros) in enumerate(ACCOUNTS)
        )
        accounts = pdf.compile(
            "cms/documents/tables.typ", {"title": f"Comptes annuels {year}", "about": "", "parts": []}
        )
        attach_annex(
            report=report, title=f"Comptes annuels {year}", file=ContentFile(accounts, f"comptes-{year}.pdf")
        )
        Highlight.objects.bulk_create(
            Highlight(
                year=year,
                topic="information",
                title=page.title,
                on=page.published_on,
            )
            for page in NewsPage.objects.live().filter(published_on__year=year).order_by("published_on")[::4]
        )
        drafts.draft_report(year=year, user=staff)
        if is_closed:
            _publish(year, staff)
    if is_full_size():
        store_yearly_values(Q(code__startswith="finances."))  # The accounts are now known too.


def _write_own_chapter(report, written):
    """Add a chapter to the plan of the first report, which the next ones inherit, and write it."""
    if not report.chapters.filter(title=OWN_TITLE).exists():
        groups = report.chapters.get(topic="groupes")
        place_chapter(chapter=Chapter(report=report), title=OWN_TITLE, after=groups)
    report.chapters.filter(title=OWN_TITLE).update(text=apply_typography(OWN_TEXT), **written)


def _publish(year, staff):
    """Freeze a year's editions three weeks before the general assembly, and publish them just after it.

    The latest report is recorded as sent, without any e-mail.
    """
    vote = (
        get_eligible_resolutions(Edition(year=year))
        .filter(text__contains=f"rapport moral de l’année {year}")
        .first()
    )
    voted_on = timezone.localdate(vote.item.meeting.starts_at) if vote else date(year + 1, 6, 20)
    frozen_on, published_on = (min(voted_on + timedelta(days=days), today()) for days in (-21, 3))
    Chapter.objects.filter(report__year=year).exclude(written_at=None).update(
        written_at=timezone.now() - (today() - frozen_on)
    )
    kind_count = 2 if is_full_size() and year == YEARS[1] else 1
    for kind in Edition.Kind.values[:kind_count]:
        edition = freeze_edition(kind=kind, year=year, accepted=True, on=frozen_on, user=staff)
        is_report = kind == Edition.Kind.REPORT
        if is_report:
            approve_edition(edition=edition, resolution=vote, user=staff)
        set_published(edition=edition, published=True, user=staff)
        Edition.objects.filter(pk=edition.pk).update(published_on=published_on)
        if is_report and year == YEARS[1]:
            EditionDelivery.objects.bulk_create(
                EditionDelivery(
                    edition=edition,
                    to=EditionDelivery.RecipientType.MEMBER,
                    organisation=member,
                    address=f"membre{member.pk}@demo.invalid",
                    is_queued=True,
                    asked_on=published_on,
                    delivered_on=published_on,
                )
                for member in Organisation.objects.members()
            )
