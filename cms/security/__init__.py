"""Security infrastructure shared by every app.

The package holds the security log (`security_log.record` and the `SecurityEvent` model) with its e-mail
alerts, the rate limiter (`rate_limits.is_rate_limited`), signing and encryption keys, cookie and session
handling, and the middleware that runs on every request.

The rate limiter is allauth's, which sign-in already needs: django-ratelimit would require Redis or Memcached.
"""
