package dev.troupe.aurora.engine;

import dev.troupe.aurora.SqlColumn;
import java.util.List;

/** Takes the rows of a result that is larger than one answer, while its query runs. */
public interface RowSink {
  /** The size of each batch but the first, which may be as large as a whole result. */
  int BATCH_BYTES = 1 << 20;

  /** Takes the next batch. A {@link dev.troupe.aurora.SqlException} ends the query. */
  void accept(List<SqlColumn> columns, List<List<Object>> rows);
}
