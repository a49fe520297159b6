package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.VolumeMessage.Inspect;
import dev.troupe.aurora.volume.VolumeMessage.Inspected;
import dev.troupe.aurora.volume.VolumeMessage.Link;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import dev.troupe.aurora.volume.manager.SurvivorRules.Survivor;
import dev.troupe.aurora.volume.storage.PageStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the surviving segments' contents, and keeps their pages frozen while it lasts. */
final class Inspection {
  private static final int REPEAT_TICKS = 5;

  private static final class Progress {
    final Copy copy;
    final int group;
    final List<Link> links = new ArrayList<>();
    long newestPage;
    long askedAt;

    /** Null before the first answer. */
    Inspected last;

    Progress(Copy copy, int group) {
      this.copy = copy;
      this.group = group;
    }

    boolean isDone() {
      return last != null && !last.moreLinks() && last.nextPage() == PageStore.Scan.END;
    }
  }

  private final Host host;
  private final Configuration configuration;
  private final List<Copy> copies;
  private final Map<Long, Progress> segments = new TreeMap<>();
  private long ticks;
  private long progressAt;

  Inspection(Host host, Configuration configuration, List<Copy> copies) {
    this.host = host;
    this.configuration = configuration;
    this.copies = copies;
    for (ProtectionGroup group : configuration.groups()) {
      group.copies().stream()
          .filter(copies::contains)
          .forEach(it -> segments.put(it.id(), new Progress(it, group.number())));
    }
    segments.values().forEach(this::ask);
  }

  boolean covers(Configuration now, List<Copy> alive) {
    return now.version() == configuration.version() && alive.equals(copies);
  }

  void onTick() {
    ticks++;
    segments.values().stream().filter(it -> ticks - it.askedAt >= REPEAT_TICKS).forEach(this::ask);
  }

  private Inspect question(Progress segment) {
    List<Link> links = segment.links;
    return new Inspect(
        configuration.epoch().number(),
        links.isEmpty() ? 0 : links.get(links.size() - 1).lsn(),
        segment.last == null ? 0 : segment.last.nextPage());
  }

  private void ask(Progress segment) {
    segment.askedAt = ticks;
    host.send(
        segment.copy.node(),
        Host.STORAGE_NODE,
        new ToStorage(
            configuration.volume(),
            host.node,
            segment.group,
            segment.copy.id(),
            question(segment)));
  }

  void onAnswer(Inspected answer) {
    Progress segment = segments.get(answer.segment());
    if (segment == null || !answer.question().equals(question(segment))) {
      return;
    }
    if (segment.last != null && segment.last.freeze() != answer.freeze()) {
      segments.put(answer.segment(), new Progress(segment.copy, segment.group));
      return;
    }
    progressAt = segment.isDone() ? progressAt : ticks;
    segment.last = answer;
    segment.links.addAll(answer.links());
    segment.newestPage = Math.max(segment.newestPage, answer.newestPage());
    if (!segment.isDone()) {
      ask(segment);
    }
  }

  /** The nodes whose segments have not told all. */
  List<String> awaited() {
    return segments.values().stream()
        .filter(it -> !it.isDone())
        .map(it -> it.copy.node())
        .distinct()
        .toList();
  }

  boolean isStalled() {
    return ticks - progressAt > host.settings.ticks(host.settings.callTimeout());
  }

  /** By id, once none is awaited. */
  List<Survivor> survivors() {
    return segments.values().stream()
        .map(
            it ->
                new Survivor(
                    it.copy,
                    it.group,
                    it.last.scl(),
                    it.last.merged(),
                    it.newestPage,
                    it.last.points(),
                    it.links))
        .toList();
  }
}
