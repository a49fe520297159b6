package dev.troupe.app.audit;

import dev.troupe.net.audit.Action;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** A merge of the nodes' audit logs by time. It holds one page of each series of files. */
public final class AuditReader {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

  /** Gets a page from a node, and may block. */
  interface Pages {
    AuditLog.Page read(String node, String kind, long file, long offset) throws IOException;
  }

  /** Waits for a stage that has a time limit. */
  public interface Waiting {
    <T> T await(CompletionStage<T> stage) throws IOException;
  }

  private final Pages pages;
  private final String since;
  private final String until;
  private final Set<String> problems = new TreeSet<>();
  private final PriorityQueue<Series> next =
      new PriorityQueue<>(
          Comparator.<Series, String>comparing(it -> it.time).thenComparing(it -> it.line));

  AuditReader(Collection<String> nodes, Pages pages, Instant since, Instant until)
      throws IOException {
    this.pages = pages;
    this.since = AuditLine.time(since);
    this.until = AuditLine.time(until);
    for (String node : nodes) {
      for (Action.Kind kind : Action.Kind.values()) {
        new Series(node, AuditLog.word(kind)).advance();
      }
    }
  }

  /**
   * Reads the lines from {@code since} to before {@code until}, of these nodes with their
   * addresses.
   */
  public static AuditReader of(
      ActorSystem<?> system,
      Map<String, String> nodes,
      Instant since,
      Instant until,
      Waiting waiting)
      throws IOException {
    AuditLog.Page silence = new AuditLog.Page("", 0, 0, false, "does not answer");
    Pages pages =
        (node, kind, file, offset) -> {
          ActorRef<AuditLog.Read> log =
              ActorRefResolver.get(system)
                  .resolveActorRef(nodes.get(node) + "/system/" + AuditLog.NAME);
          CompletionStage<AuditLog.Page> page =
              AskPattern.ask(
                  log,
                  self -> new AuditLog.Read(self, kind, file, offset, since.toEpochMilli()),
                  ANSWER_LIMIT,
                  system.scheduler());
          return waiting.await(page.exceptionally(timeout -> silence));
        };
    return new AuditReader(nodes.keySet(), pages, since, until);
  }

  /** The next lines; none at the end. */
  public List<String> next() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int bytes = 0; bytes < AuditLine.MAX_BYTES && !next.isEmpty(); ) {
      Series first = next.remove();
      lines.add(first.line);
      bytes += first.line.length();
      first.advance();
    }
    return lines;
  }

  /** Why lines are missing. */
  public Set<String> problems() {
    return problems;
  }

  /** One kind of lines of one node. */
  private final class Series {
    private final String node;
    private final String kind;
    private AuditLog.Page page = new AuditLog.Page("", 0, 0, true, "");
    private Iterator<String> lines = Collections.emptyIterator();
    private String line;
    private String time;

    Series(String node, String kind) {
      this.node = node;
      this.kind = kind;
    }

    /** It reads past {@code until}, because the node's clock may have been set back. */
    void advance() throws IOException {
      while (lines.hasNext() || page.more()) {
        if (!lines.hasNext()) {
          page = pages.read(node, kind, page.file(), page.offset());
          lines = page.lines().lines().iterator();
          if (!page.problem().isEmpty()) {
            problems.add(node + " " + page.problem());
          }
          continue;
        }
        line = lines.next();
        time = AuditLine.timeOf(line).orElse("");
        if (time.isEmpty()) {
          problems.add(node + " has damaged lines in its files " + kind + "-*");
        } else if (time.compareTo(since) >= 0 && time.compareTo(until) < 0) {
          next.add(this);
          return;
        }
      }
    }
  }
}
