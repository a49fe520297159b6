package dev.troupe.gfs;

import dev.troupe.testkit.sim.Sim;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Files to which all users append, their snapshots, and what they must have in them (§3.3, §3.4).
 */
final class SharedRecords {

  /** The files in this folder are plain ones. Each append counts as a record. */
  static final String PLAIN = "/appended/";

  /** Snapshots are used for a while only. */
  private static final int RECENT_COPIES = 6;

  private static final class Log {
    final Set<String> attempted = new HashSet<>();

    /** Acknowledged or read, in that order: whoever reads later must find them. */
    final Set<String> due = new LinkedHashSet<>();

    final Set<String> acknowledged = new HashSet<>();

    /** Whether it is a snapshot to which nobody appends. */
    boolean frozen;

    /** Null until somebody has read it. */
    List<String> firstRead;
  }

  private final Sim sim;
  private final Map<String, Log> logs = new TreeMap<>();
  private final List<String> copies = new ArrayList<>();
  private int numbers;

  SharedRecords(Sim sim) {
    this.sim = sim;
  }

  /** A record that nobody else has, to be appended to this file. */
  String next(String path, int length) {
    String record = "<" + ++numbers + ">";
    record += "x".repeat(Math.max(0, length - record.length()));
    log(path).attempted.add(record);
    return record;
  }

  private Log log(String path) {
    return logs.computeIfAbsent(path, none -> new Log());
  }

  void acknowledged(String path, String record) {
    log(path).acknowledged.add(record);
    log(path).due.add(record);
  }

  /** How many are acknowledged or were read; those must be found by whoever begins to read now. */
  int acknowledged(String path) {
    return log(path).due.size();
  }

  /** The same for all files in a folder. */
  Map<String, Integer> acknowledgedIn(String folder) {
    Map<String, Integer> counts = new TreeMap<>();
    logs.keySet().stream()
        .filter(path -> path.startsWith(folder + "/"))
        .forEach(path -> counts.put(path, acknowledged(path)));
    return counts;
  }

  /** A path for a snapshot. */
  String nextCopy() {
    return "/snapshots/" + ++numbers;
  }

  /**
   * A snapshot of a folder is acknowledged: no record that is begun from now on may be in it.
   *
   * @param before how many records were acknowledged when it was asked for
   */
  void copied(String folder, String copy, Map<String, Integer> before, boolean frozen) {
    for (String path : acknowledgedIn(folder).keySet()) {
      String copied = copy + path.substring(folder.length());
      Log log = log(copied);
      log.attempted.addAll(log(path).attempted);
      log.acknowledged.addAll(log(path).acknowledged);
      log(path).due.stream().limit(before.getOrDefault(path, 0)).forEach(log.due::add);
      log.frozen = frozen;
      copies.add(copied);
    }
  }

  /** A file of one of the last snapshots. */
  Optional<String> anyCopy(RandomGenerator random) {
    int first = Math.max(0, copies.size() - RECENT_COPIES);
    return copies.isEmpty()
        ? Optional.empty()
        : Optional.of(copies.get(random.nextInt(first, copies.size())));
  }

  boolean isFrozen(String path) {
    return log(path).frozen;
  }

  Set<String> paths() {
    return logs.keySet();
  }

  /**
   * Judges what a user has read.
   *
   * @param min how many were acknowledged when it began
   */
  void read(String path, String reader, int min, List<String> records) {
    Log log = log(path);
    if (log.firstRead == null) {
      log.firstRead = records;
    } else if (log.frozen && !log.firstRead.equals(records)) {
      sim.found(
          Rule.SNAPSHOT,
          "%s had %s records, and %s reads %s others"
              .formatted(path, log.firstRead.size(), reader, records.size()));
    }
    Set<String> found = new HashSet<>();
    for (String record : records) {
      if (!found.add(record)) {
        sim.found(Rule.RECORDS_ONCE, name(record, path) + " is read twice by " + reader);
      } else if (!log(path).attempted.contains(record)) {
        sim.found(Rule.RECORDS_ONCE, name(record, path) + " was never appended there");
      }
    }
    for (String record : log.due.stream().limit(min).toList()) {
      if (!found.contains(record)) {
        String rule = log.acknowledged.contains(record) ? Rule.RECORDS_ONCE : Rule.READ_STAYS;
        sim.found(rule, name(record, path) + " is not read by " + reader);
      }
    }
    log.due.addAll(records);
  }

  private static String name(String record, String path) {
    return record.substring(0, record.indexOf('>') + 1) + " of " + path;
  }
}
