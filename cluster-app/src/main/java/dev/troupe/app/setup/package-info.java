/** The folders that {@code troupe init} writes: settings, certificates and secrets. */
package dev.troupe.app.setup;
