package dev.troupe.vmft.wasm;

import static dev.troupe.vmft.wasm.Errno.BADF;
import static dev.troupe.vmft.wasm.Errno.BLOCKS;
import static dev.troupe.vmft.wasm.Errno.INVAL;
import static dev.troupe.vmft.wasm.Errno.SUCCESS;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.Hashes;
import dev.troupe.vmft.machine.Registers;
import dev.troupe.vmft.machine.Step;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The system calls. They are all that a guest has of the world: its arguments, a clock, random
 * bytes, a console, and the clients of its listener. There is no directory from which to open a
 * file, and WASI preview 1 has no call that makes a connection.
 */
final class Wasi {
  private static final int CLOCKS = 4;
  private static final int SEED_BYTES = 32;
  private static final int MAX_SUBSCRIPTIONS = 4 * Sockets.MAX_DESCRIPTORS;
  private static final int SUBSCRIPTION_BYTES = 48;
  private static final int EVENT_BYTES = 32;
  private static final byte CLOCK_EVENT = 0;
  private static final byte READ_EVENT = 1;
  private static final byte WRITE_EVENT = 2;
  private static final long NOT_WAITING = -1;

  /** The guest has called {@code proc_exit}. */
  static final class Exit extends RuntimeException {
    private static final long serialVersionUID = 1;

    final int code;

    Exit(int code) {
      super(null, null, false, false);
      this.code = code;
    }
  }

  private final GuestMemory memory;
  private final Sockets sockets;
  private final MessageDigest sha256 = Hashes.named("SHA-256");
  private byte[] arguments;
  private byte[] environment;

  /** When the present {@code poll_oneoff} was first called, from which its timeouts count. */
  private long waitingSince = NOT_WAITING;

  Wasi(GuestMemory memory, Sockets sockets, List<String> arguments, List<String> environment) {
    this.memory = memory;
    this.sockets = sockets;
    this.arguments = terminated(arguments);
    this.environment = terminated(environment);
  }

  private static byte[] terminated(List<String> texts) {
    return texts.stream().map(text -> text + '\0').collect(Collectors.joining()).getBytes(UTF_8);
  }

  /** Gives an {@link Errno}. */
  int call(SystemCall call, long[] all, Turn turn) {
    int a = argument(all, 0);
    int b = argument(all, 1);
    int c = argument(all, 2);
    int d = argument(all, 3);
    return switch (call) {
      case ARGS_SIZES_GET -> sizes(arguments, a, b);
      case ARGS_GET -> texts(arguments, a, b);
      case ENVIRON_SIZES_GET -> sizes(environment, a, b);
      case ENVIRON_GET -> texts(environment, a, b);
      // One clock serves as all four. It never runs back, also at a takeover.
      case CLOCK_RES_GET -> isClock(a) ? put(b, 1000) : INVAL;
      case CLOCK_TIME_GET -> isClock(a) ? put(c, turn.clock()) : INVAL;
      case RANDOM_GET -> random(a, b, turn);
      case POLL_ONEOFF -> poll(a, b, c, d, turn);
      case SCHED_YIELD -> SUCCESS;
      case PROC_EXIT -> throw new Exit(a);
      case PROC_RAISE -> throw new Trap("it has raised signal " + a);
      case SOCK_ACCEPT -> sockets.accept(a, b, c, turn);
      case FD_READ -> sockets.receive(a, b, c, 0, d, turn);
      case SOCK_RECV -> {
        memory.writeShort(argument(all, 5), (short) 0); // nothing was cut off
        yield sockets.receive(a, b, c, d, argument(all, 4), turn);
      }
      case FD_WRITE -> sockets.send(a, b, c, d, turn);
      case SOCK_SEND -> sockets.send(a, b, c, argument(all, 4), turn);
      case SOCK_SHUTDOWN -> sockets.shutdown(a, b, turn);
      case FD_CLOSE -> sockets.close(a, turn);
      case FD_FDSTAT_GET -> sockets.describe(a, b);
      case FD_FILESTAT_GET -> sockets.describeAsFile(a, b);
      case FD_FDSTAT_SET_FLAGS -> sockets.setFlags(a, b);
      case FD_PRESTAT_GET, FD_PRESTAT_DIR_NAME ->
          BADF; // which tells libc that there is no directory
      case FD_SEEK, FD_TELL, FD_PREAD, FD_PWRITE -> sockets.isOpen(a) ? Errno.SPIPE : BADF;
      default -> sockets.isOpen(a) ? Errno.NOTSUP : BADF;
    };
  }

  private static int argument(long[] all, int index) {
    return all != null && index < all.length ? (int) all[index] : 0;
  }

