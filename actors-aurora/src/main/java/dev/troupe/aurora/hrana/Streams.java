package dev.troupe.aurora.hrana;

import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.net.port.BufferBudget;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Shares;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * The sessions of a port. A stream outlives its HTTP request: it rests under a baton, which cannot
 * be guessed and serves once, so that only one request at a time has it.
 *
 * <p>libSQL's native client never asks for a new stream. So one without a transaction rests for any
 * time, and if it had neither settings nor texts, its baton opens a new one after it is gone.
 */
final class Streams {
  private static final int ENTRY_BYTES = 128;

  private static final String RESUMABLE = ".resumable";
  private static final Pattern COUNTER =
      Pattern.compile("(?i)\\b(last_insert_rowid|(total_)?changes)\\s*\\(");

  private final Map<String, Stream> open = new ConcurrentHashMap<>();
  private final Map<String, Stream> resting = new ConcurrentHashMap<>();
  private final AtomicLong rests = new AtomicLong();
  private final Aurora aurora;
  private final PortSettings settings;
  private final BufferBudget budget;
  private final Shares space;

  Streams(Aurora aurora, PortSettings settings, BufferBudget budget) {
    this.aurora = aurora;
    this.settings = settings;
    this.budget = budget;
    space =
        new Shares(
            settings.access().maxConnections(),
            "streams (" + PortSettings.SECTION + ".max-connections)");
  }

  /** A new one if the baton is null. */
  Stream take(String baton, boolean replica, Optional<Login> user) {
    if (baton == null) {
      return open(UUID.randomUUID().toString(), replica, user);
    }
    Stream stream = resting.remove(baton);
    if (stream != null) {
      stream.expiry.cancel(false);
      return stream;
    } else if (!baton.endsWith(RESUMABLE) || baton.length() > ENTRY_BYTES) {
      throw expired();
    }
    stream = open(baton.substring(0, baton.indexOf('.')), replica, user);
    stream.lacksCounters = true;
    return stream;
  }

  private static Refusal expired() {
    return new Refusal(
        BAD_REQUEST, "STREAM_EXPIRED", "the stream has expired, or its baton was used before");
  }

  private Stream open(String id, boolean replica, Optional<Login> user) {
    if (open.containsKey(id)) {
      throw expired();
    }
    Shares.Holding place = space.open();
    for (Optional<String> why = place.hold(user, 1); why.isPresent(); why = place.hold(user, 1)) {
      if (!closeOldestIdle(space.of(user)) && place.hold(user, 1).isPresent()) {
        throw new Refusal(
            SERVICE_UNAVAILABLE, "TOO_MANY_STREAMS", "too many open streams: " + why.get());
      }
    }
    Stream stream = new Stream(id, replica ? aurora.replicaSession() : aurora.session(), place);
    if (open.putIfAbsent(id, stream) != null) {
      stream.close();
      throw expired();
    }
    return stream;
  }

  /**
   * A client that never closes its streams must not lock the others out. The user who has most
   * pays, and never one who has fewer than the asker.
   */
  private boolean closeOldestIdle(long ofAsker) {
    Optional<Map.Entry<String, Stream>> oldest =
        resting.entrySet().stream()
            .filter(it -> it.getValue().session.transaction() == SqlSession.Transaction.NONE)
            .filter(it -> it.getValue().place.ofItsUser() >= ofAsker)
            .min(
                Map.Entry.comparingByValue(
                    Comparator.<Stream>comparingLong(it -> -it.place.ofItsUser())
                        .thenComparingLong(it -> it.restNumber)));
    if (oldest.isEmpty() || !resting.remove(oldest.get().getKey(), oldest.get().getValue())) {
      return false;
    }
    oldest.get().getValue().close();
    return true;
  }

  void close() {
    open.values().forEach(Stream::close);
  }

  /** A session, and the texts that its client has stored. */
  final class Stream {
    final SqlSession session;
    private final Map<Integer, String> texts = new HashMap<>();
    private final BufferBudget.Share share = budget.open("a stream of Hrana", this::close);
    private final AtomicBoolean closed = new AtomicBoolean();
    private final String id;
    private final Shares.Holding place;
    private long textBytes;
    private boolean hasSettings;
    private boolean lacksCounters;
    private volatile String baton = "";
    private volatile long restNumber;
    private volatile Future<?> expiry = CompletableFuture.completedFuture(null);

    private Stream(String id, SqlSession session, Shares.Holding place) {
      this.place = place;
      this.id = id;
      this.session = session;
    }

    /** Notes what a statement leaves in the session, and refuses one that needs what is lost. */
    void admit(String sql) {
      if (lacksCounters && COUNTER.matcher(sql).find()) {
        throw new Refusal(
            BAD_REQUEST,
            "STREAM_EXPIRED",
            "the stream was opened anew, and its last write's counters are lost");
      }
      Tokens first = new Tokens(sql);
      lacksCounters &= !first.takeAny("INSERT", "REPLACE");
      hasSettings |= first.is("PRAGMA") && sql.matches("(?s).*(=|(?i:foreign_keys)).*");
    }

    /** Waits for the next request. Returns the baton, or null if it is closed. */
    String rest(ScheduledExecutorService timers) {
      if (isClosed()) {
        return null;
      }
      boolean idle = session.transaction() == SqlSession.Transaction.NONE;
      String given =
          id + "." + UUID.randomUUID() + (idle && !hasSettings && texts.isEmpty() ? RESUMABLE : "");
      baton = given;
      restNumber = rests.incrementAndGet();
      Runnable expire =
          () -> {
            if (resting.remove(given, this)) {
              close();
            }
          };
      if (!idle) {
        expiry =
            timers.schedule(expire, settings.clientTimeout().toMillis(), TimeUnit.MILLISECONDS);
      }
      resting.put(given, this);
      return given;
    }

    void store(int id, String sql) {
      if (texts.putIfAbsent(id, sql) != null) {
        throw Refusal.malformed("the sql_id " + id + " is in use");
      }
      textBytes += ENTRY_BYTES + sql.length();
      share.hold(textBytes);
    }

    void forget(int id) {
      String sql = texts.remove(id);
      textBytes -= sql == null ? 0 : ENTRY_BYTES + sql.length();
      share.hold(textBytes);
    }

    String text(int id) {
      String sql = texts.get(id);
      if (sql == null) {
        throw Refusal.malformed("no SQL is stored with the sql_id " + id);
      }
      return sql;
    }

    boolean isClosed() {
      return closed.get();
    }

    /** Rolls its transaction back. Any thread may call. */
    void close() {
      if (!closed.getAndSet(true)) {
        resting.remove(baton);
        expiry.cancel(false);
        open.remove(id, this);
        share.close();
        place.close();
        session.close();
      }
    }
  }
}
