package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.kryo.KryoTableException;
import dev.troupe.raft.typed.Counter.Add;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A value behaves after a restart as before, or is refused with its field's name. */
class RoundTripTest {
  private static final ActorSystem SYSTEM =
      ActorSystem.create(
          "trips", ConfigFactory.load(ConfigFactory.parseString(Counter.CONFIG + Banks.CONFIG)));
  private static final Codec JACKSON = new PekkoCodec(SYSTEM);
  private static final List<String> WORDS = List.of("pear", "fig", "apple", "zest");
  private static final boolean KEPT = true;
  private static final boolean REFUSED = false;

  interface Box extends Banks.Json {
    Object field();
  }

  record Nothing(Object field) implements Box {}

  record OfMapStringLong(Map<String, Long> field) implements Box {}

  record OfSortedMapStringLong(SortedMap<String, Long> field) implements Box {}

  record OfMapDayOfWeekLong(Map<DayOfWeek, Long> field) implements Box {}

  record OfSetString(Set<String> field) implements Box {}

  record OfSortedSetString(SortedSet<String> field) implements Box {}

  record OfListString(List<String> field) implements Box {}

  record OfDequeString(Deque<String> field) implements Box {}

  record OfQueueString(Queue<String> field) implements Box {}

  record OfOptionalString(Optional<String> field) implements Box {}

  record OfObject(Object field) implements Box {}

  record OfLongArray(long[] field) implements Box {}

  record OfBigDecimal(BigDecimal field) implements Box {}

  record OfInstant(Instant field) implements Box {}

  record OfDuration(Duration field) implements Box {}

  record OfLocalDate(LocalDate field) implements Box {}

  record OfZonedDateTime(ZonedDateTime field) implements Box {}

  record OfOffsetDateTime(OffsetDateTime field) implements Box {}

  record OfUUID(UUID field) implements Box {}

  record Ledger(List<Long> entries, Object note) implements Banks.Json {}

  record Send(Set<String> words) implements RaftRequest<OfSetString>, Banks.Json {}

  @AfterAll
  static void terminate() {
    SYSTEM.terminate();
  }

  @SuppressWarnings("NullOptional") // one of the slips under test
  static Stream<Arguments> types() {
    return Stream.of(
        row(
            "HashMap",
            () -> new OfMapStringLong(new HashMap<>(Map.of("b", 1L, "a", 2L))),
            KEPT,
            KEPT),
        row("LinkedHashMap", () -> new OfMapStringLong(filled(new LinkedHashMap<>())), KEPT, KEPT),
        row(
            "LinkedHashMap by access",
            () -> new OfMapStringLong(filled(new LinkedHashMap<>(4, 1, true))),
            REFUSED,
            REFUSED),
        row("TreeMap", () -> new OfSortedMapStringLong(filled(new TreeMap<>())), KEPT, KEPT),
        row("TreeMap as a Map", () -> new OfMapStringLong(filled(new TreeMap<>())), KEPT, KEPT),
        row(
            "TreeMap, descending",
            () -> new OfSortedMapStringLong(filled(new TreeMap<>(Comparator.reverseOrder()))),
            REFUSED,
            REFUSED),
        row(
            "TreeMap, any case, wrapped",
            () ->
                new OfMapStringLong(
                    Collections.unmodifiableMap(
                        filled(new TreeMap<>(String.CASE_INSENSITIVE_ORDER)))),
            REFUSED,
            REFUSED),
        row(
            "EnumMap",
            () ->
                new OfMapDayOfWeekLong(
                    new EnumMap<>(Map.of(DayOfWeek.FRIDAY, 1L, DayOfWeek.MONDAY, 2L))),
            KEPT,
            KEPT),
        row("HashSet", () -> new OfSetString(new HashSet<>(WORDS)), KEPT, KEPT),
        row(
            "LinkedHashSet as a Set",
            () -> new OfSetString(new LinkedHashSet<>(WORDS)),
            REFUSED,
            KEPT),
        row("TreeSet", () -> new OfSortedSetString(new TreeSet<>(WORDS)), KEPT, KEPT),
        row("TreeSet as a Set", () -> new OfSetString(new TreeSet<>(WORDS)), REFUSED, KEPT),
        row("ArrayList", () -> new OfListString(new ArrayList<>(WORDS)), KEPT, KEPT),
        row("ArrayDeque", () -> new OfDequeString(new ArrayDeque<>(WORDS)), KEPT, REFUSED),
        row("PriorityQueue, descending", () -> new OfQueueString(descending()), REFUSED, REFUSED),
        row("Optional", () -> new OfOptionalString(Optional.of("a")), KEPT, KEPT),
        row("Optional, null", () -> new OfOptionalString(null), REFUSED, KEPT),
        row("Long as an Object", () -> new OfObject(5L), REFUSED, KEPT),
        row("long[]", () -> new OfLongArray(new long[] {2, 1}), KEPT, KEPT),
        row("BigDecimal", () -> new OfBigDecimal(new BigDecimal("1.50")), KEPT, REFUSED),
        row("Instant", () -> new OfInstant(Instant.ofEpochSecond(5, 7)), KEPT, KEPT),
        row("Duration", () -> new OfDuration(Duration.ofNanos(1_500_000_001)), KEPT, KEPT),
        row("LocalDate", () -> new OfLocalDate(LocalDate.of(2024, 2, 29)), KEPT, REFUSED),
        row(
            "ZonedDateTime",
            () -> new OfZonedDateTime(Instant.EPOCH.atZone(ZoneId.of("Europe/Paris"))),
            REFUSED,
            REFUSED),
        row(
            "ZonedDateTime in UTC",
            () -> new OfZonedDateTime(Instant.EPOCH.atZone(ZoneOffset.UTC)),
            KEPT,
            REFUSED),
        row(
            "OffsetDateTime",
            () -> new OfOffsetDateTime(Instant.EPOCH.atOffset(ZoneOffset.ofHours(2))),
            REFUSED,
            REFUSED),
        row("UUID", () -> new OfUUID(new UUID(1, 2)), KEPT, REFUSED));
  }

