// Generates what the benchmark plans and reads. The same seed gives the same input.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Dice, drawService } from '../../../test/model/soundness/services.ts';

/** The size of an input. The large one is ten times the small one. */
export type Scale = 1 | 10;

/** Inputs by their paths. */
export type Service = Readonly<Record<string, string>>;

/** Far from the seeds of the tests. To judge an optimization, profile other services than these. */
const firstSeed = 80_000;

/** Any of the usual brokers and stores, with 4 to 12 inputs. Many such services have a problem that needs a fix. */
export const drawFleet = (count: number, round: number): readonly Service[] =>
  Array.from({ length: count }, (_, index) => drawService(firstSeed + 1000 * round + index).given);

function listLogInputs(dice: Dice, rate: number): Service {
  return {
    'source.partitions': String(Math.ceil(rate / 100) + 3),
    'source.retention': dice.pick(['3d', '7d']),
    'source.messageSize': dice.pick(['400B', '2kB']),
    'consumer.commitInterval': dice.pick(['1s', '5s']),
    'consumer.rebalanceRate': dice.pick(['5/day', '40/day']),
    'consumer.fetch': dice.pick(['100', '500']),
    'consumer.pollInterval': '5min',
    'consumer.sessionTimeout': '45s',
    'producer.idempotent': dice.pick(['true', 'false']),
    'horizons.replay': dice.pick(['1d', '3d']),
  };
}

function listQueueInputs(dice: Dice): Service {
  return {
    'source.lease': dice.pick(['2min', '5min']),
    'source.deliveries': dice.pick(['5', '10']),
    'source.retention': dice.pick(['2d', '4d']),
    'consumer.prefetch': dice.pick(['10', '20']),
    'consumer.batch': dice.pick(['1', '10']),
    'consumer.slowShare': '0.1%',
    'consumer.slowTime': dice.pick(['5s', '20s']),
    'consumer.shutdownTimeout': '30s',
    'consumer.timeLimit': '1min',
    'horizons.deadLetter': dice.pick(['2d', '3d']),
  };
}

/** A service with 4 inputs, or with 40. Even rounds read a log, and odd ones a queue. */
export function drawProfile(scale: Scale, round: number): Service {
  const dice = new Dice(firstSeed - 1 - round);
  const [rate, isLog] = [dice.between(200, 5000), round % 2 === 0];
  const small = {
    'source.system': dice.pick(isLog ? ['kafka', 'spring-kafka'] : ['sqs-standard', 'rabbitmq']),
    'effect.system': dice.pick(['postgres', 'mysql']),
    'workload.throughput': `${rate}/s`,
    'producer.retryRate': dice.pick(['0.02%', '0.3%']),
  };
  if (scale === 1) return small;
  return {
    ...small,
    ...(isLog ? listLogInputs(dice, rate) : listQueueInputs(dice)),
    'workload.peakFactor': dice.pick(['1.5', '3']),
    'workload.handlers': '1',
    'workload.growth': dice.pick(['20%/year', '60%/year']),
    'effect.kind': 'relative',
    'effect.harm': 'financial',
    'effect.transactionTime': dice.pick(['2ms', '3ms']),
    'producer.upstreamHorizon': dice.pick(['10min', '6h']),
    'producer.upstreamRetryRate': '0.01%',
    'horizons.outage': dice.pick(['30min', '4h']),
    'horizons.producerRetry': '2min',
    'consumer.workTime': '3ms',
    'consumer.instances': String(Math.ceil(rate / 50)),
    'consumer.crashRate': dice.pick(['1/day', '3/day']),
    'consumer.errorRate': '0.1%',
    'consumer.retryLimit': '4',
    'inbox.window': dice.pick(['10d', '14d']),
    'inbox.key.type': 'text',
    'inbox.key.length': dice.pick(['26B', '36B']),
    'inbox.key.order': dice.pick(['random', 'time-ordered']),
    'inbox.freeDisk': '4TB',
    'inbox.retention.batch': '10000',
    'provision.replicas': '1',
    'provision.headroom': '25%',
    'provision.utilization': '70%',
    'practices.marker': 'same-transaction',
    'practices.uniqueness': 'constraint',
  };
}

export const addRetryRange = (service: Service): Service => ({ ...service, 'producer.retryRate': '0.01%..0.5%' });

/** The service with its rate and its retry rate as ranges. */
export function addRanges(service: Service): Service {
  const rate = Number.parseFloat(service['workload.throughput'] ?? '');
  return { ...addRetryRange(service), 'workload.throughput': `${rate / 2}..${rate * 3}/s` };
}

export const doubleRate = (service: Service): Service => ({
  ...service,
  'workload.throughput': `${2 * Number.parseFloat(service['workload.throughput'] ?? '')}/s`,
});

export const printProfile = (service: Service): string =>
  Object.entries(service)
    .map(([path, text]) => `${path}: ${text}\n`)
    .join('');

/** @returns the name of the file */
export function writeFile(folder: string, name: string, text: string): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
  return name;
}

/** @returns the name of a folder with a profile for each service */
export function writeFleet(folder: string, name: string, services: readonly Service[]): string {
  services.forEach((service, index) => writeFile(folder, `${name}/${index}.yaml`, printProfile(service)));
  return name;
}

/** @returns the name of a folder with `count` files, of which one in a hundred has the settings of a consumer */
export function writeRepository(folder: string, count: number): string {
  const dice = new Dice(firstSeed);
  const code = 'export const value = 1; // nothing to see here\n'.repeat(60);
  const page = `title: page\nitems:\n${'  - name: entry\n    text: nothing to see here\n'.repeat(40)}`;
  for (let index = 0; index < count; index++) {
    const settings = `group.id=group-${index}\nmax.poll.records=${dice.between(10, 900)}\n`;
    const [name, text] =
      index % 100 === 0 ? ['consumer.properties', settings] : index % 5 === 0 ? ['page.yaml', page] : ['code.ts', code];
    writeFile(folder, `repository/part-${index % 97}/${index}-${name}`, text);
  }
  return 'repository';
}

/** @returns the name of a CSV file with the columns `id` and `time`, in which one event in fifty is a duplicate */
export function writeLog(folder: string, count: number): string {
  const dice = new Dice(firstSeed);
  const lines = Array.from({ length: count }, (_, index) => {
    const original = dice.next() < 0.02 ? Math.max(0, index - Math.ceil(dice.between(1, 5000))) : index;
    return `event-${original},${new Date(Date.UTC(2026, 0, 1) + 1000 * index).toISOString()}\n`;
  });
  return writeFile(folder, 'events.csv', `id,time\n${lines.join('')}`);
}
