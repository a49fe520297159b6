package dev.troupe.company.stored;

import dev.troupe.company.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Has a release write a data folder and a backup. {@code scripts/make-stored-data} runs it. */
public final class StoredDataMaker {
  private static final int FORMAT_WITH_BACKUPS_AND_GROUPS = 2;

  /** With these, a few values fill several chunks and cause snapshots. */
  static final String SETTINGS =
      """
      troupe.raft.snapshot { log-bytes = 16 KiB, keep-bytes = 1 KiB }
      """;

  static final String SETTINGS_OF_FILES_AND_JOBS =
      """
      troupe.gfs.chunk-size = 64 KiB
      troupe.gfs.master.snapshot-events = 20
      """;

  private StoredDataMaker() {}

  /** Takes the format, the release's built checkout, and an empty folder for the result. */
  public static void main(String[] arguments) throws Exception {
    int format = Integer.parseInt(arguments[0]);
    Path top = Path.of(arguments[2]);
    Path data = Files.createDirectories(top.resolve("data"));
    String slots = "troupe.mapreduce.slots = " + Jobs.slots(format) + "\n";
    Files.writeString(
        data.resolve("troupe.conf"),
        SETTINGS + (format == 1 ? "" : SETTINGS_OF_FILES_AND_JOBS + slots));
    try (TestCluster cluster = new TestCluster(data, 1)) {
      Node node = new Node(format, top, cluster, Optional.of(new Release(Path.of(arguments[1]))));
      List<Subject> subjects = Subject.of(format);
      up(node);
      for (Subject subject : subjects) {
        subject.write(node, Subject.EARLY);
      }
      node.start("down").await().expect(0);
      up(node);
      backUp(node);
      for (Subject subject : subjects) {
        subject.write(node, Subject.LATE);
      }
      for (Subject subject : subjects) {
        subject.leaveUnfinished(node);
      }
      cluster.kill(1);
      if (format >= Application.FIRST_FORMAT) {
        Application.write(node);
      }
    }
    System.exit(0); // The release's clients may have left threads.
  }

  private static void up(Node node) {
    List<String> words = new ArrayList<>(List.of("up", "--detach", "--nodes=1"));
    words.addAll(node.addedRoles());
    if (node.format() >= FORMAT_WITH_BACKUPS_AND_GROUPS) {
      words.add("--groups=2");
    }
    node.start(words.toArray()).await().expect(0);
  }

  /** Takes all the backups that the release offers. */
  private static void backUp(Node node) throws IOException {
    if (node.format() < FORMAT_WITH_BACKUPS_AND_GROUPS) {
      return;
    }
    Path backup = Files.createDirectory(node.top().resolve("backup"));
    if (node.format() == 2) {
      node.troupe("backup", backup.resolve("store"));
    } else {
      node.troupe("backup", "--all", backup.resolve("all"));
    }
    if (node.format() <= 3) {
      node.troupe("zk", "backup", backup.resolve("zookeeper"));
    }
  }
}
