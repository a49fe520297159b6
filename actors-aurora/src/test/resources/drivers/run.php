<?php
// Runs DifferentialTest's steps. Arguments: driver, URL, file of steps. Prints a line for each.
$url = parse_url($argv[2]);
$db = new PDO("pgsql:host={$url['host']};port={$url['port']};dbname=db", $url['user'], $url['pass']);
$zone = new DateTimeZone(getenv('TZ'));
foreach (json_decode(file_get_contents($argv[3])) as $step) {
    try {
        $statement = $db->prepare(preg_replace('/\$(\d+)/', ':p$1', $step->sql));
        foreach ($step->arguments as $i => $it) {
            $statement->bindValue(':p' . ($i + 1), ...match ($it->kind) {
                'NULL' => [null, PDO::PARAM_NULL],
                'INTEGER' => [(int) $it->text, PDO::PARAM_INT],
                'REAL' => [(float) $it->text],
                'BOOLEAN' => [$it->text === 'true', PDO::PARAM_BOOL],
                'BYTES' => [hex2bin($it->text), PDO::PARAM_LOB],
                'INSTANT' => [(new DateTime($it->text))->setTimezone($zone)->format(DATE_ATOM)],
                default => [$it->text],
            });
        }
        $statement->execute();
        $rows = $statement->fetchAll(PDO::FETCH_NUM);
        $tagged = fn ($it) => $it === null ? 'null' : 'text ' . (is_bool($it) ? (int) $it : $it);
        echo json_encode(['values' => array_map($tagged, array_merge(...$rows)), 'count' => count($rows)]), "\n";
    } catch (PDOException $error) {
        echo json_encode(['state' => 'error', 'message' => $error->getMessage()]), "\n";
    }
}
