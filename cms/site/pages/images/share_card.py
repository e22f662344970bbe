"""The preview image of the pages that have no picture: the network's name and logo on its colour."""

from contextlib import suppress
from io import BytesIO
from pathlib import Path
from textwrap import wrap
from zlib import crc32

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from cms.core.absolute_urls import absolute_url
from cms.core.shared_cache import cached
from cms.site.pages.images.image_serving import is_unrestricted_image
from cms.site.pages.models import NetworkSettings
from cms.site.pages.rules import get_colour_tokens

#: The size, in pixels, that LinkedIn and Facebook recommend.
WIDTH = 1200
HEIGHT = 630
#: The height of the lower band, which holds the official label, and the side margins.
BAND_HEIGHT = 190
MARGIN = 80
MAX_LOGO_SIZE = (800, 320)
FONT_PATH = Path(settings.BASE_DIR, "static", "fonts", "atkinson-hyperlegible-next-bold.ttf")


def get_share_card_url(network: NetworkSettings) -> str:
    """Return the image's URL, which changes with its content because social networks never fetch it again."""
    content = (network.name, network.structure_label, network.accent, network.logo_id, network.logo_has_name)
    version = crc32(repr(content).encode())
    return absolute_url(reverse("share_card", query={"v": version}))


@require_safe
@cache_control(public=True, max_age=24 * 3600)
def serve_share_card(request: HttpRequest) -> HttpResponse:
    content = cached("share card", lambda: draw_share_card(NetworkSettings.current()))
    return HttpResponse(content, content_type="image/png")


def get_logo_png(network: NetworkSettings) -> bytes:
    """Return the network's own logo as a small PNG file, or nothing if it has no public logo."""
    from PIL import Image

    output = BytesIO()
    if network.logo and is_unrestricted_image(network.logo):
        with suppress(OSError), network.logo.open_file() as file:  # The file may be missing.
            logo = Image.open(file).convert("RGBA")
            logo.thumbnail(MAX_LOGO_SIZE)
            logo.save(output, "PNG")
    return output.getvalue()


def draw_share_card(network: NetworkSettings) -> bytes:
    """Draw the image as a PNG file."""
    from PIL import Image, ImageDraw, ImageFont

    colour = get_colour_tokens(network.accent)["teal"]
    content = get_logo_png(network)
    logo = Image.open(BytesIO(content)) if content else None
    is_logo_alone = logo is not None and network.logo_has_name
    # A logo is always on white.
    ground, band = ("white", colour) if is_logo_alone else (colour, "white")
    card = Image.new("RGB", (WIDTH, HEIGHT), ground)
    draw = ImageDraw.Draw(card)
    draw.rectangle((0, HEIGHT - BAND_HEIGHT, WIDTH, HEIGHT), band)
    left = MARGIN
    ground_middle = (HEIGHT - BAND_HEIGHT) // 2
    band_middle = HEIGHT - BAND_HEIGHT // 2
    if logo and is_logo_alone:
        card.paste(logo, ((WIDTH - logo.width) // 2, ground_middle - logo.height // 2), logo)
    elif logo:
        logo.thumbnail((320, BAND_HEIGHT - 50))
        card.paste(logo, (left, band_middle - logo.height // 2), logo)
        left += logo.width + MARGIN // 2
    name = "" if is_logo_alone else network.name
    name_size = 60 if len(name) > 50 else 88
    for text, position, size, fill in (
        (name, (MARGIN, ground_middle), name_size, band),
        (network.structure_label, (left, band_middle), 34, ground),
    ):
        characters_per_line = int((WIDTH - MARGIN - position[0]) / (0.55 * size))
        lines = "\n".join(wrap(text, characters_per_line))
        font = ImageFont.truetype(FONT_PATH, size)
        if is_logo_alone:
            draw.multiline_text((WIDTH // 2, position[1]), lines, fill, font, "mm", 14, "center")
        else:
            draw.multiline_text(position, lines, fill, font, "lm", spacing=14)
    output = BytesIO()
    card.save(output, "PNG")
    return output.getvalue()
