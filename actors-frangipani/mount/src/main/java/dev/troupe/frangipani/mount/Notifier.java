package dev.troupe.frangipani.mount;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.frangipani.Errno;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;

/**
 * Sends the notifications that can block, through a shell with a clone of the device.
 *
 * <p>Such a write waits for pending reads of pages, and no signal ends it. In the mount's process
 * it would keep the device open after a kill, so those reads would never end. This way the kernel
 * fails the requests that the mount has taken, and the shell fails the others until its write
 * returns. Aborting the connection instead would need root, or a mounted {@code fusectl}.
 */
final class Notifier {
  /** A shell's own printf may split a message at a newline. */
  private static final String SCRIPT =
      """
      trap '' HUP INT TERM PIPE
      exec 3>&1 >&2 2>/dev/null
      send() { env printf "$1" >&3; }
      next_request() { dd bs=2M count=1 <&3 | od -An -to1 -j8 -N8 | tr ' ' '\\134'; }
      {
        cat
        exec >/dev/null
        while unique=$(next_request) && [ -n "$unique" ]; do send "$1$unique"; done
      } | {
        while read -r message; do send "$message"; echo; done
        kill -s KILL -- -$$
      }
      """;

  private final FuseDevice device;
  private final Consumer<String> log;
  private final Deque<Process> idle = new ConcurrentLinkedDeque<>();

  Notifier(FuseDevice device, Consumer<String> log) {
    this.device = device;
    this.log = log;
  }

  /** Returns when the kernel has carried it out. Threads that send at once each get a shell. */
  void send(ByteBuffer message) {
    try {
      Process shell = idle.poll();
      if (shell == null || !shell.isAlive()) {
        shell = device.startWithClone(command());
      }
      shell.getOutputStream().write((escaped(message) + "\n").getBytes(US_ASCII));
      shell.getOutputStream().flush();
      if (shell.getErrorStream().read() != '\n') {
        throw new IOException("the shell that notifies it has failed; it needs setsid and sh");
      }
      idle.push(shell);
    } catch (IOException e) {
      log.accept("the kernel may keep stale pages or sizes: " + e.getMessage());
    }
  }

  /** The user's PATH and working directory could lead into the mount. */
  private static ProcessBuilder command() {
    ByteBuffer refusal = ByteBuffer.allocate(8).order(ByteOrder.nativeOrder());
    refusal.putInt(Replies.HEADER).putInt(-Errno.ENOTCONN.number).flip();
    return new ProcessBuilder(
            "/usr/bin/env", "-i", "setsid", "sh", "-c", SCRIPT, "fuse-notifier", escaped(refusal))
        .directory(new File("/"));
  }

  private static String escaped(ByteBuffer bytes) {
    StringBuilder text = new StringBuilder();
    while (bytes.hasRemaining()) {
      text.append('\\').append(Integer.toOctalString(Byte.toUnsignedInt(bytes.get())));
    }
    return text.toString();
  }
}
