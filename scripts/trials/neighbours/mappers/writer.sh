#!/bin/sh
# Has an output of 23 MB.
cat > /dev/null
seq 3000000
