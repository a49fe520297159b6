package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.TextTable;
import dev.troupe.app.gfs.GfsService;
import dev.troupe.app.gfs.QuotaText;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.LocalOptions;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.users.Credential;
import dev.troupe.app.users.SshKeys;
import dev.troupe.app.users.UserChange;
import dev.troupe.app.users.UserChange.Kind;
import dev.troupe.app.users.UserState;
import dev.troupe.app.users.UsersClient;
import dev.troupe.net.users.AccessKey;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that show and change the cluster's users. */
@Command(
    name = "users",
    description = {
      "Shows and changes who may use the cluster.",
      "Once there is a user, every client port demands a login."
    })
final class UsersCommand {
  private static final String NAME = "The user's name.";
  private static final String WITH_FILES = "--with-files";
  private static final String HANDS_OVER =
      "Hand over what a former user of this name has left in the folders.";

  @Spec private CommandSpec spec;
  @Mixin private LocalOptions options;

  @Command(
      name = "add",
      description = {"Adds a user, and prints NAME:SECRET.", "The secret cannot be shown again."})
  void add(
      @Parameters(paramLabel = "NAME", description = NAME) String name,
      @Mixin RightsOptions rights,
      @Mixin LoginOption login,
      @Option(names = "--ssh-key", paramLabel = "FILE", description = "Public keys for SFTP.")
          List<Path> keys,
      @Option(
              names = "--id",
              paramLabel = "ID",
              description =
                  "Continue the removed user who had this id, with that user's jobs and ACLs.")
          String id,
      @Option(
              names = "--quota",
              paramLabel = "SIZE",
              converter = QuotaText.Bytes.class,
              description =
                  "Limit each new folder of GFS that the user may write, such as 300GiB with all"
                      + " replicas, or none (default: half of GFS' room).")
          Long quota,
      @Option(names = WITH_FILES, description = HANDS_OVER) boolean withFiles)
      throws IOException {
    Credential drawn = Credential.draw(named(name).name());
    List<Verifier> secrets = List.of(Verifier.of(name, drawn.secret()));
    User user = new User(name, rights.admin, rights.rights(), secrets, fingerprints(keys));
    Optional<String> wanted =
        Optional.ofNullable(id).map(it -> checked(() -> user.withId(it)).id());
    boolean hasFolders = user.rights().stream().anyMatch(it -> !it.folder().equals(Right.ROOT));
    if (hasFolders && wanted.isEmpty() && !withFiles) {
      UserState live = new UsersClient(options.require()).live().state();
      if (live.users().stream().noneMatch(it -> it.name().equals(name))
          && live.withdrawals().mayName(name)) {
        new Leftovers(options.require()).refuse(name, user.rights(), live.users());
      }
    }
    UserChange change = new UserChange(Kind.ADD, List.of(user));
    login.around(
        options.require(),
        drawn,
        () -> new UsersClient(options.require()).change(change, wanted, this::note));
    print(drawn.text() + "\n");
    new UserFolders(options.require(), this::note)
        .make(user, Optional.ofNullable(quota), folder -> true);
  }

  @Command(name = "list", description = "Shows the users and their rights.")
  void list(
      @Option(names = "--json", description = "Print one JSON object and nothing else.")
          boolean json)
      throws IOException {
    List<User> users = users();
    print(json ? json(users) + "\n" : table(users));
  }

  @Command(name = "remove", description = "Removes a user, and ends that user's connections.")
  void remove(
      @Parameters(paramLabel = "NAME", description = NAME) String name,
      @Option(
              names = "--open",
              description = "Remove even the last user, so that nobody need log in.")
          boolean open)
      throws IOException {
    change(open ? Kind.REMOVE_AND_OPEN : Kind.REMOVE, named(name));
  }

  @Command(name = "set", description = "Replaces all rights of a user.")
  void set(
      @Parameters(paramLabel = "NAME", description = NAME) String name,
      @Mixin RightsOptions rights,
      @Option(names = WITH_FILES, description = HANDS_OVER) boolean withFiles)
      throws IOException {
    User user = new User(named(name).name(), rights.admin, rights.rights(), List.of(), List.of());
    List<User> all = users();
    List<Right> before =
        all.stream()
            .filter(it -> it.name().equals(name))
            .flatMap(it -> it.rights().stream())
            .toList();
    if (!withFiles && all.stream().anyMatch(it -> it.name().equals(name) && !it.tag().isEmpty())) {
      List<Right> more =
          user.rights().stream()
              .filter(right -> before.stream().noneMatch(had -> had.scope().equals(right.scope())))
              .toList();
      new Leftovers(options.require()).refuse(name, more, all);
    }
    change(Kind.SET_RIGHTS, user);
    new UserFolders(options.require(), this::note)
        .make(
            user,
            Optional.empty(),
            folder -> !before.contains(new Right(GfsService.NAME, folder, true)));
  }

