package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;

/**
 * Takes the place of the codec of {@code String} for keys that no code looks at: a key is its
 * source, and is written as the UTF-8 that it has there.
 */
final class UndecodedText implements Codec<Object> {

  private UndecodedText() {}

  /** For the keys that go into a reducer or come out of it, which have this codec. */
  static Codec<Object> ifUnread(JobSpec job, Codec<Object> keys) {
    boolean unread =
        job.reducer().equals(Same.class.getName())
            && job.output() == OutputKind.TEXT
            && OutputKinds.table(job).isEmpty()
            && keys.getClass() == Codecs.of(String.class).getClass();
    return unread ? new UndecodedText() : keys;
  }

  @Override
  public Object read(ByteSource in) {
    return in;
  }

  /** Leaves the source where it is, because a key is written once for each of its values. */
  @Override
  public void write(Object key, ByteSink out) {
    ByteSource text = (ByteSource) key;
    out.put(text.array(), text.advance(0), text.remaining());
  }

  @Override
  public void writeText(Object key, ByteSink out) {
    write(key, out);
  }

  @Override
  public String name() {
    return "String";
  }
}
