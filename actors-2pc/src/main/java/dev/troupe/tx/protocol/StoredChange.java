package dev.troupe.tx.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.tx.TxId;

/** A change in the index. It has a state or a value, unless it deletes. */
@Growing
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record StoredChange(TxId transaction, String id, Payload state, byte[] value)
    implements KryoMessage {}
