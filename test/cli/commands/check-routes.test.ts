// Pull requests that change how a message gets to its queue, or from there to a dead-letter queue.
import { describe, expect, it } from 'vitest';
import { edit, type Files, review } from '../../gate/laws/pull-request.ts';
import { formats, type Policy, type Topology } from '../../tools/settings/topologies.ts';
import { runWith, writeResource } from '../../tools/settings/write-files.ts';
import { sampleCases } from '../../sample-cases.ts';

const profile = 'services/billing.yaml';
const service = 'database: postgres\ndesign: inbox-table\nthroughput: 50/s\nwindow: 15 d\nfrom: ../infra#billing\n';
const add = (files: Files, name: string, text: string): Files => ({ ...files, [name]: (files[name] ?? '') + text });
const day = 86_400_000;

describe.each(sampleCases(formats, 3))('RabbitMQ in %s', (_format, write) => {
  const quorum = { 'x-queue-type': 'quorum' };
  const limits = { 'delivery-limit': 3, 'dead-letter-strategy': 'at-least-once', overflow: 'reject-publish' };
  const house: Policy = {
    pattern: '^billing$',
    priority: 1,
    definition: { 'dead-letter-exchange': 'failed', ...limits },
  };
  const [feed, toDeadLetters] = [
    ['events', 'billing', 'order.*'] as const,
    ['failed', 'billing.dlq', 'order.#'] as const,
  ];
  const base = {
    queues: { billing: { arguments: quorum }, 'billing.dlq': { arguments: quorum }, shipping: {} },
    exchanges: { events: { type: 'topic' }, failed: { type: 'topic' } },
    bindings: [feed, toDeadLetters],
    policies: { house },
  } satisfies Topology;
  const files = (change: Partial<Topology> = {}): Files => ({ [profile]: service, ...write({ ...base, ...change }) });
  const queue = (name: string, own: Topology['queues'][string]) => ({ queues: { ...base.queues, [name]: own } });
  const deadLetters = (own: object) => queue('billing.dlq', { arguments: { ...quorum, ...own } });
  const policy = (name: string, own: Partial<Policy>) => ({ policies: { house, [name]: { ...house, ...own } } });
  const define = (own: object) => policy('house', { definition: { ...house.definition, ...own } });

  it.each<[string, Partial<Topology>, RegExp]>([
    ['a policy without its exchange', policy('house', { definition: limits }), /keep failing are dropped/],
    [
      'a pattern that no longer matches',
      policy('house', { pattern: '^bill$' }),
      /dropped|no longer have a dead-letter/,
    ],
    ['a policy for another type of queue', policy('house', { applyTo: 'classic_queues' }), /dropped|no longer have a/],
    [
      'a policy of higher priority',
      policy('all', { pattern: '.*', priority: 2, definition: { 'consumer-timeout': day } }),
      /dropped/,
    ],
    [
      'a rival of equal priority',
      policy('all', { pattern: '.*', definition: { 'delivery-limit': 9 } }),
      /cannot be checked/,
    ],
    ['a misspelled exchange', define({ 'dead-letter-exchange': 'faild' }), /no longer have a dead-letter queue/],
    ['a key that nothing is bound with', define({ 'dead-letter-routing-key': 'billing' }), /dropped/],
    ['at-most-once dead-lettering', define({ 'dead-letter-strategy': 'at-most-once' }), /moved at most once/],
    ['an expiry of an hour', define({ expires: 3_600_000 }), /delete a queue/],
    ['a deleted binding of the dead letters', { bindings: [feed] }, /dropped/],
    ['a binding that their keys miss', { bindings: [feed, ['failed', 'billing.dlq', 'order']] }, /dropped/],
    [
      'a key that the dead letters lack',
      { bindings: [feed, ['events', 'billing', 'refund'], toDeadLetters] },
      /dropped/,
    ],
    ['a direct exchange with a pattern', { exchanges: { ...base.exchanges, failed: { type: 'direct' } } }, /dropped/],
    ['a narrower binding', { bindings: [['events', 'billing', 'order.paid'], toDeadLetters] }, /no longer match/],
    [
      'a direct exchange before the queue',
      { exchanges: { ...base.exchanges, events: { type: 'direct' } } },
      /no longer match/,
    ],
    [
      'dead letters of only some keys',
      { bindings: [feed, ['failed', 'billing.dlq', 'order.paid']] },
      /some routing keys/,
    ],
    ['a queue without a binding', { bindings: [toDeadLetters] }, /delivers to the queue any more/],
    ['a classic queue', queue('billing', { arguments: { 'x-queue-type': 'classic' } }), /keep failing are dropped/],
    [
      'a classic queue with its own dead-letter exchange',
      queue('billing', { arguments: { 'x-queue-type': 'classic', 'x-dead-letter-exchange': 'failed' } }),
      /no longer a quorum queue/,
    ],
    ['a transient dead-letter queue', queue('billing.dlq', { durable: false }), /delete a queue/],
    ['one that is deleted automatically', queue('billing.dlq', { autoDelete: true }), /delete a queue/],
    ['one that expires', deadLetters({ 'x-expires': 30 * day }), /delete a queue/],
    ['dead letters that last a minute', deadLetters({ 'x-message-ttl': 60_000 }), /retention falls to 1 min/],
    ['dead letters that outlast the window', deadLetters({ 'x-message-ttl': 30 * day }), /no longer covered/],
    ['a limit on them', deadLetters({ 'x-max-length': 1000 }), /dead letters can be lost/],
    [
      'an operator policy that limits them',
      policy('cap', { pattern: 'dlq', isOperators: true, definition: { 'max-length-bytes': 9000 } }),
      /can be lost/,
    ],
  ])('fails %s, and names the edited file', async (_name, change, message) => {
    const [before, after] = [files(), files(change)];
    const { code, comment, fixes } = await review(before, after);
    expect({ code, comment }).toEqual({ code: 1, comment: expect.stringMatching(message) });
    const edited = Object.keys(after).find((name) => after[name] !== before[name]);
    expect(fixes).toEqual([expect.stringContaining(edited ?? 'no edit')]);
  });

  it.each<[string, Partial<Topology>]>([
    ['another queue', queue('audit', { durable: false })],
    [
      'a policy of lower priority',
      policy('all', { pattern: 'ing$', priority: 0, definition: { 'consumer-timeout': day } }),
    ],
    [
      'a policy for another queue',
      policy('ship', { pattern: '^shipping$', priority: 9, definition: { 'message-ttl': 1 } }),
    ],
    [
      'a policy for exchanges',
      policy('all', { pattern: '.*', priority: 9, applyTo: 'exchanges', definition: { a: 1 } }),
    ],
    ['a wider binding', { bindings: [['events', 'billing', 'order.#'], toDeadLetters] }],
    ['a wider binding of the dead letters', { bindings: [feed, ['failed', 'billing.dlq', '#']] }],
    ['a fanout exchange for them', { exchanges: { ...base.exchanges, failed: { type: 'fanout' } } }],
  ])('has no comment on %s', async (_name, change) => {
    expect(await review(files(), files(change))).toMatchObject({ code: 0, comment: '' });
  });

  it.each<[string, Partial<Topology>]>([
    ['a further key', { bindings: [feed, ['events', 'billing', 'order.paid.late'], toDeadLetters] }],
    [
      'a second exchange on their way',
      {
        exchanges: { ...base.exchanges, next: { type: 'fanout' } },
        bindings: [feed, ['failed', 'next', '#'], ['next', 'billing.dlq', '']],
      },
    ],
    [
      'an alternate exchange',
      {
        exchanges: {
          events: { type: 'topic' },
          failed: { type: 'direct', arguments: { 'alternate-exchange': 'rest' } },
          rest: { type: 'fanout' },
        },
        bindings: [feed, ['rest', 'billing.dlq', '']],
      },
    ],
    ['the default exchange', define({ 'dead-letter-exchange': '', 'dead-letter-routing-key': 'billing.dlq' })],
    ['dead letters that last a week', deadLetters({ 'x-message-ttl': 7 * day })],
    [
      'a limit at which they wait in their source',
      deadLetters({ 'x-max-length': 1000, 'x-overflow': 'reject-publish' }),
    ],
    ['an expiry of 30 days', define({ expires: 30 * day })],
  ])('passes %s', async (_name, change) => {
    expect((await review(files(), files(change))).code).toBe(0);
  });

  it('fails a lower limit under an old warning, and passes a higher one', async () => {
    const [low, high] = [files(deadLetters({ 'x-max-length': 10 })), files(deadLetters({ 'x-max-length': 1000 }))];
    expect(await review(high, low)).toMatchObject({
      code: 1,
      comment: expect.stringContaining('from 1,000 msg to 10 msg'),
    });
    expect((await review(low, high)).code).toBe(0);
  });

  it('shows a binding to a renamed exchange', async () => {
    const renamed = files({
      exchanges: { news: { type: 'topic' }, failed: { type: 'topic' } },
      bindings: [['news', 'billing', 'order.*'], toDeadLetters],
    });
    expect(await review(files(), renamed)).toMatchObject({
      code: 0,
      comment: expect.stringMatching(/Not judged: the RabbitMQ binding .* was edited/),
    });
  });

  it('pairs the queue with the applications that name it', async () => {
    const deploy = (name: string, own: string, mode = 'auto'): Files => ({
      [`infra/${name}.yaml`]: `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\nspec:\n  containers:\n    - env:\n        - { name: APP_QUEUE, value: ${own} }\n        - { name: SPRING_RABBITMQ_LISTENER_SIMPLE_ACKNOWLEDGEMODE, value: ${mode} }\n`,
    });
    const both = { ...files(), ...deploy('payer', 'billing'), ...deploy('packer', 'shipping') };
    const other = await review(both, { ...both, ...deploy('packer', 'shipping', 'none') });
    expect(other).toMatchObject({
      code: 0,
      comment: '',
      json: { profiles: [{ gated: { consumer: 'Spring AMQP listener payer' } }] },
    });
    expect((await review(both, { ...both, ...deploy('payer', 'billing', 'none') })).code).toBe(1);
    const shared = await review(both, { ...both, ...deploy('packer', 'billing') });
    expect(shared.comment).toMatch(/a consumer that shares the queue \(infra\/packer.yaml:7\)/);
    const named = edit({ ...both, ...deploy('packer', 'shipping', 'none') }, profile, '#billing', '#billing+packer');
    expect((await review(named, named)).code).toBe(1);
  });

  it('takes each ConfigMap for its own application, with the variables of its workload', async () => {
    const deploy = (name: string, prefetch: number, variables = ''): Files => ({
      [`infra/prod/${name}/app.yaml`]: `apiVersion: v1
kind: ConfigMap
metadata: { name: ${name}-config }
data:
  application.yaml: |
    spring.rabbitmq.listener.simple: { acknowledge-mode: auto, prefetch: ${prefetch} }
    app.queue: ${name}
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec: { containers: [{ env: [${variables}] }] }
`,
    });
    const both = { ...files(), ...deploy('billing', 20), ...deploy('shipping', 50) };
    const early = '{ name: SPRING_RABBITMQ_LISTENER_SIMPLE_ACKNOWLEDGEMODE, value: none }';
    const { code, json } = await review(both, { ...both, ...deploy('shipping', 50, early) });
    expect([code, json.profiles.map(({ gated }) => gated?.consumer)]).toEqual([
      0,
      ['Spring AMQP listener billing-config'],
    ]);
    expect((await review(both, { ...both, ...deploy('billing', 20, early) })).code).toBe(1);
  });

  it('fails a shorter window until the redrive is stated or the rule accepted', async () => {
    const cut = edit(files(), profile, '15 d', '2 d');
    expect(await review(files(), cut)).toMatchObject({ code: 1, fixes: [expect.stringContaining('state redrive in')] });
    expect((await review(files(), add(cut, profile, 'redrive: 1 d\n'))).code).toBe(0);
    const accept = 'accept: [{ rule: baseline.delay-not-covered, reason: Nobody redrives. }]\n';
    expect((await review(files(), add(cut, profile, accept))).code).toBe(0);
  });

  it.each(['billing', 'billing.dlq', 'shipping'])('gives %s one row', async (name) => {
    const selected = edit(files(), profile, '#billing', `#${name}`);
    const { profiles } = (await review(selected, selected)).json;
    expect(profiles).toMatchObject([
      { passes: true, gated: { source: expect.stringContaining(name.replace(/\..*/, '')) } },
    ]);
  });
});

