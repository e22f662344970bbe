"""The whole menu of the back office.

Sections and their subjects are the sidebar. The screens of a subject are the tabs above each of them. Screens
are named by their URL and their permission, so this module imports none of the apps above it.

To add a list, a report, an import or a setting, add a `Screen` to its subject, with the other words that
people may search for. Prefer a tab to a new link: the sidebar has at most 10 entries and 70 links, and 6 and
25 for one role. « Paramètres » is in settings_menu.py.
"""

from cms.backoffice.screens import Screen, Section, Subject, make_import_screen, make_settings_screen
from cms.backoffice.settings_menu import SETTINGS
from cms.core.modules import Module, is_enabled

EDIT_PAGES = "wagtailcore.add_page"
#: The roles that edit the whole site have this permission. Those that edit only the newsletters do not.
EDIT_SITE = "pages.view_theme"


def get_care_label() -> str:
    if is_enabled(Module.DIRECTORIES):
        return "Annuaires et référentiels" if is_enabled(Module.GUIDELINES) else "Annuaires et ressources"
    return "Référentiels" if is_enabled(Module.GUIDELINES) else "Ressources"


SITE = Section(
    "Site",
    "site",
    Subject(
        Screen(
            "Pages",
            "site_pages",
            EDIT_PAGES,
            "arborescence accueil contenu",
            redirects_to="wagtailadmin_explore",
        ),
        Screen("Rubriques", "site_sections:index", EDIT_SITE, "créer sections"),
        Screen("À approuver", "wagtailadmin_reports:workflow_tasks", EDIT_PAGES, "relecture validation"),
        Screen("Suivi des pages", "editorial_follow_up", EDIT_PAGES, "brouillons responsable à relire"),
        Screen("Liens morts", "editorial_links", EDIT_PAGES, "cassés 404"),
        Screen("Redirections", "wagtailredirects:index", "wagtailredirects.change_redirect", "anciennes URL"),
        Screen("Import WordPress", "wordpress:index", "wordpress.add_wordpressimport", "ancien site migrer"),
        Screen("Historique", "wagtailadmin_reports:site_history", EDIT_PAGES, "journal modifications"),
        make_settings_screen("Droits de publication", "editorial.publishingrules", "qui publie relecture"),
    ),
    Subject(
        Screen("Actualités", "news:index", EDIT_SITE, "article news publier communiqué"),
        Screen("Catégories", "news_categories:index", "pages.view_newscategory"),
        Screen("Thèmes", "themes:index", "pages.view_theme", "mots-clés étiquettes"),
    ),
    Subject(
        Screen("Agenda", "events:index", EDIT_SITE, "événement congrès journée"),
        Screen("Événements avec inscription", "training_events", "catalogue.manage_events", "atelier badges"),
    ),
    Subject(
        Screen("Images", "wagtailimages:index", "wagtailimages.add_image", "photo médiathèque"),
        Screen("Images sans description", "editorial_images", "wagtailimages.add_image", "accessibilité"),
    ),
    Subject(
        Screen("Documents", "wagtaildocs:index", "wagtaildocs.add_document", "PDF fichier médiathèque"),
        Screen("Liens publics", "public_links:index", "pages.view_publiclink", "partager non cités"),
    ),
    Screen("Formulaires", "wagtailforms:index", EDIT_SITE, "contact réponses enquête sondage"),
    Subject(
        make_settings_screen(
            "Menu et pied de page", "pages.menuandfootersettings", "navigation réseaux sociaux"
        ),
        make_settings_screen("Apparence", "pages.appearance", "thème logo couleur police"),
        label="Menu et apparence",
    ),
    Subject(
        make_settings_screen("Bandeau d’alerte", "pages.alertbanner", "annonce urgence"),
        Screen("Kit de crise", "crisis:index", "editorial.view_crisis", "cyberattaque épidémie"),
        label="Alerte et crise",
    ),
    Subject(
        Screen("Calendrier éditorial", "publicationschedule:index", "steering.view_publicationschedule"),
        Screen("Veille", "watchitem:index", "steering.view_watchitem"),
    ),
    Subject(
        Screen("Fréquentation", "traffic_report", "traffic.view_pagevisits", "statistiques visites audience"),
        make_settings_screen(
            "Recherche du site", "search.searchsettings", "synonymes abréviations sigles épingler"
        ),
        Screen("Chiffres antérieurs", "historical_figures:index", "traffic.view_historicalfigure"),
        make_import_screen("traffic"),
    ),
)

