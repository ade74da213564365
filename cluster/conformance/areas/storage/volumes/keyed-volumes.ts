import { base64, type KeyToPath, type Volume } from 'course/kit';
import type { ConformanceClient } from '../../../conformance-client.ts';

/** What is wanted of the files of a volume. */
export interface FileWishes {
  readonly items?: KeyToPath[];
  readonly defaultMode?: number;
  readonly optional?: boolean;
}

/** A kind of volume whose files are the keys of an object. */
export interface KeyedVolume {
  /** How the official names of its tests begin. */
  readonly called: string;
  readonly resource: 'configmaps' | 'secrets';
  /** The volume with the files of this object. */
  readonly of: (name: string, wishes?: FileWishes) => Partial<Volume>;
}

export const configMapVolume: KeyedVolume = {
  called: 'ConfigMap',
  resource: 'configmaps',
  of: (name, wishes) => ({ configMap: { name, ...wishes } }),
};

export const secretVolume: KeyedVolume = {
  called: 'Secrets',
  resource: 'secrets',
  of: (secretName, wishes) => ({ secret: { secretName, ...wishes } }),
};

export const projectedConfigMap: KeyedVolume = {
  called: 'Projected configMap',
  resource: 'configmaps',
  of: (name, { defaultMode, ...wishes } = {}) => ({
    projected: { defaultMode, sources: [{ configMap: { name, ...wishes } }] },
  }),
};

export const projectedSecret: KeyedVolume = {
  called: 'Projected secret',
  resource: 'secrets',
  of: (name, { defaultMode, ...wishes } = {}) => ({
    projected: { defaultMode, sources: [{ secret: { name, ...wishes } }] },
  }),
};

/** All four. */
export const keyedVolumes = [configMapVolume, secretVolume, projectedConfigMap, projectedSecret];

/** Makes a ConfigMap or a Secret with these texts. */
export function keep(
  cluster: ConformanceClient,
  { resource }: KeyedVolume,
  name: string,
  texts: Readonly<Record<string, string>>,
) {
  return cluster.create(resource, { metadata: { name }, data: encode(resource, texts) });
}

/** Texts as the data of such an object. */
export function encode(
  resource: KeyedVolume['resource'],
  texts: Readonly<Record<string, string>>,
): Record<string, string> {
  const isSecret = resource === 'secrets';
  const entries = Object.entries(texts);
  return Object.fromEntries(entries.map(([key, text]) => [key, isSecret ? base64(text) : text]));
}
