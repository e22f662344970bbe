"""The two-year drill: a simulated network lives on an empty site, through HTTP (docs/drill.md)."""
