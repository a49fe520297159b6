package dev.troupe.app.spec;

import com.typesafe.config.Config;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Whether the masters are pinned to one node. A node and the commands that start it must agree. */
public final class Pinning {
  /** By role, the setting that pins its master. */
  public static final Map<String, String> SETTINGS =
      Collections.unmodifiableMap(
          new TreeMap<>(
              ServiceSpecs.all()
                  .filter(service -> !service.pinSetting().isEmpty())
                  .collect(Collectors.toMap(ServiceSpec::role, ServiceSpec::pinSetting))));

  private Pinning() {}

  /** All are pinned if a setting names a node, or the folder was made with pinned ones. */
  public static boolean isOn(Config config, Path data) {
    return SETTINGS.entrySet().stream()
        .anyMatch(
            role ->
                !config.getString(role.getValue()).equals("auto")
                    || Files.exists(homeFile(data, role.getKey())));
  }

  /** The file in a node's folder that says to which node a role's master is pinned. */
  public static Path homeFile(Path data, String role) {
    return data.resolve(role + ".home");
  }
}
