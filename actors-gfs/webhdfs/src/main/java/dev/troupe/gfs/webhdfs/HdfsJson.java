package dev.troupe.gfs.webhdfs;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.gfs.ChunkServerUsage;
import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.rights.ModeRules;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** GFS' files and chunks in the JSON of WebHDFS. */
final class HdfsJson {

  /** Shown as the owner and the group of what has none. */
  private static final String NOBODY = "gfs";

  /** Hadoop's name for the rack of a cluster without racks. */
  private static final String RACK = "/default-rack";

  private HdfsJson() {}

  static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  /** The suffix is the name within a listed folder, and else empty. */
  static ObjectNode status(FileStatus file, String suffix) {
    FileAttributes attributes = file.attributes();
    boolean folder = file.kind() == FileKind.FOLDER;
    // The master keeps no count of a folder's entries.
    return (folder ? object() : object().put("childrenNum", 0))
        .put("accessTime", attributes.accessedMillis())
        .put("blockSize", folder ? 0 : file.chunkSize())
        .put("fileId", file.fileId())
        .put("group", attributes.group().isEmpty() ? NOBODY : attributes.group())
        .put("length", file.length())
        .put("modificationTime", file.modifiedMillis())
        .put("owner", attributes.owner().isEmpty() ? NOBODY : attributes.owner())
        .put("pathSuffix", suffix)
        .put("permission", Integer.toOctalString(ModeRules.mode(file)))
        .put("replication", folder ? 0 : file.replication())
        .put("storagePolicy", 0)
        .put("type", folder ? "DIRECTORY" : "FILE");
  }

  /** Serves as a QuotaUsage too. GFS keeps snapshots outside their folders. */
  static ObjectNode summary(ContentSummary summary, Optional<Quota> quota) {
    return object()
        .put("directoryCount", summary.folders())
        .put("fileCount", summary.files())
        .put(
            "fileAndDirectoryCount",
            quota.map(Quota::usedFiles).orElse(summary.files() + summary.folders()))
        .put("length", summary.length())
        .put("quota", quota.map(Quota::files).orElse(Quota.NONE))
        .put("spaceConsumed", quota.map(Quota::usedBytes).orElse(summary.replicatedLength()))
        .put("spaceQuota", quota.map(Quota::bytes).orElse(Quota.NONE))
        .put("ecPolicy", "")
        .put("snapshotDirectoryCount", 0)
        .put("snapshotFileCount", 0)
        .put("snapshotLength", 0)
        .put("snapshotSpaceConsumed", 0)
        .set("typeQuota", object());
  }

  static ObjectNode usage(List<ChunkServerUsage> servers) {
    long used = servers.stream().mapToLong(ChunkServerUsage::usedBytes).sum();
    long free = servers.stream().mapToLong(ChunkServerUsage::freeBytes).sum();
    return object().put("capacity", used + free).put("used", used).put("remaining", free);
  }

  static ObjectNode serverDefaults(GfsSettings settings) {
    return object()
        .put("blockSize", settings.chunkSize())
        .put("replication", settings.replication())
        .put("bytesPerChecksum", FileChecksum.BYTES_PER_CRC)
        .put("checksumType", 2) // CRC32C
        .put("writePacketSize", 64 << 10)
        .put("fileBufferSize", 4096)
        .put("encryptDataTransfer", false)
        .put("trashInterval", 0)
        .put("keyProviderUri", "");
  }

  static ObjectNode blockLocation(FileChunk chunk, List<WebHdfsServer.Node> holders) {
    ObjectNode json = object().put("offset", chunk.offset()).put("length", chunk.length());
    json.put("corrupt", chunk.nodes().isEmpty()).putArray("cachedHosts");
    ArrayNode hosts = json.putArray("hosts");
    ArrayNode names = json.putArray("names");
    ArrayNode topology = json.putArray("topologyPaths");
    ArrayNode types = json.putArray("storageTypes");
    for (WebHdfsServer.Node node : holders) {
      hosts.add(node.host());
      names.add(node.host() + ":" + node.dataPort());
      topology.add(RACK + "/" + node.host() + ":" + node.dataPort());
      types.add("DISK");
    }
    return json;
  }

  /** The older form of a {@link #blockLocation}, which clients before Hadoop 3.4 ask for. */
  static ObjectNode locatedBlock(FileChunk chunk, List<WebHdfsServer.Node> holders) {
    ObjectNode json = object().put("startOffset", chunk.offset());
    json.put("isCorrupt", chunk.nodes().isEmpty()).putArray("cachedLocations");
    json.putObject("block")
        .put("blockPoolId", "gfs")
        // The files of a pack have one handle, and starts below 2^24.
        .put("blockId", HexFormat.fromHexDigitsToLong(chunk.handle()) ^ (chunk.start() << 39))
        .put("numBytes", chunk.length())
        .put("generationStamp", 0);
    ArrayNode locations = json.putArray("locations");
    ArrayNode types = json.putArray("storageTypes");
    for (WebHdfsServer.Node node : holders) {
      locations
          .addObject()
          .put("ipAddr", node.host())
          .put("hostName", node.host())
          .put("storageID", node.name())
          .put("xferPort", node.dataPort())
          .put("infoPort", node.url().map(URI::getPort).orElse(0))
          .put("ipcPort", node.dataPort())
          .put("networkLocation", RACK);
      types.add("DISK");
    }
    return json;
  }
}
