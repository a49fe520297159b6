package dev.troupe.frangipani.petal;

import dev.troupe.frangipani.petal.store.FolderRules;
import dev.troupe.frangipani.petal.store.Header;
import dev.troupe.frangipani.petal.store.Label;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/** The header and the label of a simulated disk, judged by the rules of a real folder. */
@InternalApi
public final class SimulatedLabels {
  private Header header;
  private Label label;

  public SimulatedLabels(long disk) {
    label = new Label(disk, 0, 0);
    header = new Header(Header.FORMAT, label, 0, 0);
  }

  /** The map has one more commit, which leaves rows of that digest. */
  public void commit(long digest) {
    header = new Header(Header.FORMAT, header.label().afterCommit(), digest, 0);
  }

  /** The label follows the map. */
  public void write() {
    label = header.label();
  }

  /** The map is as it was so many commits ago. */
  public void goBack(int commits, long digest) {
    Label now = header.label();
    header =
        new Header(Header.FORMAT, new Label(now.disk(), now.commits() - commits, 0), digest, 0);
  }

  /** Why a map with rows of that digest is refused, if it is. */
  public Optional<String> loss(long digest) {
    return FolderRules.loss(header, digest, Optional.of(label), Optional.empty());
  }
}
