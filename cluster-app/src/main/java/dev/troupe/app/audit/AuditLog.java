package dev.troupe.app.audit;

import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node's audit log, with the actor that reads it for other nodes. */
public final class AuditLog implements Extension {
  /** The name of the folder, of the routes, and of a field in the status of nodes that have it. */
  public static final String NAME = "audit";

  private static final Duration RETRY = Duration.ofSeconds(5);

  /** A flood of refused logins must not keep the disk busy with syncs. */
  private static final long SYNC_MILLIS = 100;

  private static final String DROPPED =
      "has dropped the lines of %s-* before %s; troupe.node.audit.files keeps more";

  /** Asks for the next lines of one kind. */
  @Growing
  record Read(ActorRef<Page> replyTo, String kind, long file, long offset, long sinceMillis)
      implements KryoMessage {}

  /**
   * A {@link LineFiles.Piece}.
   *
   * @param problem why the node's files lack lines or cannot be read; empty if all is well
   */
  @Growing
  record Page(String lines, long file, long offset, boolean more, String problem)
      implements KryoMessage {}

  private static final ExtensionId<AuditLog> ID = new NodeExtensionId<>(system -> new AuditLog());

  private final Map<String, AuditWriter> writers = new ConcurrentHashMap<>();

  private AuditLog() {}

  public static AuditLog get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Call it before any port opens. */
  public static void start(ActorSystem<?> system, String node, Path data, AuditSettings bounds) {
    AuditLog log = get(system);

    var blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    Executor soon = CompletableFuture.delayedExecutor(SYNC_MILLIS, TimeUnit.MILLISECONDS, blocking);
    for (Action.Kind kind : Action.Kind.values()) {
      LineFiles files = new LineFiles(data.resolve(NAME), word(kind), bounds);
      // The other kinds come from the ports' threads, which must not wait for the disk.
      Optional<Executor> sync = kind == Action.Kind.CHANGES ? Optional.empty() : Optional.of(soon);
      log.writers.put(word(kind), new AuditWriter(files, node, InstantSource.system(), sync));
    }
    Audit.get(system).writeTo(event -> log.write(event, event.action().kind()));
    Runnable flush = () -> log.writers.values().forEach(AuditWriter::flush);
    system.scheduler().scheduleWithFixedDelay(RETRY, RETRY, flush, blocking);
    system.classicSystem().registerOnTermination(flush);
    system.systemActorOf(
        Behaviors.receiveMessage(
            (Read read) -> {
              read.replyTo().tell(log.page(read));
              return Behaviors.same();
            }),
        NAME,
        DispatcherSelector.blocking());
  }

  static String word(Action.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** Writes to the files of this kind, whichever the action has. */
  public void write(AuditEvent event, Action.Kind kind) {
    writers.get(word(kind)).write(event);
  }

  private Page page(Read read) {
    AuditWriter writer = writers.get(read.kind());
    if (writer == null) { // a kind that this node does not know
      return new Page("", 0, 0, false, "");
    }
    return page(writer.files(), writer.flush(), read);
  }

  /** Without a time, the reader asks for what there is, and misses no dropped line. */
  static Page page(LineFiles files, long unwritten, Read read) {
    try {
      LineFiles.Piece piece = files.read(read.file(), read.offset(), read.sinceMillis());
      String since = AuditLine.time(Instant.ofEpochMilli(read.sinceMillis()));
      Optional<String> dropped =
          (read.file() == 0 && read.sinceMillis() > 0
                  ? files.keptSince()
                  : Optional.<String>empty())
              .filter(oldest -> since.compareTo(oldest) < 0)
              .map(oldest -> DROPPED.formatted(read.kind(), oldest));
      String problem =
          unwritten == 0 || piece.more()
              ? dropped.orElse("")
              : "cannot write " + unwritten + " lines to its disk";
      return new Page(piece.lines(), piece.file(), piece.offset(), piece.more(), problem);
    } catch (IOException | UncheckedIOException e) {
      return new Page("", 0, 0, false, "cannot read its files: " + e);
    }
  }
}
