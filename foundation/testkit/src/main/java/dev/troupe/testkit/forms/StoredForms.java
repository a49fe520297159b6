package dev.troupe.testkit.forms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds a module's records against a file: a number keeps its class, and a class only grows. */
public final class StoredForms {
  private StoredForms() {}

  /** The line of a record or an enum, with its components or constants. */
  public static String of(int id, Class<?> type) {
    return id + " " + type.getSimpleName() + ":" + partsOf(type);
  }

  /** The lines that are gone or new; {@code -Dforms.rewrite=true} writes the file anew first. */
  public static List<String> changed(Path file, List<String> now) throws IOException {
    if (Boolean.getBoolean("forms.rewrite")) {
      Files.write(file, now);
    }
    List<String> kept = Files.readAllLines(file);
    return Stream.concat(
            kept.stream().filter(old -> now.stream().noneMatch(form -> form.startsWith(old))),
            now.stream().filter(form -> kept.stream().noneMatch(form::startsWith)))
        .toList();
  }

  private static String partsOf(Class<?> type) {
    Stream<?> parts =
        type.isEnum()
            ? Stream.of(type.getEnumConstants())
            : Stream.of(type.getRecordComponents())
                .map(
                    part ->
                        part.getGenericType().getTypeName().replaceAll("\\w+[.$]", "")
                            + " "
                            + part.getName());
    return parts.map(part -> " " + part + ";").collect(Collectors.joining());
  }
}
