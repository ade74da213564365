import type { CelEngine } from './apiserver/cel/cel.ts';
import type { YamlReader } from './yaml/read-yaml.ts';

/**
 * Lazy loaders for large, rarely used modules. A feature is unavailable if its loader is absent.
 */
export interface Loaders {
  /** Loads the CEL engine. */
  readonly loadCel?: () => CelEngine;
  readonly loadYaml?: () => YamlReader;
}