  private static Arguments row(String name, Supplier<Box> value, boolean jackson, boolean kryo) {
    return Arguments.of(name, value, jackson, kryo);
  }

  private static <M extends Map<String, Long>> M filled(M map) {
    WORDS.forEach(word -> map.put(word, 1L));
    return map;
  }

  private static Queue<String> descending() {
    Queue<String> queue = new PriorityQueue<>(Comparator.reverseOrder());
    queue.addAll(WORDS);
    return queue;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("types")
  void aStateIsKeptOrRefused(String name, Supplier<Box> value, boolean jackson, boolean kryo)
      throws IOException {
    boolean byJackson = isKept(name + " | Jackson", value, JACKSON);
    boolean byKryo;
    try {
      byKryo = isKept(name + " | Kryo", value, kryo(value.get().getClass()));
    } catch (KryoTableException e) {
      System.out.println("| " + name + " | Kryo | " + e.getMessage());
      assertThat(e).hasMessageContaining("component field");
      byKryo = REFUSED;
    }
    assertThat(List.of(byJackson, byKryo)).containsExactly(jackson, kryo);
  }

  private static boolean isKept(String row, Supplier<Box> value, Codec codec) throws IOException {
    var behavior =
        RaftBehavior.<Box>of("box", new Nothing(null))
            .onCommand(Add.class, (box, it) -> RaftEffect.of(value.get(), 0L));
    MachineLog log = new MachineLog(codec);
    var leader = log.machine(behavior);
    List<String> rejections = log.commit(leader, 0, new Add(1));
    System.out.println("| " + row + " | " + (rejections.isEmpty() ? "kept" : rejections.get(0)));
    Box restarted = log.restored(behavior, MachineLog.snapshot(leader)).state();
    assertThat(observed(restarted.field())).isEqualTo(observed(leader.state().field()));
    assertThat(rejections).allMatch(why -> why.contains(".field"));
    assertThat(leader.state() instanceof Nothing).isEqualTo(!rejections.isEmpty());
    return rejections.isEmpty();
  }

  /** Describes a value as a handler sees it, without the class under test. */
  private static String observed(Object value) {
    if (value instanceof Map<?, ?> map) {
      Object first = map.get(map.keySet().iterator().next());
      boolean anyCase = map.keySet().iterator().next() instanceof String && map.containsKey("FIG");
      return first + " " + anyCase + " " + map;
    } else if (value instanceof long[] numbers) {
      return Arrays.toString(numbers);
    }
    return value == null || value instanceof Collection<?>
        ? "" + value
        : value + " " + value.getClass();
  }

  private static Codec kryo(Class<?> box) {
    KryoCodec kryo =
        KryoCodec.of(
            new KryoModule() {
              @Override
              public int firstId() {
                return 9660;
              }

              @Override
              public int lastId() {
                return 9663;
              }

              @Override
              public void register(KryoTable table) {
                table.add(9660, Nothing.class);
                table.add(9661, Add.class);
                table.add(9662, DayOfWeek.class);
                table.add(9663, box);
              }
            });
    return new Codec() {
      @Override
      public byte[] write(Object value) {
        try {
          return kryo.toBytes(value);
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException(e.getMessage(), e);
        }
      }

      @Override
      public Object read(byte[] bytes) {
        return kryo.fromBytes(bytes);
      }

      @Override
      public String manifest(Object value) {
        return "";
      }
    };
  }

  @Test
  void aFirstStateIsRefusedAtTheStart() {
    var bids = new OfSortedMapStringLong(new TreeMap<>(Comparator.reverseOrder()));
    assertThatThrownBy(() -> RaftBehavior.of("bids", bids).stateMachine(SYSTEM))
        .hasMessageContainingAll("the first state of bids", "Long.field loses its comparator");
  }

  @Test
  void aCommandAndAReplyAreRefusedToo() {
    var behavior =
        RaftBehavior.of("echo", 0L)
            .onCommand(
                Send.class,
                (count, it) ->
                    RaftEffect.of(count + 1, new OfSetString(new TreeSet<>(it.words()))));
    assertThatThrownBy(() -> new Requests(behavior, JACKSON).encode(new Send(new TreeSet<>(WORDS))))
        .hasMessageContaining("Send.words loses its order");
    MachineLog log = new MachineLog(JACKSON);
    var leader = log.machine(behavior);
    assertThat(log.commit(leader, 0, new Send(Set.of("a")), new Send(Set.copyOf(WORDS))))
        .singleElement()
        .asString()
        .contains("OfSetString.field loses its order");
    assertThat(leader.state()).isOne();
  }

  @Test
  void aReplyMayHaveTheKeysOfARestoredMap() {
    var keys = new OfSetString(Collections.unmodifiableSet(filled(new LinkedHashMap<>()).keySet()));
    assertThat(JACKSON.read(JACKSON.writeAlike(keys, RoundTrip.Use.reply(Box.class))))
        .isEqualTo(keys);
    assertThatThrownBy(() -> JACKSON.writeAlike(keys)).hasMessageContaining("loses its order");
  }

  @Test
  void aSortedMapThatComesBackUnsortedMayNotBeChangedInPlace() {
    var behavior =
        RaftBehavior.of("maps", new Shelves(new HashMap<>()))
            .onCommand(
                Add.class,
                (it, add) -> {
                  it.byName().computeIfAbsent("a", name -> new TreeMap<>()).put("b", add.amount());
                  return RaftEffect.of(it, 0L);
                });
    MachineLog log = new MachineLog(JACKSON);
    var leader = log.machine(behavior);
    assertThat(log.commit(leader, 0, new Add(1)).get(0)).contains("byName is changed in place");
    assertThat(leader.state().byName()).isEmpty();
  }

  record Shelves(Map<String, Map<String, Long>> byName) implements Banks.Json {}

  @Test
  void aNewKindOfValueIsNoticedInALargeStateAndOnlyItsCommandIsRejected() {
    var behavior =
        RaftBehavior.of("ledger", new Ledger(LongStream.range(0, 5_000).boxed().toList(), null))
            .onCommand(
                Add.class,
                (it, add) ->
                    RaftEffect.of(
                        new Ledger(
                            Stream.concat(it.entries().stream(), Stream.of(add.amount())).toList(),
                            add.amount() == 0 ? (Object) 5L : it.note()),
                        0L));
    MachineLog log = new MachineLog(JACKSON);
    var leader = log.machine(behavior);
    log.commit(leader, 0, new Add(1));
    assertThat(log.commit(leader, 0, new Add(2), new Add(0), new Add(3)))
        .singleElement()
        .asString()
        .contains("Ledger.note is 5 (Long), but comes back as 5 (Integer)");
    assertThat(log.replayed(behavior).state().entries()).endsWith(1L, 2L, 3L);
  }

  @Test
  void elementsWithoutAnOrderArePairedThoughTheirHashesCollide() {
    List<Object> words = List.of("Aa", "BB", 1L, 1);
    Set<Object> backwards = new LinkedHashSet<>(List.of(1, 1L, "BB", "Aa"));
    RoundTrip.requireAlike(new HashSet<>(words), backwards, RoundTrip.Use.KEPT);
    assertThatThrownBy(
            () -> RoundTrip.requireAlike(Set.of("Aa", "x"), Set.of("BB", "x"), RoundTrip.Use.KEPT))
        .hasMessageContaining("comes back as BB");
  }

  record Open(Set<DayOfWeek> days, ZonedDateTime since) implements RaftRequest<Open>, Banks.Json {}

  @Test
  void aHarmlessChangeIsTakenWhereOnlyCopiesAreUsed() {
    ZonedDateTime utc = Instant.EPOCH.atZone(ZoneId.of("UTC"));
    Open inUtc = new Open(Set.of(), utc);
    var behavior =
        RaftBehavior.of("hours", new Open(EnumSet.allOf(DayOfWeek.class), utc))
            .onCommand(Open.class, (old, it) -> RaftEffect.of(it, inUtc))
            .onCommand(Add.class, (old, it) -> RaftEffect.of(inUtc, 0L));
    MachineLog log = new MachineLog(JACKSON);
    assertThat(new Requests(behavior, JACKSON).encode(inUtc)).isEqualTo(log.frame(inUtc));
    assertThat(log.commit(log.machine(behavior), 0, inUtc, new Add(1)))
        .singleElement()
        .asString()
        .contains("after Add", "Open.since", "use a ZoneOffset");
  }
}
