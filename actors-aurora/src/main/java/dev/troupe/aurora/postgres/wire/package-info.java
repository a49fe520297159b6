/** A client's messages, the formats that it asks for, and the errors that it gets. */
package dev.troupe.aurora.postgres.wire;
