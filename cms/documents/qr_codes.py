"""QR codes in SVG format, and in PNG format for e-mails."""

from base64 import b64encode
from io import BytesIO


def qr_code_svg(text: str) -> str:
    """Return a QR code as SVG, with error correction level M (about 15% of it may be unreadable)."""
    import qrcode
    from qrcode.image.svg import SvgPathImage

    code = qrcode.QRCode(error_correction=qrcode.constants.ERROR_CORRECT_M, border=2)
    code.add_data(text)
    return code.make_image(image_factory=SvgPathImage).to_string(encoding="unicode")


def qr_code_data_url(text: str) -> str:
    """Return a QR code as a `data:` URL, for the `src` of an image."""
    return f"data:image/svg+xml;base64,{b64encode(qr_code_svg(text).encode()).decode()}"


def qr_code_png(text: str) -> bytes:
    """Return a QR code as a PNG image, because mail programs do not show SVG."""
    import qrcode

    image = BytesIO()
    qrcode.make(text, box_size=8).save(image)
    return image.getvalue()
