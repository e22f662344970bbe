"""Draws QR codes as SVG."""

from base64 import b64encode


def qr_code_svg(text):
    """The QR code of a text, as SVG. It can be read with one in seven of its squares hidden."""
    import qrcode
    from qrcode.image.svg import SvgPathImage

    code = qrcode.QRCode(error_correction=qrcode.constants.ERROR_CORRECT_M, border=2)
    code.add_data(text)
    return code.make_image(image_factory=SvgPathImage).to_string(encoding="unicode")


def qr_code_data_url(text):
    """The same as a data: address, for an image of a page."""
    return f"data:image/svg+xml;base64,{b64encode(qr_code_svg(text).encode()).decode()}"
