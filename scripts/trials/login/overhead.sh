# shellcheck shell=bash
# Times the same jobs of ann and of an administrator in turns. Both have only a login, so the sandbox is the one
# difference. The first round warms the nodes, and does not count.
admin users add boss --admin --login boss.login > /dev/null
cp desk/boss.login laptop/
boss() { on laptop env HOME="$PWD/boss" XDG_CONFIG_HOME= timeout 600 troupe "$@"; }
boss login boss.login > /dev/null

awk 'BEGIN { srand(1); for (i = 0; i < 2500000; i++) { for (w = 0; w < 10; w++) printf "w%d ", rand() * rand() * 50000; print "" } }' \
  > laptop/text
awk 'BEGIN { srand(1); print "shop,total"; for (i = 0; i < 4000000; i++) printf "s%d,%d\n", rand() * 1000, rand() * 100 }' \
  > laptop/large.csv
TIMEFORMAT="put of $(du -cm laptop/text laptop/large.csv | tail -n 1 | cut -f 1) MB: %1R s"
time ann gfs put text large.csv /home/ann/

TIMEFORMAT=%2R
for job in 'wordcount /home/ann/sales.csv' 'wordcount /home/ann/text' 'run Totals.java /home/ann/large.csv'; do
  read -ra words <<< "$job"
  for round in $(seq 0 "${ROUNDS:-5}"); do
    users=(ann boss)
    [ $((round % 2)) -eq 0 ] || users=(boss ann)
    for user in "${users[@]}"; do
      [ "$round" -gt 1 ] || : > "$user.times"
      { time "$user" mr "${words[@]}" "/home/ann/out-$RANDOM$RANDOM" > job.txt 2>&1; } 2>> "$user.times"
    done
  done
  echo "$job, seconds in the sandbox: $(sort -n ann.times | xargs); without: $(sort -n boss.times | xargs)"
done
