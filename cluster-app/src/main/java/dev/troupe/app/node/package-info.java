/**
 * A node: its process, and what it gives to a service. Begin at {@code NodeProcess} and {@code
 * NodeService}.
 *
 * <p>Each package below uses only those before it: {@code settings}, {@code health}, {@code store},
 * {@code membership}, {@code masters}, {@code formation}, {@code services}, {@code http}. This
 * package has both the interface of a service and the process that starts them.
 *
 * <p>Beside the systems' data, a node's folder has these small files:
 *
 * <ul>
 *   <li>{@code node.conf} has the settings, if {@code up} wrote them.
 *   <li>{@code node.lock} locks the folder. {@code node.pid} has the pid and its start time since
 *       boot, so that neither a recycled pid nor a clock step misleads {@code down}.
 *   <li>{@code masters.founders}, {@code zookeeper.founders}, {@code users.founders} and {@code
 *       store.groups} list the first voters of those groups. {@code store.joined} marks an added
 *       node, and {@code store.former} lists the voters that have left.
 *   <li>{@code journal/cluster-version} keeps the cluster version, and {@code journal/kept/} the
 *       settings under which the data are found.
 *   <li>{@code craq.secret}, {@code aurora.secret}, {@code vm.secret}, {@code audit.secret}, {@code
 *       backup.secret} and {@code sftp-keys.secret} admit commands. {@code last-backup} has the
 *       time of the last good backup.
 *   <li>{@code node.user} has the login of local commands. {@code users.new-journal} marks a
 *       journal that may be younger than the first user. {@code users.seed.changes} tells what has
 *       become of the users of the seed file.
 *   <li>A voter has {@code voter-id}, by which other nodes recognise their cluster, and {@code
 *       non-voters.json}, which lists those that hold data or were removed.
 *   <li>A node without a vote has the voters' addresses in {@code voters}, their ids in {@code
 *       voter-ids}, its own address in {@code node.place}, and {@code pekko-discovery.jar}.
 * </ul>
 *
 * <p>{@code fs-socket/}, {@code gfs-socket/} and {@code job-socket/} exist while the node runs, and
 * {@code aurora-transfers/} has imports and exports under way.
 */
package dev.troupe.app.node;
