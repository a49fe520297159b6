package dev.troupe.vmft;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Nondeterminism;
import dev.troupe.vmft.protocol.Packet;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** What the log channel carries (§2.1), and what a checkpoint consists of. */
@SuppressWarnings("ArrayRecordComponent")
@InternalApi
public sealed interface Entry extends KryoMessage {

  /**
   * One step of the machine: its inputs, and the results that were not deterministic. A step
   * without inputs is a timer's.
   *
   * @param position the system calls before it
   * @param revision see {@link Machine#REVISION}
   */
  @Growing
  record Executed(long position, List<Arrival> arrivals, List<Reading> readings, int revision)
      implements Entry {}

  /**
   * What has come from one gateway.
   *
   * @param acknowledged how much of the output it has, which no copy need keep any longer
   * @param isLast the gateway is gone, and its connections with it
   */
  record Arrival(long session, String node, long acknowledged, List<Packet> packets, boolean isLast)
      implements KryoMessage {}

  /**
   * One answer of {@link Nondeterminism}.
   *
   * @param position the system calls since the step began
   * @param nanos by which the clock has advanced
   * @param bytes random ones
   */
  record Reading(int position, Kind kind, long nanos, byte[] bytes) implements KryoMessage {
    public enum Kind {
      CLOCK,
      RANDOM
    }
  }

  /** The hash of the whole state at this point of the log. */
  record Hashed(long hash) implements Entry {}

  /** A page of the memory, in a state transfer. */
  record Page(int number, byte[] bytes) implements Entry {}

  /** A piece of the state outside the memory; the last one completes a state transfer. */
  record Rest(byte[] bytes, boolean isLast) implements Entry {}

  default byte[] encode() {
    return VmKryo.CODEC.toBytes(this);
  }

  static Entry decode(byte[] bytes) {
    return (Entry) VmKryo.CODEC.fromBytes(bytes);
  }
}
