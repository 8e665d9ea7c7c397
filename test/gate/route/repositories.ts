// Small services in each format, for the tests that edit one line of them.
import type { Files } from '../laws/pull-request.ts';

const profile = (from: string, window: string, more = ''): Files => ({
  'services/billing.yaml': `database: postgres\ndesign: inbox-table\nthroughput: 50/s\nwindow: ${window}\nfrom: ${from}\n${more}`,
});

const sqs: Files = {
  ...profile('../infra#billing', '15 d'),
  'infra/main.tf': `
resource "aws_sqs_queue" "billing" {
  name                       = "\${terraform.workspace}-billing"
  visibility_timeout_seconds = 360
  delay_seconds              = var.delay
  kms_master_key_id          = aws_kms_key.queues.arn
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dead.arn, maxReceiveCount = 5 })
  tags                       = { team = "payments" }
}
resource "aws_sqs_queue" "dead" {
  name                      = "billing-dead"
  message_retention_seconds = 1209600
}
resource "aws_sqs_queue" "shipping" {
  name             = "shipping"
  max_message_size = 2048
}
resource "aws_kms_key" "queues" { is_enabled = true }
resource "aws_sns_topic" "orders" { name = "orders" }
resource "aws_sns_topic_subscription" "billing" {
  topic_arn            = aws_sns_topic.orders.arn
  protocol             = "sqs"
  endpoint             = aws_sqs_queue.billing.arn
  raw_message_delivery = true
  filter_policy = jsonencode({
    type   = [{ prefix = "order.created" }]
    region = [{ anything-but = ["a", "b"] }]
    total  = [{ numeric = [">", 100] }]
  })
}
resource "aws_sns_topic_subscription" "shipping" {
  topic_arn            = aws_sns_topic.orders.arn
  protocol             = "sqs"
  endpoint             = aws_sqs_queue.shipping.arn
  raw_message_delivery = false
}
resource "aws_lambda_function" "worker" {
  function_name                  = "worker"
  role                           = aws_iam_role.worker.arn
  runtime                        = "nodejs20.x"
  memory_size                    = 256
  timeout                        = 30
  reserved_concurrent_executions = 10
  environment {
    variables = { LOG_LEVEL = "info", TABLE = aws_dynamodb_table.billing.name, TOKEN = "hunter2" }
  }
}
resource "aws_lambda_event_source_mapping" "worker" {
  event_source_arn        = aws_sqs_queue.billing.arn
  function_name           = aws_lambda_function.worker.arn
  function_response_types = ["ReportBatchItemFailures"]
}
resource "aws_iam_role" "worker" { name = "worker" }
resource "aws_iam_role_policy_attachment" "worker" {
  role       = aws_iam_role.worker.name
  policy_arn = "arn:aws:iam::aws:policy/service-role/AWSLambdaSQSQueueExecutionRole"
}
resource "aws_iam_role_policy" "worker" {
  role   = aws_iam_role.worker.id
  policy = file("\${path.module}/policy.json")
}
data "aws_iam_policy_document" "read" {
  statement {
    actions   = ["sqs:ReceiveMessage", "sqs:DeleteMessage"]
    resources = [aws_sqs_queue.billing.arn]
  }
}
resource "aws_dynamodb_table" "billing" {
  name          = "billing"
  read_capacity = 5
}
resource "aws_cloudwatch_metric_alarm" "dead" {
  threshold  = 1
  dimensions = { QueueName = aws_sqs_queue.dead.name }
}
variable "delay" {}
`,
  'infra/terraform.tfvars': 'delay = 0\n',
  'infra/policy.json': '{ "Statement": [{ "Effect": "Allow", "Action": "kms:Decrypt" }] }\n',
};

const registry: Files = {
  ...profile('../infra', '15 d'),
  'infra/main.tf': `
module "billing" {
  source                     = "terraform-aws-modules/sqs/aws"
  name                       = "billing"
  visibility_timeout_seconds = 360
  create_dlq                 = true
}
module "worker" {
  source        = "terraform-aws-modules/lambda/aws"
  function_name = "worker"
  timeout       = 30
  event_source_mapping = {
    sqs = { event_source_arn = module.billing.queue_arn, function_response_types = ["ReportBatchItemFailures"] }
  }
}
`,
};

