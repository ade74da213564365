import {
  base64,
  type ConfigMap,
  type Container,
  fromBase64,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type Secret,
  type Service,
  type ServiceAccountTokenProjection,
  utf8,
} from 'course/kit';
import type { LoadedImageInfo } from '../machine.ts';

/** A Pod's credentials for the apiserver. */
export interface ApiAccess {
  readonly token: string;
  /** The CA certificate that verifies the apiserver, in PEM format. */
  readonly ca: string;
  /** If false, the credentials are mounted only in Pods that opt in. */
  readonly automount?: boolean;
}

/** Looks up the objects that containers' variables and volumes refer to. */
export interface ContainerSources {
  configMap(namespace: string, name: string): ConfigMap | undefined;
  secret(namespace: string, name: string): Secret | undefined;
  claim(namespace: string, name: string): PersistentVolumeClaim | undefined;
  /** If absent, a persistent volume's contents are deleted with its Pod. */
  volume?(name: string): PersistentVolume | undefined;
  services(): readonly Service[];
  /** Returns the address of the cluster's DNS server. */
  clusterDns?(): string | undefined;
  /** Returns the node's allocatable resources, which are the default limits for a container. */
  allocatable(): Readonly<Record<string, string>>;
  /**
   * If this is absent or returns undefined, the Pod gets no token. `projection` sets the token's
   * audience and lifetime.
   */
  apiAccess?(pod: Pod, projection?: ServiceAccountTokenProjection): ApiAccess | undefined;
  /** Returns the image that a reference means in this namespace, if that is a loaded one. */
  loadedImage?(
    namespace: string | undefined,
    image: string | undefined,
  ): LoadedImageInfo | undefined;
  /** Throws MissingSource unless all of the Pod's ResourceClaims are reserved for it. */
  checkDevices?(pod: Pod): void;
  /** Returns the variables that tell a container which devices it has. */
  deviceVariables?(pod: Pod, container: Container): readonly [name: string, value: string][];
}

/** Thrown when a container can't be set up, because something that it needs doesn't exist yet. */
export class MissingSource extends Error {
  override readonly name = 'MissingSource';
}

/** Refers to a ConfigMap or Secret, which may be optional. */
export interface SourceReference {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly namespace: string;
  readonly name: string;
  readonly optional: boolean | undefined;
}

/** The value of a ConfigMap or Secret key. */
export interface Content {
  readonly text: string;
  /** Set if `text` is encoded binary data. */
  readonly encoding?: 'base64';
}

/**
 * Returns the data of a ConfigMap or Secret. If it doesn't exist, returns undefined for an optional
 * one and throws MissingSource otherwise.
 */
export function readContents(
  sources: ContainerSources,
  { kind, namespace, name, optional }: SourceReference,
): Readonly<Record<string, Content>> | undefined {
  const contents =
    kind === 'ConfigMap'
      ? contentsOfConfigMap(sources.configMap(namespace, name))
      : contentsOfSecret(sources.secret(namespace, name));
  if (contents || optional) return contents;
  throw new MissingSource(`${kind.toLowerCase()} "${name}" not found`);
}

/** Like `readContents`, but decodes every value to a string for use in variables. */
export function readStrings(
  sources: ContainerSources,
  reference: SourceReference,
): Readonly<Record<string, string>> | undefined {
  const contents = readContents(sources, reference);
  return (
    contents &&
    mapValues(contents, ({ text, encoding }) => (encoding ? utf8(fromBase64(text)) : text))
  );
}

function contentsOfConfigMap(configMap: ConfigMap | undefined) {
  return (
    configMap && {
      ...mapValues(configMap.binaryData, decode),
      ...mapValues(configMap.data, asText),
    }
  );
}

function contentsOfSecret(secret: Secret | undefined) {
  return secret && { ...mapValues(secret.data, decode), ...mapValues(secret.stringData, asText) };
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
