"""An invented WordPress site, written as WordPress 6 exports it (WXR 1.2), and the archive of its uploads."""

import zipfile
from io import BytesIO

from django.core.files.base import ContentFile

from tests.images import make_png

SITE = "https://www.onco-exemple.invalid"
UPLOADS = f"{SITE}/wp-content/uploads"
PDF = b"%PDF-1.4 exemple"

GUTENBERG = f"""<!-- wp:paragraph -->
<p>Le <strong>référentiel</strong> est à jour. Voir <a href="{SITE}/reseau/histoire/">notre histoire</a>.</p>
<!-- /wp:paragraph -->

<!-- wp:image {{"id":20,"sizeSlug":"large"}} -->
<figure class="wp-block-image size-large"><img src="{UPLOADS}/2024/03/equipe-1024x683.png" alt=""
class="wp-image-20"/><figcaption class="wp-element-caption">À Albi</figcaption></figure>
<!-- /wp:image -->

<!-- wp:file {{"id":21}} -->
<div class="wp-block-file"><a href="{UPLOADS}/2024/03/referentiel-sein-2024.pdf">Référentiel sein</a><a
href="{UPLOADS}/2024/03/referentiel-sein-2024.pdf" download>Télécharger</a></div>
<!-- /wp:file -->

<!-- wp:table -->
<figure class="wp-block-table"><table><tbody><tr><td>Examen</td><td>Seuil</td></tr>
<tr><td>Plaquettes</td><td>100 × 10<sup>9</sup>/L</td></tr></tbody></table></figure>
<!-- /wp:table -->

<!-- wp:latest-posts {{"postsToShow":3}} /-->"""

CLASSIC = f"""La journée a réuni 200 personnes.
Merci à tous [sic] !

[caption id="attachment_20" align="alignleft" width="300"]<a href="{UPLOADS}/2024/03/equipe.png"><img
src="{UPLOADS}/2024/03/equipe-300x200.png" alt="La salle" /></a> Une salle comble[/caption]

Lire <a href="/?p=10">l’article</a> et <a href="{UPLOADS}/ftp/programmé.pdf">le programme</a>.

[gallery ids="20"]

https://www.youtube.com/watch?v=exemple"""

PLUGIN = 'Demandez nos fiches : [contact-form-7 id="5" title="Inscription"]'


def make_item(
    number, title, path, content="", *, kind="post", status="publish", parent=0, password="", extra=""
):
    """Return an <item>. `path` is its permalink, without the host."""
    slug = "" if "?" in path else path.strip("/").rpartition("/")[2]
    return f"""<item>
    <title><![CDATA[{title}]]></title>
    <link>{SITE}{path}</link>
    <pubDate>Tue, 12 Mar 2024 08:30:00 +0000</pubDate>
    <dc:creator><![CDATA[redaction]]></dc:creator>
    <guid isPermaLink="false">{SITE}/?p={number}</guid>
    <description></description>
    <content:encoded><![CDATA[{content}]]></content:encoded>
    <excerpt:encoded><![CDATA[]]></excerpt:encoded>
    <wp:post_id>{number}</wp:post_id>
    <wp:post_date><![CDATA[2024-03-12 09:30:00]]></wp:post_date>
    <wp:post_date_gmt><![CDATA[2024-03-12 08:30:00]]></wp:post_date_gmt>
    <wp:post_modified><![CDATA[2024-03-12 10:00:00]]></wp:post_modified>
    <wp:comment_status><![CDATA[closed]]></wp:comment_status>
    <wp:post_name><![CDATA[{slug}]]></wp:post_name>
    <wp:status><![CDATA[{status}]]></wp:status>
    <wp:post_parent>{parent}</wp:post_parent>
    <wp:menu_order>0</wp:menu_order>
    <wp:post_type><![CDATA[{kind}]]></wp:post_type>
    <wp:post_password><![CDATA[{password}]]></wp:post_password>
    <wp:is_sticky>0</wp:is_sticky>
    {extra}</item>"""


def make_meta(key, value):
    return (
        f"<wp:postmeta><wp:meta_key>{key}</wp:meta_key><wp:meta_value>{value}</wp:meta_value></wp:postmeta>"
    )


def make_attachment(number, path, extra=""):
    name = path.rpartition("/")[2].partition(".")[0]
    extra += f"<wp:attachment_url>{UPLOADS}/{path}</wp:attachment_url>{make_meta('_wp_attached_file', path)}"
    return make_item(number, name, f"/{name}/", kind="attachment", status="inherit", extra=extra)


def make_menu_item(number, title="", *, page=0, url="", parent=0, menu="Menu principal"):
    """Return a menu item that leads to the post numbered `page`, or else to a URL."""
    meta = {
        "type": "post_type" if page else "custom",
        "object_id": page,
        "url": url,
        "menu_item_parent": parent,
    }
    extra = "".join(make_meta(f"_menu_item_{key}", value) for key, value in meta.items())
    extra += f'<category domain="nav_menu" nicename="menu">{menu}</category>'
    return make_item(number, title, f"/?p={number}", kind="nav_menu_item", extra=extra)


