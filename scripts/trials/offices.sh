# shellcheck shell=bash disable=SC2034,SC2154
# Three nodes of the booking example, which take typed commands. A trial sources this file at the top
# of the clone, and sets `program` to the further arguments of java.
jar=$PWD/examples/booking/target/booking.jar
port=${PORT:-7490}
work=$(mktemp -d)
cd "$work"

pids=() inputs=() outputs=() seeds=()
for n in 0 1 2; do
  mkfifo "$n.in" "$n.out"
  exec {input}<> "$n.in" {output}<> "$n.out"
  inputs+=("$input") outputs+=("$output")
  seeds+=("-Dpekko.cluster.seed-nodes.$n=pekko://booking@127.0.0.1:$((port + n))")
done

start() {
  for n; do
    java "${seeds[@]}" "-Dpekko.remote.artery.canonical.port=$((port + n))" "${program[@]}" \
      < "$n.in" > "$n.out" 2>> "$n.log" &
    pids[n]=$!
  done
}

crash() {
  for n; do
    kill -9 "${pids[n]}" || true
    wait "${pids[n]}" || true
    unset 'pids[n]'
  done 2> /dev/null
}
trap 'crash "${!pids[@]}"' EXIT

fail() {
  echo "FAILED: $1; the nodes' logs are in $work" >&2
  exit 1
}

# Types the command $2 at the node $1, and sets $answer.
ask() {
  echo "$2" >&"${inputs[$1]}"
  read -r -t "${patience:-150}" -u "${outputs[$1]}" answer || fail "node $1 has not answered '$2'"
}

expect() {
  ask "$1" "$2"
  [[ $answer = *"$3"* ]] || fail "node $1 has answered '$2' with '$answer', not with '$3'"
}
