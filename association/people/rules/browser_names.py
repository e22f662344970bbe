"""Readable browser and operating system names from a User-Agent header."""

#: The order matters: most User-Agent headers also name the browsers they derive from.
BROWSER_NAME_MARKERS = [
    ("Edg", "Edge"),
    ("OPR", "Opera"),
    ("SamsungBrowser", "Samsung Internet"),
    ("Firefox", "Firefox"),
    ("FxiOS", "Firefox"),
    ("Chrome", "Chrome"),
    ("CriOS", "Chrome"),
    ("Safari", "Safari"),
]
OPERATING_SYSTEM_MARKERS = [
    ("iPhone", "iPhone"),
    ("iPad", "iPad"),
    ("Android", "Android"),
    ("Windows", "Windows"),
    ("Mac OS X", "Mac"),
    ("Linux", "Linux"),
]
UNKNOWN_DEVICE = "Appareil inconnu"


def describe_device(user_agent: str) -> str:
    """Return a French label such as "Firefox sur Windows", omitting any part that is not recognised."""
    browser = next((name for token, name in BROWSER_NAME_MARKERS if token in user_agent), "")
    system = next((name for token, name in OPERATING_SYSTEM_MARKERS if token in user_agent), "")
    return " sur ".join(part for part in (browser, system) if part) or UNKNOWN_DEVICE
