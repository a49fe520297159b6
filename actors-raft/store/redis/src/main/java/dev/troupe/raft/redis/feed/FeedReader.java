package dev.troupe.raft.redis.feed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.events.FeedEvent;
import dev.troupe.raft.kv.events.FeedPage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Follows the feeds of all groups, from its start until it is stopped. */
final class FeedReader {
  /** Takes what the feeds bring. */
  interface Listener {
    void onEvent(FeedEvent event);

    /** A feed is followed from now on, so earlier hints have gone unheard. */
    void onStart();

    /** Events are lost. */
    void onGap();
  }

  private record Fence(long position, Runnable passed) {}

  /** A group keeps its events for so many ticks of a second. */
  private static final int MAX_SILENT_TICKS = 30;

  private final StoreCalls calls;
  private final Listener listener;
  private final Map<String, GroupFeed> feeds = new LinkedHashMap<>();
  private boolean running = true;
  private boolean listing;

  FeedReader(StoreCalls calls, Listener listener) {
    this.calls = calls;
    this.listener = listener;
  }

  void stop() {
    running = false;
  }

  /** Looks for new groups, and for those that have been out of reach for too long. */
  void tick() {
    if (!listing) {
      listing = true;
      withAllFeeds(() -> running, () -> listing = false);
    }
    for (GroupFeed feed : feeds.values()) {
      if (++feed.silentTicks % MAX_SILENT_TICKS == 0) {
        listener.onGap();
      }
    }
  }

  /** Runs the action once each event from before this call has been handed over. */
  void catchUp(BooleanSupplier wanted, Runnable then) {
    withAllFeeds(
        wanted,
        () -> {
          int[] left = {feeds.size()};
          Runnable passed =
              () -> {
                if (--left[0] == 0 && wanted.getAsBoolean()) {
                  then.run();
                }
              };
          feeds.values().forEach(feed -> feed.catchUp(wanted, passed));
        });
  }

  private void withAllFeeds(BooleanSupplier wanted, Runnable then) {
    calls.insist(
        FeedPage.groupsQuery(),
        wanted,
        reply -> {
          // A group that joins later is read from its beginning.
          long from = feeds.isEmpty() ? FeedPage.NOW : 0;
          for (byte[] name : ReplyWalk.texts(reply)) {
            feeds.computeIfAbsent(new String(name, UTF_8), group -> new GroupFeed(group, from));
          }
          then.run();
        });
  }

  private final class GroupFeed {
    private final String group;
    private final List<Fence> fences = new ArrayList<>();
    private long position;
    private int silentTicks;

    GroupFeed(String group, long from) {
      this.group = group;
      this.position = from;
      ask(FeedPage.query(group, from));
    }

    private void ask(byte[] query) {
      calls.insist(query, () -> running, reply -> onPage(FeedPage.of(reply)));
    }

    private void onPage(FeedPage page) {
      if (position == FeedPage.NOW) {
        listener.onStart();
      } else if (page.from() != position) {
        listener.onGap();
      }
      silentTicks = 0;
      position = page.end();
      ask(page.nextQuery(group, position));
      page.events().forEach(listener::onEvent);
      passFences();
    }

    void catchUp(BooleanSupplier wanted, Runnable passed) {
      calls.insist(
          FeedPage.query(group, FeedPage.NOW),
          wanted,
          reply -> {
            fences.add(new Fence(FeedPage.of(reply).head(), passed));
            passFences();
          });
    }

    private void passFences() {
      List<Fence> passed = fences.stream().filter(fence -> fence.position() <= position).toList();
      fences.removeIf(fence -> fence.position() <= position);
      passed.forEach(fence -> fence.passed().run());
    }
  }
}
