<?php
// The programs of Laravel's queue and Symfony Messenger: queues.php LIBRARY ROLE. ../queues.py describes them.
error_reporting(E_ALL & ~E_DEPRECATED);

use Illuminate\Container\Container;
use Illuminate\Queue\RedisQueue;
use Illuminate\Redis\RedisManager;
use Symfony\Component\Messenger\Bridge\Redis\Transport\{Connection, RedisTransport};
use Symfony\Component\Messenger\Envelope;

const HOST = "127.0.0.1";
define("SENTINELS", array_filter(explode(",", getenv("SENTINELS"))));
foreach (["PORT", "DATABASE", "JOBS", "LEASE_SECONDS"] as $name) {
    define($name, (int) getenv($name));
}

function note($file, $line) {
    file_put_contents($file, "$line\n", FILE_APPEND);
}

function perform($number) {
    if (file_exists("hang")) {
        note("hanging", $number);
        sleep(1000);
    }
    note("done", $number);
}

function pipelined(Redis $redis, $numbers, $add) {
    $redis->pipeline();
    array_map($add, $numbers);
    $redis->exec();
}

/** It reaches sentinels by Predis, and a single address by phpredis. */
class Laravel {
    private $queue;

    function __construct() {
        require_once "Illuminate/autoload.php";
        require_once "Predis/autoload.php";
        $app = new Container();
        $options = ["replication" => "sentinel", "service" => "mymaster", "parameters" => ["database" => DATABASE]];
        $sentinels = array_map(fn ($port) => "tcp://" . HOST . ":$port", SENTINELS);
        $redis = SENTINELS
            ? new RedisManager($app, "predis", ["default" => $sentinels + ["options" => $options]])
            : new RedisManager($app, "phpredis", ["default" => ["host" => HOST, "port" => PORT, "database" => DATABASE]]);
        $this->queue = new RedisQueue($redis, "default", null, LEASE_SECONDS ?: 90);
        $this->queue->setContainer($app);
    }

    function add($number) {
        $this->queue->push("job", $number);
    }

    /** Delayed and due, so that the first pop moves them all in one script. */
    function addAll($numbers) {
        pipelined($this->queue->getConnection()->client(), $numbers, fn ($n) => $this->queue->later(0, "job", $n));
    }

    function count() {
        return $this->queue->size();
    }

    function workOnce() {
        if ($job = $this->queue->pop()) {
            perform($job->payload()["data"]);
            $job->delete();
        }
        return $job;
    }
}

/** Its version 5.4 has no option for Sentinel, so this asks by phpredis at each start. */
class Symfony {
    private $redis;
    private $transport;

    function __construct() {
        require_once "Symfony/Component/Messenger/autoload.php";
        require_once "Symfony/Component/Messenger/Bridge/Redis/autoload.php";
        $options = ["dbindex" => DATABASE, "consumer" => "c" . getmypid(), "delete_after_ack" => true];
        $options += LEASE_SECONDS ? ["redeliver_timeout" => LEASE_SECONDS, "claim_interval" => 1000] : [];
        $this->redis = new Redis();
        $address = SENTINELS ? self::master() : HOST . ":" . PORT;
        $this->transport = new RedisTransport(Connection::fromDsn("redis://$address", $options, $this->redis));
        $this->transport->setup();
    }

    private static function master() {
        foreach (SENTINELS as $port) {
            try {
                return implode(":", (new RedisSentinel(HOST, (int) $port))->getMasterAddrByName("mymaster"));
            } catch (RedisException $last) {
            }
        }
        throw $last;
    }

    function add($number) {
        $this->transport->send(new Envelope((object) ["number" => $number]));
    }

    function addAll($numbers) {
        pipelined($this->redis, $numbers, $this->add(...));
    }

    function count() {
        return $this->redis->xlen("messages");
    }

    function workOnce() {
        foreach ($this->transport->get() as $envelope) {
            perform($envelope->getMessage()->number);
            $this->transport->ack($envelope);
            return true;
        }
        return false;
    }
}

[, $library, $role] = $argv;
if ($role == "filler") {
    $queue = new $library();
    array_map($queue->addAll(...), array_chunk(range(0, JOBS - 1), 10_000));
    note("waiting", $queue->count());
}
// After an exception PHP begins anew, with the next request or by a supervisor.
for ($number = 0; $role == "worker" || ($role == "producer" && !file_exists("stop")); $number++) {
    try {
        $queue ??= new $library();
        if ($role == "producer") {
            $queue->add($number);
            note("acknowledged", $number);
        } elseif ($queue->workOnce()) {
            continue;
        }
    } catch (Exception $error) {
        note($role == "producer" ? "errors" : "php://stderr", get_class($error) . ": " . $error->getMessage());
        $queue = null;
    }
    usleep(100_000);
}
