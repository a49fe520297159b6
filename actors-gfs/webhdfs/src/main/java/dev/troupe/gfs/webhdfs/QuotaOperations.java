package dev.troupe.gfs.webhdfs;

import dev.troupe.gfs.Quota;
import dev.troupe.gfs.common.GfsAudit;
import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.Origin;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The operations that show a folder's size and quota, or set the quota. */
record QuotaOperations(Call call) {

  /** As in HDFS, only the folder's own quota is shown. */
  CompletionStage<HttpResponse> summary(String key, Lookup at) {
    String path = at.existing(0).path();
    CompletionStage<Optional<Quota>> own =
        call.gfs()
            .quotas(path)
            .thenApply(all -> all.stream().filter(one -> one.path().equals(path)).findFirst());
    return call.gfs()
        .contentSummary(path)
        .thenCombine(
            own, (summary, quota) -> Responses.json(key, HdfsJson.summary(summary, quota)));
  }

  /** Hadoop's numbers for no limit and for no change are those of {@link Quota}. */
  CompletionStage<Quota> set(Lookup at, Origin by) {
    if (!call.caller().user().stream().allMatch(user -> user.isAdmin())) {
      throw Kind.DENIED.because("Permission denied: only an administrator sets quotas");
    }
    return GfsAudit.settingQuota(
        Audit.get(call.system()),
        by,
        at.path(),
        call.gfs().setQuota(at.path(), limit("storagespacequota"), limit("namespacequota")));
  }

  private long limit(String name) {
    return call.request().number(name, Quota.NONE, Quota.UNCHANGED).orElse(Quota.UNCHANGED);
  }
}
