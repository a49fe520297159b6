package dev.troupe.aurora.hrana;

import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.net.port.BufferBudget;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The sessions of a port. A stream outlives its HTTP request: it rests under a baton, which cannot
 * be guessed and serves once, so that only one request at a time has it.
 */
final class Streams {
  private static final int ENTRY_BYTES = 128;

  private final Set<Stream> open = ConcurrentHashMap.newKeySet();
  private final Map<String, Stream> resting = new ConcurrentHashMap<>();
  private final AtomicLong rests = new AtomicLong();
  private final Aurora aurora;
  private final PortSettings settings;
  private final BufferBudget budget;
  private final Semaphore room;

  Streams(Aurora aurora, PortSettings settings, BufferBudget budget) {
    this.aurora = aurora;
    this.settings = settings;
    this.budget = budget;
    room = new Semaphore(settings.access().maxConnections());
  }

  /** A new one if the baton is null. */
  Stream take(String baton, boolean replica) {
    if (baton == null) {
      if (!room.tryAcquire() && !(closeOldestIdle() && room.tryAcquire())) {
        throw new Refusal(
            SERVICE_UNAVAILABLE,
            "TOO_MANY_STREAMS",
            "too many open streams: see " + PortSettings.SECTION + ".max-connections");
      }
      Stream stream = new Stream(replica ? aurora.replicaSession() : aurora.session());
      open.add(stream);
      return stream;
    }
    Stream stream = resting.remove(baton);
    if (stream == null) {
      throw new Refusal(
          BAD_REQUEST, "STREAM_EXPIRED", "the stream has expired, or its baton was used before");
    }
    stream.expiry.cancel(false);
    return stream;
  }

  /** A client that never closes its streams must not lock the others out. */
  private boolean closeOldestIdle() {
    Optional<Map.Entry<String, Stream>> oldest =
        resting.entrySet().stream()
            .filter(it -> it.getValue().session.transaction() == SqlSession.Transaction.NONE)
            .min(Comparator.comparingLong(it -> it.getValue().restNumber));
    if (oldest.isEmpty() || !resting.remove(oldest.get().getKey(), oldest.get().getValue())) {
      return false;
    }
    oldest.get().getValue().close();
    return true;
  }

  void close() {
    open.forEach(Stream::close);
  }

  /** A session, and the texts that its client has stored. */
  final class Stream {
    final SqlSession session;
    private final Map<Integer, String> texts = new HashMap<>();
    private final BufferBudget.Share share = budget.open("a stream of Hrana", this::close);
    private final AtomicBoolean closed = new AtomicBoolean();
    private long textBytes;
    private volatile String baton = "";
    private volatile long restNumber;
    private volatile Future<?> expiry = CompletableFuture.completedFuture(null);

    private Stream(SqlSession session) {
      this.session = session;
    }

    /** Waits for the next request, but not for ever. Returns the baton, or null if it is closed. */
    String rest(ScheduledExecutorService timers) {
      if (isClosed()) {
        return null;
      }
      String given = UUID.randomUUID().toString();
      baton = given;
      restNumber = rests.incrementAndGet();
      Runnable expire =
          () -> {
            if (resting.remove(given, this)) {
              close();
            }
          };
      expiry = timers.schedule(expire, settings.clientTimeout().toMillis(), TimeUnit.MILLISECONDS);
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
        open.remove(this);
        share.close();
        room.release();
        session.close();
      }
    }
  }
}
