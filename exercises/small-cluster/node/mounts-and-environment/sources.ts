import {
  base64,
  type ConfigMap,
  fromBase64,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type Secret,
  type Service,
  type ServiceAccountTokenProjection,
  utf8,
} from 'course/kit';

/** With what a Pod speaks to the apiserver. */
export interface ApiAccess {
  readonly token: string;
  /** The certificate by which it knows the apiserver, as PEM text. */
  readonly ca: string;
  /** False: only Pods that ask for it have it in the usual place. */
  readonly automount?: boolean;
}

/** Where what containers are given comes from. */
export interface Sources {
  configMap(namespace: string, name: string): ConfigMap | undefined;
  secret(namespace: string, name: string): Secret | undefined;
  claim(namespace: string, name: string): PersistentVolumeClaim | undefined;
  /** Absent: what is in persistent volumes goes with its Pod. */
  volume?(name: string): PersistentVolume | undefined;
  services(): readonly Service[];
  /** What the node has for Pods: the limit of a container without one. */
  allocatable(): Readonly<Record<string, string>>;
  /** Undefined or absent: Pods get no token. `wish` says for whom the token is, and how long it holds. */
  apiAccess?(pod: Pod, wish?: ServiceAccountTokenProjection): ApiAccess | undefined;
}

/** A container cannot be given what it asks for, because something does not exist (yet). */
export class MissingSource extends Error {
  override readonly name = 'MissingSource';
}

/** Where a ConfigMap or Secret stands, and whether a Pod can do without it. */
export interface Reference {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly namespace: string;
  readonly name: string;
  readonly optional: boolean | undefined;
}

/** What stands behind a key. */
export interface Content {
  readonly text: string;
  /** The text stands for bytes that are no text. */
  readonly encoding?: 'base64';
}

/** What a ConfigMap or Secret holds; undefined when it does not exist and the Pod can do without. */
export function readContents(
  sources: Sources,
  { kind, namespace, name, optional }: Reference,
): Readonly<Record<string, Content>> | undefined {
  const contents =
    kind === 'ConfigMap'
      ? contentsOfConfigMap(sources.configMap(namespace, name))
      : contentsOfSecret(sources.secret(namespace, name));
  if (contents || optional) return contents;
  throw new MissingSource(`${kind.toLowerCase()} "${name}" not found`);
}

/** The same as texts, as variables need it. */
export function readTexts(
  sources: Sources,
  reference: Reference,
): Readonly<Record<string, string>> | undefined {
  const contents = readContents(sources, reference);
  return (
    contents &&
    mapValues(contents, ({ text, encoding }) => (encoding ? utf8(fromBase64(text)) : text))
  );
}

function contentsOfConfigMap(found: ConfigMap | undefined) {
  return found && { ...mapValues(found.binaryData, decode), ...mapValues(found.data, asText) };
}

function contentsOfSecret(found: Secret | undefined) {
  return found && { ...mapValues(found.data, decode), ...mapValues(found.stringData, asText) };
}

function asText(text: string): Content {
  return { text };
}

function decode(encoded: string): Content {
  const text = utf8(fromBase64(encoded));
  return base64(text) === encoded ? { text } : { text: encoded, encoding: 'base64' };
}

function mapValues<From, To>(
  map: Readonly<Record<string, From>> = {},
  change: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(map).map(([key, value]) => [key, change(value)]));
}
