"""The « Mettre le site en ligne » page, which lists the remaining deployment steps."""

import pytest

from cms.backoffice.roles import Role
from tests.cms.backoffice.forms import shown

pytestmark = pytest.mark.django_db


def test_page_lists_only_settings_still_to_configure(staff_client, settings):
    administrator = staff_client(Role.NETWORK_ADMINISTRATOR)

    def asked():
        page = shown(administrator.get("/admin/mise-en-ligne/"))
        return [name for name in ("SITE_URL", "EMAIL_URL", "BACKUP_DIR") if name in page]

    assert asked() == ["SITE_URL", "EMAIL_URL", "BACKUP_DIR"]
    assert "transférer les données déjà saisies" in shown(administrator.get("/admin/mise-en-ligne/"))
    settings.SITE_URL = "https://reseau.example"
    assert asked() == ["EMAIL_URL", "BACKUP_DIR"]
    settings.OUTBOX_TRANSPORT, settings.BACKUP_DIR = "smtp", "/srv/backups"
    assert asked() == []
