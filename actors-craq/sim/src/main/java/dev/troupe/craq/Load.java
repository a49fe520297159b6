package dev.troupe.craq;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.craq.CraqException.Reason;
import dev.troupe.craq.ItemModel.Ask;
import dev.troupe.craq.ItemModel.Held;
import dev.troupe.craq.ItemModel.Kind;
import dev.troupe.craq.Result.Status;
import dev.troupe.craq.protocol.Marks;
import dev.troupe.craq.router.Route;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Clients on all nodes, which fight over a few keys and now and then use one of many others. */
final class Load {
  private static final int HOT_KEYS = 12;
  private static final int KEYS = 72;
  private static final int MAX_OPEN_WRITES = 3;
  private static final List<Kind> OTHERS =
      List.of(
          Kind.ADD,
          Kind.REPLACE,
          Kind.CAS,
          Kind.CAS,
          Kind.APPEND,
          Kind.DELETE,
          Kind.VIVIFY,
          Kind.CLAIM,
          Kind.INVALIDATE);
  private static final List<Kind> STORES =
      List.of(Kind.SET, Kind.ADD, Kind.REPLACE, Kind.CAS, Kind.VIVIFY);

  private final CraqWorld world;
  private final boolean evicts;
  private final Sim sim;
  private final History history = new History();
  private final Map<Key, Item> lastRead = new HashMap<>();
  private final Map<String, Held> byToken = new HashMap<>();

  /** By key, when the writes began that have no answer; the judge's work doubles with each. */
  private final Map<Key, List<Duration>> open = new HashMap<>();

  private int values;
  int calls;
  int answered;

  Load(CraqWorld world, boolean evicts) {
    this.evicts = evicts;
    this.world = world;
    this.sim = world.sim;
  }

  private static Key key(int number) {
    return Key.of("k" + number);
  }

  void fill() {
    for (int key = 0; key < KEYS; key++) {
      var unused = write(CraqWorld.MANAGER, key(key), Kind.SET, false);
    }
  }

  /** One call from a drawn node. */
  void step() {
    RandomGenerator random = sim.random();
    int number = random.nextInt(random.nextInt(8) == 0 ? KEYS : HOT_KEYS);
    Key key = key(number);
    String node = sim.anyNode().name();
    String next = sim.anyNode().name();
    List<Duration> waiting = open.computeIfAbsent(key, none -> new ArrayList<>());
    waiting.removeIf(begun -> sim.now().minus(begun).toSeconds() >= 3);
    int draw = random.nextInt(18 + OTHERS.size());
    if (draw < 10 || waiting.size() >= MAX_OPEN_WRITES) {
      read(node, key, draw == 0 && waiting.isEmpty());
      return;
    }
    Kind kind = draw < 15 ? Kind.INCREMENT : draw < 18 ? Kind.SET : OTHERS.get(draw - 18);
    Duration begun = sim.now();
    waiting.add(begun);
    // The moment after an answer is when some members do not know of the commit yet.
    var unused =
        write(node, key, kind, number < 2 && random.nextInt(3) == 0)
            .thenRun(
                () -> {
                  waiting.remove(begun);
                  read(next, key, false);
                });
  }

  private void read(String node, Key key, boolean touch) {
    History.Operation operation = invoke(node, key, new Ask(Kind.GET, null, null));
    var unused =
        world
            .on(node, craq -> touch ? craq.getAndTouch(key, Expiry.NEVER) : craq.get(key))
            .thenAccept(item -> ok(operation, item.map(it -> seen(key, it)).orElse(Held.NOTHING)))
            .exceptionally(
                failure -> {
                  // One lost message can cause this answer, and the links never stop losing some.
                  if (touch && failure.toString().contains(Route.ANSWER_LOST)) {
                    answered++;
                  }
                  return null;
                });
  }

  private Held seen(Key key, Item item) {
    if (!Marks.awaitsValue(item)) { // the model cannot tell two such versions apart
      lastRead.put(key, item);
    }
    Held before = byToken.putIfAbsent(key + " " + item.token(), held(item));
    world.require(before == null || before.equals(held(item)), "a token never repeats", key);
    return held(item);
  }

