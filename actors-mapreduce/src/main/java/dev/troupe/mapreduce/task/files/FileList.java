package dev.troupe.mapreduce.task.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Split;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Names the small files that share map tasks. The list is a file in the job's folder, so that no
 * message or event grows with their number. Such a task's split is a range of the list. If its
 * files have ids, those follow the range.
 *
 * <p>The worker fetches the task's files into one local bundle. There each file's entry is followed
 * by its content in blocks, and by a block of no bytes.
 *
 * <pre>
 * entry:  length of the path 4 | path in UTF-8 | length of the file 8
 * block:  length 4 | bytes
 * </pre>
 *
 * @param splits one for each map task
 * @param path where the list must be written
 * @param bytes none if no task is shared
 */
public record FileList(List<Split> splits, String path, byte[] bytes) {

  /** No file has such a path. */
  private static final String PREFIX = "list:";

  /** Ends the name of a list that has ids. */
  private static final String WITH_IDS = "-with-ids";

  /** False gives each file its own task, and so its own time limit. */
  private static final String SHARE_TASKS = "input.share-tasks";

  /** Whether the job lets its files share tasks; throws if its parameter is wrong. */
  public static boolean isAllowed(JobSpec job) {
    return new Parameters(job.parameters()).choice(SHARE_TASKS, "true", "false").equals("true");
  }

  /**
   * The list for these tasks. It is named after its content, as a job may be planned twice.
   *
   * @param tasks for each one a single split, or several whole files
   */
  public static FileList of(List<List<Split>> tasks, String folder) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int[] starts = new int[tasks.size() + 1];
    int[] ends = new int[tasks.size()];
    boolean ids = tasks.stream().anyMatch(files -> files.get(0).fileId() != 0);
    for (int i = 0; i < tasks.size(); i++) {
      if (tasks.get(i).size() > 1) {
        tasks.get(i).forEach(file -> out.writeBytes(entry(file)));
        ends[i] = out.size();
        if (ids) {
          out.writeBytes(ids(tasks.get(i)));
        }
      }
      starts[i + 1] = out.size();
    }
    byte[] bytes = out.toByteArray();
    String path = folder + "/files-" + UUID.nameUUIDFromBytes(bytes) + (ids ? WITH_IDS : "");
    List<Split> splits = new ArrayList<>();
    for (int i = 0; i < tasks.size(); i++) {
      splits.add(
          tasks.get(i).size() > 1
              ? new Split(PREFIX + path, starts[i], ends[i], bytes.length)
              : tasks.get(i).get(0));
    }
    return new FileList(splits, path, bytes);
  }

  private static byte[] ids(List<Split> files) {
    ByteBuffer ids = ByteBuffer.allocate(Long.BYTES * files.size());
    files.forEach(file -> ids.putLong(file.fileId()));
    return ids.array();
  }

  /** How much to read for a range and its ids: an id is shorter than an entry. */
  public static long lengthWithIds(Split range) {
    return 2 * range.length();
  }

  /** The files of a range with their ids, from the list's bytes that begin with it. */
  public static List<Split> filesWithIds(Split range, byte[] bytes) {
    List<Split> files = files(Arrays.copyOf(bytes, (int) range.length()));
    if (range.path().endsWith(WITH_IDS)) {
      ByteBuffer ids = ByteBuffer.wrap(bytes).position((int) range.length());
      files.replaceAll(file -> file.withFileId(ids.getLong()));
    }
    return files;
  }

  /** Whether a split's path is that of a list. */
  public static boolean isList(String splitPath) {
    return splitPath.startsWith(PREFIX + "/");
  }

  public static boolean isList(Split split) {
    return isList(split.path());
  }

  /** The path of the list of which this split is a range. */
  public static String pathOf(Split split) {
    return split.path().substring(PREFIX.length());
  }

  /** The files in a range of a list. */
  public static List<Split> files(byte[] range) {
    List<Split> files = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(range); in.hasRemaining(); ) {
      byte[] path = new byte[in.getInt()];
      in.get(path);
      files.add(whole(new String(path, UTF_8), in.getLong()));
    }
    return files;
  }

  /** The split that is all of a file. */
  public static Split whole(String path, long length) {
    return new Split(path, 0, length, length);
  }

  public static byte[] entry(Split file) {
    byte[] path = file.path().getBytes(UTF_8);
    return ByteBuffer.allocate(Integer.BYTES + path.length + Long.BYTES)
        .putInt(path.length)
        .put(path)
        .putLong(file.fileLength())
        .array();
  }

  /** What stands before a block of so many bytes. */
  public static byte[] blockHeader(int length) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(length).array();
  }

  /** A file as a bundle has it. */
  public static byte[] bundled(Split file, byte[] content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(entry(file));
    if (content.length > 0) {
      out.writeBytes(blockHeader(content.length));
      out.writeBytes(content);
    }
    out.writeBytes(blockHeader(0));
    return out.toByteArray();
  }
}
