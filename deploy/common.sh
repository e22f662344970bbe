# shellcheck shell=bash disable=SC2034,SC2154
# The paths and steps that `deploy/install` and `deploy/maillage` share. Both speak French, as manage.py does.

ROOT=/opt/maillage
# Remembers where upgrades come from: the clone's origin and branch. The clone itself can be deleted.
REPOSITORY=$ROOT/repository.git
RELEASES=$ROOT/releases
# The Python packages. Releases that pin the same ones, on the same Python, share a folder.
ENVIRONMENTS=$ROOT/environments
RELEASE_MEGABYTES=800
BUILD_ADVICE="Vérifiez que ce serveur atteint PyPI, que son disque n’est pas plein et que /etc/maillage.env est correct,"
BUILD_ADVICE+=" puis relancez la même commande."
CURRENT=$ROOT/current
# While code and database may not match, this links to the release to go back to, and the services refuse to start.
SWITCHING=$ROOT/switching
SETTINGS=/etc/maillage.env
SECRETS=/root/maillage-secrets.txt
NGINX_SITE=/etc/nginx/conf.d/maillage.conf
# In an nginx that was there before, the site's file is read last, since the first site of a port is its default one.
SHARED_NGINX_SITE=/etc/nginx/sites-enabled/zz-maillage.conf
if [ -e "$SHARED_NGINX_SITE" ]; then NGINX_SITE=$SHARED_NGINX_SITE; fi
OWN_CERTIFICATES=/etc/ssl/maillage
UNITS=/etc/systemd/system
# In a release, the settings that replace those of $SETTINGS. Its build writes them.
RELEASE_SETTINGS=deploy/release.env
# Where Python is looked for. /usr/local/bin is named, since sudo and cron may leave it out.
PYTHON_SEARCH_PATH=$PATH:/usr/local/bin

export PATH=$PATH:/usr/sbin:/sbin LC_ALL=C.UTF-8
umask 022

# Usage: step TITLE [ADVICE]
# If a command of the step fails, its own message gives the cause, and the advice says what to do.
step() {
    printf '\n== %s\n' "$1"
    step_title=$1 step_advice=${2:-}
}

warn() { printf '%s\n' "$*" >&2; }

fail() {
    warn "$@"
    is_explained=true
    exit 1
}

is_root() { [ "$(id -u)" = 0 ]; }

require_root() { is_root || fail "Lancez cette commande en tant que root, ou avec sudo."; }

require_no_interrupted_upgrade() {
    [ ! -e "$SWITCHING" ] || fail "Une mise à jour a été interrompue : lancez « maillage rollback »."
}

# Holds a lock until the script ends, and makes $scratch, a folder that is deleted then.
begin_exclusive() {
    exec 9>>/run/maillage.lock
    flock --nonblock 9 || fail "Une installation, une mise à jour ou une restauration est déjà en cours."
    rm -rf /var/tmp/maillage-scratch.* # A script that was killed may have left a decrypted archive.
    scratch=$(mktemp --directory --tmpdir=/var/tmp maillage-scratch.XXXXXX)
    chmod 711 "$scratch"
    on_failure=true is_explained=false has_failed=false step_title=Vérifications step_advice=""
    set -o errtrace
    trap 'has_failed=true' ERR
    trap finish EXIT
    trap 'exit 1' HUP INT TERM PIPE
}

# Runs the function named by $on_failure if the script failed. A lost terminal must not interrupt it.
finish() {
    local status=$?
    set +e
    trap '' HUP INT TERM PIPE
    if [ "$status" != 0 ]; then
        $is_explained || explain_failure
        "$on_failure"
    fi
    rm -rf "$scratch"
}

explain_failure() {
    if ! $has_failed; then
        warn $'\n'"L’étape « $step_title » a été interrompue. Relancez la même commande."
        return
    fi
    warn $'\n'"L’étape « $step_title » a échoué, pour la raison écrite ci-dessus."
    warn "${step_advice:-Corrigez cette cause, puis relancez la même commande.}"
}

