CREATE TABLE "Billing_OutboxData" (
  "MessageId" varchar(200) PRIMARY KEY, "Dispatched" boolean NOT NULL, "DispatchedAt" timestamp,
  "PersistenceVersion" varchar(23), "Operations" jsonb NOT NULL);
CREATE INDEX ON "Billing_OutboxData" ("DispatchedAt");
CREATE INDEX ON "Billing_OutboxData" ("Dispatched");
