export const billingModels = [
  'instance',
  'shared-storage',
  'requests',
  'provisioned',
  'cache-nodes',
  'cache-serverless',
  'cache-capacity',
] as const;

/** Selects the formulas by which a service charges. */
export type BillingModel = (typeof billingModels)[number];

export const priceNames = [
  'storage',
  'iops',
  'bandwidth',
  'fastStorage',
  'fastIops',
  'writes',
  'reads',
  'memory',
  'vcpu',
] as const;

export type PriceName = (typeof priceNames)[number];

/** A unit price in USD, after discounts. */
export interface Price {
  /** NaN if the price is unknown. */
  readonly amount: number;
  readonly source: string;
  readonly date?: string;
  readonly region?: string;
  /** False for a price from the user's file, or with a discount. */
  readonly isListPrice: boolean;
}

/** An instance size or, for a cache billed by capacity, a price band. */
export interface Instance {
  readonly name: string;
  /** In bytes. */
  readonly memory: number;
  /** This and the next two fields are what it sustains without bursting. NaN if the price file omits them. */
  readonly vcpus: number;
  readonly iops: number;
  /** In B/s. */
  readonly bandwidth: number;
  readonly hourly: Price;
}

/** The numbers in a service's billing rules. */
export interface BillingRules {
  /** The fraction of an instance's memory that is available for data. */
  readonly usableMemory?: number;
  /** The smallest volume or cache that is billed. */
  readonly minimumGiB?: number;
  readonly maximumGiB?: number;
  readonly includedIops?: number;
  /** From this volume size, `largeVolumeIops` and `largeVolumeMiBps` replace `includedIops` and `includedMiBps`. */
  readonly largeVolumeGiB?: number;
  readonly largeVolumeIops?: number;
  readonly maximumIops?: number;
  /** The IOPS limit of the faster volume type, which is billed at the prices `fastStorage` and `fastIops`. */
  readonly fastMaximumIops?: number;
  readonly includedMiBps?: number;
  readonly largeVolumeMiBps?: number;
  readonly maximumMiBps?: number;
  /** Like `mibpsPerGiB`, set for a volume type whose speed depends on its size. */
  readonly iopsPerGiB?: number;
  readonly mibpsPerGiB?: number;
  readonly maxShards?: number;
  /** Multiplies the instance prices that are inherited from the service that this one extends. */
  readonly instanceFactor?: number;
}

/** A cloud service, with the prices and discounts from the user's price file applied. */
export interface Service {
  readonly id: string;
  readonly name: string;
  readonly provider: string;
  readonly region?: string;
  /** The service that this one is a variant of. */
  readonly extends?: string;
  readonly billing: BillingModel;
  /** Values of `inbox.store`, the default first. */
  readonly stores: readonly string[];
  readonly hoursPerMonth: number;
  readonly prices: Readonly<Partial<Record<PriceName, Price>>>;
  /** Ordered by memory. */
  readonly instances: readonly Instance[];
  /** The instance that the effect is assumed to need without dedup. */
  readonly baseInstance?: string;
  readonly rules: BillingRules;
  readonly note?: string;
}

/** What `cost.service` and `cost.prices` resolve to. */
export interface Pricing {
  /** The service that the `cost.*` metrics describe. */
  readonly service: Service;
  /** The named service and those that extend it, such as the same database service with another engine. */
  readonly family?: readonly Service[];
  /** Every service of the provider, if a provider was named. */
  readonly compared: readonly Service[];
  /** The service in `compared` that prices the effect's database, if that product has a price list of its own. */
  readonly ofDatabase?: Service;
  /** The provider's other ways to bill the same store, such as provisioned instead of on demand. */
  readonly otherModes?: readonly Service[];
  /** Where the service was named, for messages. */
  readonly place: string;
}

export const MiB = 2 ** 20;
export const GiB = 2 ** 30;

export const isDatabaseServer = ({ billing }: Service): boolean =>
  billing === 'instance' || billing === 'shared-storage';

export const usableFraction = ({ rules }: Service): number => rules.usableMemory ?? 1;

/** Finds an instance by name; the `db.` prefix is optional. */
export const findInstance = ({ instances }: Service, wanted: string | undefined): Instance | undefined =>
  wanted === undefined ? undefined : instances.find(({ name }) => name === wanted || name === `db.${wanted}`);
