package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.task.Counters;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Collects a mapper's lines by key, and runs the combiner's program over each memoryful (§4.3). The
 * engine's own combiners answer key by key, which a program with buffered output cannot.
 */
final class ProgramCombiner implements LineSplitter.Receiver {
  private static final int BYTES_OF_AN_ENTRY = 160;

  /** The sort buffer has up to 3/8 of the heap, and growing arrays take twice their size. */
  private final long limit = Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

  private final WorkFolder folder;
  private final Context<?, ?> context;
  private final BiConsumer<byte[], byte[]> emit;
  private final PairFormat mapperOutput;
  private final KeyOrder order;

  /** The values of each encoded key, each followed by a line feed. */
  private final Map<ByteBuffer, ByteArrayOutputStream> values = new HashMap<>();

  private long bytes;
  private long taken;
  private long left;

  ProgramCombiner(WorkFolder folder, Context<?, ?> context, BiConsumer<byte[], byte[]> emit) {
    this.folder = folder;
    this.context = context;
    this.emit = emit;
    mapperOutput = folder.settings().mapperOutput();
    order = new KeyOrder(folder.settings());
  }

  @Override
  public void line(byte[] line) throws InterruptedException {
    mapperOutput.split(line, this::add);
    if (bytes > limit) {
      flush();
    }
  }

  private void add(byte[] key, byte[] value) {
    ByteBuffer encoded = ByteBuffer.wrap(order.encode(key));
    ByteArrayOutputStream ofKey = values.get(encoded);
    if (ofKey == null) {
      ofKey = new ByteArrayOutputStream(value.length + 1);
      values.put(encoded, ofKey);
      bytes += BYTES_OF_AN_ENTRY + encoded.capacity();
    }
    ofKey.writeBytes(value);
    ofKey.write('\n');
    bytes += value.length + 1;
    taken++;
  }

  /** Combines and emits what is collected. */
  void flush() throws InterruptedException {
    if (values.isEmpty()) {
      return;
    }
    PairFormat format = folder.settings().combinerOutput();
    LineSplitter.Receiver output =
        line -> {
          format.split(line, emit);
          left++;
        };
    try (Program program = new Program(StreamingJob.COMBINER, folder, context, output)) {
      feed(program);
      program.finish();
    }
    context.count(Counters.COMBINE_INPUT_RECORDS, taken);
    context.count(Counters.COMBINE_OUTPUT_RECORDS, left);
    bytes = 0;
    taken = 0;
    left = 0;
  }

  @SuppressWarnings("ByteBufferBackingArray") // Each buffer wraps a whole array.
  private void feed(Program program) throws InterruptedException {
    byte[] separator = folder.settings().reducerInputSeparator();
    List<ByteBuffer> keys = new ArrayList<>(values.keySet());
    keys.sort((one, other) -> Arrays.compareUnsigned(one.array(), other.array()));
    for (ByteBuffer encoded : keys) {
      byte[] key = order.decode(encoded.array());
      byte[] lines = values.remove(encoded).toByteArray();
      int start = 0;
      for (int end = 0; end < lines.length; end++) {
        if (lines[end] == '\n') {
          program.write(key);
          program.write(separator);
          program.write(lines, start, end - start);
          program.endLine();
          start = end + 1;
        }
      }
    }
  }
}
