import type { Quantity } from 'course/kit';

/** Quantities keyed by resource name. */
export type ResourceList = Readonly<Record<string, Quantity>>;
