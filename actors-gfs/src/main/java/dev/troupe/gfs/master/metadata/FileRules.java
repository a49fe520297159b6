package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.CreateRecords;
import dev.troupe.gfs.GfsMessage.OpenDraft;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.List;
import java.util.Optional;

/** Decides on requests that create or publish files. */
public final class FileRules {

  private FileRules() {}

  /**
   * A plain file begins.
   *
   * @param fileId that no file has had
   */
  public static Decision openDraft(GfsSettings settings, OpenDraft ask, long fileId, long millis) {
    long chunkSize = ask.chunkSize() == 0 ? settings.chunkSize() : ask.chunkSize();
    int replication = ask.replication() == 0 ? settings.replication() : ask.replication();
    Optional<String> problem = problem(chunkSize, replication);
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    FileEntry draft =
        FileEntry.created(fileId, FileKind.PLAIN, null, chunkSize, replication, millis);
    return new Decision(
        List.of(new GfsEvent.DraftOpened(fileId, chunkSize, replication)),
        new Status(ask.id(), draft.status()));
  }

  /** A draft gets its path; chunks behind its length are given up. */
  public static Decision publish(Namespace names, Publish ask, long millis) {
    FileEntry draft = names.file(ask.fileId());
    if (draft == null || !draft.isDraft()) {
      return Decision.refused(
          ask.id(), Refusal.NOT_FOUND, "the file was given up, or is published already");
    }
    String text = NamespacePathRules.normal(ask.path());
    Optional<String> problem = NamespacePathRules.problem(text);
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    if (ask.length() < 0 || ask.length() > draft.chunks().size() * draft.chunkSize()) {
      return NamespaceRules.bad(
          ask.id(),
          "the file has " + draft.chunks().size() + " chunks, too few for " + ask.length());
    }
    NamespacePath path = NamespacePath.of(text);
    return cannotPut(names, ask.id(), path, ask.overwrite())
        .map(Decision::answer)
        .orElseGet(
            () ->
                new Decision(
                    List.of(new GfsEvent.Published(ask.fileId(), text, ask.length())),
                    new Status(ask.id(), draft.published(path, ask.length(), millis).status())));
  }

  /**
   * A file of records begins, or is there already.
   *
   * @param fileId that no file has had
   */
  public static Decision createRecords(
      GfsSettings settings, Namespace names, CreateRecords ask, long fileId, long millis) {
    long chunkSize = ask.chunkSize() == 0 ? settings.chunkSize() : ask.chunkSize();
    int replication = ask.replication() == 0 ? settings.replication() : ask.replication();
    String text = NamespacePathRules.normal(ask.path());
    Optional<String> problem =
        NamespacePathRules.problem(text).or(() -> problem(chunkSize, replication));
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    NamespacePath path = NamespacePath.of(text);
    Namespace.Entry there = names.entry(path);
    if (there != null && !there.isFolder()) {
      FileEntry file = names.file(there.fileId());
      return file.kind() == FileKind.RECORDS
          ? Decision.answer(new Status(ask.id(), file.status()))
          : Decision.refused(
              ask.id(), Refusal.ALREADY_EXISTS, path + " is a file that nothing is appended to");
    }
    FileEntry file =
        FileEntry.created(fileId, FileKind.RECORDS, path, chunkSize, replication, millis);
    return cannotPut(names, ask.id(), path, false)
        .map(Decision::answer)
        .orElseGet(
            () ->
                new Decision(
                    List.of(new GfsEvent.RecordsCreated(fileId, text, chunkSize, replication)),
                    new Status(ask.id(), file.status())));
  }

  /** Why there is no lease any more for a file that is deleted, or has another path. */
  public static Optional<Refused> isGone(Namespace names, AskLease ask) {
    FileEntry file = names.file(ask.fileId());
    if (file == null || file.isDeleted() || file.isHidden()) {
      return Optional.of(new Refused(ask.id(), Refusal.NOT_FOUND, "the file is deleted"));
    }
    return ask.path() == null || ask.path().equals(String.valueOf(file.path()))
        ? Optional.empty()
        : Optional.of(new Refused(ask.id(), Refusal.NOT_FOUND, "the file has another path now"));
  }

  /** Why a new file cannot have this path; empty if it can. */
  public static Optional<Refused> cannotPut(
      Namespace names, long id, NamespacePath path, boolean overwrite) {
    Namespace.Entry there = names.entry(path);
    if (there != null && there.isFolder()) {
      return Optional.of(new Refused(id, Refusal.IS_A_FOLDER, path + " is a folder"));
    }
    if (there != null && !overwrite) {
      return Optional.of(new Refused(id, Refusal.ALREADY_EXISTS, path + " is there already"));
    }
    return NamespaceRules.fileAbove(names, path)
        .map(file -> new Refused(id, Refusal.NOT_A_FOLDER, file + " is a file"));
  }

  public static Optional<String> problem(long chunkSize, int replication) {
    if (chunkSize < GfsSettings.LEAST_CHUNK || chunkSize > GfsSettings.MOST_CHUNK) {
      return Optional.of(
          "a chunk has from "
              + GfsSettings.LEAST_CHUNK
              + " to "
              + GfsSettings.MOST_CHUNK
              + " bytes, not "
              + chunkSize);
    }
    return replication < 1 || replication > GfsSettings.MOST_REPLICAS
        ? Optional.of(
            "a file has from 1 to " + GfsSettings.MOST_REPLICAS + " replicas, not " + replication)
        : Optional.empty();
  }
}
