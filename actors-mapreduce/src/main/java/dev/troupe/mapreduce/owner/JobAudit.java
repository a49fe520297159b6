package dev.troupe.mapreduce.owner;

import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import java.util.Optional;

/**
 * The audit log's lines for jobs. They have no parameter of the user's, since it may be a secret.
 */
public final class JobAudit {

  private JobAudit() {}

  public static AuditEvent started(Origin by, String job, JobSpec spec) {
    AuditEvent event =
        AuditEvent.of(Action.JOB_START, by).with("job", job).with("output", spec.outputFolder());
    return Optional.ofNullable(spec.parameters().get(WriteMode.PARAMETER))
        .filter(mode -> WriteMode.named(mode).isPresent())
        .map(mode -> event.with("mode", mode))
        .orElse(event)
        .with("inputs", spec.inputs());
  }

  public static AuditEvent killed(Origin by, String job) {
    return AuditEvent.of(Action.JOB_KILL, by).with("job", job);
  }

  /** Whether the registry has turned the request away. */
  public static boolean hadNoEffect(Throwable failure) {
    return failure instanceof JobRefusedException refused && !refused.mayAskAgain();
  }
}
