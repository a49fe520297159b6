package dev.troupe.vmft.copy;

import dev.troupe.vmft.Entry.Reading;
import dev.troupe.vmft.Entry.Reading.Kind;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Nondeterminism;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** The clock and the random bytes of one step: recorded on the primary, replayed on the backup. */
abstract sealed class Readings implements Nondeterminism {

  private static final byte[] NOTHING = {};

  private final Machine machine;
  private final long start;

  /** The guest's clock, as it has last seen it. */
  long time;

  private Readings(Machine machine, long time) {
    this.machine = machine;
    this.start = machine.position();
    this.time = time;
  }

  abstract Reading next(int position, Kind kind, int bytes);

  @Override
  public final long clock() {
    time += next((int) (machine.position() - start), Kind.CLOCK, 0).nanos();
    return time;
  }

  @Override
  public final byte[] random(int count) {
    return next((int) (machine.position() - start), Kind.RANDOM, count).bytes().clone();
  }

  static final class Recording extends Readings {
    final List<Reading> taken = new ArrayList<>();
    private final LongSupplier clock;
    private final RandomGenerator random;

    Recording(Machine machine, long time, LongSupplier clock, RandomGenerator random) {
      super(machine, time);
      this.clock = clock;
      this.random = random;
    }

    @Override
    Reading next(int position, Kind kind, int count) {
      Reading reading;
      if (kind == Kind.CLOCK) {
        reading = new Reading(position, kind, clock.getAsLong() - time, NOTHING);
      } else {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        reading = new Reading(position, kind, 0, bytes);
      }
      taken.add(reading);
      return reading;
    }
  }

  static final class Replaying extends Readings {
    final Iterator<Reading> logged;

    Replaying(Machine machine, long time, List<Reading> logged) {
      super(machine, time);
      this.logged = logged.iterator();
    }

    @Override
    Reading next(int position, Kind kind, int count) {
      Reading reading = logged.hasNext() ? logged.next() : null;
      if (reading == null
          || reading.position() != position
          || reading.kind() != kind
          || reading.bytes().length != count) {
        throw new Divergence("it asks for a reading that the log does not have");
      }
      return reading;
    }
  }
}
