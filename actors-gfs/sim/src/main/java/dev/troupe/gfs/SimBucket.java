package dev.troupe.gfs;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.JoinRules;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Makes random calls on the few keys of one bucket, so that they race, and checks what is read. */
final class SimBucket {
  static final String COPYING_JOINS = "joins by copying";

  /** Their orders by UTF-8, by UTF-16 and folder by folder all differ, and some exclude others. */
  private static final List<String> KEYS =
      List.of("a", "a.b", "a/", "a/x/y", "a/\uff21", "a/\ud83d\ude00");

  private static final List<String> PARTS = List.of("u/1", "u/2");

  /** The chunks of {@link GfsWorld} have 4,096 bytes. */
  private static final List<Integer> LENGTHS = List.of(0, 300, 1_500, 1_500, 4_096, 4_500);

  private final Sim sim;
  private final ObjectCalls calls;
  private final String path;

  /** By ETag. */
  private final Map<String, ByteString> contents = new TreeMap<>();

  /** By key, the last file that anybody has heard of. */
  private final Map<String, StoredObject> seen = new TreeMap<>();

  SimBucket(Sim sim, ObjectCalls calls, String path) {
    this.sim = sim;
    this.calls = calls;
    this.path = path;
  }

  void ask(SimNode node) {
    int kind = sim.random().nextInt(100);
    String key = any(KEYS);
    if (kind < (seen.isEmpty() ? 25 : 4)) {
      changeBucket(node);
    } else if (kind < 45) {
      put(node, sim.random().nextInt(3) == 0 ? any(PARTS) : key);
    } else if (kind < 60 && !seen.isEmpty() && !key.endsWith("/")) {
      join(node, key);
    } else if (kind < 75) {
      Condition condition = condition(key);
      change(
          node,
          "deletions",
          new BucketModel.Delete(key, condition),
          user -> user.gfs().objects().delete(key(key), condition));
    } else if (kind < 87) {
      get(node, key);
    } else {
      list(
          node,
          new ListQuery(
              path,
              any(List.of("", "a", "a/")),
              any(List.of("", "/")),
              any(List.of("", key)),
              sim.random().nextInt(1, 6),
              false));
    }
  }

  private <T> T any(List<T> all) {
    return all.get(sim.random().nextInt(all.size()));
  }

  private ObjectKey key(String key) {
    return new ObjectKey(path, key);
  }

  private Condition condition(String key) {
    Condition same =
        seen.containsKey(key) ? Condition.matching(seen.get(key).etag()) : Condition.NONE;
    return any(List.of(Condition.NONE, Condition.ABSENT, same, same));
  }

  private static ObjectMetadata metadata(String etag) {
    return new ObjectMetadata(etag, Map.of("sum", etag), Map.of("type", etag));
  }

  private String newEtag(ByteString content) {
    String etag = "e" + contents.size();
    contents.put(etag, content);
    return etag;
  }

  private void change(
      SimNode node, String what, Object input, Function<User, CompletionStage<?>> ask) {
    calls.call(
        node,
        what,
        path,
        input,
        user ->
            ask.apply(user)
                .thenApply(
                    result -> {
                      if (result instanceof StoredObject object
                          && object.file().kind() == FileKind.PLAIN) {
                        seen.put(object.key(), object);
                      }
                      return BucketModel.DONE;
                    }));
  }

  private void changeBucket(SimNode node) {
    if (sim.random().nextInt(3) == 0) {
      change(
          node,
          "buckets deleted",
          BucketModel.Bucket.DELETE,
          user -> user.gfs().objects().deleteBucket(path));
    } else {
      change(
          node,
          "buckets made",
          BucketModel.Bucket.CREATE,
          user -> user.gfs().objects().createBucket(path, ObjectMetadata.NONE));
    }
  }

  private void put(SimNode node, String key) {
    byte[] random = new byte[key.endsWith("/") ? 0 : any(LENGTHS)];
    sim.random().nextBytes(random);
    ByteString bytes = ByteString.fromArray(random);
    String etag = newEtag(bytes);
    Condition condition = condition(key);
    boolean streams = sim.random().nextInt(4) == 0;
    change(
        node,
        "puts",
        new BucketModel.Put(key, condition, etag, List.of(), ""),
        user ->
            streams
                ? Source.single(bytes)
                    .runWith(
                        user.gfs()
                            .objects()
                            .put(
                                key(key),
                                condition,
                                JoinRules.chunkSizeOfPart(bytes.size()),
                                () -> metadata(etag)),
                        user.system())
                : user.gfs().objects().put(key(key), condition, bytes, metadata(etag)));
  }

  private void join(SimNode node, String key) {
    List<StoredObject> known = List.copyOf(seen.values());
    boolean copies = sim.random().nextInt(3) == 0;
    List<StoredObject> parts = copies ? List.of(any(known)) : List.of(any(known), any(known));
    List<String> sources = parts.stream().map(StoredObject::etag).toList();
    String etag =
        newEtag(sources.stream().map(contents::get).reduce(ByteString::concat).orElseThrow());
    Condition condition = condition(key);
    boolean shares =
        JoinRules.chunkSize(parts.stream().map(StoredObject::file).toList()).isPresent();
    change(
        node,
        copies ? "copies" : shares ? "joins of chunks" : COPYING_JOINS,
        new BucketModel.Put(key, condition, etag, sources, copies ? "" : "u/"),
        user ->
            copies
                ? user.gfs().objects().copy(parts.get(0), key(key), condition, metadata(etag))
                : user.gfs()
                    .objects()
                    .join(parts, path + "/u", key(key), condition, metadata(etag)));
  }

  private void get(SimNode node, String key) {
    calls.call(
        node,
        "heads",
        path,
        new BucketModel.Head(key),
        user ->
            user.gfs()
                .objects()
                .head(key(key))
                .thenApply(
                    object -> {
                      read(user, object);
                      return object.etag();
                    }));
  }

  private CompletionStage<Void> read(User user, StoredObject object) {
    return user.gfs()
        .objects()
        .read(object, 0, Long.MAX_VALUE)
        .runFold(ByteString.emptyByteString(), ByteString::concat, user.system())
        .thenAcceptAsync(
            bytes -> {
              calls.count("reads");
              if (!bytes.equals(contents.get(object.etag()))
                  || !object.metadata().equals(metadata(object.etag()))) {
                sim.found(Rule.READ_AS_WRITTEN, bytes.size() + " bytes of " + object);
              }
            },
            user.system().executionContext());
  }

  private void list(SimNode node, ListQuery query) {
    calls.call(
        node,
        "listings",
        path,
        query,
        user -> user.gfs().objects().list(query).thenApply(BucketModel::shown));
  }

  /** Adds the final keys to the history, and reads each of them. */
  void readAll(SimNode node, Audit audit) {
    ListQuery all = new ListQuery(path, "", "", "", 100, true);
    list(node, all);
    calls.awaitAll();
    if (audit.ask(user -> user.gfs().list("/")).stream().anyMatch(it -> it.path().equals(path))) {
      for (StoredObject object : audit.ask(user -> user.gfs().objects().list(all)).objects()) {
        audit.ask(user -> read(user, object));
      }
    }
  }
}
