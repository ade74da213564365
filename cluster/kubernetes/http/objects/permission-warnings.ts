// A container here owns all of its files, and a substitute needs no privileges. So a security
// context that breaks the real image may go unnoticed.
import type { Container, SecurityContext, Unstructured } from 'course/kit';
import { imageName, imagePublisher, keepsCapability } from '#kubernetes-logic';
import { findPodSpec } from '../../objects/find-pod-spec.ts';
import type { ApiCall } from '../api-call.ts';
import { listContainers } from './unconfined-pods.ts';

/** What a real image needs to start its default command with its default configuration. */
interface StartupNeeds {
  readonly command: string;
  /** Matches the mount paths that replace that configuration. */
  readonly config: RegExp;
  /** The directories that it writes to, other than its own `VOLUME`s. */
  readonly writes: readonly string[];
  /** Whether only root may write there. */
  readonly isRootOnly?: true;
  /** What it needs to switch to another user, if it starts as root. */
  readonly capabilities?: readonly string[];
}

const nginx = { command: 'nginx -g daemon off;', config: /^\/etc\/nginx(\/nginx\.conf)?$/ };
const mysql = {
  config: /^\/etc\/(mysql|my\.cnf)/,
  writes: ['/run/mysqld', '/tmp'],
  capabilities: ['SETGID', 'SETUID'],
};

/** By image name. A need that only some versions have, such as Redis's for SETUID, isn't listed. */
const needsByImage: Readonly<Record<string, StartupNeeds>> = {
  nginx: {
    ...nginx,
    writes: ['/var/cache/nginx', '/run'],
    isRootOnly: true,
    capabilities: ['CHOWN', 'SETGID', 'SETUID'],
  },
  'nginxinc/nginx-unprivileged': { ...nginx, writes: ['/tmp'] },
  httpd: {
    command: 'httpd-foreground',
    config: /^\/usr\/local\/apache2\/conf/,
    writes: ['/usr/local/apache2/logs'],
    isRootOnly: true,
  },
  postgres: {
    command: 'postgres',
    config: /postgresql\.conf$/,
    writes: ['/run/postgresql'],
    capabilities: ['SETGID', 'SETUID'],
  },
  mysql: { ...mysql, command: 'mysqld' },
  mariadb: { ...mysql, command: 'mariadbd' },
};

/**
 * Warns about containers that a real cluster would deny something that they need. For an update,
 * omits warnings that already applied to `before`.
 */
export function getPermissionWarnings(
  { resource, info, loadedImages }: ApiCall,
  object: Unstructured,
  before: Unstructured = {},
): string[] {
  const listWarnings = (each: Unstructured) => {
    const spec = findPodSpec(resource.resource, each)?.spec;
    return (spec ? listContainers(spec) : []).flatMap((container) => {
      const context = { ...spec?.securityContext, ...container.securityContext };
      const loaded = loadedImages?.find(info.namespace, container.image);
      if (loaded) return getOwnerWarnings(container, context, loaded.user);
      const isMissing = loadedImages?.owns(info.namespace, container.image);
      return isMissing ? [] : getStartupWarnings(container, context);
    });
  };
  const previousWarnings = listWarnings(before);
  return listWarnings(object).filter((each) => !previousWarnings.includes(each));
}

function getOwnerWarnings(
  { name }: Container,
  { runAsUser }: SecurityContext,
  imageUser: string,
): string[] {
  const user = imageUser.split(':')[0] || 'root';
  // Any other name is only defined in the image's files, and may well stand for `runAsUser`.
  const isKnown = /^(root|\d+)$/.test(user);
  if (!runAsUser || !isKnown || runAsUser === Number(user)) return [];
  return [
    `container "${name}" runs as user ${runAsUser}, but its image's user is ${user}. This cluster doesn't enforce file owners, so on a real one it may fail with "permission denied"`,
  ];
}

function getStartupWarnings(container: Container, context: SecurityContext): string[] {
  const { name, image = '' } = container;
  const needs = findNeeds(container);
  if (!needs) return [];
  const problem = `container "${name}" would fail on a real cluster, because the real "${image}" image`;
  const directories = listUnwritable(container, context, needs).join(' and ');
  const reason = context.readOnlyRootFilesystem
    ? 'the root filesystem is read-only'
    : `user ${context.runAsUser} may not`;
  const dropped = listDropped(context, needs).join(', ');
  return [
    directories && `${problem} writes to ${directories}, but ${reason}. Mount an emptyDir there`,
    dropped &&
      `${problem} needs ${dropped} to switch from root to its own user. Add what it needs to capabilities.add`,
  ].filter(Boolean);
}

/** Returns undefined unless the container starts a known image in the usual way. */
function findNeeds(container: Container): StartupNeeds | undefined {
  const { image = '', command = [], args = [], volumeMounts = [] } = container;
  const publisher = imagePublisher(image).replace(/^(library|docker\.io)$/, '');
  const key = publisher ? `${publisher}/${imageName(image)}` : imageName(image);
  const needs = Object.hasOwn(needsByImage, key) ? needsByImage[key] : undefined;
  const isDefault = ['', needs?.command].includes([...command, ...args].join(' '));
  const hasConfig = volumeMounts.some(({ mountPath }) =>
    needs?.config.test(normalizePath(mountPath)),
  );
  return isDefault && !hasConfig ? needs : undefined;
}

function listUnwritable(
  { volumeMounts = [] }: Container,
  { readOnlyRootFilesystem, runAsUser }: SecurityContext,
  { writes, isRootOnly }: StartupNeeds,
): string[] {
  if (!readOnlyRootFilesystem && !(isRootOnly && runAsUser)) return [];
  // The ServiceAccount's token is under /run in every stored Pod, and doesn't make that writable.
  const mounts = volumeMounts
    .filter(({ readOnly }) => !readOnly)
    .map(({ mountPath }) => `${normalizePath(mountPath)}/`);
  const isMounted = (path: string) =>
    mounts.some((mount) => path.startsWith(mount) || mount.startsWith(path));
  return writes.filter((directory) => !isMounted(`${directory}/`));
}

function listDropped(context: SecurityContext, { capabilities = [] }: StartupNeeds): string[] {
  const isRoot = !context.runAsUser && !context.runAsNonRoot;
  return capabilities.filter((each) => isRoot && !keepsCapability(context, each));
}

/** In all of these images, /var/run is a link to /run. */
function normalizePath(mountPath: string): string {
  return mountPath.replace(/^\/var\/run\b/, '/run').replace(/\/$/, '');
}
