package dev.troupe.vmft.wasm;

import static java.lang.invoke.MethodHandles.byteArrayViewVarHandle;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Arrays;
import run.endive.runtime.ConstantEvaluators;
import run.endive.runtime.Instance;
import run.endive.runtime.Memory;
import run.endive.runtime.WasmInterruptedException;
import run.endive.wasm.types.ActiveDataSegment;
import run.endive.wasm.types.DataSegment;

/**
 * A guest's memory, as one array. Unlike Endive's own, it reserves its limit in the node's share of
 * the heap, so that no guest fails for what another takes. It also shows its pages without a copy,
 * and has space behind its end for a saved stack. What is public, the compiled code uses.
 */
@SuppressWarnings("removal") // the interface still demands its methods for threads
public final class GuestMemory implements Memory {
  /** The space behind the end. */
  static final int SPARE_BYTES = 256 << 10;

  private static final VarHandle SHORTS = byteArrayViewVarHandle(short[].class, LITTLE_ENDIAN);
  private static final VarHandle INTS = byteArrayViewVarHandle(int[].class, LITTLE_ENDIAN);
  private static final VarHandle LONGS = byteArrayViewVarHandle(long[].class, LITTLE_ENDIAN);

  /** The module's globals. They are here because each compiled function has the memory at hand. */
  public final long[] globals;

  private final HeapShare.Account heap;
  private final int initialPages;
  private int maximumPages;
  private DataSegment[] segments = {};
  private byte[] bytes = {};
  private int reservedPages;
  private int pages;
  private int end;
  private boolean wasRefused;

  GuestMemory(int initialPages, int maximumPages, long[] globals, HeapShare share) {
    this.globals = globals;
    this.heap = share.open(this);
    this.initialPages = initialPages;
    limitTo(maximumPages);
    growTo(initialPages);
  }

  @Override
  public void initialize(Instance instance, DataSegment[] all) {
    segments = all;
    for (DataSegment segment : all) {
      if (segment instanceof ActiveDataSegment active) {
        long[] address =
            ConstantEvaluators.computeConstantValue(instance, active.offsetInstructions());
        write((int) address[0], active.data());
      }
    }
  }

  /** Fails only at the guest's own limit, and so on both copies. */
  @Override
  public int grow(int more) {
    int before = pages;
    if (more < 0 || more > maximumPages - before) {
      wasRefused = true;
      return -1;
    }
    growTo(before + more);
    return before;
  }

  void growTo(int wanted) {
    if (wanted * PAGE_SIZE + SPARE_BYTES > bytes.length) {
      // With some to spare, as malloc grows by single pages. The old array is not reserved for,
      // so it must stay small: at most half of the limit, and one at a time.
      reserve(wanted);
      int capacity = Math.max(wanted, pages + pages / 2);
      capacity = capacity > reservedPages / 2 ? reservedPages : capacity;
      synchronized (GuestMemory.class) {
        bytes = Arrays.copyOf(bytes, capacity * PAGE_SIZE + SPARE_BYTES);
      }
    }
    if (wanted > pages) {
      Arrays.fill(bytes, pages * PAGE_SIZE, pages * PAGE_SIZE + SPARE_BYTES, (byte) 0);
      pages = wanted;
      end = pages * PAGE_SIZE;
    }
  }

  boolean wasRefused() {
    return wasRefused;
  }

  /** The reservation is the higher of this node's limit and the guest's own. */
  void raiseLimit() {
    maximumPages = reservedPages;
  }

  void limitTo(int max) {
    reserve(max);
    maximumPages = max;
  }

  /** A copy of a guest from another node may have more than this node's own limit. */
  private void reserve(int max) {
    if (max > reservedPages) {
      heap.add((long) (max - reservedPages) * PAGE_SIZE + (reservedPages == 0 ? SPARE_BYTES : 0));
      reservedPages = max;
    }
  }

  /** Makes the space behind the end accessible, and gives its address. */
  int openSpare() {
    end = pages * PAGE_SIZE + SPARE_BYTES;
    return pages * PAGE_SIZE;
  }

  void closeSpare() {
    end = pages * PAGE_SIZE;
  }

  ByteBuffer page(int number) {
    return ByteBuffer.wrap(bytes, at(number * PAGE_SIZE, PAGE_SIZE), PAGE_SIZE).slice();
  }

  void release() {
    heap.close();
  }

  /** Checks a pointer and a length that the guest has given, and returns the pointer. */
  int range(int address, int length) {
    if (length < 0) {
      throw outside(address);
    }
    return at(address, length);
  }

  private int at(int address, int length) {
    if (address < 0 || address > end - length) {
      throw outside(address);
    }
    return address;
  }

  /** An instruction of the guest. */
  public static byte memoryReadByte(int base, int offset, GuestMemory memory) {
    int address = base + offset;
    if ((base | address) < 0 || address > memory.end - 1) {
      throw memory.outside(base < 0 ? base : address);
    }
    return memory.bytes[address];
  }

