package dev.troupe.vmft.copy;

import dev.troupe.vmft.GuestStatus.Figures;
import dev.troupe.vmft.machine.ListenerUse;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.Host;
import dev.troupe.vmft.protocol.LibraryInput;
import dev.troupe.vmft.protocol.VmMessage.Report;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import dev.troupe.vmft.protocol.VmMessage.ToCopy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The actor of one copy of a guest: what all of its {@link CopyState}s share. */
public final class Copy {

  public enum Signal implements CopyInput {
    TICK,
    WAKE,
    /** The node stops in order. */
    LEAVE
  }

  /** The arbiter's newest record. */
  public record Decided(Guest guest) implements CopyInput {}

  /** A job is done; only the state that asked for it takes the result. */
  record Done(CopyState owner, Supplier<Behavior<CopyInput>> then) implements CopyInput {}

  record Failed(Throwable cause) implements CopyInput {}

  /** What a node gives to its copies. */
  public record Means(
      Host host,
      Checkpoints checkpoints,
      ActorRef<LibraryInput> library,
      ActorRef<? super Report> hypervisor) {}

  final ActorContext<CopyInput> context;
  final Means means;
  final Host host;
  final CopyId id;
  final Checkpointer checkpointer;
  Guest guest;
  long epoch;
  boolean isLeaving;

  /** Null until the program is compiled. */
  volatile Vm vm;

  private final Runnable endExpectation;
  private volatile boolean isHalted;
  private Runnable cancelWake = () -> {};
  private CompletableFuture<?> lastJob = CompletableFuture.completedFuture(null);

  private Copy(ActorContext<CopyInput> context, Means means, Guest guest, CopyId id) {
    this.context = context;
    this.means = means;
    this.host = means.host();
    this.guest = guest;
    this.id = id;
    this.checkpointer = new Checkpointer(this);
    this.endExpectation = means.checkpoints().expect(guest.id(), this::checkpointBytes);
  }

  /** An estimate, on any thread. Stacks and the connections' buffers come on top of the memory. */
  private long checkpointBytes() {
    Vm now = vm;
    return now == null ? 0 : now.pages() * (Machine.PAGE_BYTES * 9L / 8) + (2 << 20);
  }

  public static Behavior<CopyInput> create(Means means, Guest guest, CopyId id, Console console) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  means
                      .host()
                      .network()
                      .register(Host.nameOfCopy(guest.id()), ToCopy.class, context.getSelf());
                  timers.startTimerWithFixedDelay(
                      Signal.TICK, Duration.ZERO, means.host().settings().tick());
                  return new Starting(new Copy(context, means, guest, id), console);
                }));
  }

  /**
   * Runs a job on the machine, after all earlier ones and apart from the actor, which so keeps up
   * its heartbeats however long the guest computes. After a failure no further job runs.
   */
  <T> void submit(CopyState owner, Supplier<T> job, Function<T, Behavior<CopyInput>> then) {
    ActorRef<CopyInput> self = context.getSelf();
    submit(
        () -> {
          T result = job.get();
          self.tell(new Done(owner, () -> then.apply(result)));
        });
  }

  /** The same for a job without a result. */
  void submit(Runnable job) {
    ActorRef<CopyInput> self = context.getSelf();
    lastJob =
        lastJob.thenRunAsync(
            () -> {
              if (isHalted) {
                return; // a halt ends a step midway, and no checkpoint may keep that state
              }
              try {
                job.run();
              } catch (RuntimeException | VirtualMachineError | LinkageError e) {
                self.tell(new Failed(e));
                throw e;
              }
            },
            host.executor());
  }

  /** Replaces an earlier call. */
  void wakeIn(Duration delay) {
    ActorRef<CopyInput> self = context.getSelf();
    cancelWake.run();
    cancelWake = host.alarm().set(delay, () -> self.tell(Signal.WAKE));
  }

  /** Ends the machine, also one that a job is still booting. */
  void halt() {
    isHalted = true;
    endExpectation.run();
    cancelWake.run();
    Runnable halt = () -> Optional.ofNullable(vm).ifPresent(Vm::halt);
    halt.run();
    var unused =
        lastJob.whenComplete(
            (done, failure) -> {
              halt.run();
              checkpointer.close();
            });
  }

  void sendToCopy(CopyId other, ToCopy message) {
    host.send(other.node(), Host.nameOfCopy(guest.id()), message);
  }

  void report(Stage stage, String detail, Figures figures) {
    report(stage, detail, figures, Optional.empty());
  }

  void report(Stage stage, String detail, Figures figures, Optional<ListenerUse> listener) {
    means
        .hypervisor()
        .tell(
            new Report(
                guest.id(), id, epoch, stage, detail, figures, listener, checkpointer.problem()));
  }
}
