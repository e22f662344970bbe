-- Creates the empty database in which the site rehearses its restores (docs/backups.md). It is run by
-- PostgreSQL's administrator, so that the site's role needs no right to create databases.
SELECT $$CREATE DATABASE maillage_verification OWNER maillage TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C.UTF-8'
    LOCALE_PROVIDER icu ICU_LOCALE 'fr-FR'$$
WHERE EXISTS (SELECT FROM pg_database WHERE datname = 'maillage')
AND NOT EXISTS (SELECT FROM pg_database WHERE datname = 'maillage_verification')
\gexec
