CREATE TABLE CAMEL_MESSAGEPROCESSED (
  processorName varchar(255), messageId varchar(100), createdAt timestamp NULL,
  PRIMARY KEY (processorName, messageId));
