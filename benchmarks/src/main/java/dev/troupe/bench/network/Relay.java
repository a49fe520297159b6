package dev.troupe.bench.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/**
 * Routes packets between the machines, and holds each for half a round trip. Many kernels of
 * virtual machines lack netem, which would do the same.
 */
public final class Relay {
  /** The line that its process prints once the devices exist. */
  static final String READY = "ready";

  /** Where the IP header begins, behind that of virtio. */
  static final int VERSION = 10;

  /** The last byte of the IPv4 destination. */
  static final int DESTINATION = VERSION + 19;

  private static final int MAX_BYTES = (64 << 10) + VERSION;

  /** Beyond these the readers wait, and the kernel drops packets as a full switch does. */
  private static final int MAX_PACKETS = 8192;

  /** A machine's cable. The address of the n-th ends with n, from 1. */
  interface Port {
    void read(ByteBuffer packet) throws IOException, InterruptedException;

    void write(ByteBuffer packet);
  }

  private record Packet(long due, Port to, byte[] bytes) {}

  private final BlockingQueue<Packet> underWay = new ArrayBlockingQueue<>(MAX_PACKETS);
  private final List<? extends Port> ports;
  private final long delayNanos;

  Relay(List<? extends Port> ports, Duration roundTrip) {
    this.ports = ports;
    this.delayNanos = roundTrip.toNanos() / 2;
  }

  /** Makes devices with these names, and relays until one of them fails. */
  public static void serve(List<String> devices, Duration roundTrip)
      throws IOException, InterruptedException {
    List<TunDevice> ports = new ArrayList<>();
    for (String name : devices) {
      ports.add(new TunDevice(name));
    }
    System.out.println(READY);
    new Relay(ports, roundTrip).run();
  }

  void run() throws IOException, InterruptedException {
    List<Callable<Void>> loops = new ArrayList<>();
    loops.add(this::deliver);
    ports.forEach(port -> loops.add(() -> collect(port)));
    ExecutorService threads = Executors.newFixedThreadPool(loops.size());
    CompletionService<Void> ends = new ExecutorCompletionService<>(threads);
    try {
      loops.forEach(ends::submit);
      ends.take().get();
    } catch (ExecutionException e) {
      throw new IOException("the relay has failed", e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }

  private Void collect(Port from) throws IOException, InterruptedException {
    ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES);
    while (true) {
      from.read(buffer);
      long due = System.nanoTime() + delayNanos;
      boolean ipv4 = buffer.limit() > DESTINATION && buffer.get(VERSION) >> 4 == 4;
      int number = ipv4 ? buffer.get(DESTINATION) : 0;
      if (number >= 1 && number <= ports.size()) {
        byte[] bytes = new byte[buffer.limit()];
        buffer.get(bytes);
        underWay.put(new Packet(due, ports.get(number - 1), bytes));
      }
    }
  }

  private Void deliver() throws InterruptedException {
    ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES);
    while (true) {
      Packet packet = underWay.take();
      while (packet.due() - System.nanoTime() > 0) {
        LockSupport.parkNanos(packet.due() - System.nanoTime());
      }
      packet.to().write(buffer.clear().put(packet.bytes()).flip());
    }
  }
}
