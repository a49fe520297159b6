<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>${run}.log</file>
    <append>false</append>
    <encoder><pattern>%d{HH:mm:ss.SSS} %level %logger{0} %msg%n%ex{14}</pattern></encoder>
  </appender>
  <!-- It tells of each attempt at a port that a test has closed. -->
  <logger name="org.apache.zookeeper.ClientCnxn" level="ERROR"/>
  <root level="WARN"><appender-ref ref="file"/></root>
</configuration>
