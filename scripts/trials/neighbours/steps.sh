# shellcheck shell=bash
# The steps of the trial, in their order. To add one, write step_NAME and name it here. `beside` checks a command
# while the bystander works, and `mistake` runs a script of the folder mappers as Bob's job.
# shellcheck disable=SC2034
steps=(processes memory processor disk log gfs administrator orphans)

# "has failed:" without a count says that the task was tried only once.
step_processes() {
  beside 1 'has failed: the task .*[0-9]+.*troupe.mapreduce.task.limits.processes' mistake sleepers.sh
  PAUSE=0.5 await no_process 'sleep 60'
}

step_memory() {
  beside 1 'has failed: the task .*[0-9]+ MiB.*troupe.mapreduce.task.limits.memory' mistake workers.pl
}

step_processor() {
  beside 0 '' mistake spinners.pl -D job.backup-tasks=false
}

step_disk() {
  beside 1 'no room' mistake filler.sh
}

step_log() {
  beside 1 'log-limit' mistake printer.sh
}

step_gfs() {
  check 0 '' admin gfs quota set /home/bob --bytes 10MiB
  beside 1 'has failed: .*quota' mistake writer.sh --reducers 0
  check 0 '' admin gfs quota clear /home/bob
}

# An administrator's tasks have no sandbox.
as_administrator() {
  on desk timeout 300 troupe mr streaming --config cluster/admin --file "$1" --mapper "./$1" \
    "${@:2}" /home/bob/in "/out-$RANDOM$RANDOM"
}

step_administrator() {
  ROUNDS=1 beside 1 'has failed: the task .*limits.processes' as_administrator sleepers.sh
  PAUSE=0.5 await no_process 'sleep 60'
  ROUNDS=1 beside 1 'has failed: the task .*limits.memory' as_administrator workers.pl
}

# A task's daemon ends when its node is killed. This step stays the last.
step_orphans() {
  local job
  job=$(as_administrator daemon.sh --background | grep -Eom1 '[a-z-]+-[0-9a-f]{16}')
  PAUSE=0.5 await pgrep -fx 'sleep 7411'
  xargs kill -9 < <(cat m?/node.pid)
  PAUSE=0.5 await no_process 'sleep 741[12]'
  echo "ok $SECONDS s: no process of $job is left"
  stop_all
  for i in 1 2 3; do start "$i"; done
  await admin status
  admin mr kill "$job" > /dev/null || true
}

# The milliseconds of processor time that the three machines have used.
machines_time() {
  local group
  for i in 1 2 3; do
    group=$(groups_of "m$i" | tail -n 1)
    cat "$group/cpuacct.usage" 2> /dev/null || sed -n 's/^usage_usec \(.*\)/\1000/p' "$group/cpu.stat"
  done | awk '{ sum += $1 } END { printf "%d\n", sum / 1e6 }'
}

# Times a small job in the sandbox, from its command's start to its end. The first three runs only warm the nodes.
step_cost() {
  local round began used wall=() processor=()
  for round in $(seq -2 "${RUNS:-7}"); do
    began=$(date +%s%3N) used=$(machines_time)
    ann mr streaming --mapper cat --reducer cat /home/ann/text "/home/ann/cost-$RANDOM$RANDOM" > job.txt 2>&1
    [ "$round" -lt 1 ] || wall+=($(($(date +%s%3N) - began))) processor+=($(($(machines_time) - used)))
  done
  echo "milliseconds of wall time: $(printf '%s\n' "${wall[@]}" | sort -n | xargs)"
  echo "of the machines' processor time: $(printf '%s\n' "${processor[@]}" | sort -n | xargs)"
}
