"""The fixed dates of the demo's history. None depends on the day of loading."""

from datetime import date

#: The Occitanie network was formed from Oncomip and OncoLR on this day.
FOUNDING = date(2018, 1, 1)

#: Meetings of the board of directors, invented: three a year.
BOARD_MEETINGS = [
    *(date(2018, 3, 16), date(2018, 6, 22), date(2018, 12, 14)),
    *(date(2019, 3, 15), date(2019, 6, 21), date(2019, 12, 13)),
    *(date(2020, 3, 13), date(2020, 6, 26), date(2020, 12, 11)),
    *(date(2021, 3, 12), date(2021, 6, 25), date(2021, 12, 10)),
    *(date(2022, 3, 11), date(2022, 6, 17), date(2022, 12, 9)),
    *(date(2023, 3, 17), date(2023, 6, 23), date(2023, 12, 15)),
    *(date(2024, 3, 15), date(2024, 6, 21), date(2024, 12, 13)),
    *(date(2025, 3, 14), date(2025, 6, 20), date(2025, 12, 12)),
    *(date(2026, 3, 13), date(2026, 6, 19)),
]

#: Versions of the founding agreement and of the charter: (version, adopted on, adopted by).
AGREEMENTS = [
    ("1", FOUNDING, "Assemblée générale constitutive"),
    ("2", date(2022, 6, 17), "Assemblée générale du 17 juin 2022, résolution n° 5"),
]
CHARTERS = [
    ("1", FOUNDING, "Assemblée générale constitutive"),
    ("2", date(2023, 6, 23), "Assemblée générale du 23 juin 2023, résolution n° 4"),
]

#: The latest charter, for which a signature campaign is open.
NEW_CHARTER = ("3", date(2026, 6, 19), "Assemblée générale du 19 juin 2026, résolution n° 6")

#: The yearly assemblies. A third of the board is elected at each, for three years.
ASSEMBLIES = [
    *(FOUNDING, date(2019, 6, 21), date(2020, 6, 26), date(2021, 6, 25), date(2022, 6, 17)),
    *(date(2023, 6, 23), date(2024, 6, 20), date(2025, 6, 20), date(2026, 6, 19)),
]
#: The first call of the 2024 assembly, which had no quorum.
WITHOUT_QUORUM = date(2024, 6, 4)
#: Autumn board meetings, at which no member is admitted.
AUTUMN_BOARDS = [date(2025, 9, 26), date(2026, 9, 25)]
