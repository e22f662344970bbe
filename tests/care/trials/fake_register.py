"""A local HTTP server that answers as ClinicalTrials.gov's API description (2.0.5) says of `GET /studies`."""

import json
import re
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlsplit

from django.test import override_settings

#: The parameters that we use, each with the pattern or the values that the description gives it.
PARAMETER_PATTERNS = {
    "query.cond": r".+",
    "filter.geo": r"distance\(-?\d+(\.\d+)?,-?\d+(\.\d+)?,\d+(\.\d+)?(km|mi)?\)",
    "filter.advanced": r'(AREA\[LocationCountry\]"[\w ]+"( OR )?)+',
    "filter.overallStatus": r"((NOT_YET_)?RECRUITING,?)+",
    "filter.ids": r"(NCT0*[1-9]\d{0,7},?)+",
    "countTotal": r"true|false",
    "pageSize": r"\d+",
    "pageToken": r"\d+",
}


class FakeRegister(HTTPServer):
    """The register, which holds `records` and notes its `queries`. A `fault` starts at the second page."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.records: list[dict] = []
        self.fault = ""
        self.page_size = 2
        self.queries: list[dict[str, str]] = []

    def find(self, query: dict[str, str]) -> list[dict]:
        if "filter.ids" in query:
            module, field, values = "identificationModule", "nctId", query["filter.ids"]
        else:
            module, field, values = "statusModule", "overallStatus", query["filter.overallStatus"]
        records = [
            record for record in self.records if record["protocolSection"][module][field] in values.split(",")
        ]
        if "filter.geo" in query:
            return [record for record in records if "geoPoint" in json.dumps(record)]
        return records


class Handler(BaseHTTPRequestHandler):
    server: FakeRegister

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        query = dict(parse_qsl(url.query))
        self.server.queries.append(query)
        is_valid = all(re.fullmatch(PARAMETER_PATTERNS.get(name, ""), value) for name, value in query.items())
        start = int(query.get("pageToken", 0))
        fault = self.server.fault if start else ""
        if url.path != "/api/v2/studies" or not is_valid or fault == "error":
            self.send_error(503 if fault else 400)
            return
        records = self.server.find(query)
        end = start + self.server.page_size
        page: dict = {"studies": [] if fault == "missing" else records[start:end]}
        if not start:
            page["totalCount"] = len(records)
        if end < len(records) or fault == "loop":
            page["nextPageToken"] = str(start if fault == "loop" else end)
        body = json.dumps(page).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(body[: len(body) // 2] if fault == "cut" else body)

    def log_message(self, *args: object) -> None:
        pass


@contextmanager
def serve_register() -> Iterator[FakeRegister]:
    with FakeRegister() as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        try:
            with override_settings(TRIAL_REGISTER_URL=f"http://127.0.0.1:{server.server_port}/api/v2"):
                yield server
        finally:
            server.shutdown()


@contextmanager
def refuse_connections() -> Iterator[None]:
    """Stand for a register that cannot be reached, with a port that is held here and does not listen."""
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        with override_settings(TRIAL_REGISTER_URL=f"http://127.0.0.1:{held.getsockname()[1]}/api/v2"):
            yield
