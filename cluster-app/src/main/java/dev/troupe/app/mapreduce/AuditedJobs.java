package dev.troupe.app.mapreduce;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.owner.JobAudit;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.Origin;
import java.util.concurrent.CompletionStage;

/** The starts and kills that a node asks for on behalf of a command, with their audit lines. */
record AuditedJobs(Audit audit, Origin by, MapReduceClient jobs) {

  /** With a key the answer may be of earlier work, which has had its line. */
  CompletionStage<JobStatus> submit(String job, JobSpec spec) {
    return audit.recordAfter(
        jobs.submit(job, spec),
        JobAudit.started(by, job, spec),
        JobAudit::hadNoEffect,
        status -> status.job().equals(job));
  }

  CompletionStage<JobStatus> kill(String job) {
    return audit.recordAfter(jobs.kill(job), JobAudit.killed(by, job), JobAudit::hadNoEffect);
  }
}