def make_export(items):
    text = f"""<?xml version="1.0" encoding="UTF-8" ?>
<!-- generator="WordPress/6.5.2" created="2024-06-01 08:00" -->
<rss version="2.0" xmlns:excerpt="http://wordpress.org/export/1.2/excerpt/"
    xmlns:content="http://purl.org/rss/1.0/modules/content/" xmlns:wfw="http://wellformedweb.org/CommentAPI/"
    xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:wp="http://wordpress.org/export/1.2/">
<channel>
    <title>Onco-Exemple</title>
    <link>{SITE}</link>
    <wp:wxr_version>1.2</wp:wxr_version>
    <wp:base_site_url>{SITE}</wp:base_site_url>
    <wp:base_blog_url>{SITE}</wp:base_blog_url>
    <wp:category><wp:term_id>3</wp:term_id><wp:category_nicename>sein</wp:category_nicename>
        <wp:category_parent>cancers</wp:category_parent><wp:cat_name>Sein</wp:cat_name></wp:category>
    {"".join(items)}
</channel>
</rss>"""
    return ContentFile(text.encode(), "export.xml")


def make_archive(files):
    with zipfile.ZipFile(content := BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for path, data in files.items():
            archive.writestr(f"uploads/{path}", data)
    return ContentFile(content.getvalue(), "uploads.zip")


def make_site_files():
    """Return the export and the archive of a small site that has one of everything."""
    category = '<category domain="category" nicename="sein"><![CDATA[Sein]]></category>'
    details = category + make_meta("_thumbnail_id", 20) + make_meta("_wp_old_slug", "ancien-nom")
    private_link = f'<a href="{UPLOADS}/2024/03/budget.pdf">Budget</a>'
    event = make_meta("_EventStartDate", "2024-06-13 09:00:00") + make_meta(
        "_EventEndDate", "2024-06-13 17:30:00"
    )
    event += make_meta("_EventVenueID", 19) + make_meta("_EventCost", 40) + make_meta("_EventOrganizerID", 27)
    items = [
        make_item(10, "Sein &amp; ovaire", "/2024/03/sein/", GUTENBERG, extra=details),
        make_item(11, "Journée régionale", "/2024/03/journee/", CLASSIC),
        make_item(12, "Projet", "/?p=12", private_link, status="draft"),
        make_item(13, "Bureau", "/bureau/", "Privé", kind="page", status="private"),
        make_item(14, "Histoire", "/reseau/histoire/", "Depuis 1999.", kind="page", parent=15),
        make_item(15, "Réseau", "/reseau/", "Qui nous sommes.", kind="page"),
        make_item(16, "Anciennes mentions", "/mentions-legales/", "Éditeur.", kind="page"),
        make_item(17, "Protégé", "/2024/03/protege/", "Réservé", password="essai"),
        make_item(18, "Congrès", "/evenement/congres/", kind="tribe_events", extra=event),
        make_item(19, "Halle", "/lieu/halle/", kind="tribe_venue", extra=make_meta("_VenueCity", "Albi")),
        make_item(25, "Essai clinique", "/essais/un/", kind="essai"),
        make_item(27, "La Ligue", "/organisateur/ligue/", kind="tribe_organizer"),
        make_item(28, "Fiches", "/fiches/", PLUGIN, kind="page"),
        make_item(26, "Blog", "/blog/", kind="page"),
        make_menu_item(30, "Nous connaître", url="#"),
        make_menu_item(31, page=14, parent=30),
        make_menu_item(32, "Partenaire", url="https://partenaire.invalid/", parent=31),
        make_menu_item(33, page=13, parent=30),
        make_menu_item(37, page=28, parent=30),
        make_menu_item(34, page=26),
        make_menu_item(35, "Agenda", url=f"{SITE}/evenements/"),
        make_menu_item(36, page=15, menu="Pied de page"),
        make_attachment(20, "2024/03/equipe.png", make_meta("_wp_attachment_image_alt", "L’équipe")),
        make_attachment(21, "2024/03/referentiel-sein-2024.pdf"),
        make_attachment(22, "2024/03/budget.pdf"),
        make_attachment(23, "2024/03/faux.pdf"),
        make_attachment(24, "2024/03/perdu.pdf"),
    ]
    files = dict.fromkeys(
        ["2024/03/referentiel-sein-2024.pdf", "2024/03/budget.pdf", "ftp/programmé.pdf"], PDF
    )
    files |= dict.fromkeys(["2024/03/equipe.png", "2024/03/equipe-300x200.png"], make_png())
    files |= {"2024/03/faux.pdf": b"<html>", "gravity_forms/cv.pdf": PDF}
    return {"export": make_export(items), "archive": make_archive(files)}