describe('SNS and SQS', () => {
  const subscription = writeResource(
    'aws_sns_topic_subscription',
    'billing',
    'topic_arn = aws_sns_topic.orders.arn',
    'endpoint = aws_sqs_queue.billing.arn',
    'redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn })',
  );
  const access = writeResource(
    'aws_sqs_queue_policy',
    'billing',
    'queue_url = aws_sqs_queue.billing.id',
    'policy = "{}"',
  );
  const main = 'infra/main.tf';
  const base: Files = {
    [profile]: service,
    [main]: [
      writeResource(
        'aws_sqs_queue',
        'billing',
        'fifo_queue = true',
        'content_based_deduplication = false',
        'visibility_timeout_seconds = 120',
        'redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 3 })',
      ),
      writeResource('aws_sqs_queue', 'dlq', 'message_retention_seconds = 432000'),
      writeResource('aws_sns_topic', 'orders', 'name = "orders.fifo"', 'fifo_topic = true'),
      subscription,
      access,
      writeResource('aws_lambda_function', 'worker', 'timeout = 20'),
      writeResource(
        'aws_lambda_event_source_mapping',
        'm',
        'event_source_arn = aws_sqs_queue.billing.arn',
        'function_name = aws_lambda_function.worker.arn',
        'function_response_types = ["ReportBatchItemFailures"]',
      ),
    ].join(''),
  };
  const byContent = 'content_based_deduplication = true';
  const topics = ['a', 'b', 'c']
    .map((name) => writeResource('aws_sns_topic', name, 'fifo_topic = true', byContent))
    .join('');

  it('ignores topics that no subscription joins to the queue, unless they are named', async () => {
    const { code, comment, json } = await review(base, add(base, main, topics));
    expect({ code, comment, rows: json.profiles.length }).toEqual({ code: 0, comment: '', rows: 1 });
    const named = edit(add(base, main, topics), profile, '#billing', '#billing+a');
    const own = edit(named, main, 'content_based_deduplication = false\n', '');
    expect((await review(base, own)).comment).toContain('identical messages are dropped');
  });

  it.each([
    ['fifo_topic = true', `fifo_topic = true\n${byContent}`, 'identical messages are dropped'],
    [subscription, '', 'delivers to the queue any more'],
    [access, '', 'no longer has an access policy'],
    ['redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn })', '', 'what it cannot deliver'],
    ['function_response_types = ["ReportBatchItemFailures"]', '', 'ignores the failures that the handler returns'],
  ])('fails an edit of %s', async (from, to, message) => {
    const head = edit(base, main, from, to);
    const { code, comment, fixes } = await review(base, head);
    expect({ code, comment, fixes }).toEqual({
      code: 1,
      comment: expect.stringContaining(message),
      fixes: [expect.stringContaining(main)],
    });
    expect((await review(head, base)).code).toBe(0);
  });

  const filter = (types: string, more = ''): Files =>
    edit(base, main, 'endpoint =', `${more}filter_policy = jsonencode({ type = [${types}] })\nendpoint =`);
  const named = (name: string): Files => edit(base, main, 'fifo_queue', `name = "${name}.fifo"\nfifo_queue`);
  const reader = writeResource(
    'aws_lambda_event_source_mapping',
    'n',
    'event_source_arn = aws_sqs_queue.dlq.arn',
    'function_name = "log"',
  );

  it.each<[string, Files, Files]>([
    ['no longer match', base, filter('"a"')],
    ['no longer match', filter('"a", "b"'), filter('"b"')],
    [
      'a filter now deletes',
      base,
      edit(
        base,
        main,
        'function_name =',
        'filter_criteria {\nfilter { pattern = jsonencode({ a = [1] }) }\n}\nfunction_name =',
      ),
    ],
    [
      'the key that AWS manages',
      base,
      edit(base, main, 'fifo_queue', 'kms_master_key_id = "alias/aws/sqs"\nfifo_queue'),
    ],
    ['takes the dead letters', base, add(base, main, reader)],
    [
      'never reaches a dead-letter queue',
      base,
      edit(edit(base, main, 'Count = 3', 'Count = 1000'), main, '= 120', '= 600'),
    ],
  ])('fails with "%s", and passes the way back', async (message, better, worse) => {
    expect(await review(better, worse)).toMatchObject({
      code: 1,
      comment: expect.stringContaining(message),
      fixes: [expect.stringContaining(main)],
    });
    expect((await review(worse, better)).code).toBe(0);
  });

  it('fails a filter on another part of the message, and a new name of the queue', async () => {
    expect((await review(filter('"a"'), filter('"a"', 'filter_policy_scope = "MessageBody"\n'))).code).toBe(1);
    expect((await review(named('a'), named('b'))).comment).toContain('the old one is deleted');
    const kept = add(named('b'), main, writeResource('aws_sqs_queue', 'old', 'name = "a.fifo"'));
    expect((await review(named('a'), kept)).code).toBe(0);
  });

  it('shows raw message delivery, and not a reordered filter', async () => {
    const raw = await review(base, edit(base, main, 'endpoint =', 'raw_message_delivery = true\nendpoint ='));
    expect(raw).toMatchObject({
      code: 0,
      comment: expect.stringMatching(/Not judged: raw_message_delivery \(.*:\d+\) was added/),
    });
    expect(await review(filter('"a", "b"'), filter('"b", "a"'))).toMatchObject({ code: 0, comment: '' });
  });

  it('has no comment on a renamed topic resource', async () => {
    const head = edit(edit(base, main, '"orders"', '"events"'), main, 'topic.orders', 'topic.events');
    expect(await review(base, head)).toMatchObject({ code: 0, comment: '' });
  });

  it('says what it gated, in the words of the files', async () => {
    const { comment, json } = await review(base, edit(base, main, '432000', '518400'));
    expect(json.profiles[0]?.gated).toMatchObject({
      source: 'SQS queue billing',
      consumer: 'Lambda function worker',
      deadLetters: 'dlq',
      read: 6,
      notRead: [],
    });
    expect(comment).toContain(
      'Gated: SQS queue billing, Lambda function worker, dead letters in dlq; base environment; 6 settings read',
    );
    expect(comment).toContain('| dead-letter retention (message_retention_seconds, infra/main.tf:8) | 5 d | 6 d |');
    expect(comment).not.toMatch(/source\.|horizons\./);
    const { text } = await runWith(edit(base, main, '432000', 'var.keep'), 'check services');
    expect(text).toMatch(/Gated .* 5 settings read.*; not read: message_retention_seconds \(infra\/main.tf:8\)/);
  });

  it('prints totals only if the change moves them', async () => {
    const two = add(base, 'services/other.yaml', service);
    const print = async (head: Files): Promise<string> =>
      (
        await runWith(
          { ...head, ...Object.fromEntries(Object.entries(two).map(([name, text]) => [`.base/${name}`, text])) },
          'check services --baseline .base --format markdown',
        )
      ).text;
    expect(await print(edit(two, main, '432000', '518400'))).not.toMatch(/total/i);
    expect(await print(edit(two, profile, '50/s', '90/s'))).toContain('Total load');
  });

  it.each([
    [
      'a subscription resource',
      'Topic: { Type: AWS::SNS::Topic, Properties: { FifoTopic: true } }\n  S: { Type: AWS::SNS::Subscription, Properties: { TopicArn: !Ref Topic, Endpoint: !GetAtt billing.Arn } }',
    ],
    [
      'a list in the topic',
      'Topic: { Type: AWS::SNS::Topic, Properties: { FifoTopic: true, Subscription: [{ Endpoint: !GetAtt billing.Arn }] } }',
    ],
  ])('follows %s in CloudFormation', async (_name, resources) => {
    const other = 'Other: { Type: AWS::SNS::Topic, Properties: { FifoTopic: true, ContentBasedDeduplication: true } }';
    const template = `Resources:\n  billing: { Type: AWS::SQS::Queue, Properties: { FifoQueue: true } }\n  ${resources}\n`;
    const before = { [profile]: service, 'infra/t.yaml': template };
    expect(await review(before, add(before, 'infra/t.yaml', `  ${other}\n`))).toMatchObject({ code: 0, comment: '' });
    const head = edit(before, 'infra/t.yaml', 'FifoTopic: true', 'FifoTopic: true, ContentBasedDeduplication: true');
    expect((await review(before, head)).comment).toContain('identical messages are dropped');
  });
});

