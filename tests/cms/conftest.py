import socket

import pytest


@pytest.fixture
def refusing_port():
    """A port of 127.0.0.1 that refuses connections. The test holds it, so nothing else listens there."""
    with socket.socket() as holder:
        holder.bind(("127.0.0.1", 0))
        yield holder.getsockname()[1]
