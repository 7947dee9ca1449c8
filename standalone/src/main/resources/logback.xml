<configuration>
  <!-- Results and the READY line are on stdout; the log is on stderr. -->
  <appender name="STDERR" class="io.objectio.standalone.StderrAppender">
    <filter class="io.objectio.standalone.RaftRetriesFilter"/>
    <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX,UTC} %-5level %logger{0} %msg%n%ex</pattern></encoder>
  </appender>
  <logger name="org.apache.ratis" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <root level="${OBJECTIO_LOG_LEVEL:-INFO}"><appender-ref ref="STDERR"/></root>
</configuration>
