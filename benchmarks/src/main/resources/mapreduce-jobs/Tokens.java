import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The user's own code in the word count, which is the same for all systems. */
public final class Tokens {
  private Tokens() {}

  /** The line's sequences of letters, in lower case. */
  public static List<String> of(String line) {
    List<String> words = new ArrayList<>();
    int begin = 0;
    for (int i = 0; i <= line.length(); i++) {
      if (i == line.length() || !Character.isLetter(line.charAt(i))) {
        if (i > begin) {
          words.add(line.substring(begin, i).toLowerCase(Locale.ROOT));
        }
        begin = i + 1;
      }
    }
    return words;
  }
}
