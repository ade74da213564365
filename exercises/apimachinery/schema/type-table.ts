import type { ApiType } from './api-type.ts';
import { readTypes } from './read-types.ts';
import { accessTypes } from './types/access.ts';
import { coreTypes } from './types/core.ts';
import { definitionTypes } from './types/definitions.ts';
import { metaTypes } from './types/meta.ts';
import { networkTypes } from './types/network.ts';
import { nodeTypes } from './types/nodes.ts';
import { workloadTypes } from './types/workloads.ts';

/**
 * Every type of the API that the course uses, by its name (`v1.Pod`), as in Kubernetes 1.32.
 *
 * The facts are those of the Kubernetes API (github.com/kubernetes/api, apimachinery and metrics, Copyright The Kubernetes
 * Authors, Apache License 2.0). `node scripts/compare-types.mjs FOLDER` compares them with the .proto files in a folder.
 *
 * In `types/`, a type is its name and its fields, in the order of their protobuf numbers:
 *
 * - `name`, `port:int32`, `spec:PodSpec`: a field and its type, which is a text if none is given. A type is looked for in its
 *   own group, then in the core group, then in `meta/v1`.
 * - `protocol:~Protocol`: a text whose type has a name in Go, in the package `v1` if none is given.
 * - `replicas*`: a pointer in Go, so '', 0 and false are values. `spec+`: JSON has the field even when it is empty.
 * - `name^`: the OpenAPI document lists the field as required.
 * - `17=managedFields`: the field has this number. Others have the number after that of the field before.
 * - `labels{}`, `limits:Quantity{}`: a map.
 * - `args[]`: a list. A new list replaces the old one.
 * - `env:EnvVar[name]`: a list whose entries are merged by that field; `finalizers[set]`: plain values are merged.
 *   `ports:ServicePort[port/port,protocol]`: a patch merges by the first, server-side apply by what is after the slash.
 * - `...VolumeSource`: in JSON, the fields of that type stand here themselves.
 * - `!retainKeys`, `!replace`: what a strategic merge patch does. `!atomic`, `!granular`: what server-side apply does.
 * - `!orBool`: true or false can stand in place of the object.
 * - `kind Pod`: the type has `apiVersion` and `kind` as well. `atomic LabelSelector`: server-side apply replaces it as a whole.
 *   `json JSONSchemaProps`: protobuf writes it in a way that nobody reads here.
 */
export function typeTable(): ReadonlyMap<string, ApiType> {
  // Read when it is first asked for: whoever grades loads this file, and few suites need it.
  table ??= readTypes({
    ...metaTypes,
    ...coreTypes,
    ...workloadTypes,
    ...networkTypes,
    ...accessTypes,
    ...nodeTypes,
    ...definitionTypes,
  });
  return table;
}

let table: ReadonlyMap<string, ApiType> | undefined;