describe('a value that gets worse', () => {
  const sqs = (source: number, dead: number, window = '15 d'): Files => ({
    [profile]: service.replace('15 d', window),
    'infra/main.tf':
      writeResource(
        'aws_sqs_queue',
        'billing',
        `message_retention_seconds = ${source * 86_400}`,
        'redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = 3 })',
      ) + writeResource('aws_sqs_queue', 'dlq', `message_retention_seconds = ${dead * 86_400}`),
  });
  const bare = (source: string, window: string): Files => ({
    [profile]: `source: ${source}\ndatabase: postgres\ndesign: inbox-table\nthroughput: 5/s\nwindow: ${window}\n`,
  });

  it.each<[string, Files, Files, number]>([
    ['a shorter retention of dead letters under its warning', sqs(4, 4), sqs(4, 2), 1],
    ['a longer one', sqs(4, 2), sqs(4, 4), 0],
    ['a longer retention of their source, which loses no message earlier', sqs(4, 7), sqs(7, 7), 0],
    ['a shorter window that covers every known delay', sqs(4, 7), sqs(4, 7, '8 d'), 0],
    ['a shorter window on RabbitMQ', bare('rabbitmq', '6 d'), bare('rabbitmq', '3 h'), 1],
    ['one below the longest retention of SQS', bare('sqs', '14 d'), bare('sqs', '7 d'), 1],
    ['one that still covers it', bare('sqs', '30 d'), bare('sqs', '14 d'), 0],
    ['one that covers the retention of a log', bare('kafka', '30 d'), bare('kafka', '8 d'), 0],
  ])('judges %s', async (_name, base, head, code) => {
    expect((await review(base, head)).code).toBe(code);
  });
});

