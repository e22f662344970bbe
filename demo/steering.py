"""Fictitious projects, agreements, funders and routines for the management screens."""

from datetime import date, timedelta

from django.core.files.base import ContentFile
from django.utils.text import slugify

from association.governance.models import Body, Resolution
from association.groups.models import GroupRole, WorkingGroup
from association.membership.models import FoundingText, Membership
from association.organisations.models import Organisation
from cms.core.dated import today
from cms.requests.services import record_answer
from cms.site.pages.models import HomePage, NewsIndexPage
from demo.cms.site.pages.text import add_page, apply_typography
from demo.knowledge.drugs import create_document, render_demo_pdf
from newsletter.issues.models import Newsletter
from steering.acknowledgements import services as acknowledgements
from steering.models import (
    Agreement,
    Call,
    FundersPage,
    Project,
    ProjectsPage,
    PublicationSchedule,
    WatchItem,
)

INVENTED = "Démonstration : ce document est inventé."
FUNDER = "Fondation de l’Exemple"
#: (kind, title, summary, [(phase, days from today)], [(step, days from today, whether it is done)]).
PROJECTS = (
    ("projet", "Réunions de concertation à distance",
    "Équiper et former les équipes éloignées des grands centres.",
     [("reflexion", -900), ("projet", -620), ("notification", -400), ("lancement", -300), ("bilan", 180)],
     [("Guide d’organisation", -200, True), ("Douze salles équipées", -10, False), ("Rapport final", 170,
     False)]),
    ("plan", "Une astreinte de pharmacie partagée",
    "Trois membres mettent en commun leurs gardes de fin de semaine.",
     [("lancement", -120)], [("Écrire la procédure d’appel", -60, True), ("Faire le bilan à six mois", 60,
     False)]),
    ("etude", "Délais avant une première consultation", "Mesurer l’attente, département par département.",
     [("lancement", -500), ("termine", -150)], [("Communication au congrès des réseaux", -160, True)]),
    ("evaluation", "Évaluation externe du réseau",
    "L’organisation, la participation des membres, l’effet sur les pratiques.",
     [("lancement", -420), ("bilan", -240)],
     [("Associer davantage les médecins de ville", -90, True), ("Publier les délais de prise en charge", 90,
     False)]),
    ("relecture", "Relecture d’une recommandation nationale",
    "Réunir l’avis de la région sur un projet de texte.",
     [("lancement", -20)], [("Chapitre sur le diagnostic", -5, True), ("Chapitre sur le suivi", 15, False)]),
    ("suivi", "Surveillance alternée après les traitements",
    "Le médecin traitant assure une consultation sur deux.",
     [("lancement", -700)], []),
)  # fmt: skip
RESULTS = {
    "projet": "Huit salles sur douze sont équipées. Cinq RCP se tiennent désormais à distance.",
    "plan": "Chaque pharmacien n’assure plus qu’une garde de fin de semaine sur trois.",
    "etude": "L’attente médiane est de 12 jours. Elle va de 8 à 19 jours selon le département.",
    "evaluation": "L’évaluateur juge le réseau utile à ses membres, et fait deux recommandations.",
}
#: (funder, title, purpose, euros, years from the current one).
GRANTS = (
    ("Agence de santé de l’Exemple", "Fonctionnement du réseau",
     "L’équipe de coordination, les référentiels et le dossier communicant.", 1_240_000, 0),
    ("Institut de l’Exemple", "Accès aux soins de support",
     "L’annuaire des aides et ses dépliants.", 60_000, 0),
    ("Agence de santé de l’Exemple", "Fonctionnement du réseau",
     "L’équipe de coordination, les référentiels et le dossier communicant.", 1_195_000, -1),
)  # fmt: skip
WATCH = (
    ("Une recommandation nationale sur les soins de support", "Institut de l’Exemple", 3),
    ("Un décret modifie les seuils d’activité", "Journal de l’Exemple", 12),
)
#: (heading, text, list items)
AGREEMENT_ARTICLES = (
    ("Article 1. Objet", "Les parties s’associent pour améliorer le parcours des patients de la région.", ()),
    ("Article 2. Suivi", "Un comité se réunit deux fois par an. Le réseau lui remet un bilan écrit.", ()),
    ("Article 3. Fin", "Chaque partie peut se retirer par écrit, avec un préavis de trois mois.", ()),
)
FOUNDING_ARTICLES = (
    ("Article 1. Objet", "Le réseau veille à ce que chacun soit bien soigné, où qu’il habite.", ()),
    (
        "Article 2. Droits des patients",
        "Chaque patient choisit librement son médecin et son établissement.",
        (),
    ),
    (
        "Article 3. Engagements des membres",
        "Chaque membre s’engage à :",
        (
            "présenter les dossiers en réunion de concertation ;",
            "suivre les référentiels, ou dire pourquoi il s’en écarte ;",
            "déclarer ses liens d’intérêts.",
        ),
    ),
)


def days_from_today(days):
    return today() + timedelta(days=days)


