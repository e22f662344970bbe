"""Two web nodes in production settings behind HAProxy, with PostgreSQL, Valkey and S3 (docs/hosting.md)."""

import os
import re
import shutil
import signal
import socket
import sys
from contextlib import ExitStack, closing
from http.client import HTTPConnection
from http.cookies import SimpleCookie
from types import SimpleNamespace
from urllib.parse import urlencode

import pytest
from django.contrib.auth.hashers import PBKDF2PasswordHasher
from django.core.files.base import ContentFile
from django.urls import reverse
from pyrage import x25519
from wagtail.documents import get_document_model

from benchmarks.serving import free_port
from cms.ops.jobs.models import Worker
from cms.settings.databases import get_shared_cache_config
from cms.site.page_cache import versions
from cms.site.traffic.models import MonthlyVisitors, PageVisits
from tests import scratch
from tests.cms.site.page_cache import servers
from tests.cms.site.traffic.conftest import FIREFOX
from tests.factories import UserFactory
from tests.project.test_serving import PASSWORD, wait_until
from tests.project.test_settings import GOOD
from tests.public_site import show_on_site
from tests.s3_server import ACCESS_KEY, SECRET_KEY
from tests.s3_server import s3 as s3

HAPROXY = shutil.which("haproxy", path=f"{os.environ['PATH']}:/usr/sbin")
VALKEY = shutil.which("valkey-server") or shutil.which("redis-server")
METRICS_TOKEN = "only-for-the-tests-of-metrics"

pytestmark = [
    pytest.mark.release,
    pytest.mark.postgresql,
    pytest.mark.django_db(transaction=True),
    pytest.mark.skipif(not (HAPROXY and VALKEY), reason="needs apt-get install haproxy redis-server"),
]


def request(port, path="/", form=None, **headers):
    """Send a request as the balancer does after TLS, and return the response with its `text`."""
    headers |= {"Host": GOOD["ALLOWED_HOSTS"], "Origin": GOOD["SITE_URL"], "X-Forwarded-Proto": "https"}
    if form:
        headers["Content-Type"] = "application/x-www-form-urlencoded"
    with closing(HTTPConnection("127.0.0.1", port, timeout=90)) as connection:
        connection.request("POST" if form else "GET", path, form and urlencode(form), headers)
        response = connection.getresponse()
        response.text = response.read().decode()
    return response


def write_balancer_config(path, documented, port, node_ports):
    """Write the documented configuration with local addresses, without TLS, and with frequent checks."""
    config = re.search(r"```haproxy\n(.*?)```", documented, re.DOTALL)[1]
    config = re.sub(r"bind :443.*", f"bind 127.0.0.1:{port}", config).replace("inter 5s", "inter 300ms")
    for number, node_port in enumerate(node_ports, 1):
        config = config.replace(f"10.0.0.{number}:8000", f"127.0.0.1:{node_port}")
    path.write_text(config)


def is_closed(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) != 0


