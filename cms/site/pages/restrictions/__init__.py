"""The view restrictions of pages and documents, and their shared passwords."""
