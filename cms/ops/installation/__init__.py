"""Installation and upgrade (`manage.py prepare`), and the baseline migration that fills a new database."""
