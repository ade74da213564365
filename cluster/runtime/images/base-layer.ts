import { imageName } from '#kubernetes-logic';
import { getImageTag } from '../shim/web/site.ts';
import type { Layer } from './image-files.ts';

/** A Linux distribution that real images are built on. */
interface Distribution {
  readonly id: string;
  readonly name: string;
  /** The version to report if the tag doesn't name one. */
  readonly latest: string;
  /** Another file that holds the version. */
  readonly versionFile?: string;
}

/** The distributions, by the name of their own image. */
const distributions: Readonly<Record<string, Distribution>> = {
  alpine: { id: 'alpine', name: 'Alpine Linux', latest: '3.22', versionFile: 'alpine-release' },
  amazonlinux: { id: 'amzn', name: 'Amazon Linux', latest: '2023' },
  centos: { id: 'centos', name: 'CentOS Linux', latest: '8' },
  debian: { id: 'debian', name: 'Debian GNU/Linux', latest: '13', versionFile: 'debian_version' },
  fedora: { id: 'fedora', name: 'Fedora Linux', latest: '42' },
  rockylinux: { id: 'rocky', name: 'Rocky Linux', latest: '9' },
  ubuntu: { id: 'ubuntu', name: 'Ubuntu', latest: '24.04' },
};

/** The images that are built on Alpine whatever their tag. */
const alpineImages = [
  'agnhost',
  'bash',
  'curl',
  'kuard',
  'netshoot',
  'network-multitool',
  'podinfo',
];

/** The versions behind the code names in tags such as `3.12-slim-bookworm`. */
const codeNames: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  debian: { stretch: '9', buster: '10', bullseye: '11', bookworm: '12', trixie: '13' },
  ubuntu: { xenial: '16.04', bionic: '18.04', focal: '20.04', jammy: '22.04', noble: '24.04' },
};

/** It succeeds so that `apk add curl && curl ...` can go on to use the host's program. */
const packageManager = `echo "\${0##*/}: nothing was installed or changed. Pods in this cluster use this computer's programs, so install packages outside the Pod." >&2`;
const packageManagers = Object.fromEntries(
  ['apk', 'apt', 'apt-get', 'dnf', 'yum'].map((name) => [name, packageManager]),
);
const busyboxShell = { ash: 'exec sh "$@"' };

/**
 * Returns what an image inherits from the distribution that the real one is built on: the files
 * that identify it, its shell and a package manager. Its other programs are the host's.
 */
export function getBaseLayer(reference: string): Layer {
  const image = imageName(reference);
  const tag = getImageTag(reference);
  // BusyBox isn't a distribution, so it has no /etc/os-release.
  if (image.startsWith('busybox')) return { scripts: busyboxShell };
  const base = findBase(image, tag);
  const { id, name, latest, versionFile } = distributions[base]!;
  const version = findVersion(base, image === base ? `${base}${tag}` : tag) ?? latest;
  const prettyName = `${name} ${version} (simulated, with this computer's programs)`;
  return {
    files: {
      '/etc/os-release': `NAME="${name}"\nID=${id}\nVERSION_ID="${version}"\nPRETTY_NAME="${prettyName}"\n`,
      ...(versionFile && { [`/etc/${versionFile}`]: `${version}\n` }),
    },
    scripts: { ...packageManagers, ...(base === 'alpine' && busyboxShell) },
  };
}

function findBase(image: string, tag: string): string {
  if (Object.hasOwn(distributions, image)) return image;
  return tag.includes('alpine') || alpineImages.includes(image) ? 'alpine' : 'debian';
}

/** Finds a distribution's version in text such as `1.27-alpine3.20` or `slim-bookworm`. */
function findVersion(base: string, text: string): string | undefined {
  const number = new RegExp(`${base}(\\d[\\d.]*)`).exec(text)?.[1];
  return number ?? Object.entries(codeNames[base] ?? {}).find(([name]) => text.includes(name))?.[1];
}
