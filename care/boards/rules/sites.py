"""The usual names of tumour sites, and the official code that a board of each site usually has."""

import re
from collections.abc import Collection

from association.records.names import normalize_for_search

#: Site code → (official code in ANS table TRE_R211, pattern of the words that name the site).
SITES = {
    "digestif": ("202", r"dig|digesti\w+|gastro\w*|hepato\w*|foie|colon|rectum|colorectale?|pancreas"),
    "senologie": ("211", r"seins?|seno\w*|mammaires?"),
    "gynecologie": ("207", r"gyn\w*|ovaires?"),
    "urologie": ("215", r"uro\w*|prostate|reins?|vessie"),
    "thorax": ("203", r"thora\w+|poumons?|pneumo\w*|pulmonaires?|bronch\w+"),
    "orl-cmf": ("214", r"orl|cmf|vads|tete (?:et )?cou|maxillo|cervico faciale?"),
    "hematologie": ("205", r"hemato\w*|lymphomes?|leucemies?|myelomes?"),
    "dermatologie": ("210", r"dermato\w*|peau|melanomes?|cutanee?s?"),
    "peau-hors-melanome": ("210", r"carcinomes? cutanes?"),
    "neurologie": ("212", r"neuro(?! ?endo)\w*|cerveau|snc|cerebrales?"),
    "sarcome": ("209", r"sarcomes?|tissus mous"),
    "os": ("209", r"tumeurs osseuses"),
    "thyroide": ("204", r"thyroid\w+"),
    "endocrinien-tne": ("204", r"tne|(?:neuro)?endocrin\w+"),
    "ophtalmologie": ("206", r"ophtalmo\w*|oeil"),
    "pediatrie": ("429", r"(?:onco)?pediatri\w+"),
    "aja": ("429", r"aja"),
    "metastases-osseuses": ("218", r"meta\w* osseuses?"),
    "peritoine": ("216", r"perito\w+"),
    "cancers-rares": ("216", r"rares?"),
    "polyvalente": ("221", r"polyvalente?|generale|generaliste"),
}


def find_site_codes(text: str) -> list[str]:
    """Return the codes of the sites that a text names, such as "urologie" for « RCP Uro »."""
    words = normalize_for_search(text)
    return [site for site, (_, pattern) in SITES.items() if re.search(rf"\b(?:{pattern})\b", words)]


def propose_official_code(site_codes: Collection[str]) -> str:
    """Return the official code of the first of these sites in SITES, or "" if none has one."""
    return next((code for site, (code, _) in SITES.items() if site in site_codes), "")
