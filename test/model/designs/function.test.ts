// A function cannot seek, and Lambda can run several batches of one shard at the same time.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../../cli/folder.ts';
import { runInMemory } from '../../cli/program.ts';
import { listProblems, planQuickly } from '../soundness/matrix.ts';
import { addMissingWords } from '../../ddl/missing-words.ts';

const run = (line: string, cwd?: string) => runInMemory(line.split(' '), cwd === undefined ? {} : { cwd });
const load = '--database postgres --throughput 800/s';

const files = {
  'main.tf': (factor: number) => `
resource "aws_kinesis_stream" "orders" { shard_count = 4 }
resource "aws_lambda_function" "apply" { timeout = 30 }
resource "aws_s3_bucket" "failed" {}
resource "aws_lambda_event_source_mapping" "orders" {
  event_source_arn        = aws_kinesis_stream.orders.arn
  function_name           = aws_lambda_function.apply.arn
  starting_position       = "TRIM_HORIZON"
  parallelization_factor  = ${factor}
  maximum_retry_attempts  = 5
  function_response_types = ["ReportBatchItemFailures"]
  destination_config {
    on_failure { destination_arn = aws_s3_bucket.failed.arn }
  }
}`,
  'template.yaml': (factor: number) => `
Transform: AWS::Serverless-2016-10-31
Resources:
  Orders: { Type: AWS::Kinesis::Stream, Properties: { ShardCount: 4 } }
  Apply:
    Type: AWS::Serverless::Function
    Properties:
      Timeout: 30
      Events:
        Stream:
          Type: Kinesis
          Properties:
            Stream: !GetAtt Orders.Arn
            StartingPosition: TRIM_HORIZON
            ParallelizationFactor: ${factor}
`,
  'serverless.yml': (factor: number) => `
service: orders
provider: { name: aws }
functions:
  apply:
    handler: apply.handler
    timeout: 30
    events:
      - stream:
          type: kinesis
          arn: !GetAtt Orders.Arn
          parallelizationFactor: ${factor}
resources:
  Resources:
    Orders: { Type: AWS::Kinesis::Stream, Properties: { ShardCount: 4 } }
`,
};

describe.each([...Object.entries(files), ['--set', undefined] as const])('the factor in %s', (name, write) => {
  const plan = (factor: number, flags: string) =>
    write === undefined
      ? run(`plan --source kinesis --partitions 4 --set ParallelizationFactor=${factor} ${load} ${flags}`)
      : run(`plan --from ${name} ${load} ${flags}`, folderWith({ [name]: write(factor) }));

  test('fails stored offsets above 1', async () => {
    const flags = '--design stored-offsets --fail-on failure';
    const results = [await plan(1, flags), await plan(2, flags), await plan(10, flags)];
    expect(results.map(({ code }) => code)).toEqual([0, 1, 1]);
    expect(results[2]?.stdout.replaceAll(/\s+/g, ' ')).toMatch(/parallelization_?factor.* is 10/i);
  });

  test('multiplies the capacity', async () => {
    // 800 msg/s × 20 ms keep 16 handlers busy, and 4 shards have 4 for each unit of the factor.
    const flags = '--design inbox --processing-time 20ms --fail-on failure';
    const [one, two, ten] = [await plan(1, flags), await plan(2, flags), await plan(10, flags)];
    expect([one.stdout, two.stdout].map((text) => /load is (\d+)%/.exec(text)?.[1])).toEqual(['400', '200']);
    expect(ten.code).toBe(0);
  });
});

const functions = [
  { source: 'kinesis', 'consumer.framework': 'lambda' },
  { source: 'kafka', 'consumer.framework': 'lambda' },
  { source: 'log', 'consumer.framework': 'lambda' },
  { source: 'event-hubs', 'consumer.functionTimeout': '5 min' },
];

describe.each(functions)('a function on $source', (consumer) => {
  test.each(['postgres', 'mysql', 'mongodb', 'delta'])('is offered no offsets in %s', async (database) => {
    for (const throughput of ['20/s', '800/s', '20000/s']) {
      const { designs, recommendation } = planQuickly({ ...consumer, database, throughput });
      expect(designs.filter(({ design, possible }) => design?.startsWith('stored-offsets') && possible)).toEqual([]);
      expect(recommendation.design).not.toBe('stored-offsets');
    }
    const flags = Object.entries(consumer).map(([path, value]) => `--set ${path}=${value.replace(' ', '')}`);
    const { stdout } = await run(`plan ${flags.join(' ')} --database ${database} --throughput 800/s`);
    expect(stdout).not.toMatch(/offsets alone|offsets \+|stored-offsets/);
  });

  test.each([{ design: 'stored-offsets' }, { 'practices.reliesOn': 'stored-position' }])('keeps %j', (stated) => {
    const service = { ...consumer, database: 'postgres', throughput: '800/s' };
    const kept = planQuickly({ ...service, ...stated });
    expect([kept.selected.design, kept.verdict.safe, kept.review?.verdict]).toEqual([
      'stored-offsets',
      true,
      'acceptable',
    ]);
    expect(kept.recommendation.key).toBe(planQuickly(service).recommendation.key);
    const parallel = planQuickly({ ...service, ...stated, 'consumer.handlersPerPartition': '2' });
    expect(listProblems(parallel).map(({ level }) => level)).toContain('failure');
  });
});

describe('the offsets that 0.6.0 recommended to a function', () => {
  const released = readFileSync(
    new URL('../../released/d42d6b7/sql/lambda-offsets.postgres.sql', import.meta.url),
    'utf8',
  );
  const service = `ddl --source kinesis ${load} --set consumer.framework=lambda`;
  /** The set-up, and the statements of the application, which are indented comments. One error was reworded. */
  const listStatements = (script: string) =>
    script
      .replace(/(?<=belongs to another log ).*/, '')
      .split('\n')
      .filter((line) => !/^-- (?! {2}\S)/.test(line));

  test('are not replaced, and the advice prints the same statements', async () => {
    const cwd = folderWith({ 'dedup.sql': released });
    const { code, stderr } = await run(`${service} -o dedup.sql`, cwd);
    const advice = /To keep what you have, use: (.+)/.exec(stderr)?.[1];
    expect([code, advice]).toEqual([2, '--design stored-offsets --resend-window 1d']);
    expect(readFileSync(`${cwd}/dedup.sql`, 'utf8')).toBe(released);
    expect(listStatements((await run(`${service} --design stored-offsets`)).stdout)).toEqual(
      listStatements(addMissingWords(released)),
    );
  });
});
