"""The kinds of e-mail that the observatory sends."""

from cms.mail import kinds

kinds.register("observatory.delivery", "Activité des RCP à transmettre")
kinds.register("observatory.late", "Activité des RCP non transmise")
kinds.register("observatory.alerts", "Alerte sur l’activité des RCP")
kinds.register("observatory.forward", "Transmission à l’ARS ou à l’INCa")
kinds.register("observatory.welcome", "Nomination d’une sentinelle")
kinds.register(
    "observatory.ask",
    "Demande à une sentinelle",
    resend_advice="Appelez la sentinelle et saisissez sa réponse.",
)
kinds.register("observatory.severe", "Difficulté grave signalée", permission="observatory.view_difficulty")
kinds.register("observatory.calls", "Sentinelles à appeler")
kinds.register("observatory.synthesis", "Synthèse des sentinelles à publier")
kinds.register("observatory.published", "Synthèse des sentinelles publiée")
kinds.register("observatory.left", "Départ d’une sentinelle")
kinds.register("observatory.lesson", "Action issue d’un retour d’expérience")
kinds.register(
    "observatory.submission",
    "Données à transmettre",
    resend_advice="Relancez la structure depuis la collecte.",
)
kinds.register("observatory.chapter", "Chapitre du rapport d’activité à écrire")
kinds.register(
    "observatory.edition",
    "Rapport d’activité ou tableau de bord",
    resend_advice="Le document est aussi sur le site.",
)
kinds.register("observatory.requested", "Rapport demandé sur le site", has_unverified_recipient=True)
