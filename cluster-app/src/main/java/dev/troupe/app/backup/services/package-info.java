/** Saves and restores each system's data. A service's {@code ServiceSpec} names its class here. */
package dev.troupe.app.backup.services;
