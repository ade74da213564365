import type { JsonObject } from '../patch/json-object.ts';

/** The parts of a chart that determine its values. */
export interface Chart {
  readonly name: string;
  /** The contents of its `values.yaml`. */
  readonly values: JsonObject;
  /** The charts in its `charts` directory. */
  readonly subcharts: readonly Chart[];
}
