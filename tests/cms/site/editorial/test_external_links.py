"""Tests of the HTTP client that checks external links, including its SSRF protection."""

import ipaddress
import socket
from socket import create_connection, getaddrinfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from cms.site.editorial.links import external_links
from cms.site.editorial.links.external_links import (
    Download,
    UnreachableURLError,
    fetch_content,
    fetch_status,
    is_public,
)
from cms.site.editorial.rules import FAILURES_BEFORE_DEAD, describe_http_failure, plan_next_check
from tests.cms.site.editorial.external_site import serve_external_site, serve_slow_site


@pytest.fixture(autouse=True)
def _without_network(monkeypatch):
    """Resolve no name and open no connection, even if a guard fails."""
    monkeypatch.setattr(socket, "getaddrinfo", resolve_without_dns)
    monkeypatch.setattr(socket, "create_connection", lambda *args: pytest.fail("it was asked"))


def resolve_without_dns(host, *args, **options):
    return getaddrinfo(
        "127.0.0.1" if host == "localhost" else host, *args, **options, flags=socket.AI_NUMERICHOST
    )


@pytest.fixture
def test_server_is_public(_without_network, monkeypatch):
    """Let the client reach the server that the test starts on 127.0.0.1."""

    def connect(address, *args):
        assert address[0] == "127.0.0.1"
        return create_connection(address, *args)

    monkeypatch.setattr(socket, "create_connection", connect)
    monkeypatch.setattr(
        external_links, "is_public", lambda address: address == "127.0.0.1" or is_public(address)
    )


@pytest.mark.parametrize(
    "address",
    ["127.0.0.1", "10.0.0.8", "172.16.4.4", "192.168.1.1", "169.254.169.254", "0.0.0.0", "100.64.0.1",
     "224.0.0.1", "255.255.255.255", "::1", "::", "fe80::1", "fe80::1%eth0", "fc00::1", "fd12::1", "ff02::1",
     "::ffff:127.0.0.1", "::ffff:10.0.0.1", "2002:7f00:1::", "2002:a00:1::", "64:ff9b::a9fe:a9fe",
     "64:ff9b:1::a00:1", "::127.0.0.1", "::ffff:0:10.0.0.1", "fec0::1"],
)  # fmt: skip
def test_internal_ip_addresses_are_not_public(address):
    assert not is_public(address)


@pytest.mark.parametrize(
    "address", ["1.1.1.1", "193.54.0.1", "2001:4860:4860::8888", "::ffff:1.1.1.1", "64:ff9b::101:101"]
)
def test_internet_ip_addresses_are_public(address):
    assert is_public(address)


@given(st.ip_addresses(network="10.0.0.0/8") | st.ip_addresses(network="fc00::/7"))
def test_any_private_ip_address_is_rejected(address):
    assert not is_public(str(address))
    if isinstance(address, ipaddress.IPv4Address):
        assert not is_public(f"::ffff:{address}")
        assert not is_public(f"64:ff9b::{address}")


@pytest.mark.parametrize(
    "url", ["http://127.0.0.1/", "http://localhost:8000/", "http://[::1]/", "http://169.254.169.254/latest/",
            "http://2130706433/", "http://0x7f.1/"]
)  # fmt: skip
def test_internal_network_is_not_requested(url):
    with pytest.raises(UnreachableURLError, match="réseau privé"):
        fetch_status(url)


def test_host_with_one_private_ip_address_is_not_requested(monkeypatch):
    dns_records = [(2, 1, 6, "", ("1.1.1.1", 80)), (2, 1, 6, "", ("10.0.0.1", 80))]
    monkeypatch.setattr(socket, "getaddrinfo", lambda *args, **options: dns_records)
    with pytest.raises(UnreachableURLError, match="réseau privé"):
        fetch_status("http://exemple.invalid/")


def test_connection_uses_the_validated_ip_address(monkeypatch):
    resolved_ips = iter(["1.1.1.1", "127.0.0.1"])
    monkeypatch.setattr(
        socket, "getaddrinfo", lambda *args, **options: [(2, 1, 6, "", (next(resolved_ips), 80))]
    )
    connections = []

    def connect(address, *rest):
        connections.append(address)
        raise OSError

    monkeypatch.setattr(socket, "create_connection", connect)
    with pytest.raises(UnreachableURLError):
        fetch_status("http://change-d-avis.invalid/")
    assert connections == [("1.1.1.1", 80)]


