# shellcheck shell=bash disable=SC2034
# The paths and steps that `deploy/install` and `deploy/maillage` share. Both speak French, as manage.py does.

ROOT=/opt/maillage
REPOSITORY=$ROOT/repository.git
RELEASES=$ROOT/releases
CURRENT=$ROOT/current
# While code and database may not match, this links to the release to go back to, and the services refuse to start.
SWITCHING=$ROOT/switching
SETTINGS=/etc/maillage.env
SECRETS=/root/maillage-secrets.txt
NGINX_SITE=/etc/nginx/conf.d/maillage.conf

export PATH=$PATH:/usr/sbin:/sbin LC_ALL=C.UTF-8
umask 022

step() { printf '\n== %s\n' "$*"; }

warn() { printf '%s\n' "$*" >&2; }

fail() {
    warn "$@"
    exit 1
}

require_root() { [ "$(id -u)" = 0 ] || fail "Lancez cette commande en tant que root, ou avec sudo."; }

require_no_interrupted_upgrade() {
    [ ! -e "$SWITCHING" ] || fail "Une mise à jour a été interrompue : lancez « maillage rollback »."
}

# Holds a lock until the script ends, and makes $scratch, a folder that is deleted then.
begin_exclusive() {
    exec 9>/run/maillage.lock
    flock --nonblock 9 || fail "Une installation, une mise à jour ou une restauration est déjà en cours."
    rm -rf /var/tmp/maillage-scratch.* # A script that was killed may have left a decrypted archive.
    scratch=$(mktemp --directory --tmpdir=/var/tmp maillage-scratch.XXXXXX)
    chmod 711 "$scratch"
    on_failure=true
    trap finish EXIT
    trap 'exit 1' HUP INT TERM PIPE
}

# Runs the function named by $on_failure if the script failed. A lost terminal must not interrupt it.
finish() {
    local status=$?
    set +e
    trap '' HUP INT TERM PIPE
    [ "$status" = 0 ] || "$on_failure"
    rm -rf "$scratch"
}

# Settings

# Prints the NAME=value lines of a file without their quotes. The file is never run as shell code.
read_settings() { sed -nE "s/^([A-Z0-9_]+)=(\"(.*)\"|'(.*)'|(.*))\$/\1=\3\4\5/p" "$1"; }

get_setting() { read_settings "${2:-$SETTINGS}" | sed -n "s/^$1=//p" | tail -n 1; }

# Usage: manage_release FOLDER [NAME=value…] COMMAND…
# Runs manage.py as the site's account, with the site's settings and nothing of root's environment.
manage_release() (
    cd "$1" || exit
    shift
    mapfile -t inherited < <(compgen -e | grep -vxE 'PATH|TERM|LC_ALL')
    export -n "${inherited[@]}"
    mapfile -t settings < <(read_settings "$SETTINGS")
    export "${settings[@]}" HOME=/var/lib/maillage
    while [[ ${1:-} == [A-Z]*=* ]]; do
        export "${1?}"
        shift
    done
    exec setpriv --reuid maillage --regid maillage --init-groups --no-new-privs .venv/bin/python manage.py "$@" 9>&-
)

manage() { manage_release "$CURRENT" "$@"; }

sql() {
    (cd / && PGOPTIONS=--client-min-messages=warning runuser -u postgres -- \
        psql --no-psqlrc --quiet --tuples-only --no-align --set ON_ERROR_STOP=1 --command "$1" "${2:-postgres}")
}

# Releases

get_version() { basename "$(readlink -f "$1")"; }

# Prints the given tag, or else the newest one. Anything but a tag such as v1.2.3 is refused.
find_release() {
    local tags
    tags=$(git -C "$REPOSITORY" tag --sort=version:refname | grep -xE 'v[0-9]+\.[0-9]+\.[0-9]+') ||
        fail "Ce dépôt ne contient aucune version publiée (une étiquette comme v1.0.0)."
    if [ -z "$1" ]; then
        tail -n 1 <<<"$tags"
    else
        grep -xF -- "$1" <<<"$tags" || fail "$1 n’est pas une version publiée. Versions : ${tags//$'\n'/, }."
    fi
}

# Builds a release in its own folder, which the running site does not use. COMMIT, written last, marks it complete.
build_release() {
    local release=$RELEASES/$1
    if [ -e "$release/COMMIT" ]; then return; fi
    rm -rf "$release"
    mkdir -p "$release"
    git -C "$REPOSITORY" archive "refs/tags/$1" | tar --extract --no-same-permissions --directory "$release"
    /usr/bin/python3 -m venv "$release/.venv"
    "$release/.venv/bin/pip" install --quiet --disable-pip-version-check --no-compile --require-hashes --no-deps \
        --requirement "$release/requirements.txt"
    # The site cannot write beside its code, so it would compile it again at each start.
    "$release/.venv/bin/python" -m compileall -qq -j 0 -x '/tests?/' "$release" || true
    install -d -o maillage "$release/staticfiles"
    manage_release "$release" collectstatic --noinput --verbosity 0
    chown -R root:root "$release/staticfiles"
    git -C "$REPOSITORY" rev-parse "refs/tags/$1^{commit}" >"$release/COMMIT"
}

