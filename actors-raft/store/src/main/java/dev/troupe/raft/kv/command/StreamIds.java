package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.value.StreamId;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the ids of stream entries. */
final class StreamIds {
  private static final Pattern ID = Pattern.compile("(\\d{1,20})(?:-(\\d{1,20}))?");

  private StreamIds() {}

  /** An id in digits, whose sequence number may be missing. */
  static StreamId parse(String text, long missingSequence) throws CommandException {
    return tryParse(text, missingSequence).orElseThrow(StreamIds::invalid);
  }

  static Optional<StreamId> tryParse(String text, long missingSequence) {
    var parts = ID.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new StreamId(
              Long.parseUnsignedLong(parts.group(1)),
              parts.group(2) == null ? missingSequence : Long.parseUnsignedLong(parts.group(2))));
    } catch (NumberFormatException tooLarge) {
      return Optional.empty();
    }
  }

  /** An end of a range, which is included in it. */
  static StreamId end(String text, boolean high) throws CommandException {
    if (text.equals("-") || text.equals("+")) {
      return text.equals("-") ? StreamId.MIN : StreamId.MAX;
    }
    boolean excluded = text.startsWith("(");
    StreamId id = parse(excluded ? text.substring(1) : text, high ? -1 : 0);
    if (excluded && id.equals(high ? StreamId.MIN : StreamId.MAX)) {
      throw new CommandException(
          "ERR invalid " + (high ? "end" : "start") + " ID for the interval");
    }
    return !excluded ? id : high ? id.previous() : id.next();
  }

  private static CommandException invalid() {
    return new CommandException("ERR Invalid stream ID specified as stream command argument");
  }
}