# Prints the mount point and the free megabytes of the disk that holds a path, or will hold it.
get_disk() {
    local path=$1
    until [ -e "$path" ]; do path=$(dirname "$path"); done
    df -Pm "$path" | awk 'NR == 2 { print $6, $4 }'
}

# Usage: describe_missing_space PATH MEGABYTES [PATH MEGABYTES…]
# Prints a sentence for each disk that lacks room. What several paths need on one disk is added up.
describe_missing_space() {
    while [ $# -gt 0 ]; do
        echo "$(get_disk "$1") $2"
        shift 2
    done | awk '{ free[$1] = $2; needed[$1] += $3 } END { for (disk in free) if (needed[disk] > free[disk])
        printf "Il faut %d Mo libres sur le disque %s, qui en a %d.\n", needed[disk], disk, free[disk] }'
}

require_space() {
    local missing
    missing=$(describe_missing_space "$@")
    [ -z "$missing" ] || fail "$missing Agrandissez-le, ou supprimez d’anciennes archives, puis relancez la même commande."
}

# Settings

# Prints the NAME=value lines of a file without their quotes. The file is never run as shell code.
# It may have been saved on Windows.
read_settings() { sed -nE "s/\r\$//; s/^([A-Z0-9_]+)=(\"(.*)\"|'(.*)'|(.*))\$/\1=\3\4\5/p" "$1"; }

read_private_keys() { tr -d '\r' | grep -xE 'AGE-SECRET-KEY-[0-9A-Z]+'; }

get_setting() { read_settings "${2:-$SETTINGS}" | sed -n "s/^$1=//p" | tail -n 1; }

set_setting() {
    sed -i "/^$1=/d" "$SETTINGS"
    printf '%s=%s\n' "$1" "$2" >>"$SETTINGS"
}

set_default() { grep -q "^$1=" "$SETTINGS" || set_setting "$1" "$2"; }

# Usage: list_unknown_settings FILE REFERENCE
# Prints the names that the reference of the settings does not have. A mistyped one would turn a feature off in silence.
list_unknown_settings() {
    local name
    for name in $(read_settings "$1" | cut -d= -f1); do
        [[ $name == *_PROXY || $name == NETWORK_* ]] || grep -qE "\`${name}[\`=]" "$2" || echo "$name"
    done
}

get_host() { get_setting SITE_URL | cut -d/ -f3; }

# Usage: manage_release FOLDER [NAME=value…] COMMAND…
# Runs manage.py as the site's account, with the site's settings and nothing of root's environment.
manage_release() (
    cd "$1" || exit
    shift
    mapfile -t inherited < <(compgen -e | grep -vxE 'PATH|TERM|LC_ALL')
    export -n "${inherited[@]}"
    mapfile -t settings < <(read_settings "$SETTINGS")
    export SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt "${settings[@]}" HOME=/var/lib/maillage LOCAL_DIR=""
    if [ -d local ]; then LOCAL_DIR=$PWD/local; fi
    while [[ ${1:-} == [A-Z]*=* ]]; do
        export "${1?}"
        shift
    done
    exec setpriv --reuid maillage --regid maillage --init-groups --no-new-privs .venv/bin/python manage.py "$@" 9>&-
)

manage() { manage_release "$CURRENT" "$@"; }

# Usage: without_error_prefix COMMAND…
# Django writes the English "CommandError: " before a command's French message. Other output is left as it is.
without_error_prefix() {
    { "$@" 2>&1 >&3 3>&- | sed --unbuffered 's/^CommandError: //' >&2; } 3>&1
}

sql() {
    (cd / && PGOPTIONS=--client-min-messages=warning runuser -u postgres -- \
        psql --no-psqlrc --quiet --tuples-only --no-align --set ON_ERROR_STOP=1 --command "$1" "${2:-postgres}")
}

# Host name and certificate

check_host() {
    [[ $1 =~ ^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$ ]] || fail "Le nom du site s’écrit reseau.example, sans https://."
}

