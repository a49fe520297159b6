package dev.troupe.tx;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;

/** A change in the index. It has a state or a value, unless it deletes. */
@Growing
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
record StoredChange(TxId transaction, String id, Payload state, byte[] value)
    implements KryoMessage {}
