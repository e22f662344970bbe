"""The sector of an organisation, where its identifier or its type settles it."""

#: INSEE keeps the SIREN numbers that start with these digits for legal entities under public law.
PUBLIC_SIREN_PREFIXES = ("1", "2")
#: By code of organisation type. Code de la santé publique: L6141-2 for hospitals, L6161-5 for cancer centres.
SECTOR_BY_TYPE = {
    **dict.fromkeys(("chu", "ch", "hopital-militaire", "ars", "inca"), "public"),
    **dict.fromkeys(("clcc", "espic"), "non_profit"),
    **dict.fromkeys(("clinique", "radiotherapie"), "private"),
}


def deduce_sector(siret: str | None, type_code: str) -> str:
    """Return a value of `Organisation.Sector`. It is "unknown" if nothing settles it: somebody must be asked.

    Another first digit does not prove that a body is private. It only casts doubt on a public type, because
    a few private hospitals are called « centre hospitalier ».
    """
    if siret and siret.startswith(PUBLIC_SIREN_PREFIXES):
        return "public"
    sector = SECTOR_BY_TYPE.get(type_code, "unknown")
    return "unknown" if siret and sector == "public" else sector
