package dev.troupe.gfs.s3.wire;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Refuses requests for features that the port lacks, so that no client relies on them. */
public final class Unsupported {
  private static final Pattern FEATURES =
      Pattern.compile(
          "content-range|x-amz-(acl|grant-|(copy-source-)?server-side-encryption|tagging$"
              + "|(bucket-)?object-lock-|object-ownership|storage-class|website-|write-offset-"
              + "|rename-|if-match-)");

  private static final Pattern FORM = Pattern.compile("(?i)multipart/form-data");

  /** These ask for what the port does anyway. */
  private static final Set<String> DEFAULTS =
      Set.of(
          "x-amz-acl: private",
          "x-amz-acl: bucket-owner-full-control",
          "x-amz-bucket-object-lock-enabled: false",
          "x-amz-object-ownership: bucketownerenforced",
          "x-amz-storage-class: standard");

  private Unsupported() {}

  static void refuse(S3Request request) {
    refuseVersion(request.text("versionId"));
    request
        .headers()
        .forEach(
            (name, value) -> {
              if (FEATURES.matcher(name).lookingAt()
                  && !value.isEmpty()
                  && !DEFAULTS.contains(name + ": " + value.toLowerCase(Locale.ROOT))) {
                throw feature("the header " + name);
              }
            });
  }

  /**
   * A browser's preflight and form have no signature of their own, so they come before its check.
   */
  public static void refuseBrowserFeatures(S3Request request) {
    if (request.method().equals("OPTIONS")) {
      throw feature("CORS; let your own server make the request");
    } else if (request.method().equals("POST")
        && request.name().key().isEmpty()
        && !request.query().containsKey("delete")
        && FORM.matcher(request.header("content-type").orElse("")).lookingAt()) {
      throw feature("uploads by a form; use PUT with a presigned URL");
    }
  }

  /** An object's only version is called "null". */
  public static void refuseVersion(String id) {
    if (!id.isEmpty() && !id.equals("null")) {
      throw feature("versioning");
    }
  }

  public static S3Failure feature(String name) {
    return S3Error.NOT_IMPLEMENTED.because("Troupe does not implement " + name);
  }
}