  @Command(name = "set-keys", description = "Replaces all SSH keys of a user.")
  void setKeys(
      @Parameters(paramLabel = "NAME", description = NAME) String name,
      @Parameters(
              paramLabel = "FILE",
              arity = "1..*",
              description = "Public keys, or the word none.")
          List<Path> files)
      throws IOException {
    List<String> keys = files.equals(List.of(Path.of("none"))) ? List.of() : fingerprints(files);
    change(Kind.SET_KEYS, new User(named(name).name(), false, List.of(), List.of(), keys));
  }

  @Command(
      name = "new-secret",
      description = {
        "Gives a user a second secret, and prints NAME:SECRET.",
        "The old one works until drop-old-secret."
      })
  void newSecret(
      @Parameters(paramLabel = "NAME", description = NAME) String name, @Mixin LoginOption login)
      throws IOException {
    Credential drawn = Credential.draw(named(name).name());
    login.around(
        options.require(), drawn, () -> change(Kind.NEW_SECRET, User.of(name, drawn.secret())));
    print(drawn.text() + "\n");
  }

  @Command(
      name = "drop-old-secret",
      description = "Ends a user's older secret, and the connections that used it.")
  void dropOldSecret(@Parameters(paramLabel = "NAME", description = NAME) String name)
      throws IOException {
    change(Kind.DROP_OLD_SECRET, named(name));
  }

  @Command(
      name = "s3-key",
      description = {
        "Prints the access key for S3 that belongs to a secret.",
        "It is valid as long as that secret. The command needs no cluster."
      })
  void s3Key(@Parameters(paramLabel = "FILE", description = "A file with NAME:SECRET.") Path file) {
    Credential user = Credential.parse(CommandUser.read("s3-key", file)).orElseThrow();
    AccessKey key = AccessKey.of(user.secret());
    print("AWS_ACCESS_KEY_ID=" + key.id() + "\nAWS_SECRET_ACCESS_KEY=" + key.secret() + "\n");
  }

  private void change(Kind kind, User user) throws IOException {
    new UsersClient(options.require()).change(new UserChange(kind, List.of(user)), this::note);
  }

  private List<User> users() throws IOException {
    return new UsersClient(options.require()).list();
  }

  private void note(String text) {
    spec.commandLine().getErr().println(text);
  }

  private void print(String text) {
    spec.commandLine().getOut().print(text);
    spec.commandLine().getOut().flush();
  }

  private static User named(String name) {
    return checked(() -> new User(name, false, List.of(), List.of(), List.of()));
  }

  static <T> T checked(Supplier<T> argument) {
    try {
      return argument.get();
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(e.getMessage(), e);
    }
  }

  private static List<String> fingerprints(List<Path> files) throws IOException {
    List<String> all = new ArrayList<>();
    for (Path file : Objects.requireNonNullElse(files, List.<Path>of())) {
      all.addAll(SshKeys.fingerprints(file));
    }
    return all;
  }

  private static String table(List<User> users) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("USER", "ADMIN", "WRITE", "READ", "SECRETS", "SSH KEYS"));
    for (User user : users) {
      rows.add(
          List.of(
              user.tag().isEmpty() ? user.name() : user.name() + " (" + user.id() + ")",
              user.admin() ? "yes" : "-",
              cell(scopes(user, true)),
              cell(scopes(user, false)),
              Integer.toString(user.secrets().size()),
              cell(user.sshKeys())));
    }
    return TextTable.of(rows);
  }

  private static String cell(List<String> words) {
    return words.isEmpty() ? "-" : String.join(",", words);
  }

  private static ObjectNode json(List<User> users) {
    ObjectNode json = Json.MAPPER.createObjectNode();
    ArrayNode all = json.putArray("users");
    for (User user : users) {
      all.addObject()
          .put("name", user.name())
          .put("id", user.id())
          .put("admin", user.admin())
          .putPOJO("write", scopes(user, true))
          .putPOJO("read", scopes(user, false))
          .put("secrets", user.secrets().size())
          .putPOJO("sshKeys", user.sshKeys());
    }
    return json;
  }

  private static List<String> scopes(User user, boolean write) {
    return user.rights().stream().filter(it -> it.write() == write).map(Right::scope).toList();
  }
}
