#!/bin/sh
# Writes more than its machine's disk holds.
head -c 1000000000 /dev/zero > "$TMPDIR/filler"
