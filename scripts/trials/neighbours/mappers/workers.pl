#!/usr/bin/perl
# Has twelve workers of 120 MB.
for (1 .. 12) {
  next if fork;
  my $memory = 'x';
  $memory x= 120 << 20;
  sleep 60;
  exit;
}
1 while wait > 0;
