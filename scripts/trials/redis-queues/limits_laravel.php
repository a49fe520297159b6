<?php
// The cases of limits.py for Laravel with phpredis: php limits_laravel.php CASE JOBS PORT QUEUE
require 'Illuminate/autoload.php';

[, $case, $count, $port, $name] = $argv;
$count = (int) $count;
$container = new Illuminate\Container\Container();
$redis = new Illuminate\Redis\RedisManager($container, 'phpredis', [
    'default' => ['host' => '127.0.0.1', 'port' => (int) $port],
    'judge' => ['host' => '127.0.0.1', 'port' => (int) $port],
]);
$queue = new Illuminate\Queue\RedisQueue($redis, $name);
$queue->setContainer($container);
$judge = $redis->connection('judge');
$data = str_repeat('x', (int) (getenv('JOB_BYTES') ?: 530) - 230); // the rest is Laravel's envelope

function outcome(callable $action): string
{
    try {
        $action();
        return 'returns';
    } catch (RedisException $error) {
        return 'throws ' . strtok($error->getMessage(), ' ');
    }
}

if ($case === 'due') {
    // One job is Laravel's own, and the others are its copies, which are quicker to make.
    $id = $queue->later(-1, 'Mail', $data);
    [$model] = $judge->zrange("queues:$name:delayed", 0, 0);
    foreach (array_chunk(range(2, $count), 1000) as $numbers) {
        $copies = array_map(fn ($n) => str_replace($id, md5($n), $model), $numbers);
        $judge->zadd("queues:$name:delayed", array_fill_keys($copies, time() - 1));
    }
    $how = outcome(fn () => $queue->pop());
    $ready = $judge->llen("queues:$name") + $judge->zcard("queues:$name:reserved");
    echo json_encode($ready === $count), " pop $how, and $ready of $count due jobs are moved\n";
} elseif ($case === 'undone') {
    $how = outcome(fn () => $redis->connection()->transaction(fn ($all) => $all->set($name, 1)->setRange($name, $count, 'x')));
    $stored = $judge->exists($name);
    echo json_encode($stored === (int) ($how === 'returns')), " a transaction that makes a value of 2 MiB $how, and stores $stored\n";
} else {
    $how = outcome(fn () => $queue->bulk(array_fill(0, $count, 'Mail'), $data));
    $stored = $judge->llen("queues:$name");
    $expected = $case === 'refused' && $how !== 'returns' ? 0 : $count;
    echo json_encode($stored === $expected), " bulk $how, and $stored of $count jobs are stored\n";
}
