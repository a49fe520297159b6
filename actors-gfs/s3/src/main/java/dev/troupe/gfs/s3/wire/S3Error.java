package dev.troupe.gfs.s3.wire;

/** S3's error codes, with their statuses. */
public enum S3Error {
  AUTHORIZATION_HEADER_MALFORMED(400, "AuthorizationHeaderMalformed"),
  AUTHORIZATION_QUERY_MALFORMED(400, "AuthorizationQueryParametersError"),
  BAD_DIGEST(400, "BadDigest"),
  ENTITY_TOO_SMALL(400, "EntityTooSmall"),
  INCOMPLETE_BODY(400, "IncompleteBody"),
  INVALID_ARGUMENT(400, "InvalidArgument"),
  INVALID_BUCKET_NAME(400, "InvalidBucketName"),
  INVALID_DIGEST(400, "InvalidDigest"),
  INVALID_PART(400, "InvalidPart"),
  INVALID_PART_ORDER(400, "InvalidPartOrder"),
  INVALID_REQUEST(400, "InvalidRequest"),
  INVALID_URI(400, "InvalidURI"),
  KEY_TOO_LONG(400, "KeyTooLongError"),
  MALFORMED_TRAILER(400, "MalformedTrailerError"),
  MALFORMED_XML(400, "MalformedXML"),
  MESSAGE_TOO_LONG(400, "MaxMessageLengthExceeded"),
  METADATA_TOO_LARGE(400, "MetadataTooLarge"),
  SHA256_MISMATCH(400, "XAmzContentSHA256Mismatch"),
  ACCESS_DENIED(403, "AccessDenied"),
  INVALID_ACCESS_KEY(403, "InvalidAccessKeyId"),
  INVALID_OBJECT_STATE(403, "InvalidObjectState"),
  /** As Ceph names it. The SDKs would repeat a request that fails with a 5xx. */
  QUOTA_EXCEEDED(403, "QuotaExceeded"),
  SIGNATURE_MISMATCH(403, "SignatureDoesNotMatch"),
  TIME_TOO_SKEWED(403, "RequestTimeTooSkewed"),
  NO_SUCH_BUCKET(404, "NoSuchBucket"),
  NO_SUCH_KEY(404, "NoSuchKey"),
  NO_SUCH_UPLOAD(404, "NoSuchUpload"),
  METHOD_NOT_ALLOWED(405, "MethodNotAllowed"),
  BUCKET_ALREADY_EXISTS(409, "BucketAlreadyExists"),
  BUCKET_NOT_EMPTY(409, "BucketNotEmpty"),
  CONFLICT(409, "ConditionalRequestConflict"),
  MISSING_CONTENT_LENGTH(411, "MissingContentLength"),
  PRECONDITION_FAILED(412, "PreconditionFailed"),
  INVALID_PART_NUMBER(416, "InvalidPartNumber"),
  INVALID_RANGE(416, "InvalidRange"),
  INTERNAL(500, "InternalError"),
  NOT_IMPLEMENTED(501, "NotImplemented"),
  SLOW_DOWN(503, "SlowDown"),
  UNAVAILABLE(503, "ServiceUnavailable"),
  INSUFFICIENT_STORAGE(507, "InsufficientStorage");

  private final int status;
  private final String code;

  S3Error(int status, String code) {
    this.status = status;
    this.code = code;
  }

  public S3Failure because(String message) {
    return new S3Failure(this, message);
  }

  int status() {
    return status;
  }

  String code() {
    return code;
  }
}
