import dev.troupe.mapreduce.api.ColumnName;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Query;
import java.util.ArrayList;
import java.util.List;

/** A pipeline whose function fills the heap. */
public class Hoard extends Query {
  record Nation(@ColumnName("n_name") String name) {}

  @Override
  public Output define(Inputs in) {
    return in.read(Nation.class).filter(Hoard::fill).write(CSV);
  }

  private static boolean fill(Nation nation) {
    List<byte[]> all = new ArrayList<>();
    while (all.size() < Integer.MAX_VALUE) {
      all.add(new byte[1 << 20]);
    }
    return true;
  }
}
