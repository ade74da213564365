import type { ApiType } from './api-type.ts';
import { parseTypes } from './parse-types.ts';
import { accessTypes } from './types/access.ts';
import { coreTypes } from './types/core.ts';
import { crdTypes } from './types/crds.ts';
import { deviceTypes } from './types/devices.ts';
import { metaTypes } from './types/meta.ts';
import { networkTypes } from './types/network.ts';
import { nodeTypes } from './types/nodes.ts';
import { workloadTypes } from './types/workloads.ts';

/**
 * Returns every API type that the course uses, by name (`v1.Pod`), as of Kubernetes 1.34.
 *
 * The data comes from the Kubernetes API (github.com/kubernetes/api, apimachinery and metrics,
 * Copyright The Kubernetes Authors, Apache License 2.0). `node scripts/compare-types.mjs FOLDER`
 * compares it with the .proto files in a directory.
 *
 * In `types/`, each type is written as its name followed by its fields, in protobuf field order:
 *
 * - `name`, `port:int32`, `spec:PodSpec`: a field and its type, string by default. Type names
 *   resolve in the
 *   same group first, then in the core group, then in `meta/v1`.
 * - `protocol:~Protocol`: a string with a named Go type, in the package `v1` by default.
 * - `replicas*`: a pointer in Go, so '', 0 and false count as set. `spec+`: appears in JSON even
 *   when empty.
 * - `name^`: required in the OpenAPI document.
 * - `17=managedFields`: an explicit field number. The default is the previous field's number plus
 *   1.
 * - `labels{}`, `limits:Quantity{}`: a map.
 * - `args[]`: a list that is replaced as a whole.
 * - `env:EnvVar[name]`: a list merged by that key. `finalizers[set]`: a list of primitives merged
 *   as a set.
 *   `ports:ServicePort[port/port,protocol]`: the key for patches, then the keys for server-side
 * apply.
 * - `...VolumeSource`: that type's fields are inlined in JSON.
 * - `!retainKeys`, `!replace`: the strategic merge patch strategy. `!atomic`, `!granular`: the
 *   server-side apply strategy.
 * - `!orBool`: a boolean is allowed instead of the object.
 * - `kind Pod`: also has `apiVersion` and `kind`. `atomic LabelSelector`: server-side apply
 *   replaces it as a whole.
 *   `json JSONSchemaProps`: we can't decode its protobuf encoding.
 */
export function getTypeTable(): ReadonlyMap<string, ApiType> {
  // Parsed lazily, because every grading run loads this file and few suites need it.
  table ??= parseTypes({
    ...metaTypes,
    ...coreTypes,
    ...workloadTypes,
    ...networkTypes,
    ...accessTypes,
    ...nodeTypes,
    ...deviceTypes,
    ...crdTypes,
  });
  return table;
}

let table: ReadonlyMap<string, ApiType> | undefined;