NEWSLETTERS = Section(
    "Newsletters",
    "mail",
    Screen(
        "Newsletters", "newsletter:index", "issues.view_newsletter", "lettre d’information numéro e-mailing"
    ),
    Subject(
        Screen("Envois", "campaign:index", "sending.view_campaign", "campagne programmer"),
        Screen("Résultats", "newsletter_results", "sending.view_campaign", "statistiques clics rebonds"),
    ),
    Subject(
        Screen("Contacts", "contact:index", "audiences.view_contact", "presse partenaires"),
        Screen(
            "Abonnés et désinscrits",
            "subscriptionpreference:index",
            "audiences.view_subscriptionpreference",
            "inscrits abonnements désabonnés",
        ),
        Screen("Adresses bloquées", "suppression:index", "audiences.view_suppression", "désinscrits rebonds"),
        make_import_screen("contacts"),
    ),
    Subject(
        Screen("Vitesse d’envoi", "ratelimit:index", "sending.view_ratelimit"),
        Screen("Domaine d’envoi", "newsletter_domain", "sending.view_ratelimit", "SPF DKIM DMARC spam"),
        label="Réglages d’envoi",
    ),
)

MEMBERS = Section(
    "Adhérents",
    "group",
    Subject(
        Screen(
            "Organisations",
            "organisation:index",
            "organisations.view_organisation",
            "adhésions adhérents membres représentants titulaire suppléant démission radiation "
            "étiquettes adresses postales publipostage hôpital clinique 3C "
            "établissements autorisés non adhérents sans personne formée",
        ),
        Screen(
            "Par collège et territoire",
            "members_by_territory",
            "membership.view_membership",
            "nombre effectifs",
        ),
        Screen(
            "L’année des adhérents",
            "members_year",
            "membership.view_membership",
            "votre année avec le réseau relevé attestation d’adhésion certificat justificatif ARS",
        ),
        Screen("Collèges", "college:index", "membership.view_college"),
        Screen(
            "Ajouter un adhérent",
            "membership:add",
            "membership.add_membership",
            "nouveau membre",
            is_tab=False,
        ),
        Screen(
            "Ajouter une organisation",
            "organisation:add",
            "organisations.add_organisation",
            "nouvel établissement site non adhérent",
            is_tab=False,
        ),
        Screen(
            "Écrire aux adhérents",
            "organisation:write",
            "membership.change_membership",
            "e-mail message à tous",
            is_tab=False,
        ),
        make_import_screen("memberships"),
        make_import_screen("organisations", "Importer d’autres organisations"),
        make_import_screen("facilities", "Importer depuis FINESS"),
        make_import_screen("finess-activites", "Importer les autorisations"),
        make_settings_screen("Règles d’adhésion", "membership.membershiprules"),
    ),
    Subject(
        Screen(
            "Partenariats",
            "partnership:index",
            "organisations.view_partnership",
            "partenaires cancéropôles réseaux voisins régions limitrophes",
        ),
        Screen("Rattachements aux 3C", "centreattachment:index", "care.view_centreattachment"),
        Screen("Sites associés", "associatedsite:index", "care.view_associatedsite"),
        Screen("Activité déclarée", "declaredactivity:index", "care.view_declaredactivity"),
        Screen("Déploiement du DCC", "dccdeployment:index", "care.view_dccdeployment", "dossier communicant"),
        label="Partenaires et 3C",
    ),
    Subject(
        Screen(
            "Personnes",
            "person:index",
            "people.view_person",
            "professionnels médecins contacts experts compétences",
        ),
        Screen(
            "Questionnaires",
            "questionnaire:index",
            "questionnaires.view_questionnaire",
            "poser des questions enquête recensement sondage",
        ),
        make_import_screen("people"),
        Screen("Demandes en cours", "requests:index", "people.view_person", "relancer réponses attendues"),
    ),
    Subject(
        Screen("Cotisations", "due:index", "membership.view_due", "appel paiement impayés relance reçu"),
        Screen("Tarifs", "duesrate:index", "membership.view_duesrate", "montants des cotisations barème"),
        make_settings_screen("Droit de vote", "membership.duessettings", "retard de cotisation"),
    ),
    Subject(
        Screen(
            "Factures",
            "invoice:index",
            "finance.view_invoice",
            "impayés relance avoir appel duplicata comptabilité facture libre stand sponsor",
        ),
        Screen("Paiements", "payment:index", "finance.view_payment", "reçu remboursement trop-perçu"),
        Screen(
            "Rapprochement bancaire",
            "bankline:reconciliation",
            "finance.manage_bankline",
            "banque relevé virements encaissements OFX CAMT CFONB chèque impayé rejet frais",
        ),
        Screen("Export comptable", "finance_journal", "finance.audit_invoice", "journal FEC écritures"),
        Screen(
            "Clôture",
            "finance_closing",
            "finance.audit_invoice",
            "balance âgée clôturer exercice fin d’année débiteurs créances produits constatés d’avance",
        ),
        Screen("Chorus Pro", "invoice:chorus", "finance.manage_invoice", "déposer hôpital public Factur-X"),
        make_settings_screen("Réglages", "finance.financesettings", "IBAN RIB banque comment payer TVA"),
        label="Factures et paiements",
    ),
    Subject(
        Screen("Candidatures", "application:index", "membership.view_application", "demande d’adhésion"),
        Screen("Textes fondateurs", "foundingtext:index", "membership.view_foundingtext", "statuts charte"),
        Screen("Campagnes de signature", "signaturecampaign:index", "membership.view_signaturecampaign"),
    ),
    Subject(
        Screen("Modifications proposées", "changeproposal:index", "membership.view_changeproposal"),
        Screen(
            "Confirmations annuelles", "confirmationcampaign:index", "membership.view_confirmationcampaign"
        ),
        Screen("Réponses des adhérents", "confirmation:index", "membership.view_confirmation"),
        label="Mises à jour des fiches",
    ),
    Screen("Doublons", "merging", "people.merge_person", "fusionner"),
)