# Writes the nginx configuration of a release in its folder, and tests it without touching the one in use.
build_nginx_config() {
    local options
    read -ra options <<<"$(get_setting NGINX_OPTIONS)"
    manage_release "$1" MAINTENANCE=0 nginx_conf "${options[@]}" >"$scratch/site.conf"
    # Even a test gives nginx's temporary folders to the configured user.
    echo "user www-data; events {} http { include $scratch/site.conf; }" >"$scratch/nginx.conf"
    nginx -t -q -c "$scratch/nginx.conf"
    cp "$scratch/site.conf" "$1/nginx.conf"
}

# Needs no connection, so that it can replace a file with which PostgreSQL does not start.
configure_postgresql() {
    local folder
    for folder in /etc/postgresql/*/main/conf.d; do
        if ! cmp --silent "$1/deploy/postgresql.conf" "$folder/maillage.conf"; then
            cp "$1/deploy/postgresql.conf" "$folder/maillage.conf"
            systemctl restart postgresql
        fi
    done
}

# Makes a release the current one. The services must be stopped.
switch_to() {
    ln -sfn "$1" "$CURRENT.new"
    mv --no-target-directory "$CURRENT.new" "$CURRENT"
    cp "$1"/deploy/systemd/*.service /etc/systemd/system/
    systemctl daemon-reload
    touch "$NGINX_SITE"
    cp "$NGINX_SITE" "$scratch/former.conf"
    cp "$1/nginx.conf" "$NGINX_SITE"
    if ! nginx -t -q; then
        cp "$scratch/former.conf" "$NGINX_SITE"
        return 1
    fi
    systemctl reload-or-restart nginx
}

# Services

# The worker goes first: it may take minutes to finish its task, during which the site stays open.
stop_site() {
    systemctl stop maillage-worker
    systemctl stop maillage-web
}

has_crashed() { [ "$(systemctl show --value --property NRestarts "$1")" != 0 ] || ! systemctl is-active --quiet "$1"; }

get_http_status() {
    local address port
    address=$(get_setting BIND) port=$(get_setting PORT)
    curl --silent --noproxy '*' --max-time 60 --output /dev/null --write-out '%{http_code}' \
        --header "Host: $(get_setting ALLOWED_HOSTS | cut -d, -f1)" --header 'X-Forwarded-Proto: https' \
        --header 'X-Forwarded-For: 127.0.0.1' "http://${address:-127.0.0.1:${port:-8000}}$1"
}

wait_for_web() {
    local deadline=$((SECONDS + 180)) expected='^[23]'
    until [ "$(get_http_status /health/live/)" = 200 ]; do
        if has_crashed maillage-web || ((SECONDS > deadline)); then return 1; fi
        sleep 1
    done
    if get_setting MAINTENANCE | grep -qixE '1|true|on|yes'; then expected=503; fi
    [[ $(get_http_status /) =~ $expected ]]
}

# The worker starts last, so that a release whose pages fail sends no e-mail.
start_site() {
    if systemctl start maillage-web && wait_for_web && systemctl start maillage-worker && sleep 5 &&
        ! has_crashed maillage-worker; then
        return 0 # In a trap, a bare `return` would give the status of the command that failed.
    fi
    journalctl --unit maillage-web --unit maillage-worker --lines 20 --no-pager >&2
    warn "Le site n’a pas démarré correctement."
    return 1
}

# Archives

# Usage: stage_archive ARCHIVE SECRETS
# Puts the archive in $scratch/archive for the site's account. Root decrypts it: that account never sees the key.
stage_archive() {
    [ -f "$1" ] || fail "L’archive $1 est introuvable."
    install -m 600 /dev/null "$scratch/archive"
    if [[ $1 == *.age ]]; then
        grep -qs '^AGE-SECRET-KEY-' "$2" ||
            fail "Cette archive est chiffrée : donnez le fichier maillage-secrets.txt avec --secrets FICHIER."
        age --decrypt --identity <(grep '^AGE-SECRET-KEY-' "$2") <"$1" >"$scratch/archive" ||
            fail "Cette archive est endommagée, ou a été chiffrée pour une autre clé que celle de $2."
    else
        cat "$1" >"$scratch/archive"
    fi
    chown maillage "$scratch/archive"
}
