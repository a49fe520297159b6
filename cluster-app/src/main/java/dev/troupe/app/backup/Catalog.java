package dev.troupe.app.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.TextTable;
import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.backup.Manifest.Part;
import dev.troupe.app.json.Json;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;

/** Lists, verifies and deletes the generations of a folder. It needs no cluster. */
public record Catalog(BackupFolder folder) {

  /** Adds an object for each generation, and returns the same as a table. */
  public String list(ArrayNode json) throws IOException {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("generation", "taken", "cluster", "contents"));
    for (Generation generation : folder.generations().all()) {
      Manifest manifest = folder.describe(generation);
      json.addObject()
          .put("generation", generation.number())
          .setAll(Json.MAPPER.<ObjectNode>valueToTree(manifest));
      rows.add(
          List.of(
              Integer.toString(generation.number()),
              Instant.parse(manifest.taken()).truncatedTo(ChronoUnit.SECONDS).toString(),
              manifest.voters().isEmpty() ? "unknown" : Integer.toString(manifest.cluster()),
              contents(manifest)));
    }
    return TextTable.of(rows).stripTrailing();
  }

  private static String contents(Manifest manifest) {
    List<String> words = new ArrayList<>();
    for (Service service : Service.ALL) {
      Part part = manifest.services().get(service.toString());
      if (manifest.failed().containsKey(service.toString())) {
        words.add(service + " FAILED");
      } else if (part != null) {
        String lacking = part.lacking() > 0 ? " (LACKS " + part.lacking() + ")" : "";
        words.add(
            String.format(
                Locale.ROOT, "%s %,d %s%s", service, part.count(), service.things(), lacking));
      }
    }
    return String.join("; ", words);
  }

  /** Reads all generations, each piece once, and returns the numbers of the undamaged ones. */
  public List<Integer> verify(BiConsumer<String, String> damaged) throws IOException {
    Generations generations = folder.generations();
    if (generations.all().isEmpty()) {
      throw CommandFailure.failed(
          generations.top() + " has no finished backup; make one with `troupe backup --all`");
    }
    List<Integer> sound = new ArrayList<>();
    for (Generation generation : generations.all()) {
      List<String> damage = new ArrayList<>();
      if (generation.manifest().isEmpty() && !generations.isFlat(generation)) {
        damage.add(Manifest.in(generation.folder()) + " cannot be read");
      }
      for (Service service : generation.services()) {
        try {
          folder.part(service, generation.folder(), Selection.ALL).check();
          if (HostKeyBackup.belongsTo(service)) {
            HostKeyBackup.in(generation.folder()).check();
          }
        } catch (CommandFailure e) {
          damage.add(e.getMessage());
        }
      }
      if (damage.isEmpty()) {
        sound.add(generation.number());
      } else {
        damaged.accept("generation " + generation.number(), String.join("; ", damage));
      }
    }
    return sound;
  }

  /** Also frees the pieces that no other generation has. */
  public void delete(int number) throws IOException {
    Generations generations = folder.generations();
    Generation generation = generations.get(number);
    if (generations.all().size() == 1) {
      throw CommandFailure.failed(
          "generation " + number + " is the only one; to give it up, delete " + generations.top());
    }
    generations.delete(generation);
    generations.linkNewest();
    for (Service service : Service.ALL) {
      if (service.hasPieces()) {
        generations.deleteUnusedPieces(service);
      }
    }
  }
}
