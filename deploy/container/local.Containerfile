# The image of Maillage plus a network's own folder, which is the context of the build: see docs/customisation.md.
FROM localhost/maillage
USER root
COPY . /opt/maillage/local
ENV LOCAL_DIR=/opt/maillage/local
# pip refuses a package that needs another version of one of ours.
RUN cd local \
    && pip freeze > /tmp/constraints.txt \
    && if [ -e requirements.txt ]; then pip install --no-cache-dir -c /tmp/constraints.txt -r requirements.txt; fi \
    && python -m compileall -q . \
    && cd .. \
    && DJANGO_SETTINGS_MODULE=cms.settings.base SECRET_KEY=unused DATA_KEY=unused DATA_DIR=/tmp/data \
        python manage.py collectstatic --noinput --clear \
    && rm -rf /tmp/data /tmp/constraints.txt \
    && chmod -R u=rwX,go=rX local staticfiles
USER 10001:10001
