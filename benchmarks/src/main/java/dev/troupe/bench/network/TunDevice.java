package dev.troupe.bench.network;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Runtime;
import jnr.ffi.annotations.In;
import jnr.ffi.types.size_t;
import jnr.ffi.types.ssize_t;

/**
 * One of Linux' TUN devices, which lasts as long as this process. Like a network card it takes TCP
 * segments of up to 64 KiB, so the relay has few packets to handle.
 */
final class TunDevice implements Relay.Port {
  private static final int O_RDWR = 2;
  private static final int EINTR = 4;
  private static final long TUNSETIFF = 0x400454CAL;
  private static final long TUNSETOFFLOAD = 0x400454D0L;
  private static final short IFF_TUN_NO_PI_VNET_HDR = 0x5001;
  private static final long TUN_F_CSUM_TSO4 = 0x3;
  private static final int IFREQ_BYTES = 40;
  private static final int IFNAMSIZ = 16;

  /** Public for the class that jnr-ffi generates. */
  public interface LibC {
    int open(String path, int flags);

    int ioctl(int descriptor, @size_t long request, @In byte[] argument);

    int ioctl(int descriptor, @size_t long request, @size_t long argument);

    @ssize_t
    long read(int descriptor, ByteBuffer into, @size_t long size);

    @ssize_t
    long write(int descriptor, ByteBuffer from, @size_t long size);
  }

  private static final LibC LIBC = LibraryLoader.create(LibC.class).failImmediately().load("c");

  private final String name;
  private final int descriptor;

  TunDevice(String name) throws IOException {
    this.name = name;
    this.descriptor = LIBC.open("/dev/net/tun", O_RDWR);
    ByteBuffer request = ByteBuffer.allocate(IFREQ_BYTES).order(ByteOrder.nativeOrder());
    request.put(name.getBytes(US_ASCII)).putShort(IFNAMSIZ, IFF_TUN_NO_PI_VNET_HDR);
    if (descriptor < 0
        || LIBC.ioctl(descriptor, TUNSETIFF, request.array()) < 0
        || LIBC.ioctl(descriptor, TUNSETOFFLOAD, TUN_F_CSUM_TSO4) < 0) {
      throw new IOException("/dev/net/tun makes no device " + name + ": errno " + errno());
    }
  }

  @Override
  public void read(ByteBuffer packet) throws IOException {
    long count;
    do {
      count = LIBC.read(descriptor, packet.clear(), packet.capacity());
    } while (count < 0 && errno() == EINTR);
    if (count < 0) {
      throw new IOException("reading " + name + " has failed with errno " + errno());
    }
    packet.limit((int) count);
  }

  /** A device that is not up yet loses the packet. */
  @Override
  public void write(ByteBuffer packet) {
    LIBC.write(descriptor, packet, packet.limit());
  }

  private static int errno() {
    return Runtime.getSystemRuntime().getLastError();
  }
}