ASSOCIATION = Section(
    "Vie associative",
    "clipboard-list",
    Subject(
        Screen(
            "Groupes de travail",
            "group:index",
            "groups.view_workinggroup",
            "commission unité hébergée sous-réseau UCOG pathologistes",
        ),
        Screen("Membres des groupes", "grouprole:index", "groups.view_grouprole", "rôles animateur"),
        Screen("Composition", "groups_composition", "groups.view_workinggroup"),
        make_import_screen("group-roles"),
    ),
    Subject(
        Screen("Réunions des groupes", "groupmeeting:index", "groups.view_groupmeeting", "compte rendu"),
        Screen("Participation", "groups_participation", "groups.report_workinggroup", "présences"),
    ),
    Screen(
        "Assemblées et séances",
        "meeting:index",
        "governance.view_meeting",
        "assemblée générale AG conseil d’administration CA bureau convocation procès-verbal PV "
        "consultation écrite procuration pouvoirs quorum",
    ),
    Subject(
        Screen("Décisions", "resolution:index", "governance.view_resolution", "votes résolutions"),
        Screen("Registre des délibérations", "register:index", "governance.view_registerentry"),
        Screen("Prises de connaissance", "acknowledgementround:index", "steering.view_acknowledgementround"),
    ),
    Subject(
        Screen(
            "Instances",
            "body:index",
            "governance.view_body",
            "gouvernance conseil bureau sièges unité de coordination opérationnelle",
        ),
        Screen("Mandats", "mandate:index", "governance.view_mandate", "élus administrateurs président"),
        Screen("Règles", "ruleset:index", "governance.view_ruleset", "statuts quorum majorité pouvoirs"),
        Screen(
            "Préfecture",
            "prefecturedeclaration:index",
            "governance.view_prefecturedeclaration",
            "déclaration dirigeants récépissé greffe Cerfa",
        ),
        label="Instances et mandats",
    ),
    Screen(
        "Déclarations d’intérêts", "declarations", "people.view_interestdeclaration", "DPI liens conflits"
    ),
)

