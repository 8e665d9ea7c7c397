// A call of a registry module gives the same plan and the same verdict as the resources that it creates.
import { describe, expect, it } from 'vitest';
import { writeCall, writeMapping, writeProfile } from '../../tools/settings/terraform-files.ts';
import { writeResource } from '../../tools/settings/write-files.ts';
import { edit, type Files, review } from './pull-request.ts';

interface Service {
  readonly visibility?: number | undefined;
  readonly retention?: number;
  readonly isFifo?: boolean;
  readonly hasDlq: boolean;
  readonly dlqRetention?: number | undefined;
  readonly receives?: number | undefined;
  readonly timeout?: number | undefined;
  readonly mapping: readonly string[];
}

const assign = (values: Readonly<Record<string, number | boolean | undefined>>): readonly string[] =>
  Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : `${key} = ${value}`));

const listQueueLines = ({ visibility, retention, isFifo }: Service): readonly string[] =>
  assign({ visibility_timeout_seconds: visibility, message_retention_seconds: retention, fifo_queue: isFifo });

function writePlainQueue(service: Service): string {
  const { hasDlq, retention, dlqRetention = retention, receives = 5, isFifo } = service;
  if (!hasDlq) return writeResource('aws_sqs_queue', 'billing', ...listQueueLines(service));
  const policy = `redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dlq.arn, maxReceiveCount = ${receives} })`;
  return (
    writeResource('aws_sqs_queue', 'billing', ...listQueueLines(service), policy) +
    writeResource('aws_sqs_queue', 'dlq', ...assign({ message_retention_seconds: dlqRetention, fifo_queue: isFifo }))
  );
}

const callQueue = (service: Service): string =>
  writeCall(
    'billing',
    'terraform-aws-modules/sqs/aws',
    ...listQueueLines(service),
    ...assign({ create_dlq: service.hasDlq, dlq_message_retention_seconds: service.dlqRetention }),
    ...assign({ maxReceiveCount: service.receives }).map((line) => `redrive_policy = { ${line} }`),
  );

const writePlainWorker = ({ timeout, mapping }: Service, arn: string): string =>
  writeResource('aws_lambda_function', 'worker', ...assign({ timeout })) +
  writeMapping('sqs', arn, 'function_name = aws_lambda_function.worker.arn', ...mapping);

const callFunction = ({ timeout }: Service, ...lines: readonly string[]): string =>
  writeCall('worker', 'terraform-aws-modules/lambda/aws', 'memory_size = 256', ...assign({ timeout }), ...lines);

const callWorker = (service: Service, arn: string): string =>
  callFunction(service, 'event_source_mapping = {\nsqs = {', `event_source_arn = ${arn}`, ...service.mapping, '}\n}');

const [plainArn, moduleArn] = ['aws_sqs_queue.billing.arn', 'module.billing.queue_arn'];
const writePlain = (service: Service): string => writePlainQueue(service) + writePlainWorker(service, plainArn);
const writeModules = (service: Service): string => callQueue(service) + callWorker(service, moduleArn);
const mixtures: readonly ((service: Service) => string)[] = [
  writeModules,
  (service) => writePlainQueue(service) + callWorker(service, plainArn),
  ...['arn', 'name'].map(
    (output) =>
      (service: Service): string =>
        callQueue(service) +
        callFunction(service) +
        writeMapping('sqs', moduleArn, `function_name = module.worker.lambda_function_${output}`, ...service.mapping),
  ),
];

const toFiles = (text: string): Files => ({
  'infra/main.tf': text,
  'services/billing.yaml': writeProfile('../infra#billing'),
});

const usual: Service = {
  visibility: 1800,
  hasDlq: true,
  dlqRetention: 432_000,
  receives: 3,
  timeout: 300,
  mapping: ['function_response_types = ["ReportBatchItemFailures"]'],
};

async function judge(write: (service: Service) => string, change: Partial<Service>) {
  const { code, json } = await review(toFiles(write(usual)), toFiles(write({ ...usual, ...change })));
  return {
    code,
    differs: json.differs,
    plans: json.profiles.map(({ summary, findings }) => [summary, findings.map(({ rule, level }) => [rule, level])]),
  };
}

it.each<[Partial<Service>, number]>([
  [{}, 0],
  [{ visibility: 20 }, 1],
  [{ visibility: undefined }, 1],
  [{ hasDlq: false }, 1],
  [{ dlqRetention: 1_209_600 }, 1],
  [{ dlqRetention: 60 }, 1],
  [{ dlqRetention: undefined }, 1],
  [{ dlqRetention: undefined, retention: 1_209_600 }, 1],
  [{ receives: undefined }, 0],
  [{ isFifo: true }, 1],
  [{ timeout: undefined }, 0],
  [{ mapping: [...usual.mapping, 'batch_size = 1'] }, 0],
  [{ mapping: [...usual.mapping, 'enabled = false'] }, 0],
])('judges %o as it does with plain resources', async (change, code) => {
  const plain = await judge(writePlain, change);
  expect(plain.code).toBe(code);
  for (const write of mixtures) expect(await judge(write, change)).toEqual(plain);
});

describe('an edit to a call', () => {
  const root = 'infra/main.tf';
  const base = toFiles(writeModules({ ...usual, dlqRetention: undefined }));
  const policy = 'redrive_policy = { maxReceiveCount = 3 }';

  it.each([
    ['create_dlq = true', 'create_dlq = false'],
    ['create_dlq = true', ''],
    [`create_dlq = true\n${policy}`, ''],
  ])('that replaces %j with %j is fixed by restoring create_dlq', async (from, to) => {
    const head = edit(base, root, from, to);
    expect(await review(base, head)).toMatchObject({ code: 1, fixes: [`Fix: restore create_dlq in ${root}.`] });
    const fixed = edit(edit(base, root, from, ''), root, '1800', '1800\ncreate_dlq = true');
    expect(await review(base, fixed)).toMatchObject({ code: 0 });
  });

  it('is located at its argument', async () => {
    const before = toFiles(writeModules(usual));
    const { fixes } = await review(before, edit(before, root, '432000', '1209600'));
    expect(fixes).toEqual([expect.stringContaining(`dlq_message_retention_seconds (${root}:5)`)]);
  });

  it('gets no comment if it cannot affect delivery', async () => {
    expect(await review(base, edit(base, root, '256', '512'))).toMatchObject({ code: 0, comment: '' });
  });

  it('is named if it changes a function whose mappings are not read', async () => {
    const before = toFiles(callQueue(usual) + callFunction(usual, 'event_source_mapping = var.sources'));
    expect((await review(before, edit(before, root, '= 300', '= 900'))).comment).toContain('Not judged');
    expect((await review(before, edit(before, root, '256', '512'))).comment).toBe('');
  });
});