const remoteModule: Files = {
  ...profile('../infra', '7 d', 'source: sqs\n'),
  'infra/main.tf': `module "service" {
  source = "git::https://example.invalid/house.git//service?ref=v1"
  port   = 8080
  queues = [{ name = "billing", message_retention_seconds = 345600 }]
  tags   = { team = "payments" }
}
`,
};

const serviceBus: Files = {
  ...profile('[../infra#billing, ../app]', '15 d'),
  'app/host.json': `{
  "functionTimeout": "00:30:00",
  "logging": { "logLevel": { "default": "Information" } },
  "extensions": {
    "serviceBus": {
      "maxAutoLockRenewalDuration": "00:40:00"
    }
  }
}
`,
  'infra/main.tf': `
resource "azurerm_servicebus_topic" "orders" { name = "orders" }
resource "azurerm_servicebus_subscription" "billing" {
  name               = "worker"
  topic_id           = azurerm_servicebus_topic.orders.id
  lock_duration      = "PT5M"
  max_delivery_count = 8
  status             = "Active"
}
resource "azurerm_servicebus_subscription_rule" "billing" {
  subscription_id = azurerm_servicebus_subscription.billing.id
  sql_filter      = "kind = 'paid'"
}
resource "azurerm_servicebus_topic" "returns" { name = "returns" }
resource "azurerm_servicebus_subscription" "refunds" {
  name     = "worker"
  topic_id = azurerm_servicebus_topic.returns.id
}
resource "azurerm_servicebus_subscription_rule" "refunds" {
  subscription_id = azurerm_servicebus_subscription.refunds.id
  sql_filter      = "kind = 'returned'"
}
resource "azurerm_linux_function_app" "app" {
  app_settings = {
    AzureFunctionsJobHost__extensions__serviceBus__maxAutoLockRenewalDuration = "00:45:00"
  }
}
resource "azurerm_storage_account" "app" { account_tier = "Standard" }
`,
};

const pubsub: Files = {
  ...profile('../infra#billing', '15 d'),
  'infra/main.tf': `
resource "google_pubsub_topic" "orders" { name = "orders" }
resource "google_pubsub_topic" "dead" { name = "dead" }
resource "google_pubsub_subscription" "dead" {
  name  = "dead"
  topic = google_pubsub_topic.dead.id
}
resource "google_pubsub_subscription" "billing" {
  name                 = "billing"
  topic                = google_pubsub_topic.orders.id
  ack_deadline_seconds = 300
  dead_letter_policy {
    dead_letter_topic     = google_pubsub_topic.dead.id
    max_delivery_attempts = 10
  }
}
resource "google_pubsub_topic_iam_member" "forward" { topic = google_pubsub_topic.dead.id }
`,
};

