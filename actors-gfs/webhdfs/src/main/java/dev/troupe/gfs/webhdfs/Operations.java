package dev.troupe.gfs.webhdfs;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.transfer.Transfers;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.http.HttpConnection;
import dev.troupe.net.http.HttpProtocol;
import dev.troupe.net.users.Users;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.pattern.Patterns;

/** Answers the requests of all connections. */
final class Operations implements HttpProtocol {

  private final ActorSystem<?> system;
  private final WebHdfsServer.Setup setup;
  private final WebHdfsSettings settings;
  private final Admission admission;
  private final Transfers transfers;

  Operations(ActorSystem<?> system, WebHdfsServer.Setup setup) {
    this.system = system;
    this.setup = setup;
    this.settings = setup.settings();
    this.admission = new Admission(settings, Users.get(system), setup.nodes());
    this.transfers =
        new Transfers(system, settings.transfers(), RemoteException.Kind.BUSY::because);
  }

  int transfers() {
    return transfers.running();
  }

  @Override
  public CompletionStage<HttpResponse> answer(HttpRequest http, HttpConnection connection) {
    return completedFuture(http)
        .thenCompose(same -> admit(http, connection))
        .handle(
            (response, failure) ->
                finished(http, failure == null ? response : error(http, failure)));
  }

  @Override
  public HttpResponse forbidden(HttpRequest http, String why) {
    return finished(http, error(http, RemoteException.Kind.DENIED.because(why)));
  }

  @Override
  public String role() {
    return "gfs";
  }

  @Override
  public boolean authenticates() {
    return settings.authenticates();
  }

  @Override
  public Class<MalformedRequests> malformed() {
    return MalformedRequests.class;
  }

  private static HttpResponse error(HttpRequest http, Throwable failure) {
    RemoteException error = RemoteException.of(failure);
    return Redirects.mayIgnoreStatus(http) ? error.brokenResponse() : error.response();
  }

  /**
   * A browser neither runs nor embeds the answer, whatever a file holds. A redirect leaves a body
   * unread, so a body ends its connection.
   */
  private static HttpResponse finished(HttpRequest http, HttpResponse response) {
    return (http.entity().isKnownEmpty() ? response : HttpConnection.closing(response))
        .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
        .addHeader(RawHeader.create("Cross-Origin-Resource-Policy", "same-origin"))
        .addHeader(RawHeader.create("Cache-Control", "no-store"));
  }

  private CompletionStage<HttpResponse> admit(HttpRequest http, HttpConnection connection) {
    InetAddress client = connection.client();
    admission.refuseWebPages(http);
    // Pekko puts its own header first. Its parsed URI has lost ".." and bad UTF-8.
    String target = http.getHeader("Raw-Request-URI").orElseThrow().value();
    Request request = Request.parse(http.method().value(), target);
    Optional<Caller> caller = admission.admit(http, request);
    if (caller.isEmpty()) {
      return Patterns.after(
          admission.delay(http, request, client),
          system,
          () -> CompletableFuture.failedFuture(admission.refusal()));
    }
    return connection
        .admit(caller.get().user(), caller.get()::mayContinue, RemoteException.Kind.BUSY::because)
        .thenCompose(admitted -> serve(http, client, caller.get()));
  }

  private CompletionStage<HttpResponse> serve(HttpRequest http, InetAddress client, Caller caller) {
    Request request = caller.request();
    String home = caller.home();
    return switch (request.op()) {
      case GETHOMEDIRECTORY -> completedFuture(Responses.json("Path", home));
      case GETTRASHROOT -> completedFuture(Responses.json("Path", caller.trashRoot(home)));
      case GETDELEGATIONTOKEN ->
          completedFuture(admission.delegationToken(http, request, setup.tls().isPresent()));
      case GETSERVERDEFAULTS ->
          completedFuture(
              Responses.json(
                  "FsServerDefaults",
                  HdfsJson.serverDefaults(GfsSettings.of(system.settings().config()))));
      case GETSTATUS ->
          setup
              .gfs()
              .get()
              .usage()
              .thenApply(all -> Responses.json("FsStatus", HdfsJson.usage(all)));
      default -> {
        Call call =
            new Call(
                caller, setup.gfs().get(), caller.requester(settings.checkPermissions()), system);
        yield call.lookup()
            .thenCompose(
                at ->
                    audited(
                        call,
                        at,
                        client,
                        atPath(call, at, client, http.entity(), redirects(http, client))));
      }
    };
  }

