package example.ledger;

import jakarta.annotation.PostConstruct;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConsumerRecordRecoverer;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Kafka keeps the offsets, and the inbox table removes every duplicate. */
@Component
@Profile("inbox-table")
class InboxListener {
  private final Source source;
  private final Queries queries;
  private final Ledger ledger;
  private final ConsumerFactory<?, ?> consumers;

  InboxListener(Source source, Queries queries, Ledger ledger, ConsumerFactory<?, ?> consumers) {
    this.source = source;
    this.queries = queries;
    this.ledger = ledger;
    this.consumers = consumers;
  }

  @Bean
  static ConsumerRecordRecoverer deadLetters(KafkaTemplate<?, ?> kafka) {
    // With -1 the producer chooses, so the topics need not have the same number of partitions.
    var publisher = new DeadLetterPublishingRecoverer(kafka, (record, error) -> new TopicPartition(record.topic() + "-dlt", -1)) {
      /** Spring's own version drops the cause if the producer rejects the record. */
      @Override
      protected void publish(ProducerRecord<Object, Object> letter, KafkaOperations<Object, Object> template, ConsumerRecord<?, ?> record) {
        template.send(letter).join();
      }
    };
    return (record, error) -> {
      try {
        publisher.accept(record, error);
      } catch (RuntimeException e) {
        if (!(NestedExceptionUtils.getMostSpecificCause(e) instanceof RecordTooLargeException)) {
          throw e;
        }
        // The added headers can take a record over the size limit, and no retry would succeed.
        var reference = "Too large to copy: %s-%d@%d".formatted(record.topic(), record.partition(), record.offset());
        publisher.accept(new ConsumerRecord<>(record.topic(), record.partition(), record.offset(), null,
            reference.getBytes(StandardCharsets.UTF_8)), error);
      }
    };
  }

  @PostConstruct
  void register() {
    queries.exec("register_consumer", source.group, source.topic);
    source.startGroup();
  }

  @KafkaListener(topics = "${ledger.topic}")
  @Transactional
  public void onRecord(ConsumerRecord<byte[], byte[]> record) {
    queries.exec("limit_idle");
    ledger.apply(record.value());
  }

  /** Keys expire by the oldest waiting record, so that they outlast a backlog. */
  @Scheduled(fixedDelayString = "${ledger.interval}")
  public void clean() {
    long consumedUntil = System.currentTimeMillis();
    try (var reader = consumers.createConsumer("-cleanup")) {
      for (var end : source.offsets(OffsetSpec.latest()).entrySet()) {
        consumedUntil = Math.min(consumedUntil, waitingSince(reader, end.getKey(), end.getValue()));
      }
    }
    queries.exec("clean_inbox", Instant.ofEpochMilli(consumedUntil).atOffset(ZoneOffset.UTC));
  }

  private static long waitingSince(Consumer<?, ?> reader, TopicPartition partition, long end) {
    // The reader starts at the group's committed offset without joining the group.
    reader.assign(List.of(partition));
    var deadline = Instant.now().plusSeconds(10);
    while (reader.position(partition) < end) {
      if (Instant.now().isAfter(deadline)) {
        throw new IllegalStateException("Cleanup skipped: an open transaction or a slow broker blocks " + partition);
      }
      var records = reader.poll(Duration.ofSeconds(1)).records(partition);
      if (!records.isEmpty()) {
        return records.get(0).timestamp();
      }
    }
    // Any remaining offsets are transaction markers or aborted records.
    return Long.MAX_VALUE;
  }
}
