package dev.troupe.zookeeper.admin;

import dev.troupe.zookeeper.ServerReport.Detail;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands, by the names of ZooKeeper's AdminServer. Most have a four-letter word, too. */
public enum AdminCommand {
  RUOK("ruok"),
  IS_READ_ONLY("isro"),
  SERVER_STATS("srvr"),
  STATS("stat"),
  MONITOR("mntr"),
  CONFIGURATION("conf"),
  ENVIRONMENT("envi"),
  CONNECTIONS("cons"),
  CONNECTION_STAT_RESET("crst"),
  STAT_RESET("srst"),
  DUMP("dump"),
  DIRS("dirs"),
  WATCH_SUMMARY("wchs"),
  WATCHES("wchc"),
  WATCHES_BY_PATH("wchp"),
  LEADER(""),
  VOTING_VIEW(""),
  SESSIONS("");

  private final String word;

  AdminCommand(String word) {
    this.word = word;
  }

  /** The one with this name, short name or word. */
  public static Optional<AdminCommand> named(String name) {
    return switch (name) {
      case "config" -> Optional.of(CONFIGURATION);
      case "env" -> Optional.of(ENVIRONMENT);
      case "lead" -> Optional.of(LEADER);
      default ->
          Stream.of(values())
              .filter(one -> one.key().equals(name))
              .findFirst()
              .or(() -> ofWord(name));
    };
  }

  static Optional<AdminCommand> ofWord(String word) {
    return Stream.of(values()).filter(one -> one.word().equals(Optional.of(word))).findFirst();
  }

  /** Its name in a URL, and in the field {@code command} of its answer. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  Optional<String> word() {
    return Optional.of(word).filter(it -> !it.isEmpty());
  }

  /** Its word reveals no path, session or address, and changes nothing. */
  boolean isForOtherMachines() {
    return switch (this) {
      case RUOK, IS_READ_ONLY, SERVER_STATS, MONITOR, CONFIGURATION, DIRS, WATCH_SUMMARY -> true;
      default -> false;
    };
  }

  /** Tools take an answer to one of these for a member that serves. */
  boolean needsLeader() {
    return switch (this) {
      case IS_READ_ONLY, SERVER_STATS, STATS, MONITOR, DUMP, SESSIONS -> true;
      default -> false;
    };
  }

  boolean needsSessions() {
    return this == DUMP || this == SESSIONS;
  }

  Detail detail() {
    return switch (this) {
      case DUMP, WATCHES, WATCHES_BY_PATH -> Detail.PATHS;
      case STATS, CONNECTIONS -> Detail.CLIENTS;
      default -> Detail.SUMS;
    };
  }
}
