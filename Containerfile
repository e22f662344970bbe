# One image for the web server and the worker: see docs/hosting.md.

# The base can be any image of Debian whose python3 is 3.15 or later. The pg_dump of that Debian must be at least as
# new as the PostgreSQL server: bookworm has 15, as the compose file does, and trixie has 17.
ARG BASE_IMAGE=docker.io/library/python:3.15-slim-bookworm

FROM ${BASE_IMAGE} AS system
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
        ca-certificates media-types openssh-client postgresql-client tzdata \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 10001 --user-group --home-dir /var/lib/maillage --shell /usr/sbin/nologin maillage \
    && install --directory --owner maillage --group maillage --mode 700 /var/lib/maillage /var/backups/maillage
# The official image has no compiled standard library, and the site could not write one.
RUN python3 -c "import compileall, sysconfig; compileall.compile_dir(sysconfig.get_path('stdlib'), quiet=2)"

FROM system AS dependencies
RUN python3 -m venv /opt/venv
COPY requirements.txt /tmp/
COPY requirements /tmp/requirements
RUN /opt/venv/bin/pip install --no-cache-dir --disable-pip-version-check --require-hashes -r /tmp/requirements.txt

FROM system
COPY --from=dependencies /opt/venv /opt/venv
ENV PATH=/opt/venv/bin:$PATH \
    LANG=C.UTF-8 \
    DJANGO_SETTINGS_MODULE=cms.settings.production \
    DATA_DIR=/var/lib/maillage \
    BIND=0.0.0.0:8000
WORKDIR /opt/maillage
COPY . .
# Backups record the commit, and the image has no .git folder.
ARG COMMIT=""
# The code belongs to root, so the site can neither change it nor compile it. Collecting static files needs no
# real key.
RUN echo "$COMMIT" > COMMIT \
    && python -m compileall -q . \
    && DJANGO_SETTINGS_MODULE=cms.settings.base SECRET_KEY=unused DATA_KEY=unused DATA_DIR=/tmp/data \
        python manage.py collectstatic --noinput \
    && rm -rf /tmp/data \
    && chmod -R a+rX .

LABEL org.opencontainers.image.title=Maillage \
    org.opencontainers.image.licenses=EUPL-1.2 \
    org.opencontainers.image.revision=$COMMIT
USER 10001:10001
EXPOSE 8000
CMD ["gunicorn", "cms.wsgi"]