  /** The root is never deleted. A snapshot is a folder. */
  private CompletionStage<HttpResponse> audited(
      Call call, Lookup at, InetAddress client, CompletionStage<HttpResponse> work) {
    Op op = call.request().op();
    if (op != Op.DELETESNAPSHOT && (op != Op.DELETE || !at.hasFolder() || at.path().equals("/"))) {
      return work;
    }
    AuditEvent event = AuditEvent.folderDeleted(origin(call, client), "gfs", at.path());
    return Audit.get(system)
        .recordAfter(
            work,
            op == Op.DELETE
                ? event
                : event.with("snapshot", call.request().required("snapshotname")),
            GfsException::hadNoEffect);
  }

  private static Origin origin(Call call, InetAddress client) {
    return Origin.of(call.caller().user(), "WebHDFS", new InetSocketAddress(client, 0));
  }

  private Redirects redirects(HttpRequest http, InetAddress client) {
    String host =
        http.getHeader("Host")
            .map(HttpHeader::value)
            .filter(value -> !value.isEmpty())
            .orElse("localhost:" + setup.port());
    String origin = (setup.tls().isPresent() ? "https://" : "http://") + host;
    // Clients drop the header with the token when they are sent to another host or port.
    boolean elsewhere = settings.redirectToOthers() && !admission.hasToken(http);
    return new Redirects(setup.nodes().get(), setup.name(), origin, client, elsewhere);
  }

  private CompletionStage<HttpResponse> atPath(
      Call call, Lookup at, InetAddress client, HttpEntity body, Redirects redirects) {
    NameOperations names = new NameOperations(call);
    ListOperations lists = new ListOperations(call);
    SnapshotOperations snapshots = new SnapshotOperations(call);
    DataOperations data = new DataOperations(call, redirects, transfers);
    return switch (call.request().op()) {
      case GETFILESTATUS, GETFILELINKSTATUS ->
          completedFuture(Responses.json("FileStatus", HdfsJson.status(at.existing(0), "")));
      case GETCONTENTSUMMARY -> new QuotaOperations(call).summary("ContentSummary", at);
      case GETQUOTAUSAGE -> new QuotaOperations(call).summary("QuotaUsage", at);
      case SETQUOTA -> empty(new QuotaOperations(call).set(at, origin(call, client)));
      case CHECKACCESS -> empty(completedFuture(at.existing(rights(call.request()))));
      case LISTSTATUS -> lists.listStatus(at);
      case LISTSTATUS_BATCH -> lists.listBatch(at);
      case GETFILEBLOCKLOCATIONS -> lists.blockLocations(at, redirects);
      case GET_BLOCK_LOCATIONS -> lists.locatedBlocks(at, redirects);
      case OPEN -> data.open(at);
      case GETFILECHECKSUM -> data.checksum(at);
      case CREATE -> data.create(at, body);
      case APPEND -> data.append(at, body);
      case CONCAT -> empty(data.concat(at));
      case TRUNCATE -> data.truncate(at).thenApply(Responses::bool);
      case MKDIRS -> names.mkdirs(at).thenApply(Responses::bool);
      case DELETE -> names.delete(at).thenApply(Responses::bool);
      case RENAME -> names.rename(at);
      case SETREPLICATION -> names.setReplication(at).thenApply(Responses::bool);
      case SETTIMES -> empty(names.setTimes(at));
      case SETPERMISSION -> empty(names.setPermission(at));
      case SETOWNER -> empty(names.setOwner(at));
      case ALLOWSNAPSHOT -> empty(completedFuture(at).thenAccept(SnapshotOperations::allow));
      case CREATESNAPSHOT -> snapshots.create(at).thenApply(path -> Responses.json("Path", path));
      case RENAMESNAPSHOT -> empty(snapshots.rename(at));
      case DELETESNAPSHOT -> empty(snapshots.delete(at));
      default -> throw new IllegalStateException(call.request().op() + " has no path");
    };
  }

  private static CompletionStage<HttpResponse> empty(CompletionStage<?> work) {
    return work.thenApply(done -> Responses.empty());
  }

  private static int rights(Request request) {
    String action = request.required("fsaction");
    if (!action.matches("[r-][w-][x-]")) {
      throw RemoteException.badParameter("fsaction", "it has the form rwx or r--, not " + action);
    }
    return Integer.parseInt(action.replaceAll("[rwx]", "1").replace('-', '0'), 2);
  }
}
