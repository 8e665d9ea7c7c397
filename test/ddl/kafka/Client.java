import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** The stock clients, driven by lines of "COMMAND TOPIC PARTITION ARGUMENT...". Each gets a line of "ok ..." or "error ...". */
public class Client {
  static Map<String, Object> config;
  static Admin admin;
  static final Map<String, Consumer<String, String>> consumers = new HashMap<>();
  /** By topic, the producer whose transaction is still open. */
  static final Map<String, Producer<String, String>> unfinished = new HashMap<>();

  public static void main(String[] args) {
    config = Map.of("bootstrap.servers", args[0]);
    admin = Admin.create(config);
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      var words = List.of(input.nextLine().split(" "));
      var partition = new TopicPartition(words.get(1), Integer.parseInt(words.get(2)));
      try {
        System.out.println("ok " + run(words.get(0), partition, words.subList(3, words.size())));
      } catch (Exception error) {
        System.out.println("error " + error.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }

  static Object run(String command, TopicPartition partition, List<String> args) throws Exception {
    var topic = partition.topic();
    switch (command) {
      case "create": return admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).topicId(topic).get();
      case "delete": return admin.deleteTopics(List.of(topic)).all().get();
      case "grow": return admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partition.partition() + 1))).all().get();
      case "id": return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).topicId();
      case "range": return offset(partition, OffsetSpec.earliest()) + " " + offset(partition, OffsetSpec.latest());
      case "at": return offset(partition, OffsetSpec.forTimestamp(Long.parseLong(args.get(0))));
      case "truncate": return admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(Long.parseLong(args.get(0))))).all().get();
      case "rewind": return admin.alterConsumerGroupOffsets(args.get(0), Map.of(partition, new OffsetAndMetadata(Long.parseLong(args.get(1))))).all().get();
      case "send": send(partition, args.get(0), Long.parseLong(args.get(1)), args.subList(2, args.size())); break;
      case "open": consumers.put(args.get(0), open(partition, args.subList(1, args.size()))); break;
      case "seek": consumers.get(args.get(0)).seek(partition, Long.parseLong(args.get(1))); break;
      case "Admin.listOffsets": return offset(partition, OffsetSpec.latest());
      case "consumer.endOffsets": return consumers.get(args.get(0)).endOffsets(List.of(partition)).get(partition);
      case "position": return consumers.get(args.get(0)).position(partition);
      case "finish": try (var producer = unfinished.remove(topic)) { producer.commitTransaction(); } break;
      case "poll": return poll(consumers.get(args.get(0)), partition, unfinished.containsKey(topic));
      case "pollOnce": return pollOnce(consumers.get(args.get(0)));
      case "commit": consumers.get(args.get(0)).commitSync(); break;
      case "close": consumers.remove(args.get(0)).close(); break;
      default: throw new IllegalArgumentException(command);
    }
    return "";
  }

  static long offset(TopicPartition partition, OffsetSpec spec) throws Exception {
    return admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
  }

  static void send(TopicPartition partition, String mode, long time, List<String> keys) throws Exception {
    var settings = new HashMap<>(config);
    var isTransaction = !mode.equals("plain");
    if (isTransaction) settings.put("transactional.id", partition.topic());
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    if (isTransaction) {
      producer.initTransactions();
      producer.beginTransaction();
    }
    var sends = keys.stream().map(key -> producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), time, key, key))).toList();
    for (var send : sends) send.get();
    if (mode.equals("abort")) producer.abortTransaction();
    if (mode.equals("commit")) producer.commitTransaction();
    if (mode.equals("open")) unfinished.put(partition.topic(), producer);
    else producer.close();
  }

  static Consumer<String, String> open(TopicPartition partition, List<String> pairs) {
    var settings = new HashMap<>(config);
    settings.putAll(Map.of("fetch.max.wait.ms", "20", "enable.auto.commit", "false", "allow.auto.create.topics", "false"));
    for (var pair : pairs) settings.put(pair.split("=")[0], pair.split("=")[1]);
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.assign(List.of(partition));
    return consumer;
  }

  /** The next max.poll.records records. The client keeps the rest of its fetch in a buffer. */
  static String pollOnce(Consumer<String, String> consumer) {
    var records = new StringJoiner(" ");
    while (records.length() == 0) {
      for (var record : consumer.poll(Duration.ofMillis(50))) records.add(record.offset() + ":" + record.value());
    }
    return records.toString();
  }

  /** Everything up to the end of the partition or an open transaction, as "offset:key". */
  static String poll(Consumer<String, String> consumer, TopicPartition partition, boolean isBlocked) throws Exception {
    var records = new StringJoiner(" ");
    var end = isBlocked ? consumer.endOffsets(List.of(partition)).get(partition) : offset(partition, OffsetSpec.latest());
    while (consumer.position(partition) < end) {
      for (var record : consumer.poll(Duration.ofMillis(50))) records.add(record.offset() + ":" + record.value());
    }
    return records.toString();
  }
}