TRAINING = Section(
    "Formations",
    "openquote",
    Subject(
        Screen("Formations", "course:index", "catalogue.view_course", "webinaire programme DPC"),
        Screen("Publier", "course:publish", "catalogue.add_course", "webinaire événement conférence"),
        Screen("Besoins", "trainingneed:index", "catalogue.view_trainingneed"),
        Screen("Besoins et offre", "training_adequacy", "catalogue.view_trainingneed"),
        Screen("Organismes de formation", "trainingprovider:index", "catalogue.view_trainingprovider"),
        label="Catalogue",
        listed_for="catalogue.change_course",
    ),
    Subject(
        Screen("Sessions", "coursesession:index", "catalogue.view_coursesession", "dates émargement"),
        Screen("Devis et conventions", "billingdocument:index", "billing.view_billingdocument"),
        listed_for="catalogue.change_coursesession",
    ),
    Subject(
        Screen(
            "Inscriptions", "registration:index", "registration.view_registration", "participants attestation"
        ),
        Screen("Aménagements", "training_needs", "registration.view_registration", "handicap"),
        Screen(
            "Conditions d’inscription", "signupterms:index", "registration.view_signupterms", "CGV annulation"
        ),
        make_import_screen("registrations"),
    ),
    Subject(
        Screen("Intervenants", "trainer:index", "catalogue.view_trainer", "formateurs"),
        Screen("CV et diplômes", "trainerdocument:index", "quality.view_trainerdocument", "justificatifs"),
    ),
    Subject(
        Screen("Dossiers de financement", "fundingcharter:index", "charter.view_fundingcharter"),
        Screen("Financeurs", "funder:index", "charter.view_funder", "laboratoires industriels sponsors"),
        Screen("Indépendance", "training_independence", "charter.view_fundingcharter"),
        Screen("Texte de la charte", "chartertext:index", "charter.view_chartertext"),
        Screen(
            "Seuils d’indépendance", "independencethresholds:index", "charter.view_independencethresholds"
        ),
        Screen("Seuils légaux", "legalfigure:index", "charter.view_legalfigure"),
        label="Financements",
    ),
    Subject(
        Screen("Qualiopi", "training_quality", "quality.view_addedproof", "qualité audit certification"),
        Screen("Preuves ajoutées", "addedproof:index", "quality.view_addedproof"),
        Screen("Réclamations", "complaint:index", "quality.view_complaint"),
        Screen("Améliorations", "improvement:index", "quality.view_improvement"),
        Screen("Documents d’accueil", "welcomedocument:index", "quality.view_welcomedocument", "livret"),
    ),
    Subject(
        Screen("Bilan pédagogique et financier", "training_yearly", "registration.view_registration", "BPF"),
        Screen("Résultats", "training_results", "quality.view_addedproof", "satisfaction évaluations"),
        Screen(
            "Avis des intervenants et employeurs", "training_partner_opinions", "quality.view_partneropinion"
        ),
        label="Bilans et avis",
    ),
)

