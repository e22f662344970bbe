"""DNS lookups that check the sending domain."""

from typing import Literal

import dns.exception
import dns.resolver

from newsletter.sending import rules

#: The timeout of one query, over all name servers.
DNS_TIMEOUT_SECONDS = 3.0


def query_records(
    name: str, record_type: Literal["TXT", "MX"], resolver: dns.resolver.Resolver | None = None
) -> list[str] | None:
    """Return the records of a name as strings, or None if the DNS does not answer."""
    resolver = resolver or dns.resolver.Resolver()
    try:
        answer = resolver.resolve(name, record_type, lifetime=DNS_TIMEOUT_SECONDS)
    except dns.resolver.NXDOMAIN, dns.resolver.NoAnswer:
        return []
    except dns.exception.DNSException:
        return None
    if record_type == "TXT":
        return [b"".join(record.strings).decode("utf-8", "replace") for record in answer]
    return [str(record.exchange).rstrip(".") for record in sorted(answer, key=lambda mx: mx.preference)]


def check_sending_domain(
    domain: str, selector: str, return_address: str, resolver: dns.resolver.Resolver | None = None
) -> list[rules.DomainCheck]:
    """Check the SPF, DKIM and DMARC records of a sending domain, and the MX records of its bounce address."""
    policies = query_records(f"_dmarc.{domain}", "TXT", resolver)
    if policies == [] and domain.count(".") > 1:  # The parent's policy applies (RFC 7489 §6.6.3).
        policies = query_records(f"_dmarc.{domain.partition('.')[2]}", "TXT", resolver)
    keys = query_records(f"{selector}._domainkey.{domain}", "TXT", resolver) if selector else []
    bounce_domain = return_address.rpartition("@")[2]  # SPF is checked on this domain (RFC 7208 §2.4).
    servers = query_records(bounce_domain, "MX", resolver)
    return [
        rules.check_spf(bounce_domain, query_records(bounce_domain, "TXT", resolver)),
        rules.check_dkim(domain, selector, keys),
        rules.check_dmarc(domain, policies),
        rules.check_bounce_address(return_address, servers),
    ]
