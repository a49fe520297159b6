# shellcheck shell=bash
# Machines for a cluster of `troupe init`, as network namespaces. A trial sources this first, with its arguments,
# and goes on in a folder and a network of its own. TROUPE names another command line than ./troupe.
top=$(CDPATH='' cd "$(dirname "$0")/../../.." && pwd -P)
here=$(CDPATH='' cd "$(dirname "$0")" && pwd -P)
trial=$(basename "$here")
PATH=$(dirname "${TROUPE:-$top/troupe}"):$PATH:/usr/sbin:/sbin

fail() {
  echo "$trial: FAILED: $*" >&2
  exit 1
}

# A network, processes and mounts of its own: nothing outside can be reached, and all ends with process 1.
if [ $$ -ne 1 ] || [ -z "${MACHINES:-}" ]; then
  [ "$(id -u)" -eq 0 ] || fail 'it takes root to make machines'
  troupe --version > /dev/null 2>&1 || fail './troupe does not run'
  run=$(mktemp -d -t "$trial.XXXXXX")
  echo "The machines' files are in $run until all has passed."
  MACHINES=$run setpriv --pdeathsig KILL unshare --net --mount --pid --fork --kill-child --mount-proc "$here/run" "$@"
  exec rm -rf "$run"
fi
trap 'exit 130' INT TERM
run=$MACHINES
cd "$run" || exit
mount -t tmpfs tmpfs /run
ip link add switch type bridge
ip link set switch up

# machine NAME NUMBER. As in Debian, a machine resolves its own name to loopback.
machine() {
  mkdir -m 755 "$1"
  printf '127.0.0.1 localhost %s\n127.0.1.1 %s\n' "$HOSTNAME" "$1" > "$1/hosts"
  [ "$1" = m3 ] || echo '10.0.0.3 m3' >> "$1/hosts"
  ip netns add "$1"
  ip link add "to-$1" type veth peer name eth0 netns "$1"
  ip link set "to-$1" master switch up
  ip -n "$1" address add "10.0.0.$2/24" dev eth0
  ip -n "$1" link set eth0 up
  ip -n "$1" link set lo up
}

# on MACHINE COMMAND: the machine's folder hides those of the others.
on() {
  # shellcheck disable=SC2016
  ip netns exec "$1" sh -ec 'mount --bind "$0/$1" "$0"; cd "$0"; mount --bind hosts /etc/hosts; shift; exec "$@"' "$run" "$@"
}

admin() { on desk timeout 600 troupe "$@" --config cluster/admin; }

checks=0 failures=0

# check STATUS PATTERN COMMAND
check() {
  local status=0 said
  said=$("${@:3}" 2>&1) || status=$?
  checks=$((checks + 1))
  if [ "$status" -eq "$1" ] && grep -Eq -- "$2" <<< "$said"; then
    echo "ok $SECONDS s: ${*:3}"
  else
    printf 'FAILED with status %s: %s\n%s\n' "$status" "${*:3}" "$said"
    failures=$((failures + 1))
  fi
}

await() {
  local end=$((SECONDS + 300))
  until "$@" > awaited.txt 2>&1; do
    [ "$SECONDS" -lt "$end" ] || fail "$*: $(cat awaited.txt m?/node.txt)"
    sleep "${PAUSE:-3}"
  done
}
