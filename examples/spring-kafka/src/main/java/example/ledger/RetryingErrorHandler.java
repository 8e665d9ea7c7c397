package example.ledger;

import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.ConsumerRecordRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.stereotype.Component;
import org.springframework.util.backoff.FixedBackOff;

/** Replaces Spring's default, which skips a record after 10 attempts and so loses messages during an outage. */
@Component
class RetryingErrorHandler extends DefaultErrorHandler {
  private static final Logger log = LoggerFactory.getLogger(RetryingErrorHandler.class);

  RetryingErrorHandler(ConsumerRecordRecoverer deadLetters) {
    super((record, error) -> {
      var poison = PoisonRecordException.findIn(error);
      deadLetters.accept(record, error);
      log.error("Dead-lettered {}-{}@{}: {}", record.topic(), record.partition(), record.offset(), poison.getMessage());
    }, new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS));
    setClassifications(Map.of(PoisonRecordException.class, false), true);
    setRetryListeners((record, error, attempt) -> logger.warn("Attempt %d failed for %s-%d@%d: %s".formatted(
        attempt, record.topic(), record.partition(), record.offset(), NestedExceptionUtils.getRootCause(error))));
  }

  /** Spring would keep polling after an offset out of range, or after a failed seek on assignment. */
  @Override
  public void handleOtherException(
      Exception error, Consumer<?, ?> consumer, MessageListenerContainer container, boolean batch) {
    if (error instanceof RetriableException || error instanceof CommitFailedException) {
      logger.warn(error, "Transient consumer error");
    } else {
      new CommonContainerStoppingErrorHandler().handleOtherException(error, consumer, container, batch);
    }
  }
}
