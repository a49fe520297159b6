package dev.troupe.app.zookeeper.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.backup.FormerFile;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.zk.Draft;
import dev.troupe.app.zk.ZkAdmin;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code zk sessions}, {@code backup} and {@code restore}, which ask a node's HTTP port. */
final class ZkAdminCommands {

  private ZkAdminCommands() {}

  private static ZkAdmin admin(ZkBase command) {
    return new ZkAdmin(
        command.zk.nodes().first(), command.zk.auth(), command.zk.limit(), command.screen());
  }

  /** The file behind any links; a pipe or a device can be neither replaced nor read twice. */
  private static Path regular(Path file) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw CommandFailure.usage("'" + file + "' is not a regular file");
    }
    return Disk.realPath(file);
  }

  @Command(name = "sessions", description = "Lists the sessions of the whole group.")
  static final class Sessions extends ZkBase {
    private static final String ROW = "%-18s  %-8s  %-22s  %10s  %10s  %10s";

    @Override
    int work() throws IOException {
      JsonNode sessions = admin(this).sessions();
      result.set("sessions", sessions);
      say(ROW, "session", "member", "client", "timeout", "expires in", "ephemerals");
      for (JsonNode one : sessions) {
        say(
            ROW,
            one.path("id").asText(),
            one.path("member").asText(),
            one.path("client").asText(),
            one.path("timeoutMillis").asLong() + " ms",
            one.path("expiresInMillis").asLong() + " ms",
            one.path("ephemerals").asText());
      }
      return ExitCode.OK;
    }
  }

  @Command(
      name = "backup",
      description = {
        "Copies the tree to a file while the cluster serves.",
        "The file has the znodes of one moment, without ephemerals. "
            + "An existing FILE is replaced only when the backup is whole."
      })
  static final class Backup extends ZkBase {
    @Parameters(paramLabel = "FILE", description = "The backup, or - for standard output.")
    private Path file;

    @Option(names = "--force", description = "Replace FILE even by an empty backup.")
    private boolean force;

    @Override
    int work() throws IOException {
      if (file.toString().equals(STANDARD)) {
        return print();
      }
      Path target = regular(file);
      try (Draft draft = new Draft(target.getParent())) {
        long znodes = fetch(draft);
        if (!force) {
          FormerFile.ofTree(target).protect(znodes, Optional.of(zk.localCluster()), screen());
        }
        draft.keepAs(target);
        long bytes = Files.size(target);
        result.put("file", target.toString()).put("znodes", znodes).put("bytes", bytes);
        say("%s: %,d znodes, %,d bytes", file, znodes, bytes);
      }
      return ExitCode.OK;
    }

    private int print() throws IOException {
      if (zk.json) {
        throw CommandFailure.usage(
            "--json cannot share standard output with the backup; name a file, or leave out --json");
      }
      try (Draft draft = Draft.temporary()) {
        fetch(draft);
        Files.copy(draft.file(), zk.bytes);
        flushBytes();
      }
      return ExitCode.OK;
    }

    private long fetch(Draft draft) throws IOException {
      try (OutputStream out = draft.write()) {
        admin(this).snapshot(out);
      }
      return Draft.check(draft.file(), "the node's answer");
    }
  }

  @Command(
      name = "restore",
      description = {
        "Adds the znodes of a backup to a running cluster.",
        "It adds all or none, and refuses if one of them exists."
      })
  static final class Restore extends ZkBase {
    @Parameters(paramLabel = "FILE", description = "The backup, or - for standard input.")
    private Path file;

    @Option(names = "--check", description = "Only check the file; needs no cluster.")
    private boolean check;

    @Override
    int work() throws IOException {
      if (!file.toString().equals(STANDARD)) {
        return restore(regular(file), file.toString());
      }
      try (Draft draft = Draft.temporary()) {
        try (OutputStream out = draft.write()) {
          zk.in.transferTo(out);
        }
        return restore(draft.file(), "standard input");
      }
    }

    private int restore(Path backup, String name) throws IOException {
      long inFile = Draft.check(backup, name);
      long znodes = check ? inFile : admin(this).restore(backup);
      result.put("znodes", znodes).put("restored", !check);
      say("%s: %,d znodes, %s", name, znodes, check ? "undamaged" : "restored");
      return ExitCode.OK;
    }
  }
}
