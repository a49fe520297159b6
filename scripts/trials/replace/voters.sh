# shellcheck shell=bash
# The steps that the trials of `members replace` share. The node nK runs on the machine mK, at 10.0.0.K.

start() { on "m$1" troupe node --config node/node.conf >> "m$1/node.txt" 2>&1 & }

# install NUMBER FOLDER
install() {
  rm -rf "m$1/node" "m$1/node.txt"
  cp -r "$2" "m$1/node"
  ip link set "to-m$1" up
  start "$1"
}

signal() { ip netns pids "$2" | xargs -r kill "-$1"; }

# The machine answers no packet any more.
lose() {
  ip link set "to-m$1" down
  signal KILL "m$1"
}

# The first machine's own word, which costs no JVM.
ask() { on "m$1" curl -s --noproxy '*' --max-time 20 http://127.0.0.1:7411/status | jq -er "$2"; }

found() {
  local i
  for i in $(seq 9); do machine "m$i" "$i"; done
  machine desk 20
  on desk troupe init 10.0.0.1 10.0.0.2 10.0.0.3 "$@" > /dev/null
  for i in 1 2 3; do install "$i" "desk/cluster/n$i"; done
  for i in 1 2 3; do PAUSE=1 await ask "$i" '[.services[].ready] | all'; done
}

# replace OLD NEW: begins the command, which writes to replace.txt.
replace() {
  : > replace.txt
  admin members replace "n$1" "10.0.0.$2" > replace.txt 2>&1 &
  command=$!
}

says() { PAUSE=0.2 await grep -E "$1" replace.txt; }

# Does on machine $1 what the command says.
obey() {
  says '^Copy'
  install "$1" "desk/cluster/$(sed -n 's|^Copy .*/\([^ ]*\) to .*|\1|p' replace.txt)"
}

finish() {
  wait "$command" || fail "the command has failed: $(cat replace.txt)"
  sed 's/^/    /' replace.txt
}