  private static Held held(Item item) {
    return new Held(
        new String(item.value(), UTF_8), item.flags(), Marks.isStale(item), Marks.isClaimed(item));
  }

  private CompletableFuture<Void> write(String node, Key key, Kind wanted, boolean expires) {
    Item known = lastRead.get(key);
    Kind kind = wanted == Kind.CAS && known == null ? Kind.SET : wanted;
    int flags = ++values;
    Held given = new Held(kind == Kind.APPEND ? "_" + flags : flags + "000", flags);
    byte[] value = given.value().getBytes(UTF_8);
    Expiry expiry = expires ? Expiry.after(Duration.ofMillis(150)) : Expiry.NEVER;
    History.Operation operation =
        invoke(
            node,
            key,
            new Ask(kind, given, kind == Kind.CAS ? held(known).marked(false, false) : null));
    boolean mayBeEvicted = evicts && STORES.contains(kind);
    if (expires || mayBeEvicted) {
      history.invoke(
          "time",
          key.toString(),
          new Ask(Kind.EXPIRE, kind == Kind.VIVIFY ? Held.NOTHING : given, null),
          now());
    }
    CompletableFuture<Result> result =
        world.on(
            node,
            craq ->
                switch (kind) {
                  case ADD -> craq.add(key, value, flags, expiry);
                  case REPLACE -> craq.replace(key, value, flags, expiry);
                  case CAS -> craq.cas(key, value, flags, expiry, known.token());
                  case APPEND -> craq.append(key, value);
                  case INCREMENT ->
                      flags % 4 == 0
                          ? craq.countAndTouch(key, true, 1, Expiry.NEVER)
                          : craq.increment(key, 1);
                  case VIVIFY -> craq.vivify(key, Expiry.NEVER);
                  case CLAIM -> craq.claim(key);
                  case INVALIDATE -> craq.invalidate(key, null);
                  case DELETE -> craq.delete(key);
                  default -> craq.set(key, value, flags, expiry);
                });
    return result.handle(
        (done, failure) -> {
          if (failure == null && done.status() != Status.NO_ROOM) {
            ok(operation, kind == Kind.INCREMENT && done.isDone() ? done.number() : done.status());
          } else if (failure == null || hadNoEffect(failure)) {
            operation.failed(now());
          } else {
            world.count("unknown outcomes");
          }
          return null;
        });
  }

  private static boolean hadNoEffect(Throwable failure) {
    return failure.getCause() instanceof CraqException refused
        && refused.reason() != Reason.UNKNOWN_OUTCOME;
  }

  /** A delayed one may take effect at any later time, as far as the judge knows. */
  void flushAll() {
    boolean delayed = sim.random().nextBoolean();
    String node = sim.anyNode().name();
    List<History.Operation> parts =
        IntStream.range(0, KEYS)
            .mapToObj(
                key -> history.invoke(node, "k" + key, new Ask(Kind.CLEAR, null, null), now()))
            .toList();
    Expiry when = delayed ? Expiry.after(Duration.ofMillis(300)) : Expiry.NOW;
    var unused =
        world
            .on(node, craq -> craq.flushAll(when))
            .thenRun(
                () -> {
                  world.count("flushes");
                  parts.stream().filter(any -> !delayed).forEach(it -> it.ok(Status.DONE, now()));
                });
  }

  private History.Operation invoke(String node, Key key, Ask ask) {
    calls++;
    return history.invoke(node, key.toString(), ask, now());
  }

  private void ok(History.Operation operation, Object answer) {
    answered++;
    operation.ok(answer, now());
  }

  private long now() {
    return sim.now().toNanos();
  }

  void readAll() {
    IntStream.range(0, KEYS).forEach(key -> read(sim.anyNode().name(), key(key), false));
  }

  void judge() {
    Optional<String> violation = Linearizability.violation(history, new ItemModel());
    if (violation.isPresent()) {
      throw sim.failure("the history is linearizable", violation.get());
    }
  }
}
