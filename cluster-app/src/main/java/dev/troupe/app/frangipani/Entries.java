package dev.troupe.app.frangipani;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Describes a workstation's files as {@code fs --json} prints them. */
public record Entries(FrangipaniClient client) {

  /** A listing asks for so many files at once, as each costs a lock and a read. */
  private static final int AHEAD = 256;

  /** Takes the entries of a listing. */
  public interface Visitor {
    void visit(ObjectNode entry) throws IOException;
  }

  /** Returns a short entry, or none if nothing has the path. */
  public Optional<ObjectNode> find(Path path, LinkOption... links) throws IOException {
    return FileTrees.find(path, links).isEmpty()
        ? Optional.empty()
        : Optional.of(entry(path, client.await(any -> ask(path, links))));
  }

  /** Returns the full entry. */
  public ObjectNode stat(Path path) throws IOException {
    FileStatus file = client.await(any -> ask(path, NOFOLLOW_LINKS));
    return entry(path, file)
        .put("created", file.created().toString())
        .put("changed", file.changed().toString())
        .put("accessed", file.accessed().toString())
        .put("inode", file.inode())
        .put("links", file.links())
        .put("uid", file.uid())
        .put("gid", file.gid());
  }

  /** Visits the entries of a folder by name, or the entry of a file. */
  public void list(Path top, Visitor visitor) throws IOException {
    List<Path> all = FileTrees.isFolder(top) ? FileTrees.children(top) : List.of(top);
    Deque<CompletionStage<FileStatus>> asked = new ArrayDeque<>();
    Iterator<Path> toAsk = all.iterator();
    for (Path path : all) {
      while (toAsk.hasNext() && asked.size() < AHEAD) {
        asked.add(ask(toAsk.next(), NOFOLLOW_LINKS));
      }
      try {
        visitor.visit(entry(path, client.await(any -> asked.remove())));
      } catch (FrangipaniException e) {
        if (e.reason() != FrangipaniException.Reason.NOT_FOUND) { // else deleted since the listing
          throw e;
        }
      }
    }
  }

  private CompletionStage<FileStatus> ask(Path path, LinkOption... links) {
    return client.stat(path.toString(), links.length == 0);
  }

  private static ObjectNode entry(Path path, FileStatus file) throws IOException {
    boolean link = file.kind() == FileKind.SYMLINK;
    ObjectNode entry =
        Json.MAPPER
            .createObjectNode()
            .put("path", path.toString())
            .put("kind", word(file.kind()))
            .put("length", file.size())
            .put("mode", String.format(Locale.ROOT, "%04o", file.mode()))
            .put("modified", file.modified().toString());
    return link ? entry.put("target", Files.readSymbolicLink(path).toString()) : entry;
  }

  private static String word(FileKind kind) {
    return switch (kind) {
      case FILE -> "file";
      case DIRECTORY -> "folder";
      case SYMLINK -> "link";
      case FIFO -> "fifo";
      case SOCKET -> "socket";
      case CHARACTER_DEVICE, BLOCK_DEVICE -> "device";
    };
  }
}