def test_redirect_to_internal_network_is_not_followed(test_server_is_public):
    with (
        serve_external_site(piege="http://10.0.0.1/") as site,
        pytest.raises(UnreachableURLError, match="réseau privé"),
    ):
        fetch_status(f"{site.url}/piege")


def test_request_identifies_client_and_skips_body(test_server_is_public):
    with serve_external_site(page=200) as site:
        assert fetch_status(f"{site.url}/page?a=é") == 404
        assert fetch_status(f"{site.url}/page") == 200
        method, _, agent = site.asked[-1]
    assert method == "HEAD"
    assert agent == "Maillage (+http://testserver)"


def test_rejected_head_falls_back_to_get(test_server_is_public):
    with serve_external_site(page=lambda method: 405 if method == "HEAD" else 200) as site:
        assert fetch_status(f"{site.url}/page") == 200


def test_redirects_are_followed_up_to_a_limit(test_server_is_public):
    with serve_external_site(un="/deux", deux="/trois", trois=200, sans="/fin", fin="/sans") as site:
        assert fetch_status(f"{site.url}/un") == 200
        with pytest.raises(UnreachableURLError, match="boucle de redirections"):
            fetch_status(f"{site.url}/sans")


def test_response_body_size_is_limited(test_server_is_public):
    with serve_external_site(vieux="/flux", flux=b"<rss/>", ferme=403) as site:
        assert fetch_content(f"{site.url}/vieux", 6) == Download(f"{site.url}/flux", b"<rss/>")
        with pytest.raises(UnreachableURLError, match="trop volumineuse"):
            fetch_content(f"{site.url}/flux", 5)
        with pytest.raises(UnreachableURLError, match="403"):
            fetch_content(f"{site.url}/ferme", 5)


def test_unresponsive_site_times_out(test_server_is_public, monkeypatch):
    monkeypatch.setattr(external_links, "TIMEOUT_SECONDS", 0.2)
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        silent.listen()
        with pytest.raises(UnreachableURLError, match="à temps"):
            fetch_status(f"http://127.0.0.1:{silent.getsockname()[1]}/")


def test_slow_drip_response_times_out(test_server_is_public, monkeypatch):
    monkeypatch.setattr(external_links, "MAX_FETCH_SECONDS", 0.5)
    with serve_slow_site() as url, pytest.raises(UnreachableURLError, match="à temps"):
        fetch_status(url)


@pytest.mark.parametrize("location", ["http://[", "//[", "http://a:b:c/", "http://exemple.invalid/\ud800"])
def test_redirect_to_invalid_url_is_reported(location):
    with pytest.raises(UnreachableURLError):
        fetch_status(external_links._resolve_redirect("http://exemple.invalid/", location))


@pytest.mark.parametrize(
    "url",
    [
        "ftp://exemple.invalid/",
        "http://",
        "http://[",
        "javascript:alert(1)",
        "http://a:b:c/",
        "http://é..x/",
        "http://exemple.invalid/\ud800",
    ],
)
def test_invalid_url_is_reported(url):
    with pytest.raises(UnreachableURLError, match="n’est pas celle d’un site"):
        fetch_status(url)


@given(st.lists(st.booleans(), max_size=20))
def test_url_is_dead_after_three_consecutive_failures(answers):
    failures = 0
    dead = False
    for failed in answers:
        plan = plan_next_check(failures, failed)
        failures = plan.failures
        dead = plan.is_dead
        assert plan.delay.days in (1, 7)
    consecutive_failures = 0
    for failed in reversed(answers):
        if not failed:
            break
        consecutive_failures += 1
    assert dead == (consecutive_failures >= FAILURES_BEFORE_DEAD)


@pytest.mark.parametrize(
    ("status", "failed"), [(200, 0), (301, 0), (400, 1), (403, 0), (429, 0), (404, 1), (410, 1), (503, 1)]
)
def test_404_410_and_503_are_failures_but_403_and_429_are_not(status, failed):
    assert bool(describe_http_failure(status)) == bool(failed)


def test_missing_page_is_told_from_a_site_in_error():
    assert ["n’existe plus" in describe_http_failure(status) for status in (404, 410, 503)] == [
        True,
        True,
        False,
    ]
