package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.workstation.VfsCall;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Runs the calls of requests, and sends the kernel exactly one reply to each. */
final class Replies {
  /** A signalled call outlasts so many checks, so that a healthy cluster can still answer it. */
  static final int GRACE_CHECKS = 5;

  static final int HEADER = 16;
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

  private record Pending(Request request, VfsCall<?> call) {}

  private final Consumer<ByteBuffer> kernel;
  private final UnmountGuard unmounts;
  private final Consumer<String> log;
  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
  private final Map<Long, Integer> checksSinceSignal = new ConcurrentHashMap<>();

  /** Only the workstation's actor uses it. */
  private final ByteBuffer results =
      ByteBuffer.allocateDirect(HEADER + FrangipaniClient.MOST_BYTES)
          .order(ByteOrder.nativeOrder());

  private String lastCause;
  private long lastCauseNanos;

  Replies(Consumer<ByteBuffer> kernel, UnmountGuard unmounts, Consumer<String> log) {
    this.unmounts = unmounts;
    this.kernel = kernel;
    this.log = log;
  }

  void answer(Request request, VfsCall<Void> call) {
    answer(request, call, (out, nothing) -> {});
  }

  <T> void answer(Request request, VfsCall<T> call, BiConsumer<ByteBuffer, T> encoder) {
    start(
        request,
        call,
        (result, failure) -> end(request, failure, out -> encoder.accept(out, result)));
  }

  /** {@code then} must lead to {@link #end} or {@link #fail}. */
  <T> void start(Request request, VfsCall<T> call, BiConsumer<T, FrangipaniException> then) {
    pending.put(request.unique(), new Pending(request, call));
    call.start((result, failure) -> guard(request, () -> then.accept(result, failure)));
  }

  /** A caller without a reply could not even be killed, so each exception becomes one. */
  void guard(Request request, Runnable work) {
    try {
      work.run();
    } catch (FrangipaniException refusal) {
      fail(request, refusal);
    } catch (BufferUnderflowException cut) {
      fail(request, request.refusal(Errno.EINVAL, "the request ends too early"));
    } catch (RuntimeException bug) {
      fail(request, request.refusal(Errno.EIO, bug.toString()));
    }
  }

  void end(Request request, FrangipaniException failure, Consumer<ByteBuffer> encoder) {
    if (failure == null) {
      encoder.accept(results.clear().position(HEADER));
      reply(request, 0, results);
    } else {
      fail(request, failure);
    }
  }

  void fail(Request request, FrangipaniException failure) {
    Errno errno = Errno.of(failure);
    if (errno == Errno.EIO || errno == Errno.EPROTO || errno == Errno.EBUSY) {
      explain(failure);
    }
    reply(request, -errno.number, message(0));
  }

  /** The program sees only a number. */
  private synchronized void explain(FrangipaniException failure) {
    long now = System.nanoTime();
    if (!failure.explanation().equals(lastCause) || now - lastCauseNanos > QUIET_NANOS) {
      lastCause = failure.explanation();
      lastCauseNanos = now;
      log.accept(failure.getMessage());
    }
  }

  void onSignal(long unique) {
    Pending waiting = pending.get(unique);
    if (waiting != null && waiting.request().opcode() == Opcode.SETLKW) {
      waiting.call().interrupt();
    } else if (waiting != null) {
      checksSinceSignal.putIfAbsent(unique, 0);
    }
  }

  /**
   * Programs expect no EINTR from a disk, so a timer's signal must not end a call. The kernel
   * reports only the first signal, so this has to be repeated.
   */
  void interruptWhere(IntPredicate isToldToEnd) {
    for (long unique : List.copyOf(checksSinceSignal.keySet())) {
      Pending waiting = pending.get(unique);
      if (waiting == null) {
        checksSinceSignal.remove(unique);
      } else if (checksSinceSignal.merge(unique, 1, Integer::sum) > GRACE_CHECKS
          && isToldToEnd.test(waiting.request().thread())) {
        waiting.call().interrupt();
      }
    }
  }

  static ByteBuffer message(int bytes) {
    return ByteBuffer.allocate(HEADER + bytes).order(ByteOrder.nativeOrder()).position(HEADER);
  }

  void reply(Request request, int error, ByteBuffer message) {
    pending.remove(request.unique());
    if (error == 0 && request.isChange() && !unmounts.holdsForChange()) {
      ByteBuffer copy = ByteBuffer.allocate(message.position()).order(ByteOrder.nativeOrder());
      copy.put(message.flip());
      unmounts.holdThen(() -> send(request.unique(), 0, copy));
    } else if (request.opcode().hasReply()) {
      send(request.unique(), error, message);
    }
  }

  private void send(long unique, int error, ByteBuffer message) {
    kernel.accept(framed(unique, error, message));
  }

  static ByteBuffer framed(long unique, int error, ByteBuffer message) {
    message.flip();
    return message.putInt(0, message.limit()).putInt(4, error).putLong(8, unique);
  }
}
