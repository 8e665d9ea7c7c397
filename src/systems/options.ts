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

const reportsItems = (...reads: readonly InputMapping[]): Setting => ({
  names: ['ReportBatchItemFailures'],
  measure: 'switch',
  reads,
});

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

export const listOptions = (id: string): readonly Setting[] =>
  findOptions(id).map((option) =>
    typeof option === 'string'
      ? converted[option]
      : {
          ...directSetting(option.names, option.measure, option.input),
          ...(option.zero !== undefined && { zero: option.zero }),
        },
  );