  /** An instruction of the guest. */
  public static void memoryWriteByte(int base, byte value, int offset, GuestMemory memory) {
    int address = base + offset;
    if ((base | address) < 0 || address > memory.end - 1) {
      throw memory.outside(base < 0 ? base : address);
    }
    memory.bytes[address] = value;
  }

  /** An instruction of the guest. */
  public static int memoryReadInt(int base, int offset, GuestMemory memory) {
    int address = base + offset;
    if ((base | address) < 0 || address > memory.end - 4) {
      throw memory.outside(base < 0 ? base : address);
    }
    return (int) INTS.get(memory.bytes, address);
  }

  /** An instruction of the guest. */
  public static void memoryWriteInt(int base, int value, int offset, GuestMemory memory) {
    int address = base + offset;
    if ((base | address) < 0 || address > memory.end - 4) {
      throw memory.outside(base < 0 ? base : address);
    }
    INTS.set(memory.bytes, address, value);
  }

  /** An instruction of the guest. */
  public static long memoryReadLong(int base, int offset, GuestMemory memory) {
    int address = base + offset;
    if ((base | address) < 0 || address > memory.end - 8) {
      throw memory.outside(base < 0 ? base : address);
    }
    return (long) LONGS.get(memory.bytes, address);
  }

  /** An instruction of the guest. */
  public static void memoryWriteLong(int base, long value, int offset, GuestMemory memory) {
    int address = base + offset;
    if ((base | address) < 0 || address > memory.end - 8) {
      throw memory.outside(base < 0 ? base : address);
    }
    LONGS.set(memory.bytes, address, value);
  }

  private Trap outside(int address) {
    return new Trap(
        "a bad pointer: the access at 0x%x leaves the memory, which ends at 0x%x"
            .formatted(address, pages * PAGE_SIZE));
  }

  private static Trap refused() {
    return new Trap("an instruction that the check of its program should have refused");
  }

  @Override
  public byte read(int address) {
    return bytes[at(address, 1)];
  }

  @Override
  public short readShort(int address) {
    return (short) SHORTS.get(bytes, at(address, 2));
  }

  @Override
  public long readU16(int address) {
    return readShort(address) & 0xffff;
  }

  @Override
  public int readInt(int address) {
    return (int) INTS.get(bytes, at(address, 4));
  }

  @Override
  public long readLong(int address) {
    return (long) LONGS.get(bytes, at(address, 8));
  }

  @Override
  public long readF32(int address) {
    return readInt(address);
  }

  @Override
  public long readF64(int address) {
    return readLong(address);
  }

  @Override
  public float readFloat(int address) {
    return Float.intBitsToFloat(readInt(address));
  }

  @Override
  public double readDouble(int address) {
    return Double.longBitsToDouble(readLong(address));
  }

  @Override
  public byte[] readBytes(int address, int length) {
    return Arrays.copyOfRange(bytes, range(address, length), address + length);
  }

  @Override
  public void writeByte(int address, byte value) {
    bytes[at(address, 1)] = value;
  }

  @Override
  public void writeShort(int address, short value) {
    SHORTS.set(bytes, at(address, 2), value);
  }

  @Override
  public void writeI32(int address, int value) {
    INTS.set(bytes, at(address, 4), value);
  }

  @Override
  public void writeLong(int address, long value) {
    LONGS.set(bytes, at(address, 8), value);
  }

  @Override
  public void writeF32(int address, float value) {
    writeI32(address, Float.floatToRawIntBits(value));
  }

  @Override
  public void writeF64(int address, double value) {
    writeLong(address, Double.doubleToRawLongBits(value));
  }

  @Override
  public void write(int address, byte[] source, int offset, int length) {
    System.arraycopy(source, offset, bytes, range(address, length), length);
  }

  /** Ends a run that the {@link Watchdog} has interrupted. */
  public static void checkInterruption() {
    if (Thread.currentThread().isInterrupted()) {
      throw new WasmInterruptedException("interrupted");
    }
  }

  @Override
  public void fill(byte value, int from, int to) {
    checkInterruption();
    Arrays.fill(bytes, range(from, to - from), to, value);
  }

  @Override
  public void copy(int to, int from, int length) {
    checkInterruption();
    System.arraycopy(bytes, range(from, length), bytes, range(to, length), length);
  }

  @Override
  public void zero() {
    Arrays.fill(bytes, 0, end, (byte) 0);
  }

  @Override
  public int pages() {
    return pages;
  }

  @Override
  public int initialPages() {
    return initialPages;
  }

  @Override
  public int maximumPages() {
    return maximumPages;
  }

  @Override
  public boolean shared() {
    return false;
  }

  @Override
  public void initPassiveSegment(int segment, int address, int offset, int length) {
    write(address, segments[segment].data(), offset, length);
  }

  @Override
  public void drop(int segment) {
    throw refused();
  }

  @Override
  public Object lock(int address) {
    throw refused();
  }

  @Override
  public int waitOn(int address, int expected, long timeout) {
    throw refused();
  }

  @Override
  public int waitOn(int address, long expected, long timeout) {
    throw refused();
  }

  @Override
  public int notify(int address, int threads) {
    throw refused();
  }
}
