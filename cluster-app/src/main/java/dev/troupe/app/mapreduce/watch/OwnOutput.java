package dev.troupe.app.mapreduce.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.JobStart;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.net.Hashes;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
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
    List<?> check() throws IOException;

    /** Deletes what the latest look has found. False if something has changed since, and stays. */
    boolean delete() throws IOException;
  }

  private String digest;

  OwnOutput(String digest) {
    this.digest = digest;
  }

  String digest() {
    return digest;
  }

  /** Deletes the session's earlier output. False if something else is there, which stays. */
  public boolean makeSpace(Folder folder) throws IOException {
    if (!folder.mayExist()) {
      return true;
    } else if (digest.equals(NONE)) {
      return false;
    } else if (!digest.equals(digestOf(folder)) || !folder.delete()) {
      throw CommandFailure.failed(
          folder.path()
              + " has changed since this session wrote it, so it stays; move or delete it, and save again");
    }
    digest = NONE;
    return true;
  }

  /** A run has just made this folder. */
  public void claim(Folder folder) throws IOException {
    Thread.interrupted(); // it is too late to cancel
    digest = digestOf(folder);
  }

  private static String digestOf(Folder folder) throws IOException {
    byte[] check = folder.check().toString().getBytes(UTF_8);
    return HexFormat.of().formatHex(Hashes.named("SHA-256").digest(check));
  }

  public static Folder onDisk(String path) {
    return new OnDisk(path, new ArrayList<>());
  }

  public static Folder inGfs(JobClient client, String path) {
    JobStart start = new JobStart(client);
    String folder = client.resolve(path).replaceAll("(?<=.)/+$", "");
    return new InGfs(folder, start.newFolder("watch"), start.files(), new ArrayList<>());
  }

  /** It follows no link. */
  private record OnDisk(String path, List<Path> found) implements Folder {
    @Override
    public boolean mayExist() {
      return !Files.notExists(Path.of(path), NOFOLLOW_LINKS);
    }

    @Override
    public List<?> check() throws IOException {
      found.clear();
      try (Stream<Path> all = Files.walk(Path.of(path))) {
        all.sorted(Comparator.reverseOrder()).forEach(found::add);
      }
      List<String> check = new ArrayList<>();
      for (Path file : found) {
        var it = Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS);
        String content = it.isDirectory() ? "" : it.size() + " " + it.lastModifiedTime();
        check.add(file + " " + it.fileKey() + " " + content);
      }
      return check;
    }

    @Override
    public boolean delete() throws IOException {
      try {
        for (Path file : found) {
          Files.delete(file);
        }
        return true;
      } catch (DirectoryNotEmptyException added) {
        return false;
      }
    }
  }

  private record InGfs(String path, String aside, JobFiles files, List<Object> found)
      implements Folder {
    @Override
    public boolean mayExist() {
      return GfsConnection.await(files.exists(path).exceptionally(unknown -> true));
    }

    /** The totals also count the files that a job would skip. */
    @Override
    public List<?> check() {
      found.clear();
      found.addAll(contentOf(path));
      return List.of(found, GfsConnection.await(files.version(path)));
    }

    private List<Object> contentOf(String folder) {
      FolderVersion totals = GfsConnection.await(files.version(folder));
      List<Object> content = new ArrayList<>(List.of(totals.files(), totals.length()));
      for (var file : GfsConnection.await(files.listing(List.of(folder))).files()) {
        content.add(List.of(file.path().substring(folder.length()), file.fileId(), file.length()));
      }
      return content;
    }

    /** It looks again under another name, at which nobody else can write meanwhile. */
    @Override
    public boolean delete() {
      GfsConnection.await(files.move(path, aside, false));
      boolean same = false;
      try {
        same = contentOf(aside).equals(found);
      } finally {
        GfsConnection.await(same ? files.delete(aside) : files.move(aside, path, false));
      }
      return same;
    }
  }
}
