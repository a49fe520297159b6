package dev.troupe.tx;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.replicated.index.FeedPage;
import dev.troupe.tx.protocol.StoredChange;
import dev.troupe.tx.sim.World;
import dev.troupe.tx.site.Indexes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares what Troupe has stored with the commits of a run, once the faults have ended. */
record EntityChecks(EntityWorld<?> world) {
  private static final String NODE = EntityWorld.CLIENTS.get(0);
  private static final int PAGE = 3;

  void run() {
    awaitDueTimers();
    for (String type : world.members.get(NODE).types.keySet()) {
      checkIds(type);
      checkFeed(type);
    }
  }

  private void awaitDueTimers() {
    long now =
        world.members.values().stream()
            .mapToLong(member -> member.setup.clock().wallMillis())
            .min()
            .orElseThrow();
    world.sim.runUntil(
        "a timer that is due fires",
        () ->
            world.watch.contents.values().stream()
                .flatMap(content -> content.timers().values().stream())
                .noneMatch(timer -> timer.dueMillis() < now && timer.failures() == 0),
        World.LIMIT);
  }

  /** Timers may go on, so an entity that changes meanwhile may be listed or not. */
  private void checkIds(String type) {
    Map<String, Integer> before = countsOfChanges();
    List<String> ids =
        world.until(
            "the ids can be listed", () -> world.on(NODE, () -> ids(type, "")), any -> true);
    Map<String, Integer> after = countsOfChanges();
    Predicate<String> isSteady =
        id -> Objects.equals(before.get(type + "/" + id), after.get(type + "/" + id));
    List<String> listed = ids.stream().filter(isSteady).sorted().toList();
    List<String> existing = world.existing(type).keySet().stream().filter(isSteady).toList();
    world.require(
        listed.equals(existing), "the ids are those that exist", listed + " and " + existing);
  }

  private Map<String, Integer> countsOfChanges() {
    Map<String, Integer> counts = new HashMap<>();
    world.watch.changes.forEach((entity, all) -> counts.put(entity, all.size()));
    return counts;
  }

  private CompletionStage<List<String>> ids(String type, String from) {
    return world
        .members
        .get(NODE)
        .types
        .get(type)
        .ids(from, PAGE)
        .thenCompose(
            page ->
                page.next()
                    .map(next -> ids(type, next))
                    .orElse(completedFuture(List.of()))
                    .thenApply(
                        rest -> Stream.concat(page.items().stream(), rest.stream()).toList()));
  }

  private void checkFeed(String type) {
    Map<String, Integer> counts = countsOfChanges();
    counts.keySet().removeIf(entity -> !entity.startsWith(type + "/"));
    Map<String, List<TxId>> fed =
        world.until(
            "the feed has each commit",
            () -> world.on(NODE, () -> feed(type, 0, new TreeMap<>())),
            found ->
                counts.keySet().stream()
                    .allMatch(
                        entity ->
                            found.getOrDefault(entity, List.of()).size() >= counts.get(entity)));
    fed.forEach(
        (entity, found) -> {
          List<TxId> committed = world.watch.changes.getOrDefault(entity, List.of());
          world.require(
              Collections.indexOfSubList(committed, found) == 0,
              "the feed has the commits in their order, and nothing else",
              entity + ": " + found + " of " + committed);
        });
  }

  private CompletionStage<Map<String, List<TxId>>> feed(
      String type, long after, Map<String, List<TxId>> found) {
    return world
        .members
        .get(NODE)
        .types
        .get(type)
        .indexes()
        .group()
        .feed(Feed.ofEntities(type), after)
        .thenCompose(
            page -> {
              for (FeedPage.Item item : page.items()) {
                StoredChange change = Indexes.read(StoredChange.class, item.bytes());
                found
                    .computeIfAbsent(type + "/" + change.id(), first -> new ArrayList<>())
                    .add(change.transaction());
              }
              return page.items().isEmpty()
                  ? completedFuture(found)
                  : feed(type, page.items().get(page.items().size() - 1).offset(), found);
            });
  }
}
