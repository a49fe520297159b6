package dev.troupe.bench.node;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Numbers the writes, counts those that fail, and keeps the first wrong answer. */
public abstract class NumberedWrites implements Writer.Book {
  private final byte[] filler;
  private final AtomicLong numbers = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicReference<String> wrong = new AtomicReference<>();

  protected NumberedWrites(int bytes) {
    this.filler = new byte[bytes];
    new SplittableRandom(bytes).nextBytes(filler); // nothing that compresses well
  }

  @Override
  public final long number() {
    return numbers.incrementAndGet();
  }

  final long sent() {
    return numbers.get();
  }

  /** New bytes that begin with the number. */
  protected final byte[] marked(long number) {
    byte[] bytes = filler.clone();
    ByteBuffer.wrap(bytes).putLong(number);
    return bytes;
  }

  @Override
  public final void failed(long number, String why) {
    failed.incrementAndGet();
  }

  /** How many were refused, or have an unknown outcome. */
  public final long failed() {
    return failed.get();
  }

  @Override
  public final void wrong(String what) {
    wrong.compareAndSet(null, what);
  }

  /**
   * Complains of a wrong answer.
   *
   * @throws IllegalStateException if there was one
   */
  public final void check() {
    if (wrong.get() != null) {
      throw new IllegalStateException(wrong.get());
    }
  }
}
