package dev.troupe.app.gfs;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.Panel;
import dev.troupe.app.ops.Json;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.rights.ConfinedGfs;
import dev.troupe.gfs.rights.FileIds;
import dev.troupe.gfs.rights.UserRights;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Right;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The data of the page's tab Files: a part of a folder, or of a file's chunks. */
final class GfsPanel {

  /** Entries or chunks in one answer. */
  private static final int PAGE = 100;

  private GfsPanel() {}

  /**
   * @param gfs starts the client at its first use
   */
  static Panel of(Supplier<Gfs> gfs) {
    return new Panel(
        "files",
        "Files",
        GfsPanel.class,
        Map.of("path", query -> read(gfs.get(), query)),
        Optional.of(user -> Map.of("path", query -> read(gfs.get(), user, query))));
  }

  /** A folder above the user's own shows only the way to them. */
  private static CompletionStage<ObjectNode> read(Gfs gfs, Login user, Map<String, String> query) {
    String path = NamespacePathRules.normal(query.getOrDefault("path", "/"));
    if (user.mayRead(GfsService.NAME, path) || !user.maySee(GfsService.NAME, path)) {
      return read(new ConfinedGfs(gfs, new UserRights(user), FileIds.TRUSTED), query);
    }
    String above = path.equals("/") ? path : path + "/";
    ObjectNode json = folder(path).put("more", false);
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
