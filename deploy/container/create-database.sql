-- The PostgreSQL image runs this once, on an empty volume. The site's role must not be a superuser.
\getenv password POSTGRES_PASSWORD
CREATE ROLE maillage LOGIN PASSWORD :'password';
CREATE DATABASE maillage OWNER maillage;
CREATE DATABASE maillage_verification OWNER maillage; -- Restores are rehearsed there (docs/backups.md).

-- The site knows that password, so it must not open the superuser's account too.
ALTER ROLE postgres PASSWORD NULL;

-- A statement that fails must leave no personal data in the log.
ALTER ROLE maillage SET log_min_error_statement = panic;
ALTER ROLE maillage SET log_error_verbosity = terse;
