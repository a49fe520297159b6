package dev.troupe.gfs.s3.wire;

import java.util.Set;

/** The parameters of S3 that change what a read means, whether or not the port has them. */
final class KnownParameters {
  private static final Set<String> SUBRESOURCES =
      Set.of(
          "abac",
          "accelerate",
          "acl",
          "analytics",
          "annotation",
          "attributes",
          "cors",
          "delete",
          "encryption",
          "events", // MinIO's, but mc watch would take a listing for the stream of events
          "intelligent-tiering",
          "inventory",
          "legal-hold",
          "lifecycle",
          "list-type",
          "location",
          "logging",
          "metadataConfiguration",
          "metadataInventoryTable",
          "metadataJournalTable",
          "metadataTable",
          "metrics",
          "notification",
          "object-lock",
          "ownershipControls",
          "partNumber",
          "policy",
          "policyStatus",
          "publicAccessBlock",
          "renameObject",
          "replication",
          "requestPayment",
          "restore",
          "retention",
          "select",
          "select-type",
          "session",
          "tagging",
          "torrent",
          "uploadId",
          "uploads",
          "versionId",
          "versioning",
          "versions",
          "website");

  /** A listing that passed over the position of another kind would repeat its first page. */
  private static final Set<String> POSITIONS =
      Set.of(
          "continuation-token",
          "key-marker",
          "marker",
          "part-number-marker",
          "start-after",
          "upload-id-marker",
          "version-id-marker");

  private KnownParameters() {}

  static boolean contains(String name) {
    return SUBRESOURCES.contains(name) || POSITIONS.contains(name);
  }
}
