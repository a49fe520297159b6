import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;

/** The works on tables in DuckDB. The first argument is a folder for its temporary files. */
public final class DuckDbJobs {
  private DuckDbJobs() {}

  public static void main(String[] args) throws Exception {
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement sql = connection.createStatement()) {
      sql.execute("SET temp_directory = " + quoted(args[0] + "/spill"));
      sql.execute("SET TimeZone = 'UTC'");
      Requests.serve(
          (kind, input, output) -> {
            if (kind.equals("SCRIPT")) {
              for (String statement : input.split("\t")) {
                sql.execute(statement);
              }
              return;
            }
            Queries.Query query = Queries.of(kind);
            for (String table : Queries.toOpen(kind, input)) {
              String files = quoted(input + "/" + table + "/*.parquet");
              sql.execute("CREATE OR REPLACE VIEW " + table + " AS FROM " + files);
            }
            Files.createDirectories(Path.of(output).getParent());
            // A file for each thread is faster, but loses the order.
            String target =
                query.isOrdered()
                    ? quoted(Files.createDirectories(Path.of(output)) + "/part-0.parquet")
                    : quoted(output) + " (FORMAT parquet, PER_THREAD_OUTPUT)";
            sql.execute("COPY (" + query.sql() + ") TO " + target);
          });
    }
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
