import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;

/** The works on tables in DuckDB. The first argument is a folder for its temporary files. */
public final class DuckDbJobs {
  private DuckDbJobs() {}

  public static void main(String[] args) throws Exception {
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement sql = connection.createStatement()) {
      sql.execute("SET temp_directory = " + quoted(args[0] + "/spill"));
      Requests.serve(
          (kind, input, output) -> {
            for (String table : List.of("orders", "customers")) {
              String files = quoted(input + "/" + table + "/*.parquet");
              sql.execute("CREATE OR REPLACE VIEW " + table + " AS FROM " + files);
            }
            sql.execute(
                "COPY (%s) TO %s (FORMAT parquet, PER_THREAD_OUTPUT)"
                    .formatted(Requests.QUERIES.get(kind), quoted(output)));
          });
    }
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
