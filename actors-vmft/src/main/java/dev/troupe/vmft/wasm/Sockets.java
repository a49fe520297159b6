package dev.troupe.vmft.wasm;

import static dev.troupe.vmft.wasm.Errno.BADF;
import static dev.troupe.vmft.wasm.Errno.INVAL;
import static dev.troupe.vmft.wasm.Errno.NOTCONN;
import static dev.troupe.vmft.wasm.Errno.SUCCESS;

import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.Output;
import dev.troupe.vmft.machine.Step;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A guest's descriptors, and the system calls on them. 0 is an empty standard input, 1 and 2 are
 * the console, 3 is the listener, and the others are accepted connections.
 */
final class Sockets {
  static final int MAX_DESCRIPTORS = 4096;
  static final int NOT_READY = -1;

  /** Reset connections that wait to be accepted. No gateway counts them any longer. */
  private static final int MAX_RESET_WAITING = 512;

  /** A gateway sends at least so much before the guest must read. */
  private static final int MAX_PEEKED = 16 << 10;

  private static final int LISTENER = 3;
  private static final int MAX_VECTORS = 1024;
  private static final int NON_BLOCKING = 4;
  private static final int PEEK = 1;
  private static final int WAIT_FOR_ALL = 2;
  private static final int SHUT_READING = 1;
  private static final int SHUT_WRITING = 2;
  private static final byte CHARACTER_DEVICE = 2;
  private static final byte STREAM_SOCKET = 6;

  /** All rights but to seek and to tell. So libc sees a terminal, and flushes each line. */
  private static final long RIGHTS = ((1L << 30) - 1) & ~(1 << 2 | 1 << 5);

  private final GuestMemory memory;

  /** Null where a descriptor is free. */
  private final List<Socket> descriptors = new ArrayList<>();

  private final Deque<Socket> backlog = new ArrayDeque<>();
  private final Map<Long, Socket> connections = new HashMap<>();

  /** The bytes that the present read or write had moved when it blocked. */
  private int progress;

  private boolean wasListenerAsked;

  Sockets(GuestMemory memory) {
    this.memory = memory;
    for (int fd = 0; fd <= LISTENER; fd++) {
      descriptors.add(new Socket(0));
      descriptors.get(fd).finished = fd < LISTENER;
    }
  }

  /**
   * The table of descriptors never shrinks, so it also tells of clients before a state transfer.
   */
  boolean hasListened() {
    return wasListenerAsked || descriptors.size() > LISTENER + 1;
  }

  void take(Input input, Turn turn) {
    Socket socket = connections.get(input.connection());
    if (input instanceof Input.Connected) {
      connect(input.connection(), turn);
    } else if (socket == null) {
      return; // the guest has closed it
    } else if (input instanceof Input.Received received) {
      socket.append(received.bytes());
    } else if (input instanceof Input.Taken taken) {
      socket.untaken -= taken.bytes();
    } else if (input instanceof Input.Finished) {
      socket.finished = true;
    } else if (input instanceof Input.Broken) {
      socket.shutDown = true;
    } else if (input instanceof Input.Reset) {
      reset(socket);
    }
  }

  private void connect(long connection, Turn turn) {
    if (!isOpen(LISTENER)
        || (backlog.size() >= MAX_RESET_WAITING
            && backlog.stream().filter(waiting -> waiting.reset).count() >= MAX_RESET_WAITING)) {
      turn.outputs.add(new Output.Reset(connection));
    } else {
      backlog.add(new Socket(connection));
      connections.put(connection, backlog.getLast());
    }
  }

  private void reset(Socket socket) {
    socket.reset = true;
    connections.remove(socket.connection);
  }

  int unread(long connection) {
    Socket socket = connections.get(connection);
    return socket == null ? 0 : socket.unread();
  }

  /** About what {@link #write} writes. */
  int bytes() {
    return connections.values().stream().mapToInt(socket -> 32 + socket.unread()).sum();
  }

  boolean isOpen(int fd) {
    if (fd == LISTENER) {
      return !descriptors.get(fd).shutDown;
    }
    return fd >= 0 && fd < descriptors.size() && descriptors.get(fd) != null;
  }

  boolean hasHungUp(int fd) {
    return isOpen(fd) && descriptors.get(fd).reset;
  }

  /** How many bytes a read or a write would move, or {@link #NOT_READY} if it would block. */
  int ready(int fd, boolean toRead) {
    if (!isOpen(fd)) {
      return 0;
    }
    Socket socket = descriptors.get(fd);
    if (socket.reset) {
      return toRead ? socket.unread() : 0;
    }
    if (fd == LISTENER) {
      wasListenerAsked = true;
      return toRead && !backlog.isEmpty() ? backlog.size() : NOT_READY;
    }
    int bytes = toRead ? socket.unread() : socket.space();
    return bytes > 0 || (toRead ? socket.finished : socket.shutDown) ? bytes : NOT_READY;
  }

