package dev.troupe.app.mapreduce.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * The jars of one user's source files. An entry is one file, which is renamed into place and has a
 * checksum, so commands need no lock. Whatever goes wrong here only costs a compilation.
 */
record JarCache(Path folder) {
  static final int MAX_ENTRIES = 200;
  static final int MAX_BYTES_OF_ENTRY = 1 << 20;

  private static final Set<PosixFilePermission> PRIVATE =
      PosixFilePermissions.fromString("rwx------");

  /** It lies beside the archive of classes, for which the script has chosen a place. */
  static Optional<JarCache> usual() {
    String archive = System.getProperty("troupe.classes", "");
    return archive.isEmpty()
        ? Optional.empty()
        : open(Path.of(archive).resolveSibling("jobs"), System.getProperty("user.name"));
  }

  /** Makes the folder if need be. Empty unless it is this user's alone, since it holds code. */
  static Optional<JarCache> open(Path folder, String user) {
    try {
      try {
        Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(PRIVATE));
      } catch (FileAlreadyExistsException e) {
        // As at each command but the first.
      }
      PosixFileAttributes found =
          Files.readAttributes(folder, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      return found.owner().getName().equals(user) && PRIVATE.equals(found.permissions())
          ? Optional.of(new JarCache(folder))
          : Optional.empty();
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
  }

  /** The jar of this key, if all that it was made of is unchanged. */
  Optional<byte[]> find(String key) {
    Path file = fileOf(key);
    try {
      byte[] entry = Files.readAllBytes(file);
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(entry));
      if (in.readLong() != checksum(entry)) {
        return Optional.empty();
      }
      for (int left = in.readInt(); left > 0; left--) {
        var kind = Fingerprint.Kind.valueOf(in.readUTF());
        if (!new Fingerprint(kind, Path.of(in.readUTF()), in.readUTF()).holds()) {
          return Optional.empty();
        }
      }
      var unused = file.toFile().setLastModified(System.currentTimeMillis());
      return Optional.of(in.readAllBytes());
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Keeps a jar, unless it is large or something has changed while it was compiled. */
  void keep(String key, Collection<Fingerprint> used, byte[] jar) {
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      DataOutputStream out = new DataOutputStream(bytes);
      out.writeLong(0);
      out.writeInt(used.size());
      for (Fingerprint one : used) {
        out.writeUTF(one.kind().name());
        out.writeUTF(one.path().toString());
        out.writeUTF(one.hash());
      }
      out.write(jar);
      byte[] entry = bytes.toByteArray();
      if (entry.length <= MAX_BYTES_OF_ENTRY && used.stream().allMatch(Fingerprint::holds)) {
        ByteBuffer.wrap(entry).putLong(checksum(entry));
        makeSpace();
        replace(fileOf(key), entry);
      }
    } catch (IOException e) {
      // The next command compiles again.
    }
  }

  private void replace(Path file, byte[] entry) throws IOException {
    Path draft = Files.createTempFile(folder, "", ".part");
    try {
      Files.move(Files.write(draft, entry), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** Deletes the files that were used least recently, and so in time a killed command's draft. */
  private void makeSpace() {
    File[] files = folder.toFile().listFiles();
    if (files != null && files.length >= MAX_ENTRIES) {
      Arrays.stream(files)
          .map(file -> Map.entry(file.lastModified(), file))
          .sorted(Map.Entry.comparingByKey(Comparator.reverseOrder()))
          .skip(MAX_ENTRIES - 1)
          .forEach(old -> old.getValue().delete());
    }
  }

  private Path fileOf(String key) {
    return folder.resolve(Fingerprint.hash(key.getBytes(UTF_8)));
  }

  private static long checksum(byte[] entry) {
    CRC32 sum = new CRC32();
    sum.update(entry, Long.BYTES, entry.length - Long.BYTES);
    return sum.getValue();
  }
}
