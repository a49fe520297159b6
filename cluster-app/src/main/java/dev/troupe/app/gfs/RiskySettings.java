package dev.troupe.app.gfs;

import com.typesafe.config.Config;
import dev.troupe.app.disk.Disk;
import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.cluster.GfsNode;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The settings of a node by which GFS may lose chunks later, although all is well now. */
final class RiskySettings {
  private static final String DELETES = "troupe.gfs.master.delete-unknown-replicas";

  private final boolean deletesUnknown;

  /** One of the chunks in the node's usual folder, if the chunkserver does not use that. */
  private final Optional<Path> leftBehind;

  RiskySettings(Config config, Path data) {
    deletesUnknown = config.getBoolean(DELETES);
    Path usual = data.resolve(GfsNode.ROLE);
    List<Path> listed =
        ChunkServerSettings.of(config).storage().folders().stream().map(data::resolve).toList();
    leftBehind =
        listed.contains(usual)
            ? Optional.empty()
            : anyChunk(usual)
                .filter(chunk -> listed.stream().noneMatch(it -> Disk.isSame(it, usual)));
  }

  private static Optional<Path> anyChunk(Path folder) {
    try (DirectoryStream<Path> chunks = Files.newDirectoryStream(folder, "*.chunk")) {
      var all = chunks.iterator();
      return all.hasNext() ? Optional.of(all.next()) : Optional.empty();
    } catch (IOException noFolder) {
      return Optional.empty();
    }
  }

  /** Each with its remedy. */
  List<String> risks() {
    List<String> risks = new ArrayList<>();
    if (deletesUnknown) {
      risks.add(
          DELETES
              + " is on, so a start on an older or lost journal would delete chunks; once their room is free, remove it and restart this node");
    }
    leftBehind
        .filter(Files::exists)
        .ifPresent(
            chunk ->
                risks.add(
                    chunk.getParent()
                        + " has chunks, but is not in troupe.gfs.chunkserver.folders; add it there, or delete it when `troupe gfs fsck` finds no fault"));
    return risks;
  }
}
