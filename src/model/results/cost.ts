/** What to provision for one design. A value that is unknown or does not apply to the store is absent. */
export interface Resources {
  readonly dataBytes?: number;
  readonly diskBytes?: number;
  readonly memoryBytes?: number;
  readonly walPerSecond?: number;
  readonly peakWriteUnits?: number;
  readonly replicas?: number;
  readonly instance?: string;
  /** In USD. Absent without a service, null if unknown. */
  readonly monthly?: number | null;
  /** The retention of the short-window table is not set, so sizes and cost are unknown, and the WAL is a lower bound. */
  readonly isLowerBound: boolean;
}

export interface Growth {
  readonly perYear: number;
  readonly projections: readonly (Resources & { readonly month: number; readonly throughput: number })[];
  /** Absent if no known limit is reached in ten years. Month 0 is today. */
  readonly firstLimit?: { readonly month: number; readonly limit: string; readonly text: string };
}

export interface DesignResources extends Resources {
  readonly key: string;
  readonly name: string;
  readonly selected: boolean;
  /** Its guarantee is weaker than that of the recommended design, or its keys are in a separate store. */
  readonly weaker: boolean;
  readonly growth?: Growth;
}

export interface Provisioning {
  readonly headroom: number;
  /** The designs that keep data in the dedup store, the selected one first. */
  readonly designs: readonly DesignResources[];
}

/** Amounts are in USD; null is unknown. */
export interface CostLine {
  readonly component: Component;
  readonly label: string;
  readonly quantity: number | null;
  readonly unit: string;
  readonly unitPrice: number | null;
  readonly monthly: number | null;
}

export interface InstanceChoice {
  readonly name: string;
  /** A sentence with the limit that chose it. */
  readonly reason: string;
  /** A sentence, present if slightly more or less memory selects another size. */
  readonly nearStep?: string;
}

export interface Saving {
  readonly input: string;
  readonly value: string;
  readonly text: string;
  readonly monthly: number;
}

export interface ServiceCost {
  readonly service: string;
  readonly design: string;
  readonly monthly: number | null;
  readonly isLowerBound: boolean;
  readonly weaker: boolean;
}

/** The monthly cost of the selected design. */
export interface CostEstimate extends ServiceCost {
  readonly serviceName: string;
  readonly currency: 'USD';
  /** Such as `list prices as of 2024-11, us-east-1`. */
  readonly basis: string;
  readonly lines: readonly CostLine[];
  /** Why `monthly` is null. */
  readonly problem?: string;
  readonly instance?: InstanceChoice;
  readonly saving?: Saving;
  readonly notes: readonly string[];
  readonly notSized: readonly string[];
  /** If a provider was named: its services, the safest first and then by price. */
  readonly services: readonly ServiceCost[];
}

export const knownOrNull = (value: number): number | null => (Number.isFinite(value) ? value : null);

export const components = ['instance', 'storage', 'writes', 'effectSurcharge'] as const;

export type Component = (typeof components)[number];
