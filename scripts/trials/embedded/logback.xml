<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>app.log</file>
    <encoder><pattern>%level %date %logger{0} %msg%n</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="file"/></root>
</configuration>
