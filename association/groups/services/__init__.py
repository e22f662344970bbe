"""The services that change working groups, their roles, meetings, actions and documents.

They check the business rules, raise BusinessRuleError, send the e-mails and write the audit log. Both the
back office and Mon espace call them.
"""
