package dev.troupe.app.node.health;

import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.Credentials;
import dev.troupe.net.tls.PemFiles;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells in time that a certificate of this node ends. It stands among the node's services, so that
 * all who ask for these hear of it.
 */
public final class CertificateWatch implements NodeService.Running {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);

  private static final Duration EARLY = Duration.ofDays(30);
  private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);
  private static final Duration REMIND = Duration.ofDays(1);

  private final String section;
  private final PemFiles files;
  private final InstantSource clock;
  private volatile Path endsFirst;
  private volatile Instant ends = Instant.EPOCH;
  private volatile Optional<String> problem = Optional.empty();
  private String warning = "";
  private Instant remindAt = Instant.EPOCH;
  private Cancellable looking = Cancellable.alreadyCancelled();

  /**
   * For files whose section of the settings is known by name.
   *
   * @param clock by which a certificate ends soon
   */
  CertificateWatch(String section, PemFiles files, InstantSource clock) {
    this.section = section;
    this.files = files;
    this.clock = clock;
    look();
  }

  /** Has looked when it returns, and looks again every minute. */
  public static CertificateWatch start(ActorSystem<?> system, String section, PemFiles files) {
    CertificateWatch watch = new CertificateWatch(section, files, InstantSource.system());
    watch.looking =
        system
            .scheduler()
            .scheduleWithFixedDelay(LOOK_AGAIN, LOOK_AGAIN, watch::look, system.executionContext());
    return watch;
  }

  private void look() {
    String why = "";
    try {
      Credentials read = Credentials.checked(files);
      Optional<Instant> authority = read.authorityEnds().filter(read.ends()::isAfter);
      endsFirst = authority.flatMap(end -> files.ca()).orElse(files.certificate());
      ends = authority.orElse(read.ends());
      problem = Optional.empty();
      if (isSoon()) {
        why = endsFirst + " ends on " + ends + ": renew it";
      }
    } catch (BadTlsFile e) {
      why = e.getMessage();
      problem = Optional.of(why);
    }
    warn(why);
  }

  private boolean isSoon() {
    return clock.instant().plus(EARLY).isAfter(ends);
  }

  /** Once a day, and when there is another reason. */
  private void warn(String why) {
    Instant now = clock.instant();
    if (!why.isEmpty() && (!why.equals(warning) || now.isAfter(remindAt))) {
      LOG.warn("{}: {}", section, why);
      remindAt = now.plus(REMIND);
    }
    warning = why;
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    ServiceStatus status = problem.map(ServiceStatus::unready).orElseGet(ServiceStatus::ready);
    status.details().put("expires", ends.toString());
    if (problem.isEmpty() && isSoon()) {
      status.details().put("renew", endsFirst.toString());
    }
    return CompletableFuture.completedFuture(status);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("troupe.certificate.expires", () -> ends.getEpochSecond())
        .description(
            "When the certificate expires, or its authority if that is earlier; since 1970")
        .baseUnit("seconds")
        .tag("of", section)
        .register(registry);
  }

  @Override
  public void close() {
    looking.cancel();
  }
}
