<!-- Standard output belongs to the table, or to what a server says to its client. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener" />
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{36} [%thread] - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- What a client of ZooKeeper tells of itself would stand among the progress. -->
  <logger name="org.apache.zookeeper.ZooKeeper" level="WARN" />
  <logger name="org.apache.zookeeper.ClientCnxn" level="ERROR" />
  <logger name="org.apache.zookeeper.ClientCnxnSocket" level="WARN" />
  <logger name="org.apache.zookeeper.ClientCnxnSocketNetty" level="WARN" />
  <logger name="org.apache.zookeeper.common.ClientX509Util" level="ERROR" />
  <logger name="org.apache.zookeeper.common.X509Util" level="WARN" />
  <logger name="org.apache.zookeeper.client" level="WARN" />
  <!-- So would what a client of ours tells. -->
  <logger name="dev.troupe.net" level="WARN" />
  <logger name="org.apache.pekko.event.slf4j.Slf4jLogger" level="WARN" />
  <logger name="org.apache.sshd" level="WARN" />
  <logger name="org.apache.hadoop" level="ERROR" />
  <root level="INFO">
    <appender-ref ref="ERR" />
  </root>
</configuration>
