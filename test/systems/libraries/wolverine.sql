CREATE TABLE wolverine_incoming_envelopes (
  id uuid PRIMARY KEY, status varchar(50), owner_id int, execution_time timestamptz, attempts int, body bytea,
  message_type varchar(250), received_at varchar(250), keep_until timestamptz);
