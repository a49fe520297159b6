package dev.troupe.vmft;

import dev.troupe.journal.budget.DiskAccount;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Holds the guests' files to the node's disk budget. A checkpoint saves what clients were promised,
 * so only the journal's room limits it.
 */
record BudgetedFolder(Folder folder, DiskAccount account) implements Folder {

  @Override
  public void write(String name, Content content) throws IOException {
    folder.write(
        name,
        file -> {
          OutputStream out = new BufferedOutputStream(limited(name, file), 256 << 10);
          content.writeTo(out);
          out.flush();
        });
  }

  private OutputStream limited(String name, OutputStream file) {
    return new FilterOutputStream(file) {
      @Override
      public void write(byte[] bytes, int from, int count) throws IOException {
        if (name.endsWith(Library.SUFFIX)) {
          account.require(count);
        } else {
          account.requireForSaving(count);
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