# Usage: check_certificate CERTIFICATE KEY
# Both may be empty: Let's Encrypt is used then.
check_certificate() {
    [[ ${1:+given} == "${2:+given}" ]] || fail "--certificate et --key vont ensemble."
    check_files "$@"
    if [ -z "$1" ] || ! command -v openssl >/dev/null; then return; fi
    local public_key
    public_key=$(openssl x509 -in "$1" -noout -pubkey 2>/dev/null) || fail "$1 n’est pas un certificat au format PEM."
    [ "$public_key" = "$(openssl pkey -in "$2" -pubout -passin pass: 2>/dev/null)" ] ||
        fail "$2 n’est pas la clé du certificat $1, au format PEM et sans mot de passe."
}

check_files() {
    local file
    for file in "$@"; do
        [[ -z $file || -s $file ]] || fail "Le fichier $file est introuvable ou vide."
    done
}

install_own_certificate() {
    local options
    check_certificate "$@"
    options=$(get_setting NGINX_OPTIONS)
    install -D -m 644 "$1" "$OWN_CERTIFICATES/fullchain.pem"
    install -m 600 "$2" "$OWN_CERTIFICATES/privkey.pem"
    [[ $options == *"--certificates=$OWN_CERTIFICATES"* ]] ||
        set_setting NGINX_OPTIONS "${options:+$options }--certificates=$OWN_CERTIFICATES"
}

# Usage: has_shared_certificate HOST DOMAINS
# Succeeds if certbot keeps, under the site's name, a certificate that also covers a name of another site.
has_shared_certificate() {
    local file=/etc/letsencrypt/live/$1/cert.pem others
    [ -e "$file" ] || return 1
    others=$(openssl x509 -in "$file" -noout -ext subjectAltName | grep -oP 'DNS:\K[^,]+' | grep -vxF "${2//,/$'\n'}")
    [ -n "$others" ]
}

# Usage: request_certificate HOST DOMAINS EMAIL
request_certificate() {
    local challenge=${NGINX_SITE%.conf}_challenge.conf status=0
    # certbot would drop the other names without asking.
    if has_shared_certificate "$1" "$2"; then
        warn "Le certificat de $1 sert aussi à d’autres noms : il est gardé tel quel. Vérifiez qu’il se renouvelle encore," \
            "avec « certbot renew --dry-run », et que nginx est alors rechargé."
        return
    fi
    mkdir -p /var/www/html
    # The site serves this folder for the renewals. Until then, the name would lead to nginx's default site.
    if ! grep -qsE "server_name( .*)? $1[ ;]" "${NGINX_SITE%.conf}"*.conf; then
        echo "server { listen 80; listen [::]:80; server_name $1;
            location /.well-known/acme-challenge/ { root /var/www/html; } location / { return 404; } }" >"$challenge"
    fi
    systemctl reload nginx && certbot certonly --quiet --non-interactive --agree-tos --email "$3" --keep-until-expiring \
        --cert-name "$1" --domains "$2" --webroot --webroot-path /var/www/html \
        --deploy-hook 'systemctl reload nginx' || status=$?
    rm -f "$challenge"
    systemctl reload nginx
    [ "$status" = 0 ] ||
        fail "Let’s Encrypt n’a pas délivré de certificat. Vérifiez que $1 mène à ce serveur et que le port 80" \
            "est ouvert, ou donnez --certificate et --key, puis relancez la même commande."
}

# Sources

# Root may install from the clone of another account, whose scripts it is running anyway.
git_in() { git --no-optional-locks -c safe.directory="$1" -C "$@"; }

is_clone() { [ -e "$1/.git" ] && git_in "$1" rev-parse --verify --quiet HEAD &>/dev/null; }

read_version() { sed -nE 's/^version = "([0-9][0-9a-z.]*)"$/\1/p' | head -n 1; }

# Prints the 15 of `requires-python = ">=3.15"`.
read_python_minor() { sed -nE 's/^requires-python = ">= *3\.([0-9]+).*/\1/p'; }

# Prints what a server needs of a source: what the container image takes, and the scripts and documents.
# The data, keys and archives that a trial leaves beside the code are thus never installed.
list_parts() { sed -nE 's|^!([^/]+)$|\1|p' "$1/.dockerignore" && printf '%s\n' .ci .dockerignore deploy docs; }

