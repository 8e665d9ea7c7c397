CREATE TABLE Inbox (
  CommandId varchar(256), CommandType varchar(256), CommandBody text, Timestamp timestamptz,
  ContextKey varchar(256), CausationId varchar(256), PRIMARY KEY (CommandId, ContextKey));
