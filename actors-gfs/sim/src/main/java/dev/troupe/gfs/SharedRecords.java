package dev.troupe.gfs;

import dev.troupe.testkit.sim.Sim;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Files of records to which all users append, and what they must have in them (§3.3). */
final class SharedRecords {

  private static final class Log {
    final Set<String> attempted = new HashSet<>();
    final List<String> acknowledged = new ArrayList<>();
  }

  private final Sim sim;
  private final Map<String, Log> logs = new TreeMap<>();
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
  }

  /** How many are acknowledged; those must be found by whoever begins to read now. */
  int acknowledged(String path) {
    return log(path).acknowledged.size();
  }

  Set<String> paths() {
    return logs.keySet();
  }

  /**
   * Judges what a user has read.
   *
   * @param least how many were acknowledged when it began
   */
  void read(String path, String reader, int least, List<String> records) {
    Set<String> found = new HashSet<>();
    for (String record : records) {
      if (!found.add(record)) {
        sim.found(Rule.RECORDS_ONCE, name(record, path) + " is read twice by " + reader);
      } else if (!log(path).attempted.contains(record)) {
        sim.found(Rule.RECORDS_ONCE, name(record, path) + " was never appended there");
      }
    }
    for (String record : log(path).acknowledged.subList(0, least)) {
      if (!found.contains(record)) {
        sim.found(Rule.RECORDS_ONCE, name(record, path) + " is not read by " + reader);
      }
    }
  }

  private static String name(String record, String path) {
    return record.substring(0, record.indexOf('>') + 1) + " of " + path;
  }
}
