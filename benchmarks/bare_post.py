"""The site plus baseline URLs: one ignores a POST, the other inserts a row.

    gunicorn benchmarks.bare_post:application

Both go through the same middleware as any page, including sessions and CSRF.
"""

from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import connection
from django.http import HttpResponse
from django.urls import include, path

settings.ROOT_URLCONF = "benchmarks.bare_post"
application = get_wsgi_application()


def bare(request):
    return HttpResponse("ok")


def insert(request):
    """Insert one row into the benchmark's table, which is the minimum cost of a form that stores data."""
    with connection.cursor() as cursor:
        cursor.execute("INSERT INTO bare_row (text) VALUES (%s)", [request.POST.get("profession", "")])
    return HttpResponse("ok")


urlpatterns = [
    path("vue-nue/", bare),
    path("ecriture-nue/", insert),
    path("", include("cms.urls")),
]
