"""The location of the demo's data files."""

from pathlib import Path

DATA_DIR = Path(__file__).resolve().parent.parent / "data"
