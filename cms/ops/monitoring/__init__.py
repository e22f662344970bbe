"""Monitoring: error reports by e-mail and to Sentry, the liveness probe and Prometheus metrics."""
