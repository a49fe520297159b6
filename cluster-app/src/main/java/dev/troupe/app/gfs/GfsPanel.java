package dev.troupe.app.gfs;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.Panel;
import dev.troupe.app.preview.FileContents;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.rights.ConfinedGfs;
import dev.troupe.gfs.rights.FileIds;
import dev.troupe.gfs.rights.ModeRules;
import dev.troupe.gfs.rights.PathRights;
import dev.troupe.gfs.rights.UserRights;
import dev.troupe.mapreduce.owner.OwnerRights;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Right;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The data of the page's tab Files: a part of a folder, or of a file's chunks, and their content.
 */
final class GfsPanel {

  /** Entries or chunks in one answer. */
  private static final int PAGE = 100;

  private GfsPanel() {}

  /**
   * @param gfs starts the client at its first use
   */
  static Panel of(Supplier<Gfs> gfs, FileContents contents) {
    return new Panel(
        "files",
        "Files",
        GfsPanel.class,
        Map.of("path", query -> read(gfs.get(), query)),
        Optional.of(user -> Map.of("path", query -> read(gfs.get(), user, query))),
        Map.of(
            "head", (user, query) -> head(gfs.get(), user, query, contents),
            "download", (user, query) -> download(gfs.get(), user, query, contents)));
  }

  private static CompletionStage<HttpResponse> head(
      Gfs gfs, Optional<Login> user, Map<String, String> query, FileContents contents) {
    // A table's reader also looks for a log in the folders above, as a user's commands may.
    Gfs own = confined(gfs, user.map(it -> new OwnerRights(it, Optional.empty())));
    return readable(gfs, user, query)
        .thenCompose(file -> contents.head(own, file, query.getOrDefault("version", "")))
        .thenApply(
            json -> HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, json + "\n"))
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(withStatus(failure)));
  }

  private static CompletionStage<HttpResponse> download(
      Gfs gfs, Optional<Login> user, Map<String, String> query, FileContents contents) {
    return readable(gfs, user, query)
        .thenApply(
            file ->
                contents.download(
                    gfs.onBehalfOf(requester(user)), file, () -> mayRead(user, file.path())))
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(withStatus(failure)));
  }

  private static CompletionStage<FileStatus> readable(
      Gfs gfs, Optional<Login> user, Map<String, String> query) {
    String path = NamespacePathRules.normal(query.getOrDefault("path", "/"));
    return mayRead(user, path)
        ? confined(gfs, user.map(UserRights::new))
            .stat(path)
            .thenApply(
                file -> {
                  new ModeRules(requester(user)).requireRead(file);
                  return file;
                })
        : CompletableFuture.failedStage(
            new UserRights(user.orElseThrow()).denial(PathRights.Use.READ, path));
  }

  private static Requester requester(Optional<Login> user) {
    return user.map(Requester::of).orElse(Requester.NONE);
  }

  private static boolean mayRead(Optional<Login> user, String path) {
    return user.map(it -> new UserRights(it).allows(PathRights.Use.READ, path)).orElse(true);
  }

  private static Gfs confined(Gfs gfs, Optional<PathRights> rights) {
    return rights.isEmpty() ? gfs : new ConfinedGfs(gfs, rights.get(), FileIds.TRUSTED);
  }

  /** A folder above the user's own shows only the way to them. */
  private static CompletionStage<ObjectNode> read(Gfs gfs, Login user, Map<String, String> query) {
    String path = NamespacePathRules.normal(query.getOrDefault("path", "/"));
    if (user.mayRead(GfsService.NAME, path) || !user.maySee(GfsService.NAME, path)) {
      return read(new ConfinedGfs(gfs, new UserRights(user), FileIds.TRUSTED), query);
    }
    String above = path.equals("/") ? path : path + "/";
    ObjectNode json = folder(path).put("more", false).put("above", true);
    user.rightsTo(GfsService.NAME).stream()
        .map(Right::folder)
        .filter(own -> own.startsWith(above))
        .map(own -> above + own.substring(above.length()).split("/", 2)[0])
        .distinct()
        .sorted()
        .map(GfsPanel::folder)
        .forEach(json.putArray("entries")::add);
    return CompletableFuture.completedFuture(json);
  }

  private static ObjectNode folder(String path) {
    return json(new FileStatus(path, 0, FileKind.FOLDER, 0, 0, 0, 0, 0));
  }

  private static CompletionStage<ObjectNode> read(Gfs gfs, Map<String, String> query) {
    String first = query.getOrDefault("first", "0");
    if (!first.matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException("first must be from 0 to 999999999");
    }
    return gfs.stat(query.getOrDefault("path", "/"))
        .thenCompose(
            file ->
                file.kind() == FileKind.FOLDER
                    ? entries(gfs, file, query.getOrDefault("after", ""))
                    : chunks(gfs, file, Integer.parseInt(first)))
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(withStatus(failure)));
  }

  private static CompletionStage<ObjectNode> entries(Gfs gfs, FileStatus folder, String after) {
    return gfs.list(folder.path(), after, PAGE + 1)
        .thenApply(
            files -> {
              ObjectNode json = json(folder).put("more", files.size() > PAGE);
              ArrayNode entries = json.putArray("entries");
              files.stream().limit(PAGE).forEach(file -> entries.add(json(file)));
              return json;
            });
  }

  private static CompletionStage<ObjectNode> chunks(Gfs gfs, FileStatus file, int first) {
    return gfs.locations(file.path(), first, PAGE)
        .thenApply(
            chunks ->
                json(file).put("page", PAGE).set("locations", Json.MAPPER.valueToTree(chunks)));
  }

  private static ObjectNode json(FileStatus file) {
    return Json.MAPPER
        .createObjectNode()
        .put("path", file.path())
        .put("kind", file.kind().name().toLowerCase(Locale.ROOT))
        .put("length", file.length())
        .put("chunks", file.chunks())
        .put("chunkSize", file.chunkSize())
        .put("replication", file.replication())
        .put("modifiedMillis", file.modifiedMillis());
  }

  /** See {@link Panel.Data#read}. */
  private static Throwable withStatus(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof GfsException refusal) {
        return switch (refusal.why()) {
          case NOT_FOUND, NOT_A_FOLDER -> new NoSuchElementException(refusal.getMessage());
          case BAD_REQUEST -> new IllegalArgumentException(refusal.getMessage());
          default -> refusal;
        };
      }
    }
    return failure;
  }
}
