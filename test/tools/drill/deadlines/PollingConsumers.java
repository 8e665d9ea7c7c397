import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs one stock Kafka consumer for each line of standard input, and prints a line of JSON when it is done.
 *
 * Argument: BROKER. A line is "TOPIC COMMIT ON_REJECTION MAX_RECORDS INTERVAL_MS WORK_MS BACKLOG POLLS".
 * A consumer is done when it has committed the backlog, or receives more records after POLLS polls.
 */
public class PollingConsumers {
  public static void main(String[] args) {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      System.exit(1);
    });
    System.out.println("ready");
    for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
      new Thread(new Member(args[0], input.nextLine().split(" "))).start();
    }
    System.exit(0);
  }

  static class Member implements Runnable {
    final TopicPartition partition;
    final String commit;
    final boolean abandonsPoll;
    final int workMs, backlog, mostPolls;
    final KafkaConsumer<String, String> consumer;
    final List<List<Long>> polls = new ArrayList<>();
    int rejected;

    Member(String broker, String[] fields) {
      partition = new TopicPartition(fields[0], 0);
      commit = fields[1];
      abandonsPoll = fields[2].equals("abandon");
      workMs = Integer.parseInt(fields[5]);
      backlog = Integer.parseInt(fields[6]);
      mostPolls = Integer.parseInt(fields[7]);
      Map<String, Object> config = Map.of(
          "bootstrap.servers", broker,
          "group.id", partition.topic(),
          "group.protocol", "classic",
          "auto.offset.reset", "earliest",
          "enable.auto.commit", commit.equals("timer"),
          "enable.metrics.push", false,
          "metric.reporters", "",
          "max.poll.records", fields[3],
          "max.poll.interval.ms", fields[4]);
      consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    public void run() {
      consumer.subscribe(List.of(partition.topic()));
      while (true) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
        if (records.isEmpty() ? isDrained() : polls.size() == mostPolls) break;
        if (!records.isEmpty()) process(records);
      }
      System.out.println("{\"topic\":\"%s\",\"polls\":%s,\"rejected\":%d,\"committed\":%d}"
          .formatted(partition.topic(), polls, rejected, readCommitted()));
      consumer.close();
    }

    void process(ConsumerRecords<String, String> records) {
      List<Long> processed = new ArrayList<>();
      polls.add(processed);
      for (ConsumerRecord<String, String> record : records) {
        work();
        processed.add(record.offset());
        if (!commit.equals("each")) continue;
        Map<TopicPartition, OffsetAndMetadata> next = Map.of(partition, new OffsetAndMetadata(record.offset() + 1));
        if (!isAccepted(() -> consumer.commitSync(next)) && abandonsPoll) return;
      }
      if (commit.equals("fetch")) isAccepted(consumer::commitSync);
    }

    void work() {
      try {
        Thread.sleep(workMs);
      } catch (InterruptedException error) {
        throw new IllegalStateException(error);
      }
    }

    boolean isAccepted(Runnable commitOffsets) {
      try {
        commitOffsets.run();
        return true;
      } catch (CommitFailedException error) {
        rejected++;
        return false;
      }
    }

    boolean isDrained() {
      return !consumer.assignment().isEmpty() && readCommitted() == backlog;
    }

    long readCommitted() {
      OffsetAndMetadata committed = consumer.committed(Set.of(partition)).get(partition);
      return committed == null ? 0 : committed.offset();
    }
  }
}
