package dev.troupe.mapreduce.task.version;

import static dev.troupe.mapreduce.task.version.CodeVersion.authorOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * Hashes some classes, the classes that they use, and the resources that they name. Line numbers do
 * not count, nor does a class that only surrounds another. A library counts by the checksums that
 * its jar has for the packages in use, since following its classes would take seconds.
 */
final class CodeHash {
  private static final Pattern PLATFORM =
      Pattern.compile("(java|dev/troupe|org/apache/pekko|scala|org/slf4j)/.*");
  private static final Pattern DESCRIPTOR = Pattern.compile("L([\\p{L}\\d_$/]+)[;<]");
  private static final Pattern NAME = Pattern.compile("[\\p{L}\\d_$/.-]+\\.[\\p{L}\\d_$]+");
  private static final int CLASS_TAG = 7;
  private static final int STRING_TAG = 8;

  private final ClassLoader loader;
  private final Set<String> authors;
  private final SortedMap<String, Long> sums = new TreeMap<>();
  private final Deque<String> unread = new ArrayDeque<>();

  private CodeHash(List<String> roots, ClassLoader loader) {
    this.loader = loader;
    roots.forEach(root -> unread.add(root.replace('.', '/')));
    this.authors = unread.stream().map(CodeVersion::authorOf).collect(Collectors.toSet());
  }

  static String of(List<String> roots, ClassLoader loader) {
    CodeHash code = new CodeHash(roots, loader);
    try {
      while (!code.unread.isEmpty()) {
        code.addClass(code.unread.remove());
      }
    } catch (IOException e) {
      throw new InvalidJobException("the job's classes cannot be read: " + e, e);
    }
    UUID hash = UUID.nameUUIDFromBytes(code.sums.toString().getBytes(UTF_8));
    return Long.toHexString(hash.getLeastSignificantBits());
  }

  static boolean isUsers(String type, ClassLoader loader) {
    return find(type.replace('.', '/') + ".class", loader) != null;
  }

  /** Null for a file of the JDK, Pekko or Troupe, and for one that is missing. */
  private static URL find(String file, ClassLoader loader) {
    URL found = PLATFORM.matcher(file).matches() ? null : loader.getResource(file);
    return found == null || found.getProtocol().equals("jrt") ? null : found;
  }

  private void addClass(String name) throws IOException {
    String folder = name.substring(0, name.lastIndexOf('/') + 1);
    URL file = sums.containsKey(name) ? null : find(name + ".class", loader);
    if (file == null) {
      return;
    }
    if (!authors.contains(authorOf(name))
        && file.openConnection() instanceof JarURLConnection jar) {
      if (!sums.containsKey(folder)) {
        sums.put(folder, sumOfPackage(jar, folder));
      }
      return;
    }
    byte[] bytes = withoutSurroundings(read(file));
    sums.put(name, sum(bytes));
    DESCRIPTOR.matcher(new String(bytes, UTF_8)).results().forEach(it -> unread.add(it.group(1)));
    ClassReader constants = new ClassReader(bytes);
    char[] buffer = new char[constants.getMaxStringLength()];
    for (int i = 1; i < constants.getItemCount(); i++) {
      int at = constants.getItem(i);
      if (at > 0 && bytes[at - 1] == CLASS_TAG) {
        unread.add(constants.readUTF8(at, buffer));
      } else if (at > 0 && bytes[at - 1] == STRING_TAG) {
        addNamed(constants.readUTF8(at, buffer), folder);
      }
    }
  }

  /** A text may be the name of a class, or of a resource such as a table of rates. */
  private void addNamed(String text, String folder) throws IOException {
    if (!NAME.matcher(text).matches() || text.contains("..")) {
      return;
    }
    unread.add(text.replace('.', '/'));
    for (String name :
        text.startsWith("/") ? List.of(text.substring(1)) : List.of(text, folder + text)) {
      URL resource = sums.containsKey(name) ? null : find(name, loader);
      if (resource != null) {
        sums.put(name, sum(resource));
      }
    }
  }

  private static long sumOfPackage(JarURLConnection jar, String folder) throws IOException {
    return jar.getJarFile().stream()
        .filter(entry -> entry.getName().startsWith(folder) && entry.getName().endsWith(".class"))
        .mapToLong(JarEntry::getCrc)
        .sum();
  }

  private static byte[] withoutSurroundings(byte[] file) {
    file[7] = (byte) Opcodes.V17; // ASM refuses the number of a Java that is newer than itself
    ClassNode type = new ClassNode();
    new ClassReader(file).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    type.outerClass = null;
    type.nestHostClass = null;
    type.nestMembers = null;
    type.innerClasses.clear();
    ClassWriter bytes = new ClassWriter(0);
    type.accept(bytes);
    return bytes.toByteArray();
  }

  private static byte[] read(URL file) throws IOException {
    try (InputStream in = file.openStream()) {
      return in.readAllBytes();
    }
  }

  private static long sum(byte[] bytes) {
    CRC32 sum = new CRC32();
    sum.update(bytes);
    return sum.getValue();
  }

  private static long sum(URL resource) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(resource.openStream(), new CRC32())) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.getChecksum().getValue();
    }
  }
}
