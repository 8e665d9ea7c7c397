// The limits and margins of the decision. This file imports nothing, so inputs and formulas can read it too.

/** The defaults of `inbox.small.*`. Within both, a plain inbox is preferred to designs with more parts. */
export const smallInbox = { bytes: '100 GB', insertRate: '1000/s' } as const;

/** Stored offsets are worth their code if their dedup table takes at most this fraction of an inbox. */
export const smallDedupTable = 0.25;

/**
 * A unique key on the inserted rows is preferred to an inbox while it adds at most this many bytes in 30 days, or the
 * service inserts at most this many rows per second.
 */
export const smallUniqueKey = { bytes: 20e9, insertRate: 300 } as const;

/** A saving is clear if it is at least this fraction of the amount, and at least the measure's `leastSavings`. */
export const clearFraction = 0.25;

/**
 * The smallest saving that is worth changing a service for. `bill` is in USD per month, `writes` in writes/s, and `ram`
 * and `size` in bytes.
 */
export const leastSavings = { bill: 100, iops: 500, vcpus: 2, writes: 500, ram: 10e9, size: 20e9 } as const;

/** On demand, DynamoDB bills about as much for this storage as for one write unit per second. */
export const bytesPerWriteUnit = 7e9;

/** Above this peak rate, in msg/s, a batch is chosen for its savings alone. Below it, a simple handler is worth more. */
export const leastRateToBatch = 5000;

/** The batch sizes to try, as multiples of the usual batch of the source. */
export const batchFactors = [1, 2, 4, 10] as const;

export const mostShards = 1024;

/** Hourly partitions are 24 times as many as daily ones, so they must save both this fraction and this many IOPS. */
export const hourlySaving = { fraction: 1 / 3, iops: 1000 } as const;

/** The resend delay, in seconds, with which a summary shows what stating a short one would save. */
export const shortResendDelay = 600;

/** The multiples of a plan's shards that are offered if they are a clear saving. */
export const shardFactors = [2, 4] as const;

/** The bytes of a SHA-256 digest, which is offered in place of a long key. */
export const digestBytes = 32;

/** An offer is left out if the summary already names a design whose bill is at most this fraction higher. */
export const negligibleSaving = 0.05;