@pytest.fixture
def cluster(s3, inbox, settings, tmp_path):
    """Start the servers. The test process shares their services, as one more machine."""
    port = free_port()
    cache_port = free_port()
    node_ports = [free_port(), free_port()]
    cache_url = f"redis://127.0.0.1:{cache_port}/0"
    bucket = s3.create_bucket(Bucket=f"cluster-{port}").name
    endpoint = s3.meta.client.meta.endpoint_url
    options = {"bucket_name": bucket, "endpoint_url": endpoint, "location": "media"}
    options |= {"access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
    storage = {"BACKEND": "cms.storage.object_store.ObjectStore", "OPTIONS": options}
    settings.STORAGES = settings.STORAGES | {"default": storage}
    settings.CACHES = settings.CACHES | {"shared": get_shared_cache_config(cache_url)}
    settings.PAGE_CACHE_STORE = "shared"
    env = GOOD | {
        "DJANGO_SETTINGS_MODULE": "tests.cms.ops.monitoring.settings",
        "WEB_CONCURRENCY": "1",
        "CHECK_EXTERNAL_LINKS": "0",
        "CACHE_URL": cache_url,
        "BACKUP_OFFSITE_URL": f"s3+{endpoint}/{bucket}/backups",
        "BACKUP_PUBLIC_KEY": str(x25519.Identity.generate().to_public()),
        "S3_BUCKET": bucket,
        "S3_ENDPOINT_URL": endpoint,
        "AWS_ACCESS_KEY_ID": ACCESS_KEY,
        "AWS_SECRET_ACCESS_KEY": SECRET_KEY,
        "EMAIL_URL": f"smtp://127.0.0.1:{settings.SMTP_PORT}",
        "ADMIN_EMAILS": "root@reseau.example",
        "METRICS_TOKEN": METRICS_TOKEN,
        "TMPDIR": str(tmp_path),
    }
    config = tmp_path / "haproxy.cfg"
    write_balancer_config(config, (settings.BASE_DIR / "docs/hosting.md").read_text(), port, node_ports)

    with ExitStack() as stack:

        def start_machine(name, *command, **more):
            (tmp_path / name).mkdir()
            environment = scratch.build_environment(
                tmp_path / name, servers.get_test_database_url(), **env, **more
            )
            return stack.enter_context(servers.run_process(command, env=environment, cwd=settings.BASE_DIR))

        cache = start_machine("cache", VALKEY, "--bind", "127.0.0.1", "--port", str(cache_port), "--save", "")
        nodes = [
            start_machine(f"web{node}", sys.executable, "-m", "gunicorn", "cms.wsgi", PORT=str(node))
            for node in node_ports
        ]
        for node_port in node_ports:
            servers.wait_for_port(node_port)
            assert request(node_port, "/health/live/").status == 200
        start_machine("balancer", HAPROXY, "-db", "-f", str(config))
        servers.wait_for_port(port)
        versions.get_store.cache_clear()
        stack.callback(versions.get_store.cache_clear)
        yield SimpleNamespace(port=port, ports=node_ports, nodes=nodes, cache=cache, start=start_machine)


def rename(page, title, cluster):
    page.title = page.seo_title = title
    page.save()
    assert all(title in request(port, page.url).text for port in cluster.ports)


def count_requests(port):
    text = request(port, "/metrics", Authorization=f"Bearer {METRICS_TOKEN}").text
    return float(re.search(r'seconds_count{status="2xx"} (.*)', text)[1])


def sign_in_across_nodes(first_port, second_port):
    """Open the form on one node, send it to the other, and return the status of « Mon espace »."""
    user = UserFactory()
    user.password = PBKDF2PasswordHasher().encode(PASSWORD, "only-for-the-tests-of-salt", iterations=1)
    user.save()
    user.emailaddress_set.get_or_create(email=user.email, defaults={"verified": True, "primary": True})
    token = SimpleCookie(request(first_port, "/compte/login/").headers["Set-Cookie"])[
        "__Host-csrftoken"
    ].value
    form = {"login": user.email, "password": PASSWORD, "csrfmiddlewaretoken": token}
    response = request(second_port, "/compte/login/", form, Cookie=f"__Host-csrftoken={token}")
    cookies = "; ".join(cookie.partition(";")[0] for cookie in response.headers.get_all("Set-Cookie"))
    return request(first_port, "/espace/", Cookie=cookies).status


def test_site_survives_loss_of_worker_cache_and_one_node(site, cluster, inbox):
    # The nodes share files, and each sees a change at once.
    document = get_document_model().objects.create(title="Note", file=ContentFile(b"bonjour", "note.txt"))
    show_on_site(document)
    assert [request(port, document.url).text for port in cluster.ports] == ["bonjour"] * 2
    rename(site.home, "Premier titre", cluster)
    rename(site.home, "Deuxième titre", cluster)

    # Without the worker, the site needs attention, but both nodes stay in the balancer.
    worker = cluster.start("worker", sys.executable, "manage.py", "worker")
    wait_until(lambda: request(cluster.port, "/health/").status == 200)
    worker.send_signal(signal.SIGTERM)
    wait_until(lambda: not Worker.objects.alive().filter(kind=Worker.Kind.WORKER))
    assert request(cluster.port, "/health/").status == 503
    counts = [count_requests(port) for port in cluster.ports]
    assert {request(cluster.port).status for _ in range(10)} == {200}
    assert [count_requests(port) for port in cluster.ports] == [count + 5 for count in counts]

    # A frozen cache keeps its version. Pages, changes and signing in go on, and no stale page comes back.
    rename(site.home, "Avant la panne", cluster)
    version = wait_until(versions.get_current_version)
    cluster.cache.send_signal(signal.SIGSTOP)
    assert versions.get_current_version() is None
    rename(site.home, "Pendant la panne", cluster)
    assert sign_in_across_nodes(*cluster.ports) == 200
    wait_until(lambda: any("cache partagé ne répond pas" in message["Subject"] for message in inbox))
    cluster.cache.send_signal(signal.SIGCONT)
    assert wait_until(versions.get_current_version) != version
    assert all("Pendant la panne" in request(port).text for port in cluster.ports)

    assert sum("cache" in message["Subject"] for message in inbox) == 1

    # With the cache and one node dead, every visitor is still served.
    os.kill(cluster.cache.pid, signal.SIGKILL)
    os.killpg(cluster.nodes[0].pid, signal.SIGKILL)
    wait_until(lambda: is_closed(cluster.ports[0]))  # A request sent to a node as it dies is lost.
    assert {request(cluster.port).status for _ in range(6)} == {200}


def test_each_node_counts_its_visits_before_it_stops(site, cluster):
    headers = {"User-Agent": FIREFOX, "Sec-Fetch-Site": "same-origin", "X-Forwarded-For": "203.0.113.7"}
    for port in cluster.ports:
        assert request(port, reverse("traffic_beacon"), {"page": site.home.pk}, **headers).status == 204
    for node in cluster.nodes:
        node.terminate()
    wait_until(lambda: PageVisits.objects.filter(count=2).exists())
    assert wait_until(lambda: MonthlyVisitors.objects.filter(estimate__gt=0).first()).estimate == 1
