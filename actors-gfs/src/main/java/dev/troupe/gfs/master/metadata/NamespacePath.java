package dev.troupe.gfs.master.metadata;

import dev.troupe.kryo.KryoMessage;

/**
 * An absolute path as a key of the full-path table (§4.1). What is in one folder stands together
 * there, sorted by name.
 *
 * @param folder the path of the folder that it is in; empty for the root folder
 * @param name the last part; empty for the root itself
 */
public record NamespacePath(String folder, String name)
    implements Comparable<NamespacePath>, KryoMessage {

  static final NamespacePath ROOT = new NamespacePath("", "");

  /** A path that {@code NamespacePathRules} has found to be good. */
  public static NamespacePath of(String path) {
    int slash = path.lastIndexOf('/');
    return new NamespacePath(path.substring(0, slash), path.substring(slash + 1));
  }

  boolean isRoot() {
    return name.isEmpty();
  }

  /** What the keys of those in it have as their {@link #folder}. */
  String asFolder() {
    return isRoot() ? "" : folder + "/" + name;
  }

  /** The folder that it is in; the root is in itself. */
  public NamespacePath parent() {
    return folder.isEmpty() ? ROOT : of(folder);
  }

  /** Whether it is somewhere below the other one. */
  boolean isBelow(NamespacePath other) {
    String above = other.asFolder();
    return !isRoot() && (folder.equals(above) || folder.startsWith(above + "/"));
  }

  @Override
  public int compareTo(NamespacePath other) {
    int byFolder = folder.compareTo(other.folder);
    return byFolder != 0 ? byFolder : name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return folder + "/" + name;
  }
}
