import type { CelEngine } from './apiserver/cel/cel.ts';
import type { YamlReader } from './yaml/read-yaml.ts';

/** Loads what is large and seldom used. Absent: nobody can use it. */
export interface Loaders {
  /** The language of policies. */
  readonly loadExpressions?: () => CelEngine;
  readonly loadYaml?: () => YamlReader;
}
