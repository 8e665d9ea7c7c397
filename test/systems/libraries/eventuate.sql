CREATE TABLE received_messages (
  consumer_id varchar(255), message_id varchar(255), creation_time bigint, published smallint,
  PRIMARY KEY (consumer_id, message_id));
