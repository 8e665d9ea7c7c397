import * as v from 'valibot';
import { qualifiers } from '../model/inputs.ts';
import { count, described, flag, number, text } from './document.ts';

const figure = v.nullable(number);

export const summary = described(
  v.object({
    design: described(
      v.nullable(text),
      'The stated design, or else the recommended one, as a value of --design. Null for a producer alone.',
    ),
    recommended: described(v.nullable(text), 'The recommended design, as a value of --design.'),
    safe: described(v.nullable(flag), 'As verdict.safe in the plan. Null if the profile could not be planned.'),
    findings: described(
      v.object({ failure: count, warning: count, info: count }),
      'Accepted findings are not counted.',
    ),
    duplicates: described(figure, 'Messages per day that arrive again, before deduplication.'),
    window: described(figure, 'Seconds for which keys are kept.'),
    rows: described(figure, 'Rows or keys stored.'),
    size: described(figure, 'Bytes stored, including indexes and expired rows.'),
    disk: described(figure, 'Bytes of disk to provision.'),
    ram: described(figure, 'Bytes of memory to provision for an in-memory store.'),
    writes: described(figure, 'Rows written per second.'),
    vcpus: described(figure, 'Database vCPUs at peak.'),
    iops: described(figure, 'I/O operations per second at peak.'),
    cost: described(figure, 'USD per month.'),
    qualifiers: described(v.record(text, v.picklist(qualifiers)), 'The figures that are a bound, or are not a total.'),
  }),
  'The result for the service as stated, before any fix. A figure that is unknown or does not apply is null.',
);
