<!-- A node's log: a bounded number of files of a bounded size, and nothing on the terminal. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener" />
  <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${troupe.log.folder}/node.log</file>
    <filter class="dev.troupe.app.node.ConnectionWarnings" />
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${troupe.log.folder}/node.%i.log</fileNamePattern>
      <minIndex>1</minIndex>
      <maxIndex>${troupe.log.older.files}</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>${troupe.log.file.bytes}</maxFileSize>
    </triggeringPolicy>
    <encoder>
      <!-- Pekko's warnings quote URLs, which may have a token of WebHDFS. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{36} [%thread] - %replace(%msg){'delegation=[A-Za-z0-9_-]+', 'delegation=...'}%n</pattern>
    </encoder>
  </appender>
  <!-- These two report the unsent answers of each SFTP client that leaves during a download. -->
  <logger name="org.apache.sshd.common.channel.ChannelAsyncOutputStream" level="OFF" />
  <logger name="org.apache.sshd.common.channel.BufferedIoOutputStream" level="OFF" />
  <root level="INFO">
    <appender-ref ref="FILE" />
  </root>
</configuration>