list_files() (
    cd "$1" || exit
    list_parts . | xargs sh -c 'find "$@" \( -name __pycache__ -o -name node_modules -o -name .env \) -prune \
        -o -type f -print' sh | sort
)

# Usage: read_source FOLDER
# Checks a clone or a plain copy, and sets $source, $commit, $release_name and $python_minor. Without a commit, or with
# changes that are not committed, the name ends with a digest of the files, so that two copies are never confused.
read_source() {
    local version part parts=()
    source=$(readlink -f "$1") commit=""
    [[ -f $source/pyproject.toml && -f $source/.dockerignore && -f $source/deploy/install ]] ||
        fail "$1 n’est pas une copie entière de Maillage : il faut le dossier qui contient manage.py, fichiers cachés compris."
    while read -r part; do
        [ -e "$source/$part" ] || fail "Il manque $part dans $1 : clonez ou décompressez Maillage de nouveau."
        parts+=("$part")
    done < <(list_parts "$source")
    version=$(read_version <"$source/pyproject.toml")
    python_minor=$(read_python_minor <"$source/pyproject.toml")
    [[ $version && $python_minor ]] ||
        fail "$1/pyproject.toml ne donne pas de version : clonez ou décompressez Maillage de nouveau."
    if is_clone "$source" && [ -z "$(git_in "$source" status --porcelain -- "${parts[@]}")" ]; then
        commit=$(git_in "$source" rev-parse HEAD)
        release_name=$version-${commit:0:10}
    else
        release_name=$version-copie-$(cd "$source" && list_files . | tr '\n' '\0' | xargs -0 cksum | cksum | cut -d' ' -f1)
    fi
}

# Usage: read_commit REPOSITORY REVISION
# Does as read_source does, for a commit, which it unpacks in $scratch.
read_commit() {
    local revision
    revision=$(git_in "$1" rev-parse --verify "$2^{commit}")
    mkdir "$scratch/source"
    git_in "$1" archive "$revision" | tar --extract --directory "$scratch/source"
    read_source "$scratch/source"
    commit=$revision release_name=${release_name%%-*}-${revision:0:10}
}

# Usage: follow_clone FOLDER [REVISION]
# Has `maillage upgrade` follow the origin of a clone: the revision if it is a branch there, else the clone's branch.
follow_clone() {
    local branch origin
    origin=$(git_in "$1" config remote.origin.url) || origin=$1
    branch=$(git_in "$1" config "branch.$(git_in "$1" branch --show-current).merge") || branch=HEAD
    if git_in "$1" show-ref --quiet --verify "refs/remotes/origin/${2:-}"; then branch=refs/heads/$2; fi
    git init --quiet --bare "$REPOSITORY"
    chmod 700 "$REPOSITORY" # Its origin may contain a password.
    git -C "$REPOSITORY" config remote.origin.url "$origin"
    git -C "$REPOSITORY" config maillage.branch "$branch"
}

# The network's own folder (docs/customisation.md). Each release runs on its own copy of it, so that a change goes
# through the checks of an upgrade, and a rollback undoes it.

# Usage: find_local FOLDER EXPRESSION…
find_local() (
    cd "$1" || exit
    shift
    find . \( -name '.?*' -o -name __pycache__ -o -name node_modules \) -prune -o "$@"
)

