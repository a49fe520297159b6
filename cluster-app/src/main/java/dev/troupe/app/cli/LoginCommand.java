package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.login.AdminFile;
import dev.troupe.app.login.LoginFile;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.cluster.PrivateFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Keeps a user's login on this computer. */
@Command(
    name = "login",
    description = {
      "Keeps the login that `users add --login` has written.",
      "Commands then use its cluster, with that user's rights, unless ./data has a cluster."
    })
final class LoginCommand extends BaseCommand {
  private static final List<String> FILES =
      List.of(LoginFile.USER, LoginFile.AUTHORITY, LoginFile.KEPT);

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "The login. Without it, the command shows the one that is kept.")
  private Path file;

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      description = "Keep it there, for --config (default: ~/.config/troupe/login).")
  private Path folder = LoginFile.usualFolder();

  @Option(names = "--forget", description = "Delete the kept login from this computer.")
  private boolean forget;

  @Override
  public Integer call() throws IOException {
    Path kept = folder.resolve(LoginFile.KEPT);
    if (forget && file != null) {
      throw CommandFailure.usage("give FILE or --forget, not both");
    } else if (file != null) {
      show(keep(LoginFile.read(file)));
    } else if (Files.notExists(kept)) {
      throw CommandFailure.failed("no login is kept in " + folder);
    } else if (forget) {
      delete(folder);
    } else {
      show(AdminFile.cluster(kept).orElseThrow());
    }
    return ExitCode.OK;
  }

  /** An earlier login stays until the cluster has accepted the new one. */
  private KnownCluster keep(LoginFile login) throws IOException {
    if (Files.exists(folder.resolve(LoginFile.AUTHORITY))
        && Files.notExists(folder.resolve(LoginFile.USER))) {
      throw CommandFailure.usage(folder + " has a ca.pem that is no login's; name a new folder");
    }
    Path trial = Files.createTempDirectory(PrivateFolder.create(folder), "trial-");
    try {
      KnownCluster cluster = AdminFile.cluster(login.keepIn(trial)).orElseThrow();
      for (String name : FILES) {
        Files.move(trial.resolve(name), folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      }
      return cluster;
    } finally {
      delete(trial);
    }
  }

  private static void delete(Path login) throws IOException {
    for (String name : FILES) {
      Files.deleteIfExists(login.resolve(name));
    }
    var unused = login.toFile().delete(); // unless the user has further files there
  }

  private void show(KnownCluster cluster) {
    Path user = folder.resolve(LoginFile.USER);
    PrintWriter out = out();
    out.printf(
        "logged in as %s at %s%nother clients need %s and the secret in %s%n",
        CommandUser.read("the login", user).split(":", 2)[0],
        cluster.places().stream().map(Place::host).sorted().collect(Collectors.joining(", ")),
        folder.resolve(LoginFile.AUTHORITY),
        user);
    out.flush();
  }
}
