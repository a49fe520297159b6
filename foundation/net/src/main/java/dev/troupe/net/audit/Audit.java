package dev.troupe.net.audit;

import dev.troupe.net.Address;
import dev.troupe.net.Failures;
import java.net.SocketAddress;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * The way to a node's audit log. Outside a node it drops all events. Any thread may call, and a
 * full disk fails no call.
 */
public final class Audit implements Extension {
  private static final String DATA_PORT = "data";
  private static final Pattern NAMED_CLIENT = Pattern.compile(".*@([a-z_][a-z0-9_.-]{0,31})");

  private static final ExtensionId<Audit> ID =
      new ExtensionId<>() {
        @Override
        public Audit createExtension(ActorSystem<?> system) {
          return new Audit();
        }
      };

  private volatile Consumer<AuditEvent> log = event -> {};
  private volatile Function<Address, SocketAddress> laneClients = client -> null;

  /** The one of this ActorSystem. */
  public static Audit get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** The node calls this before it opens a port. */
  public void writeTo(Consumer<AuditEvent> log) {
    this.log = log;
  }

  /** The data lane tells where its clients are, or null. */
  public void findClientsBy(Function<Address, SocketAddress> laneClients) {
    this.laneClients = laneClients;
  }

  /** Writes a line before it returns. */
  public void record(AuditEvent event) {
    log.accept(event);
  }

  /**
   * Writes a line when the work has ended, and before the result completes. Cancelling the result
   * cancels the work.
   *
   * @param hadNoEffect tells a refusal, which gets no line, from a failure that leaves it in doubt
   */
  public <T> CompletableFuture<T> recordAfter(
      CompletionStage<T> work, AuditEvent event, Predicate<Throwable> hadNoEffect) {
    return recordAfter(work, event, hadNoEffect, value -> true);
  }

  /** The same for work whose value may show that it had no effect. */
  public <T> CompletableFuture<T> recordAfter(
      CompletionStage<T> work,
      AuditEvent event,
      Predicate<Throwable> hadNoEffect,
      Predicate<T> hadEffect) {
    CompletableFuture<T> running = work.toCompletableFuture();
    CompletableFuture<T> result =
        running
            .whenComplete(
                (value, failure) -> {
                  if (failure == null && hadEffect.test(value)) {
                    record(event);
                  } else if (failure != null && !hadNoEffect.test(Failures.cause(failure))) {
                    record(event.with(AuditEvent.OUTCOME, AuditEvent.UNKNOWN));
                  }
                })
            .copy(); // cancelling the stage itself would skip its line
    var unused = result.whenComplete((value, failure) -> running.cancel(false));
    return result;
  }

  /** The name by which a client of the data port tells whose command it is. */
  public static String clientName(String drawn, String user) {
    return drawn + "@" + user;
  }

  /**
   * The sender of a request to a master, if that is a client of the data port. Empty for a node,
   * which writes the line itself, because only it knows for whom it asks. Such a client amounts to
   * an administrator, so its word for its name is taken.
   */
  public Optional<Origin> ofDataPort(Address sender) {
    if (sender.port() != 0) {
      return Optional.empty();
    }
    Matcher named = NAMED_CLIENT.matcher(sender.node());
    String from = Origin.host(laneClients.apply(sender));
    return Optional.of(new Origin(named.matches() ? named.group(1) : "", DATA_PORT, from));
  }

  /** Writes a refused login if the handshake has failed for the client's certificate. */
  public void handshakeFailed(String port, SocketAddress client, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException
          || String.valueOf(cause.getMessage()).contains("CERTIFICATE_VERIFY_FAILED")) {
        certificateRefused(port, client);
        return;
      }
    }
  }

  /** Takes null for an unknown address. */
  public void certificateRefused(String port, SocketAddress client) {
    record(
        AuditEvent.of(Action.LOGIN_REFUSED, Origin.of(Optional.empty(), port, client))
            .with("certificate", true));
  }
}
