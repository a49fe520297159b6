package dev.troupe.app.node.health;

import dev.troupe.raft.RaftStatus.RoleName;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;

/** How often a member took each role. */
public final class RoleChanges {

  private RoleChanges() {}

  /** Shows all roles, at 0: of a counter that appears with its first step nobody sees that step. */
  public static void begin(MeterRegistry registry, String group, String member) {
    for (RoleName role : RoleName.values()) {
      of(registry, group, member, role);
    }
  }

  static Counter of(MeterRegistry registry, String group, String member, RoleName role) {
    return Counter.builder("troupe.raft.role.changes")
        .description("Times this member entered the role")
        .tag("group", group)
        .tag("member", member)
        .tag("role", role.name().toLowerCase(Locale.ROOT))
        .register(registry);
  }
}
