package dev.troupe.app.frangipani;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.util.ByteString;

/**
 * The calls that {@link FsSocket} takes. {@link Entries} travel as JSON. None changes anything, so
 * a command whose call fails asks again with a workstation of its own.
 */
interface FsReads {

  /** The short entry of the path itself, not of a link's target; none if nothing has the path. */
  CompletionStage<List<String>> find(String path);

  CompletionStage<String> stat(String path);

  CompletionStage<List<String>> list(String path);

  CompletionStage<ByteString> read(String path);

  /** The command has ended. */
  CompletionStage<Done> leave();
}