CARE = Section(
    get_care_label,
    "doc-full",
    Subject(
        Screen(
            "RCP", "tumorboard:index", "care.view_tumorboard", "réunion de concertation pluridisciplinaire"
        ),
        Screen("Secrétaires de RCP", "directorycontact:index", "care.view_directorycontact"),
        Screen("Codes et quorums", "boardcode:index", "care.view_boardcode"),
        make_import_screen("boards"),
    ),
    Subject(
        Screen("Offres de soins", "careservice:index", "care.view_careservice", "soins de support annuaire"),
        Screen(
            "Essais cliniques", "trial:index", "care.view_trial", "recherche études registre ClinicalTrials"
        ),
        make_import_screen("services"),
        make_import_screen("trials", "Importer des essais"),
        label="Offres de soins et essais",
    ),
    Subject(
        Screen("Annuaires à compléter", "care_gaps", "care.view_tumorboard"),
        Screen("Erreurs signalées", "errorreport:index", "care.view_errorreport"),
        Screen("Lots de validation", "validationbatch:index", "care.view_validationbatch", "ARS"),
        make_settings_screen("Réglages", "care.directorysettings"),
        label="Suivi des annuaires",
    ),
    Subject(
        Screen("Demandes et besoins", "regionalneed:index", "care.view_regionalneed"),
        Screen("Besoins de la région", "care_coverage", "care.view_regionalneed", "couverture"),
    ),
    Subject(
        Screen("Référentiels", "guideline:index", "knowledge.view_guidelinelifecycle", "recommandations"),
        Screen("Avis des lecteurs", "guidelinefeedback:index", "knowledge.view_guidelinefeedback"),
        listed_for="knowledge.submit_guidelinelifecycle",
    ),
    Subject(
        Screen("Médicaments", "drugs:index", "knowledge.view_drug", "fiches anticancéreux oraux"),
        Screen("Fiches par année", "knowledge_drug_sheets_by_year", "knowledge.view_drug"),
    ),
    Subject(
        Screen(
            "Bibliothèque",
            "resources:index",
            "knowledge.view_resource",
            "ressources outils brochures publications scientifiques articles",
        ),
        Screen("Versions de documents", "document_versions:index", "knowledge.view_documentversion"),
    ),
    Subject(
        Screen("Nouveautés des autres réseaux", "shareditem:index", "knowledge.view_shareditem"),
        Screen("Réseaux suivis", "othernetwork:index", "knowledge.view_othernetwork"),
        label="Autres réseaux",
    ),
)

OBSERVATORY = Section(
    "Observatoire",
    "crosshairs",
    Subject(
        Screen(
            "Tableau de bord", "observatory_dashboard", "observatory.view_indicator", "chiffres évaluation"
        ),
        Screen("Indicateurs", "indicator:index", "observatory.view_indicator", "INCa"),
        make_settings_screen("Réglages", "observatory.observatorysettings", "seuils périodes exclues"),
    ),
    Subject(
        Screen("Activité des RCP", "observatory_activity", "observatory.view_extract", "comparer périodes"),
        Screen("Alertes", "alert:index", "observatory.view_alert"),
        Screen("Imports d’activité", "extract:index", "observatory.view_extract", "transmettre"),
        Screen("Qualité des données", "observatory_quality", "observatory.view_extract"),
    ),
    Subject(
        Screen("Enquêtes sentinelles", "cycle:index", "observatory.view_cycle"),
        Screen("Difficultés signalées", "difficulty:index", "observatory.view_difficulty"),
        Screen("Sentinelles", "sentinel:index", "observatory.view_sentinel", "structures sans sentinelle"),
    ),
    Screen(
        "Collectes",
        "collection:index",
        "observatory.view_collection",
        "données rapports des 3C questionnaire bilan évaluation des RCP coordonnateurs",
    ),
    Screen(
        "Rapports d’activité",
        "report:index",
        "observatory.view_report",
        "rapport annuel ARS INCa budget comptes financement",
    ),
)

PROJECTS = Section(
    "Projets",
    "tasks",
    Subject(
        Screen(
            "Projets, plans et études",
            "project:index",
            "steering.view_project",
            "pilotage relectures nationales correspondants",
        ),
        Screen("Appels à projets", "call:index", "steering.view_call"),
    ),
    Subject(
        Screen("Audits de pratiques", "practiceaudit:index", "observatory.view_practiceaudit"),
        Screen("Retours d’expérience", "lesson:index", "observatory.view_lesson", "RETEX"),
        label="Audits et retours d’expérience",
    ),
    Screen("Conventions", "agreement:index", "steering.view_agreement", "contrat CPOM label subvention"),
)

HELP = Section(
    "Aide",
    "help",
    Screen("Mode d’emploi", "help:index", "wagtailadmin.access_admin", "manuel guide documentation"),
    Screen("Nouveautés", "whats_new", "wagtailadmin.access_admin", "version changements"),
)

SECTIONS = (SITE, NEWSLETTERS, MEMBERS, ASSOCIATION, TRAINING, CARE, OBSERVATORY, PROJECTS, SETTINGS, HELP)
