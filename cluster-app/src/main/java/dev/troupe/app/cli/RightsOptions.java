package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpec.Rights;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.net.users.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that give a user's rights. */
final class RightsOptions {
  private static final String LABEL = "SYSTEM[:/FOLDER]";

  @Option(
      names = "--admin",
      description = "May do everything, and change the cluster and its users.")
  boolean admin;

  @Option(
      names = "--read",
      split = ",",
      paramLabel = LABEL,
      hideParamSyntax = true,
      description = "May read these systems or folders, as in store,gfs:/logs.")
  private List<String> read = new ArrayList<>();

  @Option(
      names = "--write",
      split = ",",
      paramLabel = LABEL,
      hideParamSyntax = true,
      description =
          "May read and write these. mapreduce runs jobs in a sandbox, and network lets those connect to other machines.")
  private List<String> write = new ArrayList<>();

  List<Right> rights() {
    if (admin != (read.isEmpty() && write.isEmpty())) {
      throw CommandFailure.usage("give either --admin, or rights by --read and --write");
    }
    return Stream.concat(
            read.stream().map(it -> right(it, false)), write.stream().map(it -> right(it, true)))
        .distinct()
        .toList();
  }

  private static Right right(String text, boolean write) {
    Right right = UsersCommand.checked(() -> Right.parse(text, write));
    if (right.equals(new Right(JobOwner.NETWORK, Right.ROOT, true))) {
      return right;
    }
    Rights offered =
        ServiceSpecs.of(Set.of(right.system()))
            .map(ServiceSpec::rights)
            .findAny()
            .orElseThrow(
                () ->
                    CommandFailure.usage(
                        "no system '%s' among %s"
                            .formatted(
                                right.system(),
                                ServiceSpecs.all().map(ServiceSpec::role).toList())));
    if (offered == Rights.NONE) {
      throw CommandFailure.usage(
          "there is no right to %s %s, because that takes the data port and a node's certificate, which amounts to --admin; give --admin, or leave this right out"
              .formatted(write ? "write" : "read", right.system()));
    } else if (offered != Rights.FOLDERS && !right.folder().equals(Right.ROOT)) {
      throw CommandFailure.usage(
          right.system() + " has no rights to folders; name the system without a folder");
    }
    return right;
  }
}
