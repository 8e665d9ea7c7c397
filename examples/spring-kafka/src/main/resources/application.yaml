ledger:
  topic: payments
  # Use the interval that the comment on clean_inbox gives, or a shorter one.
  interval: 36s

spring:
  kafka:
    consumer:
      group-id: ledger
      auto-offset-reset: none
      isolation-level: read_committed
      # The inbox cleanup reads from the group's offsets, and must not move them.
      enable-auto-commit: false
      # Bytes always deserialize, so a malformed record reaches the error handler unchanged.
      key-deserializer: org.apache.kafka.common.serialization.ByteArrayDeserializer
      value-deserializer: org.apache.kafka.common.serialization.ByteArrayDeserializer
    producer:
      key-serializer: org.apache.kafka.common.serialization.ByteArraySerializer
      value-serializer: org.apache.kafka.common.serialization.ByteArraySerializer

logging:
  level:
    org.apache.kafka: warn
