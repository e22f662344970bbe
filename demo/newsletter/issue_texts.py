"""The fictitious content of the two demo newsletters."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Issue:
    """A newsletter issue, sent `days` days ago, that features the latest `news` news items."""

    days: int
    title: str
    preheader: str
    text: str
    news: int = 3


NETWORK = [
    Issue(196, "Un réseau, treize départements", "Qui nous sommes, et qui appeler près de chez vous.",
          "Cette newsletter paraît chaque mois. Elle va droit au but : ce qui change, où le lire, "
"à qui écrire."),
    Issue(165, "Réunions de concertation : ce qui fait gagner du temps", "Une fiche d’une page.",
          "Les secrétariats nous ont dit ce qui leur manque dans les demandes. Nous en avons fait une page."),
    Issue(134, "Les soins de support se rapprochent", "Trois permanences ouvrent ce mois-ci.",
          "Trois membres ouvrent leurs consultations de soins de support aux patients suivis en ville."),
    Issue(104, "Ce que disent les patients", "Une enquête, cinq demandes, nos réponses.",
          "Les représentants d’usagers ont lu les réponses avec nous. Cinq demandes reviennent partout."),
    Issue(73, "Anticancéreux oraux : deux questions à poser", "Une minute au comptoir, et moins d’urgences.",
          "Les pharmaciens du réseau proposent deux questions à poser à chaque renouvellement."),
    Issue(43, "Relire les référentiels, ensemble", "Quatre textes attendent votre avis.",
          "Quatre référentiels sont en relecture. Une heure de votre temps les rend meilleurs."),
    Issue(12, "Votre agenda de la rentrée", "Les dates à retenir, et celles à proposer.",
          "Les groupes de travail reprennent. Vos dates nous aident à ne pas réunir deux fois les mêmes."),
]  # fmt: skip

TRAININGS = [
    Issue(240, "Se former au printemps", "Cinq formations, toutes sans financement exclusif.",
          "Chaque formation publie qui la finance, et pour combien, avant d’ouvrir ses inscriptions.", 1),
    Issue(150, "Se former à l’automne", "Les places partent vite : les dates, et les listes d’attente.",
          "Une place se libère souvent dans la semaine qui précède : inscrivez-vous en liste d’attente.", 1),
    Issue(60, "Se former cet hiver", "Deux nouveautés, dont une à distance.",
          "Les thèmes viennent de vos demandes : dites-nous ce qui manque.", 1),
]  # fmt: skip

NEXT = Issue(
    0, "Ce qui change ce mois-ci", "Deux nouveautés du site, et les rendez-vous des six semaines à venir.",
    "Voici ce que le réseau a publié depuis le dernier numéro, et ce qui vous attend.",
)  # fmt: skip

#: Contacts outside the member organisations: (kind, name, organisation, e-mail address).
CONTACTS = [
    ("press", "Camille Rouch", "La Gazette d’exemple", "redaction@gazette.demo.invalid"),
    ("press", "Sami Delpech", "Radio Exemple", "info@radio.demo.invalid"),
    ("partner", "Lucie Armand", "Société savante d’exemple", "contact@societe.demo.invalid"),
    ("partner", "", "Registre d’exemple", "registre@registre.demo.invalid"),
]
