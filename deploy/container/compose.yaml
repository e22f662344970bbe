# Maillage on one machine, behind your own HTTPS proxy: see docs/hosting.md. The settings are in .env.
name: maillage

x-service: &service
  restart: unless-stopped
  logging:
    driver: json-file
    options: { max-size: 20m, max-file: "5" }

x-maillage: &maillage
  <<: *service
  build:
    context: ../..
    dockerfile: Containerfile
    args:
      COMMIT: ${COMMIT:-}
  env_file: .env
  environment:
    DATABASE_URL: postgres://maillage:${POSTGRES_PASSWORD}@db/maillage
    BACKUP_DIR: /var/backups/maillage
  volumes:
    - data:/var/lib/maillage
    - backups:/var/backups/maillage
    - /tmp # Uploads can be too large for a tmpfs.
  init: true
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  depends_on:
    prepare: { condition: service_completed_successfully }

services:
  db:
    <<: *service
    # The major version is that of pg_dump in the image of Maillage.
    image: docker.io/library/postgres:15-bookworm
    # A restore locks every table in one transaction.
    command: [postgres, -c, max_locks_per_transaction=256]
    environment:
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
    volumes:
      - database:/var/lib/postgresql/data
      - ./create-database.sql:/docker-entrypoint-initdb.d/create-database.sql:ro
    shm_size: 128m
    healthcheck:
      # The temporary server that creates the database does not listen on TCP.
      test: [CMD, pg_isready, --host=127.0.0.1]
      interval: 5s
      start_period: 1m

  # Applies the migrations, then exits.
  prepare:
    <<: *maillage
    command: [python, manage.py, prepare]
    restart: "no"
    depends_on:
      db: { condition: service_healthy }

  web:
    <<: *maillage
    # Only the proxy may connect, because the site trusts the X-Forwarded headers.
    ports: ["127.0.0.1:8000:8000"]
    stop_grace_period: 40s
    healthcheck:
      test: [CMD, python, -c, "import urllib.request as r; r.urlopen('http://127.0.0.1:8000/health/live/')"]
      interval: 30s
      timeout: 10s
      start_period: 1m

  worker:
    <<: *maillage
    command: [python, manage.py, worker]
    # A mail server may take ten minutes to accept the last message.
    stop_grace_period: 11m

volumes:
  backups:
  data:
  database:
