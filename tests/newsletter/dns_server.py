"""A UDP DNS server for tests, which answers from a fixed set of records."""

import socketserver
import threading
from contextlib import contextmanager

import dns.flags
import dns.message
import dns.rcode
import dns.rdatatype
import dns.resolver
import dns.rrset


class DNSRequestHandler(socketserver.BaseRequestHandler):
    def handle(self):
        data, socket = self.request
        query = dns.message.from_wire(data)
        response = dns.message.make_response(query)
        response.flags |= dns.flags.RA
        question = query.question[0]
        kind = dns.rdatatype.to_text(question.rdtype)
        texts = self.server.records.get((question.name.to_text(omit_final_dot=True), kind))
        if texts is None:
            response.set_rcode(dns.rcode.NXDOMAIN)
        else:
            response.answer.append(dns.rrset.from_text_list(question.name, 60, "IN", kind, texts))
        socket.sendto(response.to_wire(), self.client_address)


@contextmanager
def local_resolver(records):
    """Yield a resolver that queries only a local server holding `records`, as {(name, type): texts}."""
    with socketserver.ThreadingUDPServer(("127.0.0.1", 0), DNSRequestHandler) as server:
        server.records = records
        thread = threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True)
        thread.start()
        dns_resolver = dns.resolver.Resolver(configure=False)
        dns_resolver.nameservers = ["127.0.0.1"]
        dns_resolver.port = server.server_address[1]
        try:
            yield dns_resolver
        finally:
            server.shutdown()
            thread.join()
