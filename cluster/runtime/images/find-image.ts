import type { Container } from 'course/kit';
import { imageName } from '#small-cluster';
import { getImageTag } from '../shim/web/site.ts';
import { findMissingPath } from './bitnami.ts';
import type { Image } from './image.ts';
import { images } from './images.ts';
import { formatInstallCommand } from './install-command.ts';

/** The supplied image of this name. Registry and folders seldom matter: `registry.k8s.io/echoserver:1.10` is `echoserver`. */
export function findImage(reference: string): Image | undefined {
  const name = imageName(reference);
  const named = (wanted: string) => images.find(({ names }) => names.includes(wanted));
  return named(`${publisherOf(reference)}/${name}`) ?? named(name);
}

/** The folder before an image's name. Bitnami has several, such as `bitnamilegacy`. */
function publisherOf(reference: string): string {
  return (reference.split('/').at(-2) ?? '').replace(/^bitnami.+/, 'bitnami');
}

/** A runtime's message about a start that failed, with the reason if the real image can have the program that is missing. */
export function explainStartError(message: string, reference: string): string {
  const isExplained = message.startsWith('exec: ') && !findImage(reference)?.isPlain;
  return isExplained ? `${message}. ${explainSupplied(reference)}` : message;
}

function explainSupplied(reference: string): string {
  return `This cluster doesn't pull "${reference}". It runs a small substitute from the course instead, without the real image's scripts and programs.`;
}

/** Why a container cannot have its image; undefined if it can. `has` says whether this computer has a program. */
export function explainMissingImage(
  reference: string,
  has: (program: string) => boolean,
  container: Partial<Container> = {},
): string | undefined {
  const image = findImage(reference);
  if (!image) {
    const names = images.flatMap((each) => each.names).join(', ');
    return `there is no image "${reference}" in this cluster. Available images: ${names}.`;
  }
  const tag = getImageTag(reference);
  if (tag && image.hasTag && !image.hasTag(tag))
    return `failed to pull and unpack image "${reference}": failed to resolve reference "${reference}": ${reference}: not found`;
  const path = publisherOf(reference) === 'bitnami' && findMissingPath(container, image);
  if (path)
    return `this container can't run here because it needs ${path}. ${explainSupplied(reference)} Use a manifest for the official ${imageName(reference)} image instead.`;
  const needs = typeof image.runs === 'object' && 'needs' in image.runs && image.runs.needs;
  if (needs && !has(needs.program))
    return `the image "${reference}" needs ${needs.program}, which isn't installed on this computer. Install it, for example with: ${formatInstallCommand({ apt: needs.package, brew: needs.brew ?? needs.package })}`;
  return undefined;
}
