"""A survey with its answers, a page in easy French and a page in English."""

from random import Random

from wagtail.contrib.forms.models import FormSubmission

from cms.site.pages.models import FormField, FormPage, StandardPage
from demo.cms.site.pages.text import add_page, apply_typography, build_medical_warning, build_paragraph

EASY_READ = (
    "<h2>Le médecin vous explique</h2><p>Le médecin vous dit le nom de votre maladie.</p>"
    "<p>Il vous explique comment vous soigner.</p><p>Vous pouvez poser toutes vos questions.</p>"
    "<h2>Vous pouvez venir avec quelqu’un</h2><p>Choisissez une personne que vous aimez bien.</p>"
    "<p>Cette personne écoute avec vous.</p>"
    "<h2>Vous n’avez pas tout compris ?</h2><p>C’est normal.</p><p>Demandez à voir une infirmière.</p>"
    "<p>Elle prend le temps de vous expliquer encore.</p>"
)
ENGLISH = (
    "<h2>What we do</h2><p>We bring together the hospitals, clinics and health professionals of Occitanie, "
    "so that everybody with cancer gets the same quality of care, wherever they live.</p>"
    "<p>We write regional guidelines, support tumour boards and train professionals. We do not treat "
    "patients. If you have a medical question, please ask your doctor.</p>"
)
ROLES = ("Médecin", "Infirmier ou infirmière", "Pharmacien ou pharmacienne", "Patient ou proche")
SUBJECTS = ("Les référentiels", "Les formations", "Les annuaires", "Les actualités")


def create_survey_and_versions(author):
    diagnosis = StandardPage.objects.get(slug="apres-l-annonce")
    network = StandardPage.objects.get(slug="le-reseau")
    add_page(
        diagnosis, author, StandardPage, "J’ai un cancer : que va-t-il se passer ?", "facile-a-lire",
        "Cette page explique le premier rendez-vous avec des mots simples.",
        language="falc", original=diagnosis, body=[build_paragraph(EASY_READ), build_medical_warning()],
    )  # fmt: skip
    add_page(
        network, author, StandardPage, "About us", "about-us", "The regional cancer network of Occitanie.",
        language="en", original=network, body=[build_paragraph(ENGLISH)],
    )  # fmt: skip
    survey = add_page(
        network, author, FormPage, "Votre avis sur le site", "votre-avis",
        "Trois questions pour nous aider à l’améliorer.", thank_you_text="Merci de votre avis.",
    )  # fmt: skip
    questions = {
        "Vous êtes": ("radio", ROLES),
        apply_typography("Que venez-vous chercher ?"): ("checkboxes", SUBJECTS),
        "Votre note": ("scale", ()),
    }
    for order, (label, (field_type, choices)) in enumerate(questions.items()):
        FormField.objects.create(
            page=survey, sort_order=order, label=label, field_type=field_type, choices="\n".join(choices)
        )
    random = Random(1)  # noqa: S311 - The answers only need to look varied.
    answers = [
        (random.choices(ROLES, (5, 4, 1, 2))[0], random.sample(SUBJECTS, 2), random.choice("23444555"))
        for _ in range(48)
    ]
    FormSubmission.objects.bulk_create(
        FormSubmission(page=survey, form_data=dict(zip(questions, row, strict=True))) for row in answers
    )
