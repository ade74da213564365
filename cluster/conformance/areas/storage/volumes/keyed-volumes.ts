import { base64, type KeyToPath, type Volume } from 'course/kit';
import type { ConformanceClient } from '../../../conformance-client.ts';

/** Options for the files in a volume. */
export interface VolumeFileOptions {
  readonly items?: KeyToPath[];
  readonly defaultMode?: number;
  readonly optional?: boolean;
}

/** A volume type whose files are the keys of a ConfigMap or Secret. */
export interface KeyedVolume {
  /** The start of upstream's test names for this type. */
  readonly namePrefix: string;
  readonly resource: 'configmaps' | 'secrets';
  /** Builds a volume source for the named object. */
  readonly makeSource: (name: string, options?: VolumeFileOptions) => Partial<Volume>;
}

export const configMapVolume: KeyedVolume = {
  namePrefix: 'ConfigMap',
  resource: 'configmaps',
  makeSource: (name, options) => ({ configMap: { name, ...options } }),
};

export const secretVolume: KeyedVolume = {
  namePrefix: 'Secrets',
  resource: 'secrets',
  makeSource: (secretName, options) => ({ secret: { secretName, ...options } }),
};

export const projectedConfigMap: KeyedVolume = {
  namePrefix: 'Projected configMap',
  resource: 'configmaps',
  makeSource: (name, { defaultMode, ...options } = {}) => ({
    projected: { defaultMode, sources: [{ configMap: { name, ...options } }] },
  }),
};

export const projectedSecret: KeyedVolume = {
  namePrefix: 'Projected secret',
  resource: 'secrets',
  makeSource: (name, { defaultMode, ...options } = {}) => ({
    projected: { defaultMode, sources: [{ secret: { name, ...options } }] },
  }),
};

export const keyedVolumes = [configMapVolume, secretVolume, projectedConfigMap, projectedSecret];

/** Creates the ConfigMap or Secret that backs a volume. */
export function createSourceObject(
  cluster: ConformanceClient,
  { resource }: KeyedVolume,
  name: string,
  values: Readonly<Record<string, string>>,
) {
  return cluster.create(resource, { metadata: { name }, data: encodeData(resource, values) });
}

/** Encodes values for the object's `data` field, which means base64 for a Secret. */
export function encodeData(
  resource: KeyedVolume['resource'],
  values: Readonly<Record<string, string>>,
): Record<string, string> {
  const isSecret = resource === 'secrets';
  const entries = Object.entries(values);
  return Object.fromEntries(entries.map(([key, text]) => [key, isSecret ? base64(text) : text]));
}
