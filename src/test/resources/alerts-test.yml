# For `promtool test rules`. The node "well" has each fault for a moment, and "ill" for good.
rule_files: [../../../packaging/distribution/conf/alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'troupe_journal_state{instance="well",state="open"}', values: 1+0x40}
      - {series: 'up{instance="well",job="other"}', values: 0+0x40}
      - {series: 'up{instance="well",job="troupe"}', values: 1+0x39 0}
      - {series: 'up{instance="ill",job="troupe"}', values: 0+0x40}
      - {series: 'troupe_service_ready{instance="well",service="gfs"}', values: 1+0x39 0}
      - {series: 'troupe_service_ready{instance="ill",service="gfs"}', values: 0+0x40}
      - {series: 'troupe_service_degraded{instance="well",service="gfs"}', values: 0+0x39 1}
      - {series: 'troupe_service_degraded{instance="ill",service="gfs"}', values: 1+0x40}
      - {series: 'troupe_raft_has_leader{instance="well",group="kv"}', values: 1+0x39 0}
      - {series: 'troupe_raft_has_leader{instance="ill",group="kv"}', values: 0+0x40}
      - {series: 'troupe_journal_state{instance="well",state="full"}', values: 0+0x39 1}
      - {series: 'troupe_journal_state{instance="ill",state="full"}', values: 1+0x40}
      - {series: 'troupe_disk_short{instance="well",system="gfs"}', values: 0+0x39 1}
      - {series: 'troupe_disk_short{instance="ill",system="gfs"}', values: 1+0x40}
      - {series: 'troupe_gfs_replicas{instance="well"}', values: 90+0x39 99}
      - {series: 'troupe_gfs_replicas{instance="ill"}', values: 99+0x40}
      - {series: 'troupe_gfs_replicas_limit{instance="well"}', values: 100+0x40}
      - {series: 'troupe_gfs_replicas_limit{instance="ill"}', values: 100+0x40}
      - {series: 'troupe_gfs_master_chunks_underreplicated{instance="well"}', values: 0+0x39 3}
      - {series: 'troupe_gfs_master_chunks_underreplicated{instance="ill"}', values: 3+0x40}
      - {series: 'troupe_frangipani_petal_partitions_degraded{instance="well"}', values: 0+0x39 3}
      - {series: 'troupe_frangipani_petal_partitions_degraded{instance="ill"}', values: 3+0x40}
      - {series: 'troupe_frangipani_lost_paths{instance="well"}', values: 2+0x20 0+0x19}
      - {series: 'troupe_frangipani_lost_paths{instance="ill"}', values: 0+0x39 2}
      - {series: 'troupe_certificate_expires_seconds{instance="well",of="tls"}', values: 2678400+0x39 2505600}
      - {series: 'troupe_certificate_expires_seconds{instance="ill",of="tls"}', values: 2505600+0x40}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="TroupeNodeDown",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupeServiceNotReady",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupeServiceDegraded",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupeNoLeader",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupeJournalRefusesWrites",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupeDiskShort",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupeReplicasFillHeap",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupeChunksLackReplicas",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupeChangesLost",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupePartitionsLackCopies",instance="ill"}', value: 1}
          - {labels: '{alertname="TroupeCertificateExpires",instance="ill"}', value: 1}
  # A cluster of one node lacks copies, and is well.
  - interval: 1m
    input_series:
      - {series: 'up{job="troupe",instance="n1"}', values: 1+0x40}
      - {series: 'troupe_gfs_master_chunks_underreplicated{job="troupe",instance="n1"}', values: 3+0x40}
      - {series: 'troupe_frangipani_petal_partitions_degraded{job="troupe",instance="n1"}', values: 16+0x40}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 40m
        exp_samples: []
  # n2 hears of no backup. "well" has one at 20 h, whose node then goes down; "ill" has its last at 1 h.
  - interval: 5m
    input_series:
      - {series: 'troupe_backup_last_success_seconds{job="well",instance="n1"}', values: 0+0x240 72000+0x12}
      - {series: 'troupe_backup_last_success_seconds{job="well",instance="n2"}', values: 0+0x340}
      - {series: 'troupe_backup_last_success_seconds{job="ill",instance="n1"}', values: 0+0x12 3600+0x328}
      - {series: 'troupe_backup_last_success_seconds{job="never",instance="n1"}', values: 0+0x340}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 28h
        exp_samples:
          - {labels: '{alertname="TroupeBackupOld",job="ill"}', value: 1}
          - {labels: '{alertname="TroupeBackupOld",job="never"}', value: 1}
