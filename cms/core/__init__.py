"""Utilities shared by every app.

The main entry points are `errors.BusinessRuleError` and its display (`refusals`), the audit log
(`audit.record` and the `AuditEntry` model), the import of each app's plug-in modules (`discovery`), the
optional parts of the product (`modules`), rows with a validity period (`dated`), French formatting
(`french`), the cleaning of user input (`cleaners`) and the figures that the worker computes ahead
(`precomputed`).
"""
