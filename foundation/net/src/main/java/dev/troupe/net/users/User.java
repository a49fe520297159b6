package dev.troupe.net.users;

import dev.troupe.kryo.Growing;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One user of the cluster.
 *
 * @param admin an administrator has all rights, and may change the cluster
 * @param secrets each of them is valid; the newest is last
 * @param sshKeys fingerprints, as {@code ssh-keygen -l} prints them
 * @param tag tells the user from earlier ones of the same name; empty for the first of a name
 */
@Growing
public record User(
    String name,
    boolean admin,
    List<Right> rights,
    List<Verifier> secrets,
    List<String> sshKeys,
    String tag) {
  private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_.-]{0,31}");

  private static final String MARK = "--";
  private static final int TAG_LENGTH = 8;
  private static final Pattern TAG = Pattern.compile("[0-9a-f]{" + TAG_LENGTH + "}");
  private static final Pattern TAGGED = Pattern.compile("(.+)" + MARK + TAG);

  /** An id is no longer than a name, since it stands wherever a name does. */
  private static final int LONGEST_BEFORE_TAG = 32 - MARK.length() - TAG_LENGTH;

  /** Refuses a name that some protocol would have to quote. */
  public User {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a user's name has up to 32 of a-z, 0-9, '_', '.' and '-', and begins with a letter");
    }
    rights = List.copyOf(rights);
    secrets = List.copyOf(secrets);
    sshKeys = List.copyOf(sshKeys);
    tag = tag == null ? "" : tag; // stored without one
    if (!tag.isEmpty() && !TAG.matcher(tag).matches()) {
      throw new IllegalArgumentException("a user's tag has 8 hexadecimal digits");
    }
  }

  /** The first user of a name. */
  public User(
      String name,
      boolean admin,
      List<Right> rights,
      List<Verifier> secrets,
      List<String> sshKeys) {
    this(name, admin, rights, secrets, sshKeys, "");
  }

  /**
   * What stands for this person wherever something is hers: in the ids of jobs, in ACLs and as the
   * owner of files. It is the name, or such as {@code ann--3f9a1c2e} if that was used before.
   */
  public String id() {
    return tag.isEmpty()
        ? name
        : name.substring(0, Math.min(name.length(), LONGEST_BEFORE_TAG)) + MARK + tag;
  }

  /** The name in an {@link #id}; the whole id if its name may have been cut. */
  public static String nameIn(String id) {
    Matcher tagged = TAGGED.matcher(id);
    return tagged.matches() && tagged.group(1).length() < LONGEST_BEFORE_TAG ? tagged.group(1) : id;
  }

  /** Whether the text has the form of a later user's id. */
  public static boolean hasTag(String id) {
    return TAGGED.matcher(id).matches();
  }

  public User withTag(String other) {
    return new User(name, admin, rights, secrets, sshKeys, other);
  }

  /** Refuses an id that no user of this name can have had. */
  public User withId(String id) {
    User user =
        withTag(!id.equals(name) && hasTag(id) ? id.substring(id.length() - TAG_LENGTH) : "");
    if (!user.id().equals(id)) {
      throw new IllegalArgumentException("that is no id of a user named " + name);
    }
    return user;
  }

  /** A user with one secret, who is no administrator. */
  public static User of(String name, String secret, Right... rights) {
    return new User(name, false, List.of(rights), List.of(Verifier.of(name, secret)), List.of());
  }

  /** An administrator with one secret. */
  public static User administrator(String name, String secret) {
    return new User(name, true, List.of(), List.of(Verifier.of(name, secret)), List.of());
  }
}
