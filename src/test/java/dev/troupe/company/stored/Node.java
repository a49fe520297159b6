package dev.troupe.company.stored;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.Cli;
import dev.troupe.company.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cluster of one node, and the command line that goes with it.
 *
 * @param format of the release that has written the folder or the backup
 * @param top the unpacked archive
 * @param release whose command line is used; empty for today's
 */
record Node(int format, Path top, TestCluster cluster, Optional<Release> release) {
  private static final int FORMAT_WITH_S3_AND_USERS = 4;

  /** Returns the roles that the release had and that are off by default. */
  List<String> rolesOnDemand() {
    return switch (format) {
      case 1, 2 -> List.of();
      case 3 -> List.of("craq", "aurora", "vm", "tx");
      default -> List.of("craq", "aurora", "vm", "tx", "s3");
    };
  }

  /** Returns the same as options of `up`. */
  List<String> addedRoles() {
    List<String> roles = rolesOnDemand();
    return roles.isEmpty() ? List.of() : List.of("--with=" + String.join(",", roles));
  }

  /** Runs a command that must succeed, and returns what it prints. */
  String troupe(Object... words) {
    return run(words).expect(0).out();
  }

  JsonNode json(Object... words) {
    Object[] all = Stream.concat(Stream.of(words), Stream.of("--json")).toArray();
    return TestCluster.json(run(all).expect(0));
  }

  Cli.Outcome run(Object... words) {
    return release.isPresent()
        ? release.get().execute(forThis(words))
        : cluster.execute(texts(words));
  }

  /** Starts a command of the release in a process of its own. */
  Cli.Running start(Object... words) {
    return release.orElseThrow().start(forThis(words));
  }

  private List<String> forThis(Object... words) {
    List<String> all = new ArrayList<>(List.of(texts(words)));
    all.addAll(List.of("--data=" + cluster.data(), "--base-port=" + cluster.basePort()));
    return all;
  }

  private static String[] texts(Object... words) {
    return Stream.of(words).map(Object::toString).toArray(String[]::new);
  }

  int port(String port) {
    return cluster.place(1).port(port);
  }

  /** Returns a file for what the clients must remember, which is in the archive too. */
  Path note(String name) throws IOException {
    return Files.createDirectories(top.resolve("clients")).resolve(name);
  }

  /** Returns a name in a new folder, which is not in the archive. */
  Path scratch(String name) throws IOException {
    Path all = Files.createDirectories(top.resolve("scratch"));
    return Files.createTempDirectory(all, "").resolve(name);
  }

  Path file(String name, String content) throws IOException {
    return Files.writeString(scratch(name), content);
  }

  /** Returns the secret of the user {@link Subject#EARLY}, if the release had users. */
  Optional<String> secret() throws IOException {
    return format < FORMAT_WITH_S3_AND_USERS
        ? Optional.empty()
        : Optional.of(Users.secret(this, Subject.EARLY));
  }
}
