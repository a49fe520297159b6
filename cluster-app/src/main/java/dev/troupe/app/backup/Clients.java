package dev.troupe.app.backup;

import dev.troupe.app.Screen;
import dev.troupe.app.kv.StoreClient;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The command's ways to the services that demand a password.
 *
 * @param auth of a super-user of ZooKeeper
 */
public record Clients(Supplier<StoreClient> store, Optional<String> auth, Screen screen) {}
