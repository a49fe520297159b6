package dev.troupe.app.node.health;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.journal.budget.Inodes;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Shows a node's disk budget in its status, its services' health and its meters. */
public record DiskReport(DiskBudget budget) {

  /** No key is a system's name, since scripts search a status for those to find the services. */
  public ArrayNode json() {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (DiskBudget.FileSystem disk : budget.fileSystems()) {
      ArrayNode systems =
          all.addObject()
              .put("folder", disk.folder().toString())
              .put("totalBytes", disk.totalBytes())
              .put("freeBytes", disk.freeBytes())
              .put("totalInodes", disk.inodes().map(Inodes::total).orElse(null))
              .put("freeInodes", disk.inodes().map(Inodes::free).orElse(null))
              .putArray("systems");
      Map<String, ObjectNode> byName = new HashMap<>();
      for (DiskAccount account : disk.accounts()) {
        ObjectNode own =
            byName.computeIfAbsent(
                account.system(), name -> systems.addObject().put("system", name));
        own.put("usedBytes", own.path("usedBytes").asLong() + account.usedBytes())
            .put("roomBytes", Math.max(own.path("roomBytes").asLong(), account.room()))
            .put("short", own.path("short").asBoolean(true) && account.isShort());
      }
    }
    return all;
  }

  /** A service without space stays ready, since it still reads and deletes. */
  public ServiceStatus correct(String service, ServiceStatus told) {
    Optional<String> shortage =
        shortage(service)
            .or(
                () ->
                    accounts(service).stream()
                        .flatMap(it -> it.refusalOfOthers().stream())
                        .findFirst())
            .map(limit -> "short of room: " + limit + "; delete data, or add room");
    if (shortage.isEmpty()) {
      return told;
    }
    var status =
        new ServiceStatus(
            told.problem().map(problem -> problem + "; " + shortage.get()),
            told.details().deepCopy());
    if (told.isReady()) {
      status.degrade(shortage.get());
    }
    return status;
  }

  public void bindTo(MeterRegistry registry) {
    for (String system : budget.accounts().stream().map(DiskAccount::system).distinct().toList()) {
      gauge(
          registry,
          system,
          "used.bytes",
          "Disk space that a system takes",
          () -> accounts(system).stream().mapToLong(DiskAccount::usedBytes).sum());
      gauge(
          registry,
          system,
          "room.bytes",
          "Disk space by which it may grow, on its emptiest disk",
          () -> accounts(system).stream().mapToLong(DiskAccount::room).reduce(0, Math::max));
      gauge(
          registry,
          system,
          "room.inodes",
          "Files that it may still make; NaN if the disk counts no inodes",
          () -> spaceInInodes(system));
      gauge(
          registry,
          system,
          "short",
          "1 while it has no room to grow",
          () -> shortage(system).isPresent() ? 1 : 0);
    }
  }

  private double spaceInInodes(String system) {
    return accounts(system).stream()
        .flatMapToLong(account -> account.spaceInInodes().stream())
        .mapToDouble(space -> (double) Math.max(0, space))
        .max()
        .orElse(Double.NaN);
  }

  private static void gauge(
      MeterRegistry registry, String system, String name, String meaning, Supplier<Number> value) {
    Gauge.builder("troupe.disk." + name, value)
        .description(meaning)
        .tag("system", system)
        .register(registry);
  }

  private Optional<String> shortage(String system) {
    List<DiskAccount> own = accounts(system);
    return own.stream().allMatch(DiskAccount::isShort)
        ? own.stream().findFirst().map(DiskAccount::limit)
        : Optional.empty();
  }

  private List<DiskAccount> accounts(String system) {
    return budget.accounts().stream().filter(account -> account.system().equals(system)).toList();
  }
}
