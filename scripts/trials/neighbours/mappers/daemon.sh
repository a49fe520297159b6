#!/bin/sh
# Starts a program that leaves its parent and its session.
(setsid sleep 7411 > /dev/null 2>&1 &)
exec sleep 7412
