import pickle
import socket

import pytest

from cms.imports import bounded_reading


@pytest.fixture
def refusing_port():
    """A port of 127.0.0.1 that refuses connections. The test holds it, so nothing else listens there."""
    with socket.socket() as holder:
        holder.bind(("127.0.0.1", 0))
        yield holder.getsockname()[1]


@pytest.fixture
def unbounded_reader(monkeypatch):
    """Read files in this process, for tests whose files are harmless. A fork costs more than most of them."""

    def read_here(limits, read):
        return pickle.dumps((read(), None)), False

    monkeypatch.setattr(bounded_reading, "_run_in_child", read_here)