def create_steering_records(director, officer):
    add_page(
        HomePage.objects.get(), officer, ProjectsPage, "Projets", "projets",
        "Ce que le réseau mène, étudie et fait évaluer.",
    )  # fmt: skip
    leads = [
        role.person
        for role in GroupRole.objects.active().filter(role="lead").select_related("person").order_by("pk")
    ]
    content = render_demo_pdf("Texte de démonstration", "Démonstration", INVENTED, *AGREEMENT_ARTICLES)
    projects = _create_projects(leads, content)
    _create_agreements(projects["projet"], leads, director, content)
    _create_funders(director, officer, content)
    Call.objects.create(
        title="Innover en cancérologie", funder=FUNDER, closes_on=days_from_today(18), owner=director
    )
    Call.objects.create(
        title="Études en région",
        funder=FUNDER,
        closes_on=days_from_today(-600),
        project=projects["etude"],
        owner=director,
        submitted_on=days_from_today(-604),
        requested_amount=30_000,
        decided_on=days_from_today(-530),
        granted_amount=24_000,
    )
    _create_acknowledgement_round(director)
    PublicationSchedule.objects.create(
        kind="page", page=NewsIndexPage.objects.get(), frequency="fortnightly", owner=officer
    )
    PublicationSchedule.objects.create(
        kind="lettre", newsletter=Newsletter.objects.exclude(cadence="as_needed").first(), owner=officer
    )
    for title, source, days in WATCH:
        WatchItem.objects.create(
            title=title,
            source=source,
            url=f"https://exemple.invalid/{days}",
            published_on=days_from_today(-days),
        )


def _create_projects(leads, content):
    invented = Organisation.objects.filter(
        finess="", pk__in=Membership.objects.values("organisation")
    ).order_by("pk")[:3]
    steered = {"body": Body.objects.get(kind="board"), "group": WorkingGroup.objects.order_by("pk").first()}
    created = {}
    for lead, (kind, title, summary, phases, steps) in zip(leads, PROJECTS, strict=False):
        project = Project.objects.create(
            kind=kind,
            title=apply_typography(title),
            summary=apply_typography(summary),
            results=RESULTS.get(kind, ""),
            lead=lead,
            public=kind != "relecture",
            evaluator="Cabinet de l’Exemple" if kind == "evaluation" else "",
            **(steered if kind == "projet" else {}),
        )
        created[kind] = project
        for name, days in phases:
            project.phases.create(name=name, on=days_from_today(days))
        for person, (what, days, done) in zip(reversed(leads), steps, strict=False):
            project.steps.create(
                title=what,
                responsible=person,
                due_on=days_from_today(days),
                done_on=days_from_today(days) if done else None,
            )
    for member in invented:
        created["plan"].partners.create(organisation=member, contribution="Une garde sur trois")
    for kind, title in (
        ("suivi", "Fiche de suivi à un an, vierge"),
        ("evaluation", "Rapport de l’évaluateur"),
    ):
        created[kind].attachments.create(title=title, file=ContentFile(content, f"{kind}.pdf"), public=True)
    return created


def _create_agreements(project, leads, director, content):
    decision = Resolution.objects.filter(state="adopted").order_by("pk").first()
    for kind, title, start, last, terms in (
        ("label", "Label du réseau", -1000, 95,
        {"other_parties": "Autorités nationale et régionale"}),
        ("subvention", "Subvention des réunions à distance", -400, 330, {"amount": 85_000, "public": True,
        "project": project}),
        ("hebergement", "Hébergement du site", -800, -435, {"other_parties": "Hébergeur du Midi",
        "renews_tacitly": True}),
        ("unite", "Unité de coordination en oncogériatrie", -1500, None,
         {"person": leads[0], "public": True, "purpose": "Un avis pour les patients âgés."}),
        ("reseau", "Réseau de soins palliatifs", -700, 400,
         {"person": leads[1], "public": True,
         "procedure": "Appelez sa permanence en semaine."}),
        ("nomination", "Coordination du réseau", -600, 500,
         {"person": leads[2], "other_parties": "",
         "decided_by": "Le conseil d’administration"}),
        ("partenariat", "Partenariat pour l’information des patients", -200, 900, {"decision": decision}),
    ):  # fmt: skip
        created = Agreement.objects.create(
            kind=kind,
            title=title,
            start_on=days_from_today(start),
            last_on=days_from_today(last) if last else None,
            owner=director,
            **{"other_parties": FUNDER} | terms,
        )
        created.attachments.create(title="Texte signé", file=ContentFile(content, f"{kind}.pdf"))


def _create_funders(director, officer, content):
    add_page(
        HomePage.objects.get(), officer, FundersPage, "Qui nous finance", "qui-nous-finance",
        "Le réseau vit de subventions et des cotisations de ses membres. Voici ses financeurs.",
    )  # fmt: skip
    for funder, title, purpose, amount, years in GRANTS:
        year = today().year + years
        grant = Agreement.objects.create(
            kind="subvention", title=f"{title} en {year}", other_parties=funder, purpose=purpose,
            amount=amount, owner=director,
            start_on=date(year, 1, 1), last_on=date(year, 12, 31), not_renewed=True, public=True,
        )  # fmt: skip
        grant.attachments.create(title="Texte signé", file=ContentFile(content, "subvention.pdf"))


def _create_acknowledgement_round(director):
    for text in FoundingText.objects.filter(document=None):
        content = render_demo_pdf(str(text), "Démonstration", INVENTED, *FOUNDING_ARTICLES)
        text.document = create_document(str(text), slugify(str(text)), content, director)
        text.save(update_fields=["document"])
    rules = FoundingText.objects.get(kind="internal_rules")
    asked = acknowledgements.open_acknowledgement_round(
        text=rules, audience="equipe", group=None, due_on=days_from_today(14), user=director
    )
    for acknowledgement in asked.acknowledgements.all()[:5]:
        record_answer(request=acknowledgement, values={})
