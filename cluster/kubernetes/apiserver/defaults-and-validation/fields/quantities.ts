import type { Quantity } from 'course/kit';

/** Amounts of resources by their names. */
export type ResourceList = Readonly<Record<string, Quantity>>;
