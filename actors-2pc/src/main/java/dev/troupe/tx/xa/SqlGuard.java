package dev.troupe.tx.xa;

import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Pattern;

/** Finds the SQL that would end one branch before its coordinator does. */
final class SqlGuard {
  private static final Pattern PLAIN =
      Pattern.compile("(?i)\\s*+(select|insert|update|delete)\\s[^;]*+");

  private static final Pattern COMMENT_OR_LITERAL =
      Pattern.compile(
          String.join(
              "|",
              "(?s)(--|//)[^\\r\\n]*+",
              "/\\*(?:[^*/]++|\\*(?!/)|/(?!\\*)|/\\*.*?\\*/)*+\\*/",
              "/\\*.*?\\*/",
              "\\b[eE]'(?:[^'\\\\]++|\\\\.|'')*+'",
              "'[^']*+'|\"[^\"]*+\"|`[^`]*+`",
              "(?<![\\w$])(?<tag>\\$\\w*+\\$).*?\\k<tag>"));

  private static final Pattern ENDS =
      firstWords(
          "commit|abort|rollback(?!( work| transaction)? to\\b)|xa|start transaction"
              + "|begin(?=$| work| tran| isolation| read)|prepare (commit|transaction)"
              + "|set( session| local)? (@@)?(session\\.)?autocommit(?![ =]+(off|false|0)$)");

  /** PostgreSQL's other word for COMMIT, unless it closes a block. */
  private static final Pattern END = firstWords("end");

  private static final Pattern BLOCK = Pattern.compile("\\bbegin\\b");

  private static final Pattern DEFINES =
      firstWords(
          "(create|drop)(?! temporary )|alter|truncate|rename|grant|revoke|comment|analyze"
              + "|lock tables");

  /** H2 commits at nearly all other statements, and its server knows of no branch. */
  private static final Pattern SAFE_IN_H2 =
      firstWords(
          "select|insert|update|delete|merge|replace|with|values|table|call|explain|show"
              + "|savepoint|release|rollback|create .*temporary table .* transactional"
              + "|set (@\\w*|autocommit|lock_timeout|query_timeout|schema\\w*|time zone)");

  /** HSQLDB commits at nearly all other statements too, also within a branch. */
  private static final Pattern SAFE_IN_HSQLDB =
      Pattern.compile(
          SAFE_IN_H2.pattern() + "|" + firstWords("declare|lock table|set constraints").pattern());

  /** HSQLDB needs no semicolon before a statement. */
  private static final Pattern NEXT_IN_HSQLDB =
      Pattern.compile(
          "(?<![\\w.$])(?<!\\bon\\s)(?=(commit|rollback|create|drop|alter|grant|revoke|truncate\\s+table)\\b)");

  private final XaSession session;
  private boolean begun;
  private boolean usesSavepoints;

  SqlGuard(XaSession session) {
    this.session = session;
  }

  private static Pattern firstWords(String choices) {
    return Pattern.compile("[ ({?=]*+(" + choices + ")\\b");
  }

  /** Whether it has passed anything but a SET. Until then an implicit commit keeps nothing. */
  boolean hasBegun() {
    return begun;
  }

  boolean hasSeenSavepoint() {
    return usesSavepoints;
  }

  /** The text may have several statements. */
  boolean allows(String sql) throws SQLException {
    if (!session.isHsqldb() && PLAIN.matcher(sql).matches()) {
      begun = true;
      return true;
    }
    String words = COMMENT_OR_LITERAL.matcher(sql).replaceAll(" ").toLowerCase(Locale.ROOT);
    if (session.isHsqldb()) {
      words = NEXT_IN_HSQLDB.matcher(words).replaceAll(";");
    }
    boolean hasBlock = BLOCK.matcher(words).find();
    for (String text : words.split(";", -1)) {
      String statement = text.replaceAll("\\s+", " ").strip();
      begun |= !statement.isEmpty() && !statement.startsWith("set ");
      usesSavepoints |= statement.startsWith("savepoint");
      if (ENDS.matcher(statement).lookingAt()
          || (!hasBlock && END.matcher(statement).lookingAt())
          || (begun && !statement.isEmpty() && commitsImplicitly(statement))) {
        return false;
      }
    }
    return true;
  }

  private boolean commitsImplicitly(String statement) throws SQLException {
    if (session.isH2() || session.isHsqldb()) {
      return !(session.isH2() ? SAFE_IN_H2 : SAFE_IN_HSQLDB).matcher(statement).lookingAt();
    }
    return DEFINES.matcher(statement).lookingAt()
        && session.statements().getMetaData().dataDefinitionCausesTransactionCommit();
  }
}
