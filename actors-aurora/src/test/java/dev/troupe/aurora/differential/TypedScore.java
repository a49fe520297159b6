package dev.troupe.aurora.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Sorts answers by PostgreSQL's. An error is a refusal only if it names what to write, and an
 * answer where PostgreSQL has an error is different.
 */
final class TypedScore {
  private static final Pattern REMEDY = Pattern.compile("; write |CAST it|SET stored_time_zone");
  private static final Pattern TIME =
      Pattern.compile("text (?=\\d)(\\d{4}-..-..)?[ T]?(\\d\\d:[\\d:.]+)?(Z|[-+][\\d:]+)?");

  final List<String> refused = new ArrayList<>();
  final List<String> different = new ArrayList<>();
  int equal;
  private int failedAlike;

  void add(Cases cases, List<Answer> ours, List<Answer> theirs) {
    int schema = cases.schema().size();
    assertThat(ours.subList(0, schema)).noneMatch(Answer::failed);
    assertThat(theirs.subList(0, schema)).noneMatch(Answer::failed);
    Iterator<Answer> ourRest = ours.listIterator(schema);
    Iterator<Answer> theirRest = theirs.listIterator(schema);
    cases
        .all()
        .forEach(it -> add(cases.schema().get(0), it, it.answer(ourRest), it.answer(theirRest)));
  }

  private void add(String session, Cases.Case it, Answer our, Answer their) {
    String shown =
        "%s: %s gives %s, and PostgreSQL %s".formatted(session, it.shown(), show(our), show(their));
    if (our.failed() && REMEDY.matcher(our.message()).find()) {
      refused.add(shown);
    } else if (our.failed() && our.state().equals(their.state())) {
      failedAlike++;
    } else if (!our.failed() && !their.failed() && agree(our.values(), their.values())) {
      equal++;
    } else {
      different.add(shown);
    }
  }

  private static String show(Answer it) {
    return it.failed()
        ? it.state() + " " + it.message().lines().findFirst().orElse("")
        : it.values().toString();
  }

  private static boolean agree(List<String> ours, List<String> theirs) {
    return ours.size() == theirs.size()
        && IntStream.range(0, ours.size()).allMatch(i -> agree(ours.get(i), theirs.get(i)));
  }

  /** A number arrives as a double, so one of more than 15 digits may be off in its last bit. */
  private static boolean agree(String our, String their) {
    if (!our.startsWith("number ") || !their.startsWith("number ")) {
      return byTime(our).equals(byTime(their));
    }
    BigDecimal exact = new BigDecimal(their.substring(7));
    double error = Math.abs(Double.parseDouble(our.substring(7)) - exact.doubleValue());
    return error <= (exact.precision() > 15 ? Math.ulp(exact.doubleValue()) : 0);
  }

  /** A time arrives in the spelling in which it was stored. */
  private static String byTime(String value) {
    Matcher it = TIME.matcher(value);
    if (!it.matches()) {
      return value;
    } else if (it.group(1) == null) {
      return LocalTime.parse(it.group(2)).toString();
    }
    return OffsetDateTime.parse(
            it.group(1)
                + "T"
                + (it.group(2) == null ? "00:00" : it.group(2))
                + (it.group(3) == null ? "Z" : it.group(3)))
        .toInstant()
        .toString();
  }

  @Override
  public String toString() {
    return "%s equal | %s with the same error | %s refused | %s different |"
        .formatted(equal, failedAlike, refused.size(), different.size());
  }
}
