package dev.troupe.app.mapreduce.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.JobStart;
import dev.troupe.mapreduce.JobFiles;
import dev.troupe.net.Hashes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The output that a session has written, known by a digest of its files' names, identities, lengths
 * and times. The session deletes only a folder that it has made, and that still has this digest.
 */
public final class OwnOutput {

  static final String NONE = "";

  /** The place of an output. */
  public interface Folder {
    String path();

    boolean mayExist();

    /** Differs after any change within. */
    List<?> look() throws IOException;

    /** Deletes what the latest look has found. */
    void delete() throws IOException;
  }

  private String digest;

  OwnOutput(String digest) {
    this.digest = digest;
  }

  String digest() {
    return digest;
  }

  /** Deletes the session's earlier output. False if something else is there, which stays. */
  public boolean makeRoom(Folder folder) throws IOException {
    if (!folder.mayExist()) {
      return true;
    } else if (digest.equals(NONE)) {
      return false;
    } else if (!digest.equals(digestOf(folder))) {
      throw new CommandFailure(
          ExitCode.FAILED,
          folder.path()
              + " has changed since this session wrote it, so it stays; move or delete it, and save again");
    }
    folder.delete();
    digest = NONE;
    return true;
  }

  /** A run has just made this folder. */
  public void claim(Folder folder) throws IOException {
    Thread.interrupted(); // it is too late to cancel
    digest = digestOf(folder);
  }

  private static String digestOf(Folder folder) throws IOException {
    byte[] look = folder.look().toString().getBytes(UTF_8);
    return HexFormat.of().formatHex(Hashes.named("SHA-256").digest(look));
  }

  public static Folder onDisk(String path) {
    return new OnDisk(path, new ArrayList<>());
  }

  public static Folder inGfs(JobClient client, String path) {
    return new InGfs(
        client.resolve(path).replaceAll("(?<=.)/+$", ""), new JobStart(client).files());
  }

  /** It follows no link. */
  private record OnDisk(String path, List<Path> found) implements Folder {
    @Override
    public boolean mayExist() {
      return !Files.notExists(Path.of(path), NOFOLLOW_LINKS);
    }

    @Override
    public List<?> look() throws IOException {
      found.clear();
      try (Stream<Path> all = Files.walk(Path.of(path))) {
        all.sorted(Comparator.reverseOrder()).forEach(found::add);
      }
      List<String> look = new ArrayList<>();
      for (Path file : found) {
        var it = Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS);
        String content = it.isDirectory() ? "" : it.size() + " " + it.lastModifiedTime();
        look.add(file + " " + it.fileKey() + " " + content);
      }
      return look;
    }

    @Override
    public void delete() throws IOException {
      for (Path file : found) {
        Files.delete(file);
      }
    }
  }

  private record InGfs(String path, JobFiles files) implements Folder {
    @Override
    public boolean mayExist() {
      return GfsConnection.await(files.exists(path).exceptionally(unknown -> true));
    }

    /** The totals also count the files that a job would skip. */
    @Override
    public List<?> look() {
      return List.of(
          GfsConnection.await(files.listing(List.of(path))).files(),
          GfsConnection.await(files.version(path)));
    }

    @Override
    public void delete() {
      GfsConnection.await(files.delete(path));
    }
  }
}
