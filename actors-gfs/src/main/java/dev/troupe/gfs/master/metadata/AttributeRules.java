package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.protocol.AttributeMessage.SetAttributes;
import dev.troupe.gfs.protocol.AttributeMessage.SetReplication;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.PackMessage;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides on requests that set the attributes or the replication of a file or folder. */
public final class AttributeRules {
  private static final int MAX_PERMISSION = 07777;

  private AttributeRules() {}

  public static Decision setReplication(Namespace names, SetReplication ask) {
    String text = NamespacePathRules.normal(ask.path());
    Optional<Refused> refused = Reads.cannotFind(names, ask.id(), text);
    if (refused.isPresent()) {
      return Decision.answer(refused.get());
    }
    Namespace.Entry entry = names.entry(NamespacePath.of(text));
    if (entry.isFolder()) {
      return Decision.refused(ask.id(), Refusal.IS_A_FOLDER, text + " is a folder");
    }
    Optional<String> problem = FileRules.problem(GfsSettings.LEAST_CHUNK, ask.replication());
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    FileEntry file = names.file(entry.fileId());
    return file.isPacked() && file.replication() != ask.replication()
        ? Decision.answer(new PackMessage.StillPacked(ask.id(), file.status()))
        : Decision.done(ask.id(), new GfsEvent.ReplicationSet(file.id(), ask.replication()));
  }

  public static Decision setAttributes(Namespace names, SetAttributes ask) {
    String text = NamespacePathRules.normal(ask.path());
    Optional<Refused> refused = Reads.cannotFind(names, ask.id(), text);
    if (refused.isPresent()) {
      return Decision.answer(refused.get());
    }
    Optional<String> problem = problem(ask);
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    FileStatus old = names.status(NamespacePath.of(text));
    FileAttributes had = old.attributes();
    FileAttributes now =
        new FileAttributes(
            Objects.requireNonNullElse(ask.owner(), had.owner()),
            Objects.requireNonNullElse(ask.group(), had.group()),
            Objects.requireNonNullElse(ask.permission(), had.permission()),
            ask.accessedMillis() == -1 ? had.accessedMillis() : ask.accessedMillis());
    long modified = ask.modifiedMillis() == -1 ? old.modifiedMillis() : ask.modifiedMillis();
    return Decision.done(ask.id(), new GfsEvent.AttributesSet(text, now, modified));
  }

  private static Optional<String> problem(SetAttributes ask) {
    if (ask.permission() != null && (ask.permission() < 0 || ask.permission() > MAX_PERMISSION)) {
      return Optional.of("a permission is from 0 to 7777 in octal");
    }
    if (ask.modifiedMillis() < -1 || ask.accessedMillis() < -1) {
      return Optional.of("a time is not before 1970");
    }
    return Stream.of(ask.owner(), ask.group())
            .filter(Objects::nonNull)
            .allMatch(AttributeRules::isName)
        ? Optional.empty()
        : Optional.of(
            "an owner or group has up to %s bytes of UTF-8, without control characters"
                .formatted(NamespacePathRules.MAX_NAME_BYTES));
  }

  private static boolean isName(String name) {
    int bytes = NamespacePathRules.utf8Length(name);
    return bytes >= 0
        && bytes <= NamespacePathRules.MAX_NAME_BYTES
        && name.chars().noneMatch(Character::isISOControl);
  }
}
