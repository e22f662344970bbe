# shellcheck shell=bash
# `maillage check-updates`, which maillage-updates.timer runs each day. It needs deploy/common.sh.
# Root reads the repository, whose credentials it keeps. The site is given two texts, and nothing fetched is run.

MAX_FETCHED_BYTES=1000000

# It has a reference of its own and takes no lock, so that it never gets in the way of an upgrade.
fetch_followed_branch() {
    local branch proxies
    branch=$(git -C "$REPOSITORY" config --default HEAD maillage.branch) || return
    mapfile -t proxies < <(read_settings "$SETTINGS" | grep -E '^(HTTPS|ALL|NO)_PROXY=')
    env "${proxies[@]}" GIT_TERMINAL_PROMPT=0 timeout --foreground 30m git -C "$REPOSITORY" \
        fetch --quiet --no-tags --no-write-fetch-head --no-auto-maintenance origin "+$branch:refs/announced"
}

read_fetched_file() { git -C "$REPOSITORY" cat-file blob "refs/announced:$1" | head --bytes "$MAX_FETCHED_BYTES" || true; }

# What Git says of a failure may quote a password, so it stays in root's journal.
check_updates() {
    if [ ! -d "$REPOSITORY" ]; then
        manage record_latest_version --failure no-repository
    elif ! fetch_followed_branch; then
        manage record_latest_version --failure unreachable
    else
        # The version is on the first line, and the changelog follows.
        manage record_latest_version < <(
            printf '%s\n' "$(read_fetched_file pyproject.toml | read_version)"
            read_fetched_file CHANGELOG.md
        )
    fi
}