it('gives a consumer one row, which fails with any of its producers', async () => {
  const producer = (id: string): string =>
    `bootstrap.servers=b:9092\nclient.id=${id}\nacks=all\nenable.idempotence=true\n`;
  const base: Files = {
    [profile]: service.replace('#billing', ''),
    'infra/consumer.properties': 'bootstrap.servers=b:9092\ngroup.id=billing\nauto.offset.reset=none\n',
    'infra/a/producer.properties': producer('a'),
    'infra/b/producer.properties': producer('b'),
  };
  expect((await review(base, base)).json.profiles).toMatchObject([{ passes: true }]);
  const { json, fixes } = await review(base, edit(base, 'infra/b/producer.properties', 'acks=all', 'acks=0'));
  expect(json.profiles).toMatchObject([{ passes: false }]);
  expect(fixes).toEqual([expect.stringContaining('infra/b/producer.properties')]);
});

it('gives an application one row if the file of its profile is in another ConfigMap', async () => {
  const write = (name: string, file: string, line: string): Files => ({
    [`infra/${name}.yaml`]: `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata:\n  ${file}: |\n    spring.rabbitmq.listener.simple.${line}\n`,
  });
  const files = {
    [profile]: service.replace('#billing', ''),
    ...write('billing', 'application.properties', 'prefetch=10'),
    ...write('billing-prod', 'application-prod.properties', 'concurrency=4'),
  };
  expect((await review(files, files)).json.profiles.map(({ gated }) => gated?.read)).toEqual([2]);
});
