package dev.troupe.app.vm;

import dev.troupe.vmft.GuestStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The meters of all guests, so that one without a living primary is not simply missing. */
public final class VmMeters {
  private record Meter(MultiGauge rows, ToDoubleFunction<GuestStatus> read) {}

  private final MeterRegistry registry;
  private final List<Meter> meters = new ArrayList<>();

  /** They have no rows before {@link #show}. */
  public VmMeters(MeterRegistry registry) {
    this.registry = registry;
    add("serving", "1 if the guest answers clients", it -> it.isServing() ? 1 : 0);
    add(
        "protected",
        "1 if the guest has a backup that can take over",
        it -> it.state() == GuestStatus.State.PROTECTED ? 1 : 0);
    add(
        "lag.seconds",
        "How far the backup's execution is behind",
        it -> it.figures().lagMillis() / 1e3);
    add(
        "log.bytes.per.second",
        "The rate of the log channel",
        it -> it.figures().logBytesPerSecond());
    add("memory.bytes", "The guest's memory", it -> it.figures().memoryBytes());
    add("connections", "The guest's open connections", it -> it.figures().connections());
    add("takeovers", "How often a backup has become the primary", GuestStatus::takeovers);
    add(
        "divergences",
        "Backups that were replaced because they differed",
        GuestStatus::divergences);
  }

  private void add(String name, String meaning, ToDoubleFunction<GuestStatus> read) {
    MultiGauge rows =
        MultiGauge.builder("troupe.vm." + name).description(meaning).register(registry);
    meters.add(new Meter(rows, read));
  }

  /** Replaces all rows. */
  public synchronized void show(List<GuestStatus> guests) {
    for (Meter meter : meters) {
      List<MultiGauge.Row<?>> rows = new ArrayList<>();
      for (GuestStatus guest : guests) {
        rows.add(
            MultiGauge.Row.of(Tags.of("guest", guest.name()), meter.read().applyAsDouble(guest)));
      }
      meter.rows().register(rows, true);
    }
  }
}
