package dev.troupe.vmft.copy;

import dev.troupe.vmft.Entry;
import dev.troupe.vmft.Entry.Arrival;
import dev.troupe.vmft.Entry.Executed;
import dev.troupe.vmft.Entry.Hashed;
import dev.troupe.vmft.Entry.Page;
import dev.troupe.vmft.Entry.Rest;
import dev.troupe.vmft.copy.NetworkCard.Traffic;
import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.ListenerUse;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Output;
import dev.troupe.vmft.machine.Registers;
import dev.troupe.vmft.machine.Step;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.Packet;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * All that the two copies keep equal: the machine, its network card, its console and its clock.
 * Only the jobs of one {@link Copy} touch it, one at a time.
 */
public final class Vm {

  public static final String NOT_LISTENING =
      "it has never asked for a client: a guest cannot open a port, and must accept on descriptor 3; in Go,"
          + " replace ListenAndServe by http.Serve with net.FileListener, as in examples/guest-go";

  private static final byte[] NOTHING = {};
  private static final long PRIME = 1_000_003;

  /** How a guest has ended by itself. */
  record End(Phase phase, String reason) {}

  /** What the primary needs to know between steps. */
  record View(
      List<Traffic> traffic,
      long time,
      long wakeAt,
      Optional<End> end,
      int pages,
      int connections,
      ListenerUse listener) {}

  /** A step of the primary. One that has crashed has no entry, and no output. */
  record Recorded(Optional<Executed> entry, View view) {}

  final NetworkCard card;
  private final Machine machine;
  private final Console console;
  private final List<InputStream> rest = new ArrayList<>();
  private long time;
  private long wakeAt = Step.Waiting.AT_ONCE;
  private Optional<End> end = Optional.empty();

  Vm(Machine machine, Console console, int maxConnections) {
    this.machine = machine;
    this.console = console;
    this.card = new NetworkCard(maxConnections);
  }

  /** Executes a step as the primary. */
  Recorded record(List<Arrival> arrivals, LongSupplier clock, RandomGenerator random) {
    long position = machine.position();
    Readings.Recording readings = new Readings.Recording(machine, time, clock, random);
    List<Traffic> traffic = execute(arrivals, readings);
    Executed entry = new Executed(position, arrivals, readings.taken, Machine.REVISION);
    return new Recorded(hasCrashed() ? Optional.empty() : Optional.of(entry), view(traffic));
  }

  /**
   * Executes an entry as the backup, whose output stays in the network card (§2).
   *
   * @throws Divergence if the outcome differs from the primary's
   */
  void replay(Entry entry) {
    if (entry instanceof Executed step) {
      require(step.position() == machine.position(), "it has made other system calls");
      Readings.Replaying readings = new Readings.Replaying(machine, time, step.readings());
      var unused = execute(step.arrivals(), readings);
      if (hasCrashed()) {
        throw new Divergence("it alone has crashed: " + end.orElseThrow().reason());
      }
      require(!readings.logged.hasNext(), "it has left readings of the log unused");
    } else if (entry instanceof Hashed hashed) {
      require(hashed.hash() == hash(), "its memory has another hash");
    } else if (entry instanceof Page page) {
      machine.writePage(page.number(), page.bytes());
    } else if (entry instanceof Rest piece) {
      rest.add(new ByteArrayInputStream(piece.bytes()));
      if (piece.isLast()) {
        restore(new SequenceInputStream(Collections.enumeration(rest)));
        rest.clear();
      }
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Divergence(otherwise);
    }
  }

  private List<Traffic> execute(List<Arrival> arrivals, Readings readings) {
    List<Input> inputs = new ArrayList<>();
    arrivals.forEach(arrival -> card.receive(arrival, inputs));
    Step step = machine.run(inputs, readings);
    time = readings.time;
    wakeAt = step.outcome() instanceof Step.Waiting waiting ? waiting.wakeAt() : Step.Waiting.NEVER;
    if (step.outcome() instanceof Step.Exited exited) {
      end = Optional.of(new End(Phase.EXITED, Guest.exitReason(exited.code())));
    } else if (step.outcome() instanceof Step.Crashed crashed) {
      String reason = crashed.reason().substring(0, Math.min(500, crashed.reason().length()));
      end = Optional.of(new End(Phase.CRASHED, "crashed: " + reason));
    }
    step.outputs().forEach(this::put);
    return hasCrashed() ? List.of() : card.finishStep(machine);
  }

