package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.Split;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Makes and reads the event for an accepted job, which holds its packed splits. */
public final class AcceptedJobs {

  /** Of one job: less than the replicated journal takes in one write. */
  static final long MAX_BYTES = 12 << 20;

  /** Of all that run or wait: less than the serializer takes as one snapshot. */
  static final long MAX_BYTES_OF_ALL = 32 << 20;

  private AcceptedJobs() {}

  static JobAccepted of(String job, JobSpec spec, List<Split> splits, long millis) {
    return new JobAccepted(
        job, spec, List.of(), millis, JobFormat.OF_JOBS, pack(splits), JobFingerprint.UNKNOWN);
  }

  public static int mapTasks(JobAccepted job) {
    return ByteBuffer.wrap(job.packed()).getInt();
  }

  static List<Split> splits(JobAccepted job) {
    return unpack(job.packed());
  }

  /** About how much space it takes in the journal. */
  static long bytes(JobAccepted job) {
    JobSpec spec = job.spec();
    return job.packed().length
        + letters(spec.inputs())
        + letters(spec.parameters().keySet())
        + letters(spec.parameters().values());
  }

  /** A letter outside ASCII takes up to three bytes. */
  private static long letters(Collection<String> texts) {
    return texts.stream().flatMapToInt(String::chars).mapToLong(c -> c < 0x80 ? 1 : 3).sum();
  }

  /** Their number, and then deflated what each has that does not follow from the one before it. */
  public static byte[] pack(List<Split> splits) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(splits.size()).array());
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
      Split last = new Split("", 0, 0, 0);
      for (Split split : splits) {
        boolean follows =
            split.path().equals(last.path())
                && split.start() == last.end()
                && split.fileLength() == last.fileLength();
        out.writeBoolean(follows);
        if (!follows) {
          out.writeUTF(split.path());
          out.writeLong(split.start());
          out.writeLong(split.fileLength() - split.end());
        }
        out.writeLong(split.length());
        last = split;
      }
      writeFileIds(splits, out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static List<Split> unpack(byte[] packed) {
    int count = ByteBuffer.wrap(packed).getInt();
    List<Split> splits = new ArrayList<>(count);
    ByteArrayInputStream bytes =
        new ByteArrayInputStream(packed, Integer.BYTES, packed.length - Integer.BYTES);
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(new InflaterInputStream(bytes)))) {
      Split last = new Split("", 0, 0, 0);
      while (splits.size() < count) {
        if (in.readBoolean()) {
          last = new Split(last.path(), last.end(), last.end() + in.readLong(), last.fileLength());
        } else {
          String path = in.readUTF();
          long start = in.readLong();
          long rest = in.readLong();
          long end = start + in.readLong();
          last = new Split(path, start, end, end + rest);
        }
        splits.add(last);
      }
      readFileIds(splits, in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return splits;
  }

  /** Behind all else, so that a list may end without them. */
  private static void writeFileIds(List<Split> splits, DataOutputStream out) throws IOException {
    out.writeBoolean(true);
    long last = 0;
    for (Split split : splits) {
      out.writeLong(split.fileId() - last);
      last = split.fileId();
    }
  }

  private static void readFileIds(List<Split> splits, DataInputStream in) throws IOException {
    if (in.read() < 0) {
      return; // the files are known by their paths alone
    }
    long id = 0;
    for (int i = 0; i < splits.size(); i++) {
      id += in.readLong();
      splits.set(i, splits.get(i).withFileId(id));
    }
  }
}