  int accept(int fd, int flags, int resultAt, Turn turn) {
    if (fd != LISTENER || !isOpen(fd)) {
      return isOpen(fd) ? INVAL : BADF;
    }
    wasListenerAsked = true;
    if (backlog.isEmpty()) {
      return blocked(descriptors.get(fd), turn);
    }
    int free = LISTENER + 1;
    while (isOpen(free)) {
      free++;
    }
    if (free == MAX_DESCRIPTORS) {
      return Errno.MFILE;
    } else if (free == descriptors.size()) {
      descriptors.add(null);
    }
    descriptors.set(free, backlog.remove());
    memory.writeI32(resultAt, free);
    return setFlags(free, flags);
  }

  int receive(int fd, int vectors, int count, int flags, int resultAt, Turn turn) {
    int wanted = lengthOf(vectors, count);
    if (!isOpen(fd) || (fd > 0 && fd <= LISTENER) || wanted < 0) {
      return refusal(fd);
    }
    Socket socket = descriptors.get(fd);
    if (socket.reset && socket.unread() == 0 && !socket.finished) {
      return failed(Errno.CONNRESET, resultAt);
    }
    if (flags == (PEEK | WAIT_FOR_ALL) && mustPeekLater(socket, wanted)) {
      return wanted > MAX_PEEKED ? Errno.NOBUFS : blocked(socket, turn);
    }
    int length = Math.min(wanted - progress, socket.unread());
    eachPart(vectors, length, (address, done, part) -> socket.peek(done, memory, address, part));
    if ((flags & PEEK) == 0) {
      socket.consume(length);
    }
    progress += length;
    boolean wantsMore = progress == 0 || (flags == WAIT_FOR_ALL && !socket.nonBlocking);
    return wantsMore && progress < wanted && socket.mayReceive()
        ? blocked(socket, turn)
        : done(resultAt);
  }

  private boolean mustPeekLater(Socket socket, int wanted) {
    return !socket.nonBlocking && socket.mayReceive() && socket.unread() < wanted;
  }

  int send(int fd, int vectors, int count, int resultAt, Turn turn) {
    int wanted = lengthOf(vectors, count);
    if (!isOpen(fd) || fd == 0 || fd == LISTENER || wanted < 0) {
      return refusal(fd);
    }
    Socket socket = descriptors.get(fd);
    if (socket.reset || socket.shutDown) {
      return failed(Errno.PIPE, resultAt);
    }
    int length = Math.min(wanted - progress, socket.space());
    ByteBuffer bytes = ByteBuffer.allocate(length);
    eachPart(vectors, length, (address, done, part) -> bytes.put(memory.readBytes(address, part)));
    turn.moved(length);
    progress += length;
    if (length > 0 && fd < LISTENER) {
      turn.outputs.add(new Output.Console(bytes.array()));
      return progress < wanted ? Errno.BLOCKS : done(resultAt); // and goes on at once
    } else if (length > 0) {
      turn.outputs.add(new Output.Send(socket.connection, bytes.array()));
      socket.untaken += length;
    }
    boolean wantsMore = progress == 0 || !socket.nonBlocking;
    return wantsMore && progress < wanted ? blocked(socket, turn) : done(resultAt);
  }

  private int refusal(int fd) {
    return !isOpen(fd) || fd < LISTENER ? BADF : fd == LISTENER ? NOTCONN : INVAL;
  }

  private static int blocked(Socket socket, Turn turn) {
    if (socket.nonBlocking) {
      return Errno.AGAIN;
    }
    turn.wakeAt = Step.Waiting.NEVER;
    return Errno.BLOCKS;
  }

  /** A call that has moved bytes reports those, and leaves the error to the next call. */
  private int failed(int errno, int resultAt) {
    return progress > 0 ? done(resultAt) : errno;
  }

  private int done(int resultAt) {
    memory.writeI32(resultAt, progress);
    progress = 0;
    return SUCCESS;
  }

  /** The bytes in an array of pointers and lengths; negative if there are too many of either. */
  private int lengthOf(int vectors, int count) {
    if (count < 0 || count > MAX_VECTORS) {
      return -1;
    }
    long sum = 0;
    for (int i = 0; i < count; i++) {
      int length = memory.readInt(vectors + 8 * i + 4);
      if (length != 0) {
        memory.range(memory.readInt(vectors + 8 * i), length);
      }
      sum += length;
    }
    return sum > Integer.MAX_VALUE ? -1 : (int) sum;
  }