# Root installs the folder's packages and the site runs its code, so nobody else may be able to change it.
check_local_folder() {
    local folder path unsafe=(\( ! -user root -o -perm /go=w \))
    [[ $1 == /* && -d $1 ]] || fail "LOCAL_DIR doit être le chemin complet d’un dossier : $1 n’en est pas un."
    folder=$(readlink -f "$1")
    path=$(find_local "$folder" -type l -print -quit)
    [ -z "$path" ] || fail "$folder${path#.} est un lien symbolique : remplacez-le par une copie."
    path=$(find_local "$folder" "${unsafe[@]}" -print -quit)
    [ -z "$path" ] || fail "Seul root doit pouvoir modifier $folder${path#.}. Relisez ce dossier, puis :" \
        "chown -R root:root $folder && chmod -R go-w $folder"
    for path in "$1" "$folder"; do
        until [ "$path" = / ]; do
            path=$(dirname "$path")
            [ -z "$(find -H "$path" -maxdepth 0 "${unsafe[@]}")" ] ||
                fail "D’autres que root peuvent modifier $path : déplacez $1, par exemple dans /srv/maillage-local."
        done
    done
}

# Prints the end of the name of a release that contains this folder, or nothing if the argument is empty.
get_local_suffix() {
    [ -n "$1" ] || return 0
    printf +local-
    (cd "$1" && find_local . -type f -print0 | sort -z | xargs -0r sha256sum | sha256sum | cut -c -8)
}

# Usage: read_local_folder FOLDER
# Checks the folder, if any, sets $local_folder, and adds its digest to $release_name.
read_local_folder() {
    local_folder=$1
    [ -z "$1" ] || check_local_folder "$1"
    release_name=${release_name%+local-*}$(get_local_suffix "$1")
}

copy_local_folder() {
    set_release_local_dir ""
    [ -n "$local_folder" ] || return 0
    mkdir "$release/local"
    find_local "$local_folder" -type f -print0 | tar --create --directory "$local_folder" --null --files-from - |
        tar --extract --no-same-owner --directory "$release/local"
    set_release_local_dir "$release/local"
}

set_release_local_dir() { echo "LOCAL_DIR=$1" >"$release/$RELEASE_SETTINGS"; }

# Prints the lines of a release's extra requirements, without the comments.
list_local_requirements() { grep -svE '^\s*(#|$)' "$1/local/requirements.txt" || true; }

# Usage: install_local_requirements ENVIRONMENT RELEASE
# pip refuses a package that needs another version of one of ours.
install_local_requirements() {
    [ -n "$(list_local_requirements "$2")" ] || return 0
    # An environment is named after these lines, so it would miss a change to a file or a folder that they name.
    if grep -qE '^\s*(-[cer]|--(constraint|editable|requirement)|\.|[[:alnum:]_.-]*/|[^#]*file:)' "$2/local/requirements.txt"; then
        fail "$local_folder/requirements.txt ne peut citer ni fichier ni dossier : écrivez un paquet par ligne," \
            "avec sa version, et placez votre propre code dans apps/."
    fi
    sed -nE 's/^([[:alnum:]._-]+)(\[.*\])?(==[^\\]+).*/\1\3/p' "$2"/requirements/{base,redis,s3}.txt >"$scratch/constraints.txt"
    env --chdir="$2/local" "$1/bin/pip" install --quiet --disable-pip-version-check \
        --constraint "$scratch/constraints.txt" --requirement requirements.txt ||
        fail "Les paquets de $local_folder/requirements.txt n’ont pas pu être installés, pour la raison écrite" \
            "ci-dessus. Corrigez ce fichier, puis relancez la même commande."
}

check_local_apps() {
    [ -d "$release/local" ] || return 0
    manage_release "$release" check --deploy --tag local --tag models >/dev/null ||
        fail "Corrigez le dossier local comme indiqué ci-dessus, puis relancez la même commande."
}

# Python. Debian's own is too old, and the scripts download none (docs/installation.md).
# The source gives the version, so that this command can also build a later release that needs a later Python.

# Prints the real path of each Python that is recent enough, be it behind a link, a shim or a virtual environment.
# The oldest versions come first, since the pinned packages may have no build for the next one.
list_pythons() {
    local names program
    local script="import os, sys; sys.version_info >= (3, $python_minor) and print(os.path.realpath(sys._base_executable))"
    mapfile -t names < <(seq --format 'python3.%g' "$python_minor" $((python_minor + 9)))
    while read -r program; do
        "$program" -I -B -c "$script" </dev/null 2>/dev/null || true
    done < <(PATH=$PYTHON_SEARCH_PATH type -ap "${names[@]}" python3) | awk '!seen[$0]++'
}

# The account maillage may not exist yet, and has no more rights on a program than this one.
as_anybody() { if is_root; then setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; else "$@"; fi; }

# Prints why the services could not run on this Python, or nothing.
describe_python_fault() {
    local missing
    # A Python that was compiled without a library's headers lacks its module.
    local script='
for name in "ctypes ensurepip lzma sqlite3 ssl venv zlib".split():
    try: __import__(name)
    except ImportError: print(name)'
    if [[ $1 =~ ^/(root|home|run/user|tmp|var/tmp)/ ]]; then # ProtectHome and PrivateTmp, in the units.
        echo "les services du site ne voient pas /${BASH_REMATCH[1]}"
    elif ! missing=$(as_anybody env --chdir=/ "$1" -I -B -c "$script" </dev/null 2>/dev/null); then
        echo "le compte maillage ne pourrait pas le lancer, vérifiez les droits de ses dossiers"
    elif [ -n "$missing" ]; then
        echo "il lui manque ${missing//$'\n'/, }"
    fi
}

# Sets $python, with which environments are built. If there is none, $python_obstacle says what to install.
find_python() {
    local path fault version=3.$python_minor
    python=""
    python_obstacle="Il faut installer Python $version ou plus récent, avec venv, hors de /root et de /home : par exemple"
    python_obstacle+=" dans /opt/python$version, avec un lien /usr/local/bin/python$version."
    python_obstacle+=" Voyez « Install Python » dans docs/installation.md."
    while read -r path; do
        fault=$(describe_python_fault "$path")
        if [ -z "$fault" ]; then
            python=$path python_obstacle=""
            return
        fi
        python_obstacle+=$'\n'"$path ne convient pas : $fault."
    done < <(list_pythons)
}

require_python() {
    find_python
    [ -n "$python" ] || fail "$python_obstacle"
}

# Releases

get_release_name() { basename "$(readlink -f "$1")"; }

# Usage: install_requirements ENVIRONMENT FILE
install_requirements() {
    "$1/bin/pip" install --quiet --disable-pip-version-check --no-compile --require-hashes --requirement "$2"
    # The site cannot write beside its code, so it would compile it again at each start.
    "$1/bin/python" -m compileall -qq -j 0 -x '/tests?/' "$1/lib" || true
}

# Adds to a release the packages of S3 and Redis, if the settings ask for them.
install_optional_requirements() {
    if [[ $(get_setting S3_BUCKET) || $(get_setting BACKUP_OFFSITE_URL) == s3* ]]; then
        install_requirements "$1/.venv" "$1/requirements/s3.txt"
    fi
    if [ -n "$(get_setting CACHE_URL)" ]; then install_requirements "$1/.venv" "$1/requirements/redis.txt"; fi
}

# An environment links to its Python, so the same version in another folder needs another environment.
get_environment_name() {
    cat "$1"/requirements/{base,redis,s3}.txt <(echo "$python" && "$python" -V) <(list_local_requirements "$1") |
        sha256sum | cut -c -12
}

link_environment() {
    local environment
    environment=$ENVIRONMENTS/$(get_environment_name "$1")
    if [ ! -e "$environment/COMPLETE" ]; then
        require_space "$ROOT" "$RELEASE_MEGABYTES"
        "$python" -m venv --clear "$environment"
        install_requirements "$environment" "$1/requirements/base.txt"
        install_local_requirements "$environment" "$1"
        touch "$environment/COMPLETE"
    fi
    ln -s "$environment" "$1/.venv"
}

# Builds $source in the folder $release, which the running site does not use. COMMIT, written last, marks it complete.
build_release() {
    if [ -e "$release/COMMIT" ]; then
        install_optional_requirements "$release"
        return
    fi
    rm -rf "$release"
    mkdir -p "$release"
    list_files "$source" | tar --create --directory "$source" --verbatim-files-from --files-from - |
        tar --extract --no-same-owner --directory "$release"
    copy_local_folder
    # Some programs that unpack a ZIP lose the modes.
    chmod -R u=rwX,go=rX "$release"
    chmod +x "$release"/deploy/{install,maillage} "$release/.ci/audit"
    link_environment "$release"
    install_optional_requirements "$release"
    "$release/.venv/bin/python" -m compileall -qq -j 0 "$release" || true
    check_local_apps
    install -d -o maillage "$release/staticfiles"
    manage_release "$release" collectstatic --noinput --verbosity 0
    chown -R root:root "$release/staticfiles"
    echo "$commit" >"$release/COMMIT"
}

# Writes the nginx configuration of a release in its folder, and tests it without touching the one in use.
build_nginx_config() {
    local options
    read -ra options <<<"$(get_setting NGINX_OPTIONS)"
    if [ "$NGINX_SITE" = "$SHARED_NGINX_SITE" ]; then options+=(--shared); fi
    manage_release "$1" MAINTENANCE=0 nginx_conf "${options[@]}" >"$scratch/site.conf"
    # Even a test gives nginx's temporary folders to the configured user.
    echo "user www-data; events {} http { include $scratch/site.conf; }" >"$scratch/nginx.conf"
    nginx -t -q -c "$scratch/nginx.conf"
    cp "$scratch/site.conf" "$1/nginx.conf"
}

# Prints our file of settings in the PostgreSQL that the installer installed. One that was there before has none.
list_postgresql_tuning() { compgen -G '/etc/postgresql/*/main/conf.d/maillage.conf' || true; }

# Needs no connection, so that it can replace a file with which PostgreSQL does not start.
configure_postgresql() {
    local file version
    for file in $(list_postgresql_tuning); do
        if ! cmp --silent "$1/deploy/postgresql.conf" "$file"; then
            cp "$1/deploy/postgresql.conf" "$file"
            version=$(cut -d/ -f4 <<<"$file")
            # Reading one setting checks them all. Debian's service would wait for ever for a server that cannot start.
            env --chdir=/ runuser -u postgres -- "/usr/lib/postgresql/$version/bin/postgres" \
                --config-file="/etc/postgresql/$version/main/postgresql.conf" -C jit >/dev/null || return
            systemctl restart "postgresql@$version-main"
        fi
    done
}

# Gives systemd the units of a release, and removes those that only another release has.
install_units() {
    local file unit
    for file in "$RELEASES"/*/deploy/systemd/*; do
        unit=$(basename "$file")
        if [[ -e $UNITS/$unit && ! -e $1/deploy/systemd/$unit ]]; then
            systemctl disable --quiet --now "$unit"
            rm "$UNITS/$unit"
        fi
    done
    cp "$1"/deploy/systemd/* "$UNITS"
    systemctl daemon-reload
}

# Makes a release the current one. The services must be stopped.
switch_to() {
    ln -sfn "$1" "$CURRENT.new"
    mv --no-target-directory "$CURRENT.new" "$CURRENT"
    install_units "$1"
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

# Asks gunicorn where nginx does: on its socket, or on the address of BIND.
get_http_status() {
    local upstream target
    upstream=$(sed -nE '/^upstream maillage/,/}/s/^ *server (.*);$/\1/p' "$CURRENT/nginx.conf")
    target=("http://$upstream$1")
    if [[ $upstream == unix:* ]]; then target=(--unix-socket "${upstream#unix:}" "http://localhost$1"); fi
    curl --silent --noproxy '*' --max-time 60 --output /dev/null --write-out '%{http_code}' \
        --header "Host: $(get_setting ALLOWED_HOSTS | cut -d, -f1)" --header 'X-Forwarded-Proto: https' \
        --header 'X-Forwarded-For: 127.0.0.1' "${target[@]}"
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
    warn "Le site n’a pas démarré correctement : « maillage logs » en dit plus."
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
        age --decrypt --identity <(read_private_keys <"$2") <"$1" >"$scratch/archive" ||
            fail "Cette archive est endommagée, ou a été chiffrée pour une autre clé que celle de $2."
    else
        cat "$1" >"$scratch/archive"
    fi
    chown maillage "$scratch/archive"
}
