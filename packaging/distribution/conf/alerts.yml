# Alert rules for Prometheus. List this file in rule_files, and scrape all nodes in a job named troupe.
groups:
  - name: troupe
    rules:
      - alert: TroupeNodeDown
        expr: up{job="troupe"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Start the node, or read log/node.log in its folder."

      - alert: TroupeServiceNotReady
        expr: troupe_service_ready == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} on {{ $labels.instance }} cannot serve clients"
          description: "`troupe status` has the cause."

      - alert: TroupeServiceDegraded
        expr: troupe_service_degraded == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} on {{ $labels.instance }} refuses work or has lost something"
          description: "`troupe status` has the cause and the remedy."

      - alert: TroupeNoLeader
        expr: troupe_raft_has_leader == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The group {{ $labels.group }} has no leader on {{ $labels.instance }}"
          description: "Bring back a majority of its voters."

      - alert: TroupeJournalRefusesWrites
        expr: troupe_journal_state{state!="open"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The journal of {{ $labels.instance }} is {{ $labels.state }}"
          description: "Make room on the disk, or replace it."

      - alert: TroupeDiskShort
        expr: troupe_disk_short == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.system }} has no room to grow on {{ $labels.instance }}"
          description: "`troupe status` says whether it lacks bytes or inodes. Delete data, add a node, or raise troupe.disk.max-bytes."

      - alert: TroupeReplicasFillHeap
        expr: troupe_gfs_replicas > 0.95 * troupe_gfs_replicas_limit
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has nearly as many replicas as its heap allows"
          description: "Delete files, add a node, or raise the heap."

      # This alert and the next spare a cluster of one node, which can keep only one copy.
      - alert: TroupeChunksLackReplicas
        expr: troupe_gfs_master_chunks_underreplicated > 0 unless on () count(up{job="troupe"}) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Chunks of GFS lack replicas"
          description: "`troupe gfs fsck` names the files. Bring back a node, or add one."

      - alert: TroupePartitionsLackCopies
        expr: troupe_frangipani_petal_partitions_degraded > 0 unless on () count(up{job="troupe"}) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Partitions of Frangipani lack a copy"
          description: "Bring back a node, or add one."

      - alert: TroupeChangesLost
        expr: troupe_frangipani_lost_paths > 0
        labels: {severity: warning}
        annotations:
          summary: "A workstation of Frangipani has lost changes of {{ $value }} paths"
          description: "`troupe status` names the rescue folder. Take what you need from it, and delete it."

      - alert: TroupeCertificateExpires
        expr: troupe_certificate_expires_seconds - time() < 30 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The certificate {{ $labels.of }} of {{ $labels.instance }} has less than 30 days left"
          description: "Run `troupe init renew` or ask your authority, and copy the files."

      # Only the nodes that a backup reaches know of it, so their last values count for a day.
      - alert: TroupeBackupOld
        expr: time() - max by (job) (max_over_time(troupe_backup_last_success_seconds[1d])) > 26 * 3600
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The cluster has had no good backup for 26 hours, or never"
          description: "Read `journalctl -u troupe-backup`, or enable troupe-backup.timer on one machine."