  private interface Part {
    void move(int address, int done, int length);
  }

  /** Visits so many bytes of such an array, after those that were moved before. */
  private void eachPart(int vectors, int length, Part visitor) {
    for (int at = vectors, skip = progress, done = 0; done < length; at += 8) {
      int size = memory.readInt(at + 4);
      int part = Math.min(size - skip, length - done);
      if (part > 0) {
        visitor.move(memory.readInt(at) + skip, done, part);
        done += part;
      }
      skip = Math.max(0, skip - size);
    }
  }

  int shutdown(int fd, int how, Turn turn) {
    if (!isOpen(fd) || fd <= LISTENER) {
      return fd >= 0 && fd < LISTENER ? Errno.NOTSOCK : refusal(fd);
    }
    Socket socket = descriptors.get(fd);
    if (how < SHUT_READING || how > (SHUT_READING | SHUT_WRITING)) {
      return INVAL;
    }
    if (socket.reset) {
      return NOTCONN;
    }
    socket.finished |= (how & SHUT_READING) != 0;
    if ((how & SHUT_WRITING) != 0 && !socket.shutDown && !socket.reset) {
      socket.shutDown = true;
      turn.outputs.add(new Output.Shutdown(socket.connection));
    }
    return SUCCESS;
  }

  /** The first three stay open. */
  int close(int fd, Turn turn) {
    if (!isOpen(fd)) {
      return BADF;
    }
    if (fd > LISTENER) {
      Socket socket = descriptors.set(fd, null);
      end(socket, socket.unread() > 0, turn);
    } else if (fd == LISTENER) {
      descriptors.get(fd).shutDown = true;
      backlog.forEach(waiting -> end(waiting, true, turn));
      backlog.clear();
    }
    return SUCCESS;
  }

  /** At an exit. A gateway resets the connections whose end it has not been sent. */
  void closeAll(Turn turn) {
    for (int fd = LISTENER + 1; fd < descriptors.size(); fd++) {
      close(fd, turn);
    }
  }

  private void end(Socket socket, boolean losesInput, Turn turn) {
    if (!socket.reset) {
      connections.remove(socket.connection);
      turn.outputs.add(
          losesInput ? new Output.Reset(socket.connection) : new Output.Close(socket.connection));
    }
  }

  int setFlags(int fd, int flags) {
    if (!isOpen(fd)) {
      return BADF;
    }
    descriptors.get(fd).nonBlocking = (flags & NON_BLOCKING) != 0;
    return SUCCESS;
  }

  /** Writes an {@code fdstat}. */
  int describe(int fd, int address) {
    if (!isOpen(fd)) {
      return BADF;
    }
    memory.writeLong(
        address, typeOf(fd) | (descriptors.get(fd).nonBlocking ? NON_BLOCKING << 16 : 0));
    memory.writeLong(address + 8, RIGHTS);
    memory.writeLong(address + 16, RIGHTS);
    return SUCCESS;
  }

  /** Writes a {@code filestat}. */
  int describeAsFile(int fd, int address) {
    if (!isOpen(fd)) {
      return BADF;
    }
    memory.write(address, new byte[64]);
    memory.writeByte(address + 16, typeOf(fd));
    return SUCCESS;
  }

  private static byte typeOf(int fd) {
    return fd < LISTENER ? CHARACTER_DEVICE : STREAM_SOCKET;
  }

  void write(DataOutputStream out) throws IOException {
    out.writeInt(progress);
    out.writeInt(descriptors.size());
    for (Socket socket : descriptors) {
      out.writeBoolean(socket != null);
      if (socket != null) {
        socket.write(out);
      }
    }
    out.writeInt(backlog.size());
    for (Socket socket : backlog) {
      socket.write(out);
    }
  }

  void read(DataInputStream in) throws IOException {
    descriptors.clear();
    backlog.clear();
    connections.clear();
    progress = in.readInt();
    for (int fd = 0, count = in.readInt(); fd < count; fd++) {
      Socket socket = in.readBoolean() ? Socket.read(in) : null;
      descriptors.add(socket);
      if (fd > LISTENER && socket != null && !socket.reset) {
        connections.put(socket.connection, socket);
      }
    }
    for (int left = in.readInt(); left > 0; left--) {
      backlog.add(Socket.read(in));
      if (!backlog.getLast().reset) {
        connections.put(backlog.getLast().connection, backlog.getLast());
      }
    }
  }
}
