package dev.troupe.kryo;

import com.esotericsoftware.kryo.Registration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares the {@link Layout}s in the manifests of other writers with those of one table. */
final class Manifests {
  private static final Pattern ENTRY = Pattern.compile("(\\d{1,5}):([\\w-]+);");
  private static final int MAX_KEPT = 256;

  private final KryoTable table;
  private final Map<String, Map<Class<?>, int[]>> compared = new ConcurrentHashMap<>();

  Manifests(KryoTable table) {
    this.table = table;
  }

  /** The places of the writer's names, for each class that cannot be read in its own order. */
  Map<Class<?>, int[]> placesIn(String manifest) {
    if (manifest == null || manifest.isEmpty()) {
      return Map.of();
    }
    if (compared.size() > MAX_KEPT) {
      compared.clear();
    }
    return compared.computeIfAbsent(manifest, this::compare);
  }

  private Map<Class<?>, int[]> compare(String manifest) {
    Map<Class<?>, int[]> all = new HashMap<>();
    for (Matcher entry = ENTRY.matcher(manifest); entry.find(); ) {
      Registration found = table.find(Integer.parseInt(entry.group(1)));
      Layout own = found == null ? null : table.layoutOf(found.getType());
      if (own != null) {
        int[] places = own.placesOf(entry.group(2));
        int common = Math.min(own.names().size(), entry.group(2).length() / 2);
        if (places.length < common
            || IntStream.range(0, places.length).anyMatch(at -> places[at] != at)) {
          all.put(found.getType(), places);
        }
      }
    }
    return all;
  }
}
