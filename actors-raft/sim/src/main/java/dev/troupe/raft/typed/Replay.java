package dev.troupe.raft.typed;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Requests that any JVM can run on a behavior, from its first state.
 *
 * @param holder the class whose constant, or static method without arguments, gives the behavior
 * @param serializers their settings
 */
record Replay(String holder, String member, String serializers, List<Step> steps) {

  /** A request's frame, and its log time. */
  record Step(byte[] frame, long timeMillis) {}

  /**
   * The outcome of a step; only the fingerprints are compared.
   *
   * @param impurity the handler's call of a clock or a source of chance, or empty
   */
  record Result(String fingerprints, String text, String impurity) {}

  private static final int LONGEST_TEXT = 300;

  /** Looks among the callers, and around the behavior's handlers and types. */
  static Optional<Replay> of(RaftBehavior<?> behavior, String serializers, List<Step> steps) {
    List<Class<?>> near = new ArrayList<>(List.of(behavior.firstState().getClass()));
    behavior.handlers().forEach(handler -> near.addAll(List.of(handler.source(), handler.type())));
    StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .forEach(frame -> near.add(frame.getDeclaringClass()));
    return near.stream()
        .filter(type -> type.getClassLoader() != null)
        .map(Class::getNestHost)
        .distinct()
        .flatMap(Replay::sourcesAround)
        .filter(member -> gives(member, behavior))
        .findFirst()
        .map(it -> new Replay(it.getDeclaringClass().getName(), it.getName(), serializers, steps));
  }

  private static Stream<Member> sourcesAround(Class<?> host) {
    try {
      return Stream.of(host.getNestMembers()).flatMap(Replay::sourcesIn).toList().stream();
    } catch (LinkageError lacksAnOptionalLibrary) {
      return Stream.empty();
    }
  }

  private static Stream<Member> sourcesIn(Class<?> type) {
    return Stream.<Member>concat(
            Stream.of(type.getDeclaredFields())
                .filter(it -> it.getType() == RaftBehavior.class)
                .filter(it -> Modifier.isFinal(it.getModifiers())),
            Stream.of(type.getDeclaredMethods())
                .filter(it -> it.getReturnType() == RaftBehavior.class)
                .filter(it -> it.getParameterCount() == 0))
        .filter(it -> Modifier.isStatic(it.getModifiers()));
  }

  private static boolean gives(Member member, RaftBehavior<?> behavior) {
    try {
      RaftBehavior<?> other = valueOf(member);
      return member instanceof Field
          ? behavior.equals(other)
          : other != null && functionsOf(other).equals(functionsOf(behavior));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return false;
    }
  }

  private static List<?> functionsOf(RaftBehavior<?> behavior) {
    return behavior.handlers().stream().map(RaftBehavior.Handler::source).toList();
  }

  private static RaftBehavior<?> valueOf(Member member) throws ReflectiveOperationException {
    if (member instanceof Field field) {
      field.setAccessible(true);
      return (RaftBehavior<?>) field.get(null);
    }
    Method method = (Method) member;
    method.setAccessible(true);
    return (RaftBehavior<?>) method.invoke(null);
  }

  RaftBehavior<?> behavior() throws ReflectiveOperationException {
    return valueOf(
        sourcesIn(Class.forName(holder))
            .filter(it -> it.getName().equals(member))
            .findFirst()
            .orElseThrow());
  }

  @SuppressWarnings("unchecked") // the bytes were written from an S
  <S> List<Result> runOn(RaftBehavior<S> behavior, Codec codec) {
    Handlers<S> handlers = new Handlers<>(behavior, codec);
    S state = (S) codec.read(codec.write(behavior.firstState()));
    List<Result> results = new ArrayList<>();
    for (Step step : steps) {
      Handlers.Request<S> request = handlers.read(step.frame(), step.frame()[0]);
      String impurity = "";
      try {
        RaftEffect<S, ?> effect;
        PurityWatch.begin();
        try {
          effect = request.runOn(state, step.timeMillis());
        } finally {
          impurity = PurityWatch.end().orElse("");
        }
        Timers started = new Timers();
        var unused = started.apply(handlers.timersOf(effect, step.timeMillis()));
        state = effect.state();
        results.add(
            new Result(
                Fingerprint.ofState().of(state, Object.class)
                    + "/"
                    + request.fingerprintOf(effect.reply())
                    + "/"
                    + started.hash(),
                shortened(effect.reply() + " and the state " + state),
                impurity));
      } catch (Exception | AssertionError | StackOverflowError e) {
        results.add(new Result("threw", shortened(e.toString()), impurity));
      }
    }
    return results;
  }

  private static String shortened(String text) {
    return text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "..." : text;
  }
}
