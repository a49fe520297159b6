#!/usr/bin/perl
# Keeps 32 processes busy for 15 s.
my $end = time + 15;
for (1 .. 32) {
  next if fork;
  1 while time < $end;
  exit;
}
1 while wait > 0;
