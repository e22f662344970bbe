"""Independent recomputation of each site-computed figure from back-office exports."""

import csv
from decimal import Decimal
from io import StringIO

from django.db.models import Sum

from association.governance.models import Meeting
from association.membership.models import Signature
from cms.core.dated import today
from cms.site.pages.models import NewsPage
from knowledge.models import GuidelineVersion
from observatory.models import FinanceLine, FortnightTotal, PracticeMeasure
from training.catalogue.models import Course
from training.registration.models import FeedbackAnswer


def parse_number(text):
    return Decimal(text.replace(",", ".") or 0)


class BackOfficeExports:
    """Back-office exports for the current year.

    A figure that no export has is computed from the rows that detail pages show one by one.
    """

    def __init__(self, client):
        self.client = client
        self.year = today().year

    def rows(self, address, dated="", query=None, **equal):
        """Return the rows of an export. `dated` names the column that must fall in the current year."""
        content = self.client.get(f"/admin/{address}/", {"export": "csv"} | (query or {})).getvalue()
        rows = csv.DictReader(StringIO(content.decode("utf-8-sig")), delimiter=";")
        rows = [row for row in rows if not dated or str(self.year) in row[dated]]
        return [row for row in rows if all(row[name] in wanted.split("|") for name, wanted in equal.items())]

    def total(self, rows, column):
        return sum(parse_number(row[column]) for row in rows)

    def members_on(self, day):
        view = self.client.get("/admin/reports/adherents-par-college/", {"le": day}).context["view"]
        return {member.organisation for member in view.comparison.now}

    def moved(self):
        return self.members_on(today()), self.members_on(f"{self.year - 1}-12-31")

    def sittings(self):
        return self.rows("meeting", "Début", Statut="Procès-verbal approuvé|Procès-verbal rédigé|Levée")

    def voters(self):
        meetings = Meeting.objects.filter(starts_at__year=self.year).exclude(closed_at=None)
        voters = [
            participant
            for meeting in meetings
            for participant in meeting.participants.voting().prefetch_related("presences")
        ]
        return sum(bool(participant.presences.all()) for participant in voters), len(voters)

    def attendance(self):
        (row,) = self.rows("groupes/participation", query={"par": "year", "annee": self.year}) or [None]
        present, away = (
            sum(parse_number(row[name]) for name in names) if row else 0
            for names in (("Sur place", "À distance"), ("Excusé", "Absent"))
        )
        return present, present + away

    def trainees(self, column):
        rows = self.rows("reports/bilan-pedagogique", query={"annee": self.year}, Ligne="Total")
        return self.total([row for row in rows if row["Cadre du formulaire"].startswith("F-1")], column)

    def traffic(self, column):
        return self.total(
            self.rows("reports/frequentation", query={"tableau": "mois", "periode": self.year}), column
        )

    def online_guidelines(self):
        return [
            row
            for row in self.rows("referentiels")
            if row["Statut public"] not in ("Jamais publié", "Retiré") and row["Nature"] == "Référentiel"
        ]

    def deployments(self):
        return self.rows("dccdeployment", Avancement="En service|Équipes en formation")

    def industry(self):
        meter = self.client.get("/admin/reports/independance-formation/", {"annee": self.year}).context[
            "whole"
        ]
        return meter.industry, meter.budget

    def sessions(self):
        network_references = {
            course.reference for course in Course.objects.training().filter(provider__is_network=True)
        }
        return [
            row
            for row in self.rows("coursesession", "Début", Statut="Passée")
            if row["Référence de la formation"] in network_references
        ]

    def sum_measure(self, rows, column):
        return rows.aggregate(total=Sum(column))["total"]


def sum_ratings(s):
    ratings = [
        opinion.useful
        for opinion in FeedbackAnswer.objects.filter(stage="hot", session__starts_at__year=s.year)
        if opinion.useful
    ]
    return sum(ratings), len(ratings)


def sum_answers(s):
    cycles = [
        cycle
        for cycle in s.client.get("/admin/cycle/").context["object_list"]
        if cycle.opened_on.year == s.year
    ]
    return sum(cycle.answered_count for cycle in cycles), sum(cycle.asked_count for cycle in cycles)


def sum_finances(s, *kinds):
    return s.sum_measure(FinanceLine.objects.filter(report__year=s.year, kind__in=kinds), "actual")


def sum_measures(s):
    return tuple(
        s.sum_measure(PracticeMeasure.objects.filter(audit__ended_on__year=s.year), name)
        for name in ("compliant_count", "sample")
    )


