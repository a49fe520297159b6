<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%ex{6}</pattern>
    </encoder>
  </appender>
  <logger name="dev.troupe.raft" level="${raft.log:-WARN}"/>
  <root level="INFO">
    <appender-ref ref="out"/>
  </root>
</configuration>
