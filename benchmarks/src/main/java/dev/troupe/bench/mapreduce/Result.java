package dev.troupe.bench.mapreduce;

import dev.troupe.net.Hashes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** The result of a job, in short: the SHA-256 of what its files have together. */
final class Result {

  private Result() {}

  /** Reads the files {@code part-*} of an output folder. */
  static String digest(JobKind kind, Path folder) throws IOException {
    List<InputStream> parts = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        if (file.getFileName().toString().startsWith("part-")) {
          parts.add(Files.newInputStream(file));
        }
      }
    }
    return digest(kind, new SequenceInputStream(Collections.enumeration(parts)));
  }

  /**
   * Reads it.
   *
   * @param files one after the other. Those of a sort are sorted as they are; those of a word count
   *     have different words each, and are merged
   */
  static String digest(JobKind kind, InputStream files) throws IOException {
    MessageDigest digest = Hashes.named("SHA-256");
    if (kind == JobKind.SORT) {
      try (InputStream all = new DigestInputStream(files, digest)) {
        all.transferTo(OutputStream.nullOutputStream());
      }
    } else {
      for (String line : sorted(files)) {
        digest.update((line + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /** A tab comes before all letters, so lines are in the order of their words. */
  private static List<String> sorted(InputStream files) throws IOException {
    try (BufferedReader all =
        new BufferedReader(new InputStreamReader(files, StandardCharsets.UTF_8))) {
      return all.lines().sorted().toList();
    }
  }
}
