package dev.troupe.frangipani.nio;

import dev.troupe.frangipani.Attributes;
import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Attributes by text, such as {@code unix:mode,nlink}. */
record NamedAttributes(String view, String names) {
  private interface Getter {
    Object of(InodeAttributes file);
  }

  private static final Map<String, Getter> BASIC =
      Map.of(
          "lastModifiedTime", InodeAttributes::lastModifiedTime,
          "lastAccessTime", InodeAttributes::lastAccessTime,
          "creationTime", InodeAttributes::creationTime,
          "size", InodeAttributes::size,
          "isRegularFile", InodeAttributes::isRegularFile,
          "isDirectory", InodeAttributes::isDirectory,
          "isSymbolicLink", InodeAttributes::isSymbolicLink,
          "isOther", InodeAttributes::isOther,
          "fileKey", InodeAttributes::fileKey);
  private static final Map<String, Getter> POSIX =
      union(
          BASIC,
          Map.of(
              "owner", InodeAttributes::owner,
              "group", InodeAttributes::group,
              "permissions", InodeAttributes::permissions));
  private static final Map<String, Getter> UNIX =
      union(
          POSIX,
          Map.of(
              "mode", InodeAttributes::mode,
              "uid", file -> file.status().uid(),
              "gid", file -> file.status().gid(),
              "nlink", file -> file.status().links(),
              "ino", file -> file.status().inode(),
              "ctime", file -> FileTime.from(file.status().changed()),
              "dev", file -> 0L,
              "rdev", file -> Integer.toUnsignedLong(file.status().device())));
  private static final Map<String, Map<String, Getter>> VIEWS =
      Map.of(
          "basic", BASIC,
          "owner", Map.of("owner", InodeAttributes::owner),
          "posix", POSIX,
          "unix", UNIX);

  static Set<String> views() {
    return VIEWS.keySet();
  }

  static NamedAttributes parse(String text) {
    int colon = text.indexOf(':');
    String view = colon < 0 ? "basic" : text.substring(0, colon);
    if (!VIEWS.containsKey(view)) {
      throw new UnsupportedOperationException("there is no view '" + view + "'");
    }
    return new NamedAttributes(view, text.substring(colon + 1));
  }

  Map<String, Object> read(InodeView file) throws IOException {
    InodeAttributes attributes = file.readAttributes();
    Map<String, Object> values = new HashMap<>();
    for (String name : names.split(",", -1)) {
      if (name.equals("*")) {
        VIEWS.get(view).forEach((each, getter) -> values.put(each, getter.of(attributes)));
      } else {
        values.put(known(name), UNIX.get(name).of(attributes));
      }
    }
    return values;
  }

  void set(InodeView file, Object value) throws IOException {
    Objects.requireNonNull(value);
    switch (known(names)) {
      case "lastModifiedTime" -> file.setTimes((FileTime) value, null, null);
      case "lastAccessTime" -> file.setTimes(null, (FileTime) value, null);
      case "creationTime" -> file.setTimes(null, null, (FileTime) value);
      case "owner" -> file.setOwner((UserPrincipal) value);
      case "group" -> file.setGroup((GroupPrincipal) value);
      case "permissions" -> file.set(Attributes.ofMode(Permissions.toMode((Set<?>) value)));
      case "mode" -> file.set(Attributes.ofMode((Integer) value));
      case "uid" -> file.set(Attributes.ofOwner((Integer) value, null));
      case "gid" -> file.set(Attributes.ofOwner(null, (Integer) value));
      default -> throw new IllegalArgumentException(view + ":" + names + " cannot be set");
    }
  }

  private String known(String name) {
    if (!VIEWS.get(view).containsKey(name)) {
      throw new IllegalArgumentException("the view " + view + " has no attribute '" + name + "'");
    }
    return name;
  }

  private static Map<String, Getter> union(Map<String, Getter> some, Map<String, Getter> more) {
    Map<String, Getter> all = new HashMap<>(some);
    all.putAll(more);
    return Map.copyOf(all);
  }
}
