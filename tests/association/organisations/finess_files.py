"""Builders of synthetic FINESS+ files, which follow the published schema of its two JSON files.

No entry describes a real facility: every name contains « SYNTHETIQUE » and every value is invented.
"""

import gzip
import json

from stdnum import luhn

DAY = "2026-05-20"


def make_finess(rank, department="31"):
    """Return the FINESS number of the given rank in a department, with its check digit."""
    body = f"{department}{rank:06d}"
    if not body.isdigit():
        return f"{body}0"
    return body + luhn.calc_check_digit(body)


def make_siret(rank):
    """Return a SIRET number with valid SIREN and SIRET check digits; 10,000 ranks share one SIREN."""
    siren = f"9{rank // 10_000:07d}"
    siren += luhn.calc_check_digit(siren)
    body = f"{siren}{rank % 10_000:04d}"
    return body + luhn.calc_check_digit(body)


def build_ege(rank, department="31", **general):
    """Return a site entry of the structures file, in the format published since July 2026."""
    return {
        "informationsGeneralesEGE": {
            "numFinessEge": make_finess(rank, department),
            "egeId": f"SYNTHETIQUE-{rank}",
            "nomEgeCourt": f"CLINIQUE SYNTHETIQUE {rank}",
            "nomEgeLong": f"CLINIQUE SYNTHETIQUE NUMERO {rank}",
            "siret": make_siret(rank),
            "espic": [],
            "dateOuverture": "1999-01-01",
        }
        | general,
        "categorieentiteGeographiqueExercice": "128",
        "etatObjet": "A",
        "adresse": [
            {
                "usageAdresse": "01",
                "codePostal": "75001",
                "cogCommune": "75101",
                "ligneAcheminement": "PARIS",
            },
            {
                "usageAdresse": "03",
                "numeroVoie": "12",
                "typeVoie": "RUE",
                "libelleVoie": "DE L'EXEMPLE",
                "codePostal": f"{department}000",
                "cogCommune": f"{department}555",
                "ligneAcheminement": "VILLE-EXEMPLE",
                "coordonneesGeographique": {"coordonneeX": "1.44400", "coordonneeY": "43.60450"},
            },
        ],
        "contact": [{"telecom": {"telephone": "0561000000", "courriel": "accueil@exemple.invalid"}}],
    }


def build_pmej(rank, *sites, **general):
    """Return a legal entity entry of the structures file."""
    return {
        "informationsGeneralesPMEJ": {
            "numFinessPm": make_finess(rank + 500_000),
            "denominationPm": f"ENTITE SYNTHETIQUE {rank}",
            "siren": "900000000",
        }
        | general,
        "ege": list(sites),
    }


def build_licence(key, code="ME030", modality="MO008", practice="PTS00", **general):
    """Return a legal entity's licence, an item of `activitesAutorisees`."""
    return {
        "caracteristiquesGeneriques": {
            "activiteAeId": key,
            "etatObjet": "A",
            "numAutorisationArhgos": f"76-{key}",
            "dateDebutActiviteAutorisee": "2024-06-01",
        }
        | general,
        "nature": {
            "codeNature": "AMM",
            "caracteristiquesSpecifiques": {
                "typeActiviteAMM": {
                    "activiteAMM": "QA018",
                    "modaliteAMM": modality,
                    "mentionAMM": code,
                    "ptsAMM": practice,
                    "declarationAMM": "DE000",
                }
            },
        },
    }


def build_site_activity(key, events=("010", "012"), **general):
    """Return an activity that a site carries out under a licence, an item of `activitesExercees`."""
    return {
        "caracteristiquesGeneriques": {"identifiantAutorisation": key, "etatObjet": "A"} | general,
        "nature": {"codeNature": "AMM", "caracteristiquesSpecifiques": {}},
        # As in the agency's examples, neither the order nor the time of recording follows the events.
        "evenement": [
            {
                "codeEvenement": code,
                "dateEvenement": f"2024-06-{day:02d}",
                "dateEnregistrement": f"2025-10-{30 - day} 19:37:03",
            }
            for day, code in reversed(list(enumerate(events, start=1)))
        ],
    }


def build_holder(rank, *sites, licences=()):
    """Return a legal entity entry of the activities file.

    Args:
        sites: Pairs of a site's rank and the list of its exercised activities.
    """
    return {
        "numFiness": make_finess(rank + 500_000),
        "activitesAutorisees": list(licences),
        "ege": [
            {"numFinessEge": make_finess(site_rank), "activitesExercees": activities}
            for site_rank, activities in sites
        ],
    }


def build_json_file(*entities, zipped=False, **root):
    content = {"schemaVersion": "SYNTHETIQUE", "generatedAt": f"{DAY}T02:00:00Z", "pmej": entities} | root
    content = json.dumps(content).encode()
    return gzip.compress(content) if zipped else content
