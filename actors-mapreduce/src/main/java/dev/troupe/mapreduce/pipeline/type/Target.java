package dev.troupe.mapreduce.pipeline.type;

import java.lang.invoke.SerializedLambda;

/** The method that a lambda or a method reference calls, in the terms of a class file. */
public record Target(String owner, String name, String descriptor) {

  /** The lambda's body, or the method that it refers to. */
  public static Target of(SerializedLambda lambda) {
    return new Target(
        lambda.getImplClass(), lambda.getImplMethodName(), lambda.getImplMethodSignature());
  }
}