  private void put(Output output) {
    if (output instanceof Output.Console written) {
      console.append(written.bytes());
    } else if (hasCrashed()) {
      return; // no log leads to this output
    } else if (output instanceof Output.Send send) {
      card.send(Packet.data(send.connection(), send.bytes()));
    } else if (output instanceof Output.Shutdown shutdown) {
      card.send(Packet.of(Packet.Kind.FINISH, shutdown.connection()));
    } else if (output instanceof Output.Close close) {
      card.send(Packet.of(Packet.Kind.CLOSE, close.connection()));
    } else if (output instanceof Output.Reset reset) {
      card.send(Packet.reset(reset.connection()));
    }
  }

  /** The machine then stands in the midst of a step, and its state means nothing. */
  boolean hasCrashed() {
    return end.isPresent() && end.get().phase() == Phase.CRASHED;
  }

  boolean hasEnded() {
    return end.isPresent();
  }

  long position() {
    return machine.position();
  }

  /** A copy that has not run yet makes a step at once, which shows what the guest waits for. */
  View view(List<Traffic> traffic) {
    ListenerUse listener = machine.listenerUse();
    long due = listener == ListenerUse.UNKNOWN ? Step.Waiting.AT_ONCE : wakeAt;
    return new View(
        traffic, time, due, end.map(this::explained), pages(), card.connections(), listener);
  }

  /** The cause stays out of the replicated state, as a younger copy may not have seen it. */
  private End explained(End how) {
    // Go ends with a deadlock if it only waits at a port of its own.
    boolean exitedUnasked =
        how.phase() == Phase.EXITED && machine.listenerUse() != ListenerUse.USED;
    return machine
        .memoryShortage()
        .or(() -> exitedUnasked ? Optional.of(NOT_LISTENING) : Optional.empty())
        .filter(cause -> !how.reason().equals(Guest.exitReason(0)))
        .map(cause -> new End(how.phase(), how.reason() + "; " + cause))
        .orElse(how);
  }

  int pages() {
    return hasCrashed() ? 0 : machine.pages();
  }

  Page page(int number) {
    byte[] bytes = new byte[Machine.PAGE_BYTES];
    machine.page(number).get(bytes);
    return new Page(number, bytes);
  }

  long hashOfPage(int number) {
    return hash(machine.page(number));
  }

  long hash() {
    long[] hash = {0};
    rest(piece -> hash[0] = hash[0] * PRIME + hash(ByteBuffer.wrap(piece.bytes())));
    for (int number = 0; number < pages(); number++) {
      hash[0] = hash[0] * PRIME + hashOfPage(number);
    }
    return hash[0];
  }

  /** Two checksums that processors compute by themselves, because one has only 32 bits. */
  private static long hash(ByteBuffer bytes) {
    CRC32C high = new CRC32C();
    CRC32 low = new CRC32();
    high.update(bytes.duplicate());
    low.update(bytes.duplicate());
    return (high.getValue() << 32) | low.getValue();
  }

  /** Cuts what is written into pieces of a page, so that the whole is never held. */
  private static final class Pieces extends ByteArrayOutputStream {
    private final Consumer<Rest> receiver;

    Pieces(Consumer<Rest> receiver) {
      this.receiver = receiver;
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
      for (int done = 0; done < length; ) {
        if (count == Machine.PAGE_BYTES) {
          receiver.accept(new Rest(toByteArray(), false));
          reset();
        }
        int part = Math.min(length - done, Machine.PAGE_BYTES - count);
        super.write(bytes, from + done, part);
        done += part;
      }
    }
  }

  /** The state outside the memory. */
  void rest(Consumer<Rest> receiver) {
    Pieces pieces = new Pieces(receiver);
    try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(pieces))) {
      out.writeLong(time);
      out.writeLong(wakeAt);
      out.writeUTF(end.map(how -> how.phase().name()).orElse(""));
      out.writeUTF(end.map(End::reason).orElse(""));
      card.save(out);
      console.save(out);
      Registers.writeBytes(out, hasCrashed() ? NOTHING : machine.registers());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    receiver.accept(new Rest(pieces.toByteArray(), true));
  }

  private void restore(InputStream bytes) {
    try (DataInputStream in = new DataInputStream(bytes)) {
      time = in.readLong();
      wakeAt = in.readLong();
      String phase = in.readUTF();
      String reason = in.readUTF();
      end = phase.isEmpty() ? Optional.empty() : Optional.of(new End(Phase.valueOf(phase), reason));
      card.restore(in);
      console.restore(in);
      if (!hasCrashed()) {
        machine.writeRegisters(Registers.readBytes(in));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** From any thread. */
  void halt() {
    machine.halt();
  }
}
