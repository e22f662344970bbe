"""Grouping of the IP addresses that count as one client."""

from ipaddress import IPv6Address, IPv6Network, ip_address

#: The IPv6 prefix length of one subscriber, who controls every address in it (RFC 6177).
IPV6_SUBSCRIBER_PREFIX_LENGTH = 64
#: The prefix length given to a company or to some homes. It counts as one client, like a hospital behind a
#: single IPv4 address.
IPV6_SITE_PREFIX_LENGTH = 48


def get_ip_network(address: str, prefix: int = IPV6_SUBSCRIBER_PREFIX_LENGTH) -> str:
    """Return an IPv4 address itself, or the network of `prefix` bits that contains an IPv6 address."""
    try:
        ip = ip_address(address)
    except ValueError:  # A Unix socket has no IP address.
        return address
    if isinstance(ip, IPv6Address) and ip.ipv4_mapped is None:
        return str(IPv6Network((int(ip), prefix), strict=False))
    return str(getattr(ip, "ipv4_mapped", ip))
