package dev.troupe.bench.result;

import java.util.Locale;

/**
 * How the processes of a measured system reach each other.
 *
 * @param tls whether they encrypt it
 */
public record Transport(Carrier carrier, boolean tls) {

  /** What carries the messages. */
  public enum Carrier {
    /** Pekko's remoting: ours as it is delivered. */
    ARTERY,
    /** Ours with {@code troupe.raft.lane.enabled = on}. */
    LANE,
    /** Another system's own protocol. */
    TCP;

    /** As on the command line and in reports. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Ours, as it is delivered. */
  public static final Transport DEFAULT = new Transport(Carrier.ARTERY, false);

  /** That of another system. */
  public static Transport tcp(boolean tls) {
    return new Transport(Carrier.TCP, tls);
  }

  /** As in reports, such as {@code artery+tls}. */
  public String label() {
    return carrier + (tls ? "+tls" : "");
  }

  /** What tells a system's name from that of the same system as it is delivered. */
  public String suffix() {
    return (carrier == Carrier.LANE ? "-lane" : "") + (tls ? "-tls" : "");
  }

  /** What a node of ours is told about Raft's lanes, as a line of its configuration. */
  public String laneSetting() {
    return "troupe.raft.lane.enabled = " + (carrier == Carrier.LANE ? "on" : "off") + "\n";
  }
}
