"""Reports for auditors: course results, and feedback from trainers and employers."""

from django.utils.formats import localize

from cms.backoffice import reports
from training.catalogue.models import Course
from training.quality.models import AddedProof, PartnerOpinion
from training.quality.results import CourseResults, results_by_course
from training.registration.services.feedback import QUESTIONS_BY_STAGE, Stage

RATING_FIELDS = QUESTIONS_BY_STAGE[Stage.HOT]
RESULTS_HEADINGS = [
    "Formation",
    "Avis",
    "Utile",
    "Objectifs atteints",
    "Accueil",
    "Niveau par objectif (avant et après)",
]
OPINIONS_HEADINGS = ["De la part de", "Session", "Donné le", "Note sur 5", "Suggestions"]


class TableReport(reports.ReportView):
    """A report made of one table, introduced by `about`, a sentence on the source of its figures."""

    template_name = "training/quality/backoffice/table.html"
    about = ""

    def get_context_data(self, **kwargs):
        _, headings, rows = self.get_export_table()
        return super().get_context_data(**kwargs) | {"headings": headings, "rows": rows, "about": self.about}


class ResultsReport(TableReport):
    """The results of every course, with the same figures as its public page."""

    model = AddedProof
    page_title = "Résultats des formations"
    header_icon = "success"
    url_name = "training_results"
    about = (
        "Notes sur 5 de questionnaires anonymes, remplis avant et à la fin des sessions depuis deux ans. "
        "À partir de cinq réponses, elles sont publiées sur la page de la formation."
    )

    def get_export_table(self):
        results = results_by_course()
        rows = [self.row(course, results[course.pk]) for course in Course.objects.filter(pk__in=results)]
        return self.page_title, RESULTS_HEADINGS, rows

    @staticmethod
    def row(course: Course, results: CourseResults) -> list:
        averages = results.averages
        progress = [
            f"{level.objective} : {localize(level.before)} → {localize(level.after)}"
            for level in results.progress
        ]
        marks = [localize(averages[name]) if name in averages else "–" for name in RATING_FIELDS]
        return [course.title, results.number, *marks, "\n".join(progress) or "Moins de cinq réponses"]


class PartnersReport(TableReport):
    model = PartnerOpinion
    page_title = "Avis des intervenants et des employeurs"
    header_icon = "comment"
    url_name = "training_partner_opinions"
    about = "Les intervenants sont interrogés le lendemain d’une session, les employeurs trois mois après."

    def get_export_table(self):
        answered = PartnerOpinion.objects.exclude(answered_at=None)
        rows = [
            [
                f"{opinion.get_source_display()} : {opinion.person or opinion.organisation or 'nom effacé'}",
                str(opinion.session),
                f"{opinion.answered_on:%d/%m/%Y}",
                opinion.mark,
                opinion.comment,
            ]
            for opinion in answered.select_related("person", "organisation", "session__course")
        ]
        return self.page_title, OPINIONS_HEADINGS, rows


reports.register(ResultsReport, "resultats-formations")
reports.register(PartnersReport, "avis-partenaires")