  private static boolean isClock(int id) {
    return id >= 0 && id < CLOCKS;
  }

  private int put(int address, long value) {
    memory.writeLong(address, value);
    return SUCCESS;
  }

  private int sizes(byte[] texts, int countAt, int sizeAt) {
    int count = 0;
    for (byte each : texts) {
      count += each == 0 ? 1 : 0;
    }
    memory.writeI32(countAt, count);
    memory.writeI32(sizeAt, texts.length);
    return SUCCESS;
  }

  private int texts(byte[] texts, int pointersAt, int textsAt) {
    memory.write(textsAt, texts);
    for (int i = 0, count = 0; i < texts.length; i++) {
      if (i == 0 || texts[i - 1] == 0) {
        memory.writeI32(pointersAt + 4 * count++, textsAt + i);
      }
    }
    return SUCCESS;
  }

  /** Many bytes are made from a seed, so that a call cannot flood the log. */
  private int random(int address, int length, Turn turn) {
    memory.range(address, length);
    byte[] seed = turn.random(Math.min(length, SEED_BYTES));
    if (length <= SEED_BYTES) {
      memory.write(address, seed);
      return SUCCESS;
    }
    for (int done = 0; done < length; done += SEED_BYTES) {
      byte[] block =
          sha256.digest(ByteBuffer.allocate(SEED_BYTES + 4).put(seed).putInt(done).array());
      memory.write(address + done, block, 0, Math.min(SEED_BYTES, length - done));
    }
    turn.moved(Math.min(length, 1 << 20));
    return SUCCESS;
  }

  private int poll(int subscriptions, int events, int count, int countAt, Turn turn) {
    if (count <= 0 || count > MAX_SUBSCRIPTIONS) {
      return INVAL;
    }
    int end = memory.range(subscriptions, count * SUBSCRIPTION_BYTES) + count * SUBSCRIPTION_BYTES;
    int ready = 0;
    for (int at = subscriptions; at < end; at += SUBSCRIPTION_BYTES) {
      byte kind = memory.read(at + 8);
      if (kind < CLOCK_EVENT || kind > WRITE_EVENT) {
        return INVAL;
      } else if (kind != CLOCK_EVENT) {
        int fd = memory.readInt(at + 16);
        int bytes = sockets.ready(fd, kind == READ_EVENT);
        if (bytes != Sockets.NOT_READY) {
          int event =
              event(at, events + EVENT_BYTES * ready++, sockets.isOpen(fd) ? SUCCESS : BADF);
          memory.writeLong(event + 16, bytes);
          memory.writeShort(event + 24, (short) (sockets.hasHungUp(fd) ? 1 : 0));
        }
      }
    }
    long now = -1;
    long wakeAt = Step.Waiting.NEVER;
    for (int at = subscriptions; at < end; at += SUBSCRIPTION_BYTES) {
      if (memory.read(at + 8) != CLOCK_EVENT) {
        continue;
      }
      long timeout = memory.readLong(at + 24);
      boolean absolute = (memory.read(at + 40) & 1) != 0;
      // A reading costs an entry of the log, and a wait that ends at once needs none.
      if (timeout != 0 && (absolute || ready == 0) && now < 0) {
        now = turn.clock();
        waitingSince = waitingSince == NOT_WAITING ? now : waitingSince;
      }
      long due = absolute ? timeout : waitingSince + timeout;
      due = timeout < 0 || due < 0 ? Step.Waiting.NEVER : due; // both are unsigned
      if (timeout == 0 || due <= now) {
        event(at, events + EVENT_BYTES * ready++, SUCCESS);
      }
      wakeAt = Math.min(wakeAt, due);
    }
    if (ready == 0) {
      turn.wakeAt = wakeAt;
      return BLOCKS;
    }
    waitingSince = NOT_WAITING;
    memory.writeI32(countAt, ready);
    return SUCCESS;
  }

  private int event(int subscription, int address, int errno) {
    long userData = memory.readLong(subscription);
    byte kind = memory.read(subscription + 8);
    memory.fill((byte) 0, address, address + EVENT_BYTES);
    memory.writeLong(address, userData);
    memory.writeShort(address + 8, (short) errno);
    memory.writeByte(address + 10, kind);
    return address;
  }

  void write(DataOutputStream out) throws IOException {
    Registers.writeBytes(out, arguments);
    Registers.writeBytes(out, environment);
    out.writeLong(waitingSince);
  }

  void read(DataInputStream in) throws IOException {
    arguments = Registers.readBytes(in);
    environment = Registers.readBytes(in);
    waitingSince = in.readLong();
  }
}
