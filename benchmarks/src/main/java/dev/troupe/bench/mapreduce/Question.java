package dev.troupe.bench.mapreduce;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One small query of the analyst's hour.
 *
 * @param source of its pipeline, which begins with the same query in SQL, as a comment
 */
record Question(String name, String source) {
  private static final String COMMENT = "// ";
  private static final Pattern TABLE = Pattern.compile("\\b(lineitem|orders|customer|nation)\\b");
  private static final String NAMES =
      """
      OrderCount OrdersByStatus LargestOrders SalesByYear Segments
      Debtors LateItems Buyers CustomersByNation Flags
      BestParts IdleCustomers Discounts BestCustomers Complaints
      OrderSizes ReturnedOrders RichestOfSegments MedianOrder RevenueBySegment
      """;

  /** All of them, in the order in which they are asked. */
  static List<Question> hour() throws IOException {
    List<Question> all = new ArrayList<>();
    for (String name : NAMES.strip().split("\\s+", -1)) {
      all.add(new Question(name, JobSources.ALL.text("hour/" + name + ".java")));
    }
    return all;
  }

  /** The query in one line. */
  String sql() {
    return source
        .lines()
        .takeWhile(line -> line.startsWith(COMMENT))
        .map(line -> line.substring(COMMENT.length()))
        .collect(Collectors.joining(" "));
  }

  /** The pipeline's inputs, which are in the order in which the SQL names them. */
  List<String> tables() {
    return TABLE.matcher(sql()).results().map(MatchResult::group).distinct().toList();
  }
}
