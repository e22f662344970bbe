"""Small files for tests, whose name may not match their content."""

import io
import struct
import zipfile
import zlib

HTML = b"<!doctype html><html><body><script>alert(document.cookie)</script></body></html>"
SVG = b'<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><script>alert(1)</script></svg>'
PDF = b"%PDF-1.7\n1 0 obj <</Type /Catalog>> endobj\n%%EOF\n"
MP4 = b"\x00\x00\x00\x18ftypmp42\x00\x00\x00\x00mp42isom" + bytes(range(256)) * 40
WEBM = b"\x1a\x45\xdf\xa3\x9f\x42\x86\x81\x01\x42\x82\x84webm" + bytes(100)
CALENDAR = b"BEGIN:VCALENDAR\r\nVERSION:2.0\r\nEND:VCALENDAR\r\n"
SUBTITLES = "WEBVTT\n\n00:00.000 --> 00:02.000\nBonjour à tous.\n".encode()
CSV_TEXT = "nom;ville\nClaire;Évry\n"


def make_zip(*names, mimetype=None):
    """Return a zip file that contains entries with these names."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as zip_file:
        if mimetype:
            zip_file.writestr("mimetype", mimetype)
        for name in names:
            zip_file.writestr(name, "x")
    return buffer.getvalue()


def make_zip_bomb(name, method, *others):
    """Return a zip bomb: the named entry declares 40 bytes and expands to 50 MB."""
    buffer = io.BytesIO()
    part = zipfile.ZipInfo(name)
    part.compress_type = method
    with zipfile.ZipFile(buffer, "w") as zip_file:
        with zip_file.open(part, "w") as content:
            for _ in range(50):
                content.write(bytes(1_000_000))
        for other in others:
            zip_file.writestr(other, "x")
        part.file_size = 40
    return buffer.getvalue()


DOCX = make_zip("[Content_Types].xml", "word/document.xml")
DOCX_WITH_MACROS = make_zip("[Content_Types].xml", "word/document.xml", "word/vbaProject.bin")
XLSX = make_zip("[Content_Types].xml", "xl/workbook.xml")
PPTX = make_zip("[Content_Types].xml", "ppt/presentation.xml")
ODT = make_zip("content.xml", mimetype="application/vnd.oasis.opendocument.text")
ODS = make_zip("content.xml", mimetype="application/vnd.oasis.opendocument.spreadsheet")


def make_png_with_declared_size(width, height):
    """Return a tiny PNG file whose header declares the given size, in pixels."""

    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    header = struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0)
    parts = (chunk(b"IHDR", header), chunk(b"IDAT", zlib.compress(bytes(100))), chunk(b"IEND", b""))
    return b"\x89PNG\r\n\x1a\n" + b"".join(parts)
