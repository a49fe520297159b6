# shellcheck shell=bash disable=SC2154
# A day's work by each way, and its audit log read with jq. ./run sources this after ann's first job.
secret=$(cut -d: -f2 laptop/ann/.config/troupe/login/login.user)
local_command() { on m1 setpriv --reuid 65534 --regid 65534 --clear-groups env TROUPE_CACHE="$run/node/cache" troupe "$@" --config node/node.conf; }
web() { on laptop curl -sS --noproxy '*' --cacert "$run/ann/.config/troupe/login/ca.pem" "$@"; }
s3() { web --aws-sigv4 aws:amz:us-east-1:s3 --user "$s3_key" -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$@"; }
s3_key=$(ann users s3-key ann/.config/troupe/login/login.user | cut -d= -f2 | paste -sd:)
job_of() { grep -Eom1 '[a-z0-9_-]+-[0-9a-f]{16}'; }

# Ann's habits.
check 0 /home/ann/sales.csv ann gfs ls
check 1 'ann may not write /elsewhere' ann mr run Totals.java sales.csv /elsewhere
check 0 '' ann gfs mkdir 'odd "}, name' by-webhdfs
check 0 '' ann gfs rm -r 'odd "}, name'
check 0 true web -X DELETE -H "Authorization: Bearer $secret" 'https://10.0.0.2:7418/webhdfs/v1/home/ann/by-webhdfs?op=DELETE'
check 0 '' s3 -f -X PUT -d '' "https://10.0.0.3:17413/home/ann/by-s3/"
check 0 '' s3 -f -X DELETE "https://10.0.0.3:17413/home/ann/by-s3/"
check 0 '' on laptop sh -c 'printf "mkdir by-sftp\nrmdir by-sftp\n" | sftp -q -i key -P 7414 -o StrictHostKeyChecking=no \
  -o UserKnownHostsFile=/dev/null -b - ann@10.0.0.2'
check 1 'has no right' ann audit

# The administrator, from her desk and on a node's machine.
check 0 '' admin gfs mkdir /by-folder /by-socket
check 0 '' admin gfs rm -r /by-folder
check 0 '' local_command gfs rm -r /by-socket
check 0 '' admin fs mkdir /by-fs/below
check 0 '' admin fs rm -r /by-fs
job=$(admin mr streaming --background --mapper 'sleep 600' /home/ann/sales.csv /never | job_of)
check 0 '' local_command mr kill "$job"
check 0 '' admin members transfer n2
check 0 '' admin backup --only users backup

# A secret in the place of a name, a flood, and a certificate of another authority.
check 0 401 web -o /dev/null -w '%{http_code}' -u "$secret:wrong" https://10.0.0.1:17412/nodes
check 0 '' web -Z --parallel-max 30 -H 'Authorization: Bearer wrong' 'https://10.0.0.2:7418/webhdfs/v1/[1-60]?op=LISTSTATUS'
on laptop troupe init 10.0.0.7 --out other > /dev/null
for port in 7412 7413 17412; do
  web -m 5 --cert other/admin/cert.pem --key other/admin/key.pem "https://10.0.0.1:$port/" > /dev/null 2>&1 || true
done

hdfs() { web -X "$2" -H "Authorization: Bearer $1" "https://10.0.0.3:7418/webhdfs/v1/home/ann/$3"; }
check 0 true hdfs "$secret" PUT 'private?op=MKDIRS&permission=700'

# Another ann gets the name while the first one's job runs and a node is down.
old=$(ann mr streaming --background --key night --env "TOKEN=$secret" --mapper 'sleep 600' sales.csv never | job_of)
signal KILL m3
check 3 'lines are missing: n3' admin audit
check 0 '' admin users remove ann
check 1 'gfs:/home/ann has files' admin users add ann --write mapreduce,gfs:/home/ann
check 0 'can read what is in /home/ann' admin users add ann --write mapreduce,gfs:/home/ann --with-files --login second.login
cp desk/second.login laptop/
start 3
check 0 '' bob login second.login
has_failed() { grep 'ann was removed' <<< "$(admin mr status "$old" 2>&1)"; }
await has_failed
check 1 'there is no job' bob mr logs "$old"
check 0 'ann--[0-9a-f]{8}__' bob mr wordcount --key night sales.csv words
check 0 'stays as it is' admin restore backup --only users
await admin status
second=$(cut -d: -f2 laptop/bob/.config/troupe/login/login.user)
check 0 'Permission denied: ann--' hdfs "$second" GET 'private?op=LISTSTATUS'
jobs_at_n3() { web -u "ann:$second" https://10.0.0.3:17412/page/jobs/list | grep -Eo 'ann[0-9a-f-]*__' | sort -u | xargs; }
check 0 '^ann--[0-9a-f]{8}__$' jobs_at_n3

admin audit --since 24h > day.jsonl
jq -r '[.time, .node, .action, .user, .via, .from, .path // .job // .name // .member // .file, .outcome] | @tsv' day.jsonl | uniq -f1 -c
lines() { jq -r "select(.action == \"$1\") | \"\(.user)/\(.via)/\(.from)\"" day.jsonl | LC_ALL=C sort -u | xargs; }
check 0 true jq -s 'map(.time) | . == sort' day.jsonl
check 1 '^0$' grep -c "$secret" day.jsonl
check 0 '^_node/socket/localhost admin/admin/10.0.0.8 admin/data/10.0.0.8 ann/admin/10.0.0.9 ann/s3/10.0.0.9 ann/sftp/10.0.0.9 ann/webhdfs/10.0.0.9$' lines folder-delete
check 0 '^admin/data/10.0.0.8 ann/admin/10.0.0.9$' lines job-start
check 0 '^_node/socket/localhost$' lines job-kill
check 0 '^null/admin/10.0.0.9 null/admin/null null/cluster/null null/data/10.0.0.9 null/webhdfs/10.0.0.9$' lines login-refused
for action in user-add user-remove member-transfer backup restore; do
  check 0 '^admin/admin/10.0.0.8$' lines "$action"
done
check 0 '^600$' sh -c 'stat -c %a m?/node/data/audit/* | sort -u'

echo "login audit: $((checks - failures)) of $checks checks pass"
[ "$failures" -eq 0 ]
