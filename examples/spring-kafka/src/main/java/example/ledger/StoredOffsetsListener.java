package example.ledger;

import jakarta.annotation.PostConstruct;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Profile;
import org.springframework.dao.DataAccessException;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.listener.ConsumerRecordRecoverer;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The stored offset removes redeliveries, and the dedup table removes resends. Spring Boot also installs this bean as
 * the rebalance listener and the interceptor of its container factory.
 */
@Component
@Profile("stored-offsets")
class StoredOffsetsListener
    implements ConsumerAwareRebalanceListener, ConsumerRecordRecoverer, RecordInterceptor<Object, Object> {
  private static final Logger log = LoggerFactory.getLogger(StoredOffsetsListener.class);

  /** The last two offsets delivered on a partition, and the log id and position after their poll. */
  private record Cursor(long previous, long offset, String logId, long position) {}

  /** Every record appended before this time is below this end offset. */
  private record Report(OffsetDateTime time, long end, String logId) {}

  // Each consumer thread has its own cursors, so that a replaced consumer cannot use those of its successor.
  private final ThreadLocal<Map<Integer, Cursor>> cursors = ThreadLocal.withInitial(HashMap::new);
  private final Map<TopicPartition, Report> reports = new ConcurrentHashMap<>();
  private final Source source;
  private final Partitions partitions;
  private final Queries queries;
  private final Ledger ledger;
  private final TransactionTemplate transaction;

  StoredOffsetsListener(
      Source source, Partitions partitions, Queries queries, Ledger ledger, TransactionTemplate transaction) {
    this.source = source;
    this.partitions = partitions;
    this.queries = queries;
    this.ledger = ledger;
    this.transaction = transaction;
  }

  @PostConstruct
  void register() {
    // In the other order, a new group would look as if it had consumed the records that retention has deleted.
    partitions.registerNew();
    source.startGroup();
  }

  @Override
  public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> assigned) {
    assigned.forEach(partition -> resume(consumer, partition));
  }

  private void resume(Consumer<?, ?> consumer, TopicPartition partition) {
    var logId = source.logId();
    long stored = queries.one("resume_partition", Long.class, source.group, source.topic, partition.partition(), logId,
        source.offsets(OffsetSpec.earliest()).get(partition), source.offsets(OffsetSpec.latest()).get(partition));
    consumer.seek(partition, stored + 1);
    cursors.get().put(partition.partition(), new Cursor(stored, stored, logId, stored + 1));
    reports.remove(partition);
  }

  @KafkaListener(topics = "${ledger.topic}")
  void onRecord(ConsumerRecord<byte[], byte[]> record, Consumer<?, ?> consumer) {
    var partition = new TopicPartition(record.topic(), record.partition());
    var last = cursors.get().get(record.partition());
    long position = consumer.position(partition);
    // After a seek, Spring still delivers the rest of the poll. Applying it could skip records.
    if (record.offset() >= position || record.offset() <= last.previous()) {
      return;
    }
    // A retry keeps its "previous". A new position means a new poll, which may come from a recreated topic.
    long previous = record.offset() == last.offset() ? last.previous() : last.offset();
    var logId = position == last.position() ? last.logId() : source.logId();
    var cursor = new Cursor(previous, record.offset(), logId, position);
    cursors.get().put(record.partition(), cursor);
    if (!advance(record.partition(), cursor, () -> ledger.apply(record.value()))) {
      log.warn("Fenced at {}@{}. Seeking to the stored offset.", partition, record.offset());
      resume(consumer, partition);
    }
  }

  /** Dead-letters a record for the error handler. */
  @Override
  public void accept(ConsumerRecord<?, ?> record, Exception error) {
    var poison = PoisonRecordException.findIn(error);
    var cursor = cursors.get().get(record.partition());
    Runnable insert = () -> queries.execRows("insert_dead_record", source.group, source.topic, record.partition(),
        cursor.logId(), record.offset(), poison.getMessage(), poison.key, record.value());
    if (!advance(record.partition(), cursor, insert)) {
      // The error handler would override a seek made here. Failing returns the record to the listener.
      throw new IllegalStateException("Fenced while dead-lettering");
    }
  }

  /** Commits the offset and the writes together. Returns false if the update is fenced. */
  private boolean advance(int partition, Cursor cursor, Runnable writes) {
    return transaction.execute(status -> {
      queries.exec("limit_idle");
      boolean advanced = queries.execRows("advance_offset",
          cursor.offset(), source.group, source.topic, partition, cursor.logId(), cursor.previous()) == 1;
      if (advanced) {
        writes.run();
      }
      return advanced;
    });
  }

  @Scheduled(fixedDelayString = "${ledger.interval}")
  void startReports() {
    var time = queries.one("read_clock", OffsetDateTime.class);
    var ends = source.offsets(OffsetSpec.latest());
    var logId = source.logId();
    ends.forEach((partition, end) -> reports.putIfAbsent(partition, new Report(time, end, logId)));
  }

  /** Completes the reports. Spring calls this before every poll, even when idle, and no record is in flight then. */
  @Override
  public void setupThreadState(Consumer<?, ?> consumer) {
    try {
      for (var partition : consumer.assignment()) {
        var report = reports.get(partition);
        // A paused container can hold back the rest of a poll, which the position has already passed.
        if (report != null && !consumer.paused().contains(partition) && consumer.position(partition) >= report.end()) {
          reports.remove(partition);
          if (!passMarkers(partition.partition(), report.logId(), consumer.position(partition))
              || queries.execRows("report_progress", report.time(), source.group, source.topic, partition.partition(),
                  report.logId(), cursors.get().get(partition.partition()).offset()) == 0) {
            // An idle partition has no next record that would be fenced.
            resume(consumer, partition);
          }
        }
      }
    } catch (DataAccessException e) {
      log.warn("Progress report failed. Keys are retained until one succeeds: {}", e.getMessage());
    }
  }

  /**
   * Advances the offset over transaction markers and aborted records. Otherwise it would be out of range once retention
   * has deleted them. Returns false if the update is fenced.
   */
  private boolean passMarkers(int partition, String logId, long position) {
    long previous = cursors.get().get(partition).offset();
    long last = position - 1;
    if (last <= previous) {
      return true;
    }
    if (queries.execRows("advance_offset", last, source.group, source.topic, partition, logId, previous) == 0) {
      return false;
    }
    cursors.get().put(partition, new Cursor(last, last, logId, position));
    return true;
  }

  @Override
  public ConsumerRecord<Object, Object> intercept(
      ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
    return record;
  }

  @Scheduled(fixedDelayString = "${ledger.interval}")
  void clean() {
    queries.exec("clean_inbox");
  }
}
