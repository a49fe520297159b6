<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%ex{6}</pattern>
    </encoder>
  </appender>
  <!-- The simulated faults would fill the log. -->
  <logger name="dev.troupe.vmft" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="out"/>
  </root>
</configuration>
