package dev.troupe.zookeeper.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * The requests of §2.2. No call blocks, and a session's requests run in the order of the calls.
 * Each stage ends within the client's request limit, and fails with a {@link ZooKeeperFailure}.
 * Stages complete on the client's thread: pipe them to an actor, and never block in them.
 */
public abstract sealed class Znodes permits ZooKeeperClient, ZooKeeperSession {
  /** In place of a version: whichever the znode has. */
  public static final int ANY_VERSION = -1;

  /** In place of a TTL, for all modes that have none. */
  public static final long NO_TTL = -1;

  /** A new znode. The path has the number of a sequential one. */
  public record Created(String path, Stat stat) {}

  /** A znode's data, which are null if it was made without any. */
  public record Content(byte[] data, Stat stat) {}

  /** A znode's ACL. Its version is the stat's {@code aversion}. */
  public record Access(List<ACL> acl, Stat stat) {}

  Znodes() {}

  abstract Link link();

  public ClientSettings settings() {
    return link().settings();
  }

  /** Makes a znode with the ACL of the settings. */
  public CompletionStage<Created> create(String path, byte[] data, CreateMode mode) {
    return create(path, data, mode, settings().acl(), NO_TTL);
  }

  public CompletionStage<Created> create(
      String path, byte[] data, CreateMode mode, List<ACL> acl, long ttlMillis) {
    return link()
        .request(
            path,
            (handle, answer) ->
                handle.create(
                    path,
                    data,
                    new ArrayList<>(acl), // an immutable list throws when asked for null
                    mode,
                    (code, asked, none, made, stat) -> answer.give(code, new Created(made, stat)),
                    null,
                    ttlMillis));
  }

  /** Makes an empty znode in this mode unless it exists, and its missing ancestors persistent. */
  public CompletionStage<Void> ensure(String path, CreateMode mode) {
    if (path.equals("/")) {
      return CompletableFuture.completedFuture(null);
    }
    // Asking comes first, as a parent's ACL may refuse even the create of what exists.
    return recover(exists(path).thenApply(Optional::isPresent), Code.NOAUTH, true)
        .thenCompose(
            exists ->
                exists
                    ? CompletableFuture.completedFuture(null)
                    : ensure(parent(path), CreateMode.PERSISTENT)
                        .thenCompose(above -> createIfAbsent(path, mode)));
  }

  private CompletionStage<Void> createIfAbsent(String path, CreateMode mode) {
    return recover(create(path, new byte[0], mode).thenAccept(made -> {}), Code.NODEEXISTS, null);
  }

  public CompletionStage<Void> delete(String path, int version) {
    return link()
        .request(
            path,
            (handle, answer) ->
                handle.delete(path, version, (code, asked, none) -> answer.give(code, null), null));
  }

  public CompletionStage<Optional<Stat>> exists(String path) {
    return exists(path, null);
  }

  /** The watch is set even if the znode is missing. */
  public CompletionStage<Optional<Stat>> exists(String path, Watch watch) {
    return optional(
        link()
            .<Stat>read(
                path,
                Link.Read.EXISTS,
                watch,
                (handle, watcher, answer) ->
                    handle.exists(
                        path,
                        watcher,
                        (code, asked, none, stat) -> answer.give(code, stat),
                        null)));
  }

  public CompletionStage<Content> getData(String path) {
    return getData(path, null);
  }

  public CompletionStage<Content> getData(String path, Watch watch) {
    return link()
        .read(
            path,
            Link.Read.DATA,
            watch,
            (handle, watcher, answer) ->
                handle.getData(
                    path,
                    watcher,
                    (code, asked, none, data, stat) ->
                        answer.give(ifWhole(code, stat), new Content(data, stat)),
                    null));
  }

  /**
   * The handle stops reading a reply at a value of over twice the system property jute.maxbuffer,
   * and reports success with what it has. The stat comes last, so it is missing then.
   */
  private static int ifWhole(int code, Stat stat) {
    return code == Code.OK.intValue() && stat == null ? Code.MARSHALLINGERROR.intValue() : code;
  }

  public CompletionStage<Stat> setData(String path, byte[] data, int version) {
    return link()
        .request(
            path,
            (handle, answer) ->
                handle.setData(
                    path,
                    data,
                    version,
                    (code, asked, none, stat) -> answer.give(code, stat),
                    null));
  }

  /** The names of the children, in no order. */
  public CompletionStage<List<String>> getChildren(String path) {
    return getChildren(path, null);
  }

  public CompletionStage<List<String>> getChildren(String path, Watch watch) {
    return link()
        .read(
            path,
            Link.Read.CHILDREN,
            watch,
            (handle, watcher, answer) ->
                handle.getChildren(
                    path,
                    watcher,
                    (code, asked, none, names, stat) -> answer.give(ifWhole(code, stat), names),
                    null));
  }

  public CompletionStage<Access> getAcl(String path) {
    return link()
        .request(
            path,
            (handle, answer) ->
                handle.getACL(
                    path,
                    null,
                    (code, asked, none, acl, stat) ->
                        answer.give(ifWhole(code, stat), new Access(acl, stat)),
                    null));
  }

  public CompletionStage<Stat> setAcl(String path, List<ACL> acl, int aversion) {
    return link()
        .request(
            path,
            (handle, answer) ->
                handle.setACL(
                    path,
                    new ArrayList<>(acl),
                    aversion,
                    (code, asked, none, stat) -> answer.give(code, stat),
                    null));
  }

  /** All operations or none. A refusal has the code of the first that fails. */
  public CompletionStage<List<OpResult>> multi(List<Op> operations) {
    List<Op> all = new ArrayList<>(operations);
    return link()
        .request(
            all.isEmpty() ? "/" : all.get(all.size() - 1).getPath(),
            (handle, answer) ->
                handle.multi(all, (code, path, none, results) -> answer.give(code, results), null));
  }

  /** Later reads see all writes that were answered before this call. */
  public CompletionStage<Void> sync() {
    return link()
        .request(
            "/",
            (handle, answer) ->
                handle.sync("/", (code, path, none) -> answer.give(code, null), null));
  }

  /**
   * Tells of each change of a znode, or of a subtree, until the session ends. Changes are missed
   * while the session is suspended.
   */
  public CompletionStage<Void> addWatch(
      String path, AddWatchMode mode, Consumer<WatchedEvent> listener) {
    Watcher watcher =
        event -> {
          if (event.getType() != Watcher.Event.EventType.None) {
            listener.accept(event);
          }
        };
    return link()
        .request(
            path,
            (handle, answer) ->
                handle.addWatch(
                    path, watcher, mode, (code, asked, none) -> answer.give(code, null), null));
  }

  /** The stage's value, or this one if the service refuses with the code. */
  public static <T> CompletionStage<T> recover(CompletionStage<T> stage, Code code, T instead) {
    return stage.exceptionallyCompose(
        thrown ->
            ZooKeeperFailure.is(thrown, code)
                ? CompletableFuture.completedFuture(instead)
                : CompletableFuture.failedFuture(thrown));
  }

  /** The stage's value, or nothing if the znode is missing. */
  public static <T> CompletionStage<Optional<T>> optional(CompletionStage<T> stage) {
    Function<T, Optional<T>> present = Optional::of;
    return recover(stage.thenApply(present), Code.NONODE, Optional.empty());
  }

  public static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  public static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  public static String child(String parent, String name) {
    return parent.equals("/") ? parent + name : parent + '/' + name;
  }
}
