package dev.troupe.vmft.storage;

import dev.troupe.journal.budget.DiskAccount;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Holds the guests' files to the node's disk budget. The checkpoint of a stop saves what clients
 * were promised, so it has space of its own.
 */
public record BudgetedFolder(Folder folder, DiskAccount account, ReservedSpace room)
    implements Folder {

  @Override
  public Draft draft(String name) throws IOException {
    Draft draft = folder.draft(name);
    return new Draft(
        new BufferedOutputStream(limited(name, draft.out()), 256 << 10),
        draft::commit,
        draft::close);
  }

  @Override
  public byte[] tail(String name, int count) throws IOException {
    return folder.tail(name, count);
  }

  private OutputStream limited(String name, OutputStream file) {
    return new FilterOutputStream(file) {
      @Override
      public void write(byte[] bytes, int from, int count) throws IOException {
        if (name.endsWith(".suspended")) {
          room.spend(count);
        } else {
          account.require(count);
        }
        out.write(bytes, from, count);
      }
    };
  }

  @Override
  public List<String> list() throws IOException {
    return folder.list();
  }

  @Override
  public InputStream open(String name) throws IOException {
    return folder.open(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    folder.rename(from, to);
  }

  @Override
  public void delete(String name) throws IOException {
    folder.delete(name);
  }
}
