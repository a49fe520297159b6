package dev.troupe.gfs.s3.wire;

import java.util.regex.Pattern;

/**
 * The operations of the port, each with the parameter that selects it and the others that it takes.
 * A change refuses any further parameter, or a PUT of an unknown subresource would overwrite the
 * object. A read passes over those that mean nothing to S3 either.
 */
public enum Operation {
  LIST_BUCKETS("GET", Target.SERVICE, "", "prefix|max-buckets|continuation-token|bucket-region"),
  CREATE_BUCKET("PUT", Target.BUCKET, "", ""),
  HEAD_BUCKET("HEAD", Target.BUCKET, "", ""),
  DELETE_BUCKET("DELETE", Target.BUCKET, "", ""),
  GET_LOCATION("GET", Target.BUCKET, "location", ""),
  GET_VERSIONING("GET", Target.BUCKET, "versioning", ""),
  LIST_UPLOADS("GET", Target.BUCKET, "uploads", listing("max-uploads|key-marker|upload-id-marker")),
  LIST_VERSIONS("GET", Target.BUCKET, "versions", listing("key-marker|version-id-marker")),
  LIST_OBJECTS_V2(
      "GET", Target.BUCKET, "list-type", listing("continuation-token|start-after|fetch-owner")),
  LIST_OBJECTS("GET", Target.BUCKET, "", listing("marker")),
  DELETE_OBJECTS("POST", Target.BUCKET, "delete", ""),
  CREATE_UPLOAD("POST", Target.OBJECT, "uploads", ""),
  PUT_PART("PUT", Target.OBJECT, "uploadId", "partNumber"),
  LIST_PARTS("GET", Target.OBJECT, "uploadId", "max-parts|part-number-marker|encoding-type"),
  COMPLETE_UPLOAD("POST", Target.OBJECT, "uploadId", ""),
  ABORT_UPLOAD("DELETE", Target.OBJECT, "uploadId", ""),
  GET_TAGS("GET", Target.OBJECT, "tagging", "versionId"),
  GET_OBJECT("GET", Target.OBJECT, "", "versionId|partNumber|response-.*"),
  HEAD_OBJECT("HEAD", Target.OBJECT, "", "versionId|partNumber|response-.*"),
  PUT_OBJECT("PUT", Target.OBJECT, "", ""),
  DELETE_OBJECT("DELETE", Target.OBJECT, "", "versionId");

  private enum Target {
    SERVICE,
    BUCKET,
    OBJECT;

    static Target of(ObjectName name) {
      if (name.bucket().isEmpty()) {
        return SERVICE;
      }
      return name.key().isEmpty() ? BUCKET : OBJECT;
    }
  }

  private final String method;
  private final Target target;
  private final String selector;
  private final Pattern parameters;

  Operation(String method, Target target, String selector, String others) {
    this.method = method;
    this.target = target;
    this.selector = selector;
    this.parameters =
        Pattern.compile(
            String.join("|", selector, others, "x-id|AWSAccessKeyId|Expires|Signature"));
  }

  private static String listing(String others) {
    return "prefix|delimiter|encoding-type|max-keys|" + others;
  }

  /** The first that fits the request. */
  public static Operation of(S3Request request) {
    Unsupported.refuse(request);
    for (Operation operation : values()) {
      if (operation.fits(request)) {
        operation.refuseOtherParameters(request);
        return operation;
      }
    }
    throw request.method().equals("POST")
        ? Unsupported.feature("this POST")
        : S3Error.METHOD_NOT_ALLOWED.because(request.method() + " is not allowed here");
  }

  private boolean fits(S3Request request) {
    return method.equals(request.method())
        && target == Target.of(request.name())
        && (selector.isEmpty() || request.query().containsKey(selector));
  }

  private void refuseOtherParameters(S3Request request) {
    boolean reads = method.equals("GET") || method.equals("HEAD");
    for (String name : request.query().keySet()) {
      boolean taken = S3Request.isHeader(name) || parameters.matcher(name).matches();
      if (!taken && (!reads || KnownParameters.contains(name))) {
        throw Unsupported.feature(method + " with ?" + name);
      }
    }
  }
}
