"""Print the export of the back-office list of uncertain messages, as a superuser sees it.

Usage: python -m tests.cms.mail.drill.screen
"""

import sys

import django

django.setup()

from django.test import Client  # noqa: E402
from django.urls import reverse  # noqa: E402

from association.people.models import User  # noqa: E402

if __name__ == "__main__":
    client = Client(headers={"host": "localhost"})
    client.force_login(User.objects.create(email="exercice@maillage.invalid", is_superuser=True))
    response = client.get(reverse("message:index"), {"state": "uncertain", "export": "csv"})
    assert response.status_code == 200
    sys.stdout.write(b"".join(response).decode())
