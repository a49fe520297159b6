package dev.troupe.frangipani.mount;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.vfs.Vfs;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Sends a session the messages of {@code linux/fuse.h}, and checks the frame of each reply. */
final class FakeKernel {
  private static final int NOTIFY_STORE = 4;

  record Reply(int errno, ByteBuffer body) {}

  final Session session;
  final List<String> complaints = new CopyOnWriteArrayList<>();
  final List<Long> invalidated = new CopyOnWriteArrayList<>();
  final BlockingQueue<Long> droppedPages = new LinkedBlockingQueue<>();
  final BlockingQueue<Long> raisedSizes = new LinkedBlockingQueue<>();

  /** Runs within each notification that can block. */
  volatile Runnable whileNotified = () -> {};

  long unique;
  private final Map<Long, CompletableFuture<Reply>> pending = new ConcurrentHashMap<>();

  FakeKernel(FrangipaniClient client, Vfs.User mounter) {
    session =
        new Session(
            client,
            mounter,
            this::onMessage,
            this::onNotified,
            new UnmountGuard(() -> () -> {}, Runnable::run),
            complaints::add);
  }

  private void onNotified(ByteBuffer message) {
    whileNotified.run();
    if (message.getInt(4) == NOTIFY_STORE) {
      raisedSizes.add(message.getLong(24) + message.getInt(32));
    } else {
      droppedPages.add(message.getLong(16));
    }
  }

  private void onMessage(ByteBuffer message) {
    ByteBuffer body = buffer(message.limit() - 16).put(0, message, 16, message.limit() - 16);
    CompletableFuture<Reply> waiting = pending.remove(message.getLong(8));
    if (message.getLong(8) == 0 && body.getLong(8) < 0) {
      invalidated.add(body.getLong(0));
    } else if (waiting == null || message.getInt(0) != message.limit()) {
      complaints.add("a bad reply to " + message.getLong(8));
    } else {
      waiting.complete(new Reply(-message.getInt(4), body));
    }
  }

  /** The fields are integers, longs, names and bytes. The caller is user 7 of group 8. */
  CompletableFuture<Reply> send(Opcode opcode, long node, Object... fields) {
    ByteBuffer message =
        buffer(1 << 14)
            .putInt(0)
            .putInt(opcode.number)
            .putLong(++unique)
            .putLong(node)
            .putInt(7)
            .putInt(8)
            .putLong(0);
    for (Object field : fields) {
      if (field instanceof Integer value) {
        message.putInt(value);
      } else if (field instanceof Long value) {
        message.putLong(value);
      } else {
        message.put(field instanceof byte[] bytes ? bytes : (field + "\0").getBytes(UTF_8));
      }
    }
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    if (opcode.hasReply()) {
      pending.put(unique, reply);
    } else {
      reply.complete(new Reply(0, buffer(0)));
    }
    session.onMessage(message.putInt(0, message.position()).flip());
    return reply.orTimeout(2, TimeUnit.MINUTES);
  }

  int errno(Opcode opcode, long node, Object... fields) {
    return send(opcode, node, fields).join().errno();
  }

  ByteBuffer ask(Opcode opcode, long node, Object... fields) {
    Reply reply = send(opcode, node, fields).join();
    assertThat(reply.errno()).as("errno of %s", opcode).isZero();
    return reply.body();
  }

  /** Opens a file with O_CREAT and O_RDWR, and returns the handle. */
  long create(long parent, String name) {
    return ask(Opcode.CREATE, parent, 0102, 0644, 0L, name).getLong(128);
  }

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
  }
}
