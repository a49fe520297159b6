package dev.troupe.mapreduce.task.limits;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * The keys of {@code troupe.mapreduce.task.limits}, which {@code reference.conf} explains. An empty
 * limit follows the machine.
 */
public record LimitSettings(
    OptionalLong memory,
    OptionalLong memoryOfAll,
    OptionalLong processes,
    OptionalLong processesOfAll,
    int nice,
    CgroupUse cgroups) {

  static final String SECTION = "troupe.mapreduce.task.limits.";

  private static final OptionalLong AUTO = OptionalLong.empty();

  /** For a runner without a node, which was given no cgroup. */
  public static final LimitSettings WITHOUT_NODE =
      new LimitSettings(AUTO, AUTO, AUTO, AUTO, 5, CgroupUse.OFF);

  /** When the node makes cgroups below its own. */
  public enum CgroupUse {
    AUTO,
    ON,
    OFF
  }

  /** Throws a {@link ConfigException} that names the key of a wrong value. */
  public static LimitSettings of(Config config) {
    int nice = config.getInt(SECTION + "nice");
    if (nice < 0 || nice > 19) {
      throw new ConfigException.BadValue(SECTION + "nice", "must be from 0 to 19, not " + nice);
    }
    return new LimitSettings(
        limit(config, Resource.MEMORY.setting(), Resource.MEMORY, config::getBytes),
        limit(config, Resource.MEMORY.settingOfAll(), Resource.MEMORY, config::getBytes),
        limit(config, Resource.PROCESSES.setting(), Resource.PROCESSES, config::getLong),
        limit(config, Resource.PROCESSES.settingOfAll(), Resource.PROCESSES, config::getLong),
        nice,
        switch (config.getString(SECTION + "cgroups")) {
          case "auto" -> CgroupUse.AUTO;
          case "on", "true" -> CgroupUse.ON;
          case "off", "false" -> CgroupUse.OFF;
          default ->
              throw new ConfigException.BadValue(SECTION + "cgroups", "must be auto, on or off");
        });
  }

  private static OptionalLong limit(
      Config config, String key, Resource resource, ToLongFunction<String> read) {
    if (config.getString(key).equals("auto")) {
      return AUTO;
    }
    long value = read.applyAsLong(key);
    if (value < resource.min || value > resource.max) {
      throw new ConfigException.BadValue(
          key,
          "must be auto, or from %s to %s"
              .formatted(resource.text(resource.min), resource.text(resource.max)));
    }
    return OptionalLong.of(value);
  }
}