#: Maps each indicator code to a function of `Screens` that returns its value, or the two terms of its ratio.
OF_THIS_YEAR = {
    "membres.nombre": lambda s: len(s.rows("organisation", Adhésion="Actif")),
    "membres.arrivees": lambda s: len(set.difference(*s.moved())),
    "membres.departs": lambda s: len(set.difference(*reversed(s.moved()))),
    "membres.signatures": lambda s: sum(one.signed_on.year == s.year for one in Signature.objects.all()),
    "membres.cotisations": lambda s: (
        len(s.rows("due", "Année", Statut="Payée")),
        len(
            s.rows("due", "Année", Statut="Payée|En retard|À appeler|Appelée|Payée en partie|Passée en perte")
        ),
    ),
    "instances.seances": lambda s: len(s.sittings()),
    "instances.quorum": lambda s: (
        sum(row["Sans quorum"] == "non" for row in s.sittings()),
        len(s.sittings()),
    ),
    "instances.presence": BackOfficeExports.voters,
    "instances.resolutions": lambda s: len(
        s.rows("resolution", "Date", Statut="Adoptée|Rejetée|Élection proclamée")
    ),
    "equipe.partenaires": lambda s: len(
        {row["Organisation"] for row in s.rows("partnership") if not row["Jusqu’au"]}
    ),
    "groupes.nombre": lambda s: len(s.rows("group", Statut="Actif|Suspendu")),
    "groupes.participants": lambda s: s.total(s.rows("groupes/composition", Catégorie="Total"), "Personnes"),
    "groupes.animateurs": lambda s: len(
        {
            row["Référence de la personne"]
            for row in s.rows("grouprole", query={"on": today()}, Rôle="Animateur")
        }
    ),
    "groupes.reunions": lambda s: len(s.rows("groupmeeting", "Début", Statut="Tenue")),
    "groupes.presence": BackOfficeExports.attendance,
    "rcp.nombre": lambda s: len(s.rows("tumorboard")),
    # Too few boards submit their counts for this ratio to be known.
    "rcp.exhaustivite": lambda s: None,
    "rcp.informatisees": lambda s: (len(s.rows("tumorboard", DCC="oui")), len(s.rows("tumorboard"))),
    "dcc.etablissements": lambda s: len(s.rows("dccdeployment", Avancement="En service")),
    "dcc.comptes": lambda s: s.total(s.deployments(), "Comptes ouverts"),
    "dcc.formes": lambda s: s.total(s.deployments(), "Personnes formées"),
    "annuaires.services": lambda s: sum(
        bool(row["Validée le"]) and row["Statut"] != "Fermée" for row in s.rows("careservice")
    ),
    "referentiels.publies": lambda s: len(s.online_guidelines()),
    "referentiels.valides": lambda s: sum(
        one.validated_on.year == s.year for one in GuidelineVersion.objects.filter(page__family="referentiel")
    ),
    "referentiels.en_retard": lambda s: sum(
        row["Révision dépassée"] == "Oui" for row in s.online_guidelines()
    ),
    "referentiels.avis": lambda s: len(s.rows("avis-referentiels", "Reçu le")),
    "audits.nombre": lambda s: sum(
        one.ended_on.year == s.year for one in s.client.get("/admin/practiceaudit/").context["object_list"]
    ),
    "audits.conformite": sum_measures,
    "essais.ouverts": lambda s: len(s.rows("trial", Recrutement="Ouvert", Publication="Publié")),
    "sentinelles.reponses": sum_answers,
    "sentinelles.difficultes": lambda s: sum(
        "déjà" not in row["Gravité"] and "Résolue" not in row["Gravité"]
        for row in s.rows("difficulty", "Enquête du")
    ),
    "site.visites": lambda s: s.traffic("Visites"),
    "site.telechargements": lambda s: s.traffic("Téléchargements"),
    "site.actualites": lambda s: sum(one.published_on.year == s.year for one in NewsPage.objects.live()),
    "site.medicaments": lambda s: s.total(
        s.rows("reports/fiches-medicament", "Année"), "Fiches en fin d’année"
    ),
    "lettres.numeros": lambda s: len(
        {(row["Newsletter"], row["Numéro"]) for row in s.rows("reports/resultats-lettres", "Date d’envoi")}
    ),
    "formations.sessions": lambda s: len(s.sessions()),
    "formations.apprenants": lambda s: s.trainees("Nombre"),
    "formations.heures": lambda s: s.trainees("Heures"),
    "formations.utilite": sum_ratings,
    "formations.entreprises": BackOfficeExports.industry,
    "finances.produits": lambda s: sum_finances(s, "subvention", "produit"),
    "finances.charges": lambda s: sum_finances(s, "charge"),
}
#: The screens show tumor board activity by fortnight, so these indicators are compared as totals over all
#: years.
OF_ALL_YEARS = {
    "rcp.seances": ("meetings",),
    "rcp.dossiers": ("cases",),
    "rcp.premieres": ("first_presentations",),
    "rcp.par_seance": ("cases", "meetings"),
    "rcp.medecins": ("physicians", "meetings"),
    "rcp.quorum": ("quorums", "meetings"),
    "rcp.enregistres": ("recorded", "cases"),
}


def sum_all_fortnights(columns):
    return tuple(FortnightTotal.objects.delivered().aggregate(total=Sum(name))["total"] for name in columns)
