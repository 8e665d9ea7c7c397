import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs stock Kafka consumers, one per thread, and prints every assignment and every processed record.
 *
 * Arguments: BROKER TOPIC COUNT FETCH MEMBER..., where a member is "group,name,protocol,commit,phase".
 * Standard input takes the commands "stagger" and "stop NAME".
 */
public class GroupMembers {
  static final int AUTO_COMMIT_MS = 10_000;
  static final int SLOW_RECORD_MS = 800;
  static volatile long staggeredAt = 0;
  static volatile String stopped = "";

  public static void main(String[] args) {
    int count = Integer.parseInt(args[2]), fetch = Integer.parseInt(args[3]);
    for (String member : Arrays.copyOfRange(args, 4, args.length)) {
      new Thread(new Member(args[0], args[1], count, fetch, member.split(","))).start();
    }
    for (Scanner input = new Scanner(System.in); input.hasNext(); ) {
      if (input.next().equals("stop")) stopped = input.next();
      else staggeredAt = System.currentTimeMillis();
    }
    System.exit(0);
  }

  static class Member implements Runnable, ConsumerRebalanceListener {
    final String group, name, commit;
    final int count;
    final double phase;
    final KafkaConsumer<String, String> consumer;
    final Map<TopicPartition, Integer> uncommitted = new HashMap<>();
    boolean hasProcessed, hasRebalanced, isStaggered;

    Member(String broker, String topic, int count, int fetch, String[] fields) {
      this.count = count;
      group = fields[0];
      name = fields[1];
      commit = fields[3];
      phase = Double.parseDouble(fields[4]);
      Map<String, Object> config = new HashMap<>(Map.of(
          "bootstrap.servers", broker,
          "group.id", group,
          "auto.offset.reset", "earliest",
          "enable.auto.commit", commit.equals("timer"),
          "enable.metrics.push", false,
          "metric.reporters", "",
          "auto.commit.interval.ms", AUTO_COMMIT_MS,
          "fetch.max.wait.ms", 5000));
      if (fields[2].equals("consumer")) config.put("group.protocol", "consumer");
      if (fields[2].equals("cooperative")) {
        config.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
      }
      if (commit.equals("fetch")) config.put("max.poll.records", fetch);
      consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
      consumer.subscribe(List.of(topic), this);
    }

    public void run() {
      try {
        while (!stopped.equals(name)) poll();
        if (!commit.equals("timer")) consumer.commitSync();
        consumer.close();
      } catch (Exception error) {
        error.printStackTrace();
        System.exit(1);
      }
    }

    void poll() throws InterruptedException {
      if (staggeredAt > 0 && !isStaggered && commit.equals("timer")) {
        // The auto-commit timer restarts at the first poll after it expires, so this pause sets its phase.
        isStaggered = true;
        Thread.sleep(Math.max(0, staggeredAt + (long) ((1.3 + phase) * AUTO_COMMIT_MS) - System.currentTimeMillis()));
      }
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(5));
      for (ConsumerRecord<String, String> record : records) {
        // Slow processing builds a backlog, so that the rebalance starts in the middle of a full batch.
        if (commit.equals("fetch") && !hasRebalanced) Thread.sleep(SLOW_RECORD_MS);
        hasProcessed = true;
        print("record", record.partition() + ":" + record.offset());
        if (commit.startsWith("count")) commitByCount(record);
      }
      if (commit.equals("fetch") && !records.isEmpty()) consumer.commitSync();
    }

    void commitByCount(ConsumerRecord<String, String> record) {
      TopicPartition partition = new TopicPartition(record.topic(), record.partition());
      if (uncommitted.merge(partition, 1, Integer::sum) < count) return;
      try {
        consumer.commitSync(Map.of(partition, new OffsetAndMetadata(record.offset() + 1)));
        uncommitted.put(partition, 0);
      } catch (RebalanceInProgressException retriedWithTheNextRecord) {
        // Cooperative members keep receiving records during a rebalance, but cannot commit.
      }
    }

    public void onPartitionsAssigned(Collection<TopicPartition> added) {
      hasRebalanced = hasProcessed;
      int index = 0;
      int owned = consumer.assignment().size();
      // Partitions start at evenly spaced points of the commit cycle, as in a consumer that has run for a long time.
      for (TopicPartition partition : hasProcessed ? added : consumer.assignment()) {
        uncommitted.put(partition, hasProcessed ? 0 : (int) ((index++ + phase) * count / owned));
      }
      print("assigned", owned);
    }

    public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
      if (commit.equals("count-and-revoke") && hasProcessed) consumer.commitSync();
      print("revoked", consumer.assignment().size() - revoked.size());
    }

    void print(String event, Object value) {
      System.out.println(event + " " + group + " " + name + " " + value);
    }
  }
}
