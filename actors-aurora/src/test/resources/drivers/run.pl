# Runs DifferentialTest's steps. Arguments: driver, URL, file of steps. Prints a line for each.
use strict;
use warnings;
use DBI;
use DBD::Pg qw(PG_BYTEA);
use JSON::PP;

my ($user, $password, $host, $port) = $ARGV[1] =~ m{//(.*):(.*)@(.*):(\d+)};
my $db = DBI->connect("dbi:Pg:dbname=db;host=$host;port=$port", $user, $password, { RaiseError => 1, PrintError => 0 });
open my $file, '<', $ARGV[2] or die $!;
for my $step (@{ decode_json(do { local $/; <$file> }) }) {
    my $answer = eval {
        my $statement = $db->prepare($step->{sql});
        my $i = 0;
        for my $it (@{ $step->{arguments} }) {
            my ($kind, $text) = @$it{qw(kind text)};
            $statement->bind_param(++$i,
                  $kind eq 'BYTES'   ? (pack('H*', $text), { pg_type => PG_BYTEA })
                : $kind eq 'BOOLEAN' ? 0 + ($text eq 'true')
                : $kind eq 'NULL'    ? undef
                :                      $text);
        }
        $statement->execute;
        my $rows = $statement->{NUM_OF_FIELDS} ? $statement->fetchall_arrayref : [];
        +{ values => [map { defined ? "text $_" : 'null' } map {@$_} @$rows], count => 0 + @$rows };
    };
    print encode_json($answer // { state => 'error', message => "$@" }), "\n";
}
