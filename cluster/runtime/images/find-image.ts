import type { Container } from 'course/kit';
import { imageName, imagePublisher, suggestLoading } from '#kubernetes-logic';
import { findByImageName, originalImages } from '../../kubernetes/objects/original-images.ts';
import { getImageTag } from '../shim/web/site.ts';
import { findMissingPath } from './bitnami.ts';
import type { Image } from './image.ts';
import { images } from './images.ts';
import { formatInstallCommand } from './install-command.ts';

/**
 * Finds the built-in image for a reference. A real image may have been copied to any registry and
 * path, so `localhost:5000/team/nginx` matches `nginx`. The course's own images aren't published,
 * so `ghcr.io/me/web` is someone else's.
 */
export function findImage(reference: string): Image | undefined {
  const isBareName = /^((index\.)?docker\.io\/)?(library\/)?[^/]*$/.test(reference);
  const canMatch = isBareName || findByImageName(originalImages, reference) !== undefined;
  return canMatch ? findByImageName(images, reference) : undefined;
}

/** Adds an explanation to a start error if the missing executable might exist in the real image. */
export function explainStartError(message: string, reference: string): string {
  const needsExplanation = message.startsWith('exec: ') && !findImage(reference)?.isShellOnly;
  return needsExplanation ? `${message}. ${explainSubstitute(reference)}` : message;
}

function explainSubstitute(reference: string): string {
  return `This cluster runs a small substitute from the course for "${reference}", without the real image's scripts and programs. ${suggestLoading(reference)}`;
}

/**
 * Explains why a container's image is unavailable, or returns undefined if it's available.
 * `isInstalled` checks whether the host has a program.
 */
export function explainMissingImage(
  reference: string,
  isInstalled: (program: string) => boolean,
  container: Partial<Container> = {},
): string | undefined {
  const image = findImage(reference);
  if (!image) {
    const names = images.flatMap((each) => each.names).join(', ');
    return `there is no image "${reference}" in this cluster. ${suggestLoading(reference)}. The course supplies: ${names}.`;
  }
  const tag = getImageTag(reference);
  if (tag && image.hasTag && !image.hasTag(tag))
    return `failed to pull and unpack image "${reference}": failed to resolve reference "${reference}": ${reference}: not found. ${suggestLoading(reference)}`;
  const path = imagePublisher(reference) === 'bitnami' && findMissingPath(container, image);
  if (path)
    return `this container can't run here because it needs ${path}. Use a manifest for the official ${imageName(reference)} image instead. ${explainSubstitute(reference)}`;
  const needs = typeof image.runs === 'object' && 'needs' in image.runs && image.runs.needs;
  if (needs && !isInstalled(needs.program))
    return `the image "${reference}" needs ${needs.program}, which isn't installed on this computer. Install it, for example with: ${formatInstallCommand({ apt: needs.package, brew: needs.brew ?? needs.package })}`;
  return undefined;
}
