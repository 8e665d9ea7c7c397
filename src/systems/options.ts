// Maps a system's own settings that `--set` accepts, such as `autoAck`, to inputs of the planner.
import { findOptions } from './index.ts';
import {
  findUnlimitedDeliveries,
  endlessRedeliveryMapping,
  directSetting,
  type InputMapping,
  type Setting,
  timeSpanSetting,
} from './setting.ts';
import type { ConvertedOption } from './system.ts';

const retryScope: InputMapping = {
  input: 'consumer.retryScope',
  convert: (value) => (value === true ? 'item' : 'batch'),
};

/**
 * AWS Lambda's setting that lets a handler report which items of a batch failed. `reads` are the inputs that it sets.
 */
const reportsItems = (...reads: readonly InputMapping[]): Setting => ({
  names: ['ReportBatchItemFailures'],
  measure: 'switch',
  reads,
});

/** The settings whose values need a conversion, by the id under which a system's catalogue entry lists them. */
const converted: Readonly<Record<ConvertedOption, Setting>> = {
  'auto-ack': {
    names: ['autoAck', 'noAck'],
    measure: 'switch',
    reads: [{ input: 'practices.progress', convert: (value) => (value === true ? 'on-receipt' : 'after-effect') }],
  },
  'delivery-attempts': {
    names: ['max-delivery-attempts'],
    measure: 'count',
    reads: [
      { input: 'source.deliveries', convert: (value) => (Number(value) < 0 ? undefined : value) },
      endlessRedeliveryMapping,
    ],
    unlimitedInput: findUnlimitedDeliveries,
  },
  'function-timeout': { ...timeSpanSetting('functionTimeout', 'consumer.functionTimeout'), noLimitValues: [-1] },
  'webhook-retries': {
    names: ['retries'],
    measure: 'count',
    reads: [{ input: 'source.deliveries', convert: (value) => Number(value) + 1 }],
  },
  'queue-item-failures': reportsItems(retryScope, {
    input: 'consumer.acknowledge',
    convert: (value) => (value === true ? 'each' : 'batch'),
  }),
  'stream-item-failures': reportsItems(retryScope),
};

/** The settings of the system with this id. `zero` is the value to use if the input does not accept 0. */
export const listOptions = (id: string): readonly Setting[] =>
  findOptions(id).map((option) =>
    typeof option === 'string'
      ? converted[option]
      : {
          ...directSetting(option.names, option.measure, option.input),
          ...(option.zero !== undefined && { zero: option.zero }),
        },
  );