const spring: Files = {
  ...profile('[../app, ../deploy]', '7 d'),
  'app/application.yml': `server:
  port: 8080
greeting: hello
logging.level.org.springframework.amqp: info
app.dedup.keep: 7d
spring:
  rabbitmq:
    virtual-host: shop
    listener:
      simple:
        default-requeue-rejected: false
        retry:
          enabled: true
          max-attempts: 5
`,
  'app/application-dev.yml': 'spring.rabbitmq.virtual-host: local\n',
  'deploy/app.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: app, labels: { version: one } }
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: app
          image: shop/app:1.0
          resources: { limits: { memory: 1Gi } }
          env:
            - { name: SPRING_RABBITMQ_HOST, value: rabbit }
            - { name: LOG_LEVEL, value: info }
`,
};

const strimzi: Files = {
  ...profile('[../deploy#orders, ../app]', '30 d'),
  'app/consumer.properties':
    'bootstrap.servers=kafka:9092\ngroup.id=billing\nenable.auto.commit=false\nauto.offset.reset=earliest\nmax.poll.records=100\n',
  'deploy/topics.yaml': `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: orders
  labels: { strimzi.io/cluster: main, team: payments }
spec:
  partitions: 6
  replicas: 3
  config: { retention.ms: 604800000, max.message.bytes: 1048576 }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: { name: clicks }
spec:
  partitions: 2
  config: { retention.ms: 86400000, compression.type: lz4 }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: { name: billing }
spec:
  authorization:
    acls:
      - resource: { type: topic, name: orders }
        operations: [Read, Describe]
`,
};

const sam: Files = {
  ...profile('../infra', '15 d'),
  'infra/template.yaml': `Parameters:
  Stage: { Type: String }
  Suffix: { Type: String, Default: billing }
Resources:
  Billing:
    Type: AWS::SQS::Queue
    DeletionPolicy: Retain
    Properties:
      QueueName: !Sub '\${Stage}-shop-\${Suffix}'
      VisibilityTimeout: 360
      RedrivePolicy: { deadLetterTargetArn: !GetAtt Dead.Arn, maxReceiveCount: 5 }
  Dead:
    Type: AWS::SQS::Queue
    Properties: { MessageRetentionPeriod: 1209600 }
  Rule:
    Type: AWS::Events::Rule
    Properties:
      State: ENABLED
      Targets: [{ Id: billing, Arn: !GetAtt Billing.Arn }]
  Worker:
    Type: AWS::Serverless::Function
    Properties:
      Description: Bills orders
      Timeout: 30
      Events:
        Queue:
          Type: SQS
          Properties:
            Queue: !GetAtt Billing.Arn
            FunctionResponseTypes: [ReportBatchItemFailures]
            FilterCriteria:
              Filters:
                - Pattern: '{"body": {"type": [{"prefix": "order.created"}], "paid": [true]}}'
  Report:
    Type: AWS::Serverless::Function
    Properties: { Timeout: 12 }
  Bucket:
    Type: AWS::S3::Bucket
    Properties: { BucketName: reports }
`,
};

const serverless: Files = {
  ...profile('../infra', '15 d'),
  'infra/serverless.yml': `service: billing
custom: { concurrency: 10, site: one }
provider:
  name: aws
  iam:
    role:
      statements:
        - { Effect: Allow, Action: 'sqs:*', Resource: !GetAtt Billing.Arn }
functions:
  worker:
    timeout: 30
    reservedConcurrency: \${self:custom.concurrency}
    events:
      - sqs: { arn: !GetAtt Billing.Arn, functionResponseType: ReportBatchItemFailures }
  api:
    timeout: 12
resources:
  Resources:
    Billing:
      Type: AWS::SQS::Queue
      Properties:
        QueueName: \${env:STAGE}-billing
        VisibilityTimeout: 360
`,
};

const arm: Files = {
  ...profile('../infra#billing', '15 d'),
  'infra/main.json': `{
  "parameters": { "ns": { "type": "string" } },
  "resources": [
    {
      "type": "Microsoft.ServiceBus/namespaces/topics/subscriptions",
      "name": "[format('{0}/{1}/{2}', parameters('ns'), 'orders', 'billing')]",
      "properties": { "lockDuration": "PT5M", "maxDeliveryCount": 8, "status": "Active" }
    },
    {
      "type": "Microsoft.ServiceBus/namespaces/topics/subscriptions/rules",
      "name": "[format('{0}/{1}/{2}/paid', parameters('ns'), 'orders', 'billing')]",
      "properties": { "sqlFilter": { "sqlExpression": "paid = 1" } }
    },
    { "type": "Microsoft.Storage/storageAccounts", "name": "billing", "kind": "StorageV2" }
  ]
}
`,
};

const rabbitmq: Files = {
  ...profile('../broker#billing', '7 d'),
  'broker/definitions.json': JSON.stringify({
    rabbit_version: '4.2.5',
    users: [{ name: 'billing', tags: ['none'] }],
    permissions: [{ user: 'billing', vhost: '/', read: '.*' }],
    queues: [
      { name: 'billing', vhost: '/', durable: true, arguments: { 'x-max-priority': 5 } },
      { name: 'shipping', vhost: '/', durable: true, arguments: { 'x-max-priority': 7 } },
    ],
    exchanges: [{ name: 'orders', vhost: '/', type: 'topic', internal: false }],
    bindings: [
      { source: 'orders', vhost: '/', destination: 'billing', destination_type: 'queue', routing_key: 'order.paid' },
    ],
  }),
};

const compose: Files = {
  ...profile('../deploy/compose.yaml', '30 d'),
  'deploy/compose.yaml': `services:
  billing:
    image: shop/billing:1
    stop_grace_period: 60s
    environment:
      - KAFKA_BOOTSTRAP_SERVERS=kafka:9092
      - KAFKA_GROUP_ID=billing
      - KAFKA_ENABLE_AUTO_COMMIT=false
      - LOG_LEVEL=info
  web:
    image: nginx
    ports: ['80:80']
`,
};

export const repositories = {
  sqs,
  registry,
  remoteModule,
  serviceBus,
  pubsub,
  spring,
  strimzi,
  sam,
  serverless,
  arm,
  rabbitmq,
  compose,
};
