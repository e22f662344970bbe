"""The names of the public registers that organisations are imported from, as stored in their source.

The public site credits these sources next to the data. A source that staff typed in is not published.
"""

EUROSTAT_REGISTER_NAME = "Eurostat GISCO, Healthcare services in Europe (d’après FINESS)"
FINESS_REGISTER_NAME = "FINESS+, structures (Agence du numérique en santé)"
PUBLIC_REGISTER_NAMES = frozenset({EUROSTAT_REGISTER_NAME, FINESS_REGISTER_NAME})
